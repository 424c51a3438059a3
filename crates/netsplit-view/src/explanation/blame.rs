//! Puts the causes that replays have found into words, and says what would have happened without one.

use std::collections::BTreeSet;

use netsplit_scenarios::causes::{
    Counterfactual, Diagnosis, Failure, Origin, Suspect, Unchecked, served_after,
};
use netsplit_scenarios::document::Scenario;
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::case::Case;
use super::scene::{Outline, Scene};
use crate::diagram::answers;
use crate::format;
use crate::text::intervention_text;

impl Outline {
    /// Whether a sentence names a start of this fault.
    pub(super) fn names(&self, run: &dyn Run, fault: &Suspect) -> bool {
        starts(run, fault).any(|entry| self.scenes.iter().any(|scene| scene.named.contains(&entry)))
    }
}

/// The entries with which a fault begins, moves or recurs.
fn starts(run: &dyn Run, fault: &Suspect) -> impl Iterator<Item = usize> {
    let is_start =
        |entry: &usize| *entry == fault.entries[0] || run.fault_schedule()[*entry].what.starts_fault();
    fault.entries.iter().copied().filter(is_start)
}

impl Case {
    /// Adds a scene for each of these that no sentence names yet.
    pub(super) fn name_causes(&self, outline: &mut Outline, scenario: &Scenario, causes: &[Suspect]) {
        let mut scenes = Vec::new();
        for cause in causes.iter().filter(|it| !outline.names(&*self.run, it)) {
            let from_start = |sentences| Scene { sentences, ..Scene::at(Step(0)) };
            scenes.extend(match &cause.origin {
                Origin::Flaw(name) => self
                    .flaw(name, &outline.scenes)
                    .or_else(|| Some(from_start(vec![say!("The flaw {name} is switched on.", name)]))),
                Origin::Clock(position) => Some(from_start(wrong_clock(scenario, *position))),
                Origin::Entry(_) | Origin::Rule(_) => self.beginning(cause),
            });
        }

        outline.add_before_conclusion(scenes);
    }

    /// When a fault began, or last recurred.
    fn beginning(&self, fault: &Suspect) -> Option<Scene> {
        let time = |entry: usize| self.run.fault_schedule()[entry].at;
        let applied = Vec::from_iter(starts(&*self.run, fault).filter(|it| self.applied_in(*it).is_some()));
        let latest = time(*applied.last()?);
        let mut scene = Scene::at(self.applied_in(*applied.last()?)?);
        let told = applied.iter().filter(|entry| time(**entry) == latest);
        scene.sentences.extend(told.filter_map(|entry| intervention_text::told_at(&*self.run, *entry)));
        Some(scene)
    }
}

fn wrong_clock(scenario: &Scenario, position: usize) -> Vec<String> {
    let clock = scenario.clocks[position];
    let (id, length) = (clock.node, SimDuration(clock.offset.unsigned_abs()));
    let share = format::percent(clock.drift_ppm.unsigned_abs());
    let offset = match clock.offset {
        ..0 => Some(say!("{id}'s clock is {length} behind.", id, length)),
        0 => None,
        1.. => Some(say!("{id}'s clock is {length} ahead.", id, length)),
    };
    let drift = match clock.drift_ppm {
        ..0 => Some(say!("{id}'s clock runs {share} slow.", id, share)),
        0 => None,
        1.. => Some(say!("{id}'s clock runs {share} fast.", id, share)),
    };
    offset.into_iter().chain(drift).collect()
}

/// The entries of the fault schedule that no sentence may name.
pub(super) fn harmless_entries(diagnosis: &Diagnosis) -> BTreeSet<usize> {
    let mut entries = BTreeSet::new();
    entries.extend(diagnosis.harmless.iter().flat_map(|it| &it.entries));
    entries
}

/// What there is to say if no fault is needed, if others would do too, or if chance plays a part.
pub(super) fn remarks(run: &dyn Run, scenario: &Scenario, diagnosis: &Diagnosis) -> Vec<String> {
    let mut remarks = Vec::new();
    if has_random_loss(run, scenario, &diagnosis.causes) {
        remarks.push(
            say!("Links lose messages at random. Which of those losses matter was not checked.").to_owned(),
        );
    } else if diagnosis.causes.is_empty() {
        remarks.push(say!("No fault is needed for this.").to_owned());
    }
    if diagnosis.is_overdetermined {
        remarks.push(
            say!("Without any one of these faults, others of this run would still cause it.").to_owned(),
        );
    }
    if !diagnosis.settings.is_empty() {
        let names = diagnosis.settings.join(", ");
        remarks
            .push(say!("Each of these settings allows it, and its default value does not: {names}.", names));
    }
    remarks
}

/// Whether links lose messages at random, in the run that has only these faults.
fn has_random_loss(run: &dyn Run, scenario: &Scenario, causes: &[Suspect]) -> bool {
    let network = &scenario.network;
    let mut models = network.links.iter().map(|(_, model)| model).chain([&network.link]);
    let sets_loss = |entry: &usize| match &run.fault_schedule()[*entry].what {
        Intervention::SetLink(_, model) => model.loss_ppm > 0,
        Intervention::ChangeLinks(change) => change.loss_ppm.is_some_and(|ppm| ppm > 0),
        _ => false,
    };
    models.any(|model| model.loss_ppm > 0) || causes.iter().flat_map(|it| &it.entries).any(sets_loss)
}

