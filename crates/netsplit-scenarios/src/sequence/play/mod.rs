//! Plays lines on a live run, by interventions alone.
//!
//! | lines | file |
//! |---|---|
//! | `is elected`, `stands`, `who can be elected?` | `elections.rs`, `candidacies.rs`, `tally.rs` |
//! | requests and orders | `requests.rs` |
//! | `replicates`, and a leader that brings others up to date | `replication.rs` |
//! | faults, walls, clocks, timers and `wait` | `environment.rs` |
//! | `reaching`, `unanswered` and late messages | `messages.rs` |
//! | typed logs, `can entry 3 of S1 be lost?` | `logs.rs` |
//! | the actions, expectations and late messages of a script | `scripts.rs`, and `spread.rs` for their limits |
//! | the lines below `the reader plays` | `taps.rs`, and `unattended.rs` for what happens after each |
//! | `expect` | `claims.rs` |
//!
//! `state.rs` looks at the run, `past.rs` remembers what it would forget, `wording.rs` names things, and `news.rs` says
//! what a line has changed.

mod candidacies;
mod claims;
mod elections;
mod environment;
mod logs;
mod messages;
mod news;
mod past;
mod replication;
mod requests;
mod scripts;
mod spread;
mod state;
mod tally;
mod taps;
mod unattended;
mod wording;

use std::collections::BTreeSet;
use std::mem::take;

use netsplit_sim::describe::notation;
use netsplit_sim::describe::sequence_facts::ConsensusFacts;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::forms::Kind;
use super::line::{Action, Line, Plan};
use super::record::{HOP, PAUSE, Recording};
use super::{LineResult, LineStatus, Mistake, Played, Supplied};
use crate::document::error::OpenError;
use crate::document::limits;
use crate::open::open_read;
use past::Past;
use tally::Tally;
pub(super) use wording::joined;

/// Why a line does not hold.
pub(super) struct Failure(LineStatus, String);

/// If the simulator cannot go on, that says nothing about the protocol.
impl<E: std::error::Error> From<E> for Failure {
    fn from(error: E) -> Self {
        Self(LineStatus::NotPlayed, say!("The simulator has stopped: {error}.", error))
    }
}

pub(super) type Attempt<T = ()> = Result<T, Failure>;

fn impossible<T>(reason: String) -> Attempt<T> {
    Err(Failure(LineStatus::Impossible, reason))
}

fn not_played<T>(reason: String) -> Attempt<T> {
    Err(Failure(LineStatus::NotPlayed, reason))
}

pub(super) struct Player<'a> {
    plan: &'a Plan,
    run: Box<dyn Run>,
    past: Past,
    /// The sentences about the current line.
    said: Vec<String>,
    /// The one of them that says most.
    gist: Option<String>,
    /// Sentences about steps of the current line, which had to be worded when those happened.
    news: Vec<(Step, String)>,
    /// The lines that show how the current line's answer comes about.
    how: Vec<String>,
    /// Whether the current line's request is still open.
    is_unanswered: bool,
    /// The server that stands in the current line.
    candidate: Option<NodeId>,
    /// The failed candidacies that the current line has needed.
    supplied: Option<Supplied>,
    /// How the latest candidacy has ended.
    tally: Option<Tally>,
    /// Why the author may have meant something else by the current line.
    warnings: Vec<String>,
    /// Whether the run has hit a limit in the middle of a line. A replay would go on from there, so that line is undone.
    is_overrun: bool,
    /// The step of the current line after which the system has run by itself.
    runs_after: Option<Step>,
    /// How many more redirects clients follow in the current line.
    redirects_left: u16,
}

/// Where the recording of a run ends.
#[derive(Clone, Copy)]
struct End {
    at: SimTime,
    interventions: usize,
    waits: usize,
}

pub(super) fn play(plan: &Plan) -> Result<Played, Mistake> {
    notation::with(Some(&plan.names), || play_lines(plan)).map_err(|error| Mistake::new(1, error.to_string()))
}

/// Why an `impossible:` line is not met if its attempt succeeds.
pub(super) fn possible() -> &'static str {
    say!("It is possible.")
}

fn play_lines(plan: &Plan) -> Result<Played, OpenError> {
    let mut player = Player::new(plan, start(plan)?, Past::new(plan));
    let mut start = player.start_script().err();
    let opens = player.run.now() + SimDuration(PAUSE.0 * 3 / 4);
    // If even the start overruns, none of its messages may arrive.
    let mut undone = player.is_overrun.then_some(End { at: SimTime(HOP.0 / 2), interventions: 0, waits: 0 });
    let mut warnings = plan.warnings.iter().peekable();
    let mut lines: Vec<LineResult> = Vec::new();
    for line in &plan.lines {
        let before = undone.unwrap_or_else(|| player.end());
        let has_ended = lines.last().is_some_and(|last| last.verdict.ends_playing());
        let verdict = match start.take() {
            Some(failure) => player.fail(failure),
            None if has_ended => LineStatus::NotReached,
            None => player.play(line),
        };
        undone = player.is_overrun.then_some(before);
        let until = if player.is_overrun { before.at } else { player.run.now().max(before.at) };
        // The first line also gets the warnings about the system, which has no result of its own.
        let own = std::iter::from_fn(|| warnings.next_if(|(number, _)| *number <= line.end));
        let own = Vec::from_iter(own.map(|(_, warning)| warning.clone()).chain(take(&mut player.warnings)));
        let gist = player.gist.take();
        lines.push(LineResult {
            number: line.number,
            text: line.text.clone(),
            caption: line.caption.clone(),
            verdict,
            sentences: [take(&mut player.said), own.clone()].concat(),
            gist: own.first().cloned().or(gist),
            warnings: own,
            is_unanswered: take(&mut player.is_unanswered) && line.kind() == Some(Kind::Request),
            how: take(&mut player.how),
            period: [before.at, until],
            runs_after: player.runs_after.take(),
            supplied: player.supplied.take(),
        });
    }
    let end = undone.unwrap_or_else(|| player.end());
    Ok(player.finish(lines, opens, end))
}

