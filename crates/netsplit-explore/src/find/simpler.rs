//! The ways to make a run simpler. Each one strictly reduces something, so shrinking ends.

use netsplit_scenarios::causes::chunks;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::whole_faults::{is_fault, whole_faults, whole_faults_of};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::Workload;

use super::finding::Finding;
use super::goal::Goal;
use super::search::Search;

const MILLISECOND: u64 = 1_000_000;
/// The multiples that times are rounded to, coarsest first.
const ROUND: [u64; 3] = [100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND];

pub(super) enum Edit {
    /// Removes the entries at these positions.
    Remove(Vec<usize>),
    RemoveClient(NodeId),
    /// Lets a client make only its first operations.
    KeepOperations(NodeId, u32),
    /// Removes one operation from a client's fixed list.
    RemoveOperation(NodeId, usize),
    RemoveServer,
    /// Turns the crash at this position into one that loses no writes.
    KeepWrites(usize),
    EndAt(SimTime),
    /// Moves all entries at the first time to the second.
    Move(SimTime, SimTime),
    /// Changes the arrival time of the delayed message at this position.
    Arrive(usize, SimTime),
}

impl Edit {
    /// All simplifications of a finding, the largest first.
    pub(super) fn all(finding: &Finding, search: &Search) -> Vec<Self> {
        let (record, mut edits) = (&finding.record, Vec::new());
        // Without its requests, or with a fault that never ends, any protocol makes no progress.
        let is_liveness = finding.goal.is_liveness(&search.liveness) || finding.goal == Goal::LostWrite;
        // The run goes on a little after the failure, since an edit may delay it.
        let end = SimTime((finding.time + search.timeout + search.timeout).0.next_multiple_of(ROUND[0]));
        edits.extend((end < record.scenario.until).then_some(Self::EndAt(end)));
        edits.extend(removals(finding));
        edits.extend(parts_of_faults(record, is_liveness));
        if finding.goal != Goal::NoProgress && !record.scenario.has_map() {
            edits.extend(record.scenario.topology().clients().rev().flat_map(|id| of_client(record, id)));
        }
        edits.extend((record.scenario.nodes > search.fewest_servers).then_some(Self::RemoveServer));
        edits.extend(roundings(record));
        edits
    }

    pub(super) fn applied_to(&self, record: &RunRecord) -> RunRecord {
        let mut record = record.clone();
        record.scenario.opens = SimTime::ZERO;
        let script = &mut record.script;
        match *self {
            Self::Remove(ref positions) => {
                let mut position = 0..;
                script.retain(|_| position.next().is_some_and(|position| !positions.contains(&position)));
            }
            Self::RemoveClient(client) => record.remove_client(client),
            Self::KeepOperations(client, kept) => match workload(&mut record, client) {
                Workload::Script(operations) => operations.truncate(kept as usize),
                Workload::Open { count, .. }
                | Workload::Closed { count, .. }
                | Workload::Pairs { count, .. } => {
                    *count = kept;
                }
            },
            Self::RemoveOperation(client, index) => {
                if let Workload::Script(operations) = workload(&mut record, client) {
                    operations.remove(index);
                }
            }
            Self::RemoveServer => record.set_servers(record.scenario.nodes - 1),
            Self::KeepWrites(position) => {
                if let Intervention::Crash(_, kind) = &mut script[position].what {
                    *kind = CrashKind::KeepWritten;
                }
            }
            Self::EndAt(end) => {
                script.retain(|entry| entry.at <= end);
                record.scenario.until = end;
            }
            Self::Move(from, to) => {
                script
                    .iter_mut()
                    .filter(|entry| entry.at == from)
                    .for_each(|entry| (entry.at, entry.rank) = (to, 0));
            }
            Self::Arrive(position, at) => {
                if let Intervention::Retime(_, arrival) = &mut script[position].what {
                    *arrival = at;
                }
            }
        }
        record
    }
}

fn workload(record: &mut RunRecord, client: NodeId) -> &mut Workload {
    &mut record.scenario.clients[usize::from(client.index())].workload
}

/// Removes all whole faults, then each half, each quarter and so on, down to single ones. Later faults go
/// first, since removing an early one changes all that follows.
fn removals(finding: &Finding) -> Vec<Edit> {
    let script = &finding.record.script;
    let mut faults = whole_faults_of(script, finding.record.scenario.has_map());
    faults.retain(|entries| finding.goal != Goal::NoProgress || is_fault(&script[entries[0]].what));
    chunks(faults.len()).map(|chunk| Edit::Remove(faults[chunk].concat())).collect()
}

/// Makes single faults milder or shorter to tell.
fn parts_of_faults(record: &RunRecord, must_end: bool) -> Vec<Edit> {
    let mut edits = Vec::new();
    for entries in whole_faults(&record.script) {
        let first = &record.script[entries[0]].what;
        let can_go = |position: &&usize| !(must_end && record.script[**position].what.undoes(first));
        edits.extend(entries[1..].iter().filter(can_go).map(|position| Edit::Remove(vec![*position])));
        if matches!(first, Intervention::Crash(_, kind) if *kind != CrashKind::KeepWritten) {
            edits.push(Edit::KeepWrites(entries[0]));
        }
    }
    edits
}

fn of_client(record: &RunRecord, client: NodeId) -> Vec<Edit> {
    let mut edits = vec![Edit::RemoveClient(client)];
    match &record.scenario.clients[usize::from(client.index())].workload {
        Workload::Script(operations) => {
            let count = operations.len();
            edits.extend((count > 2).then_some(Edit::KeepOperations(client, count as u32 / 2)));
            edits.extend((0..count.min(20)).rev().map(|index| Edit::RemoveOperation(client, index)));
        }
        Workload::Open { count, .. } | Workload::Closed { count, .. } | Workload::Pairs { count, .. } => {
            let fewer = [1, 2, 3, 5, 10, 20, 50].into_iter().filter(|kept| kept < count);
            edits.extend(fewer.map(|kept| Edit::KeepOperations(client, kept)));
        }
    }
    edits
}

/// Rounds times without changing the order of the entries.
fn roundings(record: &RunRecord) -> Vec<Edit> {
    let rounder = |time: SimTime| {
        let units = ROUND.into_iter().take_while(move |unit| !time.0.is_multiple_of(*unit));
        units.map(move |unit| SimTime(time.0.next_multiple_of(unit)))
    };
    let mut times = Vec::from_iter(record.script.iter().map(|entry| entry.at));
    times.dedup();
    let mut edits = Vec::new();
    for (index, time) in times.iter().enumerate().rev() {
        let next = times.get(index + 1).copied().unwrap_or(record.scenario.until);
        edits.extend(rounder(*time).filter(|to| *to < next).map(|to| Edit::Move(*time, to)));
    }
    for (position, entry) in record.script.iter().enumerate() {
        if let Intervention::Retime(_, arrival) = entry.what {
            edits.extend(rounder(arrival).map(|to| Edit::Arrive(position, to)));
        }
    }
    edits
}
