//! Determines which protocols must be loaded before something can be opened. Only a release build of the page
//! can be missing one.
//!
//! Unreadable input needs no protocol: opening it reports the error.

use netsplit_parts::{AnyPart, Missing};
use netsplit_protocols::script::{EARLIER_CLASSICS, LAZY_CLASSICS};
use netsplit_words::Language;
use serde_json::Value;

use crate::document::json;
use crate::lesson::stage::Written;
use crate::link::codec;
use crate::link::fragment::{Fragment, Source, parse_fragment};
use crate::registry::{sequence_scripts, textbooks};
use crate::sequence::on_demand::{self, PLAYER};
use crate::sequence::transcript::TRANSCRIBER;
use crate::{gallery, lesson, registry};

/// The protocol of a document that names none.
pub const DEFAULT_PROTOCOL: &str = "raft";

/// The lazily loaded part of each protocol, those of the classics and the gallery, and the player of sequences.
pub fn parts() -> impl Iterator<Item = &'static dyn AnyPart> {
    registry::names().filter_map(registry::part).chain([
        &gallery::SCENARIOS as &dyn AnyPart,
        &LAZY_CLASSICS,
        &EARLIER_CLASSICS,
        &PLAYER,
        &sequence_scripts::SYSTEMS,
        &crate::sequence::CORRECTOR,
        &TRANSCRIBER,
    ])
}

/// The part that holds the lessons in other languages than English.
pub fn translations() -> &'static dyn AnyPart {
    &lesson::TRANSLATED
}

/// The parts for a teacher's own lessons: the parser, and our texts to copy.
pub fn markdown() -> [&'static dyn AnyPart; 2] {
    [&lesson::own::MARKDOWN, &lesson::own::SOURCES]
}

/// Checks that all protocols are loaded, for code that may use any of them.
pub fn all_protocols() -> Result<(), Missing> {
    parts().find_map(AnyPart::missing).map_or(Ok(()), Err)
}

/// Checks that the protocols of a fragment's run and of its second run are loaded.
pub fn of_fragment(fragment: &Fragment) -> Result<(), Missing> {
    loaded(|| protocols_of(fragment))
}

/// The same for the second run alone, when a document is the first.
pub fn of_second_run(fragment: &Fragment) -> Result<(), Missing> {
    loaded(|| fragment.versus.as_ref().and_then(protocol_of_source))
}

/// Checks that the protocol of a document's run is loaded.
pub fn of_document(document: &str) -> Result<(), Missing> {
    loaded(|| protocol_in(document))
}

/// Checks that a lesson is loaded in the reader's language, with the protocols of all its steps.
pub fn of_lesson(name: &str) -> Result<(), Missing> {
    if netsplit_words::language() != Language::ENGLISH {
        lesson::TRANSLATED.get()?;
    }
    loaded(|| protocols_of_lesson(name))
}

/// Checks that any lesson can be read and run, a teacher's own too.
pub fn of_any_lesson() -> Result<(), Missing> {
    lesson::own::MARKDOWN.get().and(all_protocols()).and(of_lesson(""))
}

/// Checks that the protocols of all steps of this lesson are loaded.
pub fn of_steps(lesson: &lesson::Lesson) -> Result<(), Missing> {
    loaded(|| lesson.scenarios().flat_map(protocols_of_step))
}

/// The run that stands behind a link until that has opened, and remains if it does not: the gallery's first scenario,
/// or else any that needs no further download.
pub fn placeholder() -> Result<Fragment, Missing> {
    let named = |path: &str| Fragment {
        source: Source::Gallery { path: path.to_owned(), revision: None },
        ..Fragment::default()
    };
    let Err(missing) = of_fragment(&Fragment::default()) else { return Ok(Fragment::default()) };
    let loaded = gallery::gallery().iter().filter(|item| registry::find(item.protocol).is_some());
    loaded.map(|item| named(item.path)).find(|other| of_fragment(other).is_ok()).ok_or(missing)
}

/// The part of each protocol, by the protocol's name.
pub fn protocol_parts() -> impl Iterator<Item = (&'static str, &'static dyn AnyPart)> {
    registry::names().filter_map(|name| Some((name, registry::part(name)?)))
}

