//! Runs the functions that observe the servers: `remember` and the properties.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_words::say;
use rhai::{AST, Dynamic};

use super::{REMEMBER, Script};
use crate::calls::CallGraph;
use crate::data::Data;
use crate::mistake::ScriptError;
use crate::property::{Expected, Finding, Scene};
use crate::reads::Reads;
use crate::text::start_of;

/// What an observing function needs a copy of. Copying all states for each call would take most of a run's time.
pub(super) struct Observer {
    changes_nodes: bool,
    changes_memory: bool,
    /// `None` if it may read any field.
    reads: Option<Reads>,
    /// Whether it sees nothing but the states and the memory.
    is_repeatable: bool,
    last: RefCell<Option<Call>>,
}

/// A call that left the memory unchanged.
struct Call {
    scene: Rc<Scene>,
    memory: Data,
    finding: Finding,
}

impl Observer {
    pub(super) fn of(function: &str, ast: &AST, calls: &CallGraph) -> Self {
        let definition = ast.iter_functions().find(|it| it.name == function && it.params.len() == 1);
        Self {
            changes_nodes: !definition.is_some_and(|it| calls.leaves_unchanged(function, it.params[0])),
            changes_memory: !calls.leaves_unchanged(function, "this"),
            reads: Reads::of(function, ast, calls),
            is_repeatable: calls
                .reached([function])
                .is_disjoint(&["now", "event", "disks", "crashed"].into()),
            last: RefCell::default(),
        }
    }

    /// The result of the last call, if nothing that the function reads has changed since.
    fn known(&self, scene: &Rc<Scene>, memory: &Data) -> Option<Finding> {
        let (fields, mut last) = (&self.reads.as_ref()?.fields, self.last.borrow_mut());
        let last =
            last.as_mut().filter(|it| it.memory.is(memory) && it.scene.states.len() == scene.states.len())?;
        let is_same = last.scene.states.iter().zip(&scene.states).all(|pair| match pair {
            (Some(before), Some(now)) => before.is(now) || before.agrees_on(fields, now),
            (before, now) => before.is_none() && now.is_none(),
        });
        is_same.then(|| {
            last.scene = Rc::clone(scene);
            last.finding
        })
    }

    fn record(&self, scene: &Rc<Scene>, memory: &Data, finding: Finding) {
        if self.is_repeatable {
            self.last.replace(Some(Call { scene: Rc::clone(scene), memory: memory.clone(), finding }));
        }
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
        let Some(observer) = self.remember.as_ref().filter(|it| it.known(scene, memory).is_none()) else {
            return Ok(());
        };
        let mut this = self.memory.borrow_mut();
        let (returned, _) = self.observe(REMEMBER, scene, self.nodes_for(observer, scene), this.of(memory));
        let kept = this.commit().map_err(|what| ScriptError::at(start_of(&self.text, REMEMBER), what));
        self.meter.release();
        let kept = returned.and(kept)?;
        if kept.is(memory) {
            observer.record(scene, memory, Finding::Holds);
        } else {
            *memory = Rc::new(kept);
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
        if let Some(finding) = observer.known(scene, memory) {
            return Ok(finding);
        }
        let nodes = self.nodes_for(observer, scene);
        let finding = if observer.changes_memory {
            self.evaluate(property, scene, nodes, &mut memory.value().clone())
        } else {
            self.evaluate(property, scene, nodes, self.memory.borrow_mut().of(memory))
        };
        finding.inspect(|finding| observer.record(scene, memory, *finding))
    }

    /// The fields of the states, the disks and the event that these properties and `remember` read; `None` if
    /// they may read any.
    #[doc(hidden)]
    pub fn fields_read(&self, properties: &[usize]) -> Option<BTreeSet<String>> {
        let mut observers = properties.iter().map(|index| &self.properties[*index]).chain(&self.remember);
        observers.try_fold(BTreeSet::new(), |all, observer| Some(&all | &observer.reads.as_ref()?.fields))
    }

    fn nodes_for(&self, observer: &Observer, scene: &Scene) -> Dynamic {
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
        let mut running = self.running.borrow_mut();
        running.scene = None;
        running.printed.clear();
        (returned, running.failure.take())
    }
}
