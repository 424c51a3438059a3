//! The protocol's `Describe` implementation. It delegates to separate modules.

use std::collections::BTreeSet;

use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Images, MessageView, NodeView, Paper, Question,
    Replicas, Settings, SideView, Subject, Window,
};
use netsplit_sim::id::{NodeId, OrderName, Topology};
use netsplit_sim::note::Note;
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::run::Run;
use netsplit_sim::world::World;

use super::about::{self, ABOUT, AS_CASSANDRA, WITH_SIBLINGS, WITH_TIMESTAMPS};
use super::client::Client;
use super::object::Reconciliation;
use super::server::Server;
use super::variant::{DeployedQuorums, Variant};
use super::{QuorumReplication, order_ends, questions, views};
use crate::quorum::ServerSet;

/// The orphan rule forbids one implementation for every [`Variant`].
macro_rules! describe {
    ($variant:ty) => {
        impl Describe for $variant {
            fn about() -> &'static About {
                &ABOUT
            }

            fn papers() -> &'static [Paper] {
                crate::papers::QUORUM_REPLICATION
            }

            fn most_requests() -> Option<u32> {
                None
            }

            fn configure(settings: &Settings, topology: Topology) -> Result<Self::Config, BadSetting> {
                Self::parameters(settings, topology)
            }

            fn server(
                config: &Self::Config,
                id: NodeId,
                server: Option<&Server>,
                disk: Images<'_, Self>,
                _window: Window,
            ) -> NodeView {
                views::server::view(Self::config(config), Self::options(config), id, server, disk.live)
            }

            fn server_facts(
                config: &Self::Config,
                _id: NodeId,
                server: Option<&Server>,
                disk: &Self::Disk,
                view: &NodeView,
            ) -> ServerFacts {
                let kept = server.map(|server| views::server::kept(Self::config(config), server, disk));
                ServerFacts {
                    only_value: kept.and_then(views::server::only_value),
                    has_evident_role: view.role == super::about::role::REPLICA,
                    ..ServerFacts::default()
                }
            }

            fn role(_config: &Self::Config, server: Option<&Server>) -> u16 {
                views::server::role(server)
            }

            fn client(config: &Self::Config, _id: NodeId, client: &Client) -> NodeView {
                views::client::view(Self::options(config), client)
            }

            fn message(message: &Self::Message) -> MessageView {
                views::message::view(&message.clone().into())
            }

            fn about_of(config: &Self::Config) -> &'static About {
                match Self::config(config).reconciliation {
                    _ if Self::options(config).is_cassandra() => &AS_CASSANDRA,
                    Reconciliation::LastWriterWins if Self::DELETES => &WITH_TIMESTAMPS,
                    _ => &WITH_SIBLINGS,
                }
            }

            fn facts(config: &Self::Config, _about: &About) -> Facts {
                let has_timestamps = Self::config(config).reconciliation == Reconciliation::LastWriterWins;
                let has_deletes = Self::options(config).is_cassandra() || Self::DELETES && has_timestamps;
                about::facts().with_deletes(has_deletes)
            }

            fn side(config: &Self::Config, _topology: Topology, side: &BTreeSet<NodeId>) -> SideView {
                let config = Self::config(config);
                views::cluster::side_by_counts(config, ServerSet::first(config.members), side).into()
            }

            fn side_facts(world: &World<Self>, side: &BTreeSet<NodeId>) -> SideFacts {
                views::cluster::side(world, side)
            }

            fn replicas(world: &World<Self>) -> Replicas {
                views::cluster::replicas(world)
            }

            fn follow_order(world: &World<Self>, order: &GivenOrder, _: &[Note]) -> OrderState {
                order_ends::follow(world, order)
            }

            fn order_text(subject: NodeId, order: OrderName) -> Option<String> {
                views::cluster::order_text(subject, order)
            }

            fn questions(world: &World<Self>, run: &dyn Run, about: Subject) -> Vec<Question> {
                questions::questions(world, run, about)
            }

            fn answer(world: &World<Self>, run: &dyn Run, ask: Ask) -> Answer {
                questions::answer(world, run, ask)
            }
        }
    };
}

describe!(QuorumReplication);
describe!(DeployedQuorums);
