//! `dyn Run`: the protocol-independent interface to a run, used by the page, the command line and scenarios.

pub mod subjects;

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_words::say;
use thiserror::Error;

use crate::clock::LocalTime;
use crate::describe::graph::MapRun;
use crate::describe::notation::Names;
use crate::describe::{
    About, Answer, Ask, Facts, Mark, MessageView, NodeView, Paper, Question, Replicas, SideView, Subject,
    TimerView, Violation, Window,
};
use crate::encode::Digest;
use crate::event::{Event, Fate, Sent};
use crate::extension::Extension;
use crate::footprint::Footprint;
use crate::history::{Deferred, Moment, OpRow, Operation};
use crate::id::{Link, MessageId, NodeId, Step, Topology, WallId};
use crate::intervention::{BadIntervention, Intervention, NoEffect, Scheduled};
use crate::load::Load;
use crate::network::LinkModel;
use crate::note::Note;
use crate::property::CheckStatus;
use crate::telemetry::{InFlight, Telemetry};
use crate::time::SimTime;
use subjects::{ChecksRun, DisplayRun, OperatorRun, SimulatorRun, StateFactsRun};

/// A live execution with a cursor. Everything up to the furthest point that the cursor has reached is known:
/// events, notes, history and violations are retained, and moving the cursor changes none of them.
pub trait Run {
    /// The protocol's description.
    fn about(&self) -> &'static About;
    /// What that description means.
    fn facts(&self) -> Rc<Facts>;
    /// The papers that the sections of the protocol's rules refer to.
    fn papers(&self) -> &'static [Paper];
    /// The servers and clients of the run.
    fn topology(&self) -> Topology;

    /// Its load, fault rules and warm-up.
    fn extension(&self) -> &Extension;

    /// The virtual time at the cursor, which may be later than the last event.
    fn now(&self) -> SimTime;
    /// The number of events and interventions before the cursor.
    fn step(&self) -> Step;
    /// The time of the next event or intervention; `None` if there are no more.
    fn next_at(&self) -> Option<SimTime>;
    /// The end of the run; the cursor never passes it.
    fn until(&self) -> SimTime;
    /// Advances by one event or intervention.
    fn step_forward(&mut self) -> Result<Progress, Stopped>;
    /// Advances towards `target` by at most `budget` events and interventions. Once this returns
    /// [`Progress::Arrived`], everything up to and including `target` has happened.
    fn run_until(&mut self, target: SimTime, budget: u32) -> Result<Progress, Stopped>;
    /// Advances towards `step` by at most `budget` events and interventions.
    fn run_to_step(&mut self, step: Step, budget: u32) -> Result<Progress, Stopped>;
    /// Jumps to the latest stored state at or before `time`: a keyframe, or the current position if that is
    /// closer. [`run_until`](Self::run_until) covers the remaining distance.
    fn approach(&mut self, time: SimTime) -> Result<(), Stopped>;
    /// Like `approach`, but for a step; [`run_to_step`](Self::run_to_step) covers the remaining distance.
    fn approach_step(&mut self, step: Step) -> Result<(), Stopped>;
    /// Moves the cursor, forward or backward, to just after `step`.
    fn seek_step(&mut self, step: Step) -> Result<(), Stopped>;
    /// Moves the cursor, forward or backward, to `time`.
    fn seek(&mut self, time: SimTime) -> Result<(), Stopped>;

    /// The fault schedule: all interventions, past and future. Those of a fault rule appear when it strikes.
    fn fault_schedule(&self) -> &[Scheduled];
    /// The position in [`Extension::faults`] of the rule that added the entry at `index` of the fault schedule;
    /// `None` for the schedule's own entries.
    fn rule_of(&self, index: usize) -> Option<usize>;
    /// The number of interventions before the cursor.
    fn applied(&self) -> usize;
    /// Applies an intervention at the cursor. The schedule's own later entries are removed and returned,
    /// because they were written for a different future. Fault rules stay.
    fn intervene(&mut self, what: Intervention) -> Result<Vec<Scheduled>, BadIntervention>;
    /// Replaces the schedule's own entries. The part of the run that the old and new schedules share stays known; a
    /// cursor past that point moves back to the latest stored state that both share.
    fn edit(&mut self, script: Vec<Scheduled>) -> Result<(), BadIntervention>;
    /// Creates a run with the same past, fault schedule and cursor. The two runs share the stored past.
    fn fork(&self) -> Box<dyn Run>;

