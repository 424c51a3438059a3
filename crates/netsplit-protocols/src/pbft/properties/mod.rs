//! The invariants checked after every event, for honest servers and clients. The state and messages of liars
//! are ignored.
//!
//! Facts about a sequence number are retained while an honest server may still process it, that is, while it
//! is above the lowest durable stable checkpoint of any honest server.

mod answers;
mod numbers;

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{Note, node};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::world::World;
use netsplit_words::say;

use super::Pbft;
use super::about::property;
use super::config::{Behaviour, Config};
use super::rules;
use super::types::View;
use crate::kit::findings::{Findings, Report};

use answers::Answers;
use numbers::Numbers;

/// Checks the properties of a PBFT run.
#[derive(Clone, Debug, Footprint)]
pub struct PbftProperties {
    /// The latest durable view of each server.
    views: Vec<View>,
    /// The requests prepared and committed for each sequence number.
    numbers: Numbers,
    /// The results that honest servers have produced.
    answers: Answers,
    findings: Findings,
}

impl Properties<Pbft> for PbftProperties {
    fn new(_config: &Config, topology: Topology) -> Self {
        Self {
            views: vec![View::default(); usize::from(topology.servers)],
            numbers: Numbers::default(),
            answers: Answers::default(),
            findings: Findings::default(),
        }
    }

    fn after_step(&mut self, world: &World<Pbft>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched else { return };
        let mut report = self.findings.report(found);
        if id.is_client() {
            self.answers.check_client(world, id, &mut report);
        } else if is_honest(world, id) {
            check_view(&mut self.views[usize::from(id.index())], world, id, &mut report);
            self.numbers.check(world, id, &mut report);
            self.answers.learn(world, id);
        }
    }

    fn check_status(&self, world: &World<Pbft>, property: u16) -> CheckStatus {
        let compares_servers = matches!(property, property::ONE_REQUEST | property::ONE_PREPARED);
        if compares_servers && honest(world).count() < 2 {
            return CheckStatus::NotChecked(say!("Fewer than two servers are honest.").to_owned());
        }
        self.findings.status(property)
    }
}

/// A server that has lost its disk may contradict what it said before, so it is one of the f faulty servers.
fn is_honest(world: &World<Pbft>, id: NodeId) -> bool {
    world.config_of(id).behaviour == Behaviour::Honest && !world.has_lost_disk(id)
}

/// Honest servers, in order.
fn honest(world: &World<Pbft>) -> impl Iterator<Item = NodeId> {
    world.topology().servers().filter(|id| is_honest(world, *id))
}

/// §4.4: the view on a server's disk never decreases.
fn check_view(latest: &mut View, world: &World<Pbft>, id: NodeId, report: &mut Report<'_>) {
    let now = world.durable(id).view;
    if now != *latest {
        report.tested(property::VIEWS_INCREASE);
    }
    if now < *latest {
        let note = Note::new(rules::VIEW_FELL, [node(id), latest.0, now.0]);
        report.violated(property::VIEWS_INCREASE, note);
    }
    *latest = now;
}
