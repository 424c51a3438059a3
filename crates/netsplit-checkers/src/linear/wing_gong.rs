//! Searches for a linearization of one key's operations (Wing & Gong 1993), with memoization and in real-time
//! order (Lowe 2017, "just-in-time linearization").
//!
//! A configuration consists of a stage, the object's state, and the in-flight and unanswered operations that
//! have taken effect. The next operation is either the one that must take effect at this stage, or another
//! that may precede it. These rules prune the search without losing a solution:
//!
//! - *A read takes effect as soon as it fits.* Any order that continues from here can have the read moved to
//!   the front: it may take effect now, it fits, and removing it from its later position changes no state.
//! - *An erasing operation frees the blind ones.* A blind operation fits any state, so one that is in flight
//!   when the state is overwritten may have taken effect just before, unobserved. From then on it may still
//!   take effect visibly, but need not (`Sets` records which operations are obliged).
//! - *A blind operation that could wait, or any unanswered one, takes effect only if the next operation
//!   notices.* Otherwise the state is overwritten before it is observed. The overwrite then frees the blind
//!   operation, and the unanswered one can be assumed not to have happened. The next operation is already in
//!   flight, since the one that must take effect at this stage has not done so yet.
//! - *Among operations with the same request, the most urgent goes first*: answered before unanswered,
//!   answered ones by earliest end, and unanswered ones by earliest call. An order that has them the other
//!   way round remains valid when they are swapped.
//! - *A configuration with fewer used-up operations and fewer obligations subsumes one with more* (see [`Memo`]).

use std::collections::BTreeMap;
use std::sync::Arc;

use super::machine::{FORGOTTEN, Machine, StateId, machine};
use super::memo::Memo;
use super::sets::{Layout, Sets, Trace};
use super::slots::Slots;
use super::timeline::{Op, OpId, Stage, Timeline};
use super::unanswered::Unanswered;
use crate::history::{Request, Row};
use crate::model::Model;

/// Limits the memo to 32 MB.
const MOST_WORDS: usize = 4 << 20;

/// The maximum number of distinct dead ends to record.
const DEAD_ENDS: usize = 4;

/// The status of a search.
pub(crate) enum Progress {
    /// An order explains all responses.
    Found,
    /// No order explains all responses.
    Exhausted,
    /// Not known yet.
    Underway,
}

/// A search over one timeline.
pub(crate) struct WingGong {
    timeline: Arc<Timeline>,
    machine: Box<dyn Machine>,
    slots: Slots,
    unanswered: Unanswered,
    /// Flags operations that are followed back-to-back by another of the same process, and so cannot be freed.
    tied: Vec<bool>,
    /// Operations of the same kind have the same request and the same response, if any.
    kinds: Vec<u32>,
    memo: Memo,
    layout: Layout,
    /// The configurations from the start to the current one, and the sets of each.
    path: Vec<Choice>,
    sets: Vec<u64>,
    /// The operations still to be tried from these configurations, those of the latest configuration last.
    waiting: Vec<OpId>,
    /// The operations that have taken effect, in order.
    order: Vec<Step>,
    best: Best,
    /// The first stage at which dead ends are recorded. Each costs a copy of the whole order.
    dead_ends_from: Stage,
    begun: bool,
    found: bool,
    /// Steps taken.
    pub steps: u64,
}

/// A configuration and the attempts made from it.
#[derive(Clone, Copy)]
struct Choice {
    stage: Stage,
    state: StateId,
    /// The length of the order when this configuration was chosen.
    happened: usize,
    /// The attempts made so far.
    tried: Tried,
    /// The length of the `waiting` stack when this configuration was entered.
    waiting: usize,
}

/// Which operations have been tried from a configuration.
#[derive(Clone, Copy)]
enum Tried {
    Nothing,
    /// The operation that must take effect at this stage.
    Must,
    /// Some of the other operations that may take effect.
    Others,
}

/// One step of an order.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// An operation takes effect.
    Happens(OpId),
    /// A freed operation has ended, so it took effect unobserved, before the last erasing operation.
    Unseen(OpId),
}

