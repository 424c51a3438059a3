//! The alternative text of plain messages.

use netsplit_scenarios::sequence::transcript::messages::{
    self as stated, Entry, EventId, EventKind, Execution, Message, ProcessId,
};
use netsplit_words::say;

/// A line for each event and each fault.
pub(super) fn description(execution: &Execution) -> String {
    let name = |process: ProcessId| execution.processes[process].as_str();
    let sentence = |entry: &Entry| match entry {
        Entry::Event(id) => {
            let event = &execution.events[*id];
            let extras =
                event.heading().into_iter().chain(event.time(execution.clocks)).chain(deed(execution, *id));
            format!("{}: {}.", name(event.process), Vec::from_iter(extras).join(", "))
        }
        Entry::Crash(process) => format!("{}: {}.", name(*process), say!("crashed")),
        Entry::Restart(process) => format!("{}: {}.", name(*process), say!("restarted")),
        Entry::Partition(_) => say!("A partition begins.").to_owned(),
        Entry::Heal => say!("All cuts end.").to_owned(),
    };
    Vec::from_iter(execution.entries.iter().map(sentence)).join("\n")
}

/// What an event sends or receives.
fn deed(execution: &Execution, id: EventId) -> Option<String> {
    let receiver = |message: &Message| match (message.fate, &execution.processes[message.to]) {
        (stated::Fate::Received(_) | stated::Fate::Kept, name) => name.clone(),
        (stated::Fate::InTransit, name) => say!("{name} (in flight)", name),
        (_, name) => say!("{name} (lost)", name),
    };
    let label = Some(execution.label(id)).filter(|label| !label.is_empty()).unwrap_or("…");
    match execution.events[id].kind {
        EventKind::Internal => None,
        EventKind::Send(_) => {
            let receivers = execution.messages.iter().filter(|message| message.send == id).map(receiver);
            Some(say!(
                "sends “{label}” to {receivers}",
                label,
                receivers = Vec::from_iter(receivers).join(", ")
            ))
        }
        EventKind::Receive(send) => Some(say!(
            "receives “{label}” from {name}",
            label,
            name = execution.processes[execution.events[send].process]
        )),
    }
}
