//! The `Describe` implementation for Multi-Paxos.

use std::collections::BTreeSet;

use netsplit_sim::copies::{Precedence, StoredCopy};
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::{BallotFacts, EntryKind, ServerFacts, SideFacts};
use netsplit_sim::describe::{
    About, Answer, Ask, BadSetting, Describe, Facts, Field, Images, LogCell, LogKind, LogMark, LogPanel,
    MessageView, NodeView, Panel, Paper, Question, Settings, SideView, Subject, Window,
};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::protocol::Message as _;
use netsplit_sim::run::Run;
use netsplit_sim::world::World;
use netsplit_words::{say, word};

use super::about::{ABOUT, role};
use super::config::Config;
use super::disk::{Command, Disk};
use super::message::Message;
use super::message::kind;
use super::server::{Role, Server};
use super::{Ballot, MultiPaxos, questions};
use crate::kit::client::Client;
use crate::kit::key_values;
use crate::kit::shown::{
    NO_OP_IN_A_CELL, briefly, counted_side, entry_in_a_diagram, entry_kind, field, fields_named,
    operation_in_a_cell, operation_label, servers_among, shown_operation,
};

impl Describe for MultiPaxos {
    fn about() -> &'static About {
        &ABOUT
    }

    fn facts(config: &Config, _about: &About) -> Facts {
        Facts::default()
            .with_leaders([role::LEADER])
            .with_candidates([role::PROPOSER])
            .with_log(LogKind::Slots)
            .with_precedence(Some(Precedence::Leader))
            .with_requests([kind::CLIENT_REQUEST])
            .with_evidence(super::evidence::EVIDENCE)
            .with_sequences(super::sequences::facts(config))
    }

    fn papers() -> &'static [Paper] {
        crate::papers::MULTI_PAXOS
    }

    fn fields_read(
        _: &World<Self>,
        run: &dyn Run,
        _property: u16,
        server: NodeId,
    ) -> Vec<(&'static str, String)> {
        fields_named(run, server, &["promised", "accepted", "chosen"])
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
        let mut panels = vec![Panel::Log(log(&disk, window))];
        panels.extend(server.map(|server| Panel::Table(key_values::panel(server.machine.values()))));
        NodeView {
            role: Self::role(config, server),
            badge: say!("ballot {promised}", promised = disk.live.promised),
            fields: fields(config, server, disk.live),
            panels,
        }
    }

    fn server_facts(
        config: &Config,
        id: NodeId,
        server: Option<&Server>,
        disk: &Self::Disk,
        view: &NodeView,
    ) -> ServerFacts {
        let ballots = BallotFacts {
            owner: (disk.promised != Ballot::NONE).then_some(disk.promised.proposer),
            accepted_in: view.by_index(|index| Some(ordinal(disk.accepted.get(&index)?.ballot))),
            awaited: server.map(|server| awaited(config, server)).unwrap_or_default(),
        };
        ServerFacts {
            round: Some(ordinal(disk.promised)),
            epoch: Some(disk.promised.round.into()),
            ballots: Some(Box::new(ballots)),
            operations: view.by_index(|index| Some(command_at(disk, index)?.as_ref()?.operation)),
            ..ServerFacts::of_log(id, view, |index| kind_at(disk, index))
        }
    }

    fn role(_config: &Config, server: Option<&Server>) -> u16 {
        match server.map(|server| &server.role) {
            None | Some(Role::Acceptor) => role::ACCEPTOR,
            Some(Role::Proposer(_)) => role::PROPOSER,
            Some(Role::Leader(_)) => role::LEADER,
        }
    }

    fn message_content(_config: &Config, message: &Message) -> Option<String> {
        let name = |command: &Command| entry_in_a_diagram(command.as_ref().map(|request| &request.operation));
        let (ballot, values) = match message {
            Message::Prepare { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Refused { promised: ballot, .. } => (ballot, Vec::new()),
            Message::Promise { ballot, chosen, accepted, .. } => {
                let accepted = accepted.iter().map(|(_, proposal)| &proposal.command);
                (ballot, chosen.iter().chain(accepted).map(name).collect())
            }
            Message::Accept { ballot, command, .. } => (ballot, vec![name(command)]),
            Message::Tell(_, chosen) => return Some(briefly(&Vec::from_iter(chosen.iter().map(name)))),
            _ => return None,
        };
        let ballot = format!("{}/{:#}", ballot.round, ballot.proposer);
        Some(if values.is_empty() { ballot } else { [&ballot, ": ", &briefly(&values)].concat() })
    }

    fn last_entry_in(message: &Message) -> Option<u64> {
        match message {
            Message::Accept { index, .. } => Some(*index),
            Message::Tell(known, chosen) => Some(known + chosen.len() as u64),
            _ => None,
        }
    }

    fn side(config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        side(config, topology, members).into()
    }

    fn side_facts(world: &World<Self>, members: &BTreeSet<NodeId>) -> SideFacts {
        side(world.config(), world.topology(), members)
    }

    fn client(_config: &Config, _id: NodeId, client: &Client) -> NodeView {
        client.view(role::CLIENT)
    }

    fn message(message: &Message) -> MessageView {
        MessageView { kind: message.kind(), title: title(message), fields: Vec::new() }
    }

    fn message_label(_: &Self::Config, message: &Message) -> MessageLabel {
        match message {
            Message::Promise { .. } => MessageLabel::Yes,
            Message::Refused { .. } => MessageLabel::No,
            Message::Accept { command: Some(request), .. } => operation_label(&request.operation),
            Message::Accepted { .. } => MessageLabel::Acknowledgement,
            Message::Heartbeat { .. } => MessageLabel::Background,
            Message::Client(message) => message.label(),
            _ => MessageLabel::Kind,
        }
    }

    fn copies(world: &World<Self>, server: NodeId, _keys: &[u32]) -> Vec<StoredCopy> {
        let disk = world.disk(server);
        let chosen = (1..=disk.chosen.last_index()).filter_map(|index| disk.chosen.get(index));
        let commands = chosen.chain(disk.accepted.values().map(|proposal| &proposal.command));
        let applied = |key| Some(world.server(server)?.machine.value(key));
        crate::kit::copies_in_log(
            std::iter::empty(),
            commands.flatten().map(|request| request.operation),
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

/// A number that orders ballots as the protocol does.
fn ordinal(ballot: Ballot) -> u64 {
    u64::from(ballot.round) << 16 | u64::from(ballot.proposer.raw())
}

/// The servers that have not acknowledged one of a leader's open proposals.
fn awaited(config: &Config, server: &Server) -> Vec<NodeId> {
    let Role::Leader(leadership) = &server.role else { return Vec::new() };
    let is_awaited =
        |id: &NodeId| leadership.under_way.values().any(|entry| !entry.accepted_by.contains(*id));
    (0..config.servers).map(NodeId::server).filter(is_awaited).collect()
}

/// §2.2: leading requires a quorum of promises, and choosing a value requires a quorum of acceptances.
fn side(config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideFacts {
    let count = servers_among(members);
    let (elects, chooses) = (count >= config.phase_1_quorum(), count >= config.phase_2_quorum());
    let ability = match (elects, chooses) {
        (true, true) => say!("can elect and choose"),
        (false, true) => say!("can only choose"),
        (true, false) => say!("can only elect"),
        (false, false) => say!("cannot elect or choose"),
    };
    counted_side(count, topology, ability, elects && chooses)
}

fn fields(config: &Config, server: Option<&Server>, disk: &Disk) -> Vec<Field> {
    let mut fields = vec![
        field(
            "promised",
            disk.promised,
            word!("It no longer accepts any ballot below this one; on disk, never decreases."),
        ),
        field(
            "chosen",
            disk.chosen.last_index(),
            word!("It knows the chosen value of every entry up to this one; on disk."),
        ),
        field(
            "accepted",
            disk.accepted.len(),
            word!("How many proposals it has accepted without knowing whether they are chosen; on disk."),
        ),
    ];
    let Some(server) = server else { return fields };
    let leader = server.leader.map_or_else(|| "–".to_owned(), |id| format!("{id:#}"));
    fields.push(field(
        "leader",
        leader,
        word!("The server it believes is the leader, to which it redirects clients."),
    ));
    match &server.role {
        Role::Acceptor => {}
        Role::Proposer(campaign) => {
            let (promises, needed) = (campaign.promises.count(), config.phase_1_quorum());
            let promises = say!("{promises}, needs {needed}", promises, needed);
            fields.push(field("promises", promises, word!("How many servers have promised its ballot.")));
        }
        Role::Leader(leadership) => {
            let under_way = leadership.under_way.len();
            fields.push(field(
                "under_way",
                under_way,
                word!("Entries that it has proposed but that are not yet chosen."),
            ));
        }
    }
    fields
}

/// The chosen entries, followed by the accepted ones, including any gaps.
fn log(disk: &Images<'_, MultiPaxos>, window: Window) -> LogPanel {
    let (live, durable) = (disk.live, disk.durable);
    let known = live.chosen.last_index();
    let last = live.accepted.keys().last().copied().unwrap_or(known);
    let cell = |index: u64| {
        let accepted = live.accepted.get(&index);
        let (command, ballot) = match live.chosen.get(index) {
            Some(command) => (command, Ballot::NONE),
            None => accepted.map(|proposal| (&proposal.command, proposal.ballot))?,
        };
        Some(LogCell {
            index,
            label: label(command),
            title: say!("entry {index}: {what}", index, what = shown(command)),
            epoch: ballot.round.into(),
            settled: index <= known,
            durable: index <= durable.chosen.last_index() || durable.accepted.get(&index) == accepted,
        })
    };
    LogPanel {
        entries: window.indices(last).filter_map(cell).collect(),
        last,
        settled: known,
        marks: vec![LogMark { label: say!("chosen").to_owned(), index: known }],
    }
}

fn command_at(disk: &Disk, index: u64) -> Option<&Command> {
    disk.chosen.get(index).or_else(|| Some(&disk.accepted.get(&index)?.command))
}

fn kind_at(disk: &Disk, index: u64) -> Option<EntryKind> {
    entry_kind(command_at(disk, index)?.as_ref().map(|request| &request.operation))
}

fn label(command: &Command) -> String {
    command
        .as_ref()
        .map_or_else(|| NO_OP_IN_A_CELL.to_owned(), |request| operation_in_a_cell(&request.operation))
}

fn shown(command: &Command) -> String {
    match command {
        Some(request) => shown_operation(&request.operation),
        None => say!("nothing").to_owned(),
    }
}

fn title(message: &Message) -> String {
    match message {
        Message::Prepare { ballot, .. } => say!("prepare ballot {ballot}", ballot),
        Message::Promise { ballot, chosen, accepted, .. } => say!(
            "promise for ballot {ballot}, with {chosen} chosen and {accepted} accepted entries",
            ballot,
            chosen = chosen.len(),
            accepted = accepted.len()
        ),
        Message::Accept { ballot, index, command, .. } => {
            say!("accept in ballot {ballot}: entry {index} is {what}", ballot, index, what = shown(command))
        }
        Message::Accepted { ballot, index } => {
            say!("accepted entry {index} in ballot {ballot}", index, ballot)
        }
        Message::Refused { ballot, promised } => {
            say!("refused ballot {ballot}: already promised {promised}", ballot, promised)
        }
        Message::Heartbeat { ballot, chosen } => {
            say!("heartbeat, ballot {ballot}: chosen up to entry {chosen}", ballot, chosen)
        }
        Message::Ask(known) => say!("what is chosen after entry {known}?", known),
        Message::Tell(known, chosen) => {
            say!("{count} chosen entries after entry {known}", count = chosen.len(), known)
        }
        Message::Client(message) => message.title(),
    }
}
