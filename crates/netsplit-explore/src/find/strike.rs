//! Turns a tactic into the interventions of one fault.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::registry::tolerance::FaultType;
use netsplit_sim::describe::graph::{Graph, MapRun};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::id::{Link, MessageId, NodeId, Topology, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::LinkGroup;
use netsplit_sim::random::Draw;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimDuration;

use super::action::{Action, Target};
use super::aim::{Aim, Fault};
use super::observe::leaders;
use super::operator;
use super::plan::{INSTANT, Plan};
use super::random::Choose;

/// What the faults of one run have to know about each other.
pub(super) struct Striker {
    walls: u32,
    requests: i64,
    crashed_for_good: BTreeSet<NodeId>,
    is_fifo: bool,
    /// The clients that can take a request without stalling their workload.
    clients: Vec<NodeId>,
}

/// The values that requests write start here, above those of the workloads, so that each is unique.
const FIRST_VALUE: i64 = 900_000;

impl Striker {
    pub(super) fn new(record: &RunRecord) -> Self {
        Self {
            walls: 0,
            requests: 0,
            crashed_for_good: BTreeSet::new(),
            clients: record.scenario.topology().clients().filter(|id| is_open_loop(record, *id)).collect(),
            is_fifo: record.scenario.network.link.fifo,
        }
    }

    /// The interventions of the plan's tactic at this index; none if it has nothing to act on.
    pub(super) fn strike(&mut self, tactic: usize, aim: &Aim<'_>, plan: &mut Plan) -> Fault {
        let (action, server) =
            (plan.tactics[tactic].action, aim.server(plan.tactics[tactic].target, &mut plan.draw));
        let draw = &mut plan.draw;
        match action {
            Action::Crash(kind) => self.crash(server, kind, &[], aim, plan),
            Action::CrashWhileSending if !aim.actor.is_client() => self.crash_while_sending(aim, plan),
            Action::CrashMany(kind) => aim
                .servers_with(server, draw)
                .into_iter()
                .flat_map(|id| self.crash(id, kind, &[], aim, plan))
                .collect(),
            Action::Bounce if plan.allowed.contains(&FaultType::Crash) && !aim.actor.is_client() => {
                let at_once =
                    Aim { start: aim.run.now(), end: (aim.run.now() + INSTANT).min(plan.to), ..*aim };
                self.crash(aim.actor, CrashKind::KeepWritten, &[], &at_once, plan)
            }
            Action::Pause if aim.run.status(server) == Status::Up => {
                aim.during(Intervention::Pause(server), Intervention::Resume(server))
            }
            Action::Wall => self.wall(server, aim, draw),
            Action::Isolate => {
                let links =
                    aim.run.topology().servers().filter(|id| *id != server).map(|id| Link::new(server, id));
                self.raise(links.flat_map(|link| [link, link.reversed()]).collect(), aim)
            }
            Action::Heal => {
                let is_stopped = aim.run.sent(aim.run.step()).iter().any(|sent| aim.run.is_cut(sent.id.link));
                Vec::from_iter(is_stopped.then_some((aim.end, Intervention::RemoveWall(WallId(self.walls)))))
            }
            Action::Drop => aim.on_messages(draw, |id| vec![Intervention::Drop(id)]),
            Action::Duplicate => {
                let is_late = !self.is_fifo && plan.allowed.contains(&FaultType::Reordering);
                let late = |id| is_late.then_some(Intervention::Retime(id, aim.end));
                aim.on_messages(draw, |id| {
                    [Intervention::Duplicate(id)].into_iter().chain(late(id)).collect()
                })
            }
            Action::HoldBack if !self.is_fifo => {
                aim.on_messages(draw, |id| vec![Intervention::Retime(id, aim.end)])
            }
            Action::SlowLinks => {
                let kind = aim.run.sent(aim.run.step()).first().filter(|_| !self.is_fifo && draw.one_in(2));
                let group =
                    kind.map_or(LinkGroup::Around([server].into()), |sent| LinkGroup::Kind(sent.kind));
                aim.slow(Some(group), aim.delay(draw))
            }
            Action::SlowNetwork => {
                let longest = plan.tactics[tactic].duration.0.div_ceil(1_000_000);
                let delay = Delay::Uniform {
                    min: SimDuration::from_millis(1),
                    max: SimDuration::from_millis(longest),
                };
                Aim { end: plan.to, ..*aim }.slow(None, delay)
            }
            Action::SlowDisk => aim.during(
                Intervention::SetDisk(server, Some(aim.delay(draw))),
                Intervention::SetDisk(server, None),
            ),
            Action::FireTimer => aim.fire_timer(server, draw),
            Action::FireTimers => {
                aim.servers_with(server, draw).into_iter().flat_map(|id| aim.fire_timer(id, draw)).collect()
            }
            Action::WrongClock if draw.one_in(2) => {
                let offset = aim.end.since(aim.start).0 as i64 * draw.pick([-1, 1]);
                vec![(aim.start, Intervention::ClockOffset(server, offset))]
            }
            Action::WrongClock => {
                let drift =
                    Intervention::ClockDrift(server, draw.pick([-400_000, -100_000, 100_000, 400_000]));
                aim.during(drift, Intervention::ClockDrift(server, 0))
            }
            Action::Order => operator::orders(aim, plan.tactics[tactic].key, draw),
            Action::InterruptedOrder => {
                let (orders, leader) =
                    (operator::orders(aim, plan.tactics[tactic].key, draw), aim.server(Target::Leader, draw));
                let start = (aim.start + draw.log_uniform(INSTANT, aim.end.since(aim.start))).min(aim.end);
                [orders, self.wall(leader, &Aim { start, ..*aim }, draw)].concat()
            }
            Action::OrderToNewLeader => match operator::to_new_leader(aim, plan.tactics[tactic].key, draw) {
                Some((orders, cuts)) => [self.raise(cuts, aim), orders].concat(),
                None => Vec::new(),
            },
            Action::LoseAnswers => match draw.any(&Vec::from_iter(aim.run.topology().clients())) {
                Some(client) => {
                    self.raise(aim.run.topology().servers().map(|id| Link::new(id, client)).collect(), aim)
                }
                None => Vec::new(),
            },
            Action::CrossCheck => self.cross_check(aim, draw).unwrap_or_default(),
            Action::Request => {
                let request = self.request(server, aim.run, draw);
                let rival = request.as_ref().and_then(|request| self.rival(request));
                request.into_iter().chain(rival).map(|what| (aim.start, what)).collect()
            }
            Action::CrashWhileSending | Action::Bounce | Action::Pause | Action::HoldBack => Vec::new(),
        }
    }

    fn wall(&mut self, server: NodeId, aim: &Aim<'_>, draw: &mut Draw) -> Fault {
        // The replicas of one group talk along no edge, so some walls stay unaimed.
        let graph = aim.run.map().map(MapRun::graph).filter(|_| !draw.one_in(4));
        let aimed = graph.and_then(|graph| cuts_of_edge(server, &graph, draw));
        self.raise(aimed.unwrap_or_else(|| cuts(server, aim.run.topology(), draw)), aim)
    }

    fn raise(&mut self, cuts: BTreeSet<Link>, aim: &Aim<'_>) -> Fault {
        self.walls += 1;
        let wall = WallId(self.walls);
        aim.during(Intervention::SetWall(wall, cuts), Intervention::RemoveWall(wall))
    }

    fn cross_check(&mut self, aim: &Aim<'_>, draw: &mut Draw) -> Option<Fault> {
        let mut leaders = Vec::from_iter(leaders(aim.run));
        leaders.sort_by_key(|id| aim.run.roles(*id).last().map(|(since, _)| *since));
        let ([older, .., newer], client) = (leaders.as_slice(), draw.any(&self.clients)?) else {
            return None;
        };
        self.requests += 1;
        let both = [(Operation::write(0, FIRST_VALUE + self.requests), *newer), (Operation::read(0), *older)];
        Some(
            both.map(|(operation, via)| {
                (aim.start, Intervention::Request { client, operation, via: Some(via) })
            })
            .into(),
        )
    }

    /// A crash, before which these messages do not leave.
    fn crash(
        &mut self,
        server: NodeId,
        kind: CrashKind,
        unsent: &[MessageId],
        aim: &Aim<'_>,
        plan: &mut Plan,
    ) -> Fault {
        let can_halt = self.crashed_for_good.len() < plan.most_crashed;
        let halts = can_halt && plan.allowed.contains(&FaultType::Halt) && plan.draw.one_in(2);
        let restarts = plan.allowed.contains(&FaultType::Restart) && !halts;
        if aim.run.status(server) == Status::Crashed || !(restarts || can_halt) {
            return Vec::new();
        }
        self.crashed_for_good.extend((!restarts).then_some(server));
        let mut fault = vec![(aim.start, Intervention::Crash(server, kind))];
        fault.extend(unsent.iter().map(|id| (aim.start, Intervention::Drop(*id))));
        fault.extend(restarts.then_some((aim.end, Intervention::Restart(server))));
        fault
    }

    fn crash_while_sending(&mut self, aim: &Aim<'_>, plan: &mut Plan) -> Fault {
        let (mut unsent, draw) = (aim.messages(), &mut plan.draw);
        if unsent.len() < 2 {
            return Vec::new();
        }
        // The hard case is that just one recipient hears the broadcast.
        let heard = if draw.one_in(2) { 1 } else { draw.below(unsent.len() as u64) };
        for _ in 0..heard {
            unsent.remove(draw.below(unsent.len() as u64) as usize);
        }
        self.crash(aim.actor, CrashKind::KeepWritten, &unsent, &Aim { start: aim.run.now(), ..*aim }, plan)
    }

    /// Another client's compare-and-set that expects the same value.
    fn rival(&mut self, request: &Intervention) -> Option<Intervention> {
        let &Intervention::Request { client, operation, via } = request else { return None };
        let other = *self.clients.iter().find(|id| **id != client && operation.function == Function::Cas)?;
        self.requests += 1;
        let operation = Operation::cas(operation.key, operation.expected, FIRST_VALUE + self.requests);
        Some(Intervention::Request { client: other, operation, via })
    }

    fn request(&mut self, server: NodeId, run: &dyn Run, draw: &mut Draw) -> Option<Intervention> {
        let client = draw.any(&self.clients)?;
        // Like an earlier operation, so that it suits the object and meets the others on their key.
        let earlier = draw.any(run.history()).map_or(Operation::read(0), |row| row.operation);
        let key = earlier.key;
        self.requests += 1;
        // No workload makes a compare-and-set. Like a real client's, it expects a value that was written, or none.
        let compares =
            code::is_script(run) && run.about().functions.contains(&Function::Cas) && draw.one_in(2);
        let operation = match earlier.function {
            _ if compares => {
                Operation::cas(key, draw.pick([earlier.value, earlier.expected]), FIRST_VALUE + self.requests)
            }
            _ if draw.one_in(3) => Operation::read(key),
            Function::Write if earlier.is_delete() => earlier,
            Function::Write | Function::Cas => Operation::write(key, FIRST_VALUE + self.requests),
            Function::Read | Function::Add | Function::Remove => earlier,
        };
        run.about().functions.contains(&operation.function).then_some(Intervention::Request {
            client,
            operation,
            via: Some(server),
        })
    }
}

/// A closed loop ends for good if its next operation has to queue behind an added request.
pub(super) fn is_open_loop(record: &RunRecord, client: NodeId) -> bool {
    !record.scenario.clients[usize::from(client.index())].workload.waits_for_answers()
}

/// The links between this server and one group that it calls or is called by, in one direction or both.
fn cuts_of_edge(server: NodeId, graph: &Graph, draw: &mut Draw) -> Option<BTreeSet<Link>> {
    let own = graph.groups.iter().position(|group| group.members.contains(&server))?;
    let ends = graph.edges.iter().flat_map(|edge| [(edge.from, edge.to), (edge.to, edge.from)]);
    let neighbors = Vec::from_iter(ends.filter(|(near, _)| *near == own).map(|(_, far)| far));
    let others = &graph.groups.get(draw.any(&neighbors)?)?.members;
    let (outwards, inwards) = draw.pick([(true, true), (true, false), (false, true)]);
    let both = |link: Link| [outwards.then_some(link), inwards.then_some(link.reversed())];
    Some(others.iter().flat_map(|other| both(Link::new(server, *other))).flatten().collect())
}

/// The links that a wall beside this server cuts. Usually it isolates the server from the other servers.
fn cuts(server: NodeId, topology: Topology, draw: &mut Draw) -> BTreeSet<Link> {
    let (takes_servers, divides_clients) = (draw.one_in(3), draw.one_in(3));
    let (mut inside, mut outside) = (vec![server], Vec::new());
    for id in topology.everyone().filter(|id| *id != server && (divides_clients || !id.is_client())) {
        let joins = (id.is_client() || takes_servers) && draw.one_in(3);
        if joins { inside.push(id) } else { outside.push(id) }
    }
    if draw.one_in(4) {
        // A partial partition: the remaining servers reach both sides.
        outside = Vec::from_iter(draw.any(&outside));
    }
    let (outwards, inwards) =
        draw.pick([(true, true), (true, true), (true, true), (true, false), (false, true)]);
    let pairs = inside.iter().flat_map(|from| outside.iter().map(|to| Link::new(*from, *to)));
    let links = pairs.filter(|link| !(link.from.is_client() && link.to.is_client()));
    links.flat_map(|link| [outwards.then_some(link), inwards.then_some(link.reversed())]).flatten().collect()
}