    /// The furthest step computed so far.
    fn known(&self) -> Moment;
    /// Reports memory use and how much was evicted.
    fn memory(&self) -> Memory;
    /// Sets the memory limits and immediately evicts anything beyond them.
    fn limit(&mut self, limits: Limits);
    /// All retained events in order, including those after the cursor. Each slice is contiguous.
    fn pages(&self) -> Vec<&[Event]>;
    /// The event at `step`, which may be after the cursor; `None` if it is not computed yet or was evicted.
    fn event(&self, step: Step) -> Option<&Event>;
    /// The notes of an event; empty if the event was evicted.
    fn notes(&self, step: Step) -> &[Note];
    /// The messages that an event sent; empty if the event was evicted.
    fn sent(&self, step: Step) -> &[Sent];
    /// The in-flight messages that an intervention affected, in their resulting state: lost, held, released
    /// or retimed. Empty if the step was evicted.
    fn changed(&self, step: Step) -> &[Sent];
    /// The number of messages of each kind sent in the known part of the run.
    fn sent_by_kind(&self) -> &[u32];
    /// Traffic up to the cursor, by message kind.
    fn traffic(&self) -> &[Traffic];
    /// All known marks in order, including those after the cursor.
    fn known_marks(&self) -> &[Marked];
    /// A server's role changes since boot, each with the new role, including those after the cursor. Empty
    /// for a client.
    fn roles(&self, id: NodeId) -> &[(Moment, u16)];
    /// The outcome of the intervention at `index` in the fault schedule; `None` if it is not known yet.
    fn outcome(&self, index: usize) -> Option<Applied>;
    /// Violations found up to the cursor.
    fn violations(&self) -> &[(Moment, Violation)];
    /// How far the property at this position of [`About::properties`] has been checked up to the cursor.
    fn check_status(&self, property: u16) -> CheckStatus;
    /// Operations invoked up to the cursor; see [`OpRow::returned_by`] for their outcome at that point.
    fn history(&self) -> &[OpRow];
    /// The operations in the history that were invoked later than requested, in order.
    fn deferred(&self) -> &[Deferred];
    /// The operations queued for their first attempt at a busy client, each with the time it was requested.
    fn backlog(&self, client: NodeId) -> Vec<(SimTime, Operation)>;
    /// The first operations of a history that has evicted them, and a step up to which they are complete.
    fn early_history(&self) -> Option<(Moment, &[OpRow])>;
    /// Counts and latencies of the requests up to the cursor.
    fn telemetry(&self) -> Telemetry;
    /// The same up to the furthest point that is known, and the time of that point.
    fn known_telemetry(&self) -> (SimTime, Telemetry);
    /// The requests that have arrived and not ended.
    fn requests_in_flight(&self) -> Vec<InFlight>;
    /// The number of requests that a client's users have in flight; `None` if it has no load.
    fn busy_users(&self, client: NodeId) -> Option<u32>;
    /// A server's load; `None` if it has no service time.
    fn load(&self, server: NodeId) -> Option<Load>;

    /// A participant's state, with the tail of its log.
    fn node(&self, id: NodeId) -> NodeView {
        self.node_in(id, Window::END)
    }
    /// A participant's state, with the part of its log inside `window`.
    fn node_in(&self, id: NodeId, window: Window) -> NodeView;
    /// The step that last changed a participant. Its view stays the same as long as this value does.
    fn changed_at(&self, id: NodeId) -> Step;
    /// Whether a participant is up, paused or crashed.
    fn status(&self, id: NodeId) -> Status;
    /// A participant's clock reading, and its drift in parts per million (positive if it runs fast).
    fn clock(&self, id: NodeId) -> (LocalTime, i32);
    /// A participant's active timers.
    fn timers(&self, id: NodeId) -> Vec<TimerView>;
    /// Fills `out` with the in-flight messages, ordered by id. Lost messages are included until they would
    /// have arrived.
    fn flights(&self, out: &mut Vec<FlightView>);
    /// The content of an in-flight message.
    fn message(&self, id: MessageId) -> Option<MessageView>;
    /// The active walls and the links that each one cuts.
    fn walls(&self) -> Vec<(WallId, BTreeSet<Link>)>;
    /// Whether any wall cuts the link.
    fn is_cut(&self, link: Link) -> bool;
    /// The link's current model.
    fn link_model(&self, link: Link) -> &LinkModel;
    /// Whether the link still has the model that the scenario gave it.
    fn link_is_original(&self, link: Link) -> bool;
    /// The replicas' contents by key; empty if the protocol does not report them.
    fn replicas(&self) -> Replicas;
    /// What these servers can do among themselves.
    fn side(&self, members: &BTreeSet<NodeId>) -> SideView;

