//! The cursor of a run: merges events with the fault schedule, checks and logs each step, and seeks.

use std::rc::Rc;

use crate::describe::{About, Facts, Violation};
use crate::event::{Event, EventKind, StepReport};
use crate::history::Moment;
use crate::id::{NodeId, Step};
use crate::intervention::{Intervention, Scheduled};
use crate::order::{GivenOrder, OrderState};
use crate::run::{Limits, Memory, Progress, Stopped, Traffic};
use crate::telemetry::Telemetry;
use crate::time::SimTime;

use super::fault_rules::{Strike, Strikes};
use super::keyframes::{Keyframes, State};
use super::log::Log;
use super::observed::AnyWorld;
use super::orders::Orders;
use super::past_usage::PastUsage;

/// A run of any protocol. [`Run`](crate::run::Run) documents the methods that it has under the same names.
#[derive(Clone)]
pub(super) struct Timeline {
    pub(super) about: &'static About,
    pub(super) facts: Rc<Facts>,
    /// The state at the cursor.
    pub(super) here: State,
    /// Never before the last step, never after `until`.
    pub(super) cursor: SimTime,
    /// Ordered by (time, rank).
    pub(super) script: Vec<Scheduled>,
    /// For each entry of `script`, the strike of a fault rule that added it.
    pub(super) origins: Vec<Option<Strike>>,
    pub(super) strikes: Strikes,
    /// The furthest time that the cursor has left by going back, with the telemetry up to then.
    pub(super) furthest: Option<(SimTime, Telemetry)>,
    pub(super) keyframes: Keyframes,
    /// The next step at which there is, or should be, a keyframe.
    keyframe_due: Step,
    pub(super) log: Log,
    pub(super) limits: Limits,
    report: StepReport,
    found: Vec<Violation>,
}

impl Timeline {
    /// Starts at a world that has just booted, with the report of that boot.
    pub(super) fn new(
        mut world: Box<dyn AnyWorld>,
        about: &'static About,
        facts: Rc<Facts>,
        report: StepReport,
        script: Vec<Scheduled>,
        limits: Limits,
    ) -> Self {
        let mut found = Vec::new();
        world.check_start(&mut found);
        let topology = world.kernel().topology();
        let mut log = Log::new(about, topology, &report, limits.log_bytes, world.kernel().setup().until);
        log.record_violations(Moment::default(), None, &found);
        for id in topology.servers() {
            log.record_role(id, world.role(id));
        }
        let traffic = vec![Traffic::default(); about.messages.len()];
        let mut here =
            State { world, applied: 0, traffic, orders: Orders::default(), past_usage: PastUsage::default() };
        here.count(&report);
        let keyframes = Keyframes::new(&here, &limits);
        Self {
            about,
            facts,
            strikes: Strikes::new(&here.kernel().extension().faults, here.kernel().setup().until),
            here,
            cursor: SimTime::ZERO,
            origins: vec![None; script.len()],
            furthest: None,
            script,
            keyframe_due: keyframes.due_after(Step(0)),
            keyframes,
            log,
            limits,
            report,
            found,
        }
    }

    pub(super) fn step_forward(&mut self) -> Result<Progress, Stopped> {
        match self.next_time() {
            None => {
                self.cursor = self.until();
                Ok(Progress::Ended)
            }
            Some(_) => self.advance().map(|()| Progress::Arrived),
        }
    }

    pub(super) fn run_until(&mut self, target: SimTime, budget: u32) -> Result<Progress, Stopped> {
        for _ in 0..budget {
            match self.next_time() {
                Some(at) if at <= target => self.advance()?,
                next => {
                    self.cursor = self.cursor.max(target.min(self.until()));
                    let ended = next.is_none() && target >= self.until();
                    return Ok(if ended { Progress::Ended } else { Progress::Arrived });
                }
            }
        }
        Ok(Progress::Underway)
    }

    pub(super) fn run_to_step(&mut self, step: Step, budget: u32) -> Result<Progress, Stopped> {
        for _ in 0..budget {
            if self.here.step() >= step {
                self.cursor = self.here.kernel().now();
                return Ok(Progress::Arrived);
            }
            if self.next_time().is_none() {
                return Err(Stopped::NoSuchStep { asked: step.0, has: self.here.step().0 });
            }
            self.advance()?;
        }
        Ok(Progress::Underway)
    }

    pub(super) fn approach(&mut self, time: SimTime) {
        let goes_back = time < self.here.kernel().now();
        self.jump(|state| state.kernel().now() <= time, goes_back);
    }

    pub(super) fn approach_step(&mut self, step: Step) {
        let goes_back = step < self.here.step();
        self.jump(|state| state.step() <= step, goes_back);
    }

    pub(super) fn memory(&self) -> Memory {
        let mut memory = Memory { limits: self.limits, ..Memory::default() };
        self.keyframes.report(&mut memory);
        self.log.report(&mut memory);
        let before = self.keyframes.last(|state| state.step() <= self.here.step(), |_| false);
        memory.state_bytes = self.here.bytes(Some(before));
        memory
    }

    pub(super) fn limit(&mut self, limits: Limits) {
        self.limits = limits;
        self.keyframes.set_limits(&limits);
        self.keyframe_due = self.keyframes.due_after(self.here.step());
        self.log.set_budget(limits.log_bytes, self.here.step());
    }