/// The parts of the protocols that a built-in lesson uses.
pub fn lesson_parts(name: &str) -> impl Iterator<Item = &'static dyn AnyPart> {
    protocols_of_lesson(name)
        .into_iter()
        .flat_map(|named| registry::part(&named.protocol).into_iter().chain(named.further_parts()))
}

/// The protocol that a document names.
#[derive(Default)]
pub(crate) struct Named {
    pub(crate) protocol: String,
    /// Its script, or the name of a classic.
    code: Option<String>,
    /// The script that the first line of a sequence names.
    named_script: Option<String>,
    is_sequence: bool,
    is_transcript: bool,
    /// Whether it is a scenario of the gallery that does not load with its protocol.
    loads_apart: bool,
}

impl Named {
    fn of_sequence(text: &str) -> Self {
        let protocol = on_demand::protocol_of(text).unwrap_or(DEFAULT_PROTOCOL).to_owned();
        Self {
            protocol,
            named_script: textbooks::script_name(text),
            is_sequence: true,
            is_transcript: textbooks::transcript_name(text).is_some(),
            ..Self::default()
        }
    }

    fn further_parts(&self) -> impl Iterator<Item = &'static dyn AnyPart> + use<> {
        let transcriber = self.is_transcript.then_some(&TRANSCRIBER as &dyn AnyPart);
        let scenarios = self.loads_apart.then_some(&gallery::SCENARIOS as &dyn AnyPart);
        self.is_sequence.then_some(&PLAYER as &dyn AnyPart).into_iter().chain(transcriber).chain(scenarios)
    }

    fn missing(&self) -> Option<Missing> {
        registry::part(&self.protocol)?
            .missing()
            .or_else(|| self.further_parts().find_map(AnyPart::missing))
            .or_else(|| {
                if let Some(name) = &self.named_script {
                    return sequence_scripts::missing(name);
                }
                let part_of = registry::find(&self.protocol)?.texts?.part_of;
                part_of(self.code.as_deref()?)?.missing()
            })
    }
}

/// Finding the names means parsing documents twice, so it is skipped once all protocols are loaded.
fn loaded<Names: IntoIterator<Item = Named>>(names: impl FnOnce() -> Names) -> Result<(), Missing> {
    all_protocols().or_else(|_| names().into_iter().find_map(|named| named.missing()).map_or(Ok(()), Err))
}

pub(crate) fn protocols_of(fragment: &Fragment) -> impl Iterator<Item = Named> {
    // A lesson brings its own runs.
    let first = Some(&fragment.source).filter(|source| **source != Source::Bare || fragment.lesson.is_none());
    first.into_iter().chain(&fragment.versus).filter_map(protocol_of_source)
}

fn protocol_of_source(source: &Source) -> Option<Named> {
    match source {
        Source::Bare => protocol_of_item(gallery::FIRST, None),
        Source::Gallery { path, revision } => protocol_of_item(path, *revision),
        Source::Payload(payload) => protocol_in(&codec::decode(payload).ok()?),
        Source::Address(_) => None,
    }
}

pub(crate) fn protocols_of_lesson(name: &str) -> Vec<Named> {
    let lesson = lesson::find(name).and_then(lesson::LessonItem::english);
    lesson.map(|lesson| lesson.scenarios().flat_map(protocols_of_step).collect()).unwrap_or_default()
}

fn protocols_of_step(scenario: &str) -> Vec<Named> {
    match Written::of(scenario) {
        Written::Document(text) | Written::Sequence(text) => Vec::from_iter(protocol_in(text)),
        Written::Path(path) => protocols_of_revisions(path).collect(),
        Written::Fragment(text) => match parse_fragment(text).unwrap_or_default() {
            Fragment { source: Source::Gallery { path, .. }, .. } => protocols_of_revisions(&path).collect(),
            mut fragment => match fragment.take_sequence() {
                // Only the player knows the examples, so until it has loaded the protocol is a guess.
                Some(item) => {
                    let text = on_demand::text_of_link(&item).unwrap_or_default();
                    vec![Named::of_sequence(&text)]
                }
                None => protocols_of(&fragment).collect(),
            },
        },
    }
}

/// A step may use any revision of its scenario. Which one is known only once they can be opened.
fn protocols_of_revisions(scenario: &str) -> impl Iterator<Item = Named> {
    let path = scenario.split('@').next().unwrap_or_default();
    (1..).map_while(move |revision| protocol_of_item(path, Some(revision)))
}