    /// The "why not?" questions that can be asked about a subject at the cursor.
    fn questions(&self, about: Subject) -> Vec<Question>;
    /// The protocol's answer at the cursor.
    fn answer(&self, ask: Ask) -> Answer;

    /// The digest of all steps so far and of the resulting state.
    fn digest(&self) -> Digest;

    /// Orders and membership.
    fn operator(&self) -> &dyn OperatorRun;
    /// How the protocol asks to be displayed.
    fn display(&self) -> &dyn DisplayRun;
    /// What the state at the cursor means.
    fn state_facts(&self) -> &dyn StateFactsRun;
    /// How its properties are checked.
    fn checks(&self) -> &dyn ChecksRun;
    /// The state of the simulator itself.
    fn simulator(&self) -> &dyn SimulatorRun;
    /// The state of the simulator, to change it.
    fn simulator_mut(&mut self) -> &mut dyn SimulatorRun;
    /// What only a service map has; `None` for any other run.
    fn map(&self) -> Option<&dyn MapRun>;
}

impl dyn Run + '_ {
    /// The author's names, if it was played from a sequence.
    pub fn names(&self) -> Option<&Names> {
        self.extension().sequence.as_ref().map(|sequence| &sequence.names)
    }

    /// The retained events before the cursor, in order.
    pub fn past<'a>(&'a self) -> impl DoubleEndedIterator<Item = &'a Event> {
        let here = self.step();
        let behind = move |page: &'a [Event]| &page[..page.partition_point(|event| event.step <= here)];
        self.pages().into_iter().flat_map(behind)
    }

    /// All retained events in order, including those after the cursor.
    pub fn known_events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.pages().into_iter().flatten()
    }

    /// The positions in the fault schedule of its own entries, which no fault rule has added.
    pub fn own_positions(&self) -> impl Iterator<Item = usize> {
        (0..self.fault_schedule().len()).filter(|index| self.rule_of(*index).is_none())
    }

    /// The schedule's own entries, as [`edit`](Run::edit) takes them and a record stores them.
    pub fn own_script(&self) -> Vec<Scheduled> {
        self.own_positions().map(|index| self.fault_schedule()[index].clone()).collect()
    }

    /// How many of the schedule's own entries precede position `index`.
    pub fn own_before(&self, index: usize) -> usize {
        self.own_positions().take_while(|own| *own < index).count()
    }

    /// The last mark before `step`.
    pub fn mark_before(&self, step: Step) -> Option<&Marked> {
        let marks = self.known_marks();
        marks[..marks.partition_point(|marked| marked.moment.step < step)].last()
    }
}

/// Memory limits for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Steps between keyframes, as long as the budget allows. Once a run has started, the stride grows only
    /// to fit the budget, except that a stride of 1,024 or more also doubles, up to 4,096, whenever there are
    /// more than 256 keyframes.
    pub stride: u64,
    /// Byte budget for keyframes. When it is exceeded, every second keyframe is dropped, and as a last resort
    /// the oldest ones except the first.
    pub keyframe_bytes: usize,
    /// Byte budget for events, notes and messages. When it is exceeded, those farthest from the cursor are evicted.
    pub log_bytes: usize,
}

impl Default for Limits {
    /// With these limits, a run of a million events fits in 96 MB.
    fn default() -> Self {
        Self { stride: 1_024, keyframe_bytes: 28 << 20, log_bytes: 16 << 20 }
    }
}

impl Limits {
    /// For a run in which nobody seeks back: it keeps no keyframe but the first. The state of an overloaded run grows
    /// with its queues, so copying it again and again would take quadratic time.
    #[must_use]
    pub fn forward_only(self) -> Self {
        Self { stride: 1 << 48, ..self }
    }
}