/// The farthest stage that some order reaches.
#[derive(Default)]
struct Best {
    stage: Stage,
    order: Vec<Step>,
    /// How many leading steps `order` has in common with the current order. Only the rest is ever copied.
    shared: usize,
    /// Whether the best order is still the current one.
    current: bool,
    /// Orders that get stuck at this stage, distinguished by their last operation.
    dead_ends: Vec<Vec<OpId>>,
}

impl WingGong {
    /// Creates a search without starting it.
    pub(super) fn new(model: Model, timeline: Arc<Timeline>) -> Self {
        let (slots, unanswered) = (Slots::new(&timeline), Unanswered::new(&timeline));
        let layout = Layout::new(slots.count(), unanswered.ops.len());
        let mut tied = vec![false; timeline.ops.len()];
        timeline.ops.iter().filter_map(|op| op.after).for_each(|before| tied[before] = true);
        let kinds = kinds(&timeline);
        Self {
            machine: machine(model, &timeline),
            memo: Memo::new(layout.equal(), layout.words(), MOST_WORDS),
            timeline,
            slots,
            unanswered,
            tied,
            kinds,
            layout,
            path: Vec::new(),
            sets: Vec::new(),
            waiting: Vec::new(),
            order: Vec::new(),
            best: Best { current: true, ..Best::default() },
            dead_ends_from: Stage::MAX,
            begun: false,
            found: false,
            steps: 0,
        }
    }

    /// Makes the search record its dead ends from this stage on.
    pub(crate) fn record_dead_ends(&mut self, from: Stage) {
        self.dead_ends_from = from;
    }

    /// Runs for about `steps` steps.
    pub(super) fn run(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        if !self.begun {
            self.begin();
        }
        while !self.found && self.steps < until {
            self.steps += 1;
            let Some(&choice) = self.path.last() else { return Progress::Exhausted };
            match choice.tried {
                Tried::Nothing => self.do_what_must_be(choice),
                Tried::Must => self.collect(choice),
                Tried::Others => self.try_next(choice),
            }
        }
        if self.found { Progress::Found } else { Progress::Underway }
    }

    fn begin(&mut self) {
        self.begun = true;
        let initial = self.machine.initial();
        let mut sets = Sets::new(&self.layout, vec![0; self.layout.words()]);
        self.call(0, initial, &mut sets);
        self.enter(0, 0, initial, sets);
    }

    /// The rows of the order found, or of the one that got farthest.
    pub(super) fn order(&self) -> Vec<Row> {
        let order = if self.best.current { &self.order } else { &self.best.order };
        self.in_order(order).iter().map(|op| self.timeline.ops[*op].row).collect()
    }

    /// The farthest stage that some order reaches. Once the search is exhausted, no order explains this
    /// stage's response.
    pub(super) fn stage(&self) -> Stage {
        self.best.stage
    }

    /// Orders that reach the farthest stage and conflict with its response.
    pub(crate) fn dead_ends(&self) -> &[Vec<OpId>] {
        &self.best.dead_ends
    }

    /// Converts steps to an order, inserting unobserved operations where they took effect.
    fn in_order(&self, steps: &[Step]) -> Vec<OpId> {
        let mut order = Vec::new();
        let mut erased = 0;
        for step in steps {
            match *step {
                Step::Happens(op) => {
                    if self.machine.erases(op) {
                        erased = order.len();
                    }
                    order.push(op);
                }
                Step::Unseen(op) => {
                    order.insert(erased, op);
                    erased += 1;
                }
            }
        }
        order
    }

    /// Tries the operation that must take effect at this stage or, if it was freed, records it as unobserved.
    fn do_what_must_be(&mut self, choice: Choice) {
        self.mark(Tried::Must);
        let must = self.timeline.returns[choice.stage as usize];
        let mut sets = self.top();
        if sets.obliged(self.slots.of(must)) {
            if self.may_happen(must, choice.stage, &sets) {
                self.try_out(choice, must);
            }
            return;
        }
        let happened = self.order.len();
        self.order.push(Step::Unseen(must));
        let (stage, state) = self.pass(choice.stage, choice.state, &mut sets);
        self.enter(happened, stage, state, sets);
    }

