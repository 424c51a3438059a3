//! A script as a transition system. It does what `server.rs` and the kernel do, without time: a write is durable
//! at once, and a timer has no duration.

mod draws;
mod observer;
mod table;

use std::rc::Rc;

use netsplit_script::turn::{Reply, Request};
use netsplit_script::{Data, Effect, Script, Turn};
use netsplit_sim::history::Outcome;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::transitions::{
    Checked, DrawCoverage, Drawn, Draws, Input, LocalState, Observation, ObserverState, Output, Reaction,
    Transitions,
};

use self::observer::Observer;
use self::table::Table;
use super::Scripted;
use super::about::OF_CLIENTS;
use super::scene::{self, Trigger};
use crate::kit::prelude::*;

pub(super) struct ScriptTransitions {
    /// The script of each server.
    scripts: Vec<Rc<Script>>,
    topology: Topology,
    seed: u64,
    /// Draws that only set the durations of timers do not make states differ.
    counts_draws: bool,
    explores_draws: bool,
    draw_coverage: DrawCoverage,
    servers: Table<Server>,
    /// Messages, by the index of their name and their body.
    contents: Table<(u8, Rc<Data>)>,
    observer: Observer,
}

#[derive(Clone, PartialEq, Encode)]
struct Server {
    id: NodeId,
    state: Data,
    disk: Data,
    /// In ascending order.
    timers: Vec<TimerName>,
    repeating: BTreeSet<TimerName>,
    draws: u64,
}

impl Server {
    fn with_disk(id: NodeId, disk: Data, draws: u64) -> Self {
        Self { id, state: disk.clone(), disk, timers: Vec::new(), repeating: BTreeSet::new(), draws }
    }

    fn stop(&mut self, timer: TimerName) {
        self.timers.retain(|other| *other != timer);
        self.repeating.remove(&timer);
    }

    fn start(&mut self, timer: TimerName, repeats: bool) {
        self.stop(timer);
        self.timers.insert(self.timers.partition_point(|other| *other < timer), timer);
        self.repeating.extend(repeats.then_some(timer));
    }
}

impl ScriptTransitions {
    pub(super) fn new(world: &World<Scripted>, properties: &[u16]) -> Self {
        let own = properties.iter().filter_map(|property| usize::from(*property).checked_sub(1)).collect();
        Self {
            scripts: world.topology().servers().map(|id| Rc::clone(&world.config_of(id).script)).collect(),
            topology: world.topology(),
            seed: world.setup().seed,
            counts_draws: !world
                .topology()
                .servers()
                .all(|id| world.config_of(id).script.draws_only_durations()),
            explores_draws: true,
            draw_coverage: DrawCoverage::default(),
            servers: Table::new(),
            contents: Table::new(),
            observer: Observer::new(Rc::clone(&world.config().script), own),
        }
    }

    fn run(&mut self, server: Server, trigger: &Trigger<'_>) -> Vec<Reaction> {
        if !(self.counts_draws && self.explores_draws) {
            return vec![self.call(server, trigger)];
        }
        let script = Rc::clone(&self.scripts[usize::from(server.id.index())]);
        let (reactions, coverage) = draws::explore(&mut |given| {
            let (reaction, made) = script.with_draws(given, || self.call(server.clone(), trigger));
            let values =
                made.into_iter().map(|(span, value)| Drawn { span, value, matters: false }).collect();
            Reaction { draws: Draws { index: server.draws, values }, ..reaction }
        });
        self.draw_coverage = self.draw_coverage.max(coverage);
        reactions
    }

