//! A real cluster behind a database. Each shard runs another protocol's servers, unchanged, and each caller runs
//! that protocol's clients, as a driver does. This file translates their addresses, timers and outcomes.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::context::guest::{Contains, Guest};
use netsplit_sim::context::{ClientContext, Effects, ServerContext};
use netsplit_sim::describe::{BadSetting, Describe, Images, NodeView, ParamValue, Window};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Outcome, Value};
use netsplit_sim::id::{NodeId, ProcessId, TimerName, Topology};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol::{Client, Server};
use netsplit_sim::setup::Configs;

use super::about::{ELECTED, role};
use super::agenda::{Task, Ticket};
use super::config::{Config, Wiring};
use super::disk::Disk;
use super::instance::Instance;
use super::message::{Message, Request, Status};
use super::{Context, Services, purpose};
use crate::quorum_replication::QuorumReplication;
use crate::raft::{self, Raft};

/// The clients that one caller may run. Their addresses must stay below those of the kernel's users.
const CLIENTS: u16 = 160;

/// A protocol that can run behind a database.
pub(super) trait Hosted: Describe {
    /// Whether its clients need to be given a server, because they do not look for another one by themselves.
    const NEEDS_SERVER: bool;
    /// Its parameters that differ from the defaults in a cluster of this size.
    fn params(replicas: u64) -> Vec<(&'static str, ParamValue)>;
    /// The map's role for a server that has this one in its cluster.
    fn role_in_map(own: u16) -> u16;
    fn configs(wiring: &Wiring) -> Option<&Configs<Self>>;
    fn guests(instance: &mut Instance) -> &mut Guests<Self::Server, Self::Client>;
    fn server_in(instance: &Instance) -> Option<&Self::Server>;
    fn message_with(envelope: Rc<Envelope<Self::Message>>) -> Message;
    fn task(guest: NodeId, timer: TimerName) -> Task;
    /// Runs a server's handler. This is not generic, because [`Contains`] holds only for the two disks.
    fn as_server<R>(
        guest: &Guest<'_, Self>,
        ctx: &mut Context<'_>,
        handler: impl FnOnce(&mut ServerContext<'_, Self>) -> R,
    ) -> (R, Effects<Self>);
}

macro_rules! hosted {
    ($protocol:ident, $field:ident, $message:path, $task:path, needs_server: $needs:literal, $params:expr, $role:expr) => {
        impl Hosted for $protocol {
            const NEEDS_SERVER: bool = $needs;

            fn params(replicas: u64) -> Vec<(&'static str, ParamValue)> {
                $params(replicas)
            }

            fn role_in_map(own: u16) -> u16 {
                $role(own)
            }

            fn configs(wiring: &Wiring) -> Option<&Configs<Self>> {
                wiring.$field.as_ref()
            }

            fn guests(instance: &mut Instance) -> &mut Guests<Self::Server, Self::Client> {
                &mut instance.$field
            }

            fn server_in(instance: &Instance) -> Option<&Self::Server> {
                instance.$field.server.as_deref()
            }

            fn message_with(envelope: Rc<Envelope<Self::Message>>) -> Message {
                $message(envelope)
            }

            fn task(guest: NodeId, timer: TimerName) -> Task {
                $task(guest, timer)
            }

            fn as_server<R>(
                guest: &Guest<'_, Self>,
                ctx: &mut Context<'_>,
                handler: impl FnOnce(&mut ServerContext<'_, Self>) -> R,
            ) -> (R, Effects<Self>) {
                ctx.as_server(guest, handler)
            }
        }
    };
}

hosted!(Raft, raft, Message::Raft, Task::RaftTimer, needs_server: false, |_| Vec::new(), role_of_raft);
hosted!(QuorumReplication, quorum, Message::Quorum, Task::QuorumTimer, needs_server: true, majorities, |_| role::REPLICA);

fn role_of_raft(own: u16) -> u16 {
    match own {
        raft::role::LEADER => role::LEADER,
        raft::role::CANDIDATE | raft::role::PRE_CANDIDATE => role::CANDIDATE,
        _ => role::FOLLOWER,
    }
}

fn majorities(replicas: u64) -> Vec<(&'static str, ParamValue)> {
    let (all, majority) = (ParamValue::Number(replicas), ParamValue::Number(replicas / 2 + 1));
    // Callers write without reading first, so siblings would pile up.
    let reconciliation = ParamValue::Name("last_writer_wins".to_owned());
    vec![("n", all), ("r", majority.clone()), ("w", majority), ("reconciliation", reconciliation)]
}

/// The parameters of a cluster of this size.
pub(super) fn configs<Q: Hosted>(replicas: u16) -> Result<Configs<Q>, BadSetting> {
    let params = Q::params(replicas.into()).into_iter().map(|(name, value)| (name.to_owned(), value));
    let settings = Q::about().settings(&params.collect(), &Default::default())?;
    Ok(Configs::shared(Q::configure(&settings, Topology { servers: replicas, clients: 0 })?))
}

/// A guest's message, with addresses in the guest's numbering.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Envelope<M> {
    from: NodeId,
    to: NodeId,
    pub(super) message: M,
}

/// The participants of one protocol that an instance runs.
#[derive(Clone, Encode, Footprint)]
pub(super) struct Guests<S, C> {
    pub(super) server: Option<Box<S>>,
    connections: Vec<Connection<C>>,
    /// The connection of each attempt in flight.
    attempts: BTreeMap<u32, u16>,
    timers: BTreeMap<(NodeId, TimerName), Ticket>,
}

impl<S, C> Default for Guests<S, C> {
    fn default() -> Self {
        Self { server: None, connections: Vec::new(), attempts: BTreeMap::new(), timers: BTreeMap::new() }
    }
}

/// A client of one shard.
#[derive(Clone, Encode, Footprint)]
struct Connection<C> {
    client: C,
    /// The first server of that shard.
    shard: NodeId,
    /// Random, so that it is unique among all callers and across their crashes.
    process: u32,
    attempt: Option<u32>,
}

/// A participant of the shard to which the server `member` belongs.
fn guest<Q: Hosted>(me: NodeId, member: NodeId, config: &Config) -> Option<Guest<'_, Q>> {
    let part = config.part_of(member);
    let topology = Topology { servers: config.part(part).replicas, clients: 0 };
    Some(Guest { me, topology, configs: Q::configs(config.wiring(part))? })
}

fn client_address(host: NodeId, connection: u16) -> NodeId {
    NodeId::client(host.index() * CLIENTS + connection)
}

/// The view that a cluster's own protocol gives of one of its servers.
pub(super) fn view<Q: Hosted>(
    config: &Config,
    id: NodeId,
    server: Option<&Q::Server>,
    disk: Images<'_, Services>,
    window: Window,
) -> Option<NodeView>
where
    Disk: Contains<Q::Disk>,
{
    let config_of_guest = Q::configs(config.wiring(config.part_of(id)))?.everybody();
    let images = Images { live: disk.live.part(), durable: disk.durable.part() };
    Some(Q::server(config_of_guest, NodeId::server(config.shard_of(id).1), server, images, window))
}

impl Instance {
    pub(super) fn start_guest<Q: Hosted>(&mut self, ctx: &mut Context<'_>) {
        let Some(guest) = guest::<Q>(NodeId::server(ctx.config.shard_of(ctx.me).1), ctx.me, ctx.config)
        else {
            return;
        };
        let (server, effects) = Q::as_server(&guest, ctx, Q::Server::boot);
        Q::guests(self).server = Some(Box::new(server));
        self.after_server(&guest, effects, ctx);
    }

