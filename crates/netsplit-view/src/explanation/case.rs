//! The run that is being explained, with a cursor of its own.

use std::collections::BTreeSet;
use std::pin::Pin;

use netsplit_scenarios::assessment::ClientHistory;
use netsplit_scenarios::causes::{Checker, Failure, Request, served_after};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::pausing::pause;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::{Mark, Weight, node_names};
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::note::Note;
use netsplit_sim::run::{self, Run, Stopped};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::scene::{Outline, Scene};
use super::subjects::request_of_outage;
use super::{BEFORE_REPLAYS, Progress, Unexplained};
use crate::format;
use crate::history::served;
use crate::tape::Tape;

/// The steps that are replayed between two pauses. One of a script can take 0.2 ms.
pub(super) const REPLAYED_AT_ONCE: u32 = 32;
/// The steps that are copied to the tape between two pauses.
const COPIED_AT_ONCE: u64 = 256;
/// The tape begins so many steps before the first request of a subject, which leaves room for an election.
const BEFORE_REQUEST: u64 = 20_000;

pub(super) struct Case {
    pub(super) run: Box<dyn Run>,
    pub(super) tape: Tape,
    /// Nothing later is known.
    pub(super) end: Step,
    /// What the outline is about, if that is a failure.
    pub(super) failure: Option<Failure>,
    /// The note of the violation, if it is about a property.
    pub(super) violation: Option<Note>,
    /// The entries of the fault schedule that the failure does not need. They are drawn, but not named.
    pub(super) harmless: BTreeSet<usize>,
    /// The requests up to the end, wherever the cursor is.
    requests: Vec<OpRow>,
    progress: Progress,
}

type Scenes<'a> = Pin<Box<dyn Future<Output = Result<Outline, Unexplained>> + 'a>>;

/// What explains the subjects that are no single request. It is a third of all the code, so a small figure loads it only
/// for a violation.
pub(super) struct OtherSubjects {
    scenes: for<'a> fn(&'a mut Case, &'a Subject) -> Scenes<'a>,
    pub(super) checker: Checker,
}

pub(super) static OTHER_SUBJECTS: OtherSubjects = OtherSubjects {
    scenes: |case, subject| Box::pin(case.scenes_of_other(subject)),
    checker: ClientHistory::begin,
};

impl Case {
    pub(super) async fn open(run: Box<dyn Run>, end: Step, progress: Progress) -> Result<Self, Stopped> {
        let mut case = Self {
            run,
            tape: Tape::default(),
            end,
            failure: None,
            violation: None,
            harmless: BTreeSet::new(),
            requests: Vec::new(),
            progress,
        };
        case.go(end).await?;
        case.requests = case.run.history().to_vec();
        Ok(case)
    }

    /// Chooses the scenes. The cursor must be at the end.
    pub(super) async fn outline(
        &mut self,
        subject: &Subject,
        others: Option<&OtherSubjects>,
    ) -> Result<Outline, Unexplained> {
        let mut outline = match subject {
            Subject::Property(_) | Subject::Inconsistency(_) | Subject::State(_) => {
                (others.ok_or(Unexplained::Nothing)?.scenes)(self, subject).await?
            }
            _ => self.scenes_of_request(subject).await?,
        };
        // The clues of a built-in protocol lead to the lies behind a violation.
        if self.violation.is_none() || code::is_script(&*self.run) {
            let lies = self.lies(&outline.scenes).await?;
            outline.add_before_conclusion(lies);
        }
        self.tell_all_tampering(&mut outline.scenes);
        Ok(outline)
    }

    async fn scenes_of_other(&mut self, subject: &Subject) -> Result<Outline, Unexplained> {
        match subject {
            Subject::Property(name) => self.violation(name).await,
            Subject::Inconsistency(claim) => self.inconsistency(*claim).await,
            Subject::State(sentence) => self.state(sentence).await,
            _ => Err(Unexplained::Nothing),
        }
    }

    async fn scenes_of_request(&mut self, subject: &Subject) -> Result<Outline, Unexplained> {
        let request = match subject {
            Subject::Property(_) | Subject::Inconsistency(_) | Subject::State(_) => None,
            Subject::LostWrite => return self.lost_write().await,
            Subject::StaleRead => self.latest_stale_read(),
            Subject::Request(invoked) if let Some((row, fate)) = self.gone_write(*invoked) => {
                return self.loss(row, fate).await;
            }
            Subject::Request(invoked) => served::row(&*self.run, *invoked),
            Subject::Outage => request_of_outage(&*self.run),
        };
        let request = request.cloned().ok_or(Unexplained::Nothing)?;
        // An outage that has only delayed a request is gone if the wait is no more than half as long.
        if let Some(took) = served_after(&*self.run, &request).filter(|_| *subject == Subject::Outage) {
            self.is_about(&request, |it| Failure::Late(it, SimDuration(took.0 / 2)));
        }
        self.request(&request).await
    }

