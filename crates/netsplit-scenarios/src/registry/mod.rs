//! The registry of protocols, one line each. The module of the same name says what the protocol claims.

pub mod blind_spots;
mod claims;
mod gossip;
pub mod judge;
pub mod labels;
pub(crate) mod log_tables;
mod multi_paxos;
pub(crate) mod orders;
pub(crate) mod outline;
mod pbft;
pub mod presets;
pub mod promises;
mod quorum_replication;
mod raft;
mod register;
mod script;
pub(crate) mod sequence_names;
pub(crate) mod sequence_scripts;
mod services;
pub(crate) mod source;
pub(crate) mod textbooks;
pub mod tolerance;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::model::Model;
use netsplit_parts::{AnyPart, LazyPart};
use netsplit_sim::describe::{About, BadSetting, Describe, Facts, Settings};
use netsplit_sim::execution::Refused;
use netsplit_sim::extension::Embedded;
use netsplit_sim::id::Topology;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;

use self::claims::Claims;
use self::outline::Outline;
use self::promises::Promise;
use crate::document::Scenario;

pub use netsplit_protocols::quorum_replication::level;

include!(concat!(env!("OUT_DIR"), "/documents.rs"));

/// Builds [`PROTOCOLS`]. Each line gives: the split in which a release build of the page loads the protocol;
/// its module and type; its name; its behaviour version; the model of its stored data; and how
/// to read its source code or its map, if it has one.
macro_rules! protocols {
    ($($split:ident: $module:ident::$protocol:ident, $name:expr, $behaviour:expr, $model:expr $(, $with:ident($reader:expr))?;)*) => {
        /// The protocols, in the order in which the page offers them.
        static PROTOCOLS: &[Line] = &[$({
            static CODE: LazyPart<Registered> = netsplit_parts::lazy!(
                $module in $split: Registered = Registered::of::<netsplit_protocols::$module::$protocol>(netsplit_protocols::$module::boot, $model, documents($name)) $(.$with($reader))?
            );
            Line { name: $name, behaviour: $behaviour, code: &CODE }
        }),*];

        /// In the same order. A table of their own keeps them out of the page's main module.
        static CLAIMS: &[Claims] = &[$($module::CLAIMS),*];

        /// In the same order. A sequence checks its settings with these, and would otherwise download all claims.
        static REQUIREMENTS: &[(&[claims::Requirement], Option<usize>)] =
            &[$(($module::CLAIMS.requirements, $module::CLAIMS.first_params)),*];

        pub(crate) static ALL_PROMISES: [Promise; 0 $(+ $module::CLAIMS.promises.len())*] = claims::joined(CLAIMS);
    };
}

// The protocol of a lab has a split of its own, since every visitor of that lab waits for it.
protocols! {
    raft: raft::Raft, "raft", 2, |_| Model::CasRegister;
    protocols: multi_paxos::MultiPaxos, "multi-paxos", 1, |_| Model::CasRegister;
    register: register::Register, "register", 2, register::model;
    quorums: quorum_replication::QuorumReplication, "quorum-replication", 2, quorum_replication::model;
    protocols: pbft::Pbft, "pbft", 1, |_| Model::CasRegister;
    protocols: gossip::Gossip, "gossip", 1, |_| Model::Register;
    script: script::Scripted, netsplit_protocols::script::NAME, 1, script::model, with_texts(script::TEXTS);
    services: services::Services, netsplit_protocols::services::NAME, 1, |_| Model::Register, with_outline(outline::outline);
}

/// A protocol's metadata, available before its code is loaded.
struct Line {
    name: &'static str,
    /// Incremented when a change alters the digest of any of the protocol's runs.
    behaviour: u32,
    code: &'static LazyPart<Registered>,
}

/// A protocol with everything that is needed to run it.
pub(crate) struct Registered {
    /// The protocol's description.
    pub(crate) about: fn() -> &'static About,
    /// Its description for these settings, if they are consistent and valid for this topology.
    pub(crate) about_with: fn(&Settings, Topology) -> Result<Description, BadSetting>,
    /// The model of the object stored under each key, used to check client histories.
    pub(crate) model: fn(&Settings) -> Model,
    /// Boots a run.
    pub(crate) boot: Boot,
    /// Set for a scripted protocol.
    pub(crate) texts: Option<Texts>,
    /// Set for the protocol that runs a service map.
    pub(crate) outline: Option<ReadOutline>,
    /// The gallery's documents that load with this protocol.
    pub(crate) documents: &'static [&'static str],
}

/// A protocol's description for some settings, and what it means.
pub(crate) struct Description {
    pub(crate) about: &'static About,
    pub(crate) facts: Facts,
}

