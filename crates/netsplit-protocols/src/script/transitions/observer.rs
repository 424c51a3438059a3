//! Runs a script's safety properties on what they can see. Fields that they do not read are left out, so that
//! many steps look the same.

use std::rc::Rc;

use netsplit_script::property::{Finding, Scene};
use netsplit_script::{Data, Script};
use netsplit_sim::transitions::{Checked, Observation, ObserverState};

use super::table::Table;
use crate::kit::prelude::*;
use crate::script::scene;

pub(super) struct Observer {
    script: Rc<Script>,
    /// The positions of the properties in the script.
    properties: Vec<usize>,
    /// `None` if they may read any field.
    fields: Option<BTreeSet<String>>,
    /// `None` stands for a handler that has failed.
    steps: Table<Option<ObservedStep>>,
    states: Table<State>,
}

#[derive(Clone, PartialEq, Encode)]
struct ObservedStep {
    server: NodeId,
    view: View,
    event: Rc<Data>,
    follows_crash: bool,
    syncs: bool,
}

/// What the properties see of one server.
#[derive(Clone, PartialEq, Encode)]
struct View {
    /// `None` while it is down.
    state: Option<Rc<Data>>,
    disk: Vec<(u8, Rc<Data>)>,
}

#[derive(Clone, PartialEq, Encode)]
struct State {
    views: Vec<View>,
    memory: Rc<Data>,
    /// Whether a property has given up in the step that is being checked.
    is_undecided: bool,
}

impl Observer {
    pub(super) fn new(script: Rc<Script>, properties: Vec<usize>) -> Self {
        Self {
            fields: script.fields_read(&properties),
            script,
            properties,
            steps: Table::new(),
            states: Table::new(),
        }
    }

    pub(super) fn bytes(&self) -> u64 {
        self.steps.bytes + self.states.bytes
    }

    pub(super) fn observe_error(&mut self) -> Observation {
        Observation(self.steps.intern(None, |_| 0))
    }

    pub(super) fn observe(
        &mut self,
        server: &super::Server,
        event: &Data,
        follows_crash: bool,
        syncs: bool,
    ) -> Observation {
        let (disk, observes) = (self.visible(&server.disk), self.script.observes());
        let names = (0..).zip(&self.script.names().on_disk);
        let view = View {
            state: Some(self.visible(&server.state)),
            disk: names.filter_map(|(field, name)| Some((field, disk.get(name)?.into()))).collect(),
        };
        let event = if observes { self.visible(event) } else { Rc::default() };
        let step = ObservedStep { server: server.id, view, event, follows_crash, syncs };
        let size = |step: &Option<ObservedStep>| {
            step.iter().flat_map(|it| it.view.state.iter().chain([&it.event])).map(|it| it.size()).sum()
        };
        Observation(self.steps.intern(Some(step), size))
    }

    /// As in a run, the properties first see all servers booted, and then their first writes reach the disks.
    pub(super) fn check_boot(&mut self, boots: &[Observation]) -> Option<Checked> {
        let boots = boots.iter().map(|it| self.steps[it.0].as_ref()).collect::<Option<Vec<_>>>()?;
        let views = boots.iter().map(|it| View { disk: Vec::new(), ..it.view.clone() }).collect();
        let mut state = State { views, memory: Data::map().into(), is_undecided: false };
        boots.iter().try_for_each(|boot| self.evaluate(&mut state, Rc::clone(&boot.event)))?;
        boots.iter().try_for_each(|boot| self.sync(&mut state, boot))?;
        Some(self.checked(state))
    }

    /// `None` stands for a violation, here and below.
    pub(super) fn check(&mut self, before: ObserverState, observation: Observation) -> Option<Checked> {
        let (mut state, step) = (self.states[before.0].clone(), self.steps[observation.0].as_ref()?);
        let index = usize::from(step.server.index());
        if step.follows_crash {
            state.views[index].state = None;
            self.evaluate(&mut state, scene::event(&self.script, "crash", step.server).into())?;
        }
        state.views[index].state.clone_from(&step.view.state);
        self.evaluate(&mut state, Rc::clone(&step.event))?;
        self.sync(&mut state, step)?;
        Some(self.checked(state))
    }

    fn sync(&self, state: &mut State, step: &ObservedStep) -> Option<()> {
        if !step.syncs {
            return Some(());
        }
        state.views[usize::from(step.server.index())].disk.clone_from(&step.view.disk);
        self.evaluate(state, scene::event(&self.script, "none", step.server).into())
    }

    fn evaluate(&self, state: &mut State, event: Rc<Data>) -> Option<()> {
        let mut scene = Scene::default();
        (scene.states, scene.disks) =
            state.views.iter().map(|it| (it.state.clone(), it.disk.clone())).unzip();
        scene.event = event;
        let scene = Rc::new(scene);
        // The replay of the schedule reports an error with its place.
        self.script.remember(&scene, &mut state.memory).ok()?;
        for property in &self.properties {
            match self.script.check(*property, &scene, &mut state.memory).ok()? {
                Finding::Holds | Finding::NotYet(_) => {}
                Finding::NotChecked(_) => state.is_undecided = true,
                _ => return None,
            }
        }
        Some(())
    }

    fn checked(&mut self, mut state: State) -> Checked {
        let verdict =
            if std::mem::take(&mut state.is_undecided) { Checked::Undecided } else { Checked::Holds };
        verdict(ObserverState(self.states.intern(state, |it| it.memory.size() + 8 * it.views.len())))
    }

    fn visible(&self, whole: &Data) -> Rc<Data> {
        let Some(fields) = &self.fields else { return whole.clone().into() };
        let mut part = Data::map();
        super::copy_fields(fields, whole, &mut part);
        part.into()
    }
}
