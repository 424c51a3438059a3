//! Which protocols there are: one line each. To add one, add its line.

use std::borrow::Cow;

use netsplit_checkers::model::Model;
use netsplit_parts::{AnyPart, Part};
use netsplit_protocols::{gossip, multi_paxos, pbft, quorum_replication, raft, register, script};
use netsplit_sim::describe::{About, BadSetting, Describe, Settings};
use netsplit_sim::execution::Refused;
use netsplit_sim::id::Topology;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;

use crate::document::Scenario;

/// Makes [`PROTOCOLS`] of lines that say: whether a release of the page loads the protocol on demand; its module and type;
/// its name; the version of its behaviour; what it stores; and, if it is a text, how that is read.
macro_rules! protocols {
    ($($loading:ident $module:ident::$protocol:ident, $name:expr, $behaviour:expr, $model:expr $(, $texts:expr)?;)*) => {
        /// In the order in which a page offers them.
        static PROTOCOLS: &[Line] = &[$({
            static CODE: Part<Registered> = netsplit_parts::$loading!(
                $module: Registered = Registered::of::<$module::$protocol>($module::boot, $model) $(.with_texts($texts))?
            );
            Line { name: $name, behaviour: $behaviour, code: &CODE }
        }),*];

        /// How a run of this protocol boots with nobody checking its properties. That is the whole simulator once more for
        /// each protocol; inlined, it is compiled only into a program that calls this.
        #[cfg(not(target_arch = "wasm32"))]
        #[inline]
        pub(crate) fn boot_unwatched(protocol: &Registered) -> Boot {
            $(if (protocol.about)().name == $name {
                return netsplit_sim::execution::boot::<$module::$protocol, ()>;
            })*
            protocol.boot
        }
    };
}

// A link's protocol is known only once the main module has unpacked it, so each lazy one costs a round trip.
protocols! {
    eager raft::Raft, "raft", 2, |_| Model::CasRegister;
    lazy multi_paxos::MultiPaxos, "multi-paxos", 1, |_| Model::CasRegister;
    lazy register::Register, "register", 2, of_register;
    lazy quorum_replication::QuorumReplication, "quorum-replication", 2, of_quorums;
    lazy pbft::Pbft, "pbft", 1, |_| Model::CasRegister;
    lazy gossip::Gossip, "gossip", 1, |_| Model::Register;
    lazy script::Scripted, script::NAME, 1, of_script, Texts { text_of: script::text_of, model_of: script::model_of };
}

/// What is known of a protocol before its code is loaded.
struct Line {
    name: &'static str,
    /// Raised when a change moves the digest of any of its runs.
    behaviour: u32,
    code: &'static Part<Registered>,
}

/// A protocol with everything that is needed to run it.
pub(crate) struct Registered {
    /// What it tells of itself.
    pub(crate) about: fn() -> &'static About,
    /// What it tells of itself with these settings, if they make sense together in a run of this size.
    pub(crate) about_with: fn(&Settings, Topology) -> Result<&'static About, BadSetting>,
    /// What it stores under a key, as its clients' histories are judged.
    pub(crate) model: fn(&Settings) -> Model,
    /// Boots a run.
    pub(crate) boot: Boot,
    /// For a protocol that is a text.
    pub(crate) texts: Option<Texts>,
}

/// Reads texts of protocols. Called directly, these would bring the classics and the interpreter into their caller's part.
#[derive(Clone, Copy)]
pub(crate) struct Texts {
    /// The text that a value of the parameter stands for.
    pub(crate) text_of: fn(&str) -> Cow<'_, str>,
    /// The name of what a text stores for its clients, if it answers any.
    pub(crate) model_of: fn(&str) -> Option<&'static str>,
}

impl Registered {
    const fn of<P: Describe>(boot: Boot, model: fn(&Settings) -> Model) -> Self {
        Self { about: P::about, about_with: about_with::<P>, model, boot, texts: None }
    }

    const fn with_texts(self, texts: Texts) -> Self {
        Self { texts: Some(texts), ..self }
    }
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

fn line(name: &str) -> Option<&'static Line> {
    PROTOCOLS.iter().find(|line| line.name == name)
}

/// The protocol of this name, if there is one and it is loaded: see [`needs`](crate::needs).
pub(crate) fn find(name: &str) -> Option<&'static Registered> {
    line(name)?.code.get().ok()
}

/// The names of all protocols, loaded or not.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    PROTOCOLS.iter().map(|line| line.name)
}

/// The part with the code of the protocol of this name.
pub(crate) fn part(name: &str) -> Option<&'static dyn AnyPart> {
    Some(line(name)?.code)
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
    line(name).map(|line| line.behaviour)
}

/// All protocols, in the order in which a page offers them.
pub fn protocols() -> impl Iterator<Item = &'static About> {
    names().filter_map(about)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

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
