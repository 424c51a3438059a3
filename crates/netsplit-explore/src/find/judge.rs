//! Decides whether a run meets a goal, and at which step.

use netsplit_checkers::evidence::{Answers, Doubt, Judgement};
use netsplit_checkers::history::History;
use netsplit_checkers::measures::Stale;
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::assessment::{ClientHistory, Writes, has_given_up, is_any_lost};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::expectation::{Claim, Expectation};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::deadline;
use netsplit_scenarios::expect::{Tally, missing_now};
use netsplit_scenarios::faults::whole_faults::is_fault;
use netsplit_scenarios::registry::blind_spots::check_status;
use netsplit_scenarios::registry::judge::{history, model, operation};
use netsplit_sim::describe::Violation;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{Moment, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::claims::Tested;
use super::goal::Goal;
use super::observe::{candidates, here, leaders};

/// The time that a liveness property gets after the last fault, and the least that clients get.
pub(super) const RECOVERY: SimDuration = SimDuration::from_secs(5);
/// A liveness violation counts only if the last fault ended at least this long before. A script's own five
/// seconds may have begun during the faults, unlike the deadline of an exercise.
const GRACE: SimDuration = SimDuration::from_secs(3);
/// The checker's budget for one history, which is a few milliseconds.
pub(super) const BUDGET: Budget = Budget(200_000);

/// A goal that a run has met.
pub(super) struct Met {
    pub(super) goal: Goal,
    pub(super) moment: Moment,
    pub(super) sentence: String,
}

/// Watches one run.
pub(super) struct Judge {
    goal: Goal,
    /// The protocol's own claim.
    consistency: Option<Consistency>,
    /// Whether the run's faults and length allow liveness to be judged.
    judges_liveness: bool,
    /// The time after the last fault in which clients must be served again.
    recovery: SimDuration,
    pub(super) tested: Tested,
    /// Whether the checker of the history or a property gave up.
    pub(super) is_undecided: bool,
    tally: Tally,
    /// The round in which each server last stood as a candidate, since the last election.
    candidacies: Vec<(NodeId, u64)>,
}

impl Judge {
    pub(super) fn new(
        goal: Goal,
        consistency: Option<Consistency>,
        judges_liveness: bool,
        recovery: SimDuration,
    ) -> Self {
        let (tally, candidacies) = (Tally::default(), Vec::new());
        Self {
            goal,
            consistency,
            judges_liveness,
            recovery,
            tested: Tested::default(),
            is_undecided: false,
            tally,
            candidacies,
        }
    }

    /// Checks the goals that a single moment can meet.
    pub(super) fn after_step(&mut self, run: &dyn Run, scenario: &Scenario) -> Option<Met> {
        let sentence = match &self.goal {
            Goal::Failure | Goal::Property(_) => {
                return self.violation(run, |property, _| !run.facts().is_liveness(property));
            }
            Goal::TwoLeaders => {
                let mut leaders = leaders(run);
                let (one, other) = leaders.next().zip(leaders.next())?;
                say!("{one} and {other} both lead.", one, other)
            }
            Goal::SplitVote => self.split_vote(run)?,
            Goal::Expectation(expectation) => {
                self.tally.count_event(run, run.step());
                let is_met = is_momentary(expectation, run) && self.is_met(run, scenario, expectation);
                is_met.then(|| say!("The expectation is met.").to_owned())?
            }
            _ => return None,
        };
        Some(self.met(here(run), sentence))
    }

    /// Checks the goals that need the whole run.
    pub(super) fn at_end(&mut self, run: &dyn Run, scenario: &Scenario) -> Option<Met> {
        self.tested.runs += 1;
        self.note_properties(run, scenario);
        if matches!(self.goal, Goal::TwoLeaders | Goal::SplitVote) {
            let facts = run.facts();
            let is_meant =
                |role| facts.is_leader(role) || self.goal == Goal::SplitVote && facts.is_candidate(role);
            let mut roles = run.topology().servers().flat_map(|id| run.roles(id));
            self.tested.elections += u64::from(roles.any(|(_, role)| is_meant(*role)));
        }
        if matches!(self.goal, Goal::StaleRead | Goal::LostWrite | Goal::NoProgress) {
            self.tested
                .answers
                .merge(Answers::of(run.history().iter().map(|row| operation(row, run.step()))));
        }
        let calm = run
            .fault_schedule()
            .iter()
            .rfind(|entry| is_fault(&entry.what))
            .map_or(SimTime::ZERO, |it| it.at);
        let grace = || if deadline(scenario).is_some() { SimDuration::ZERO } else { GRACE };
        let stalled =
            |judge: &Self| judge.violation(run, |_, at| judge.judges_liveness && at >= calm + grace());
        match &self.goal {
            Goal::Failure => self
                .consistency
                .and_then(|claim| self.inconsistency(run, claim))
                .or_else(|| stalled(self))
                .or_else(|| self.unread_loss(run)),
            Goal::Property(_) => stalled(self),
            Goal::Inconsistent(claim) => self.inconsistency(run, claim.of(model(scenario)?)),
            Goal::StaleRead => {
                let row = stale_reads(run, &history(run, run.step())?).next()?;
                let sentence = say!("{client} reads a value that had been overwritten.", client = row.client);
                Some(self.met(row.returned.as_ref()?.0, sentence))
            }
            Goal::LostWrite => is_any_lost(run, calm + self.recovery).then(|| loss(run)),
            Goal::NoProgress => {
                let mut late = since(run, calm + self.recovery).peekable();
                let is_stuck = late.peek().is_some() && !late.any(is_answered);
                let sentence =
                    || say!("No client is answered, {wait} after the last fault.", wait = self.recovery);
                is_stuck.then(|| self.met(here(run), sentence()))
            }
            Goal::Expectation(expectation) if !has_time(expectation) => {
                let sentence = || say!("The expectation is met.").to_owned();
                self.is_met(run, scenario, expectation).then(|| self.met(here(run), sentence()))
            }
            _ => None,
        }
    }

    /// Notes which of the wanted properties the run has tested, and whether one gave up.
    fn note_properties(&mut self, run: &dyn Run, scenario: &Scenario) {
        for (index, property) in (0..).zip(run.about().properties) {
            let is_judged = self.judges_liveness || !run.facts().is_liveness(index);
            let is_wanted = match &self.goal {
                Goal::Failure => is_judged,
                Goal::Property(name) => name == property.name,
                _ => false,
            };
            match is_wanted.then(|| check_status(run, scenario, index)) {
                Some(CheckStatus::Checked) if is_judged => self.tested.properties.extend([index]),
                Some(CheckStatus::NotChecked(_)) => {
                    self.is_undecided = true;
                    // A script says itself which runs its properties are about, and they need evidence from those.
                    if !code::is_script(run) && has_given_up(run, scenario, index) {
                        self.tested.given_up.insert(index);
                    }
                }
                _ => {}
            }
        }
    }

    fn met(&self, moment: Moment, sentence: String) -> Met {
        Met { goal: self.goal.clone(), moment, sentence }
    }

    fn is_met(&self, run: &dyn Run, scenario: &Scenario, expectation: &Expectation) -> bool {
        missing_now(run, scenario, expectation, &self.tally).is_none()
    }

    /// The first violation of a wanted property that `counts`, given its position and time.
    fn violation(&self, run: &dyn Run, counts: impl Fn(u16, SimTime) -> bool) -> Option<Met> {
        run.violations().iter().find_map(|(moment, Violation { property: index, note })| {
            let about = run.about();
            let property = &about.properties[usize::from(*index)];
            let is_wanted = !matches!(&self.goal, Goal::Property(name) if name != property.name);
            (is_wanted && counts(*index, moment.time)).then(|| Met {
                goal: Goal::Property(property.name.to_owned()),
                moment: *moment,
                sentence: say!(
                    "“{title}” is violated: {how}",
                    title = property.title,
                    how = code::sentence_in_story(run, note)
                ),
            })
        })
    }

    /// Finds the first response that the claim cannot explain.
    fn inconsistency(&mut self, run: &dyn Run, claim: Consistency) -> Option<Met> {
        let Some(clients) = ClientHistory::of(run) else {
            self.is_undecided = true;
            return None;
        };
        let whole = clients.check(claim, BUDGET);
        match clients.judgement(&whole) {
            Judgement::Fail => {}
            Judgement::Inconclusive(Doubt::Unfinished) => self.is_undecided = true,
            _ => self.tested.answers.merge(Answers::of(clients.history.operations())),
        }
        whole.witness()?;
        let verdict = |by: Moment| Some(clients.with(history(run, by.step)?.into()).check(claim, BUDGET));
        let answers = run.history().iter().filter_map(|row| Some((row.returned.as_ref()?.0, row.client)));
        let mut answers = Vec::from_iter(answers);
        answers.sort_unstable();
        let first = answers.partition_point(|(by, _)| !matches!(verdict(*by), Some(Verdict::Violation(_))));
        let (moment, client) = *answers.get(first).or(answers.last())?;
        let sentence =
            say!("With the answer to {client}, the history is not {model}.", client, model = claim.name());
        Some(Met { goal: Goal::Inconsistent(Claim(claim.name())), moment, sentence })
    }

    /// If the protocol promises that reads see every acknowledged write, a lost one is a failure before anybody reads it.
    fn unread_loss(&self, run: &dyn Run) -> Option<Met> {
        let is_promised =
            matches!(self.consistency, Some(Consistency::Linearizable(_) | Consistency::Regular(_)));
        (is_promised && Writes::of(run).lost().next().is_some()).then(|| loss(run))
    }

    /// A vote is split if a candidate times out in a round in which another one stood, and nobody has won.
    fn split_vote(&mut self, run: &dyn Run) -> Option<String> {
        if leaders(run).next().is_some() {
            self.candidacies.clear();
            return None;
        }
        let EventKind::Timer { node, .. } = run.event(run.step())?.kind else { return None };
        candidates(run).find(|candidate| *candidate == node)?;
        let round = run.state_facts().server(node, &run.node(node)).round?;
        let place = self.candidacies.iter().position(|(candidate, _)| *candidate == node);
        let lost = place.map(|place| self.candidacies.remove(place).1).filter(|before| *before != round);
        let rival =
            self.candidacies.iter().find(|(_, other)| Some(other) == lost.as_ref()).map(|(id, _)| *id);
        self.candidacies.push((node, round));
        Some(say!("{one} and {other} split the vote, and {one} tries again.", one = node, other = rival?))
    }
}

fn loss(run: &dyn Run) -> Met {
    let sentence = say!("An acknowledged write is lost.").to_owned();
    Met { goal: Goal::LostWrite, moment: here(run), sentence }
}

fn stale_reads<'a>(run: &'a dyn Run, history: &History) -> impl Iterator<Item = &'a OpRow> + use<'a> {
    let stale = Stale::reads(history).into_iter().filter(|read| read.versions > 0);
    stale.filter_map(|stale| run.history().get(stale.read))
}

