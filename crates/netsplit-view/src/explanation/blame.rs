//! Puts the causes that replays have found into words, and says what would have happened without one.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use netsplit_scenarios::causes::{
    Counterfactual, Diagnosis, Failure, Origin, Request, Suspect, Unchecked, served_after,
};
use netsplit_scenarios::document::Scenario;
use netsplit_sim::history::{OpRow, Outcome, Value};
use netsplit_sim::id::{Link, Step};
use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::WhatIf;
use super::case::Case;
use super::scene::{Outline, Scene};
use crate::diagram::answers;
use crate::format;
use crate::tape::{Flight, Hindrance};
use crate::text::intervention_text;

impl Outline {
    /// Whether a sentence names a start of this fault.
    pub(super) fn names(&self, run: &dyn Run, fault: &Suspect) -> bool {
        starts(run, fault).any(|entry| self.scenes.iter().any(|scene| scene.named.contains(&entry)))
    }
}

/// The entries with which a fault begins, moves or recurs.
fn starts(run: &dyn Run, fault: &Suspect) -> impl Iterator<Item = usize> {
    let is_start = |entry: &usize| {
        *entry == fault.entries[0]
            || matches!(fault.origin, Origin::Line(_))
            || run.fault_schedule()[*entry].what.starts_fault()
    };
    fault.entries.iter().copied().filter(is_start)
}

impl Case {
    /// Adds a scene for each of these that no sentence names yet.
    pub(super) fn name_causes(&self, outline: &mut Outline, scenario: &Scenario, causes: &[Suspect]) {
        let mut scenes = Vec::new();
        for cause in causes.iter().filter(|it| !outline.names(&*self.run, it)) {
            let from_start = |sentences| Scene { sentences, ..Scene::at(Step(0)) };
            match &cause.origin {
                Origin::Flaw(name) => scenes.push(
                    self.flaw(name, &outline.scenes)
                        .unwrap_or_else(|| from_start(vec![say!("The flaw {name} is switched on.", name)])),
                ),
                Origin::Clock(position) => scenes.push(from_start(wrong_clock(scenario, *position))),
                Origin::Line(_) => {
                    let message = |entry: &usize| {
                        self.tape.journeys.position(self.run.fault_schedule()[*entry].what.message()?)
                    };
                    let may_be_blamed = |entry: &&usize| {
                        message(entry)
                            .is_some_and(|index| self.may_blame(&self.tape.messages[index], &outline.scenes))
                    };
                    let own = cause
                        .entries
                        .iter()
                        .filter(may_be_blamed)
                        .find_map(|entry| self.struck_message(*entry));
                    let hidden = say!("This story keeps some messages from their receivers in any case.");
                    scenes.push(own.unwrap_or_else(|| from_start(vec![hidden.to_owned()])));
                }
                Origin::Entry(_) | Origin::Rule(_) => match self.struck_message(cause.entries[0]) {
                    Some(scene) => scenes.push(scene),
                    None => scenes.extend(self.course(cause, &outline.scenes).into_iter().flatten()),
                },
            }
        }
        outline.add_before_conclusion(scenes);
    }

    /// The message that an entry of the fault schedule has dropped, withheld or changed.
    fn struck_message(&self, entry: usize) -> Option<Scene> {
        let index = self.tape.journeys.position(self.run.fault_schedule()[entry].what.message()?)?;
        let sent = self.tape.messages[index].sent;
        let names_it = |scene: &Scene| scene.named.contains(&entry);
        self.stopping(index, None).filter(names_it).or_else(|| {
            let mut scene = Scene { messages: [index].into(), ..Scene::at(sent) };
            self.tell_tampering(&mut scene, &mut BTreeSet::new());
            Some(scene).filter(names_it)
        })
    }

    /// When a fault began or last recurred, a message that it has stopped, and its end if that precedes the conclusion.
    fn course(&self, fault: &Suspect, scenes: &[Scene]) -> Option<Vec<Scene>> {
        let time = |entry: usize| self.run.fault_schedule()[entry].at;
        let applied = Vec::from_iter(starts(&*self.run, fault).filter(|it| self.applied_in(*it).is_some()));
        let (last, by) = (*applied.last()?, scenes.last()?.at);
        let start = self.applied_in(last)?;
        let mut scene = Scene { named: vec![last], ..Scene::at(start) };
        let told = applied.iter().filter(|entry| time(**entry) == time(last));
        scene.sentences.extend(told.filter_map(|entry| intervention_text::told_at(&*self.run, *entry)));
        let mut later = fault.entries.iter().filter_map(|entry| Some((*entry, self.applied_in(*entry)?)));
        let end = later.find(|(_, step)| start < *step && *step <= by);
        let mut course = vec![scene];
        match &self.run.fault_schedule()[last].what {
            Intervention::SetWall(_, links) => {
                let period = start..=end.map_or(by, |(_, step)| step);
                // What a request that is not served has waited for is told with the request.
                let is_unserved = matches!(self.failure, Some(Failure::Unserved(_)));
                let stopped = self.stopped_across(links, period.clone(), scenes).filter(|_| !is_unserved);
                course.extend(stopped.or_else(|| self.unheard_leader(last, period)));
            }
            Intervention::Crash(..) | Intervention::Pause(_) => {
                course[0].steps.extend([start].into_iter().chain(end.map(|(_, step)| step)));
            }
            _ => {}
        }
        course.extend(end.map(|(entry, step)| Scene {
            sentences: Vec::from_iter(self.told_end(last, entry)),
            ..Scene::at(step)
        }));
        Some(course)
    }

