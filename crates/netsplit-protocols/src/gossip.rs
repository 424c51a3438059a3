//! Epidemic gossip: a server pushes a new update to random peers until it has met enough that already have it
//! (Demers et al., *Epidemic Algorithms for Replicated Database Maintenance*, 1987, §1.4: push, feedback,
//! counter).

use netsplit_sim::describe::Paper;
use netsplit_sim::describe::evidence::Evidence;

use crate::gossip as rules;
use crate::kit::prelude::*;
use crate::kit::tables::clues;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum Gossip {}

impl Protocol for Gossip {
    type Config = Config;
    type Message = Message;
    type Disk = Store;
    type Server = Peer;
    type Client = Client;
}

params! {
    /// The configuration, identical for all nodes and constant during a run.
    pub struct Config(settings, _topology) {
        /// The enabled flaws.
        flaws: Flaws = Flaws::of(settings),
    }

    interval: SimDuration = duration(MS, 50 * MS),
        "How long a server with news waits before it sends it to the next server.";
    k: u32 = count(1, 10, 2),
        "How many servers that already know the news a server must contact before it stops spreading it (§1.4).";
    client_timeout: SimDuration = duration(MS, 1_000 * MS),
        "How long a client waits before it times out, leaving the outcome of its request unknown.";
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        believe_anything: "A server adopts any value it receives, even if its own value is newer.",
    }
}

/// Messages between servers and clients.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Message {
    /// An update to a key.
    News(u32, Update),
    /// The reply of a server that already had the update.
    Known(u32, Update),
    /// A message between a client and a server.
    Client(ClientMessage),
}

messages! { Message, 64 bytes;
    NEWS: Message::News(..) => "news", "news", 'N', Contend;
    KNOWN: Message::Known(..) => "feedback", "known", 'k', Assent;
    CLIENT_REQUEST: Message::Client(ClientMessage::Request(..)) => "client request", "request", 'w', Client;
    CLIENT_REPLY: Message::Client(ClientMessage::Reply(..)) => "client reply", "answer", '↵', Client;
}

boots!(Gossip, watched by GossipProperties);
clients!(Gossip: Message::Client, timer::CLIENT_TIMEOUT, client_timeout);

/// A server's state apart from its store.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Peer {
    has_heard: bool,
    /// The keys whose updates it is spreading, each with the number of servers it has met that already had the update.
    news: BTreeMap<u32, u32>,
    /// The latest operation served for each client.
    served: BTreeMap<NodeId, u32>,
}

type Context<'a> = ServerContext<'a, Gossip>;

impl Server<Gossip> for Peer {
    fn boot(ctx: &mut Context<'_>) -> Self {
        Self { has_heard: !ctx.disk().is_empty(), ..Self::default() }
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::News(key, update) => self.on_news(from, key, update, ctx),
            Message::Known(key, update) => self.on_known(from, key, update, ctx),
            // The network may duplicate a request, and applying a write twice would restore an old value.
            Message::Client(ClientMessage::Request(serial, _)) if self.served.get(&from) >= Some(&serial) => {
            }
            Message::Client(ClientMessage::Request(serial, operation)) => {
                self.served.insert(from, serial);
                let (answer, update) = ctx.disk().serve(&operation, ctx.me, ctx.now());
                update.into_iter().for_each(|update| self.learn(operation.key, update, ctx));
                ctx.send_after_sync(from, Message::Client(ClientMessage::Reply(serial, answer)));
            }
            Message::Client(ClientMessage::Reply(..)) => {}
        }
    }

    /// Sends all updates that are being spread to a random peer.
    fn on_timer(&mut self, _timer: TimerName, ctx: &mut Context<'_>) {
        let Some(to) = ctx.draw_peer(0).filter(|_| !self.news.is_empty()) else { return };
        for key in self.news.keys() {
            let update = ctx.disk().get(*key).expect("news is stored");
            ctx.note(Note::new(TELL, [node(ctx.me), node(to), u64::from(*key), update.arg()]));
            ctx.send_after_sync(to, Message::News(*key, update));
        }
        ctx.set_timer(timer::TELL, ctx.config.interval);
    }
}