fn protocol_of_item(path: &str, revision: Option<u32>) -> Option<Named> {
    let item = gallery::find(path)?;
    let revision = revision.unwrap_or(item.revision);
    let document = (1..=item.revision).contains(&revision).then(|| item.document(revision))?;
    // Until the document has loaded, only its protocol is known.
    let known = || Some(Named { protocol: item.protocol.to_owned(), ..Named::default() });
    Some(Named { loads_apart: item.loads_apart, ..document.map_or_else(known, protocol_in)? })
}

/// A document that names no protocol uses the default one. An exercise names it in its scenario.
fn protocol_in(document: &str) -> Option<Named> {
    if on_demand::protocol_of(document).is_some() {
        return Some(Named::of_sequence(document));
    }
    let document = json::parse(document).ok()?;
    let scenario = document.get("scenario").unwrap_or(&document);
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let protocol = text(&scenario["protocol"]).unwrap_or_else(|| DEFAULT_PROTOCOL.to_owned());
    Some(Named {
        protocol,
        code: text(&scenario["params"]["code"]),
        named_script: scenario["sequence"]["text"].as_str().and_then(textbooks::script_name),
        is_sequence: scenario.get("sequence").is_some(),
        ..Named::default()
    })
}

/// Whether a fragment opens a script: in its run, in the run next to it, or in a step of its lesson.
pub fn is_opened_by(fragment: &str) -> bool {
    let Ok(fragment) = parse_fragment(fragment) else { return false };
    let of_lesson = fragment.lesson.iter().flat_map(|place| protocols_of_lesson(&place.name));
    protocols_of(&fragment)
        .chain(of_lesson)
        .any(|named| registry::source::param_of(&named.protocol).is_some())
}

#[cfg(test)]
mod tests {
    use super::{protocols_of, protocols_of_lesson};
    use crate::document::run_record::RunRecord;
    use crate::gallery::FIRST;
    use crate::gallery::labs::LABS;
    use crate::link::codec;
    use crate::link::fragment::parse_fragment;

    fn named_by(fragment: &str) -> Vec<String> {
        protocols_of(&parse_fragment(fragment).unwrap()).map(|named| named.protocol).collect()
    }

    #[test]
    fn a_fragment_needs_the_protocols_of_both_its_runs() {
        let packed = codec::encode(r#"{"protocol":"pbft"}"#);
        assert_eq!(named_by(&format!("#s={packed}&vs=script/new-protocol")), ["pbft", "script"]);
    }

    #[test]
    fn a_link_that_names_no_protocol_needs_the_default_one_unless_it_is_a_lesson() {
        let document = r#"{"schema":1}"#;
        let opened = RunRecord::from_json(document).unwrap().scenario.protocol;
        for fragment in ["", "#seed=7", &format!("#s={}", codec::encode(document))] {
            assert_eq!(named_by(fragment), [opened.as_str()], "{fragment}");
        }
        assert_eq!(named_by("#lesson=cap"), [""; 0]);
    }

    #[test]
    fn a_link_needs_the_further_scenarios_of_raft_unless_it_names_one_that_a_lab_opens() {
        let needs_them = |path| {
            protocols_of(&parse_fragment(&format!("#scenario={path}")).unwrap()).any(|it| it.loads_apart)
        };
        assert!(needs_them("raft/minority-leader@1"));
        let of_labs =
            LABS.iter().flat_map(|lab| lab.paths.iter().copied().chain(lab.real.map(|real| real.path)));
        assert!(!of_labs.chain([FIRST]).any(needs_them));
    }

    #[test]
    fn old_links_and_lessons_need_the_earlier_revision_of_a_classic() {
        let is_first = |named: super::Named| named.code.as_deref() == Some("paxos");
        assert!(protocols_of(&parse_fragment("#scenario=script/paxos@1").unwrap()).any(is_first));
        assert!(!protocols_of(&parse_fragment("#scenario=script/paxos").unwrap()).any(is_first));
        assert!(protocols_of_lesson("agreement").into_iter().any(is_first));
    }

    #[test]
    fn what_cannot_be_opened_needs_nothing() {
        for fragment in ["#scenario=pbft/no-such", "#s=z1.AAAA.00000000", "#src=https://example.org/run.json"]
        {
            assert_eq!(named_by(fragment), [""; 0], "{fragment}");
        }
        assert!(protocols_of_lesson("no-such").is_empty());
    }
}
