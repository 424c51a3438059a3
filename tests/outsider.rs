//! A third-party program written against the released public API of the library crates: a custom protocol, a
//! run, a link, exports and a check. If it stops compiling, fix the library and leave this file unchanged.

use std::collections::BTreeSet;

use netsplit_checkers::history::{History, Key, Outcome as Ended, Process, Request, Time, Value as Seen};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_formats::{mermaid, shiviz, trace};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::fragment::parse_fragment;
use netsplit_scenarios::link::{Position, load, share};
use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::{Entry, RunRecord};
use netsplit_sim::context::{ClientContext, ServerContext};
use netsplit_sim::describe::{
    About, BadSetting, Describe, Images, MessageKind, MessageView, NodeView, Param, ParamKind, Property,
    Role, Rule, Settings, Shape, SideView, TimerKind, Tone, Violation, Weight, Window,
};
use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::event::Event;
use netsplit_sim::execution::Execution;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Outcome, Value};
use netsplit_sim::id::{Link, NodeId, TimerName, Topology, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkModel, UnderWay};
use netsplit_sim::note::{Note, node};
use netsplit_sim::property::Properties;
use netsplit_sim::protocol::{Client, Disk, Message, Protocol, Server};
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, Workload};
use netsplit_sim::world::World;
use netsplit_sim::{encode_fields, footprint_fields};

/// Each server sends the others the highest number it knows, and adopts any higher one it receives.
enum Highest {}

struct Pace {
    every: SimDuration,
}

#[derive(Clone)]
enum Said {
    Highest(i64),
    Write(i64),
    Written,
}

#[derive(Clone, Default)]
struct Stored {
    highest: i64,
}

#[derive(Clone)]
struct Teller {
    told: u32,
}

#[derive(Clone)]
struct Writer {
    home: NodeId,
}

const TELL: TimerName = TimerName(0);

impl Protocol for Highest {
    type Config = Pace;
    type Message = Said;
    type Disk = Stored;
    type Server = Teller;
    type Client = Writer;
}

impl Message for Said {
    fn wire_size(&self) -> u32 {
        16
    }
    fn kind(&self) -> u8 {
        match self {
            Self::Highest(_) => 0,
            Self::Write(_) => 1,
            Self::Written => 2,
        }
    }
}

impl Encode for Said {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Highest(number) => (0u8, *number).encode(out),
            Self::Write(number) => (1u8, *number).encode(out),
            Self::Written => 2u8.encode(out),
        }
    }
}

impl Footprint for Said {}
footprint_fields!(Stored { highest });
footprint_fields!(Teller { told });
impl Footprint for Writer {}
encode_fields!(Stored { highest });
encode_fields!(Teller { told });
encode_fields!(Writer { home });

impl Disk for Stored {
    type Write = i64;
    fn apply(&mut self, write: &i64) {
        self.highest = self.highest.max(*write);
    }
}

impl Server<Highest> for Teller {
    fn boot(ctx: &mut ServerContext<'_, Highest>) -> Self {
        ctx.set_timer(TELL, ctx.config.every);
        Self { told: 0 }
    }

    fn on_message(&mut self, from: NodeId, message: Said, ctx: &mut ServerContext<'_, Highest>) {
        match message {
            Said::Highest(number) => {
                ctx.note(Note::new(0, [node(from)]));
                ctx.persist(number);
            }
            Said::Write(number) => {
                ctx.persist(number);
                ctx.send_after_sync(from, Said::Written);
            }
            Said::Written => {}
        }
    }

    fn on_timer(&mut self, _: TimerName, ctx: &mut ServerContext<'_, Highest>) {
        self.told += 1;
        let highest = ctx.disk().highest;
        for peer in ctx.peers() {
            ctx.send(peer, Said::Highest(highest));
        }
        ctx.set_timer(TELL, ctx.config.every);
    }

    fn on_durable(&mut self, _: &mut ServerContext<'_, Highest>) {}
}

impl Client<Highest> for Writer {
    fn boot(home: NodeId, _: &mut ClientContext<'_, Highest>) -> Self {
        Self { home }
    }