    /// Notes that the outline is about the failure of a request, unless it is about one already. The cursor must be at the end.
    pub(super) fn is_about(&mut self, row: &OpRow, failure: impl FnOnce(Request) -> Failure) {
        self.failure.get_or_insert_with(|| failure(Request::of(&*self.run, row)));
    }

    /// Whether a request has ended without success in this step.
    pub(super) fn has_failed_in(&self, step: Step) -> bool {
        let has_failed = |row: &OpRow| {
            row.returned
                .as_ref()
                .is_some_and(|(at, it)| at.step == step && it.is_failure(row.operation.function))
        };
        self.requests.iter().rev().any(has_failed)
    }

    /// Moves the cursor to just after a step.
    pub(super) async fn go(&mut self, step: Step) -> Result<(), Stopped> {
        if step != self.run.step() {
            self.run.approach_step(step)?;
            while self.run.run_to_step(step, REPLAYED_AT_ONCE)? == run::Progress::Underway {
                pause().await;
            }
        }
        Ok(())
    }

    /// Makes the tape of the steps that lead up to `last`, which is the end from now on.
    pub(super) async fn record(&mut self, first: Step, last: Step) -> Result<(), Stopped> {
        (self.tape, self.end) = (Tape::starting_at(first), last);
        for step in (first.0..=last.0).map(Step) {
            let is_evicted = step > Step(0) && self.run.event(step).is_none();
            if is_evicted {
                // Only a replay restores an event, so the cursor must pass it.
                self.go(Step(step.0 - 1)).await?;
                self.run.step_forward()?;
            }
            self.tape.add(&*self.run, &self.requests);
            if step.0 % if is_evicted { REPLAYED_AT_ONCE.into() } else { COPIED_AT_ONCE } == 0 {
                let share = (step.0 - first.0) as f64 / (last.0 - first.0 + 1) as f64;
                self.progress.set(self.progress.get().max(BEFORE_REPLAYS * share));
                pause().await;
            }
        }
        Ok(())
    }

    /// Makes the tape for these requests.
    pub(super) async fn record_around(&mut self, rows: &[&OpRow], last: Step) -> Result<(), Stopped> {
        let first = rows.iter().map(|row| row.invoked.step).min().unwrap_or(last);
        self.record(Step(first.0.saturating_sub(BEFORE_REQUEST)), last).await
    }

    /// The sentence of the last notable note of a step, or of a marked one. Violations and printed lines do not count.
    pub(super) fn noted(&self, step: Step) -> Option<String> {
        let rule = |note: &Note| &self.run.about().rules[usize::from(note.rule)];
        let notes = self.tape.notes_in(step..=step).iter().map(|(_, note)| note).filter(|note| {
            rule(note).weight == Weight::Notable
                && rule(note).mark != Some(Mark::Violation)
                && !code::is_printed(&*self.run, note)
                && !self.run.facts().evidence().is_flaw(note.rule)
        });
        let note = notes.max_by_key(|note| rule(note).mark.is_some())?;
        // Where a flaw acts, a server may be wrong to speak of a majority.
        let is_flawed = self
            .tape
            .notes_in(step..=step)
            .iter()
            .any(|(_, it)| self.run.facts().evidence().is_flaw(it.rule));
        match rule(note).mark.filter(|_| is_flawed) {
            Some(Mark::Election) => self.new_role(step),
            Some(Mark::Commit) => {
                Some(say!("{node} takes that for enough, and commits.", node = self.tape.event(step).node?))
            }
            _ => Some(self.sentence(note)),
        }
    }

    pub(super) fn sentence(&self, note: &Note) -> String {
        format::capital(&self.run.about().sentence(note))
    }

    /// The servers at which something of these scenes happens.
    pub(super) fn servers_in<'a>(&self, scenes: impl IntoIterator<Item = &'a Scene>) -> BTreeSet<NodeId> {
        let mut nodes = BTreeSet::new();
        for scene in scenes {
            let links = scene.all_messages().map(|index| self.tape.messages[index].id.link);
            nodes.extend(links.flat_map(|link| [link.from, link.to]));
            nodes.extend(scene.steps.iter().filter_map(|step| self.tape.event(*step).node));
        }
        nodes.retain(|node| !node.is_client());
        nodes
    }

    /// The step in which a server took the role that it has after a step, and that role.
    pub(super) fn role_at(&self, server: NodeId, step: Step) -> Option<(Step, u16)> {
        let roles = self.run.roles(server);
        let (since, role) = roles[..roles.partition_point(|(since, _)| since.step <= step)].last()?;
        Some((since.step, *role))
    }

    /// The step in which a server became the cluster's leader, if it believes after this step that it is.
    pub(super) fn leads_since(&self, server: NodeId, step: Step) -> Option<Step> {
        let (since, role) = self.role_at(server, step)?;
        let facts = self.run.facts();
        (facts.has_cluster_leader() && facts.is_leader(role)).then_some(since)
    }
}

/// `n1, n2 and n4`.
pub(super) fn listed(nodes: impl IntoIterator<Item = NodeId>) -> String {
    format::joined(&node_names::listed(&Vec::from_iter(BTreeSet::from_iter(nodes))))
}
