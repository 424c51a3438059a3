//! Keyframes: snapshots from which a run can resume without replaying from the start.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::encode::Digest;
use crate::event::StepReport;
use crate::footprint::{Footprint, RC_HEADER};
use crate::id::Step;
use crate::run::{Limits, Memory, Stopped, Traffic};
use crate::time::SimTime;
use crate::world::Kernel;

use super::observed::AnyWorld;
use super::orders::Orders;
use super::past_usage::PastUsage;

/// Maximum number of steps between keyframes, unless keyframes are evicted outright.
const WIDEST: u64 = 32_768;

/// Above this count, keyframes are thinned out even within budget, so that long runs use less memory.
const PLENTY: usize = 256;
/// That thinning stops at this stride, which still replays without noticeable delay.
const UNNOTICED: u64 = 4_096;

/// All state that moves with the cursor. Clones share their unchanged parts.
#[derive(Clone)]
pub(super) struct State {
    pub(super) world: Box<dyn AnyWorld>,
    /// The number of interventions applied so far.
    pub(super) applied: usize,
    /// The traffic so far, by message kind.
    pub(super) traffic: Vec<Traffic>,
    pub(super) orders: Orders,
    pub(super) past_usage: PastUsage,
}

impl State {
    pub(super) fn kernel(&self) -> &Kernel {
        self.world.kernel()
    }

    pub(super) fn step(&self) -> Step {
        self.kernel().step_count()
    }

    /// The time and rank that the next intervention would get.
    pub(super) fn place(&self) -> (SimTime, u32) {
        (self.kernel().now(), self.kernel().events_at(self.kernel().now()))
    }

    /// Adds a step's messages to the traffic counters.
    pub(super) fn count(&mut self, report: &StepReport) {
        for (sent, size) in report.sent.iter().zip(&report.sizes) {
            let traffic = &mut self.traffic[usize::from(sent.kind)];
            traffic.messages += 1;
            traffic.bytes += u64::from(*size);
        }
    }

    /// How many messages of each kind were sent so far.
    pub(super) fn sent_by_kind(&self) -> Vec<u32> {
        self.traffic.iter().map(|traffic| traffic.messages).collect()
    }

    /// Bytes that are not shared with `other`.
    pub(super) fn bytes(&self, other: Option<&Self>) -> usize {
        size_of::<Self>()
            + self.orders.bytes(other.map(|other| &other.orders))
            + self.world.bytes(other.map(|other| &*other.world))
            + self.traffic.heap(None)
    }
}

/// A past state.
struct Keyframe {
    state: State,
    /// Computed when a replay first passes this step, which in most runs never happens.
    digest: OnceCell<Digest>,
}

impl Keyframe {
    fn digest(&self) -> Digest {
        *self.digest.get_or_init(|| self.state.kernel().digest())
    }
}

/// A keyframe, shared between branches, with the number of bytes that it does not share with its predecessor.
#[derive(Clone)]
struct StoredKeyframe {
    frame: Rc<Keyframe>,
    bytes: usize,
}

/// The keyframes of a run, in order. The first is the initial state.
#[derive(Clone)]
pub(super) struct Keyframes {
    kept: Vec<StoredKeyframe>,
    /// The number of steps between keyframes. It doubles as often as the budget requires.
    stride: u64,
    budget: usize,
    /// The latest keyframe that was evicted because even the widest stride exceeded the budget.
    given_up: Option<Step>,
}

impl Keyframes {
    pub(super) fn new(start: &State, limits: &Limits) -> Self {
        let mut keyframes = Self {
            kept: Vec::new(),
            stride: limits.stride.max(1),
            budget: limits.keyframe_bytes,
            given_up: None,
        };
        keyframes.push(start);
        keyframes
    }

    fn push(&mut self, state: &State) {
        let bytes = state.bytes(self.kept.last().map(|last| &last.frame.state)) + RC_HEADER;
        let frame = Rc::new(Keyframe { state: state.clone(), digest: OnceCell::new() });
        self.kept.push(StoredKeyframe { frame, bytes });
    }

    /// The first step after `step` at which there is, or should be, a keyframe.
    pub(super) fn due_after(&self, step: Step) -> Step {
        Step((step.0 / self.stride + 1) * self.stride)
    }

    /// Stores this state or, if the run has reached this step before, checks that the state is unchanged.
    pub(super) fn visit(&mut self, state: &State) -> Result<(), Stopped> {
        let step = state.step();
        let at = self.kept.partition_point(|kept| kept.frame.state.step() < step);
        match self.kept.get(at) {
            None => {
                self.push(state);
                self.keep_budget();
                Ok(())
            }
            Some(kept) if kept.frame.state.step() > step => Ok(()),
            Some(kept) if kept.frame.digest() == state.kernel().digest() => Ok(()),
            Some(_) => Err(Stopped::NotTheSame { step }),
        }
    }

    fn keep_budget(&mut self) {
        while self.bytes() > self.budget || self.are_plenty() {
            if self.stride * 2 <= WIDEST {
                self.thin();
            } else if self.kept.len() > 2 {
                self.given_up = Some(self.kept.remove(1).frame.state.step());
                self.weigh();
            } else {
                return;
            }
        }
    }

    /// Doubles the stride.
    pub(super) fn thin(&mut self) {
        self.stride *= 2;
        self.kept.retain(|kept| kept.frame.state.step().0 % self.stride == 0);
        self.weigh();
    }

    /// Whether there are enough keyframes to thin them out. A requested stride below the default is exempt.
    fn are_plenty(&self) -> bool {
        self.kept.len() > PLENTY && (Limits::default().stride..=UNNOTICED / 2).contains(&self.stride)
    }

    /// Recomputes the sizes: data that a keyframe shared with an evicted one now counts as its own.
    fn weigh(&mut self) {
        for at in 0..self.kept.len() {
            let before = at.checked_sub(1).map(|before| &self.kept[before].frame.state);
            self.kept[at].bytes = self.kept[at].frame.state.bytes(before) + RC_HEADER;
        }
    }

    fn bytes(&self) -> usize {
        self.kept.iter().map(|kept| kept.bytes).sum()
    }

    /// Applies new limits. A stride that is already wider is retained.
    pub(super) fn set_limits(&mut self, limits: &Limits) {
        self.budget = limits.keyframe_bytes;
        if self.kept.len() == 1 {
            self.stride = limits.stride.max(1);
        }
        self.keep_budget();
    }

    /// The last keyframe that satisfies `holds`, which must be true for a prefix of the keyframes only. If
    /// `lacks_past` reports that the events leading up to it are unknown, returns its predecessor, if there
    /// is one.
    pub(super) fn last(&self, holds: impl Fn(&State) -> bool, lacks_past: impl Fn(Step) -> bool) -> &State {
        let after = self.kept.partition_point(|kept| holds(&kept.frame.state));
        let last = after.saturating_sub(1);
        let position =
            if lacks_past(self.kept[last].frame.state.step()) { last.saturating_sub(1) } else { last };
        &self.kept[position].frame.state
    }

    /// Discards the keyframes that no longer satisfy `holds`. The initial state is always retained.
    pub(super) fn truncate(&mut self, holds: impl Fn(&State) -> bool) {
        let after = self.kept.partition_point(|kept| holds(&kept.frame.state));
        self.kept.truncate(after.max(1));
    }

    /// Reports the keyframes' memory usage.
    pub(super) fn report(&self, memory: &mut Memory) {
        memory.keyframes = self.kept.len();
        memory.stride = self.stride;
        memory.keyframe_bytes = self.bytes();
        memory.slow_before = self.given_up.filter(|_| self.kept.len() > 1);
    }
}
