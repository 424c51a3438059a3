//! A test harness for protocols: describe a cluster briefly, drive it with actions that are possible on a
//! real system, and inspect its state. Each protocol's tests add their own helpers.

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

use netsplit_sim::describe::{Describe, ParamValue};
use netsplit_sim::execution::{self, Execution};
use netsplit_sim::history::{Operation, Outcome, Value};
use netsplit_sim::id::{Link, NodeId, Step, TimerName, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkModel, UnderWay};
use netsplit_sim::property::Properties;
use netsplit_sim::run::{Progress, Run};
use netsplit_sim::setup::Setup;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, Workload};

/// A cluster's configuration before it starts. `W` checks its properties.
pub(crate) struct Plan<P, W> {
    pub(crate) setup: Setup,
    params: BTreeMap<String, ParamValue>,
    flaws: BTreeSet<String>,
    own: Vec<(NodeId, BTreeMap<String, ParamValue>)>,
    of: PhantomData<(P, W)>,
}

/// A running cluster.
pub(crate) struct Lab<P: Describe, W: Properties<P>> {
    pub(crate) run: Execution<P, W>,
}

/// The `number`-th server, counted from one as in all user-facing text.
pub(crate) fn n(number: u16) -> NodeId {
    NodeId::server(number - 1)
}

/// The first client.
pub(crate) const C1: NodeId = NodeId::client(0);
/// The second client.
pub(crate) const C2: NodeId = NodeId::client(1);

/// A duration in milliseconds.
pub(crate) fn ms(millis: u64) -> SimDuration {
    SimDuration::from_millis(millis)
}

/// A successful outcome with one number.
pub(crate) fn ok(number: i64) -> Option<Outcome> {
    Some(Outcome::Ok(Value::Number(number)))
}

/// A successful outcome with several numbers.
pub(crate) fn many(numbers: &[i64]) -> Option<Outcome> {
    Some(Outcome::Many(numbers.into()))
}

/// A client with no workload.
pub(crate) fn idle(home: Option<NodeId>) -> ClientSpec {
    ClientSpec { home, roaming: false, workload: Workload::Script(Vec::new()) }
}

impl<P: Describe, W: Properties<P>> Plan<P, W> {
    /// Servers on a reliable network with 3 ms links and 1 ms disks, and two idle clients.
    pub(crate) fn new(servers: u16) -> Self {
        let setup = Setup {
            seed: 1,
            until: SimTime::from_millis(60_000),
            servers,
            clients: vec![idle(None), idle(None)],
            link: LinkModel { delay: Delay::Constant(ms(3)), ..LinkModel::default() },
            links: Vec::new(),
            kinds: Vec::new(),
            under_way: UnderWay::Drop,
            disk: Delay::Constant(ms(1)),
            clocks: Vec::new(),
        };
        Self { setup, params: BTreeMap::new(), flaws: BTreeSet::new(), own: Vec::new(), of: PhantomData }
    }

    pub(crate) fn seed(mut self, seed: u64) -> Self {
        self.setup.seed = seed;
        self
    }

    pub(crate) fn disk(mut self, takes: SimDuration) -> Self {
        self.setup.disk = Delay::Constant(takes);
        self
    }

    pub(crate) fn param(mut self, name: &str, value: ParamValue) -> Self {
        self.params.insert(name.to_owned(), value);
        self
    }

    pub(crate) fn number(self, name: &str, value: u64) -> Self {
        self.param(name, ParamValue::Number(value))
    }

    pub(crate) fn switch(self, name: &str, on: bool) -> Self {
        self.param(name, ParamValue::Switch(on))
    }

    pub(crate) fn choice(self, name: &str, option: &str) -> Self {
        self.param(name, ParamValue::Name(option.to_owned()))
    }

    pub(crate) fn flaw(mut self, name: &str) -> Self {
        self.flaws.insert(name.to_owned());
        self
    }

    /// Overrides duration parameters for one server.
    pub(crate) fn at<const N: usize>(mut self, id: NodeId, own: [(&str, SimDuration); N]) -> Self {
        let own = own.map(|(name, value)| (name.to_owned(), ParamValue::Number(value.0)));
        self.own.push((id, own.into()));
        self
    }

    /// Overrides a choice parameter for one server.
    pub(crate) fn choice_at(mut self, id: NodeId, name: &str, option: &str) -> Self {
        self.own.push((id, [(name.to_owned(), ParamValue::Name(option.to_owned()))].into()));
        self
    }