/// Functions that read scripts. Calling them directly would link the classics and the interpreter into the
/// caller's part.
#[derive(Clone, Copy)]
pub(crate) struct Texts {
    /// Resolves a parameter value to source code.
    pub(crate) text_of: fn(&str) -> Cow<'_, str>,
    /// The name of the model that a script offers to clients, if it serves any.
    pub(crate) model_of: fn(&str) -> Option<&'static str>,
    /// The warnings about a script.
    pub(crate) warnings_of: fn(&str) -> Vec<String>,
    /// The items of a script's constant.
    pub(crate) constant_of: fn(&str, &str) -> Option<Vec<String>>,
    /// The lines of the statements in each function that a script's handlers can reach.
    pub(crate) statements_of: fn(&str) -> BTreeMap<String, BTreeSet<usize>>,
    /// Whether a script reads its clock.
    pub(crate) reads_clock: fn(&str) -> bool,
    /// The latest revision of a classic.
    pub(crate) latest_of: fn(&str) -> Option<String>,
    /// The part to load, if a parameter value names a classic that loads on demand.
    pub(crate) part_of: fn(&str) -> Option<&'static dyn AnyPart>,
}

impl Registered {
    const fn of<P: Describe>(
        boot: Boot,
        model: fn(&Settings) -> Model,
        documents: &'static [&'static str],
    ) -> Self {
        Self {
            about: P::about,
            about_with: about_with::<P>,
            model,
            boot,
            texts: None,
            outline: None,
            documents,
        }
    }

    const fn with_texts(self, texts: Texts) -> Self {
        Self { texts: Some(texts), ..self }
    }

    const fn with_outline(self, outline: ReadOutline) -> Self {
        Self { outline: Some(outline), ..self }
    }
}

/// Reads and checks a service map.
pub(crate) type ReadOutline = fn(&Embedded) -> Result<Outline, String>;

pub(crate) type Boot = fn(Setup, &Settings, Vec<Scheduled>) -> Result<Box<dyn Run>, Refused>;

fn about_with<P: Describe>(settings: &Settings, topology: Topology) -> Result<Description, BadSetting> {
    let config = P::configure(settings, topology)?;
    let about = P::about_of(&config);
    Ok(Description { about, facts: P::facts(&config, about) })
}

fn line(name: &str) -> Option<&'static Line> {
    PROTOCOLS.iter().find(|line| line.name == name)
}

/// The protocol with this name, if it exists and is loaded; see [`needs`](crate::input::needs).
pub(crate) fn find(name: &str) -> Option<&'static Registered> {
    line(name)?.code.get().ok()
}

/// What the protocol with this name claims, loaded or not.
pub(crate) fn claims(name: &str) -> Option<&'static Claims> {
    CLAIMS.get(names().position(|other| other == name)?)
}

/// The [requirements](Claims::requirements) of the protocol with this name, and its [`Claims::first_params`].
pub(crate) fn requirements(name: &str) -> Option<(&'static [claims::Requirement], Option<usize>)> {
    REQUIREMENTS.get(names().position(|other| other == name)?).copied()
}

/// The names of all protocols, loaded or not.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    PROTOCOLS.iter().map(|line| line.name)
}

/// The lazily loaded part that contains this protocol's code.
pub(crate) fn part(name: &str) -> Option<&'static dyn AnyPart> {
    Some(line(name)?.code)
}

/// The description of a scenario's protocol, given the scenario's parameters.
pub(crate) fn about_in(scenario: &Scenario) -> Option<&'static About> {
    Some(description_in(scenario)?.about)
}

/// The same with its facts.
pub(crate) fn description_in(scenario: &Scenario) -> Option<Description> {
    let protocol = find(&scenario.protocol)?;
    let mut settings = (protocol.about)().settings(&scenario.params, &scenario.flaws).ok()?;
    settings.extend(scenario.extension.clone());
    (protocol.about_with)(&settings, scenario.topology()).ok()
}

/// The description of the protocol with this name, in the reader's language.
pub fn about(name: &str) -> Option<&'static About> {
    find(name).map(|protocol| (protocol.about)().spoken())
}

/// The behaviour version of the protocol with this name.
pub fn behaviour(name: &str) -> Option<u32> {
    line(name).map(|line| line.behaviour)
}

/// All protocols, in the order in which the page offers them.
pub fn protocols() -> impl Iterator<Item = &'static About> {
    names().filter_map(about)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_has_the_name_that_its_protocol_gives_itself() {
        assert!(names().eq(protocols().map(|about| about.name)));
    }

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
