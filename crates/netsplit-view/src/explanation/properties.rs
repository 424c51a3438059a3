//! A violated property, or any other state of the servers: the events that conflict, and the faults between them.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::causes::Failure;
use netsplit_scenarios::edit::code;
use netsplit_sim::describe::{Mark, Violation};
use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::note::Note;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::Unexplained;
use super::case::{Case, listed};
use super::proof::Reach;
use super::scene::{Outline, Scene};
use crate::diagram::story::{Change, TextStyle};
use crate::tape::{Flight, Hindrance};

/// The causes of a violation are sought among so many steps.
const SEARCHED: u64 = 200_000;
/// The most earlier events of an explanation.
const MOST_EVENTS: usize = 3;

impl Case {
    pub(super) async fn violation(&mut self, name: &str) -> Result<Outline, Unexplained> {
        let properties = self.run.about().properties;
        let found =
            self.run.violations().iter().find(|(_, it)| properties[usize::from(it.property)].name == name);
        let (moment, violation @ Violation { property, note }) = *found.ok_or(Unexplained::Nothing)?;
        self.failure = Some(Failure::Property(name.to_owned()));
        self.violation = Some(note);
        let (end, title) = (moment.step, properties[usize::from(property)].title);
        let mut outline = Outline { key: self.run.about().key_argument(&note), ..Outline::default() };
        outline.title = say!("Why “{title}” is violated", title);
        let verdict = match self.sentence(&note) {
            claim if self.run.facts().is_unmet_claim(note.rule) => say!("So this is false: “{claim}”", claim),
            sentence => sentence,
        };
        if self.run.map().is_some() {
            self.end = end;
            return Ok(self.faults_before(outline, verdict));
        }
        self.record(Step(end.0.saturating_sub(SEARCHED)), end).await?;
        let mut in_note = code::nodes_of(&*self.run, &note);
        in_note.retain(|node| !node.is_client());
        let mut named = BTreeSet::from_iter(in_note.iter().copied());
        // A liveness property fails at its deadline, whatever happens in that step.
        let is_deadline = self.run.facts().is_liveness(property);
        let culprit = self.tape.event(end).node.filter(|_| !is_deadline).or(in_note.first().copied());
        let leaders = self.two_leaders();
        named.extend(culprit.iter().chain(leaders.iter().flatten()).filter(|node| !node.is_client()));
        let mut conclusion = if is_deadline { Scene::at(end) } else { self.decision(end) };
        if code::is_script(&*self.run) {
            outline.scenes = match is_deadline {
                true => self.missed_deadline(violation, &named, culprit, &mut conclusion).await?,
                false => self.script_violation(violation, &named, &mut conclusion).await?,
            };
            outline.is_partial = true;
        } else {
            outline.scenes = self.conflicts(&note, end);
            outline.is_partial = outline.scenes.is_empty() && conclusion.missing.is_empty();
        }
        conclusion.say(verdict);
        conclusion
            .sentences
            .extend(leaders.map(|it| say!("There are two leaders: {servers}.", servers = listed(it))));
        let mark = Change::Mark(TextStyle::Alarm.of(say!("violation")));
        conclusion.marks.extend(culprit.map(|node| (end, node, mark)));
        self.add_faults(&mut outline, conclusion, &named);
        Ok(outline)
    }

    /// The earlier events that a violation in this step contradicts.
    pub(super) fn conflicts(&self, violation: &Note, step: Step) -> Vec<Scene> {
        let earlier = self.tape.notes_in(self.tape.first()..=Step(step.0.saturating_sub(1)));
        let scenes = self.run.facts().evidence().conflicts.iter().filter_map(|clue| {
            let mut linked = earlier.iter().filter(|(_, note)| clue.links(note, violation));
            let (step, note) = if clue.takes_first { linked.next() } else { linked.next_back() }?;
            let mut scene = self.decision(*step);
            if self.noted(*step).is_none() {
                scene.sentences = vec![self.sentence(note)];
            }
            Some(scene)
        });
        scenes.collect()
    }