    pub(super) fn thin_keyframes(&mut self) {
        self.keyframes.thin();
        self.keyframe_due = self.keyframes.due_after(self.here.step());
    }

    pub(super) fn known_telemetry(&self) -> (SimTime, Telemetry) {
        let ahead = self.furthest.as_ref().filter(|(time, _)| *time > self.cursor);
        ahead.cloned().unwrap_or_else(|| (self.cursor, self.here.kernel().telemetry().clone()))
    }

    fn until(&self) -> SimTime {
        self.here.kernel().setup().until
    }

    /// Whether the fault schedule's next entry comes before the next event.
    fn script_is_next(&self) -> bool {
        let Some(line) = self.script.get(self.here.applied) else { return false };
        match self.here.kernel().next_event_at() {
            None => true,
            Some(at) if line.at == at => line.rank <= self.here.kernel().events_at(at),
            Some(at) => line.at < at,
        }
    }

    pub(super) fn next_time(&self) -> Option<SimTime> {
        let world = self.here.kernel();
        let line = self.script.get(self.here.applied).map(|line| line.at.max(world.now()));
        let event = world.next_event_at();
        earlier(earlier(line, event), self.strikes.next_at()).filter(|&at| at <= world.setup().until)
    }

    /// Executes the next event or intervention, if there is one.
    pub(super) fn advance(&mut self) -> Result<(), Stopped> {
        if let Some(at) = self.strikes.next_at().filter(|at| self.next_time() == Some(*at)) {
            self.add_strikes(at);
        }
        let touched = self.step_world()?;
        self.here.count(&self.report);
        let Some(Event { step, time, .. }) = self.report.event else { return Ok(()) };
        self.cursor = self.cursor.max(time);
        self.here.orders.follow(&*self.here.world, &self.report.notes, Moment { step, time });
        self.found.clear();
        let role = self.here.world.check_step(touched, &self.report.notes, &mut self.found);
        let is_news = self.log.record(self.about, &self.script, &self.report, &self.found);
        if is_news && let Some((id, role)) = touched.zip(role) {
            self.log.record_role(id, role);
        }
        let concerns_writes = !self.report.history.is_empty() || !self.report.given_up.is_empty();
        if is_news
            && concerns_writes
            && let Some(precedence) = self.facts.precedence()
        {
            self.log.record_replacements(&self.report, precedence, &|key| self.here.world.copies(key));
        }
        if step == self.keyframe_due { self.at_keyframe() } else { Ok(()) }
    }

    fn step_world(&mut self) -> Result<Option<NodeId>, Stopped> {
        if self.script_is_next() {
            Ok(self.apply_next_entry())
        } else {
            self.here.world.kernel_mut().step(&mut self.report)
        }
    }

    #[cold]
    fn apply_next_entry(&mut self) -> Option<NodeId> {
        let line = &self.script[self.here.applied];
        let index = u32::try_from(self.here.applied).expect("a fault schedule has a limited length");
        let at = line.at.max(self.here.kernel().now());
        self.here.applied += 1;
        let usage =
            if let Intervention::Crash(..) = line.what { self.here.world.usage(at) } else { Vec::new() };
        let touched = self.here.world.kernel_mut().intervene(at, index, &line.what, &mut self.report);
        if let Intervention::Crash(id, crash) = line.what
            && let Some(usage) = usage.get(usize::from(id.index()))
            && let Some(Event { kind: EventKind::Intervene { refused: None, .. }, .. }) = self.report.event
        {
            self.here.past_usage.keep(id, crash, usage);
        }
        if let (&Intervention::Order(subject, name), Some(server)) = (&line.what, touched)
            && self.here.world.kernel_mut().extension().sequence.as_ref().is_none_or(|it| it.calls.is_none())
        {
            let state = OrderState::first(self.about, &self.facts, &self.report);
            let since = Moment { step: self.here.step(), time: at };
            self.here.orders.add(GivenOrder { entry: index as usize, name, subject, server, state, since });
        }
        touched
    }

    fn at_keyframe(&mut self) -> Result<(), Stopped> {
        self.here.world.share();
        let seen = self.keyframes.visit(&self.here);
        self.keyframe_due = self.keyframes.due_after(self.here.step());
        seen
    }

    /// Resumes from the latest keyframe that satisfies `holds`. Unless `always` is set, only jumps forward.
    pub(super) fn jump(&mut self, holds: impl Fn(&State) -> bool, always: bool) {
        let lacks_past = |step: Step| step.0 > 0 && self.log.event(step).is_none();
        let state = self.keyframes.last(holds, lacks_past);
        if always && self.furthest.as_ref().is_none_or(|(time, _)| *time < self.cursor) {
            self.furthest = Some((self.cursor, self.here.kernel().telemetry().clone()));
        }
        if always || state.step() > self.here.step() {
            self.here = state.clone();
            self.keyframe_due = self.keyframes.due_after(self.here.step());
        }
        self.cursor = self.here.kernel().now();
    }
}

fn earlier(one: Option<SimTime>, other: Option<SimTime>) -> Option<SimTime> {
    match (one, other) {
        (Some(one), Some(other)) => Some(one.min(other)),
        (one, other) => one.or(other),
    }
}
