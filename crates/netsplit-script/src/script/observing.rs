//! Runs the functions that observe the servers: `remember` and the properties.

use std::rc::Rc;

use netsplit_words::say;
use rhai::{AST, Dynamic};

use super::{REMEMBER, Script};
use crate::calls::CallGraph;
use crate::data::Data;
use crate::mistake::ScriptError;
use crate::property::{Expected, Finding, Scene};
use crate::text::start_of;

/// What an observing function needs a copy of. Copying all states for each call would take most of a run's time.
pub(super) struct Observer {
    changes_nodes: bool,
    changes_memory: bool,
}

impl Observer {
    pub(super) fn of(function: &str, ast: &AST, calls: &CallGraph) -> Self {
        let definition = ast.iter_functions().find(|it| it.name == function && it.params.len() == 1);
        Self {
            changes_nodes: !definition.is_some_and(|it| calls.leaves_unchanged(function, it.params[0])),
            changes_memory: !calls.leaves_unchanged(function, "this"),
        }
    }
}

impl Script {
    /// Whether a property currently holds. `nodes` lists the states of all running servers, each with its
    /// number as `id`.
    pub fn holds(&self, property: usize, nodes: Data) -> Result<bool, ScriptError> {
        let finding = self.evaluate(property, &Rc::default(), nodes.into_value(), Data::map().value_mut())?;
        Ok(finding == Finding::Holds)
    }

    /// Updates the memory of the properties after an event.
    pub fn remember(&self, scene: &Rc<Scene>, memory: &mut Rc<Data>) -> Result<(), ScriptError> {
        let Some(observer) = &self.remember else { return Ok(()) };
        let memory = Rc::make_mut(memory);
        let mut this = std::mem::take(memory).into_value();
        let (returned, _) = self.observe(REMEMBER, scene, self.nodes_for(observer, scene), &mut this);
        let kept = Data::new(this).map_err(|what| ScriptError::at(start_of(&self.text, REMEMBER), what));
        self.meter.release();
        *memory = returned.and(kept)?;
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
        let nodes = self.nodes_for(observer, scene);
        if observer.changes_memory {
            self.evaluate(property, scene, nodes, &mut memory.value().clone())
        } else {
            self.evaluate(property, scene, nodes, Rc::make_mut(memory).value_mut())
        }
    }

    fn nodes_for(&self, observer: &Observer, scene: &Scene) -> Dynamic {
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
