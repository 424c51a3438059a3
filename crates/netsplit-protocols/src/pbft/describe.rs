//! The `Describe` implementation for PBFT. It delegates to separate modules.

use std::collections::BTreeSet;

use netsplit_sim::copies::{Precedence, StoredCopy};
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Images, LogKind, MessageView, NodeView, Paper, Question,
    Settings, SideView, Subject, Window,
};
use netsplit_sim::id::{Link, MessageId, NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::about::ABOUT;
use super::about::role;
use super::client::Client;
use super::config::{Behaviour, Config};
use super::disk::Entry;
use super::message::Message;
use super::message::kind;
use super::server::Server;
use super::{Pbft, liars, questions, views};
use crate::kit::shown::{counted_side, servers_among};

impl Describe for Pbft {
    fn about() -> &'static About {
        &ABOUT
    }

    fn facts(_config: &Config, _about: &About) -> Facts {
        Facts::default()
            .with_leaders([role::PRIMARY])
            .with_candidates([role::WAITING])
            .with_liars([role::LYING_PRIMARY, role::LIAR])
            .with_log(LogKind::Slots)
            .with_precedence(Some(Precedence::Leader))
            .with_phases()
            .with_requests([kind::REQUEST])
            .with_evidence(super::evidence::EVIDENCE)
    }

    fn papers() -> &'static [Paper] {
        crate::papers::PBFT
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Config::new(settings, topology)
    }

    fn server(
        config: &Config,
        _id: NodeId,
        server: Option<&Server>,
        disk: Images<'_, Self>,
        window: Window,
    ) -> NodeView {
        views::server::view(config, server, disk, window)
    }

    fn server_facts(
        _: &Config,
        id: NodeId,
        _: Option<&Server>,
        disk: &Self::Disk,
        view: &NodeView,
    ) -> ServerFacts {
        let log = ServerFacts::of_log(id, view, |number| views::log::kind_at(disk, number));
        let operations = view.by_index(|number| views::log::operation_at(disk, number));
        ServerFacts { round: Some(disk.view.0), epoch: Some(disk.view.0), operations, ..log }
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

    fn client(config: &Config, _id: NodeId, client: &Client) -> NodeView {
        views::client::view(config, client)
    }

    fn message(message: &Message) -> MessageView {
        views::message::view(message)
    }

    fn message_label(_: &Self::Config, message: &Message) -> MessageLabel {
        views::message::label(message)
    }

    fn message_content(_: &Self::Config, message: &Message) -> Option<String> {
        views::message::content(message)
    }

    fn is_lie(world: &World<Self>, id: MessageId) -> bool {
        let Link { from, to } = id.link;
        let behaviour = if from.is_client() { Behaviour::Honest } else { world.config_of(from).behaviour };
        // Finding a message takes a search, and this is asked for every message in every frame.
        behaviour != Behaviour::Honest
            && world.message(id).is_some_and(|message| liars::is_lie(behaviour, to, message))
    }

    fn copies(world: &World<Self>, server: NodeId, _keys: &[u32]) -> Vec<StoredCopy> {
        let disk = world.disk(server);
        let requests = disk.log.values().flat_map(Entry::requests);
        let applied = |key| Some(world.server(server)?.state.value(key));
        crate::kit::copies_in_log(
            disk.checkpoint.state.values(),
            requests.map(|request| request.operation),
            applied,
        )
    }

    fn questions(world: &World<Self>, run: &dyn Run, about: Subject) -> Vec<Question> {
        questions::questions(world, run, about)
    }

    fn answer(world: &World<Self>, run: &dyn Run, ask: Ask) -> Answer {
        questions::answer(world, run, ask)
    }
}

/// §4: any agreement needs a quorum. Liars are counted, because the other servers cannot identify them.
fn side(config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideFacts {
    let count = servers_among(members);
    let able = count >= config.quorum();
    counted_side(count, topology, if able { say!("can agree") } else { say!("cannot agree") }, able)
}
