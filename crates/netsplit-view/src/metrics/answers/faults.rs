//! The words for a run's faults.

use netsplit_scenarios::measure::FaultPeriod;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::extension::Target;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::Phase;
use crate::format;
use crate::stage::{regions, wall};
use crate::text::intervention_text;

/// Further faults are only counted.
const MOST_NAMED: usize = 4;

/// One fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The clause that follows “while”: `Frankfurt was cut off`.
    pub clause: String,
    /// When it started.
    pub from: SimTime,
    /// When it ended, if it has.
    pub to: Option<SimTime>,
    /// The clause for many seeds, which differ in who leads.
    pub(super) general_clause: String,
    /// What the time to recover counts from: `after the pause`.
    pub(super) since: &'static str,
}

impl Fault {
    pub(super) fn of(period: &FaultPeriod, run: &dyn Run, regions: &Regions) -> Self {
        let what = &run.fault_schedule()[period.entry].what;
        let rule = run.rule_of(period.entry).and_then(|rule| run.extension().faults.get(rule));
        let [clause, general_clause] = match rule {
            Some(rule) => victims(&rule.target, what, run, regions).map(|who| struck(what, &who)),
            None => [clause(what, run, regions), clause(what, run, regions)],
        };

        let since = since(what, period.to.is_some());
        Self { clause, from: period.from, to: period.to, general_clause, since }
    }
}

/// `Writes while n2 was down and n3 was down`: some requests, with their phase and every fault in force during it.
pub(super) fn subject(what: &str, phase: Phase, faults: &[Fault], index: usize, is_general: bool) -> String {
    let end = |fault: &Fault| fault.to.unwrap_or(SimTime::MAX);
    let told = |is_meant: &dyn Fn(&Fault) -> bool| {
        let mut clauses = Vec::new();
        for fault in faults.iter().filter(|fault| is_meant(fault)) {
            let clause = if is_general { &fault.general_clause } else { &fault.clause };
            if !clauses.contains(clause) {
                clauses.push(clause.clone());
            }
        }
        if clauses.len() > MOST_NAMED + 1 {
            let count = clauses.split_off(MOST_NAMED).len();
            clauses.push(say!("{count} more faults were active", count));
        }
        format::joined(&clauses)
    };
    let own = &faults[index];
    let covers = |other: &Fault| other.from <= own.from && end(other) >= end(own);
    let (subject, others) = match phase {
        Phase::Whole => return what.to_owned(),
        Phase::Before => return say!("{what} before {fault}", what, fault = told(&|it| it.from == own.from)),
        Phase::During => (
            say!("{what} while {fault}", what, fault = told(&covers)),
            told(&|it| !covers(it) && it.from < end(own) && end(it) > own.from),
        ),
        Phase::After => (
            say!(
                "{what} after the period when {fault}",
                what,
                fault = told(&|it| covers(it) && it.to == own.to)
            ),
            told(&|it| it.from < end(own) && end(it) > end(own)),
        ),
    };
    if others.is_empty() {
        subject
    } else {
        say!("{subject} (for some of that time, {others})", subject, others)
    }
}

/// Whom a rule struck in this run, and whom it strikes with any seed.
fn victims(target: &Target, what: &Intervention, run: &dyn Run, regions: &Regions) -> [String; 2] {
    let topology = run.topology();
    let (server, region) = match what {
        Intervention::Crash(id, _) | Intervention::Pause(id) => (Some(*id), Some(regions.of(*id))),
        Intervention::SetWall(_, cuts) => (
            topology.servers().find(|id| cuts.iter().all(|link| link.from == *id || link.to == *id)),
            regions::cut_off_by(cuts, regions, topology),
        ),
        _ => (None, None),
    };
    let (own, general) = match target {
        Target::Leader if !run.facts().has_cluster_leader() => {
            (server.map(|id| format!("{id:#}")), say!("a coordinator").to_owned())
        }
        Target::Leader => (server.map(|id| say!("the leader {id}", id)), say!("the leader").to_owned()),
        Target::LeaderRegion => (
            region.and_then(|position| regions.0.get(position)).map(|region| region.name.clone()),
            say!("the leader's region").to_owned(),
        ),
        Target::PartOf(id)
            if let Some(group) =
                run.map().map(MapRun::graph).as_ref().and_then(|graph| graph.group_of(*id)) =>
        {
            (None, group.name.clone())
        }
        named => (None, format!("{named:#}")),
    };
    [own.unwrap_or_else(|| general.clone()), general]
}

/// The clause for one of the three things that rules do.
fn struck(what: &Intervention, who: &str) -> String {
    match what {
        Intervention::Crash(..) => say!("{id} was down", id = who),
        Intervention::Pause(_) => say!("{id} was paused", id = who),
        _ => say!("{region} was cut off", region = who),
    }
}

/// Neither of two equal regions is the one that is cut off.
fn are_two_halves(regions: &Regions, run: &dyn Run) -> bool {
    let in_first = run.topology().servers().filter(|id| regions.of(*id) == 0).count();
    regions.0.len() == 2 && 2 * in_first == usize::from(run.topology().servers)
}

fn clause(what: &Intervention, run: &dyn Run, regions: &Regions) -> String {
    match what {
        Intervention::SetWall(_, cuts) => match regions::cut_off_by(cuts, regions, run.topology()) {
            Some(_) if are_two_halves(regions, run) => {
                say!("{one} and {other} were separated", one = regions.0[0].name, other = regions.0[1].name)
            }
            Some(position) => struck(what, &regions.0[position].name),
            None => say!("the wall {wall} was up", wall = wall::name(cuts, run.topology())),
        },
        Intervention::Crash(id, _) | Intervention::Pause(id) => struck(what, &format!("{id:#}")),
        Intervention::SetDisk(id, _) => say!("{id}'s disk was changed", id),
        Intervention::SetLink(link, _) => say!("the link {link} was changed", link),
        Intervention::ChangeLinks(change) => {
            say!("{group} were changed", group = intervention_text::link_group(change.group.as_ref(), run))
        }
        _ => say!("a fault was active").to_owned(),
    }
}

fn since(what: &Intervention, has_ended: bool) -> &'static str {
    match (what, has_ended) {
        (Intervention::Crash(..), false) => say!("after the crash"),
        (Intervention::Crash(..), true) => say!("after the restart"),
        (Intervention::Pause(_), true) => say!("after the pause"),
        (Intervention::SetWall(..), true) => say!("after the partition healed"),
        (_, true) => say!("after the fault ended"),
        (_, false) => say!("after the fault began"),
    }
}
