//! How a map's instances and messages are shown.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_map::{Kind, Part};
use netsplit_sim::describe::graph::MapDescription;
use netsplit_sim::describe::state_facts::ServerFacts;
use netsplit_sim::describe::{
    About, BadSetting, Describe, Facts, Field, Images, MessageView, NodeView, Settings, SideView, Window,
    shown_value,
};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::limits::LOGGED_REQUESTS;
use netsplit_sim::protocol::Message as _;
use netsplit_words::{say, word};

use super::about::{ABOUT, WITH_FRESH_READS, kind, role};
use super::breaker::State;
use super::config::Config;
use super::disk::Disk;
use super::instance::Instance;
use super::message::{Message, Status};
use super::user::User;
use super::{Services, cluster, graph, traces};
use crate::kit::shown::{field, shown_operation};
use crate::quorum_replication::QuorumReplication;
use crate::raft::Raft;

impl Describe for Services {
    fn about() -> &'static About {
        &WITH_FRESH_READS
    }

    fn about_of(config: &Config) -> &'static About {
        if config.expects_fresh_reads() { &WITH_FRESH_READS } else { &ABOUT }
    }

    fn facts(_config: &Config, _about: &About) -> Facts {
        Facts::default()
            .with_leaders([role::PRIMARY, role::LEADER])
            .with_candidates([role::CANDIDATE])
            .with_requests([kind::READ, kind::WRITE])
    }

    /// Raft keeps its whole log.
    fn most_requests(config: &Config) -> Option<u32> {
        config.wiring.iter().any(|wiring| wiring.raft.is_some()).then_some(LOGGED_REQUESTS)
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Config::new(settings, topology)
    }

    fn server(
        config: &Config,
        id: NodeId,
        up: Option<&Instance>,
        disk: Images<'_, Self>,
        window: Window,
    ) -> NodeView {
        let raft = up.and_then(|up| up.raft.server.as_deref());
        let quorum = up.and_then(|up| up.quorum.server.as_deref());
        let guest = cluster::view::<Raft>(config, id, raft, disk, window)
            .or_else(|| cluster::view::<QuorumReplication>(config, id, quorum, disk, window));
        let own = || NodeView {
            fields: up.map(|up| fields(up, config, disk.live)).unwrap_or_default(),
            ..NodeView::default()
        };
        NodeView { role: Self::role(config, up), ..guest.unwrap_or_else(own) }
    }

    /// A map shows neither logs nor badges.
    fn server_facts(_: &Config, _: NodeId, _: Option<&Instance>, _: &Disk, _: &NodeView) -> ServerFacts {
        ServerFacts::default()
    }

    fn role(_config: &Config, server: Option<&Instance>) -> u16 {
        server.map_or(role::INSTANCE, |server| server.role)
    }

    fn client(_config: &Config, _id: NodeId, client: &User) -> NodeView {
        let badge = client.pending.map_or(String::new(), |pending| shown_operation(&pending.operation));
        NodeView { role: role::CLIENT, badge, ..NodeView::default() }
    }

    fn message(message: &Message) -> MessageView {
        let kind = message.kind();
        let title = match message {
            Message::Raft(envelope) => {
                return MessageView { kind, ..Raft::message(&envelope.message) };
            }
            Message::Quorum(envelope) => {
                return MessageView { kind, ..QuorumReplication::message(&envelope.message) };
            }
            Message::Request(request) => {
                say!(
                    "request {number}: {operation}",
                    number = request.trace,
                    operation = shown_operation(&request.operation)
                )
            }
            Message::Reply { trace, status, .. } => {
                let result = match status {
                    Status::Done(value) => shown_value(*value),
                    Status::Miss => say!("not in the cache").to_owned(),
                    Status::Refused => say!("refused").to_owned(),
                    Status::Failed => say!("failed").to_owned(),
                    Status::Redirect(_) => say!("not the primary").to_owned(),
                };
                say!("answer to request {number}: {result}", number = trace, result)
            }
            _ => ABOUT.spoken().messages[usize::from(kind)].name.to_owned(),
        };
        MessageView { kind, title, fields: Vec::new() }
    }

    fn side(config: &Config, _topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        let here = |nodes: &[NodeId]| nodes.iter().filter(|id| members.contains(id)).count();
        let clusters = (0..).zip(&config.map.parts).filter(|(_, part)| part.is_cluster());
        let shards = clusters
            .flat_map(|(at, part)| (0..part.shards).map(move |shard| (part, config.shard(at, shard))));
        let split = shards
            .map(|(part, shard)| (&part.name, here(shard), shard.len()))
            .find(|(_, here, all)| (1..*all).contains(here));
        match split {
            Some((name, here, all)) if 2 * here > all => {
                SideView { text: say!("{here} of {all} of {name}: a majority", here, all, name), able: true }
            }
            Some((name, here, all)) => SideView {
                text: say!("{here} of {all} of {name}: no majority", here, all, name),
                able: false,
            },
            None => {
                let here = members.iter().filter(|id| !id.is_client()).count();
                let all = config.map.topology().servers;
                SideView { text: say!("{here} of {all} instances", here, all), able: true }
            }
        }
    }

    fn map() -> Option<MapDescription<Self>> {
        Some(MapDescription {
            graph: |config| Rc::clone(&config.graph),
            activity: graph::activity,
            usage: |world, now| world.topology().servers().map(|id| graph::usage(world, now, id)).collect(),
            series: graph::series,
            traces: traces::traces,
            request_of,
        })
    }
}

