//! One message on a tape, and why it has not been handled.

use netsplit_scenarios::faults::crash_while_sending::scheduled_faults;
use netsplit_sim::event::{Arrival, EventKind, Fate, Loss, Sent};
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::journey::{Ending, Journey};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

/// One message.
#[derive(Clone, Copy)]
pub(crate) struct Flight {
    pub(crate) id: MessageId,
    pub(crate) kind: u8,
    /// For a duplicate, the step that has sent the original.
    pub(crate) sent: Step,
    /// The step that has decided to send it. It leaves later if it has to wait for the disk.
    pub(crate) decided: Step,
    pub(crate) origin: Step,
    /// When it would have arrived, had nothing been done to it, and what would have become of it.
    pub(crate) due: SimTime,
    pub(crate) first_fate: Fate,
    /// The first step that has brought it to its receiver.
    pub(crate) arrived: Option<Step>,
    handled: Option<Step>,
    /// What has stopped it or has made it wait, and the step since which that is certain.
    held_up: Option<(Hindrance, Step)>,
}

/// Why a message has not been handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hindrance {
    /// Its link is cut.
    Wall,
    /// Its receiver was down when it arrived.
    Crash,
    /// Its sender has crashed while sending it.
    Unsent,
    /// A line of a sequence has left its receiver out.
    Withheld,
    /// The network has lost it.
    Loss,
    /// Its receiver's queue was full.
    Overload,
    /// Its receiver is paused.
    Pause,
    /// It waits in its receiver's queue.
    Queue,
    /// It is still in flight.
    Delay,
}

impl Flight {
    pub(super) fn new(row: &Sent, sent: Step, decided: Step, origin: Step) -> Self {
        let &Sent { id, kind, deliver_at: due, fate: first_fate } = row;
        Self { id, kind, sent, decided, origin, due, first_fate, arrived: None, handled: None, held_up: None }
    }

    /// Finds the reason for what this step has done to it.
    pub(super) fn update(&mut self, run: &dyn Run, journey: &Journey, step: Step) {
        let is_sequence = || run.extension().sequence.is_some();
        if let Ending::Arrived(..) = journey.ending {
            self.arrived.get_or_insert(step);
        }
        let hindrance = match journey.ending {
            Ending::Arrived(_, Arrival::Handled) => {
                self.handled = Some(step);
                return;
            }
            Ending::Arrived(_, Arrival::Waits) => Some(Hindrance::Pause),
            Ending::Arrived(_, Arrival::Queued) => Some(Hindrance::Queue),
            Ending::Arrived(_, Arrival::NobodyThere) => Some(Hindrance::Crash),
            Ending::Arrived(_, Arrival::QueueFull) => Some(Hindrance::Overload),
            Ending::UnderWay => {
                (journey.arrives > run.until() && is_sequence()).then_some(Hindrance::Withheld)
            }
            Ending::Held(_) | Ending::Lost(Loss::Cut, _) => Some(Hindrance::Wall),
            Ending::Lost(Loss::Dropped, _) if is_sequence() => Some(Hindrance::Withheld),
            Ending::Lost(Loss::Dropped, _) if is_part_of_crash(run, step) => Some(Hindrance::Unsent),
            Ending::Lost(Loss::Random | Loss::Dropped, _) => Some(Hindrance::Loss),
        };
        self.held_up = hindrance.map(|hindrance| (hindrance, step));
    }

    pub(crate) const fn from(&self) -> NodeId {
        self.id.link.from
    }

    pub(crate) const fn to(&self) -> NodeId {
        self.id.link.to
    }

    pub(crate) const fn is_between_servers(&self) -> bool {
        !self.from().is_client() && !self.to().is_client()
    }

    /// The step that has handled it, if that is not after `by`.
    pub(crate) fn handled_by(&self, by: Step) -> Option<Step> {
        self.handled.filter(|step| *step <= by)
    }

    /// Why it has not been handled by a step.
    pub(crate) fn hindrance(&self, by: Step) -> Option<Hindrance> {
        let hindrance = self.stop(by).map_or(Hindrance::Delay, |(hindrance, _)| hindrance);
        self.handled_by(by).is_none().then_some(hindrance)
    }

    /// What has stopped it, or keeps it waiting, after a step, and since when.
    pub(crate) fn stop(&self, by: Step) -> Option<(Hindrance, Step)> {
        self.held_up.filter(|(_, since)| *since <= by && self.handled_by(by).is_none())
    }

    /// Whether more than a delay keeps it from being handled after a step.
    pub(crate) fn is_blocked_by(&self, by: Step) -> bool {
        self.stop(by).is_some_and(|(hindrance, _)| hindrance != Hindrance::Queue)
    }

    /// The same at the end of the tape.
    pub(crate) fn is_blocked(&self) -> bool {
        self.is_blocked_by(Step(u64::MAX))
    }
}

fn is_part_of_crash(run: &dyn Run, step: Step) -> bool {
    let Some(EventKind::Intervene { index, .. }) = run.event(step).map(|event| event.kind) else {
        return false;
    };
    scheduled_faults(run.fault_schedule())
        .any(|fault| (fault.start + 1..fault.end).contains(&(index as usize)))
}
