//! Runs the functions that observe the servers: `remember` and the properties.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::encode::{Digest, Encode, Encoder};
use netsplit_words::say;
use rhai::{AST, Dynamic};

use super::memo::{Outcome, Watched};
use super::{REMEMBER, Script};
use crate::calls::CallGraph;
use crate::data::Data;
use crate::functions::LookedAt;
use crate::mistake::ScriptError;
use crate::property::{Expected, Finding, Scene};
use crate::reads::{Reads, fields_of_this};
use crate::text::start_of;
use crate::work;

/// What an observing function reads, and what it needs a copy of. Running it after every event, or copying all states
/// for it, would take most of a run's time.
pub(super) struct Observer {
    /// Tells its calls from those of the other functions in the memo.
    name: Digest,
    uses_nodes: bool,
    changes_nodes: bool,
    changes_memory: bool,
    /// `None` if it may read any field.
    reads: Option<Reads>,
    /// The same for the memory.
    memory_fields: Option<BTreeSet<String>>,
    /// The memory, and then each server.
    watched: RefCell<Vec<Watched>>,
    /// The key of its latest call in the memo.
    latest: Cell<Option<Digest>>,
}

impl Observer {
    pub(super) fn of(function: &str, ast: &AST, calls: &CallGraph) -> Self {
        let definition = ast.iter_functions().find(|it| it.name == function && it.params.len() == 1);
        let parameter = definition.map(|it| it.params[0]);
        let changes_nodes = !parameter.is_some_and(|it| calls.leaves_unchanged(function, it));
        Self {
            name: Digest::of_bytes(function.as_bytes()),
            uses_nodes: changes_nodes || parameter.is_some_and(|it| calls.reached([function]).contains(it)),
            changes_nodes,
            changes_memory: !calls.leaves_unchanged(function, "this"),
            reads: Reads::of(function, ast, calls),
            // The result of `remember` is the whole memory.
            memory_fields: fields_of_this(function, ast).filter(|_| function != REMEMBER),
            watched: RefCell::default(),
            latest: Cell::default(),
        }
    }

    fn fields(&self) -> Option<&BTreeSet<String>> {
        self.reads.as_ref().map(|reads| &reads.fields)
    }

    /// The digest of what it can see of the states and the memory.
    fn key(&self, scene: &Scene, memory: &Data) -> Digest {
        let (mut watched, mut out) = (self.watched.borrow_mut(), Encoder::default());
        watched.resize_with(1 + scene.states.len(), Watched::default);
        (self.name.0, watched[0].digest(memory, self.memory_fields.as_ref()).0).encode(&mut out);
        (scene.states.len() as u64).encode(&mut out);
        for (state, watched) in scene.states.iter().zip(&mut watched[1..]).filter(|_| self.uses_nodes) {
            state.as_ref().map(|state| watched.digest(state, self.fields()).0).encode(&mut out);
        }
        out.finish()
    }
}

impl Script {
    /// Whether a property currently holds. `nodes` lists the states of all running servers, each with its
    /// number as `id`.
    pub fn holds(&self, property: usize, nodes: Data) -> Result<bool, ScriptError> {
        let finding =
            self.evaluate(property, &Rc::default(), nodes.into_value(), &mut Data::map().into_value())?;
        Ok(finding == Finding::Holds)
    }

    /// Updates the memory of the properties after an event.
    pub fn remember(&self, scene: &Rc<Scene>, memory: &mut Rc<Data>) -> Result<(), ScriptError> {
        let Some(observer) = &self.remember else { return Ok(()) };
        let outcome = self.memoized(observer, scene, memory, &|| {
            let mut this = self.memory.borrow_mut();
            let (returned, _) =
                self.observe(REMEMBER, scene, self.nodes_for(observer, scene), this.of(memory));
            let kept = this.commit().map_err(|what| ScriptError::at(start_of(&self.text, REMEMBER), what));
            self.meter.release();
            let kept = returned.and(kept)?;
            Ok(if kept.is(memory) { Outcome::Found(Finding::Holds) } else { Outcome::Remembered(kept) })
        })?;
        if let Outcome::Remembered(changed) = outcome {
            *memory = Rc::new(changed);
        }
        Ok(())
    }

    /// Evaluates a property. It sees `memory` as `this`, but any change that it makes is discarded.
    pub fn check(
        &self,
        property: usize,
        scene: &Rc<Scene>,
        memory: &mut Rc<Data>,
    ) -> Result<Finding, ScriptError> {
        let observer = &self.properties[property];
        let outcome = self.memoized(observer, scene, memory, &|| {
            let nodes = self.nodes_for(observer, scene);
            let finding = if observer.changes_memory {
                self.evaluate(property, scene, nodes, &mut memory.value().clone())
            } else {
                self.evaluate(property, scene, nodes, self.memory.borrow_mut().of(memory))
            };
            finding.map(Outcome::Found)
        })?;
        Ok(if let Outcome::Found(finding) = outcome { finding } else { Finding::Holds })
    }

