//! What the diagram of a question may show. Its sections are made anew from what is allowed here, so whatever else
//! the recorder adds stays hidden.

use netsplit_scenarios::sequence::{Draft, LineResult};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::remarks;
use super::selection::Recorded;
use crate::diagram::story::{Aspect, Cell, Change, Ending, Event, Fate, Section, TextStyle};
use crate::stage::logs;

/// The sections of a question. Of the messages, only those that it allows stay drawn. `unnamed` is the first client
/// that has no name.
pub(super) fn sections(
    draft: &Draft,
    recorded: &[Section],
    messages: &mut [Recorded],
    unnamed: NodeId,
) -> Vec<Section> {
    let start = draft.played().record.scenario.opens;
    let mut sections = Vec::new();
    let mut has_note = false;
    for ((step, line), section) in (1..).zip(draft.steps()).zip(recorded) {
        let mut remarks = Vec::new();
        let events = if step == draft.first_step() {
            typed_logs(draft, line)
        } else if draft.shows_outcome(step) {
            remarks.extend(line.supplied.iter().map(|it| TextStyle::Note.of(&it.sentence)));
            let folded = messages.iter().filter(|it| it.section + 1 == step && it.is_in_wait && !it.is_drawn);
            remarks.extend(Some(folded.count()).filter(|count| *count > 0).map(remarks::folded));
            section.events.iter().filter(|event| is_fact(&event.change)).cloned().collect()
        } else {
            // Otherwise a reader would take a missing arrow for a message that is never sent.
            if !draft.asks(step) && !std::mem::replace(&mut has_note, true) {
                remarks.push(TextStyle::Caption.of(say!("From here on, outcomes are not drawn.")));
            }
            keep_stated(draft, step, recorded, messages, unnamed);
            section.events.iter().filter_map(|event| stated(event, start, messages)).collect()
        };
        remarks.extend(line.caption.iter().map(|task| TextStyle::Strong.of(task)));
        sections.push(Section {
            text: line.text.clone(),
            is_evident: false,
            events,
            remarks,
            numbered: None,
        });
    }
    drop_open_requests(&mut sections);
    if let Some(first) = sections.first_mut() {
        let is_default = |it: &Event| it.at.time < start && is_details(it);
        first.events.retain(|it| !is_default(it) || !is_set_by_line(draft, recorded, it.node, start));
        // They stand beside the first line, where a reader would take them for its outcome.
        if first.events.iter().any(is_default) {
            first
                .remarks
                .insert(0, TextStyle::Caption.of(say!("The first boxes show how the servers begin.")));
        }
    }
    sections
}

fn is_details(event: &Event) -> bool {
    matches!(event.change, Change::Shows(Aspect::Details, _))
}

/// Whether a line such as `A starts with 600` replaces the state in which a script's server begins. Such a line is the
/// first to change that state, has a value, and sends nothing.
fn is_set_by_line(draft: &Draft, recorded: &[Section], server: NodeId, start: SimTime) -> bool {
    let changes = |it: &Event| it.node == server && is_details(it);
    let sends = |it: &Event| matches!(it.change, Change::Sends(_) | Change::Receives(_));
    let has = |section: &Section, is_wanted: &dyn Fn(&Event) -> bool| {
        section.events.iter().any(|it| it.at.time >= start && is_wanted(it))
    };
    let first = (1..).zip(recorded).find(|(_, section)| has(section, &changes));
    first.is_some_and(|(step, section)| draft.passes_value(step) && !has(section, &sends))
}

/// Whether it is a message, a part of a server's state or a client's request, and so no conclusion.
fn is_fact(change: &Change) -> bool {
    use Aspect::{Candidacy, Commit, Details, Log, Role, Values};
    matches!(
        change,
        Change::Sends(_)
            | Change::Receives(_)
            | Change::Shows(Role | Candidacy | Log | Commit | Values | Details, _)
            | Change::Becomes(..)
            | Change::Begins
            | Change::Ends(Ending::Answered | Ending::Unserved)
    )
}

