//! Chooses the broadcasts that crashes interrupt. A random moment almost never falls into one, so this looks
//! ahead on a fork of the run. The result is ordinary entries: replaying them needs no search.

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{BadIntervention, CrashKind, Intervention};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::broadcast::{Broadcast, recipients};
use crate::document::run_record::Entry;
use crate::faults::profile::{FaultKind, FaultProfile, MOST_OF_A_KIND};

/// Maximum number of steps in one search for a broadcast, which the page waits for.
pub const SEARCHED_STEPS: u32 = 20_000;

/// The key of the draws. It follows those of the kinds in [`expand`](crate::faults::profile::expand).
const DRAW_KEY: u64 = (FaultKind::ALL.len() as u64) << 32;

/// Crashes a server during the broadcast that it has in flight, or else during its next one, so that as few
/// recipients as possible get it, but at least one. Empty if there is no such broadcast.
pub fn at_next_broadcast(run: &dyn Run, server: NodeId) -> Result<Vec<Entry>, BadIntervention> {
    Intervention::Crash(server, CrashKind::KeepWritten).check(run.topology())?;
    let mut ahead = run.fork();
    let Some(broadcast) = find(&mut *ahead, server, run.now()..run.until())? else { return Ok(Vec::new()) };
    let missed: Vec<NodeId> = broadcast.waiting().into_iter().rev().take(broadcast.most_missed()).collect();
    broadcast.interrupt(&*ahead, &missed)
}

/// Crashes the senders of up to `profile.of_each` random broadcasts, each missed by a random part of its
/// recipients, and restarts them. `others` are faults that will be added to the run before these.
pub fn at_random_broadcasts(
    run: &dyn Run,
    others: &[Entry],
    profile: &FaultProfile,
) -> Result<Vec<Entry>, BadIntervention> {
    let mut draw = Draw::keyed(profile.seed, Stream::Profile, Purpose::Fault, DRAW_KEY);
    let mut run = run.fork();
    add(&mut *run, others)?;
    run.seek(profile.from).map_err(BadIntervention::Stopped)?;
    let count = usize::from(profile.of_each.min(MOST_OF_A_KIND));
    let mut entries = Vec::new();
    // Each crash changes what follows it, so the next broadcast is looked up in the changed run.
    for (at, server) in sample(broadcasts(&*run, profile.to)?, count, &mut draw) {
        let mut ahead = run.fork();
        let Some(broadcast) = find(&mut *ahead, server, at..profile.to)? else { continue };
        let misses = draw.between(1, broadcast.most_missed() as u64) as usize;
        let mut fault = broadcast.interrupt(&*ahead, &sample(broadcast.waiting(), misses, &mut draw))?;
        fault.extend(restart(server, ahead.now(), profile, &mut draw));
        add(&mut *ahead, &fault)?;
        // Apply the crash, or the next search could find the same broadcast.
        let crashed = ahead.now();
        ahead.seek(crashed).map_err(BadIntervention::Stopped)?;
        entries.append(&mut fault);
        run = ahead;
    }
    Ok(entries)
}

/// Advances to the first moment in `during` at which the server has a broadcast in flight.
fn find(
    run: &mut dyn Run,
    server: NodeId,
    during: Range<SimTime>,
) -> Result<Option<Broadcast>, BadIntervention> {
    for steps in 0..SEARCHED_STEPS {
        let is_new = steps == 0 || run.changed_at(server) == run.step();
        if is_new
            && during.contains(&run.now())
            && let Some(broadcast) = Broadcast::of(run, server)
        {
            return Ok(Some(broadcast));
        }
        if !step_before(run, during.end)? {
            break;
        }
    }
    Ok(None)
}

/// When which server broadcasts between the cursor and `end`, in order.
fn broadcasts(run: &dyn Run, end: SimTime) -> Result<Vec<(SimTime, NodeId)>, BadIntervention> {
    let in_flight = run.topology().servers().filter(|server| Broadcast::of(run, *server).is_some());
    let mut found: BTreeSet<(SimTime, NodeId)> = in_flight.map(|server| (run.now(), server)).collect();
    let mut ahead = run.fork();
    for _ in 0..SEARCHED_STEPS {
        if !step_before(&mut *ahead, end)? {
            break;
        }
        let sender = ahead.sent(ahead.step()).first().map(|sent| sent.id.link.from);
        if let Some(server) = sender.filter(|id| !id.is_client() && recipients(&*ahead, *id).is_some()) {
            found.insert((ahead.now(), server));
        }
    }
    Ok(found.into_iter().collect())
}

/// Takes the next step if it comes before `end`, and returns whether it did.
fn step_before(run: &mut dyn Run, end: SimTime) -> Result<bool, BadIntervention> {
    let is_due = run.next_at().is_some_and(|next| next < end);
    if is_due {
        run.step_forward().map_err(BadIntervention::Stopped)?;
    }
    Ok(is_due)
}

/// Adds entries to a run's schedule, after others at the same place, as a record does.
fn add(run: &mut dyn Run, entries: &[Entry]) -> Result<(), BadIntervention> {
    let script = run.own_script().into_iter().chain(entries.iter().map(Entry::scheduled)).collect();
    run.edit(script)
}

/// The restart after a crash at `crashed`; `None` if it would come after a profile that does not heal.
fn restart(server: NodeId, crashed: SimTime, profile: &FaultProfile, draw: &mut Draw) -> Option<Entry> {
    let end = crashed + SimDuration(draw.between(1, profile.longest.0.max(1)));
    let is_due = end <= profile.to || profile.heals;
    is_due.then(|| Entry::new(end.min(profile.to), Intervention::Restart(server)))
}

/// Up to `count` of the items, chosen uniformly, in their order (Knuth's selection sampling).
fn sample<T>(items: Vec<T>, count: usize, draw: &mut Draw) -> Vec<T> {
    let total = items.len();
    let mut chosen = Vec::new();
    for (seen, item) in items.into_iter().enumerate() {
        if draw.below((total - seen) as u64) < (count - chosen.len()) as u64 {
            chosen.push(item);
        }
    }
    chosen
}
