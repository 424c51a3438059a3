//! Checks a script's properties after every event.

use std::rc::Rc;

use netsplit_script::property::{Expected, Finding, Property};
use netsplit_script::{Data, Script, ScriptError};
use netsplit_sim::describe::display::Plot;
use netsplit_sim::describe::sequence_facts::ScriptState;
use netsplit_sim::note;
use netsplit_sim::run::Status;
use netsplit_sim::time::SimTime;

use super::about::rules;
use super::deadline::Deadline;
use super::plot::Recorder;
use super::sequences::State;
use super::server::{LOOKS_EVERY, said};
use super::{Config, Scripted, scene};
use crate::kit::prelude::*;

/// Checks the states of all servers.
#[derive(Clone, Debug, Footprint)]
pub(super) struct ScriptProperties {
    findings: Findings,
    /// The progress of each of the script's properties.
    checks: Vec<Check>,
    /// The state of each server when the properties were last evaluated. Many events change no state, and
    /// evaluation is slow.
    states: Vec<Option<Rc<Data>>>,
    evaluated_at: SimTime,
    /// The last handler call of each server that the properties have seen.
    events: Vec<Option<Rc<Data>>>,
    /// The `this` of the properties; `None` after an error in `remember`.
    memory: Option<Rc<Data>>,
    /// The last time at which a server crashed, restarted or was paused, or a wall was up.
    last_fault: SimTime,
    /// Whether a server was paused or a wall was up after the last step.
    is_disturbed: bool,
    deadline: Option<Deadline>,
    recorder: Recorder,
}

#[derive(Clone, Copy, Debug, Default)]
struct Check {
    /// Since when the property has been false, and why it is false now.
    failing: Option<(SimTime, Finding)>,
    has_held: bool,
    /// Why it gave up, as an argument for `{text}`. Only a liveness property can make up for that later.
    skipped: Option<u64>,
    /// Why it has had nothing to check, in the same form. That counts only until it has held.
    awaited: Option<u64>,
    /// Set after a violation or an error, since only the first is reported.
    is_over: bool,
}

impl Footprint for Check {}

/// How long a liveness property may stay false.
const PATIENCE: SimDuration = SimDuration::from_millis(5_000);
/// How long one that has been true counts as holding. Many are false for a moment in every round of a protocol.
const LAPSE: SimDuration = SimDuration::from_millis(1_000);

/// The property that every script has.
pub(super) const NO_MISTAKE: u16 = 0;

impl Properties<Scripted> for ScriptProperties {
    fn new(config: &Config, topology: Topology) -> Self {
        let check = |property| Check { is_over: is_exempt(config, property), ..Check::default() };
        Self {
            findings: Findings::default(),
            checks: config.script.names().properties.iter().map(check).collect(),
            states: Vec::new(),
            evaluated_at: SimTime::ZERO,
            events: vec![None; usize::from(topology.servers)],
            memory: Some(Rc::new(Data::map())),
            last_fault: SimTime::ZERO,
            is_disturbed: false,
            deadline: config.script.deadline().map(Deadline::new),
            recorder: Recorder::new(config.script.show(), topology),
        }
    }

    fn at_start(&mut self, world: &World<Scripted>, found: &mut Vec<Violation>) {
        world.topology().servers().for_each(|id| self.after_step(world, Some(id), found));
    }

    fn after_step(&mut self, world: &World<Scripted>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        self.recorder.after_step(world, touched);
        let server = touched.filter(|id| !id.is_client());
        if let Some((id, stopped)) = server.and_then(|id| Some((id, world.server(id)?.error()?))) {
            let note = Note::new(rules::MISTAKE, [node(id), note::text(&stopped)]);
            self.findings.report(found).violated(NO_MISTAKE, note);
        }
        // The lines of a sequence can look at the memory too.
        if self.checks.iter().all(|check| check.is_over) && world.config().sequence.is_none() {
            return;
        }
        self.track_faults(world);
        // The state of a server that has stopped with an error says nothing about the protocol.
        if let Some(id) = server.filter(|id| world.server(*id).is_none_or(|it| it.stopped.is_none())) {
            self.evaluate(world, id, found);
        }
        self.report(world, server.is_some(), found);
    }

    fn plot(&self, now: SimTime) -> Plot {
        self.recorder.plot(now)
    }

