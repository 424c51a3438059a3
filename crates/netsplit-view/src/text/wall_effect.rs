//! What the standing walls have done to the clients so far, in one sentence.

use std::cmp::Reverse;

use netsplit_scenarios::assessment::missed_write;
use netsplit_sim::describe::shown_value;
use netsplit_sim::history::{OpRow, Outcome, Value};
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::lab_note::{reached, sides};
use crate::stage::stale_reads;
use crate::stage::wall_picture::side_view;

/// The effect of the walls on the client that they affect most. It reports only what has happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WallEffect {
    /// The client.
    pub client: NodeId,
    /// How many running servers it reaches.
    pub reached: usize,
    /// How many servers there are.
    pub servers: u16,
    /// Whether its side has too few servers for reads or for writes.
    pub is_short: bool,
    /// Whether its side is short of servers, and its last read since the wall has failed.
    pub reads_fail: bool,
    /// The same for its last write.
    pub writes_fail: bool,
    /// Its first stale read since the wall.
    pub stale_read: Option<StaleRead>,
    /// Whether it has been served a read after the other side had completed a write, which cannot have reached it.
    pub has_missed_write: bool,
}

/// A read, and the write that it has missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaleRead {
    /// The step that invoked the read.
    pub invoked: Step,
    /// Who had written.
    pub writer: NodeId,
    /// What they had written.
    pub newer: Value,
}

impl StaleRead {
    fn first_of(run: &dyn Run, client: NodeId) -> Option<Self> {
        let read = stale_reads::first_behind_wall(run, client)?;
        let write = missed_write(run, read)?;
        Some(Self { invoked: read.invoked.step, writer: write.client, newer: write.operation.value })
    }
}

impl WallEffect {
    /// `None` unless walls divide the servers, and cut a client off from some of them.
    pub fn of(run: &dyn Run) -> Option<Self> {
        let applied = &run.fault_schedule()[..run.applied()];
        let raised = applied.iter().rfind(|it| matches!(it.what, Intervention::SetWall(..)))?.at;
        sides(run).get(1)?;
        let of_client = |client| {
            let side = reached(run, client);
            let is_short = !side_view(run, &side).able;
            let has_failed = |reads: bool| {
                let ended = run.history().iter().rev().take_while(|row| row.invoked.time >= raised);
                let mut own = ended.filter(|row| row.client == client && row.operation.is_read() == reads);
                let last = own.find_map(|row| Some((row.operation.function, row.returned_by(run.step())?.1)));
                is_short && last.is_some_and(|(function, outcome)| outcome.is_failure(function))
            };
            Self {
                client,
                reached: side.iter().filter(|id| run.status(**id) != Status::Crashed).count(),
                servers: run.topology().servers,
                is_short,
                reads_fail: has_failed(true),
                writes_fail: has_failed(false),
                stale_read: StaleRead::first_of(run, client),
                has_missed_write: has_missed_write(run, client, raised),
            }
        };
        let is_cut_off = |client: &NodeId| reached(run, *client).len() < usize::from(run.topology().servers);
        let all = run.topology().clients().filter(is_cut_off).map(of_client);
        all.max_by_key(|it| {
            // The verdict is about the first stale read too.
            let stale = it.stale_read.map(|read| Reverse(read.invoked));
            (stale, it.has_missed_write, it.has_shown(), it.is_short, usize::MAX - it.reached)
        })
    }

    /// Whether a request has failed, or a read has missed a write.
    pub const fn has_shown(self) -> bool {
        self.reads_fail || self.writes_fail || self.stale_read.is_some() || self.has_missed_write
    }

    /// The sentence.
    pub fn sentence(self) -> String {
        let Self { client, reached, servers, .. } = self;
        match (self.stale_read, self.reads_fail, self.writes_fail) {
            (Some(_), _, true) => say!(
                "{client} reaches {reached} of {servers} servers: it read a stale value, and cannot write.",
                client,
                reached,
                servers
            ),
            (Some(StaleRead { writer, newer, .. }), _, false) => say!(
                "Some reads get an answer, but a stale one. The first: {client} missed {writer}’s write of {newer}.",
                client,
                writer,
                newer = shown_value(newer)
            ),
            (None, false, true) if self.has_missed_write => say!(
                "{client} reaches {reached} of {servers} servers: it misses newer writes, and cannot write.",
                client,
                reached,
                servers
            ),
            (None, false, false) if self.has_missed_write => say!(
                "{client} reaches {reached} of {servers} servers. It is served, but misses the other side’s writes.",
                client,
                reached,
                servers
            ),
            (None, true, true) => say!(
                "{client} reaches {reached} of {servers} servers: too few, so its requests fail.",
                client,
                reached,
                servers
            ),
            (None, true, false) => say!(
                "{client} reaches {reached} of {servers} servers: too few, so its reads fail.",
                client,
                reached,
                servers
            ),
            (None, false, true) => say!(
                "{client} reaches {reached} of {servers} servers: too few, so its writes fail.",
                client,
                reached,
                servers
            ),
            (None, false, false) => say!(
                "{client} now reaches only {reached} of {servers} servers. Watch what happens to its requests.",
                client,
                reached,
                servers
            ),
        }
    }
}

fn has_missed_write(run: &dyn Run, client: NodeId, raised: SimTime) -> bool {
    let own = reached(run, client);
    let is_across = |other: &NodeId| {
        let theirs = reached(run, *other);
        theirs.iter().all(|from| own.iter().all(|to| from != to && run.is_cut(Link::new(*from, *to))))
    };
    let others = Vec::from_iter(run.topology().clients().filter(is_across));
    let since = &run.history()[run.history().partition_point(|row| row.invoked.time < raised)..];
    let served = |row: &OpRow| match row.returned_by(run.step()) {
        Some((end, Outcome::Ok(_) | Outcome::Many(_))) => Some(end),
        _ => None,
    };
    let mut writes = since.iter().filter(|row| others.contains(&row.client) && !row.operation.is_read());
    let Some((write, end)) = writes.find_map(|row| Some((row, served(row)?))) else { return false };
    let mut reads = since.iter().filter(|row| row.client == client && row.operation.is_read());
    reads.any(|row| row.operation.key == write.operation.key && row.invoked > end && served(row).is_some())
}
