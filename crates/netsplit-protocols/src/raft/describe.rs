//! Raft's implementation of `Describe`, which delegates each part to its own module.

use std::collections::BTreeSet;

use netsplit_sim::copies::StoredCopy;
use netsplit_sim::describe::display::MessageLabel;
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
use super::config::Config;
use super::disk::Disk;
use super::message::Message;
use super::observer::Observer;
use super::server::Server;
use super::{Raft, order_ends, questions, views};
use crate::kit::shown::fields_named;

impl Describe for Raft {
    fn about() -> &'static About {
        &ABOUT
    }

    fn about_of(config: &Config) -> &'static About {
        if config.empty_disk_stays_out { &TOLERATING_LOST_DISKS } else { &ABOUT }
    }

    fn facts(config: &Config, _about: &About) -> Facts {
        about::facts().with_sequences(super::sequences::facts(config))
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

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Config::new(settings, topology)
    }

    fn compacts(config: &Config) -> bool {
        config.snapshot_threshold > 0
    }

    fn server(
        config: &Config,
        id: NodeId,
        server: Option<&Server>,
        disk: Images<'_, Self>,
        window: Window,
    ) -> NodeView {
        views::server::view(config, config.initial_members(), id, server, disk, window)
    }

    fn server_facts(
        config: &Config,
        id: NodeId,
        server: Option<&Server>,
        disk: &Disk,
        view: &NodeView,
    ) -> ServerFacts {
        views::log::facts(id, config.initial_members(), server, disk, view)
    }

    fn role(_config: &Config, server: Option<&Server>) -> u16 {
        views::server::role(server)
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

    fn last_entry_in(message: &Message) -> Option<u64> {
        let Message::AppendEntries(append) = message else { return None };
        (!append.entries.is_empty()).then(|| append.last_new_index().0)
    }

    fn side(config: &Config, topology: Topology, side: &BTreeSet<NodeId>) -> SideView {
        views::cluster::side_under(config.initial_members(), topology, side).into()
    }

    fn side_facts(world: &World<Self>, side: &BTreeSet<NodeId>) -> SideFacts {
        views::cluster::side(Observer::of(world), side)
    }

    fn reached_limit(world: &World<Self>) -> Option<String> {
        questions::reached_limit(world)
    }

    fn membership(world: &World<Self>) -> Option<Membership> {
        Some(views::cluster::membership(Observer::of(world)))
    }

    fn follow_order(world: &World<Self>, order: &GivenOrder, notes: &[Note]) -> OrderState {
        order_ends::follow(world, order, notes)
    }

    fn order_text(subject: NodeId, order: OrderName) -> Option<String> {
        views::cluster::order_text(subject, order)
    }

    fn copies(world: &World<Self>, server: NodeId, _keys: &[u32]) -> Vec<StoredCopy> {
        world.disk(server).log.copies(|key| Some(world.server(server)?.state_machine.value(key)))
    }

    fn questions(world: &World<Self>, run: &dyn Run, about: Subject) -> Vec<Question> {
        questions::questions(&questions::Facts::of(world, run), about)
    }

    fn answer(world: &World<Self>, run: &dyn Run, ask: Ask) -> Answer {
        questions::answer(&questions::Facts::of(world, run), ask)
    }
}

/// The fields of a server's view that show what a property is about.
fn read_by(property: u16) -> &'static [&'static str] {
    match property {
        property::ELECTION_SAFETY | property::ONE_VOTE_PER_TERM => &["role", "voted_for"],
        property::TERMS_MONOTONE => &["current_term"],
        _ => &["role", "last_log_index", "last_log_term", "commit_index"],
    }
}