impl Peer {
    fn on_news(&mut self, from: NodeId, key: u32, update: Update, ctx: &mut Context<'_>) {
        let values = [node(ctx.me), node(from), u64::from(key), update.arg()];
        if ctx.disk().get(key) >= Some(update) && !ctx.config.flaws.believe_anything {
            ctx.note(Note::new(KNOW, values));
            ctx.send(from, Message::Known(key, update));
        } else {
            ctx.note(Note::new(LEARN, values));
            if ctx.disk().get(key) > Some(update) {
                ctx.note(Note::new(ADOPT_OLDER, [node(ctx.me), node(from)]));
            }
            self.learn(key, update, ctx);
        }
    }

    fn learn(&mut self, key: u32, update: Update, ctx: &mut Context<'_>) {
        if let Some(old) = ctx.disk().get(key) {
            ctx.give_up(key, old.value(), Some(update.value()));
        }
        ctx.persist((key, update));
        self.has_heard = true;
        if self.news.is_empty() {
            ctx.set_timer(timer::TELL, ctx.config.interval);
        }
        self.news.insert(key, 0);
    }

    /// §1.4: feedback and a counter.
    fn on_known(&mut self, from: NodeId, key: u32, update: Update, ctx: &mut Context<'_>) {
        let is_latest = ctx.disk().get(key) == Some(update);
        let Some(met) = self.news.get_mut(&key).filter(|_| is_latest) else { return };
        *met += 1;
        if *met >= ctx.config.k {
            self.news.remove(&key);
            ctx.note(Note::new(STOP, [node(ctx.me), u64::from(key), node(from)]));
        }
    }
}

rules_with_clients! {
    notable TELL ("§1.4"): "{node} sends {node} its news: {key} is {value}.";
    notable LEARN [server, sender, key, value] ("§1.4"):
        "{node} learns from {node} that {key} is {value}, and will pass it on.";
    routine KNOW ("§1.4"): "{node} tells {node} that it already knew that {key} is {value}.";
    notable STOP ("§1.4"): "{node} stops spreading its news about {key}: {node} already knew it.";
    violation OLDER_WON [server, key]: "{node} replaced its value of {key} with an older one.";
    routine ADOPT_OLDER: "Because of its flaw, {node} adopts the value from {node}. It should keep its own, which is newer.";
}

/// What proves a violation: the news that the server had before, and where its flaw has acted.
const EVIDENCE: Evidence = Evidence {
    conflicts: clues! { OLDER_WON: last LEARN, server == server, key == key; },
    quorums: &[],
    flaws: &[("believe-anything", ADOPT_OLDER)],
    rejections: &[],
    lies: &[],
    why_not_leader: None,
};

roles! {
    SUSCEPTIBLE: "susceptible", 'S', Plain, Circle;
    INFECTIVE: "infective", 'I', Contend, Diamond;
    REMOVED: "removed", 'R', Assent, Circle;
    CLIENT: "client", 'c', Client, Square;
}

timers! {
    TELL: "news timer", on_stage: true, reset_by: [];
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::CLIENT_REPLY];
}

properties! {
    headline NEWER_STAYS, "The newer value stays": "No server replaces a value on its disk with an older one.";
}

/// Checks the properties against the disks.
#[derive(Clone, Debug, Footprint)]
pub struct GossipProperties(Vec<Store>, Findings);

impl Properties<Gossip> for GossipProperties {
    fn new(_config: &Config, topology: Topology) -> Self {
        Self(vec![Store::default(); usize::from(topology.servers)], Findings::default())
    }