    pub(super) fn guest_durable<Q: Hosted>(&mut self, ctx: &mut Context<'_>) {
        self.with_server::<Q>(ctx, Q::Server::on_durable);
    }

    pub(super) fn guest_timer<Q: Hosted>(&mut self, guest: NodeId, timer: TimerName, ctx: &mut Context<'_>) {
        Q::guests(self).timers.remove(&(guest, timer));
        if guest.is_client() {
            self.with_client::<Q>(guest.index() % CLIENTS, ctx, |client, ctx| client.on_timer(timer, ctx));
        } else {
            self.with_server::<Q>(ctx, |server, ctx| server.on_timer(timer, ctx));
        }
    }

    pub(super) fn on_envelope<Q: Hosted>(
        &mut self,
        sender: NodeId,
        envelope: &Envelope<Q::Message>,
        ctx: &mut Context<'_>,
    ) {
        let (from, message) = (envelope.from, envelope.message.clone());
        if envelope.to.is_client() {
            let number = envelope.to.index() % CLIENTS;
            // This address may meanwhile belong to a client of another shard.
            let shard =
                Q::guests(self).connections.get(usize::from(number)).map(|connection| connection.shard);
            if shard == ctx.config.shard_of(sender).0.first().copied() {
                self.with_client::<Q>(number, ctx, |client, ctx| client.on_message(from, message, ctx));
            }
        } else {
            if from.is_client() {
                self.meter.receive();
            }
            self.with_server::<Q>(ctx, |server, ctx| server.on_message(from, message, ctx));
        }
    }