    /// How the servers have come to lead, or to stand for election.
    pub(super) async fn state(&mut self, sentence: &str) -> Result<Outline, Unexplained> {
        let mut outline = Outline { title: say!("What has led to this").to_owned(), ..Outline::default() };
        if self.run.map().is_some() {
            return Ok(self.faults_before(outline, sentence.to_owned()));
        }
        let end = self.end;
        self.record(Step(end.0.saturating_sub(SEARCHED)), end).await?;
        // The answers after a script's last sentence change nothing.
        let is_told = code::is_script(&*self.run) && self.run.extension().sequence.is_some();
        let said =
            (self.tape.first().0..=end.0).map(Step).rfind(|step| is_told && self.noted(*step).is_some());
        let end = said.unwrap_or(end);
        self.end = end;
        let facts = self.run.facts();
        let roles = self.run.topology().servers().filter_map(|server| self.role_at(server, end));
        let roles = roles.filter(|(_, role)| {
            facts.has_cluster_leader() && (facts.is_leader(*role) || facts.is_candidate(*role))
        });
        let steps = roles
            .map(|(since, _)| since)
            .filter(|since| (self.tape.first().max(Step(1))..end).contains(since));
        outline.scenes = steps.take(MOST_EVENTS).map(|step| self.decision(step)).collect();
        outline.scenes.extend(said.and_then(|_| self.in_own_words()).into_iter().flatten());
        outline.is_partial = outline.scenes.is_empty();
        let mut conclusion = self.decision(end);
        conclusion.say(sentence.to_owned());
        if code::is_script(&*self.run) {
            let servers = self.servers_in(outline.scenes.iter().chain([&conclusion]));
            outline.scenes.extend(self.forgetting(&servers).await?);
        }
        self.add_faults(&mut outline, conclusion, &BTreeSet::new());
        Ok(outline)
    }

    /// A service map has traces, so its explanation only names the orders and the causes.
    fn faults_before(&self, mut outline: Outline, sentence: String) -> Outline {
        outline.scenes = self.interventions(|what| matches!(what, Intervention::Order(..)));
        outline.scenes.push(Scene { sentences: vec![sentence], ..Scene::at(self.end) });
        outline
    }

    /// The two servers that lead at the end, if one of them has just begun to.
    fn two_leaders(&self) -> Option<Vec<NodeId>> {
        let is_up = |server: &NodeId| self.run.status_at(*server, self.end).0 != Status::Crashed;
        let leaders = self.run.topology().servers().filter(is_up);
        let leaders = Vec::from_iter(leaders.filter(|server| self.leads_since(*server, self.end).is_some()));
        let is_news = leaders.iter().any(|server| self.leads_since(*server, self.end) == Some(self.end));
        (leaders.len() == 2 && is_news).then_some(leaders)
    }

    /// What a node has done in a step, and what has led to it.
    pub(super) fn decision(&self, step: Step) -> Scene {
        let event = self.tape.event(step);
        if event.node.is_some_and(|node| self.leads_since(node, step) == Some(step)) {
            return self.election(step);
        }
        let is_marked = |mark| matches!(mark, Some(Mark::Commit | Mark::Client | Mark::Election));
        let rules = self.run.about().rules;
        let is_decision =
            self.tape.notes_in(step..=step).iter().any(|(_, it)| is_marked(rules[usize::from(it.rule)].mark));
        let ended =
            self.run.history().iter().rfind(|row| row.returned.as_ref().is_some_and(|it| it.0.step == step));
        let mut scene = match ended.filter(|_| !code::is_script(&*self.run)) {
            Some(row) => Scene { at: step, ..self.in_brief(row) },
            None => {
                let mut scene = Scene::at(step);
                let has_round = is_decision
                    || code::is_script(&*self.run)
                    || self.run.facts().sequences().consensus.is_none();
                self.prove(&mut scene, step, if has_round { Reach::DECISION } else { Reach::TRIGGER });
                scene.sentences.extend(self.noted(step).or_else(|| self.trigger(step)));
                scene
            }
        };
        scene.steps.insert(step);
        scene
    }

