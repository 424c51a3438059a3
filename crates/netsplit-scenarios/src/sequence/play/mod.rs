//! Plays lines on a live run, by interventions alone.
//!
//! | lines | file |
//! |---|---|
//! | `is elected`, `stands`, `who can be elected?` | `elections.rs` |
//! | requests and orders | `requests.rs` |
//! | `replicates`, and a leader that brings others up to date | `replication.rs` |
//! | faults, walls, timers and `wait` | `environment.rs` |
//! | `reaching`, `unanswered` and late messages | `messages.rs` |
//! | typed logs, `can entry 3 of S1 be lost?` | `logs.rs` |
//! | `expect` | `claims.rs` |
//!
//! `state.rs` looks at the run, and `news.rs` says what a line has changed.

mod claims;
mod elections;
mod environment;
mod logs;
mod messages;
mod news;
mod replication;
mod requests;
mod state;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::describe::notation;
use netsplit_sim::event::Sent;
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::line::{Action, ConsensusAction, Line, Nodes, Plan};
use super::record::{PAUSE, Recording};
use super::{LineResult, Mistake, Played, Verdict};
use crate::document::error::OpenError;
use crate::document::limits;
use crate::open::open_read;

/// Why a line does not hold.
struct Failure(Verdict, String);

/// If the simulator cannot go on, that says nothing about the protocol.
impl<E: std::error::Error> From<E> for Failure {
    fn from(error: E) -> Self {
        Self(Verdict::NotPlayed, say!("The simulator has stopped: {error}.", error))
    }
}

type Attempt<T = ()> = Result<T, Failure>;

fn impossible<T>(reason: String) -> Attempt<T> {
    Err(Failure(Verdict::Impossible, reason))
}

fn not_played<T>(reason: String) -> Attempt<T> {
    Err(Failure(Verdict::NotPlayed, reason))
}

struct Player<'a> {
    plan: &'a Plan,
    run: Box<dyn Run>,
    past: Past,
    /// The sentences about the current line.
    said: Vec<String>,
    /// The lines that show how the current line's answer comes about.
    how: Vec<String>,
    /// Whose votes the latest candidate has counted.
    voters: Option<Nodes>,
}

/// What the player remembers of earlier lines.
#[derive(Clone, Default)]
struct Past {
    /// The messages that a line may still deliver, oldest first.
    withheld: Vec<Sent>,
    /// Whether the author's lines have withheld any message that matters.
    has_withheld: bool,
    /// Set while the lines that lead to typed logs are played.
    is_in_history: bool,
    /// For each client so far, the server that it has asked first.
    homes: Vec<Option<NodeId>>,
    waits: Vec<[SimTime; 2]>,
    /// The operations that any server has counted as committed, with their indexes, in that order.
    committed: Vec<(u64, Operation)>,
    /// How much of each server's log is in `committed`.
    settled: BTreeMap<NodeId, u64>,
}

pub(super) fn play(plan: &Plan) -> Result<Played, Mistake> {
    notation::with(Some(&plan.names), || play_lines(plan)).map_err(|error| Mistake::new(1, error.to_string()))
}

fn play_lines(plan: &Plan) -> Result<Played, OpenError> {
    let past = Past { homes: vec![None; plan.names.clients.len()], ..Past::default() };
    let mut player = Player {
        plan,
        run: start(plan, &past, None)?,
        past,
        said: Vec::new(),
        how: Vec::new(),
        voters: None,
    };
    let mut lines: Vec<LineResult> = Vec::new();
    for line in &plan.lines {
        let from = player.run.now() + PAUSE;
        let has_ended = lines.last().is_some_and(|last| last.verdict.ends_playing());
        let verdict = if has_ended { Verdict::NotReached } else { player.play(line) };
        lines.push(LineResult {
            number: line.number,
            text: line.text.clone(),
            caption: line.caption.clone(),
            verdict,
            sentences: std::mem::take(&mut player.said),
            how: std::mem::take(&mut player.how),
            period: [from, player.run.now().max(from)],
        });
    }
    Ok(player.finish(lines))
}

