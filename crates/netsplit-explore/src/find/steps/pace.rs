//! Turns a schedule into a run in which every message takes the same time, unless a fault delays or drops it.
//!
//! A slow pace is easier to follow, but a timer may fire and change the run. So the caller tries each in turn.

use std::collections::BTreeMap;

use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::time::{SimDuration, SimTime};

use super::{Choice, Label, MessageName, Taken};

#[derive(Clone, Copy)]
pub(in crate::find) struct Pace {
    /// The time that a message takes.
    delay: SimDuration,
    /// Whether steps at different nodes keep their order too. Only a property can tell the difference.
    keeps_total_order: bool,
}

impl Pace {
    /// From the most natural to the most faithful.
    pub(in crate::find) fn all() -> impl Iterator<Item = Self> {
        let delays = [10_000, 5_000, 2_000, 1_000, 200, 10, 1].map(SimDuration::from_micros);
        delays
            .into_iter()
            .flat_map(|delay| [false, true].map(|keeps_total_order| Self { delay, keeps_total_order }))
    }

    /// `untimed` is the scenario in which the steps were taken.
    pub(in crate::find) fn record(
        self,
        untimed: &RunRecord,
        steps: &[Taken],
        may_lose: bool,
        timeout: SimDuration,
    ) -> RunRecord {
        let (times, mut record) = (self.times(steps), untimed.clone());
        let end = times.values().copied().max().unwrap_or_default() + self.delay;
        let late = (!may_lose).then_some(end);
        record.script = steps.iter().flat_map(|step| self.entries(step.choice, times[&step.label])).collect();
        record.script.extend(self.message_faults(steps, &times, late));
        record.script.sort_by_key(|entry| entry.at);
        record.scenario.network.link.delay = Delay::Constant(self.delay);
        record.scenario.until = end + timeout + timeout + timeout;
        record
    }

    fn part(self, divisor: u64) -> SimDuration {
        SimDuration(self.delay.0 / divisor)
    }

    fn times(self, steps: &[Taken]) -> BTreeMap<Label, SimTime> {
        let (mut times, mut last_at, mut latest) =
            (BTreeMap::new(), BTreeMap::<NodeId, SimTime>::new(), SimTime::ZERO);
        for step in steps {
            let (node, at) = match step.choice {
                Choice::Boot => (NodeId::server(0), SimTime::ZERO),
                Choice::Deliver { message: MessageName { sent_by, link, .. }, .. } => {
                    let previous = if self.keeps_total_order {
                        latest
                    } else {
                        last_at.get(&link.to).copied().unwrap_or_default()
                    };
                    (link.to, SimTime::max(times[&sent_by] + self.delay, previous + self.part(10)))
                }
                Choice::Fire(node, _) | Choice::Restart(node) | Choice::Request { client: node, .. } => {
                    (node, latest + self.delay)
                }
            };
            times.insert(step.label, at);
            last_at.insert(node, at);
            latest = latest.max(at);
        }
        times
    }

    fn entries(self, choice: Choice, at: SimTime) -> Vec<Entry> {
        match choice {
            Choice::Boot | Choice::Deliver { .. } => Vec::new(),
            Choice::Fire(node, timer) => vec![Entry::new(at, Intervention::FireTimer(node, timer))],
            Choice::Request { client, operation, via } => {
                vec![Entry::new(at, Intervention::Request { client, operation, via: Some(via) })]
            }
            Choice::Restart(server) => vec![
                Entry::new(
                    SimTime(at.0 - self.part(5).0),
                    Intervention::Crash(server, CrashKind::KeepWritten),
                ),
                Entry::new(at, Intervention::Restart(server)),
            ],
        }
    }

    /// A fault hits its message halfway, so it still does if shrinking moves the message a little. A message that no
    /// step delivers arrives at the time `late`, or else is lost.
    fn message_faults(
        self,
        steps: &[Taken],
        times: &BTreeMap<Label, SimTime>,
        late: Option<SimTime>,
    ) -> Vec<Entry> {
        let mut messages = Vec::from_iter(steps.iter().flat_map(|step| &step.sent));
        // The kernel numbers copies in the order in which it makes them.
        messages.sort_by_key(|(name, _)| times[&name.sent_by]);
        let (mut entries, mut copies) = (Vec::new(), 2..);
        for &(name, id) in messages {
            let sent = times[&name.sent_by];
            let mut add = |what| entries.push(Entry::new(sent + self.part(2), what));
            let delivers =
                |step: &&Taken| matches!(step.choice, Choice::Deliver { message, .. } if message == name);
            let mut arrivals = steps.iter().filter(delivers).map(|step| times[&step.label]);
            let first = arrivals.next();
            for (again, copy) in arrivals.zip(&mut copies) {
                add(Intervention::Duplicate(id));
                add(Intervention::Retime(MessageId { copy, ..id }, again));
            }
            match first.or(late) {
                None => add(Intervention::Drop(id)),
                Some(at) if at > sent + self.delay => add(Intervention::Retime(id, at)),
                Some(_) => {}
            }
        }
        entries
    }
}