    /// Only the messages of the requests that are drawn may be blamed for one of them.
    fn may_blame(&self, message: &Flight, scenes: &[Scene]) -> bool {
        let mut requests = scenes.iter().flat_map(|scene| &scene.requests);
        self.failure.as_ref().and_then(Failure::request).is_none()
            || requests.any(|row| row.invoked.step == message.origin)
    }

    /// A message that a wall has stopped: one of a fan that is drawn anyway, or else the last.
    fn stopped_across(
        &self,
        links: &BTreeSet<Link>,
        period: RangeInclusive<Step>,
        scenes: &[Scene],
    ) -> Option<Scene> {
        let drawn = BTreeSet::from_iter(
            scenes.iter().flat_map(Scene::all_messages).map(|it| self.tape.messages[it].sent),
        );
        let by = *period.end();
        let stopped = self.tape.find(self.tape.first()..=by, |it| {
            let is_stopped = matches!(it.stop(by), Some((Hindrance::Wall, step)) if period.contains(&step));
            is_stopped && links.contains(&it.id.link) && self.may_blame(it, scenes)
        });
        let index = stopped.into_iter().max_by_key(|it| drawn.contains(&self.tape.messages[*it].sent))?;
        self.stopping(index, None)
    }

    /// How a wall that has stopped none of a request's messages can matter to it: it has led to an election.
    fn unheard_leader(&self, wall: usize, period: RangeInclusive<Step>) -> Option<Scene> {
        let (step, candidate) =
            (period.start().0..=period.end().0).map(Step).find_map(|it| Some((it, self.stands_in(it)?)))?;
        let mut scene = self.silence(step).filter(|scene| scene.named.contains(&wall))?;
        scene.append(Scene {
            sentences: vec![say!("{candidate} hears no leader, and starts an election.", candidate)],
            ..Scene::at(step)
        });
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
    let is_liar = |server| run.roles(server).iter().any(|(_, role)| run.facts().is_liar(*role));
    let mut remarks = Vec::new();
    if has_random_loss(run, scenario, &diagnosis.causes) {
        remarks.push(
            say!("Links lose messages at random. Which of those losses matter was not checked.").to_owned(),
        );
    } else if diagnosis.causes.is_empty() && run.topology().servers().any(is_liar) {
        remarks.push(
            say!("No fault is needed for this, beyond a server that does not follow the protocol.")
                .to_owned(),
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

impl Case {
    /// `Without the wall, c2 reads C.` `None` if the other run never sends the request, or if its client gets the same.
    pub(super) fn what_if(
        &self,
        run: &dyn Run,
        scenario: &Scenario,
        diagnosis: &Diagnosis,
        failure: &Failure,
    ) -> Option<WhatIf> {
        let Counterfactual { cause, run: other, record } = diagnosis.without.as_ref()?;
        let all = Vec::from_iter(diagnosis.causes.iter().chain(&diagnosis.harmless));
        let name = self.distinct_noun(scenario, cause, &all);
        let text = match failure.request() {
            Some(request) => other_result(run, &**other, failure, request, &name)?,
            None => say!("Without {cause}, the property holds.", cause = name),
        };
        let at = failure.moment(run).time;
        let other_end = failure.request().and_then(|it| Some(it.find(&**other)?.returned.as_ref()?.0.time));
        let at = other_end.map_or(at, |end| end.max(at));
        Some(WhatIf { text, cause: cause.clone(), record: Box::new(record.clone()), at })
    }

    /// `the crash of n2`. Its time follows if that could mean another of `all`.
    fn distinct_noun(&self, scenario: &Scenario, fault: &Suspect, all: &[&Suspect]) -> String {
        let run = &*self.run;
        let own = noun(run, scenario, fault);
        let is_unique = all.iter().filter(|other| noun(run, scenario, other) == own).count() == 1;
        let latest_start = starts(run, fault).filter(|entry| self.applied_in(*entry).is_some()).last();
        match latest_start.filter(|_| !is_unique).map(|entry| (entry, &run.fault_schedule()[entry])) {
            Some((entry, Scheduled { what: Intervention::SetWall(..), .. })) => self.wall_name(entry),
            // The time of a sequence means nothing to its reader.
            Some(_) if run.extension().sequence.is_some() => {
                let later = all.iter().filter(|it| {
                    noun(run, scenario, it) == own && it.entries.first() > fault.entries.first()
                });
                match later.count() {
                    0 => say!("{fault} this time", fault = own),
                    _ => say!("{fault} at an earlier time", fault = own),
                }
            }
            Some((_, entry)) => say!("{fault} at {time}", fault = own, time = format::time(entry.at)),
            None => own,
        }
    }
}

/// What a request gets in the run without a cause.
fn other_result(
    run: &dyn Run,
    other: &dyn Run,
    failure: &Failure,
    request: Request,
    cause: &str,
) -> Option<String> {
    let (own, row) = (request.find(run)?, request.find(other)?);
    let result = |run: &dyn Run, row: &OpRow| row.returned_by(run.step()).map(|(_, outcome)| outcome);
    let client = own.client;
    Some(match result(other, row) {
        Some(Outcome::Ok(_)) if matches!(failure, Failure::Lost(_) | Failure::Conflict(_)) => {
            say!("Without {cause}, {value} is not lost.", cause, value = answers::label(run, &row.operation))
        }
        Some(Outcome::Ok(_) | Outcome::Many(_)) if matches!(failure, Failure::Late(..)) => {
            let took = format::elapsed(served_after(other, row)?);
            say!("Without {cause}, {client} waits only {took}.", cause, client, took)
        }
        same if same == result(run, own) => return None,
        None | Some(Outcome::Info) => say!("Without {cause}, {client} gets no answer.", cause, client),
        Some(Outcome::Fail) => say!("Without {cause}, {client} is refused.", cause, client),
        Some(Outcome::Ok(Value::Absent)) if row.operation.is_read() => {
            say!("Without {cause}, {client} finds no value.", cause, client)
        }
        Some(_) if row.operation.is_read() => {
            let value = answers::answer_by(other, row, other.step());
            say!("Without {cause}, {client} reads {value}.", cause, client, value)
        }
        Some(_) => say!("Without {cause}, {client}'s request succeeds.", cause, client),
    })
}

fn noun(run: &dyn Run, scenario: &Scenario, fault: &Suspect) -> String {
    let first = match &fault.origin {
        Origin::Flaw(name) => return say!("the flaw {name}", name),
        Origin::Clock(position) => {
            return say!("the wrong clock of {id}", id = scenario.clocks[*position].node);
        }
        Origin::Rule(rule) if scenario.extension.faults[*rule].every.is_some() => {
            return say!("the recurring fault").to_owned();
        }
        Origin::Rule(_) if starts(run, fault).nth(1).is_some() => return say!("the fault").to_owned(),
        Origin::Line(_) => {
            let messages =
                fault.entries.iter().filter_map(|entry| run.fault_schedule()[*entry].what.message());
            let links = Vec::from_iter(messages.map(|id| id.link));
            return match links[..] {
                [Link { from, to }, ..] if links.iter().all(|link| *link == links[0]) => {
                    say!("the loss of the message from {from} to {to}", from, to)
                }
                [Link { from, .. }, ..] if links.iter().all(|link| link.from == from) => {
                    say!("the loss of the messages from {from}", from)
                }
                _ => say!("the loss of those messages").to_owned(),
            };
        }
        Origin::Entry(_) | Origin::Rule(_) => &run.fault_schedule()[fault.entries[0]].what,
    };
    match (first, first.message().map(|id| (id.link.from, id.link.to))) {
        (Intervention::SetWall(..), _) => say!("the wall").to_owned(),
        (Intervention::Crash(id, CrashKind::LoseDisk), _) => say!("the lost disk of {id}", id),
        (Intervention::Crash(id, _), _) => say!("the crash of {id}", id),
        (Intervention::Pause(id), _) => say!("the pause of {id}", id),
        (Intervention::ClockOffset(id, _) | Intervention::ClockDrift(id, _), _) => {
            say!("the wrong clock of {id}", id)
        }
        (Intervention::SetDisk(id, _), _) => say!("the change to the disk of {id}", id),
        (Intervention::SetLink(..) | Intervention::ChangeLinks(_), _) => {
            say!("the change to the network").to_owned()
        }
        (Intervention::FireTimer(id, _), _) => say!("the early timeout of {id}", id),
        (Intervention::Drop(_), Some((from, to))) => {
            say!("the loss of the message from {from} to {to}", from, to)
        }
        (Intervention::Retime(..) | Intervention::DeliverNow(_), Some((from, to))) => {
            say!("the changed timing of the message from {from} to {to}", from, to)
        }
        (Intervention::Duplicate(_), Some((from, to))) => {
            say!("the second copy of the message from {from} to {to}", from, to)
        }
        _ => say!("the fault").to_owned(),
    }
}
