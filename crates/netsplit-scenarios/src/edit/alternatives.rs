//! What a scenario can be compared with: other protocols that serve the same requests, on the same network, under
//! the same faults; and for a failure in the gallery, its cures.

use std::collections::BTreeSet;

use netsplit_protocols::{script, services};
use netsplit_sim::describe::About;
use netsplit_sim::history::Function;
use netsplit_sim::workload::{Update, Workload};
use serde_json::{Value, json};

use crate::document::Scenario;
use crate::document::error::OpenError;
use crate::document::run_record::RunRecord;
use crate::gallery::{self, GalleryItem};
use crate::registry;

/// A protocol that can replace another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alternative {
    /// The display name.
    pub title: String,
    protocol: &'static str,
    /// For a scripted protocol, the name of the script.
    code: Option<&'static str>,
}

/// Interventions on one protocol's messages, timers and the like, which have no meaning in another protocol.
const OF_ONE_PROTOCOL: [&str; 7] =
    ["drop", "duplicate", "deliver_now", "retime", "tamper", "fire_timer", "order"];

/// The protocols that support every operation that the scenario's clients request; empty if there are no clients.
/// A service map neither has an alternative nor is one, since its servers are its own.
pub fn alternatives(scenario: &Scenario) -> Vec<Alternative> {
    let asked = asked(scenario);
    let serves = |functions: &[Function]| asked.iter().all(|function| functions.contains(function));
    if scenario.clients.is_empty() || scenario.has_map() {
        return Vec::new();
    }
    let others = registry::protocols().filter(|about| {
        ![scenario.protocol.as_str(), services::NAME].contains(&about.name) && serves(about.functions)
    });
    let others = others.map(|about: &About| Alternative {
        title: about.title.to_owned(),
        protocol: about.name,
        code: None,
    });
    // A script's operations are known only once it is compiled; nearly all scripts are registers.
    let texts = script::that_answer().filter(|_| serves(&[Function::Read, Function::Write]));
    let texts = texts.map(|name| {
        let title = script::title_of(&script::text_of(name));
        let title = netsplit_words::found(&title).map_or(title, str::to_owned);
        Alternative { title, protocol: script::NAME, code: Some(name) }
    });
    let is_this = |other: &Alternative| {
        other
            .code
            .is_some_and(|name| super::code::text(scenario).is_some_and(|text| text == script::text_of(name)))
    };
    // A protocol that exists both in Rust and as a script is offered once.
    let mut titles = BTreeSet::new();
    others.chain(texts).filter(|other| !is_this(other) && titles.insert(other.title.clone())).collect()
}

/// The functions that the clients request.
fn asked(scenario: &Scenario) -> Vec<Function> {
    let mix_of = |update: Update| match update {
        Update::Write => [Function::Read, Function::Write],
        Update::Increment | Update::Insert => [Function::Read, Function::Add],
    };
    let mut asked = Vec::from_iter(scenario.extension.load.iter().flat_map(|users| mix_of(users.update)));
    for client in &scenario.clients {
        match &client.workload {
            Workload::Script(operations) => {
                asked.extend(operations.iter().map(|(_, operation)| operation.function));
            }
            Workload::Open { mix, .. } | Workload::Closed { mix, .. } => asked.extend(mix_of(mix.update)),
            Workload::Pairs { .. } => asked.extend([Function::Read, Function::Write]),
        }
    }
    asked
}

impl Alternative {
    /// Whether this protocol is a script.
    pub fn is_text(&self) -> bool {
        self.code.is_some()
    }

    /// The same run with this protocol and its default parameters.
    pub fn instead(&self, record: &RunRecord) -> Result<RunRecord, OpenError> {
        let mut document: Value =
            serde_json::from_str(&record.to_json()).expect("a record is written as JSON");
        document["protocol"] = json!(self.protocol);
        document["behaviour"] = json!(registry::behaviour(self.protocol));
        document["params"] = self.code.map_or_else(|| json!({}), |name| json!({ "code": name }));
        for of_the_other in ["flaws", "rollouts", "expect"] {
            document[of_the_other] = json!([]);
        }
        document["network"]["kinds"] = json!([]);
        if let Some(script) = document["script"].as_array_mut() {
            script.retain(|line| OF_ONE_PROTOCOL.iter().all(|verb| line["do"].get(verb).is_none()));
            script.retain(|line| line.pointer("/do/links/group/kind").is_none());
            for kinds in script.iter_mut().filter_map(|line| line.pointer_mut("/do/set/capacity/kinds")) {
                *kinds = json!([]);
            }
        }
        let mut other = RunRecord::from_json(&document.to_string())?;
        // The kinds of messages differ, but a comparison is only fair if a request takes as long as before.
        if let Some(time) = record.request_time().filter(|time| other.request_time().as_ref() != Some(time)) {
            other.set_request_time(time);
        }
        Ok(other)
    }
}

/// The scenarios of the gallery that show a failure, each with one that cures it.
pub fn failures_and_cures() -> impl Iterator<Item = (&'static GalleryItem, &'static GalleryItem)> {
    let pairs = include_str!("../../gallery/cures.txt").lines().filter_map(|line| line.split_once(" = "));
    pairs.filter_map(|(failure, cure)| gallery::find(failure).zip(gallery::find(cure)))
}