    fn mark(&mut self, tried: Tried) {
        if let Some(choice) = self.path.last_mut() {
            choice.tried = tried;
        }
    }

    /// Collects the other candidates: operations in flight, and one unanswered operation of each kind.
    fn collect(&mut self, choice: Choice) {
        self.mark(Tried::Others);
        let sets = self.top();
        let must = self.timeline.returns[choice.stage as usize];
        let may: Vec<OpId> = self.may_come(choice.stage, &sets, None).collect();
        let may: Vec<OpId> = may.into_iter().filter(|op| self.may_happen(*op, choice.stage, &sets)).collect();
        for &op in &may {
            let tried = op == must && sets.obliged(self.slots.of(op));
            // Few candidates matter, so they are sifted before each is compared with all others.
            if tried || !self.matters(choice, op, &sets) {
                continue;
            }
            let waits = may.iter().any(|other| {
                self.is_more_urgent(*other, op, &sets) || self.is_good_for_less(choice, *other, op, &sets)
            });
            if !waits {
                self.waiting.push(op);
            }
        }
    }

    /// Whether `one` is equivalent to `other` and should take effect first.
    fn is_more_urgent(&self, one: OpId, other: OpId, sets: &Sets) -> bool {
        if self.kinds[one] != self.kinds[other] || self.is_tied(one) || self.is_tied(other) {
            return false;
        }
        let obliged = |op: OpId| sets.obliged(self.slots.of(op));
        match (self.timeline.ops[one].ended, self.timeline.ops[other].ended) {
            (Some(_), None) => true,
            (Some(one_ends), Some(other_ends)) => obliged(one) == obliged(other) && one_ends < other_ends,
            (None, _) => false,
        }
    }

    /// For two unanswered operations: whether `one` has the same effect here that `other` has anywhere, and
    /// `other` would free nothing. If so, `other` is saved for later, since it can replace `one` at any later
    /// point.
    fn is_good_for_less(&mut self, choice: Choice, one: OpId, other: OpId, sets: &Sets) -> bool {
        let unanswered = |op: OpId| self.timeline.ops[op].ended.is_none() && !self.is_tied(op);
        unanswered(one)
            && unanswered(other)
            && self.machine.erases(other)
            && !self.machine.is_blind(one)
            && self.machine.after(choice.state, one) == self.machine.after(choice.state, other)
            && !self.relieves(choice.stage, other, sets)
    }

    /// Whether an operation is back-to-back with another of the same process.
    fn is_tied(&self, op: OpId) -> bool {
        self.tied[op] || self.timeline.ops[op].after.is_some()
    }