    fn on_request(
        &mut self,
        operation: Operation,
        via: Option<NodeId>,
        ctx: &mut ClientContext<'_, Highest>,
    ) {
        let Value::Number(number) = operation.value else { return ctx.complete(Outcome::Fail) };
        ctx.send(via.unwrap_or(self.home), Said::Write(number));
    }

    fn on_message(&mut self, _: NodeId, _: Said, ctx: &mut ClientContext<'_, Highest>) {
        ctx.complete(Outcome::Ok(Value::Absent));
    }

    fn on_timer(&mut self, _: TimerName, _: &mut ClientContext<'_, Highest>) {}
}

static ABOUT: About = About {
    name: "highest",
    title: "Highest number",
    summary: "Servers tell each other the highest number that they know.",
    roles: &[Role { name: "server", letter: 's', tone: Tone::Plain, shape: Shape::Circle }],
    messages: &[
        MessageKind { name: "Highest", short: "highest", letter: 'h', tone: Tone::Info },
        MessageKind { name: "Write", short: "write", letter: 'w', tone: Tone::Client },
        MessageKind { name: "Written", short: "written", letter: 'o', tone: Tone::Client },
    ],
    rules: &[
        Rule {
            name: "heard",
            section: "",
            sentence: "It hears from {node}.",
            mark: None,
            weight: Weight::Routine,
        },
        Rule {
            name: "fell",
            section: "",
            sentence: "The number of {node} fell.",
            mark: None,
            weight: Weight::Notable,
        },
    ],
    timers: &[TimerKind { name: "telling timer", on_stage: true, reset_by: &[] }],
    functions: &[Function::Write],
    replica_choice: false,
    orders: &[],
    tampers: &[],
    params: &[Param {
        name: "every",
        meaning: "How often a server tells the others.",
        kind: ParamKind::Duration { min: 1_000_000, max: 1_000_000_000, default: 50_000_000 },
    }],
    rollouts: &[],
    flaws: &[],
    properties: &[Property {
        name: "never-falls",
        title: "Never falls",
        meaning: "No server forgets the highest number.",
        headline: true,
        section: "",
    }],
    rule_card: || &[],
    model_card: || &[("assumes", "disks keep what was written")],
    departures: || &[],
    intolerable: &[],
};

impl Describe for Highest {
    fn about() -> &'static About {
        &ABOUT
    }
    fn configure(settings: &Settings, _: Topology) -> Result<Pace, BadSetting> {
        Ok(Pace { every: SimDuration(settings.number("every")) })
    }
    fn server(_: &Pace, _: NodeId, _: Option<&Teller>, disk: Images<'_, Self>, _: Window) -> NodeView {
        NodeView { badge: disk.live.highest.to_string(), ..NodeView::default() }
    }
    fn role(_: &Pace, _: Option<&Teller>) -> u16 {
        0
    }
    fn client(_: &Pace, _: NodeId, _: &Writer) -> NodeView {
        NodeView::default()
    }
    fn message(message: &Said) -> MessageView {
        MessageView { kind: message.kind(), title: "a number".to_owned(), fields: Vec::new() }
    }
    fn side(_: &Pace, _: Topology, members: &BTreeSet<NodeId>) -> SideView {
        SideView { text: format!("{} can write", members.len()), able: true }
    }
}

/// The highest number of each server so far.
#[derive(Clone)]
struct NeverFalls(Vec<i64>);

impl Footprint for NeverFalls {}

impl Properties<Highest> for NeverFalls {
    fn new(_: &Pace, topology: Topology) -> Self {
        Self(vec![0; usize::from(topology.servers)])
    }
    fn after_step(&mut self, world: &World<Highest>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched.filter(|id| !id.is_client()) else { return };
        let (before, now) = (&mut self.0[usize::from(id.index())], world.disk(id).highest);
        if now < *before {
            found.push(Violation { property: 0, note: Note::new(1, [node(id)]) });
        }
        *before = now;
    }
}

fn setup() -> Setup {
    Setup {
        seed: 3,
        until: SimTime::from_millis(1_000),
        servers: 3,
        clients: vec![ClientSpec {
            home: Some(NodeId::server(0)),
            roaming: false,
            workload: Workload::Script(vec![(SimTime::from_millis(100), Operation::write(0, 42))]),
        }],
        link: LinkModel { delay: Delay::Constant(SimDuration::from_millis(5)), ..LinkModel::default() },
        links: Vec::new(),
        kinds: Vec::new(),
        under_way: UnderWay::Drop,
        disk: Delay::Constant(SimDuration::from_millis(1)),
        clocks: Vec::new(),
    }
}

#[test]
fn a_protocol_of_its_own_runs_behind_a_wall_and_goes_on_after_it() {
    let servers = [0, 1, 2].map(NodeId::server);
    let cut = BTreeSet::from([Link::new(servers[0], servers[1]), Link::new(servers[0], servers[2])]);
    let script = vec![
        Scheduled { at: SimTime::from_millis(50), rank: 0, what: Intervention::SetWall(WallId(1), cut) },
        Scheduled { at: SimTime::from_millis(500), rank: 0, what: Intervention::RemoveWall(WallId(1)) },
    ];
    let pace = Pace { every: SimDuration::from_millis(50) };
    let mut run = Execution::<Highest, NeverFalls>::new(setup(), pace, script).expect("it starts");
    run.seek(SimTime::from_millis(490)).expect("it runs");
    assert_eq!(run.node(servers[1]).badge, "0");
    run.seek(run.until()).expect("it runs");
    assert_eq!(run.node(servers[1]).badge, "42");
    assert!(run.violations().is_empty());
    assert!(matches!(run.history()[0].returned, Some((_, Outcome::Ok(_)))));
}

/// Describes an event of the minority leader scenario by its step number.
fn tell(_: &dyn Run, event: &Event) -> String {
    format!("step {}", event.step.0)
}

#[test]
fn a_scenario_of_the_gallery_becomes_another_run_a_link_and_files() {
    let opened =
        load(&parse_fragment("#scenario=raft/minority-leader@1").expect("a link")).expect("it opens");
    let scenario = Scenario { seed: 8, title: "Mine".to_owned(), ..opened.record.scenario };
    let crash = Entry {
        at: SimTime::from_millis(700),
        rank: 0,
        what: Intervention::Crash(NodeId::server(1), CrashKind::KeepWritten),
        sketch: None,
        muted: false,
    };
    let record = RunRecord { scenario, script: vec![crash], expect: Vec::new() };
    let mut run = open(&record).expect("it opens");
    run.seek(SimTime::from_millis(900)).expect("it runs");

    let link = share(&record, &Position::of(&*run), &[]).to_string();
    let again = load(&parse_fragment(&link).expect("our own link")).expect("it opens").record;
    assert_eq!(again, record);

    let mut files = [Vec::new(), Vec::new(), Vec::new()];
    trace::write(&record, &*run, tell, &mut files[0]).expect("a Vec takes all");
    shiviz::write(&*run, tell, &mut files[1]).expect("a Vec takes all");
    mermaid::write(&*run, tell, &mut files[2]).expect("a Vec takes all");
    assert!(files.iter().all(|file| file.len() > 100));
}

#[test]
fn a_history_of_its_own_is_judged() {
    let operation = |process, request, called, returned, outcome| netsplit_checkers::history::Operation {
        process: Process(process),
        key: Key(0),
        request,
        called: Time(called),
        returned: Some((Time(returned), outcome)),
    };
    let write = operation(0, Request::Write(Seen::Number(1)), 0, 10, Ended::Ok(None));
    let stale = operation(1, Request::Read, 20, 30, Ended::Ok(Some(Seen::Absent)));
    let history = History::new(vec![write, stale]).expect("one operation at a time");
    let verdict = judge(Consistency::Linearizable(Model::Register), &history, Budget(10_000));
    assert!(matches!(verdict, Verdict::Violation(_)));
}
