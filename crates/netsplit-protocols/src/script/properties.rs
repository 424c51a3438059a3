//! The conditions that a script requires to hold always or never, checked after every event.

use std::rc::Rc;

use netsplit_script::Data;
use netsplit_script::property::Expected;
use netsplit_sim::time::SimTime;

use super::about::rules;
use super::{Config, Scripted};
use crate::kit::prelude::*;

/// Checks the states of all servers.
#[derive(Clone, Debug, Footprint)]
pub struct ScriptProperties {
    broken: Broken,
    /// The time since which each property has been false. A recurring property is violated if it stays false too long.
    missing: Vec<Option<SimTime>>,
    /// The state of each server when the properties were last evaluated. Many events change no state, and
    /// evaluation is slow.
    asked_about: Vec<Option<Rc<Data>>>,
}

/// How long a recurring property may stay false.
const PATIENCE: SimDuration = SimDuration::from_millis(5_000);

/// The property that every script has.
const NO_MISTAKE: u16 = 0;

impl Properties<Scripted> for ScriptProperties {
    fn new(config: &Config, _topology: Topology) -> Self {
        Self {
            broken: Broken::default(),
            missing: vec![None; config.script.names().properties.len()],
            asked_about: Vec::new(),
        }
    }

    fn after_step(&mut self, world: &World<Scripted>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched.filter(|id| !id.is_client()) else { return };
        let mut report = self.broken.report(found);
        if let Some((line, _)) = world.server(id).and_then(|server| server.stopped) {
            report.violated(NO_MISTAKE, Note::new(rules::MISTAKE, [node(id), u64::from(line)]));
        }
        let script = &world.config().script;
        let names = script.names();
        if names.properties.is_empty() {
            return;
        }
        let states = || world.topology().servers().map(|id| world.server(id).map(|server| &server.state));
        let before = self.asked_about.iter().map(|state| state.as_ref().map(Rc::as_ptr));
        if !states().map(|state| state.map(Rc::as_ptr)).eq(before) {
            self.asked_about = states().map(Option::<&_>::cloned).collect();
            for (place, missing) in self.missing.iter_mut().enumerate() {
                match script.holds(place, numbered(&self.asked_about)) {
                    Ok(true) => *missing = None,
                    Ok(false) => *missing = missing.or(Some(world.now())),
                    Err(mistake) => {
                        let note = Note::new(rules::MISTAKE, [node(id), u64::from(mistake.line)]);
                        report.violated(NO_MISTAKE, note);
                    }
                }
            }
        }
        for (place, (property, missing)) in (0..).zip(names.properties.iter().zip(&self.missing)) {
            let is_too_long =
                |since| property.expected != Expected::Eventually || world.now().since(since) >= PATIENCE;
            if missing.is_some_and(is_too_long) {
                let rule = (rules::ALL.len() + names.sentences.len()) as u16 + place;
                report.violated(NO_MISTAKE + 1 + place, Note::new(rule, [node(id)]));
            }
        }
    }
}

/// The states of all running servers, each with its number.
fn numbered(states: &[Option<Rc<Data>>]) -> Data {
    let running = (1..).zip(states).filter_map(|(number, state)| {
        let mut state = Data::clone(state.as_ref()?);
        state.set("id", Data::from(number));
        Some(state)
    });
    running.collect()
}