fn request_of(message: &Message) -> Option<u32> {
    match message {
        Message::Request(request) => Some(request.trace),
        Message::Reply { trace, .. } => Some(*trace),
        _ => None,
    }
}

fn fields(instance: &Instance, config: &Config, disk: &Disk) -> Vec<Field> {
    let (settings, totals, (busy, queue)) =
        (instance.settings(config), instance.meter.totals, instance.meter.levels());
    let mut fields = vec![
        field("busy", busy, word!("The requests that it is serving.")),
        field("queue", queue, word!("The requests, jobs or events that wait.")),
        field("received", totals.received, word!("The requests that have arrived since it started.")),
        field("served", totals.served, word!("Those that it has answered.")),
        field(
            "refused",
            totals.refused,
            word!("Those that were turned away, here or further on, without any effect."),
        ),
        field("failed", totals.failed, word!("Those that ended with another error.")),
        field(
            "expired",
            totals.expired,
            word!("Those whose deadline passed before their work or a call began."),
        ),
        field("waited", totals.waited, word!("Those that found all workers busy.")),
        field("attempts", totals.attempts, word!("The attempts of its own calls.")),
        field("retries", totals.retries, word!("Those attempts that repeated a failed one.")),
    ];
    match settings.kind {
        Kind::Balancer | Kind::Gateway => fields.push(field(
            "running",
            instance.in_rotation(config),
            word!("The instances that get requests."),
        )),
        Kind::Cache | Kind::Cdn => fields.extend([
            field("hits", totals.hits, word!("The reads whose key it had.")),
            field("misses", totals.misses, word!("The reads whose key was missing or too old.")),
        ]),
        Kind::Queue | Kind::Topic => fields.extend([
            field("redelivered", totals.retries, word!("The jobs that became visible again.")),
            field("dead_letters", disk.dead_letters, word!("The jobs that it has given up on.")),
        ]),
        Kind::Log => fields.push(field("events", disk.events.len(), word!("The length of the log."))),
        Kind::View => fields.push(field(
            "applied",
            instance.view.table.applied,
            word!("The events that its table includes."),
        )),
        _ if settings.charges => {
            fields.push(field("charges", totals.charges, word!("How often it has charged a customer.")));
        }
        _ => {}
    }
    fields.extend(breaker(instance, settings));
    fields
}

/// The state of the circuit breaker that is furthest from closed, if it has any.
fn breaker(instance: &Instance, settings: &Part) -> Option<Field> {
    let with_breaker =
        settings.calls.iter().zip(&instance.calls.edges).filter(|(call, _)| call.breaker.is_some());
    let states =
        with_breaker.map(|(call, edge)| match edge.circuit.state(call.breaker, instance.agenda.now()) {
            State::Closed => (0, "closed"),
            State::HalfOpen(_) => (1, "half open"),
            State::Open(_) => (2, "open"),
        });
    Some(field(
        "breaker",
        states.max()?.1,
        word!("While it is open, calls fail at once. Half open, it lets probes through."),
    ))
}
