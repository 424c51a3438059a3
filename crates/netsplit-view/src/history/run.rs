//! Builds the account of a run up to its cursor.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_checkers::history::{History, Process, Time};
use netsplit_scenarios::assessment::Coverage;
use netsplit_scenarios::registry::judge;
use netsplit_sim::fault;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::ProcessId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::account::{Account, Fault, FaultKind, Person};
use super::naming::Naming;
use crate::format;
use crate::timeline::{self, BandKind};

impl Account {
    /// The account of a run up to its cursor. `history` has one operation for each row of the run's history,
    /// or for a prefix of it. If the run has evicted operations, it is the early history.
    pub fn of_run(run: &dyn Run, history: Arc<History>) -> Self {
        let Coverage { rows, end, .. } = Coverage::of(run);
        let moments = |row: &OpRow| (row.invoked, row.returned_by(end.step).map(|(moment, _)| moment));
        Self {
            naming: if format::uses_letters(rows) { Naming::Run } else { Naming::Count },
            people: people(run, rows),
            moments: rows.iter().take(history.operations().len()).map(moments).collect(),
            history,
            faults: faults(run),
            until: time(end.time),
        }
    }
}

fn time(at: SimTime) -> Time {
    Time(at.0)
}

/// All clients, including those that have sent no request yet. The processes of a load do not follow one another,
/// so each is a person of its own, with the name of its client.
fn people(run: &dyn Run, rows: &[OpRow]) -> Vec<Person> {
    let _names = run.use_names();
    let mut of_clients: Vec<Vec<Process>> = vec![Vec::new(); usize::from(run.topology().clients)];
    let mut seen = BTreeSet::new();
    for row in rows.iter().filter(|row| seen.insert(row.process.0)) {
        if let Some(processes) = of_clients.get_mut(usize::from(row.client.index())) {
            processes.push(Process(row.process.0));
        }
    }
    let (mut people, beside) = (Vec::new(), judge::processes_beside_clients(run));
    for (id, processes) in run.topology().clients().zip(of_clients) {
        let name = format!("{id:#}");
        let has_load = run.extension().users(id).is_some();
        let (users, processes): (Vec<_>, _) =
            processes.into_iter().partition(|it| has_load || beside.contains(&ProcessId(it.0)));
        people.extend((!has_load).then(|| Person { name: name.clone(), processes }));
        people.extend(users.into_iter().map(|own| Person { name: name.clone(), processes: vec![own] }));
    }
    people
}

/// The faults that have started, each with its end if it has ended.
fn faults(run: &dyn Run) -> Vec<Fault> {
    let begun = fault::scheduled(run).into_iter().filter(|fault| fault.start.entry < run.applied());
    let told = begun.filter_map(|fault| {
        let (band, label) = timeline::band_of(run, fault)?;
        let to = fault.end.filter(|end| end.entry < run.applied()).map(|end| time(end.at));
        Some(Fault { kind: kind(band), label, from: time(fault.start.at), to })
    });
    told.collect()
}

const fn kind(kind: BandKind) -> FaultKind {
    match kind {
        BandKind::Wall(_) => FaultKind::Wall,
        BandKind::Crash(_) | BandKind::Pause(_) => FaultKind::Outage,
        BandKind::Clock(_) | BandKind::Link(_) => FaultKind::Other,
    }
}
