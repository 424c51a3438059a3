//! What a real cluster has to do for a scenario. Whatever it cannot do is refused before it starts.

use std::collections::BTreeSet;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::presets;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::Function;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use crate::comparison::model;
use crate::comparison::outcome::{Request, sample_times};

const LONGEST: SimTime = SimTime::from_millis(120_000);
const MOST_REQUESTS: usize = 10_000;
const MOST_SERVERS: u16 = 7;
/// A link or a disk that is at least this fast is left as the machine has it.
const NEGLIGIBLE: Duration = Duration::from_millis(2);

pub(crate) struct Plan {
    pub scenario: Scenario,
    /// The model's requests, which are sent at the same times.
    pub(super) requests: Vec<Request>,
    pub(super) steps: Vec<(SimTime, Step)>,
    /// Of a message between members.
    pub(super) delay: Option<Duration>,
}

pub(super) enum Step {
    Sample,
    Kill { node: NodeId, loses_disk: bool },
    Restart(NodeId),
    Signal(NodeId, &'static str),
    Wall(WallId, BTreeSet<Link>),
    SlowDisk(NodeId, Option<Duration>),
    Order(NodeId, Order),
}

#[derive(Clone, Copy)]
pub(super) enum Order {
    Add { is_learner: bool },
    Promote,
    Remove,
    MakeLeader,
    HandOver,
}

impl Plan {
    pub(crate) fn new(record: RunRecord) -> Result<Self> {
        let scenario = record.scenario.clone();
        ensure!(
            scenario.until <= LONGEST && scenario.nodes <= MOST_SERVERS,
            "a real run has at most {MOST_SERVERS} servers and lasts at most {LONGEST}; set `nodes` and `until`"
        );
        let link = &scenario.network.link;
        let is_plain = scenario.rollouts.is_empty()
            && scenario.clocks.is_empty()
            && scenario.network.links.is_empty()
            && link.loss_ppm == 0
            && scenario.clients.iter().all(|it| !it.roaming);
        ensure!(is_plain, "a real run has no rollouts, clocks, single links, loss or roaming; remove them");
        let (observed, run) = model::observe(&record)?;
        let is_simple = |it: &Request| {
            matches!(it.operation.function, Function::Read | Function::Write) && !it.operation.is_delete()
        };
        ensure!(
            observed.requests.len() <= MOST_REQUESTS && observed.requests.iter().all(is_simple),
            "a real run has at most {MOST_REQUESTS} requests, all reads and writes"
        );

        let mut steps = Vec::from_iter(sample_times(&scenario).map(|at| (at, Step::Sample)));
        if let delay @ Some(_) = constant(&scenario.disk)? {
            steps.extend(scenario.topology().servers().map(|id| (SimTime::ZERO, Step::SlowDisk(id, delay))));
        }
        for entry in &run.fault_schedule()[..run.applied()] {
            steps.extend(step(&entry.what, &*run, &scenario)?.map(|step| (entry.at, step)));
        }
        steps.sort_by_key(|(at, _)| *at);
        let plan = Self { delay: constant(&link.delay)?, scenario, requests: observed.requests, steps };
        ensure!(
            plan.delay.is_none() || !plan.has_walls(),
            "a real run has a delay or walls, not both; set network.link.delay to a constant 200us"
        );
        Ok(plan)
    }

    /// What it needs and this machine does not have.
    pub(crate) fn lacks(&self, can_isolate: bool) -> Option<&'static str> {
        let has_slow_disk = self.steps.iter().any(|(_, step)| matches!(step, Step::SlowDisk(..)));
        if self.has_walls() && !can_isolate {
            Some("iproute2, and the right to make network namespaces")
        } else {
            (has_slow_disk && super::output(Command::new("strace").arg("true")).is_err()).then_some("strace")
        }
    }

    fn has_walls(&self) -> bool {
        self.steps.iter().any(|(_, step)| matches!(step, Step::Wall(_, cuts) if !cuts.is_empty()))
    }

    /// Whether the clients take all members in turn.
    pub(super) fn rotates(&self) -> bool {
        !self.has("client_routing", "leader")
    }

    pub(super) fn has(&self, param: &str, value: &str) -> bool {
        self.scenario.params.get(param) == Some(&presets::parse(value))
    }

    pub(super) fn number(&self, param: &str) -> u64 {
        if let Some(ParamValue::Number(number)) = self.scenario.params.get(param) { *number } else { 0 }
    }

    /// The parameters that etcd has flags for.
    pub(super) fn flags(&self) -> [String; 4] {
        [
            format!("--election-timeout={}", self.number("election_timeout_min") / 1_000_000),
            format!("--heartbeat-interval={}", self.number("heartbeat_interval") / 1_000_000),
            format!("--pre-vote={}", self.has("pre_vote", "true")),
            format!("--strict-reconfig-check={}", self.has("strict_reconfiguration", "true")),
        ]
    }
}

pub(super) fn home(scenario: &Scenario, client: NodeId) -> NodeId {
    scenario.clients[usize::from(client.index())].home.unwrap_or(NodeId::server(0))
}

fn constant(delay: &Delay) -> Result<Option<Duration>> {
    let Delay::Constant(time) = delay else {
        bail!(
            "a real run needs constant delays: set network.link.delay and disk, such as to {{\"constant\": \"200us\"}}"
        )
    };
    Ok(Some(Duration::from_nanos(time.0)).filter(|time| *time > NEGLIGIBLE))
}

fn step(what: &Intervention, run: &dyn Run, scenario: &Scenario) -> Result<Option<Step>> {
    Ok(Some(match *what {
        // Requests are planned already, and a real timer cannot be fired.
        Intervention::Request { via: None, .. } | Intervention::FireTimer(..) => return Ok(None),
        Intervention::Crash(node, kind) => Step::Kill { node, loses_disk: kind == CrashKind::LoseDisk },
        Intervention::Restart(node) => Step::Restart(node),
        Intervention::Pause(node) if !node.is_client() => Step::Signal(node, "STOP"),
        Intervention::Resume(node) if !node.is_client() => Step::Signal(node, "CONT"),
        Intervention::RemoveWall(id) => Step::Wall(id, BTreeSet::new()),
        Intervention::SetWall(id, ref cuts) => {
            ensure!(
                !presets::is_current(scenario),
                "a real client that rotates cannot be put behind a wall; set client_routing to leader"
            );
            for client in scenario.topology().clients() {
                let link = Link::new(client, home(scenario, client));
                ensure!(
                    !cuts.contains(&link) && !cuts.contains(&link.reversed()),
                    "a real client talks only to its home; put {client} on the side of {}",
                    link.to
                );
            }
            Step::Wall(
                id,
                cuts.iter().copied().filter(|it| !it.from.is_client() && !it.to.is_client()).collect(),
            )
        }
        Intervention::SetDisk(node, ref delay) => {
            Step::SlowDisk(node, constant(delay.as_ref().unwrap_or(&scenario.disk))?)
        }
        Intervention::Order(node, order) => Step::Order(
            node,
            match run.about().orders[usize::from(order.0)].name {
                "add learner" => Order::Add { is_learner: true },
                "add voter" => Order::Add { is_learner: false },
                "promote" => Order::Promote,
                "remove" => Order::Remove,
                "make leader" => Order::MakeLeader,
                "hand over" => Order::HandOver,
                other => bail!("etcd has no order “{other}”; remove it"),
            },
        ),
        _ => bail!(
            "a real run takes only crashes, pauses, walls, slow disks, orders and requests; remove {what:?}"
        ),
    }))
}
