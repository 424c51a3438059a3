//! Tests the client with a protocol whose leader is always the first server.

use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::intervention::{CrashKind, Intervention};

use super::Answer;
use crate::kit::lab::{self, C1, ms, n, ok};
use crate::kit::prelude::*;

#[derive(Clone, Copy, Debug)]
enum Led {}

impl Protocol for Led {
    type Config = Config;
    type Message = Message;
    type Disk = Store;
    type Server = Member;
    type Client = Client;
}

params! {
    pub(crate) struct Config(settings, _topology) {}

    client_timeout: SimDuration = duration(MS, 1_000 * MS), "How long a client waits before it gives up.";
    client_retry: SimDuration = duration(MS, 100 * MS), "How long a client waits for one server.";
}

#[derive(Clone, Debug, Encode, Footprint)]
enum Message {
    Client(ClientMessage),
}

messages! { Message, 64 bytes;
    CLIENT_REQUEST: Message::Client(ClientMessage::Request(..)) => "client request", "request", 'w', Client;
    CLIENT_REPLY: Message::Client(ClientMessage::Reply(..)) => "client reply", "answer", '↵', Client;
}

timers! {
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::CLIENT_REPLY];
    CLIENT_RETRY: "client retry", on_stage: true, reset_by: [kind::CLIENT_REPLY];
}

clients!(Led: Message::Client, timer::CLIENT_TIMEOUT, client_timeout, timer::CLIENT_RETRY, client_retry);

rules_with_clients! {}

roles! {
    SERVER: "server", 's', Plain, Circle;
    CLIENT: "client", 'c', Client, Square;
}

#[derive(Clone, Debug, Encode, Footprint)]
struct Member;

impl Server<Led> for Member {
    fn boot(_ctx: &mut ServerContext<'_, Led>) -> Self {
        Self
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut ServerContext<'_, Led>) {
        let Message::Client(ClientMessage::Request(serial, operation)) = message else { return };
        let answer = if ctx.me == n(1) {
            let (answer, update) = ctx.disk().serve(&operation, ctx.me, ctx.now());
            update.into_iter().for_each(|update| ctx.persist((operation.key, update)));
            answer
        } else {
            Answer::Ask(n(1))
        };
        ctx.send_after_sync(from, Message::Client(ClientMessage::Reply(serial, answer)));
    }

    fn on_timer(&mut self, _timer: TimerName, _ctx: &mut ServerContext<'_, Led>) {}
}

static ABOUT: About = About {
    name: "led",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write],
    params: PARAMS,
    ..About::NOTHING
};

impl Describe for Led {
    fn about() -> &'static About {
        &ABOUT
    }

    fn configure(settings: &Settings, topology: Topology) -> Result<Config, BadSetting> {
        Ok(Config::of(settings, topology))
    }

    fn server(_: &Config, _: NodeId, _: Option<&Member>, _: Images<'_, Self>, _: Window) -> NodeView {
        NodeView { role: role::SERVER, ..NodeView::default() }
    }

    fn role(_config: &Config, _server: Option<&Member>) -> u16 {
        role::SERVER
    }

    fn client(_config: &Config, _id: NodeId, client: &Client) -> NodeView {
        client.view(role::CLIENT)
    }

    fn side(_config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        each_answers(topology, members).into()
    }

    fn message(message: &Message) -> MessageView {
        let Message::Client(client) = message;
        MessageView { kind: kind_of(message), title: client.title(), fields: Vec::new() }
    }

    fn replicas(world: &World<Self>) -> Replicas {
        replicas(world)
    }
}

fn cluster() -> lab::Lab<Led, ()> {
    lab::Plan::new(3).start()
}

#[test]
fn a_client_that_is_sent_on_stays_with_the_leader() {
    let mut lab = cluster();
    lab.ask(C1, n(2), Operation::write(0, 4)).pass(ms(50));
    assert_eq!(lab.last(), ok(4));
    let read = Intervention::Request { client: C1, operation: Operation::read(0), via: None };
    lab.act(read).pass(ms(50));
    assert_eq!(lab.last(), ok(4));
    assert_eq!(lab.said("client-follow").len(), 1, "the second time it asks the leader at once");
}

#[test]
fn a_client_without_an_answer_asks_the_next_server() {
    let mut lab = cluster();
    lab.crash(n(2), CrashKind::KeepWritten).ask(C1, n(2), Operation::write(0, 4)).pass(ms(300));
    assert_eq!(lab.last(), ok(4));
    assert_eq!((lab.said("client-retry").len(), lab.said("client-follow").len()), (1, 1));
}

#[test]
fn a_client_gives_up_in_the_end_without_knowing() {
    let mut lab = cluster();
    lab.crash(n(1), CrashKind::KeepWritten).ask(C1, n(1), Operation::write(0, 4)).pass(ms(990));
    assert_eq!(lab.last(), None);
    lab.pass(ms(20));
    assert_eq!(lab.last(), Some(Outcome::Info));
}
