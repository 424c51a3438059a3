//! Raft's implementation of `Describe`, which delegates each part to its own module.

use std::collections::BTreeSet;

use netsplit_sim::describe::membership::Membership;
use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Images, MessageView, NodeView, Paper, Question,
    Settings, SideView, Subject, Window,
};
use netsplit_sim::id::{NodeId, OrderName, Topology};
use netsplit_sim::note::Note;
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::run::Run;
use netsplit_sim::world::World;

use super::about::{self, ABOUT, TOLERATING_LOST_DISKS, property};
use super::client::Client;
use super::observer::Observer;
use super::server::Server;
use super::variant::{DeployedRaft, Raft, Variant};
use super::{order_ends, questions, views};
use crate::kit::shown::fields_named;

/// The orphan rule forbids one implementation for every [`Variant`].
macro_rules! describe {
    ($variant:ty) => {
        impl Describe for $variant {
            fn about() -> &'static About {
                &ABOUT
            }

            fn about_of(config: &Self::Config) -> &'static About {
                if Self::options(config).empty_disk_stays_out { &TOLERATING_LOST_DISKS } else { &ABOUT }
            }

            fn facts(_config: &Self::Config, _about: &About) -> Facts {
                about::facts()
            }

            fn papers() -> &'static [Paper] {
                crate::papers::RAFT
            }

            fn fields_read(
                _: &World<Self>,
                run: &dyn Run,
                property: u16,
                server: NodeId,
            ) -> Vec<(&'static str, String)> {
                fields_named(run, server, read_by(property))
            }

            fn configure(settings: &Settings, topology: Topology) -> Result<Self::Config, BadSetting> {
                Self::parameters(settings, topology)
            }

            fn compacts(config: &Self::Config) -> bool {
                Self::options(config).snapshot_threshold > 0
            }

            fn server(
                config: &Self::Config,
                id: NodeId,
                server: Option<&Server>,
                disk: Images<'_, Self>,
                window: Window,
            ) -> NodeView {
                let disk = Images { live: Self::disk(disk.live), durable: Self::disk(disk.durable) };
                views::server::view(
                    Self::config(config),
                    Self::initial_members(config),
                    id,
                    server,
                    disk,
                    window,
                )
            }

            fn server_facts(
                config: &Self::Config,
                id: NodeId,
                server: Option<&Server>,
                disk: &Self::Disk,
                view: &NodeView,
            ) -> ServerFacts {
                views::log::facts(id, Self::initial_members(config), server, Self::disk(disk), view)
            }

            fn role(_config: &Self::Config, server: Option<&Server>) -> u16 {
                views::server::role(server)
            }

            fn client(_config: &Self::Config, _id: NodeId, client: &Client) -> NodeView {
                views::client::view(client)
            }

            fn message(message: &Self::Message) -> MessageView {
                views::message::view(&message.clone().into())
            }

            fn side(config: &Self::Config, topology: Topology, side: &BTreeSet<NodeId>) -> SideView {
                views::cluster::side_under(Self::initial_members(config), topology, side).into()
            }

            fn side_facts(world: &World<Self>, side: &BTreeSet<NodeId>) -> SideFacts {
                views::cluster::side(Observer::of(world), side)
            }

            fn membership(world: &World<Self>) -> Option<Membership> {
                let options = Self::options(world.config());
                Self::TAKES_ORDERS.then(|| views::cluster::membership(Observer::of(world), options))
            }

            fn follow_order(world: &World<Self>, order: &GivenOrder, notes: &[Note]) -> OrderState {
                order_ends::follow(world, Self::options(world.config()), order, notes)
            }

            fn order_text(subject: NodeId, order: OrderName) -> Option<String> {
                views::cluster::order_text(subject, order)
            }

            fn questions(world: &World<Self>, run: &dyn Run, about: Subject) -> Vec<Question> {
                questions::questions(&questions::Facts::of(world, run), about)
            }

            fn answer(world: &World<Self>, run: &dyn Run, ask: Ask) -> Answer {
                questions::answer(&questions::Facts::of(world, run), ask)
            }
        }
    };
}

describe!(Raft);
describe!(DeployedRaft);

/// The fields of a server's view that show what a property is about.
fn read_by(property: u16) -> &'static [&'static str] {
    match property {
        property::ELECTION_SAFETY | property::ONE_VOTE_PER_TERM => &["role", "voted_for"],
        property::TERMS_MONOTONE => &["current_term"],
        _ => &["role", "last_log_index", "last_log_term", "commit_index"],
    }
}