pub(super) fn unchecked(why: Unchecked) -> &'static str {
    match why {
        Unchecked::NotReproduced => {
            say!("Which faults matter was not checked, since a replay of the same requests goes differently.")
        }
        Unchecked::TooLong => {
            say!("Which faults matter was not checked, since the replays would take too long.")
        }
    }
}

/// `Without the wall, c2 reads C.` `None` if the other run never sends the request.
pub(super) fn what_if(
    run: &dyn Run,
    scenario: &Scenario,
    diagnosis: &Diagnosis,
    failure: &Failure,
) -> Option<String> {
    let Counterfactual { cause, run: other, .. } = diagnosis.without.as_ref()?;
    let all = Vec::from_iter(diagnosis.causes.iter().chain(&diagnosis.harmless));
    let cause = distinct_noun(run, scenario, cause, &all);
    let Some(request) = failure.request() else {
        return Some(say!("Without {cause}, the property holds.", cause));
    };
    let (row, client) = (request.find(&**other)?, request.client);
    Some(match row.returned_by(other.step()).map(|(_, outcome)| outcome) {
        None | Some(Outcome::Info) => say!("Without {cause}, {client} gets no answer.", cause, client),
        Some(Outcome::Fail) => say!("Without {cause}, {client} is refused.", cause, client),
        Some(_) if matches!(failure, Failure::Lost(_)) => {
            say!("Without {cause}, {value} is not lost.", cause, value = answers::label(run, &row.operation))
        }
        Some(_) if matches!(failure, Failure::Late(..)) => {
            let took = format::elapsed(served_after(&**other, row)?);
            say!("Without {cause}, {client} waits only {took}.", cause, client, took)
        }
        Some(_) if row.operation.is_read() && !matches!(failure, Failure::Unserved(_)) => {
            let value = answers::answer_by(&**other, row, other.step());
            say!("Without {cause}, {client} reads {value}.", cause, client, value)
        }
        Some(_) => say!("Without {cause}, the request of {client} succeeds.", cause, client),
    })
}

/// What a fault is about, as far as its noun says.
#[derive(PartialEq)]
enum Kind<'a> {
    Wall,
    Crash(NodeId),
    Pause(NodeId),
    Clock(NodeId),
    Disk(NodeId),
    Flaw(&'a str),
    Recurring,
    Links,
    LostMessage,
    Other,
}

impl<'a> Kind<'a> {
    fn of(run: &dyn Run, scenario: &Scenario, fault: &'a Suspect) -> Self {
        match &fault.origin {
            Origin::Flaw(name) => Self::Flaw(name),
            Origin::Clock(position) => Self::Clock(scenario.clocks[*position].node),
            Origin::Rule(rule) if scenario.extension.faults[*rule].every.is_some() => Self::Recurring,
            Origin::Rule(_) if starts(run, fault).nth(1).is_some() => Self::Other,
            Origin::Entry(_) | Origin::Rule(_) => match run.fault_schedule()[fault.entries[0]].what {
                Intervention::SetWall(..) => Self::Wall,
                Intervention::Crash(id, _) => Self::Crash(id),
                Intervention::Pause(id) => Self::Pause(id),
                Intervention::ClockOffset(id, _) | Intervention::ClockDrift(id, _) => Self::Clock(id),
                Intervention::SetDisk(id, _) => Self::Disk(id),
                Intervention::SetLink(..) | Intervention::ChangeLinks(_) => Self::Links,
                Intervention::Drop(_) => Self::LostMessage,
                _ => Self::Other,
            },
        }
    }
}

/// `the crash of n2`, or its time if that could mean another of `all`.
fn distinct_noun(run: &dyn Run, scenario: &Scenario, fault: &Suspect, all: &[&Suspect]) -> String {
    let kind = Kind::of(run, scenario, fault);
    let is_unique = all.iter().filter(|other| Kind::of(run, scenario, other) == kind).count() == 1;
    match kind {
        Kind::Flaw(name) => say!("the flaw {name}", name),
        Kind::Wall if is_unique => say!("the wall").to_owned(),
        Kind::Crash(id) if is_unique => say!("the crash of {id}", id),
        Kind::Pause(id) if is_unique => say!("the pause of {id}", id),
        Kind::Clock(id) if is_unique => say!("the wrong clock of {id}", id),
        Kind::Disk(id) if is_unique => say!("the change to the disk of {id}", id),
        Kind::Recurring if is_unique => say!("the recurring fault").to_owned(),
        Kind::Links if is_unique => say!("the change to the network").to_owned(),
        Kind::LostMessage if is_unique => say!("the loss of the message").to_owned(),
        _ => {
            let time = fault.entries.first().map(|entry| run.fault_schedule()[*entry].at).unwrap_or_default();
            say!("the fault that begins at {time}", time = format::time(time))
        }
    }
}
