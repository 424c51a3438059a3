//! The protocol's `Describe` implementation. It delegates to separate modules.

use std::collections::BTreeSet;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::copies::StoredCopy;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts, StateDetail};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Images, MessageView, NodeView, Paper, Question,
    Replicas, Settings, SideView, Subject, Window,
};
use netsplit_sim::id::{NodeId, OrderName, Topology};
use netsplit_sim::note::Note;
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::run::Run;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::about::{self, ABOUT, AS_CASSANDRA, WITH_SIBLINGS, WITH_TIMESTAMPS};
use super::client::Client;
use super::config::Config;
use super::disk::Kept;
use super::message::Message;
use super::object::Reconciliation;
use super::server::Server;
use super::{QuorumReplication, order_ends, questions, views};
use crate::quorum::ServerSet;

impl Describe for QuorumReplication {
    fn about() -> &'static About {
        &ABOUT
    }

    fn papers() -> &'static [Paper] {
        crate::papers::QUORUM_REPLICATION
    }

    fn most_requests(_config: &Self::Config) -> Option<u32> {
        None
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Config::new(settings, topology)
    }

    fn server(
        config: &Config,
        id: NodeId,
        server: Option<&Server>,
        disk: Images<'_, Self>,
        _window: Window,
    ) -> NodeView {
        views::server::view(config, id, server, disk.live)
    }

    fn server_facts(
        config: &Config,
        _id: NodeId,
        server: Option<&Server>,
        disk: &Kept,
        view: &NodeView,
    ) -> ServerFacts {
        let kept = server.map(|server| views::server::kept(config, server, disk));
        let in_sequence = kept.filter(|_| netsplit_sim::describe::notation::is_authors());
        ServerFacts {
            only_value: kept.and_then(views::server::only_value),
            stage_badge: kept
                .filter(|it| it.store.keys() == 0 && it.hints.is_empty())
                .map(|_| say!("empty").to_owned()),
            has_evident_role: view.role == super::about::role::REPLICA,
            timestamps: in_sequence
                .filter(|_| config.reconciliation == Reconciliation::LastWriterWins)
                .map(views::server::timestamps)
                .unwrap_or_default(),
            details: in_sequence
                .into_iter()
                .flat_map(views::server::hint_names)
                .map(StateDetail::new)
                .collect(),
            ..ServerFacts::default()
        }
    }

    fn role(_config: &Config, server: Option<&Server>) -> u16 {
        views::server::role(server)
    }

    fn client(config: &Config, _id: NodeId, client: &Client) -> NodeView {
        views::client::view(config, client)
    }

    fn message(message: &Message) -> MessageView {
        views::message::view(message)
    }

    fn message_label(_: &Self::Config, message: &Message) -> MessageLabel {
        views::message::label(message)
    }

    fn message_content(_config: &Config, message: &Message) -> Option<String> {
        views::message::content(message)
    }

    fn message_timestamp(config: &Config, message: &Message) -> Option<LocalTime> {
        views::message::timestamp(message).filter(|_| config.reconciliation == Reconciliation::LastWriterWins)
    }

    fn about_of(config: &Config) -> &'static About {
        match config.reconciliation {
            _ if config.is_cassandra() => &AS_CASSANDRA,
            Reconciliation::LastWriterWins => &WITH_TIMESTAMPS,
            _ => &WITH_SIBLINGS,
        }
    }

    fn facts(config: &Config, _about: &About) -> Facts {
        let has_timestamps = config.reconciliation == Reconciliation::LastWriterWins;
        let has_deletes = config.is_cassandra() || has_timestamps;
        about::facts()
            .with_precedence(Some(config.reconciliation.precedence()))
            .with_deletes(has_deletes)
            .with_sequences(super::sequences::facts(config))
    }

    fn side(config: &Config, _topology: Topology, side: &BTreeSet<NodeId>) -> SideView {
        views::cluster::side_by_counts(config, ServerSet::first(config.members), side).into()
    }

    fn side_facts(world: &World<Self>, side: &BTreeSet<NodeId>) -> SideFacts {
        views::cluster::side(world, side)
    }

    fn replicas(world: &World<Self>) -> Replicas {
        views::cluster::replicas(world)
    }

    fn copies(world: &World<Self>, server: NodeId, keys: &[u32]) -> Vec<StoredCopy> {
        super::copies::copies(world, server, keys)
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