    fn after_step(&mut self, world: &World<Gossip>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched.filter(|id| !id.is_client()) else { return };
        let (before, now) = (&mut self.0[usize::from(id.index())], world.durable(id));
        let mut report = self.1.report(found);
        if before.behind(now).is_some() {
            report.tested(property::NEWER_STAYS);
        }
        if let Some(key) = now.behind(before) {
            let note = Note::new(OLDER_WON, [node(id), u64::from(key)]);
            report.violated(property::NEWER_STAYS, note);
        }
        *before = now.clone();
    }

    fn check_status(&self, _world: &World<Gossip>, property: u16) -> CheckStatus {
        self.1.status(property)
    }
}

static ABOUT: About = About {
    name: "gossip",
    title: "Gossip",
    summary: "Servers send news to random peers, the way people spread a rumor, until they reach peers that \
              already know it.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write],
    params: PARAMS,
    flaws: FLAWS,
    properties: PROPERTIES,
    model_card: || {
        &[
            ("promises", "An answer from every server that is up: the latest value it wrote or received."),
            (
                "does not promise",
                "That every server learns of a write: with k = 1, one server in five misses it. A server \
                 forgets in a crash what it was spreading, so an early crash can keep a write from all others.",
            ),
        ]
    },
    intolerable: &[(
        Assumption::StableStorage,
        "a server that lost its disk has forgotten the values it received",
    )],
    ..About::NOTHING
};

impl Describe for Gossip {
    fn about() -> &'static About {
        &ABOUT
    }

    fn facts(_config: &Config, _about: &About) -> Facts {
        Facts::default()
            .with_replicas()
            .with_precedence(Some(Precedence::Timestamps))
            .with_requests([kind::CLIENT_REQUEST])
            .with_evidence(EVIDENCE)
    }

    fn papers() -> &'static [Paper] {
        crate::papers::GOSSIP
    }

    fn most_requests(_config: &Self::Config) -> Option<u32> {
        None
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Ok(Config::of(settings, topology))
    }

    fn server(config: &Config, _: NodeId, up: Option<&Peer>, disk: Images<'_, Self>, _: Window) -> NodeView {
        NodeView { role: Self::role(config, up), panels: vec![disk.live.panel()], ..NodeView::default() }
    }

    fn server_facts(_: &Config, _: NodeId, up: Option<&Peer>, disk: &Store, _: &NodeView) -> ServerFacts {
        ServerFacts { only_value: up.and_then(|_| disk.only_value()), ..ServerFacts::default() }
    }

    fn role(_config: &Config, server: Option<&Peer>) -> u16 {
        match server {
            Some(server) if !server.news.is_empty() => role::INFECTIVE,
            Some(server) if server.has_heard => role::REMOVED,
            _ => role::SUSCEPTIBLE,
        }
    }

    fn client(_config: &Config, _id: NodeId, client: &Client) -> NodeView {
        client.view(role::CLIENT)
    }

    fn side(_config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        each_answers(topology, members).into()
    }

    fn side_facts(world: &World<Self>, members: &BTreeSet<NodeId>) -> SideFacts {
        each_answers(world.topology(), members)
    }

    fn message(message: &Message) -> MessageView {
        let title = match message {
            Message::News(key, update) => say!("news: {update}", update = update.shown(*key)),
            Message::Known(key, update) => say!("known: {update}", update = update.shown(*key)),
            Message::Client(message) => message.title(),
        };
        MessageView { kind: kind_of(message), title, fields: Vec::new() }
    }

    fn message_label(_: &Self::Config, message: &Message) -> MessageLabel {
        match message {
            Message::News(_, update) => value_label(update.value()),
            Message::Known(..) => MessageLabel::Kind,
            Message::Client(message) => message.label(),
        }
    }

    fn replicas(world: &World<Self>) -> Replicas {
        replicas(world)
    }

    fn copies(world: &World<Self>, server: NodeId, keys: &[u32]) -> Vec<StoredCopy> {
        world.disk(server).copies(keys)
    }
}

#[cfg(test)]
mod tests;