    pub(crate) fn script(self, script: Vec<Scheduled>) -> Lab<P, W> {
        let mut settings = P::about().settings(&self.params, &self.flaws).expect("known settings");
        for (id, own) in &self.own {
            P::about()
                .roll_out(&mut settings, &[*id].into(), own)
                .expect("these parameters may vary by server");
        }
        let configs = execution::configure(&settings, self.setup.topology()).expect("sensible settings");
        Lab {
            run: Execution::with(self.setup, configs, script)
                .expect("a valid fault schedule for these servers"),
        }
    }

    pub(crate) fn start(self) -> Lab<P, W> {
        self.script(Vec::new())
    }
}

impl<P: Describe, W: Properties<P>> Lab<P, W> {
    /// Advances the run by `time`.
    pub(crate) fn pass(&mut self, time: SimDuration) -> &mut Self {
        let target = self.run.now() + time;
        while self.run.run_until(target, 10_000).expect("no livelock") == Progress::Underway {}
        self
    }

    pub(crate) fn act(&mut self, what: Intervention) -> &mut Self {
        self.run.intervene(what).expect("a valid intervention for these servers");
        self
    }

    /// Makes a client send a request to this server.
    pub(crate) fn ask(&mut self, client: NodeId, server: NodeId, operation: Operation) -> &mut Self {
        self.act(Intervention::Request { client, operation, via: Some(server) })
    }

    pub(crate) fn fire(&mut self, server: NodeId, timer: TimerName) -> &mut Self {
        self.act(Intervention::FireTimer(server, timer))
    }

    pub(crate) fn crash(&mut self, server: NodeId, kind: CrashKind) -> &mut Self {
        self.act(Intervention::Crash(server, kind))
    }

    pub(crate) fn restart(&mut self, server: NodeId) -> &mut Self {
        self.act(Intervention::Restart(server))
    }

    /// Creates or moves the wall so that it cuts every link between these servers and all other servers.
    /// Clients still reach every server.
    pub(crate) fn wall(&mut self, side: &[NodeId]) -> &mut Self {
        let cuts = self.across(side);
        self.cut(1, cuts)
    }

    /// The links between these servers and all other servers, in both directions.
    pub(crate) fn across(&self, side: &[NodeId]) -> BTreeSet<Link> {
        let servers = self.run.world().topology().servers();
        let across = |(from, to): &(NodeId, NodeId)| side.contains(from) != side.contains(to);
        let pairs = servers.clone().flat_map(|from| servers.clone().map(move |to| (from, to)));
        pairs.filter(across).map(|(from, to)| Link::new(from, to)).collect()
    }

    pub(crate) fn cut(&mut self, wall: u32, cuts: BTreeSet<Link>) -> &mut Self {
        self.act(Intervention::SetWall(WallId(wall), cuts))
    }

    pub(crate) fn heal(&mut self) -> &mut Self {
        self.act(Intervention::RemoveWall(WallId(1)))
    }

    /// Sets the link's delay.
    pub(crate) fn slow(&mut self, from: NodeId, to: NodeId, delay: SimDuration) -> &mut Self {
        let model = LinkModel { delay: Delay::Constant(delay), ..LinkModel::default() };
        self.act(Intervention::SetLink(Link::new(from, to), model))
    }

    pub(crate) fn server(&self, id: NodeId) -> &P::Server {
        self.run.world().server(id).expect("the server is up")
    }

    /// The servers that have the named role.
    pub(crate) fn are(&self, role: &str) -> Vec<NodeId> {
        let is = |id: &NodeId| self.run.about().roles[usize::from(self.run.node(*id).role)].name == role;
        self.run.world().topology().servers().filter(is).collect()
    }

    /// The outcomes of all operations so far, in invocation order.
    pub(crate) fn outcomes(&self) -> Vec<Option<Outcome>> {
        self.run.history().iter().map(|row| row.returned.clone().map(|(_, outcome)| outcome)).collect()
    }

    /// The outcome of the latest operation.
    pub(crate) fn last(&self) -> Option<Outcome> {
        self.outcomes().pop().flatten()
    }

    /// The names of the violated properties, without duplicates.
    pub(crate) fn broken(&self) -> BTreeSet<&'static str> {
        let properties = self.run.about().properties;
        self.run.violations().iter().map(|(_, found)| properties[usize::from(found.property)].name).collect()
    }

    /// The text of all notes so far for this rule.
    pub(crate) fn said(&self, rule: &str) -> Vec<String> {
        let about = self.run.about();
        let notes = (0..=self.run.step().0).flat_map(|step| self.run.notes(Step(step)));
        let of_rule = notes.filter(|note| about.rules[usize::from(note.rule)].name == rule);
        of_rule.map(|note| about.sentence(note)).collect()
    }
}