/// A run's memory use and eviction counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    /// The limits in effect.
    pub limits: Limits,
    /// Number of keyframes, including the initial state.
    pub keyframes: usize,
    /// Steps between keyframes.
    pub stride: u64,
    /// Bytes of keyframes; shared data is counted once.
    pub keyframe_bytes: usize,
    /// Keyframes between the start and this step were dropped, so seeking there replays from the start.
    pub slow_before: Option<Step>,
    /// Bytes of events, notes and messages.
    pub log_bytes: usize,
    /// Bytes of marks and operations.
    pub row_bytes: usize,
    /// Bytes of the state at the cursor that are not shared with an earlier keyframe.
    pub state_bytes: usize,
    /// Number of known events that were evicted; a replay restores the ones it passes through.
    pub events_forgotten: u64,
    /// Number of marks evicted, oldest first.
    pub marks_forgotten: u64,
    /// Number of operations evicted, oldest first.
    pub operations_forgotten: u64,
}

/// Traffic totals for one message kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Number of messages sent, including duplicates made by the network.
    pub messages: u32,
    /// Their total size on the wire.
    pub bytes: u64,
}

impl Footprint for Traffic {}

/// A notable moment in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Marked {
    /// When it occurred.
    pub moment: Moment,
    /// The kind of mark.
    pub mark: Mark,
    /// The node where it occurred; `None` for an intervention.
    pub node: Option<NodeId>,
}

/// An intervention that was applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Applied {
    /// When it was applied.
    pub moment: Moment,
    /// The reason, if it had no effect.
    pub refused: Option<NoEffect>,
}

/// The result of moving the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The cursor reached the target.
    Arrived,
    /// The budget ran out first.
    Underway,
    /// Nothing more happens before the end of the run.
    Ended,
}

/// Why a run cannot continue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum Stopped {
    /// Too many events occur at one instant: the system is busy but makes no progress.
    #[error("{}", say!("livelock: more than {limit} events at {at}; time no longer advances", limit, at))]
    Livelock {
        /// The time of the livelock.
        at: SimTime,
        /// Maximum number of events per instant.
        limit: u32,
    },
    /// The unfinished work of a service map needs too much memory.
    #[error("{}", say!(
        "at {at}, unfinished calls and jobs need more than {most} MB; lower the rate, a fan-out, a timeout or a queue's size",
        at,
        most = crate::limits::HELD_BYTES >> 20
    ))]
    OutOfMemory {
        /// The time at which the limit was passed.
        at: SimTime,
    },
    /// A replay reached a keyframe in a state that differs from the original execution.
    #[error("{}", say!("step {number} of this run differed on replay; please report this as a bug", number = step.0))]
    NotTheSame {
        /// The step of the keyframe.
        step: Step,
    },
    /// The requested step does not exist.
    #[error("{}", say!("this run has {has} steps; step {asked} does not exist", has, asked))]
    NoSuchStep {
        /// The requested step.
        asked: u64,
        /// The number of steps in the run.
        has: u64,
    },
}

/// Whether a participant is running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// Running.
    #[default]
    Up,
    /// Frozen.
    Paused,
    /// Down.
    Crashed,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FlightView {
    /// Identifies the message.
    pub id: MessageId,
    /// Index into [`About::messages`].
    pub kind: u8,
    /// When it was sent.
    pub sent_at: SimTime,
    /// When it arrives, or would have.
    pub deliver_at: SimTime,
    /// The event that sent it.
    pub cause: Step,
    /// Whether it is delivered, held or lost.
    pub fate: Fate,
    /// When its arrival time was last changed, and its progress at that time in parts per million. Animating
    /// from this point keeps its dot from jumping back.
    pub retimed: (SimTime, u32),
}

impl FlightView {
    /// The message's progress, from 0 to 1. A held message stays where it was stopped.
    pub fn progress(&self, now: SimTime) -> f64 {
        let start = f64::from(self.retimed.1) / 1e6;
        if self.fate == Fate::Held {
            return start;
        }
        let span = self.deliver_at.since(self.retimed.0).0.max(1) as f64;
        let along = (now.since(self.retimed.0).0 as f64 / span).min(1.0);
        start + (1.0 - start) * along
    }
}
