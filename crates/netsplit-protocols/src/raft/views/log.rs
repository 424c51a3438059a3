//! The view of a log: a row of cells with the important positions marked.

use netsplit_sim::describe::state_facts::{EntryKind, LogPosition, ServerFacts};
use netsplit_sim::describe::{Images, LogCell, LogMark, LogPanel, NodeView, Window};
use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::shown_operation;
use crate::kit::shown::{NO_OP_IN_A_CELL, entry_kind, operation_in_a_cell};
use crate::raft::Raft;
use crate::raft::disk::Disk;
use crate::raft::entry::Payload;
use crate::raft::members::{Members, listed};
use crate::raft::server::{Role, Server};
use crate::raft::types::LogIndex;

/// The part of a server's log that is inside the window. For a crashed server, only the contents of its disk.
pub(super) fn panel(
    id: NodeId,
    members: Members,
    server: Option<&Server>,
    Images { live, durable }: Images<'_, Raft>,
    window: Window,
) -> LogPanel {
    let committed = server.map_or(live.log.snapshot_index(), |server| server.commit_index);
    let cell = |index: u64| {
        let index = LogIndex(index);
        let term = live.log.term_at(index)?;
        let (label, what) = match (live.log.entry(index), live.log.configuration(index)) {
            (None, _) => ("«".to_owned(), say!("a snapshot has replaced the entries up to here").to_owned()),
            (_, Some(members)) => configuration(members),
            (Some(entry), None) => (label(&entry.payload), content(&entry.payload)),
        };
        Some(LogCell {
            index: index.0,
            label,
            title: say!("index {index}, term {term}: {what}", index, term, what),
            epoch: term.0,
            settled: index <= committed,
            durable: durable.log.hash_at(index) == live.log.hash_at(index),
        })
    };
    let last = live.log.last_index();
    let (from, to) = window.indices(last.0).into_inner();
    LogPanel {
        entries: (from.max(live.log.base().0)..=to).filter_map(cell).collect(),
        last: last.0,
        settled: committed.min(last).0,
        marks: marks(id, members, server, durable),
    }
}

/// What that view means.
pub(in crate::raft) fn facts(
    id: NodeId,
    initial: Members,
    server: Option<&Server>,
    disk: &Disk,
    view: &NodeView,
) -> ServerFacts {
    let kind = |index| match disk.log.entry(LogIndex(index)).map(|entry| &entry.payload) {
        None => Some(EntryKind::Snapshot),
        Some(_) if disk.log.configuration(LogIndex(index)).is_some() => None,
        Some(Payload::Noop) => Some(EntryKind::NoOp),
        Some(Payload::Command(command)) => entry_kind(Some(&command.operation)),
    };
    let term = Some(disk.current_term.0);
    let mut facts = ServerFacts { round: term, epoch: term, ..ServerFacts::of_log(id, view, kind) };
    facts.operations = view.by_index(|index| match &disk.log.entry(LogIndex(index))?.payload {
        Payload::Command(command) => Some(command.operation),
        Payload::Noop => None,
    });
    let of_followers = positions_of_followers(id, disk.log.members().unwrap_or(initial), server);
    // These are the last marks of the view, which has no place for the log that each belongs to.
    facts.positions.truncate(facts.positions.len().saturating_sub(of_followers.len()));
    facts.positions.extend(of_followers);
    facts
}

fn marks(id: NodeId, members: Members, server: Option<&Server>, durable: &Disk) -> Vec<LogMark> {
    let mark = |label: &str, index: LogIndex| LogMark { label: label.to_owned(), index: index.0 };
    let mut marks = vec![mark(say!("durable"), durable.log.last_index())];
    marks.extend(durable.log.snapshot().map(|snapshot| mark(say!("snapshot"), snapshot.index)));
    if let Some(server) = server {
        marks.push(mark(say!("commit"), server.commit_index));
        marks.push(mark(say!("applied"), server.state_machine.last_applied()));
    }
    let labelled = |LogPosition { name, on, index }| LogMark { label: format!("{name} {on:#}"), index };
    marks.extend(positions_of_followers(id, members, server).into_iter().map(labelled));
    marks
}

fn positions_of_followers(id: NodeId, members: Members, server: Option<&Server>) -> Vec<LogPosition> {
    let Some(Server { role: Role::Leader(leadership), .. }) = server else { return Vec::new() };
    let peers = (0..).map(NodeId::server).zip(leadership.progress.iter());
    let followers = peers.filter(|(peer, _)| *peer != id && members.all().contains(*peer));
    followers
        .flat_map(|(on, progress)| {
            [(say!("next"), progress.next_index), (say!("match"), progress.match_index)]
                .map(|(name, index)| LogPosition { name: name.into(), on, index: index.0 })
        })
        .collect()
}

fn label(payload: &Payload) -> String {
    match payload {
        Payload::Noop => NO_OP_IN_A_CELL.to_owned(),
        Payload::Command(command) => operation_in_a_cell(&command.operation),
    }
}

fn content(payload: &Payload) -> String {
    match payload {
        Payload::Noop => say!("no-op, a leader's first entry").to_owned(),
        Payload::Command(command) => {
            let operation = shown_operation(&command.operation);
            say!(
                "{operation}, command {serial} of process {process}",
                operation,
                serial = command.serial.0,
                process = command.process.0
            )
        }
    }
}

/// The label and the description of a configuration entry.
fn configuration(members: Members) -> (String, String) {
    let what = if members.learners.is_empty() {
        say!("configuration with the voters {members}", members)
    } else {
        say!(
            "configuration with the voters {members}; learners: {learners}",
            members,
            learners = listed(members.learners)
        )
    };
    ("±".to_owned(), what)
}
