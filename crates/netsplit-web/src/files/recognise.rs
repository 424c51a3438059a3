//! Detects the format of dropped, chosen or pasted text from its content, not its name.

use netsplit_formats::content::Content;
use netsplit_formats::trace;
use netsplit_grading::handed_in::is_for_grading;
use netsplit_parts::Missing;
use netsplit_scenarios::input::is_sequence_file;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::input::{needs, text};
use netsplit_scenarios::lesson::own::is_lesson;
use netsplit_scenarios::sequence;
use netsplit_view::picture::caption;
use netsplit_words::say;

use super::bring;
use crate::state::model::teaching::work_file::is_work_file;
use crate::state::msg::{Dialog, Msg, Origin, ReadFile};

/// The message that opens a text. Unrecognised input gives a warning and leaves the page unchanged.
pub fn asked(name: Option<&str>, text: &str) -> Result<Msg, Missing> {
    // Cleaning is for data, and would change prose and its line numbers.
    if is_lesson(text) {
        return Ok(Msg::OpenDocument { text: text.to_owned(), fragment: "#".to_owned() });
    }
    if is_work_file(text) {
        return Ok(Msg::OpenWork(text.to_owned()));
    }
    if is_class(name, text) {
        let file = ReadFile { name: name.unwrap_or_default().to_owned(), text: Ok(text.to_owned()) };
        return Ok(Msg::OpenDialog(Dialog::Grading([file].into())));
    }
    let text = text::clean(text);
    if is_sequence_file(name.unwrap_or_default(), &text) {
        return Ok(Msg::Open(sequence::link::fragment(&text, None), Origin::Inside));
    }
    let text = text.trim();
    let refused = |sentence: String| {
        let named = name.map(|name| say!("{name} was not opened.", name));
        let parts: Vec<&str> =
            named.as_deref().into_iter().chain([&*sentence, say!("The page is unchanged.")]).collect();
        Msg::Warn(parts.join(" "))
    };
    let content = Content::of(text);
    Ok(match content {
        Content::Picture => picture(text).unwrap_or_else(|| {
            refused(
                say!(
                    "This picture does not identify its run: only pictures saved with a caption by this \
                          page or the command line do."
                )
                .to_owned(),
            )
        }),
        Content::Trace => {
            // Reading a trace validates its run, whose protocol is not known in advance.
            needs::all_protocols()?;
            recorded(text).unwrap_or_else(refused)
        }
        Content::Flowchart | Content::Map => super::flowchart::open(text).unwrap_or_else(refused),
        Content::History => bring::history(name, text),
        Content::Document | Content::Lesson => {
            Msg::OpenDocument { text: text.to_owned(), fragment: "#".to_owned() }
        }
        _ => match (content.why_not(), link(text)) {
            (Some(sentence), _) => refused(sentence.to_owned()),
            (None, Some(fragment)) => Msg::Open(fragment, Origin::Inside),
            // A link is one line; longer text, or a file named like a history, is treated as a history.
            (None, None) if bring::is_named_so(name) || text.contains('\n') => bring::history(name, text),
            (None, None) => refused(
                say!(
                    "It is not a link to this page (which contains a #), a scenario, a \
                                          trace, a picture, a Mermaid flowchart or a client history."
                )
                .to_owned(),
            ),
        },
    })
}

fn is_class(name: Option<&str>, text: &str) -> bool {
    let is_table = name.is_some_and(|name| name.to_ascii_lowercase().ends_with(".csv"));
    let may_have_work = text.contains("lesson=") || text.contains("exercise=");
    // A picture has its link twice.
    !text.trim_start().starts_with(['<', '{', '[']) && (is_table || may_have_work && is_for_grading(text))
}

/// Opens the run that an image links to.
fn picture(text: &str) -> Option<Msg> {
    let fragment = caption::link_in(text).as_deref().and_then(link)?;
    Some(Msg::Open(fragment, Origin::Inside))
}

/// Extracts the fragment of a full or partial link, even from within an email or markup.
fn link(text: &str) -> Option<String> {
    let found = first_link(text);
    let one_line = text.lines().count() <= 1;
    match found.as_deref().or(one_line.then_some(text))?.split_once('#') {
        Some((_, fragment)) => Some(["#", fragment].concat()),
        None => ["s=", "src="].iter().any(|item| text.starts_with(item)).then(|| ["#", text].concat()),
    }
}