    /// Sends an attempt to the shard of the server `to`. If all clients are busy, the attempt times out.
    pub(super) fn ask_cluster<Q: Hosted>(
        &mut self,
        edge: u8,
        to: NodeId,
        request: &Request,
        ctx: &mut Context<'_>,
    ) {
        let members = ctx.config.shard_of(to).0;
        let is_idle = |connection: &Connection<Q::Client>| {
            connection.shard == members[0] && connection.attempt.is_none()
        };
        let idle = Q::guests(self).connections.iter().position(is_idle);
        let Some(number) = idle.or_else(|| self.connect::<Q>(members[0], ctx)) else { return };
        let guests = Q::guests(self);
        guests.connections[number].attempt = Some(request.attempt);
        guests.attempts.insert(request.attempt, number as u16);
        let via = Q::NEEDS_SERVER.then(|| {
            let mut server = members[ctx.draw(purpose::ROUTE).below(members.len() as u64) as usize];
            if self.target(edge, ctx.config).1.discovery {
                server = self.unless_ejected(edge, server, members, ctx);
            }
            NodeId::server(ctx.config.shard_of(server).1)
        });
        self.with_client::<Q>(number as u16, ctx, |client, ctx| {
            client.on_request(request.operation, via, ctx);
        });
    }

    /// Starts a client. At the limit it replaces an idle one, so that one shard's backlog does not keep them all.
    fn connect<Q: Hosted>(&mut self, shard: NodeId, ctx: &mut Context<'_>) -> Option<usize> {
        let connections = &Q::guests(self).connections;
        let number = if connections.len() < usize::from(CLIENTS) {
            connections.len()
        } else {
            connections.iter().position(|connection| connection.attempt.is_none())?
        };
        let guest = guest::<Q>(client_address(ctx.me, number as u16), shard, ctx.config)?;
        let process = ctx.draw(purpose::IDENTITY).next_u64() as u32;
        let (client, effects) =
            ctx.as_client(&guest, ProcessId(process), |ctx| Q::Client::boot(NodeId::server(0), ctx));
        let connection = Connection { client, shard, process, attempt: None };
        let connections = &mut Q::guests(self).connections;
        if number < connections.len() {
            connections[number] = connection;
        } else {
            connections.push(connection);
        }
        self.carry_out(guest.me, shard, effects, ctx);
        Some(number)
    }

    /// Raft's `client_moves_on`, for a client that is still working on an attempt which has ended.
    pub(super) fn move_on(&mut self, attempt: u32, config: &Config) {
        let Some(number) = self.raft.attempts.get(&attempt) else { return };
        let connection = &mut self.raft.connections[usize::from(*number)];
        let part = config.part(config.part_of(connection.shard));
        if part.client_moves_on {
            connection.client.move_on(part.replicas);
        }
    }

    /// Makes the client give up that works on an attempt which has ended. The call's timeout replaces its own.
    pub(super) fn abandon<Q: Hosted>(&mut self, attempt: u32, ctx: &mut Context<'_>) {
        if let (Some(number), Some(timer)) =
            (Q::guests(self).attempts.get(&attempt).copied(), Q::Client::timeout_timer())
        {
            self.with_client::<Q>(number, ctx, |client, ctx| client.on_timer(timer, ctx));
        }
    }

