//! The register's implementation of `Describe`, which delegates each part to its own module.

use std::collections::BTreeSet;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::copies::StoredCopy;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Images, MessageView, NodeView, Paper, Question,
    Replicas, Settings, SideView, Subject, Window,
};
use netsplit_sim::history::Function;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::about::ABOUT;
use super::about::role;
use super::client::Client;
use super::config::{Config, Design};
use super::message::Message;
use super::message::kind;
use super::server::Server;
use super::{Register, questions, views};
use crate::kit;
use crate::kit::shown::{counted_side, servers_among};

impl Describe for Register {
    fn about() -> &'static About {
        &ABOUT
    }

    /// A coordinator gathers a majority, as a candidate does.
    fn facts(config: &Config, _about: &About) -> Facts {
        Facts::default()
            .with_replicas()
            .with_precedence(config.kind.precedence())
            .with_leaders([role::PRIMARY])
            .with_candidates([role::COORDINATOR])
            .with_requests([kind::FORWARD, kind::CLIENT_REQUEST])
            .with_evidence(super::evidence::EVIDENCE)
            .with_sequences(super::sequences::facts(config))
    }

    fn supports(config: &Config, function: Function) -> bool {
        config.kind.supports(function)
    }

    fn papers() -> &'static [Paper] {
        crate::papers::REGISTER
    }

    fn most_requests(_config: &Self::Config) -> Option<u32> {
        None
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Config::new(settings, topology)
    }

    fn server(
        config: &Config,
        _id: NodeId,
        server: Option<&Server>,
        disk: Images<'_, Self>,
        _window: Window,
    ) -> NodeView {
        views::server::view(config, server, disk)
    }

    fn server_facts(
        config: &Config,
        _: NodeId,
        up: Option<&Server>,
        disk: &Self::Disk,
        view: &NodeView,
    ) -> ServerFacts {
        ServerFacts {
            has_evident_role: view.role == super::about::role::REPLICA,
            brief_badge: views::server::brief_badge(config, disk),
            only_value: up.and_then(|_| views::server::only_value(disk)),
            versions: views::server::versions(disk),
            tags: views::server::tags(disk),
            timestamps: views::server::timestamps(disk),
            ..ServerFacts::default()
        }
    }

    fn role(config: &Config, server: Option<&Server>) -> u16 {
        views::server::role(config, server)
    }

    fn side(config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        side(config, topology, members).into()
    }

    fn side_facts(world: &World<Self>, members: &BTreeSet<NodeId>) -> SideFacts {
        side(world.config(), world.topology(), members)
    }

    fn client(_config: &Config, _id: NodeId, client: &Client) -> NodeView {
        views::client::view(client)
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

    fn message_timestamp(_config: &Config, message: &Message) -> Option<LocalTime> {
        if let Message::Replicate(_, state) = message { views::server::timestamp(state) } else { None }
    }

    fn replicas(world: &World<Self>) -> Replicas {
        let kind = world.config().kind;
        let up = || world.topology().servers().filter(|id| world.server(*id).is_some());
        let keys = up().flat_map(|id| world.disk(id).store.keys().copied());
        kit::replicas(keys, |key| up().map(move |id| (id, world.disk(id).state(key, kind).numbers())))
    }

    fn copies(world: &World<Self>, server: NodeId, keys: &[u32]) -> Vec<StoredCopy> {
        let mut copies = Vec::new();
        for &key in keys {
            let state = world.disk(server).state(key, world.config().kind);
            copies.extend(kit::copies(key, &state.numbers(), state.rank()));
        }
        copies
    }

    fn questions(world: &World<Self>, run: &dyn Run, about: Subject) -> Vec<Question> {
        questions::questions(world, run, about)
    }

    fn answer(world: &World<Self>, run: &dyn Run, ask: Ask) -> Answer {
        questions::answer(world, run, ask)
    }
}

/// The designs differ precisely in what a side can do.
fn side(config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideFacts {
    let has_first = members.contains(&NodeId::server(0));
    let (count, servers) = (servers_among(members), u32::from(topology.servers));
    let (able, ability) = match config.design {
        Design::Cp if count >= config.majority() => (true, say!("can read and write")),
        Design::Cp => (false, say!("cannot read or write")),
        Design::Ap if count == servers => (true, say!("answer")),
        Design::Ap => (count > 0, say!("answer, may be stale")),
        Design::Ca if count == servers => (true, say!("can read and write")),
        Design::Ca if config.failover => (count > 0, say!("continue alone, with their own primary")),
        Design::Ca if has_first => (false, say!("the primary waits for all backups")),
        Design::Ca => (false, say!("cannot reach the primary")),
    };
    counted_side(count, topology, ability, able)
}