    fn call(&mut self, mut server: Server, trigger: &Trigger<'_>) -> Reaction {
        let (me, Topology { servers, clients }) = (server.id, self.topology);
        let script = Rc::clone(&self.scripts[usize::from(me.index())]);
        let draw = Draw::keyed(self.seed, Stream::Node(me), Purpose::Protocol(0), server.draws);
        let turn = Turn { me, servers, clients, now: 0, under_way: 0, draw };
        let (outputs, observation) =
            match trigger.handle(&script, &mut server.state, server.disk == Data::map(), turn) {
                Ok(done) => {
                    let (event, before) =
                        (scene::handled(&script, me, trigger, &done.effects), server.disk.clone());
                    copy_fields(&script.names().on_disk, &server.state, &mut server.disk);
                    server.draws += u64::from(done.drew && self.counts_draws);
                    let outputs =
                        done.effects.into_iter().filter_map(|it| self.carry_out(it, &mut server)).collect();
                    (
                        outputs,
                        self.observer.observe(
                            &server,
                            &event,
                            matches!(trigger, Trigger::Start),
                            server.disk != before,
                        ),
                    )
                }
                // The replay of the schedule reports the error.
                Err(_) => (Vec::new(), self.observer.observe_error()),
            };
        let state = LocalState(self.servers.intern(server, |it| it.state.size() + it.disk.size()));
        Reaction { state, outputs, observation, draws: Draws::default() }
    }

    fn carry_out(&mut self, effect: Effect, server: &mut Server) -> Option<(NodeId, Output)> {
        match effect {
            Effect::Send { to, message, body } => {
                return Some((
                    to,
                    Output::Message(self.contents.intern((message, body), |(_, body)| body.size())),
                ));
            }
            Effect::Reply { client, number, answer } => {
                let output = match answer {
                    Reply::Done(value) => Output::Answer(number, Outcome::Ok(value)),
                    Reply::Refused => Output::Answer(number, Outcome::Fail),
                    Reply::Ask(other) => Output::Redirect(number, other),
                };
                return Some((client, output));
            }
            Effect::Start { timer, again, .. } => server.start(TimerName(OF_CLIENTS + timer), again),
            Effect::Stop { timer } => server.stop(TimerName(OF_CLIENTS + timer)),
            Effect::Say { .. } => {}
        }
        None
    }
}

impl Transitions for ScriptTransitions {
    fn boots(&mut self) -> Vec<Vec<Reaction>> {
        let servers = self.topology.servers().map(|id| Server::with_disk(id, Data::map(), 0));
        servers.map(|server| self.run(server, &Trigger::Start)).collect()
    }

    fn check_boot(&mut self, boots: &[Observation]) -> Checked {
        self.observer.check_boot(boots).unwrap_or(Checked::Violated)
    }

    fn fix_draws(&mut self) {
        self.explores_draws = false;
    }

    fn draw_coverage(&self) -> DrawCoverage {
        self.draw_coverage
    }

    fn timers(&self, state: LocalState) -> &[TimerName] {
        &self.servers[state.0].timers
    }

    fn name(&self, content: u32) -> u8 {
        self.contents[content].0
    }

    fn react(&mut self, state: LocalState, input: Input) -> Vec<Reaction> {
        let mut server = self.servers[state.0].clone();
        match input {
            Input::Message(from, content) => {
                let (name, body) = self.contents[content].clone();
                self.run(server, &Trigger::Message { from, name, body: &body })
            }
            Input::Request(client, number, operation) => {
                self.run(server, &Trigger::Request(Request { client, number, operation }))
            }
            Input::Timer(timer) => {
                if !server.repeating.contains(&timer) {
                    server.stop(timer);
                }
                self.run(server, &Trigger::Timer(timer.0 - OF_CLIENTS))
            }
            Input::Restart => {
                self.run(Server::with_disk(server.id, server.disk, server.draws), &Trigger::Start)
            }
        }
    }

    fn check(&mut self, before: ObserverState, observation: Observation) -> Checked {
        self.observer.check(before, observation).unwrap_or(Checked::Violated)
    }

    fn bytes(&self) -> u64 {
        self.servers.bytes + self.contents.bytes + self.observer.bytes()
    }
}

fn copy_fields<'a>(names: impl IntoIterator<Item = &'a String>, from: &Data, to: &mut Data) {
    for name in names {
        if let Some(value) = from.get(name).filter(|value| !to.has(name, value)) {
            to.set(name, value);
        }
    }
}