    fn script<'a>(&'a self, world: &'a World<Scripted>) -> Option<Box<dyn ScriptState + 'a>> {
        let memory = self.memory.as_deref().cloned().unwrap_or_else(Data::map);
        Some(Box::new(State { world, sequence: world.config().sequence.as_ref()?, memory }))
    }

    fn check_status(&self, world: &World<Scripted>, property: u16) -> CheckStatus {
        let Some(index) = usize::from(property).checked_sub(1) else { return CheckStatus::Checked };
        let config = world.config();
        match self.checks.get(index).copied().unwrap_or_default() {
            _ if self.findings.is_violated(property) => CheckStatus::Checked,
            _ if config.script.names().properties.get(index).is_some_and(|it| is_exempt(config, it)) => {
                CheckStatus::NotChecked(
                    say!("A sequence does not check what must happen eventually.").to_owned(),
                )
            }
            Check { is_over: true, .. } => {
                CheckStatus::NotChecked(say!("An error stopped the check.").to_owned())
            }
            Check { skipped: Some(reason), .. }
            | Check { awaited: Some(reason), has_held: false, failing: None, .. } => {
                CheckStatus::NotChecked(translated(note::text_of(reason)))
            }
            Check { failing: Some((since, _)), has_held: true, .. } if self.is_lapse(since, world.now()) => {
                CheckStatus::Checked
            }
            Check { failing: Some((_, finding)), .. } => CheckStatus::Pending(
                config.described.about.spoken().sentence(&explain(&config.script, index, finding)),
            ),
            Check { has_held: true, .. } => CheckStatus::Checked,
            Check { .. } => CheckStatus::Untested,
        }
    }
}

/// The first property that is false of the servers' state, whether or not it was violated before.
pub(super) fn broken(world: &World<Scripted>, memory: Data) -> Option<Note> {
    let (config, mut memory) = (world.config(), Rc::new(memory));
    let script = &config.script;
    let scene = Rc::new(scene::of(world, Rc::new(scene::event(script, "none", NodeId::server(0)))));
    let mut properties =
        script.names().properties.iter().enumerate().filter(|(_, it)| !is_exempt(config, it));
    properties.find_map(|(index, _)| match script.check(index, &scene, &mut memory) {
        Ok(Finding::Holds | Finding::NotChecked(_) | Finding::NotYet(_)) => None,
        Ok(finding) => Some(explain(script, index, finding)),
        Err(error) => Some(Note::new(rules::PROPERTY_ERROR, [note::text(&error.to_string())])),
    })
}

impl ScriptProperties {
    /// Whether a property that has been false since this time may be in one of its usual lapses. Soon after a fault,
    /// it may as well be stuck.
    fn is_lapse(&self, since: SimTime, now: SimTime) -> bool {
        now.since(since) < LAPSE
            && (self.last_fault == SimTime::ZERO || since.since(self.last_fault) >= LAPSE)
    }

    fn track_faults(&mut self, world: &World<Scripted>) {
        let servers = || world.topology().servers();
        let was_up = self.states.iter().map(Option::is_some);
        let is_disturbed = world.is_partitioned() || servers().any(|id| world.status(id) == Status::Paused);
        if is_disturbed || self.is_disturbed || !servers().map(|id| world.server(id).is_some()).eq(was_up) {
            self.last_fault = world.now();
        }
        self.is_disturbed = is_disturbed;
        self.deadline.iter_mut().for_each(|deadline| deadline.after_step(world, is_disturbed));
    }