    /// Makes a call, unless an earlier one has seen the same. The event counts only for calls that have looked at it.
    fn memoized(
        &self,
        observer: &Observer,
        scene: &Scene,
        memory: &Data,
        call: &dyn Fn() -> Result<Outcome, ScriptError>,
    ) -> Result<Outcome, ScriptError> {
        let key = observer.key(scene, memory);
        if let Some(outcome) = self.recall(observer, key) {
            return Ok(outcome);
        }
        let key_with_event = (key.0, scene.event.digest_of(observer.fields()).0).digest();
        if let Some(outcome) = self.recall(observer, key_with_event) {
            return Ok(outcome);
        }
        self.running.borrow().looked_at.set(LookedAt::States);
        let work_before = work::checked();
        let outcome = call()?;
        observer.latest.set(match self.running.borrow().looked_at.get() {
            LookedAt::States => Some(key),
            LookedAt::Event => Some(key_with_event),
            LookedAt::TimeOrDisks => None,
        });
        if let Some(key) = observer.latest.get() {
            self.memo.borrow_mut().insert(key, &outcome, work::checked() - work_before);
        }
        Ok(outcome)
    }

    /// The outcome of an earlier call. Its work counts again, unless nothing has changed since the latest call.
    fn recall(&self, observer: &Observer, key: Digest) -> Option<Outcome> {
        let (outcome, units) = self.memo.borrow().get(key)?;
        if observer.latest.replace(Some(key)) != Some(key) {
            work::add_checked(units);
        }
        Some(outcome)
    }

    /// The fields of the states, the disks and the event that these properties and `remember` read; `None` if
    /// they may read any.
    pub fn fields_read(&self, properties: &[usize]) -> Option<BTreeSet<String>> {
        let mut observers = properties.iter().map(|index| &self.properties[*index]).chain(&self.remember);
        observers.try_fold(BTreeSet::new(), |all, observer| Some(&all | &observer.reads.as_ref()?.fields))
    }

    /// Whether any property, or `remember`, may read this field of the event.
    pub fn reads_of_event(&self, field: &str) -> bool {
        self.event_fields.as_ref().is_none_or(|fields| fields.contains(field))
    }

    /// Whether any of them reads the disks.
    pub fn reads_disks(&self) -> bool {
        self.reads_disks
    }

    fn nodes_for(&self, observer: &Observer, scene: &Scene) -> Dynamic {
        if !observer.uses_nodes {
            return Dynamic::UNIT;
        }
        if observer.reads.as_ref().is_some_and(|reads| reads.only_inspects) {
            return self.shared_nodes.borrow_mut().lend(&scene.states);
        }
        let nodes = self.nodes.borrow_mut().lend(&scene.states);
        if observer.changes_nodes { nodes.flatten_clone() } else { nodes }
    }

    fn evaluate(
        &self,
        property: usize,
        scene: &Rc<Scene>,
        nodes: Dynamic,
        memory: &mut Dynamic,
    ) -> Result<Finding, ScriptError> {
        let property = &self.names.properties[property];
        let name = &property.function;
        let (returned, failure) = self.observe(name, scene, nodes, memory);
        self.meter.release();
        if let Some(failure) = failure {
            return Ok(failure);
        }
        let returned = returned?;
        match returned.as_bool() {
            Ok(value) if value == (property.expected == Expected::Never) => Ok(Finding::Fails),
            Ok(_) => Ok(Finding::Holds),
            // A property that reports through `fail` need not return anything.
            Err(_) if returned.is_unit() && self.usage.uses("fail") => Ok(Finding::Holds),
            Err(kind) => {
                let what = say!("{name} must return true or false, not {kind}", name, kind);
                Err(ScriptError::at(start_of(&self.text, name), what))
            }
        }
    }

    /// Runs a function that sees a scene. Also returns the finding, if it called `fail` or `not_checked`.
    fn observe(
        &self,
        function: &str,
        scene: &Rc<Scene>,
        nodes: Dynamic,
        this: &mut Dynamic,
    ) -> (Result<Dynamic, ScriptError>, Option<Finding>) {
        self.running.borrow_mut().turn = None;
        self.running.borrow_mut().scene = Some(Rc::clone(scene));
        let returned = self.call(&self.engine, function, (nodes,), this);
        work::add_checked(self.meter.used());
        let mut running = self.running.borrow_mut();
        running.scene = None;
        running.printed.clear();
        (returned, running.failure.take())
    }
}