    /// What has made a node act in a step.
    pub(super) fn trigger(&self, step: Step) -> Option<String> {
        let event = self.tape.event(self.tape.decided_in(step));
        match (event.handles.map(|index| &self.tape.messages[index]), event.kind?) {
            (Some(message), _) if message.from() == message.to() => Some(say!(
                "{node} sends {what} to itself.",
                node = message.to(),
                what = self.quoted(message.kind)
            )),
            (Some(message), _) => {
                let (what, from, to) = (self.quoted(message.kind), message.from(), message.to());
                Some(say!("{to} receives {what} from {from}.", to, what, from))
            }
            (None, EventKind::Timer { node, timer, .. }) if !node.is_client() => {
                let name = self.run.about().timers.get(usize::from(timer.0))?.name;
                Some(say!("The timer “{name}” runs out at {node}.", name, node))
            }
            _ => None,
        }
    }

    /// Takes the messages before the last out of a scene, and tells them.
    fn way_to(&self, scene: &mut Scene) -> Option<Scene> {
        let arrivals =
            scene.messages.iter().filter_map(|it| Some((self.tape.messages[*it].handled_by(scene.at)?, *it)));
        let earlier = BTreeMap::from_iter(arrivals.filter(|(step, _)| *step < scene.at));
        let mut way = Scene::at(*earlier.last_key_value()?.0);
        for (step, index) in earlier {
            way.sentences.extend(self.trigger(step));
            way.messages.extend(scene.messages.take(&index));
        }
        Some(way)
    }

    /// Adds the conclusion, after the faults that have struck the servers of the scenes since the first of them.
    fn add_faults(&self, outline: &mut Outline, mut conclusion: Scene, named: &BTreeSet<NodeId>) {
        let scenes = || outline.scenes.iter().chain([&conclusion]);
        let mut servers = self.servers_in(scenes());
        servers.extend(named);
        let first = scenes().filter_map(|scene| scene.steps.first()).min().copied();
        let is_script = code::is_script(&*self.run);
        // A script has no evidence, so any earlier fault of its servers may be the cause.
        let period = first.filter(|_| !is_script).unwrap_or(self.tape.first())..=self.end;
        let mut faults = if is_script { Vec::new() } else { self.outages(&servers, period.clone()) };
        let routine = self.run.facts().sequences().routine;
        let origins = BTreeSet::from_iter(conclusion.steps.iter().map(|step| self.tape.event(*step).origin));
        let matters = |it: &Flight| match is_script {
            true => {
                !routine.contains(&it.kind) && (servers.contains(&it.from()) || servers.contains(&it.to()))
            }
            false => origins.contains(&it.origin) && conclusion.steps.contains(&it.sent),
        };
        let mut lost =
            self.tape.find(period.clone(), |it| it.is_blocked() && it.is_between_servers() && matters(it));
        if lost.is_empty() && is_script {
            // A wall that has stopped only heartbeats may still have misled a server.
            let is_cut = |it: &Flight| it.hindrance(self.end) == Some(Hindrance::Wall);
            lost = self.tape.find(period.clone(), |it| is_cut(it) && servers.contains(&it.from()));
        }
        let way = |index: usize| (self.tape.messages[index].id.link, self.tape.messages[index].kind);
        // An arrow that counts its repeats stands for them too.
        let is_drawn = |index| {
            scenes().any(|scene| {
                scene.messages.contains(&index) || scene.repeats.keys().any(|it| way(*it) == way(index))
            })
        };
        for _ in 0..1 + usize::from(is_script) {
            // What the named servers have missed goes first, and then the latest fault that has cost anything.
            let mut firsts = BTreeMap::new();
            for flight in lost.iter().map(|index| self.tape.messages[*index]) {
                firsts.entry((named.contains(&flight.to()), flight.hindrance(self.end))).or_insert(flight);
            }
            let Some((_, first)) = firsts.into_iter().max_by_key(|((is_named, _), it)| (*is_named, it.sent))
            else {
                break;
            };
            let fan = lost
                .iter()
                .copied()
                .filter(|it| self.tape.messages[*it].sent == first.sent && !is_drawn(*it));
            faults.extend(self.missing(&Vec::from_iter(fan), period.clone(), None));
            lost.retain(|index| self.tape.messages[*index].kind != first.kind);
        }
        faults.extend(self.interventions(|what| matches!(what, Intervention::Order(..))));
        outline.scenes.append(&mut faults);
        if outline.scenes.is_empty() {
            outline.scenes.extend(self.way_to(&mut conclusion));
        }
        outline.scenes.push(conclusion);
    }
}