    /// Evaluates the properties after a step of this server, unless nothing that they can see has changed.
    fn evaluate(&mut self, world: &World<Scripted>, id: NodeId, found: &mut Vec<Violation>) {
        let script = &world.config().script;
        let states = || world.topology().servers().map(|id| world.server(id).map(|server| &server.state));
        let before = self.states.iter().map(|state| state.as_ref().map(Rc::as_ptr));
        // A property may read `now`, which changes without any event.
        let is_recent = world.now().since(self.evaluated_at) < LOOKS_EVERY;
        if is_recent && !script.observes() && states().map(|state| state.map(Rc::as_ptr)).eq(before) {
            return;
        }
        self.states = states().map(Option::<&_>::cloned).collect();
        self.evaluated_at = world.now();
        let mut event = self.event(world, id);
        if let Some(deadline) = self.deadline.filter(|_| script.reads_of_event("calm")) {
            Rc::make_mut(&mut event).set("calm", deadline.calm(world.now()).into());
        }
        let scene = Rc::new(scene::of(world, event));
        let mut error = |error: ScriptError| {
            let note = Note::new(rules::PROPERTY_ERROR, [note::text(&error.to_string())]);
            self.findings.report(found).violated(NO_MISTAKE, note);
        };
        if let Some(Err(failed)) = self.memory.as_mut().map(|memory| script.remember(&scene, memory)) {
            self.memory = None;
            error(failed);
        }
        let Some(memory) = &mut self.memory else {
            return self.checks.iter_mut().for_each(|it| it.is_over = true);
        };
        for (index, check) in self.checks.iter_mut().enumerate().filter(|(_, check)| !check.is_over) {
            if script.names().properties[index].expected == Expected::Eventually {
                check.skipped = None;
            }
            match script.check(index, &scene, memory) {
                Ok(Finding::NotChecked(reason)) => (check.failing, check.skipped) = (None, Some(reason)),
                Ok(Finding::NotYet(reason)) => (check.failing, check.awaited) = (None, Some(reason)),
                Ok(Finding::Holds) => (check.failing, check.has_held) = (None, true),
                Ok(finding) => {
                    check.failing = Some((check.failing.map_or(world.now(), |(since, _)| since), finding));
                }
                Err(failed) => {
                    check.is_over = true;
                    error(failed);
                }
            }
        }
    }

    /// What has happened at this server since the properties last saw it.
    fn event(&mut self, world: &World<Scripted>, id: NodeId) -> Rc<Data> {
        let latest = world.server(id).map(|server| Rc::clone(&server.event));
        let before = std::mem::replace(&mut self.events[usize::from(id.index())], latest.clone());
        let without_handler = |kind| Rc::new(scene::event(&world.config().script, kind, id));
        match (before, latest) {
            (Some(before), Some(latest)) if Rc::ptr_eq(&before, &latest) => without_handler("none"),
            (_, Some(latest)) => latest,
            (Some(_), None) => without_handler("crash"),
            (None, None) => without_handler("none"),
        }
    }

    fn report(&mut self, world: &World<Scripted>, at_server: bool, found: &mut Vec<Violation>) {
        let script = &world.config().script;
        // Servers wake up every second for this check. If none is running, any step has to do.
        let is_due = at_server || world.topology().servers().all(|id| world.status(id) != Status::Up);
        let is_last = world.next_event_at().is_none_or(|next| next > world.setup().until);
        for (index, property) in script.names().properties.iter().enumerate() {
            let check = self.checks[index];
            let Some((since, finding)) = check.failing.filter(|_| !check.is_over) else { continue };
            let is_violated = property.expected != Expected::Eventually
                || is_due && self.is_overdue(property, since, world.now())
                // A run may be too short for the whole wait, and a script that does nothing must not pass it.
                || is_last && at_server && !check.has_held && self.last_fault == SimTime::ZERO && !self.is_disturbed;
            if is_violated {
                self.checks[index].is_over = true;
                self.findings
                    .report(found)
                    .violated(NO_MISTAKE + 1 + index as u16, explain(script, index, finding));
            }
        }
    }

    fn is_overdue(&self, property: &Property, since: SimTime, now: SimTime) -> bool {
        match self.deadline {
            _ if !property.waits_for_faults() => now.since(since) >= PATIENCE,
            Some(Deadline { calm_from, length, .. }) => {
                now > calm_from && now >= since.max(calm_from) + length
            }
            None => now.since(since.max(self.last_fault)) >= PATIENCE,
        }
    }
}

/// With the held timers of a sequence, a liveness property would fail at once.
fn is_exempt(config: &Config, property: &Property) -> bool {
    config.sequence.is_some() && property.expected == Expected::Eventually
}

/// The sentence for a violation: the one given to `fail`, or else the property's comment.
pub(super) fn explain(script: &Script, property: usize, finding: Finding) -> Note {
    let (sentences, first) = (&script.names().sentences, rules::ALL.len() as u16);
    match finding {
        Finding::FailsWith(sentence, values) => said(script, sentence, values),
        Finding::FailsWithText(text) => Note::new(rules::FAILED, [text]),
        _ => Note::new(first + (sentences.len() + property) as u16, []),
    }
}

/// The reasons that classics give have translations.
fn translated(reason: String) -> String {
    netsplit_words::found(&reason).map_or(reason, str::to_owned)
}