fn since(run: &dyn Run, time: SimTime) -> impl Iterator<Item = &OpRow> {
    run.history().iter().filter(move |row| row.invoked.time >= time)
}

fn is_answered(row: &OpRow) -> bool {
    let is_answer =
        |outcome: &Outcome| *outcome != Outcome::Info && !outcome.is_failure(row.operation.function);
    row.returned.as_ref().is_some_and(|(_, outcome)| is_answer(outcome))
}

/// Whether the expectation is about the state at the cursor: at the time that it names, or else at any time.
fn is_momentary(expectation: &Expectation, run: &dyn Run) -> bool {
    match expectation {
        Expectation::All(parts) | Expectation::Any(parts) => parts.iter().any(|part| is_momentary(part, run)),
        _ => match time_of(expectation) {
            Some(at) => run.now() <= at && run.next_at().is_none_or(|next| at < next),
            None => matches!(
                expectation,
                Expectation::Together { .. } | Expectation::Field { .. } | Expectation::Entry { .. }
            ),
        },
    }
}

fn has_time(expectation: &Expectation) -> bool {
    time_of(expectation).is_some()
}

/// The time at which an expectation is checked, if it names one.
pub(super) fn time_of(expectation: &Expectation) -> Option<SimTime> {
    match expectation {
        Expectation::Field { at, .. }
        | Expectation::Entry { at, .. }
        | Expectation::Together { at, .. }
        | Expectation::Verdict { at, .. }
        | Expectation::Replicas { at, .. } => *at,
        _ => None,
    }
}