/// Opens a run with a client for each request, because it is not known yet how many will stay open.
fn start(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    let needs_client = |line: &&Line| {
        line.of_kind(Kind::Request).is_some_and(|it| it.client.is_none())
            || line.kind() == Some(Kind::Question)
    };
    let unnamed = plan.lines.iter().filter(needs_client);
    let homes = vec![None; (plan.names.clients.len() + unnamed.count()).min(limits::CLIENTS)];
    open_read(
        &Recording { schedule: Vec::new(), homes: &homes, waits: &[], commits: &[], results: &[] }
            .into_record(plan),
    )
}

impl<'a> Player<'a> {
    fn new(plan: &'a Plan, run: Box<dyn Run>, past: Past) -> Self {
        Self {
            plan,
            run,
            past,
            said: Vec::new(),
            gist: None,
            news: Vec::new(),
            how: Vec::new(),
            is_unanswered: false,
            candidate: None,
            supplied: None,
            tally: None,
            warnings: Vec::new(),
            is_overrun: false,
            runs_after: None,
            redirects_left: 0,
        }
    }

    fn play(&mut self, line: &Line) -> LineStatus {
        match self.check_work().and_then(|()| self.pass_time(self.run.now() + PAUSE)) {
            Ok(()) if line.is_denied => self.deny(line),
            Ok(()) => self.attempt(line),
            Err(failure) => self.fail(failure),
        }
    }

    fn attempt(&mut self, line: &Line) -> LineStatus {
        let before = self.snapshot();
        self.candidate = None;
        let acted = self.act(line);
        let verdict =
            self.check_script().and(acted).map_or_else(|failure| self.fail(failure), |()| LineStatus::Holds);
        if !self.is_overrun && !matches!(line.action, Action::Logs(_)) {
            self.tell_news(&before, self.candidate);
        }
        if verdict != LineStatus::Holds {
            self.gist = self.said.first().cloned();
        }
        verdict
    }

    fn fail(&mut self, Failure(verdict, reason): Failure) -> LineStatus {
        self.gist = Some(reason.clone());
        self.said.retain(|sentence| *sentence != reason);
        self.said.insert(0, reason);
        verdict
    }

    /// `impossible:` tries its line on a fork.
    fn deny(&mut self, line: &Line) -> LineStatus {
        let mut fork = self.fork();
        let verdict = fork.attempt(line);
        self.said = fork.said;
        self.warnings = fork.warnings;
        self.gist = fork.gist;
        self.say(say!("This was only an attempt, and changes nothing.").to_owned());
        let reason = match verdict {
            LineStatus::Impossible => return LineStatus::Holds,
            LineStatus::Holds => possible(),
            _ => say!("It could not be played, which does not show that it is impossible."),
        };
        self.fail(Failure(LineStatus::NotMet, reason.to_owned()))
    }

    fn act(&mut self, line: &Line) -> Attempt {
        match &line.action {
            Action::Form(form, arguments) if self.past.has_handed_over && form.kind.is_tap() => {
                self.tap(form, arguments)
            }
            Action::Form(form, arguments) => (form.play)(self, arguments),
            Action::Logs(typed) => self.reach_logs(typed),
            Action::Stated(_) => Ok(()),
        }
    }

    /// The facts for a line that needs a leader and a log.
    pub(super) fn consensus(&self) -> Attempt<ConsensusFacts> {
        let lacks_leader = || Failure(LineStatus::NotPlayed, say!("This system has no leader.").to_owned());
        self.plan.facts.consensus.ok_or_else(lacks_leader)
    }

    fn fork(&self) -> Self {
        Self::new(self.plan, self.run.fork(), self.past.clone())
    }

    /// Says what matters most in the line so far.
    fn sum_up(&mut self, sentence: String) {
        self.gist = Some(sentence.clone());
        self.say(sentence);
    }

    fn say(&mut self, sentence: String) {
        if !self.said.contains(&sentence) {
            self.said.push(sentence);
        }
    }

    /// Ends the line at a limit.
    fn overrun<T>(&mut self, reason: String) -> Attempt<T> {
        self.is_overrun = true;
        not_played(reason)
    }

    /// Where the run ends unless another line is played.
    fn end(&self) -> End {
        End {
            at: self.run.now() + PAUSE,
            interventions: self.run.fault_schedule().len(),
            waits: self.past.waits.len(),
        }
    }

    /// The messages that no line has asked for were lost, which changes no event of the run.
    fn finish(self, lines: Vec<LineResult>, opens: SimTime, end: End) -> Played {
        // Collecting would link a sort.
        let mut lost = BTreeSet::new();
        lost.extend(self.past.withheld.iter().map(|sent| sent.id));
        let mut schedule = self.run.fault_schedule()[..end.interventions].to_vec();
        for entry in &mut schedule {
            if let Some(id) = entry.what.message().filter(|id| lost.contains(id)) {
                entry.what = Intervention::Drop(id);
            }
        }
        let Past { homes, waits, committed_entries, .. } = &self.past;
        let commits = &committed_entries[..committed_entries.partition_point(|entry| entry.at <= end.at)];
        let mut record = Recording { schedule, homes, waits: &waits[..end.waits], commits, results: &lines }
            .into_record(self.plan);
        record.scenario.until = end.at;
        record.scenario.opens = opens.min(end.at);
        Played { record, lines }
    }
}