    /// The candidates for the next operation, except `but`: unanswered ones first, then those in flight.
    fn may_come<'a>(
        &'a self,
        stage: Stage,
        sets: &'a Sets,
        but: Option<OpId>,
    ) -> impl Iterator<Item = OpId> + 'a {
        let under_way = (0..self.slots.count()).filter_map(move |slot| self.under_way(slot, stage, sets));
        let others = under_way.filter(move |op| Some(*op) != but);
        self.unanswered.firsts(sets, but).chain(others)
    }

    fn try_next(&mut self, choice: Choice) {
        if self.waiting.len() == choice.waiting {
            self.back();
        } else if let Some(op) = self.waiting.pop() {
            self.try_out(choice, op);
        }
    }

    /// The operation in flight in a slot, unless it has visibly taken effect.
    fn under_way(&self, slot: usize, stage: Stage, sets: &Sets) -> Option<OpId> {
        let op = self.slots.user(slot, stage)?;
        (self.timeline.ops[op].called <= stage && !self.has_happened(op, sets)).then_some(op)
    }

    /// Whether applying an operation here differs from applying it unobserved, or not at all.
    fn matters(&mut self, choice: Choice, op: OpId, sets: &Sets) -> bool {
        let ended = self.timeline.ops[op].ended;
        if ended.is_some() && (!self.machine.is_blind(op) || self.tied[op]) {
            return true;
        }
        let Some(after) = self.machine.after(choice.state, op) else { return false };
        let after = self.machine.seen_from(after, choice.stage);
        let does = after != choice.state || self.relieves(choice.stage, op, sets);
        let last = ended == Some(choice.stage);
        after != FORGOTTEN && does && (last || self.is_noticed(choice.stage, after, op, sets))
    }

    /// Whether an operation that leaves the state unchanged still clears an obligation: its own, or another's.
    fn relieves(&self, stage: Stage, op: OpId, sets: &Sets) -> bool {
        let obliged = self.timeline.ops[op].ended.is_some() && sets.obliged(self.slots.of(op));
        let mut after = Sets::new(&self.layout, sets.words().to_vec());
        if self.machine.erases(op) {
            self.set_free(stage, &mut after);
        }
        obliged || after.words() != sets.words()
    }

    /// Whether any possible next operation distinguishes this state from others.
    fn is_noticed(&mut self, stage: Stage, state: StateId, by: OpId, sets: &Sets) -> bool {
        let next: Vec<OpId> = self.may_come(stage, sets, Some(by)).collect();
        next.into_iter()
            .any(|op| self.timeline.ops[op].called <= stage && self.machine.notices(op, state, stage))
    }

    /// Whether an answered operation in flight has visibly taken effect.
    fn has_happened(&self, op: OpId, sets: &Sets) -> bool {
        let slot = self.slots.of(op);
        !sets.obliged(slot) && (sets.happened(slot) || !self.machine.is_blind(op))
    }

    fn may_happen(&self, op: OpId, stage: Stage, sets: &Sets) -> bool {
        let op = &self.timeline.ops[op];
        let over = |before: OpId| {
            self.timeline.ops[before].ended.is_some_and(|end| end < stage) || self.has_happened(before, sets)
        };
        op.called <= stage && op.after.is_none_or(over)
    }

    /// The sets of the current configuration.
    fn top(&self) -> Sets {
        Sets::new(&self.layout, self.sets[self.sets.len() - self.layout.words()..].to_vec())
    }

    fn try_out(&mut self, choice: Choice, op: OpId) {
        let Choice { stage, state, .. } = choice;
        let Some(after) = self.machine.after(state, op) else {
            return self.note_dead_end(choice, op);
        };
        self.steps += 1;
        let after = self.machine.seen_from(after, stage);
        let mut sets = self.top();
        if self.machine.erases(op) {
            self.set_free(stage, &mut sets);
        }
        if self.timeline.ops[op].ended.is_some() {
            sets.happen(self.slots.of(op), self.trace(op));
        } else {
            sets.use_up(self.unanswered.place(op));
        }
        let happened = self.order.len();
        self.order.push(Step::Happens(op));
        self.enter(happened, stage, after, sets);
    }

    fn trace(&self, op: OpId) -> Trace {
        match self.timeline.ops[op].request {
            Request::Read => Trace::Nothing,
            _ if self.machine.is_blind(op) => Trace::Used,
            _ => Trace::Done,
        }
    }

    /// Frees the blind operations: the state is being overwritten, so they may have taken effect just before.
    fn set_free(&self, stage: Stage, sets: &mut Sets) {
        for slot in 0..self.slots.count() {
            if sets.obliged(slot)
                && let Some(op) = self.slots.user(slot, stage)
                && self.machine.is_blind(op)
                && !self.tied[op]
                && self.may_happen(op, stage, sets)
            {
                sets.free(slot);
            }
        }
    }

    /// Enters a configuration unless it was already visited. `happened` is the length of the order when it was chosen.
    fn enter(&mut self, happened: usize, stage: Stage, state: StateId, mut sets: Sets) {
        let (stage, state) = self.settle(stage, state, &mut sets);
        sets.stand_at(u64::from(stage) << 32 | u64::from(state));
        if stage > self.best.stage {
            self.best.stage = stage;
            self.best.current = true;
            self.best.dead_ends.clear();
        }
        if stage == self.timeline.last() {
            self.found = true;
        } else if self.memo.is_new(sets.words()) {
            self.path.push(Choice {
                stage,
                state,
                happened,
                tried: Tried::Nothing,
                waiting: self.waiting.len(),
            });
            self.sets.extend_from_slice(sets.words());
        } else {
            self.forget(happened);
        }
    }

    /// Applies the reads that fit, and advances the stage past operations that have taken effect.
    fn settle(&mut self, mut stage: Stage, mut state: StateId, sets: &mut Sets) -> (Stage, StateId) {
        for slot in 0..self.slots.count() {
            if let Some(op) = self.slots.user(slot, stage) {
                self.let_read(op, stage, state, sets);
            }
        }
        while let Some(&must) = self.timeline.returns.get(stage as usize) {
            if self.has_happened(must, sets) {
                // The operation is complete.
            } else if !sets.obliged(self.slots.of(must)) && self.leaves_nothing(must, stage) {
                self.order.push(Step::Unseen(must));
            } else {
                break;
            }
            (stage, state) = self.pass(stage, state, sets);
        }
        (stage, state)
    }

    /// Whether the effect of a freed operation is unobservable, whenever it takes effect.
    fn leaves_nothing(&mut self, op: OpId, stage: Stage) -> bool {
        let left =
            self.machine.after(FORGOTTEN, op).map_or(FORGOTTEN, |after| self.machine.seen_from(after, stage));
        self.machine.erases(op) && left == FORGOTTEN
    }

    /// Advances to the next stage, now that this stage's response is explained.
    fn pass(&mut self, stage: Stage, state: StateId, sets: &mut Sets) -> (Stage, StateId) {
        sets.leave(self.slots.of(self.timeline.returns[stage as usize]));
        let state = self.machine.seen_from(state, stage + 1);
        self.call(stage + 1, state, sets);
        (stage + 1, state)
    }

    /// Marks the operations called at a stage as obliged, and immediately applies the reads that fit.
    fn call(&mut self, stage: Stage, state: StateId, sets: &mut Sets) {
        let called: Vec<OpId> = self.slots.called_at(stage).collect();
        for &op in &called {
            sets.oblige(self.slots.of(op));
        }
        for op in called {
            self.let_read(op, stage, state, sets);
        }
    }

    fn let_read(&mut self, op: OpId, stage: Stage, state: StateId, sets: &mut Sets) {
        let slot = self.slots.of(op);
        if self.timeline.ops[op].request == Request::Read
            && sets.obliged(slot)
            && self.may_happen(op, stage, sets)
            && self.machine.after(state, op).is_some()
        {
            sets.happen(slot, Trace::Nothing);
            self.order.push(Step::Happens(op));
        }
    }

    /// Backtracks to the point where the current configuration was chosen.
    fn back(&mut self) {
        if let Some(choice) = self.path.pop() {
            self.sets.truncate(self.sets.len() - self.layout.words());
            self.forget(choice.happened);
        }
    }

    fn forget(&mut self, happened: usize) {
        if self.best.current && self.order.len() > happened {
            self.best.order.truncate(self.best.shared);
            self.best.order.extend_from_slice(&self.order[self.best.shared..]);
            self.best.shared = self.order.len();
            self.best.current = false;
        }
        self.order.truncate(happened);
        self.best.shared = self.best.shared.min(happened);
    }

    /// At the farthest stage, records an order after which the required operation does not fit.
    fn note_dead_end(&mut self, choice: Choice, op: OpId) {
        let must = choice.stage == self.best.stage && self.timeline.returns[choice.stage as usize] == op;
        if must && choice.stage >= self.dead_ends_from && self.best.dead_ends.len() < DEAD_ENDS {
            let order = self.in_order(&self.order);
            if self.best.dead_ends.iter().all(|known| known.last() != order.last()) {
                self.best.dead_ends.push(order);
            }
        }
    }
}

/// Numbers the distinct (request, response) pairs.
fn kinds(timeline: &Timeline) -> Vec<u32> {
    let mut numbers = BTreeMap::new();
    let kind = |op: &Op| {
        let next = numbers.len() as u32;
        *numbers.entry((op.request.clone(), op.answer.clone())).or_insert(next)
    };
    timeline.ops.iter().map(kind).collect()
}
