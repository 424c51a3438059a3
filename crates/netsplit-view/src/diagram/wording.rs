//! The words on arrows, and the legend.

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use super::answers;
use super::story::{Aspect, Change, Fate, Message, Section};
use super::{clocks, servers};
use crate::tape::Flight;
use crate::tape::snapshots::Content;

/// The name of a kind of message. It is the one that lines use, if there is one.
pub(crate) fn name(run: &dyn Run, kind: u8) -> &'static str {
    let in_lines = run.facts().sequences().messages.iter().find(|(_, own)| *own == kind);
    in_lines.map_or(run.about().messages[usize::from(kind)].short, |(name, _)| *name)
}

/// The server that an intervention stops or lets go on, its new status, and the words on its lane.
pub(crate) fn fault(what: &Intervention) -> Option<(NodeId, Status, &'static str)> {
    Some(match *what {
        Intervention::Crash(server, CrashKind::LoseDisk) => (server, Status::Crashed, say!("disk lost")),
        Intervention::Crash(server, CrashKind::LoseUnsynced) => (server, Status::Crashed, say!("power lost")),
        Intervention::Crash(server, CrashKind::KeepWritten) => (server, Status::Crashed, say!("crashed")),
        Intervention::Pause(server) => (server, Status::Paused, say!("paused")),
        Intervention::Resume(server) => (server, Status::Up, say!("resumed")),
        Intervention::Restart(server) => (server, Status::Up, say!("restarted")),
        _ => return None,
    })
}

/// What a message is and carries.
pub(crate) fn label(run: &dyn Run, flight: &Flight, content: &Content) -> String {
    let name = name(run, flight.kind);
    let carried = match (&content.text, &content.label) {
        (Some(carried), _) | (None, MessageLabel::Carries(carried, _)) => carried,
        (None, MessageLabel::No) if flight.to().is_client() => return say!("refused").to_owned(),
        (None, MessageLabel::Content(whole)) => return whole.clone(),
        (None, MessageLabel::Yes) => "✓",
        (None, MessageLabel::No) => "✗",
        (None, MessageLabel::Kind | MessageLabel::Background | MessageLabel::Acknowledgement) => {
            return name.to_owned();
        }
    };
    clocks::stamped(run, format!("{name} {carried}"), content.timestamp)
}

/// The label of the message with which a request has ended.
pub(crate) fn answer(run: &dyn Run, row: &OpRow) -> String {
    match row.returned_by(run.step()) {
        Some((_, Outcome::Info)) => say!("timed out").to_owned(),
        _ => answers::answer(run, row),
    }
}

/// What the subscripts and the marks mean, if there are any.
pub(crate) fn legend(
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