    fn with_server<Q: Hosted>(
        &mut self,
        ctx: &mut Context<'_>,
        handler: impl FnOnce(&mut Q::Server, &mut ServerContext<'_, Q>),
    ) {
        let Some(server) = &mut Q::guests(self).server else { return };
        let Some(guest) = guest::<Q>(NodeId::server(ctx.config.shard_of(ctx.me).1), ctx.me, ctx.config)
        else {
            return;
        };
        let ((), effects) = Q::as_server(&guest, ctx, |ctx| handler(server, ctx));
        self.after_server(&guest, effects, ctx);
    }

    fn after_server<Q: Hosted>(&mut self, guest: &Guest<'_, Q>, effects: Effects<Q>, ctx: &mut Context<'_>) {
        self.carry_out(guest.me, ctx.me, effects, ctx);
        let own_role = Q::role(guest.configs.everybody(), Q::guests(self).server.as_deref());
        let role = Q::role_in_map(own_role);
        if std::mem::replace(&mut self.role, role) != role && role == role::LEADER {
            ctx.note(Note::new(ELECTED, [node(ctx.me)]));
        }
    }

    fn with_client<Q: Hosted>(
        &mut self,
        number: u16,
        ctx: &mut Context<'_>,
        handler: impl FnOnce(&mut Q::Client, &mut ClientContext<'_, Q>),
    ) {
        let Some(connection) = Q::guests(self).connections.get_mut(usize::from(number)) else { return };
        let shard = connection.shard;
        let Some(guest) = guest::<Q>(client_address(ctx.me, number), shard, ctx.config) else { return };
        let ((), mut effects) =
            ctx.as_client(&guest, ProcessId(connection.process), |ctx| handler(&mut connection.client, ctx));
        let ended = effects.outcome.take().and_then(|outcome| Some((connection.attempt.take()?, outcome)));
        if matches!(ended, Some((_, Outcome::Info))) {
            // Its last command may still be applied, so the next one needs a session of its own.
            connection.process = ctx.draw(purpose::IDENTITY).next_u64() as u32;
        }
        effects.timers.retain(|(timer, _)| Some(*timer) != Q::Client::timeout_timer());
        self.carry_out(guest.me, shard, effects, ctx);
        if let Some((attempt, outcome)) = ended {
            Q::guests(self).attempts.remove(&attempt);
            self.end_attempt(attempt, Some(status(&outcome)), ctx);
        }
    }

    /// Sends the messages and sets the timers of a guest of the shard to which the server `member` belongs.
    fn carry_out<Q: Hosted>(
        &mut self,
        from: NodeId,
        member: NodeId,
        effects: Effects<Q>,
        ctx: &mut Context<'_>,
    ) {
        let members = ctx.config.shard_of(member).0;
        for send in effects.sends {
            let index = send.to.index();
            let host = if send.to.is_client() {
                NodeId::server(index / CLIENTS)
            } else {
                members[usize::from(index)]
            };
            let message = Q::message_with(Rc::new(Envelope { from, to: send.to, message: send.message }));
            if send.after_sync {
                ctx.send_after_sync(host, message);
            } else {
                ctx.send(host, message);
            }
        }
        for (timer, after) in effects.timers {
            let earlier = match after.map(|after| self.agenda.add(after, Q::task(from, timer))) {
                Some(ticket) => Q::guests(self).timers.insert((from, timer), ticket),
                None => Q::guests(self).timers.remove(&(from, timer)),
            };
            earlier.into_iter().for_each(|ticket| self.agenda.cancel(ticket));
        }
    }
}

fn status(outcome: &Outcome) -> Status {
    match outcome {
        Outcome::Ok(value) => Status::Done(*value),
        // With these parameters there is at most one.
        Outcome::Many(siblings) => {
            Status::Done(siblings.iter().max().map_or(Value::Absent, |order| Value::Number(*order)))
        }
        Outcome::Fail => Status::Refused,
        Outcome::Info => Status::Failed,
    }
}
