//! The faults that could have influenced an event. The chain of direct causes misses most of them, because a
//! fault usually acts through what a server has forgotten or never received.

use std::collections::BTreeSet;

use netsplit_sim::describe::{Mark, Sentence};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, NodeId, Step, WallId};
use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::run::Run;
use netsplit_sim::sentence;
use netsplit_words::say;

use crate::causality::cone::Cone;
use crate::causality::events_by_time;
use crate::text::intervention_text;
use crate::text::sentence::wall_stood;

/// Only this many of the latest faults are described.
const MOST_FAULTS: usize = 8;
/// The number of message kinds that are recalled for a crash.
const MOST_KINDS: usize = 3;
/// How many events before a crash are searched for the server's last messages.
const SEARCHED: u64 = 5_000;

/// A fault or an order that took effect. An order can be the cause of an event just as a fault can.
struct Fault<'a> {
    /// Its index in the fault schedule.
    index: usize,
    moment: Moment,
    what: &'a Intervention,
}

/// Describes the faults in the causal past of an event, oldest first.
pub(super) fn before(run: &dyn Run, step: Step) -> Vec<Sentence> {
    let faults = relevant(run, step);
    let count = faults.len().saturating_sub(MOST_FAULTS);
    let omitted = (count > 0).then(|| {
        sentence!("{count, plural, one {# earlier fault is} other {# earlier faults are}} not listed.", count)
    });
    omitted.into_iter().chain(faults.iter().skip(count).map(|fault| described(run, fault, step))).collect()
}

fn relevant(run: &dyn Run, step: Step) -> Vec<Fault<'_>> {
    let mut faults = applied_before(run, step);
    // A property reads the state of every server, so its violation has the past of all of them.
    if faults.is_empty() || is_violation(run, step) {
        return faults;
    }
    // Nothing inside the run causes an intervention.
    let is_external = run.event(step).is_some_and(|event| matches!(event.kind, EventKind::Intervene { .. }));
    let Some(cone) = Cone::of(run, step).filter(|_| !is_external) else { return Vec::new() };
    faults.retain(|fault| could_influence(run, fault, &cone));
    faults
}

fn applied_before(run: &dyn Run, step: Step) -> Vec<Fault<'_>> {
    let lines = run.fault_schedule().iter().enumerate();
    let faults = lines.filter_map(|(index, line)| {
        let applied = run.outcome(index)?;
        let is_fault_or_order = line.what.is_fault() || line.what.is_order();
        let fault = Fault { index, moment: applied.moment, what: &line.what };
        (is_fault_or_order && applied.refused.is_none() && applied.moment.step < step).then_some(fault)
    });
    faults.collect()
}

fn is_violation(run: &dyn Run, step: Step) -> bool {
    run.known_marks().iter().any(|marked| marked.moment.step == step && marked.mark == Mark::Violation)
}

/// A fault at a server counts if it is in the cone, and a fault on a link if the cone holds a later event of
/// the receiver. A server that is still down counts too: the others notice its silence.
fn could_influence(run: &dyn Run, fault: &Fault<'_>, cone: &Cone) -> bool {
    let reaches = |id: NodeId| cone.reach(id).0.is_some_and(|latest| latest >= fault.moment.step);
    let reaches_any = |links: &BTreeSet<Link>| links.iter().any(|link| reaches(link.to));
    let earlier_cuts = |wall: WallId| last_cuts(&run.fault_schedule()[..fault.index], wall);
    match fault.what {
        Intervention::Crash(id, _) | Intervention::Pause(id) => {
            reaches(*id) || run.status_at(*id, cone.of).1 == fault.moment
        }
        Intervention::SetWall(wall, cuts) => {
            reaches_any(cuts) || earlier_cuts(*wall).is_some_and(reaches_any)
        }
        Intervention::RemoveWall(wall) => earlier_cuts(*wall).is_some_and(reaches_any),
        Intervention::SetLink(link, _) | Intervention::ResetLink(link) => reaches(link.to),
        what => what.target().or(what.message().map(|id| id.link.to)).is_none_or(reaches),
    }
}

/// The links that a wall was last set to cut in this part of the fault schedule.
fn last_cuts(schedule: &[Scheduled], wall: WallId) -> Option<&BTreeSet<Link>> {
    schedule.iter().rev().find_map(|line| match &line.what {
        Intervention::SetWall(id, cuts) if *id == wall => Some(cuts),
        _ => None,
    })
}

fn described(run: &dyn Run, fault: &Fault<'_>, effect: Step) -> Sentence {
    let what = intervention_text::told(fault.what, run, wall_stood(run.fault_schedule(), fault.index));
    let told = sentence!("At {at}: {what}", at = fault.moment, what);
    match fault.what {
        // A server that came back may have forgotten what it told the others.
        Intervention::Crash(id, _) if run.status_at(*id, effect).1 != fault.moment => {
            last_messages(run, *id, fault.moment.step).into_iter().rev().fold(told, Sentence::then)
        }
        _ => told,
    }
}

/// The last message of each kind that a server sent before it crashed, latest first.
fn last_messages(run: &dyn Run, id: NodeId, crash: Step) -> Vec<Sentence> {
    let events = events_by_time::events(run, crash.0.saturating_sub(SEARCHED)..=crash.0).rev();
    let sent = events.flat_map(|event| run.sent(event.step).iter().map(move |sent| (event.step, sent)));
    let mut kinds = BTreeSet::new();
    let last = sent.filter(|(_, sent)| sent.id.link.from == id && kinds.insert(sent.kind));
    last.take(MOST_KINDS).map(|(step, sent)| recalled(run, id, sent.kind, step)).collect()
}

fn recalled(run: &dyn Run, id: NodeId, kind: u8, step: Step) -> Sentence {
    let name = run.about().messages.get(usize::from(kind)).map_or(say!("message"), |kind| kind.name);
    let alike = run.sent(step).iter().filter(|sent| sent.kind == kind && sent.id.copy == 0);
    let to: Vec<NodeId> = alike.map(|sent| sent.id.link.to).collect();
    sentence!("{id} had sent {name} to {to} at {at}.", id, name, to, at = run.moment(step))
}