/// The event, if it is a fault, a message, or the state in which a server begins.
fn stated(event: &Event, start: SimTime, messages: &[Recorded]) -> Option<Event> {
    let node = match &event.change {
        Change::Sends(sent) => messages[*sent.first()?].message.id.link.from,
        Change::Receives(_) | Change::Becomes(..) => event.node,
        Change::Shows(..) if event.at.time < start && is_fact(&event.change) => event.node,
        _ => return None,
    };
    Some(Event { node, ..event.clone() })
}

/// Of the messages that a line causes, draws only those that its subject sends at once, and those that a later line
/// delivers. What their receivers do is the outcome.
fn keep_stated(draft: &Draft, step: usize, sections: &[Section], all: &mut [Recorded], unnamed: NodeId) {
    // Whether a follower gets entries or a heartbeat, and whether that changes it, is an outcome too.
    let is_sent_by_line =
        |it: &Recorded| (it.is_drawn || it.is_routine) && it.cause.is_none() && draft.acts(step);
    let first = all.iter().find(|it| it.section + 1 == step && is_sent_by_line(it));
    let subject = first.map(|it| it.message.id.link.from);
    for (index, recorded) in all.iter_mut().enumerate().filter(|(_, it)| it.section + 1 == step) {
        let receives = |it: &Section| it.events.iter().any(|event| event.change == Change::Receives(index));
        let arrival = sections.iter().position(receives).map(|section| section + 1);
        let delivery = arrival.filter(|step| recorded.message.fate == Fate::Late && draft.delivers(*step));
        let sender = recorded.message.id.link.from;
        recorded.is_drawn = is_sent_by_line(recorded) && Some(sender) == subject || delivery.is_some();
        // Answers would share their labels if they were equal.
        recorded.is_answer = false;
        if !sender.is_client() {
            let lines = [Some(step), delivery].map(|step| Some(&*draft.result(step?)?.text));
            recorded.message.label = said_in(&recorded.message.label, &lines.map(Option::unwrap_or_default));
        } else if sender.index() > unnamed.index() {
            // Which client is free depends on the answers to earlier requests.
            recorded.message.id.link.from = unnamed;
        }
    }
}

/// The words of a label that the lines have too. `prepares` counts for `prepare`.
fn said_in(label: &str, lines: &[&str]) -> String {
    fn words(text: &str) -> impl Iterator<Item = &str> {
        text.split([' ', ',', ':']).filter(|word| !word.is_empty())
    }
    let is_said = |word: &&str| {
        let mut said = lines.iter().flat_map(|line| words(line));
        said.any(|said| matches!(said.strip_prefix(*word), Some("" | "s")))
    };
    Vec::from_iter(words(label).filter(is_said)).join(" ")
}

/// The boxes of typed logs have nothing of the history that was found for them, such as what it has committed.
fn typed_logs(draft: &Draft, line: &LineResult) -> Vec<Event> {
    let at = Moment { step: Step(0), time: line.period[1] };
    let cell = |label, colour| Cell { label, colour, ..Cell::default() };
    let mut events = Vec::new();
    for (row, node) in draft.typed_rows().into_iter().zip((0..).map(NodeId::server)) {
        let role = Vec::from_iter(row.role.map(|role| cell(role, None)));
        let log = Vec::from_iter(row.terms.iter().map(|term| cell(term.to_string(), logs::colour(*term))));
        let boxes = [role, log].into_iter().filter(|cells| !cells.is_empty());
        events.extend(boxes.map(|cells| Event { at, node, change: Change::Shows(Aspect::Details, cells) }));
    }
    events
}

/// A request whose end is hidden gets no bar, which would say that it is never answered.
fn drop_open_requests(sections: &mut [Section]) {
    let mut ending = Vec::new();
    for section in sections.iter_mut().rev() {
        section.events.reverse();
        section.events.retain(|event| match event.change {
            Change::Ends(_) => {
                ending.push(event.node);
                true
            }
            Change::Begins => {
                ending.iter().position(|it| *it == event.node).map(|it| ending.remove(it)).is_some()
            }
            _ => true,
        });
        section.events.reverse();
    }
}
