//! Watches a run and injects the faults of its plan.
//!
//! Bugs live in windows of milliseconds, which faults at random times rarely hit. So faults are aimed at cues:
//! a server has just sent a kind of message, applied a rule, changed its role or synced its disk. A cue is only
//! a number here, so nothing is specific to a protocol.

use std::collections::BTreeMap;

use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::{BadIntervention, Intervention};
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::aim::Aim;
use super::observe::role_of;
use super::plan::Plan;
use super::random::keyed;
use super::strike::Striker;

pub(super) struct Nemesis {
    plan: Plan,
    striker: Striker,
    /// The interventions to come, by time and then in the order in which they were added.
    agenda: BTreeMap<(SimTime, usize), Intervention>,
    added: usize,
    /// How often each cue has occurred since faults may begin.
    occurrences: BTreeMap<Cue, u64>,
    /// The last step that the tactics have seen.
    seen: Option<Step>,
}

/// Something that a server has just done.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cue {
    Sent(u8),
    /// A server in this role has received this kind of message.
    Received(u8, u16),
    Applied(u16),
    Became(u16),
    Synced(u16),
    Disturbed,
}

impl Cue {
    fn number(self) -> u64 {
        let (tag, one, other) = match self {
            Self::Sent(kind) => (0, kind.into(), 0),
            Self::Received(kind, role) => (1, kind.into(), role),
            Self::Applied(rule) => (2, rule, 0),
            Self::Became(role) => (3, role, 0),
            Self::Synced(role) => (4, role, 0),
            Self::Disturbed => (5, 0, 0),
        };
        tag << 32 | u64::from(one) << 16 | u64::from(other)
    }
}

impl Nemesis {
    /// `scheduled` are the scenario's own requests and orders.
    pub(super) fn new(plan: Plan, record: &RunRecord, scheduled: Vec<Entry>) -> Self {
        let probe = |client| {
            Some((
                plan.probes_at?,
                Intervention::Request { client, operation: Operation::read(0), via: None },
            ))
        };
        let probes = Vec::from_iter(record.scenario.topology().clients().filter_map(probe));
        let fixed = plan.fixed.clone();
        let (agenda, occurrences) = (BTreeMap::new(), BTreeMap::new());
        let mut nemesis =
            Self { striker: Striker::new(record), plan, agenda, added: 0, occurrences, seen: None };
        nemesis
            .schedule(scheduled.into_iter().map(|entry| (entry.at, entry.what)).chain(probes).chain(fixed));
        nemesis
    }

    /// Reacts to the last step, and applies the next intervention if it precedes the next event. Returns whether
    /// it did.
    pub(super) fn act(&mut self, run: &mut dyn Run) -> Result<bool, BadIntervention> {
        if self.seen.replace(run.step()) != Some(run.step())
            && (self.plan.from..self.plan.to).contains(&run.now())
        {
            self.react(run);
        }
        let next = run.next_at().unwrap_or(run.until());
        let Some(due) = self.agenda.first_entry().filter(|entry| entry.key().0 <= next) else {
            return Ok(false);
        };
        let ((at, _), what) = due.remove_entry();
        if at > run.now() {
            // Stop a nanosecond early if an event is due at that instant, so that no step goes unseen.
            run.run_until(if at == next { SimTime(at.0 - 1) } else { at }, 1)
                .map_err(BadIntervention::Stopped)?;
        }
        run.intervene(what)?;
        Ok(true)
    }

    fn schedule(&mut self, interventions: impl IntoIterator<Item = (SimTime, Intervention)>) {
        for (at, what) in interventions {
            self.agenda.insert((at, self.added), what);
            self.added += 1;
        }
    }

    fn react(&mut self, run: &dyn Run) {
        let Some((actor, peer)) =
            participants(run).filter(|_| self.plan.tactics.iter().any(|it| it.budget > 0))
        else {
            return;
        };
        let mut cues = Vec::from_iter(cues(run, actor).map(|cue| (cue, 0)));
        cues.dedup();
        for (cue, count) in &mut cues {
            *count = *self.occurrences.entry(*cue).and_modify(|count| *count += 1).or_insert(1);
        }
        for index in 0..self.plan.tactics.len() {
            let (tactic, draw) = (&mut self.plan.tactics[index], &mut self.plan.draw);
            let mut is_triggered_by = |(cue, count): &(Cue, u64)| {
                keyed(tactic.key, cue.number()).below(tactic.selectivity) == 0
                    && draw.below(4 * count) < tactic.eagerness
            };
            if tactic.budget == 0 || run.now() < tactic.rests_until || !cues.iter().any(&mut is_triggered_by)
            {
                continue;
            }
            let start = (run.now() + SimDuration(draw.between(0, tactic.lag.0))).min(self.plan.to);
            let end = start + SimDuration(draw.between(tactic.duration.0 / 2, tactic.duration.0 * 3 / 2));
            let aim = Aim { run, actor, peer, start, end: end.min(self.plan.to) };
            let fault = self.striker.strike(index, &aim, &mut self.plan);
            if !fault.is_empty() {
                let tactic = &mut self.plan.tactics[index];
                (tactic.budget, tactic.rests_until) = (tactic.budget - 1, start + tactic.rest);
                self.schedule(fault);
            }
        }
    }
}

/// The node at which the last step happened, and the node that it heard from or else first sent to.
fn participants(run: &dyn Run) -> Option<(NodeId, Option<NodeId>)> {
    let first_sent = run.sent(run.step()).first().map(|sent| sent.id.link);
    let actor = match run.event(run.step()).map(|event| event.kind) {
        Some(EventKind::Deliver { message, .. }) => return Some((message.link.to, Some(message.link.from))),
        Some(EventKind::Intervene { index, refused: None }) => {
            run.fault_schedule().get(index as usize)?.what.target()
        }
        Some(kind) => kind.node(),
        None => first_sent.map(|link| link.from),
    };
    Some((actor?, first_sent.map(|link| link.to)))
}

fn cues(run: &dyn Run, actor: NodeId) -> impl Iterator<Item = Cue> {
    let (step, role) = (run.step(), role_of(run, actor).unwrap_or_default());
    let event = run.event(step).and_then(|event| match event.kind {
        EventKind::Deliver { kind, .. } => Some(Cue::Received(kind, role)),
        EventKind::Durable { .. } => Some(Cue::Synced(role)),
        EventKind::Intervene { .. } => Some(Cue::Disturbed),
        _ => None,
    });
    let became = run.roles(actor).last().filter(|(since, _)| since.step == step).map(|_| Cue::Became(role));
    let sent = run.sent(step).iter().map(|sent| Cue::Sent(sent.kind));
    let applied = run.notes(step).iter().map(|note| Cue::Applied(note.rule));
    event.into_iter().chain(became).chain(sent).chain(applied)
}
