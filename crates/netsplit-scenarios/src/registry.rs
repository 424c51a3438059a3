//! Which protocols there are: one line each. To add one, add its line.

use netsplit_checkers::model::Model;
use netsplit_protocols::gossip::{self, Gossip};
use netsplit_protocols::multi_paxos::{self, MultiPaxos};
use netsplit_protocols::pbft::{self, Pbft};
use netsplit_protocols::quorum_replication::{self, QuorumReplication};
use netsplit_protocols::raft::{self, Raft};
use netsplit_protocols::register::{self, Register};
use netsplit_protocols::script::{self, Scripted};
use netsplit_sim::describe::{About, BadSetting, Describe, Settings};
use netsplit_sim::execution::{self, Refused};
use netsplit_sim::id::Topology;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;

use crate::document::Scenario;

/// The protocols, whose properties are checked during a run or, for a test that compares both, are not.
struct Registry<const IS_WATCHED: bool>;

impl<const IS_WATCHED: bool> Registry<IS_WATCHED> {
    /// In the order in which a page offers them.
    const PROTOCOLS: &[Registered] = &[
        Self::line::<Raft>(raft::boot, 2, |_| Model::CasRegister),
        Self::line::<MultiPaxos>(multi_paxos::boot, 1, |_| Model::CasRegister),
        Self::line::<Register>(register::boot, 2, of_register),
        Self::line::<QuorumReplication>(quorum_replication::boot, 2, of_quorums),
        Self::line::<Pbft>(pbft::boot, 1, |_| Model::CasRegister),
        Self::line::<Gossip>(gossip::boot, 1, |_| Model::Register),
        Self::line::<Scripted>(script::boot, 1, of_script),
    ];

    const fn line<P: Describe>(boot: Boot, behaviour: u32, model: fn(&Settings) -> Model) -> Registered {
        let boot = if IS_WATCHED { boot } else { execution::boot::<P, ()> };
        Registered { about: P::about, behaviour, about_with: about_with::<P>, model, boot }
    }
}

static PROTOCOLS: &[Registered] = Registry::<true>::PROTOCOLS;

/// A protocol with everything that is needed to run it.
pub(crate) struct Registered {
    /// What it tells of itself.
    pub(crate) about: fn() -> &'static About,
    /// The version of its behaviour, raised when a change moves the digest of any of its runs.
    pub(crate) behaviour: u32,
    /// What it tells of itself with these settings, if they make sense together in a run of this size.
    pub(crate) about_with: fn(&Settings, Topology) -> Result<&'static About, BadSetting>,
    /// What it stores under a key, as its clients' histories are judged.
    pub(crate) model: fn(&Settings) -> Model,
    /// Boots a run.
    pub(crate) boot: Boot,
}

pub(crate) type Boot = fn(Setup, &Settings, Vec<Scheduled>) -> Result<Box<dyn Run>, Refused>;

/// What a replicated register holds: only a primary can compare and set, only merged data types count or
/// collect, and a merged register keeps siblings.
fn of_register(settings: &Settings) -> Model {
    let available = settings.choice("design") == "ap";
    let merged = available && settings.choice("reconcile") == "crdt";
    match settings.choice("data_type") {
        "counter" if merged => Model::Counter,
        "set" if merged => Model::Set,
        _ if merged || available && settings.choice("reconcile") == "siblings" => Model::Siblings,
        _ if settings.choice("design") == "ca" => Model::CasRegister,
        _ => Model::Register,
    }
}

/// What quorums replicate: one value where the last writer wins.
fn of_quorums(settings: &Settings) -> Model {
    if settings.choice("reconciliation") == "siblings" { Model::Siblings } else { Model::Register }
}

/// What clients of a script use, says its text.
fn of_script(settings: &Settings) -> Model {
    script::model_of(settings.choice("code")).and_then(Model::named).unwrap_or(Model::Register)
}

fn about_with<P: Describe>(settings: &Settings, topology: Topology) -> Result<&'static About, BadSetting> {
    P::configure(settings, topology).map(|config| P::about_of(&config))
}

/// The protocol of this name.
pub(crate) fn find(name: &str) -> Option<&'static Registered> {
    PROTOCOLS.iter().find(|protocol| (protocol.about)().name == name)
}

/// How a run of this protocol boots with nobody checking its properties. That is the whole simulator once more for each
/// protocol; inlined, it is compiled only into a program that calls this.
#[cfg(not(target_arch = "wasm32"))]
#[inline]
pub(crate) fn boot_unwatched(protocol: &Registered) -> Boot {
    let mut lines = PROTOCOLS.iter().zip(Registry::<false>::PROTOCOLS);
    lines.find(|(watched, _)| std::ptr::eq(*watched, protocol)).map_or(protocol.boot, |(_, line)| line.boot)
}

/// What a scenario's protocol tells of itself with the parameters that it has there.
pub(crate) fn about_in(scenario: &Scenario) -> Option<&'static About> {
    let protocol = find(&scenario.protocol)?;
    let settings = (protocol.about)().settings(&scenario.params, &scenario.flaws).ok()?;
    (protocol.about_with)(&settings, scenario.topology()).ok()
}

/// What the protocol of this name tells of itself, in the language of the reader.
pub fn about(name: &str) -> Option<&'static About> {
    find(name).map(|protocol| (protocol.about)().spoken())
}

/// The version of the behaviour of the protocol of this name.
pub fn behaviour(name: &str) -> Option<u32> {
    find(name).map(|protocol| protocol.behaviour)
}

/// All protocols, in the order in which a page offers them.
pub fn protocols() -> impl Iterator<Item = &'static About> {
    PROTOCOLS.iter().map(|protocol| (protocol.about)().spoken())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_rule_has_its_own_name_and_a_whole_sentence_of_at_most_four_values() {
        for about in protocols() {
            let mut names = BTreeSet::new();
            for rule in about.rules {
                let name = format!("{}: {}", about.name, rule.name);
                assert!(names.insert(rule.name), "{name} is there twice");
                assert!(rule.sentence.ends_with('.'), "{name} has no end");
                assert!(rule.sentence.matches('{').count() <= 4, "{name} has too many values");
            }
        }
    }
}