/// Opens a run with a client for each request, because it is not known yet how many will stay open. It has the
/// schedule of an earlier run, if one is given.
fn start(plan: &Plan, past: &Past, earlier: Option<&dyn Run>) -> Result<Box<dyn Run>, OpenError> {
    let unnamed = plan
        .lines
        .iter()
        .filter(|line| matches!(line.action, Action::Request { client: None, .. } | Action::CanBeLost(..)));
    let homes = vec![None; (plan.names.clients.len() + unnamed.count()).min(limits::CLIENTS)];
    let schedule = earlier.map(|run| run.script().to_vec()).unwrap_or_default();
    open_read(&Recording { schedule, homes: &homes, waits: &past.waits, results: &[] }.into_record(plan))
}

impl Player<'_> {
    fn play(&mut self, line: &Line) -> Verdict {
        match self.pass_time(self.run.now() + PAUSE) {
            Ok(()) if line.is_denied => self.deny(line),
            Ok(()) => self.attempt(line),
            Err(failure) => self.fail(failure),
        }
    }

    fn attempt(&mut self, line: &Line) -> Verdict {
        let before = self.snapshot();
        let verdict = self.act(line).map_or_else(|failure| self.fail(failure), |()| Verdict::Holds);
        if !matches!(line.action, Action::Logs(_)) {
            self.tell_news(&before, line.action.candidate());
        }
        verdict
    }

    fn fail(&mut self, Failure(verdict, reason): Failure) -> Verdict {
        self.said.insert(0, reason);
        verdict
    }

    /// `impossible:` tries its line on a fork.
    fn deny(&mut self, line: &Line) -> Verdict {
        let mut fork = self.fork();
        let verdict = fork.attempt(line);
        self.said = fork.said;
        self.say(say!("This was only an attempt, and changes nothing.").to_owned());
        let reason = match verdict {
            Verdict::Impossible => return Verdict::Holds,
            Verdict::Holds => say!("It is possible."),
            _ => say!("It could not be played, which does not show that it is impossible."),
        };
        self.fail(Failure(Verdict::NotMet, reason.to_owned()))
    }

    fn act(&mut self, Line { action, audience, .. }: &Line) -> Attempt {
        match action {
            Action::Consensus(facts, action) => match *action {
                ConsensusAction::Elect { server, epoch } => self.elect(facts, server, epoch, audience),
                ConsensusAction::Stand(server) => self.stand(facts, server, audience),
                ConsensusAction::Replicate { server, up_to } => {
                    self.replicate(facts, server, up_to, audience)
                }
                ConsensusAction::WhoCanBeElected => self.try_each_candidate(facts),
            },
            Action::Request { client, server, operation } => {
                self.request(*client, *server, *operation, audience)
            }
            Action::GiveUp(client) => self.give_up(*client),
            Action::Fault(servers, fault) => {
                servers.iter().try_for_each(|server| self.strike(*server, *fault))
            }
            Action::Cut(links) => self.cut(links),
            Action::Logs(typed) => self.reach_logs(typed),
            Action::CanBeLost(server, index) => self.ask_about_loss(*server, *index),
            Action::Heal => self.heal(),
            Action::Deliver { link, kind } => self.deliver(*link, *kind, audience),
            Action::Fire(server, timer) => self.fire(*server, *timer, audience),
            Action::Order(subject, order) => self.order(*subject, *order, audience),
            Action::Wait(time) => self.wait(*time),
            Action::Expect { claim, is_true } => self.expect(claim, *is_true),
        }
    }

    fn fork(&self) -> Self {
        Self {
            plan: self.plan,
            run: self.run.fork(),
            past: self.past.clone(),
            said: Vec::new(),
            how: Vec::new(),
            voters: None,
        }
    }

    fn say(&mut self, sentence: String) {
        if !self.said.contains(&sentence) {
            self.said.push(sentence);
        }
    }

    /// The messages that no line has asked for were lost, which changes no event of the run.
    fn finish(self, lines: Vec<LineResult>) -> Played {
        let lost = BTreeSet::from_iter(self.past.withheld.iter().map(|sent| sent.id));
        let mut schedule = self.run.script().to_vec();
        for entry in &mut schedule {
            if let Some(id) = entry.what.message().filter(|id| lost.contains(id)) {
                entry.what = Intervention::Drop(id);
            }
        }
        let Past { homes, waits, .. } = &self.past;
        let mut record = Recording { schedule, homes, waits, results: &lines }.into_record(self.plan);
        record.scenario.until = self.run.now() + PAUSE;
        record.scenario.opens = SimTime(PAUSE.0 * 3 / 4);
        Played { record, lines }
    }
}