/// The run of a trace, at the step where it ends.
fn recorded(text: &str) -> Result<Msg, String> {
    let recorded = trace::read(text.as_bytes()).map_err(|error| {
        let reason = error.to_string();
        say!("This trace cannot be read: {reason}.", reason)
    })?;
    let fragment = ["#step=", &recorded.steps.0.to_string()].concat();
    Ok(Msg::OpenDocument { text: recorded.record.to_json(), fragment })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(name: Option<&str>, text: &str) -> Msg {
        super::asked(name, text).expect("tests have all parts")
    }

    fn open(fragment: &str) -> Msg {
        Msg::Open(fragment.to_owned(), Origin::Inside)
    }

    fn refusal(text: &str) -> String {
        match asked(Some("x.txt"), text) {
            Msg::Warn(sentence) => sentence,
            other => panic!("{text} was taken for {other:?}"),
        }
    }

    #[test]
    fn links_fragments_and_documents_are_told_apart() {
        assert_eq!(asked(None, "https://x.y/z?theme=dark#s=j1.a.b"), open("#s=j1.a.b"));
        assert_eq!(asked(None, " scenario=a/b\n"), open("#scenario=a/b"));
        assert!(
            matches!(asked(None, "{\"schema\":1}"), Msg::OpenDocument { text, .. } if text == "{\"schema\":1}")
        );
    }

    #[test]
    fn a_link_is_found_in_what_was_copied_with_it() {
        for text in [
            "See (https://x.y/#scenario=a/b&amp;t=5).",
            "<iframe src=\"https://x.y/#scenario=a/b&amp;t=5\"></iframe>",
        ] {
            assert_eq!(asked(None, text), open("#scenario=a/b&t=5"), "{text}");
        }
    }

    #[test]
    fn a_flowchart_opens_with_its_readings_or_is_refused_with_its_line() {
        let opened = asked(None, "graph LR; user --> api");
        assert!(matches!(opened, Msg::OpenImported { flowchart: Some(_), .. }));
        assert!(refusal("graph LR\na --> b[").contains("line 2"));
    }

    #[test]
    fn a_picture_opens_the_run_that_it_names() {
        let svg = |inside: &str| format!("<svg xmlns=\"x\"><metadata>{inside}</metadata></svg>");
        let named =
            svg("<run xmlns=\"urn:netsplit:run\" link=\"https://a.b/#scenario=c/d&amp;step=3\" seed=\"1\"/>");
        assert_eq!(asked(None, &named), open("#scenario=c/d&step=3"));
        assert!(refusal(&svg("")).contains("does not identify its run"));
    }

    #[test]
    fn what_cannot_be_run_again_is_refused_with_a_way_out() {
        for text in ["(?<event>.*)\n\nx\nn1 {\"n1\":1}", "boot\nn1 {\"n1\":1}", "sequenceDiagram\n"] {
            assert!(refusal(text).contains("open the trace"), "{text}");
        }
        assert!(refusal("{\"Partitions\":[]}").contains("EDN"));
    }

    #[test]
    fn histories_are_told_in_every_form_and_by_name() {
        let rows = [
            "{:process 0, :type :invoke, :f :read}",
            "#jepsen.history.Op{:process 0}",
            "[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}]",
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}",
            "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"read\",\"msg_id\":1}}",
            "INFO jepsen.core - x\nINFO jepsen.util - 0 :invoke :read nil",
            "INFO some.app - started\nINFO some.app - stopped",
        ];
        for text in rows {
            assert!(matches!(asked(None, text), Msg::History(_)), "{text}");
        }
        assert!(matches!(asked(Some("a.edn"), "; nothing yet"), Msg::History(_)));
        assert!(refusal(" \n").contains("It is empty."));
    }

    #[test]
    fn what_is_nothing_of_ours_is_refused_by_name_and_the_page_stays() {
        let sentence = refusal("hello");
        assert!(sentence.starts_with("x.txt was not opened. It is not a link"), "{sentence}");
        assert!(sentence.ends_with("The page is unchanged."), "{sentence}");
        assert!(refusal("{\"trace\":99}\n").contains("line 1"));
    }
}
