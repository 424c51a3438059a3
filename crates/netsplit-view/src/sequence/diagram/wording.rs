//! The words on arrows and beside lines.

use netsplit_scenarios::sequence::{Draft, LineResult, Verdict};
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::event::Sent;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::story::{Aspect, Change, Fate, Message, Remark, Section, TextStyle};
use super::{clocks, servers};
use crate::sequence::answers;

/// What a message in flight is and carries. It has the name that lines use for it, if it has one.
pub(super) fn label(run: &dyn Run, sent: &Sent) -> String {
    let facts = run.facts();
    let in_lines = facts.sequences().messages.iter().find(|(_, kind)| *kind == sent.kind);
    let name = in_lines.map_or(run.about().messages[usize::from(sent.kind)].short, |(name, _)| *name);
    let content = match (run.display().message_content(sent.id), run.display().message_label(sent.id)) {
        (Some(content), _) | (None, MessageLabel::Carries(content)) => content,
        (None, MessageLabel::No) if sent.id.link.to.is_client() => return say!("refused").to_owned(),
        (None, MessageLabel::Content(content)) => return content,
        (None, MessageLabel::Yes) => "✓".to_owned(),
        (None, MessageLabel::No) => "✗".to_owned(),
        (None, MessageLabel::Kind | MessageLabel::Background) => return name.to_owned(),
    };
    clocks::stamped(run, format!("{name} {content}"), run.display().message_timestamp(sent.id))
}

/// The label of the message with which a request has ended.
pub(super) fn answer(run: &dyn Run, row: &OpRow) -> String {
    match row.returned_by(run.step()) {
        Some((_, Outcome::Info)) => say!("timed out").to_owned(),
        _ => answers::answer(run, row),
    }
}

/// What is said about a line, apart from its anomalies. A caption appears only if its line holds.
pub(super) fn remarks(draft: &Draft, step: usize, line: &LineResult) -> Vec<Remark> {
    let reason = line.gist.as_ref().or(line.sentences.first()).map_or("", String::as_str);
    if let Some(heading) = line.verdict.heading() {
        return vec![TextStyle::Alarm.of(format!("{heading} {reason}"))];
    }
    let mut all = Vec::from_iter(line.supplied.iter().map(|it| TextStyle::Note.of(&it.sentence)));
    if draft.is_attempt(step) {
        let heading = Verdict::Impossible.heading().unwrap_or_default();
        all.push(TextStyle::Alarm.of(format!("{heading} {reason}")));
    } else if line.text.ends_with('?') {
        all.extend(line.sentences.first().map(|answer| TextStyle::Label.of(answer)));
    }
    all.extend(line.caption.iter().map(|caption| TextStyle::Caption.of(caption)));
    all
}

/// What a `wait` has folded.
pub(super) fn folded(count: usize) -> Remark {
    TextStyle::Aside.of(say!(
        "{count, plural, one {# further message is} other {# further messages are}} left out.",
        count
    ))
}

/// What the subscripts and the marks mean, if there are any.
pub(super) fn legend(
    run: &dyn Run,
    sections: &[Section],
    messages: &[Message],
    has_versions: bool,
) -> Option<String> {
    let changes = || sections.iter().flat_map(|section| &section.events).map(|event| &event.change);
    let cells = || {
        changes()
            .flat_map(|change| if let Change::Shows(Aspect::Log, cells) = change { &cells[..] } else { &[] })
    };
    let mut all = Vec::new();
    if has_versions {
        all.push(say!("Subscripts order the versions. A replica keeps the highest.").to_owned());
    }
    if let Some(epoch) = servers::epoch_name(run).filter(|_| cells().next().is_some()) {
        if run.extension().sequence.as_ref().is_some_and(|it| it.logs_reached.is_some()) {
            all.push(say!("A number alone is the {epoch} of an entry.", epoch));
        }
        if cells().any(|cell| cell.subscript.is_some()) {
            all.push(say!("A subscript is the {epoch} of an entry.", epoch));
        }
        all.push(say!("An entry is dashed until its server knows that it is committed.").to_owned());
    }
    if changes().any(|change| *change == Change::Records) {
        all.push(say!("The coloured line is the cut: there each server has recorded its state.").to_owned());
    }
    all.extend(changes().find_map(|change| match change {
        Change::BarBegins(name) => Some(say!("Each coloured bar is one {name}.", name)),
        _ => None,
    }));
    if messages.iter().any(|message| message.fate == Fate::InFlight) {
        all.push(say!("An arrow with an open head is still in flight.").to_owned());
    }
    (!all.is_empty()).then(|| all.join(" "))
}

/// What a script has said in the step at the cursor.
pub(super) fn sentences(run: &dyn Run) -> Vec<String> {
    let notes =
        run.notes(run.step()).iter().filter(|note| run.facts().sequences().noteworthy.contains(&note.rule));
    notes.filter_map(|note| Some(run.about().sentence_with_names(note, run.names()?))).collect()
}
