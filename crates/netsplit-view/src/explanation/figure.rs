//! From scenes to the story of a diagram.
//!
//! Scenes overlap in time, but a diagram has one section after another. So each event is drawn with its own scene,
//! unless an earlier scene has a later event on its lane, or the arrival of its message. Each lane thus keeps the order
//! of the run, and no arrow rises. The requests keep their order too, and so do the walls with everything else.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::id::{Link, NodeId, Step, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::case::Case;
use super::scene::{Outline, Scene};
use super::states::{States, Wanted};
use super::{Explanation, Sentence, Unexplained, lanes};
use crate::diagram::story::{
    Change, Cut, Ending, Event, Fate, Lane, Message, Numbered, Section, Story, TextStyle,
};
use crate::diagram::{servers, wording};
use crate::format;
use crate::tape::{Hindrance, MessageIndex};

const MOST_SENTENCES: usize = 5;
/// Beyond this many arrows, whole rounds are folded.
const MOST_ARROWS: usize = 25;

/// Something that is drawn.
struct Item {
    step: Step,
    /// The scene that it belongs to, and later the one that it is drawn with.
    scene: usize,
    part: Part,
}

enum Part {
    /// The wall at this position of the drawn walls rises or falls.
    Wall(usize),
    Receives(NodeId, MessageIndex),
    Shows(NodeId, Change),
    Sends(NodeId, Vec<MessageIndex>),
}

impl Item {
    /// The order of the run, and of the parts of one step.
    fn order(&self) -> (Step, u8, usize) {
        let rank = match &self.part {
            Part::Wall(_) | Part::Shows(_, Change::Becomes(..)) => 0,
            Part::Receives(..) => 1,
            Part::Shows(_, Change::Mark(_)) => 3,
            Part::Shows(_, Change::Begins) => 4,
            Part::Shows(..) => 2,
            Part::Sends(..) => 5,
        };
        (self.step, rank, self.scene)
    }

    /// Its lane. `None` stands for the order of requests, which their beginnings and ends keep as well.
    fn tracks(&self) -> Vec<Option<NodeId>> {
        match self.part {
            Part::Wall(_) => Vec::new(),
            Part::Shows(node, Change::Begins | Change::Ends(_)) => vec![Some(node), None],
            Part::Receives(node, _) | Part::Shows(node, _) | Part::Sends(node, _) => vec![Some(node)],
        }
    }
}

/// A wall that stops an arrow.
struct Wall {
    id: WallId,
    links: BTreeSet<Link>,
    rises: Step,
    falls: Option<Step>,
    /// A message that it stops, but that has to be drawn above it.
    catches: Option<MessageIndex>,
}

impl Case {
    pub(super) async fn draw(&mut self, mut outline: Outline) -> Result<Explanation, Unexplained> {
        let mut scenes = self.arranged(std::mem::take(&mut outline.scenes));
        let story = if self.run.map().is_some() {
            Story::default()
        } else {
            self.story(&mut scenes, &outline).await?
        };
        let mut latest = Step(0);
        let sentences = scenes.iter().map(|scene| {
            latest = latest.max(scene.begins.unwrap_or(scene.at));
            Sentence {
                text: self.text(scene),
                begins: self.moment(latest).time,
                moment: self.moment(scene.at),
                stopped: scene.stopped.clone(),
                faults: scene.named.clone(),
            }
        });
        Ok(Explanation {
            title: outline.title,
            sentences: sentences.collect(),
            story,
            failure: self.failure.clone(),
            causes: None,
            what_if: None,
            remarks: Vec::new(),
        })
    }

    fn text(&self, scene: &Scene) -> String {
        scene.sentences.join(" ")
    }

    fn moment(&self, step: Step) -> Moment {
        self.tape.moment(step).max(self.run.moment(step))
    }

    /// Two to five scenes in the order of the run, with few enough arrows.
    fn arranged(&self, mut all: Vec<Scene>) -> Vec<Scene> {
        let mut conclusion = all.pop().unwrap_or_default();
        all.sort_by_key(|scene| scene.at);
        let mut scenes: Vec<Scene> = Vec::new();
        for mut scene in all.into_iter().filter(|scene| !scene.sentences.is_empty()) {
            // Two requests may go the same way, but a fault is told once.
            let is_new =
                |said: &String| scenes.iter().chain([&conclusion]).all(|it| !it.sentences.contains(said));
            scene.sentences.retain(|said| !scene.requests.is_empty() || is_new(said));
            match scenes.last_mut() {
                Some(last) if scene.sentences.is_empty() => last.append(scene),
                None if scene.sentences.is_empty() => conclusion.append(scene),
                _ => scenes.push(scene),
            }
        }
        if scenes.is_empty() {
            let faults = self.interventions(Intervention::is_fault).into_iter().reduce(|mut all, next| {
                all.append(next);
                all
            });
            let calm = || Scene {
                sentences: vec![say!("No fault has occurred.").to_owned()],
                ..Scene::at(conclusion.at)
            };
            scenes.push(faults.unwrap_or_else(calm));
        }
        while scenes.len() >= MOST_SENTENCES {
            let length = |place: &usize| {
                scenes[place - 1..=*place].iter().map(|it| self.text(it).len()).sum::<usize>()
            };
            let shortest = (1..scenes.len()).min_by_key(length).unwrap_or(1);
            let later = scenes.remove(shortest);
            scenes[shortest - 1].append(later);
        }
        conclusion.begins.get_or_insert(conclusion.at);
        conclusion.at = scenes.iter().map(|scene| scene.at).fold(conclusion.at, Step::max);
        scenes.push(conclusion);
        while owners(&scenes).len() > MOST_ARROWS && self.fold(&mut scenes) {}
        scenes
    }

    /// Replaces the largest round with a few words, or else the messages of the first scene that has any.
    fn fold(&self, scenes: &mut [Scene]) -> bool {
        let rounds = scenes
            .iter()
            .enumerate()
            .flat_map(|(scene, it)| (0..it.rounds.len()).map(move |round| (scene, round)));
        let largest = rounds.rev().max_by_key(|(scene, round)| scenes[*scene].rounds[*round].answers.len());
        if let Some((scene, round)) = largest {
            let round = scenes[scene].rounds.remove(round);
            let words = say!("{count, plural, one {# reply} other {# replies}}", count = round.answers.len());
            scenes[scene].marks.push((round.at, round.node, Change::Mark(TextStyle::Note.of(words))));
            return true;
        }
        let Some(scene) = scenes.iter_mut().find(|scene| !scene.messages.is_empty()) else { return false };
        let folded = std::mem::take(&mut scene.messages);
        let first = &self.tape.messages[folded.first().copied().unwrap_or_default()];
        let words = say!("{count, plural, one {# message} other {# messages}}", count = folded.len());
        scene.marks.push((first.sent, first.from(), Change::Mark(TextStyle::Note.of(words))));
        true
    }

    async fn story(&mut self, scenes: &mut Vec<Scene>, outline: &Outline) -> Result<Story, Unexplained> {
        let mut owners = owners(scenes);
        owners.retain(|index, _| self.tape.messages[*index].from() != self.tape.messages[*index].to());
        let drawn = BTreeSet::from_iter(owners.keys().copied());
        let last = scenes.last().map_or(self.end, |scene| scene.at);
        let mut items = self.items(scenes, &owners, last);
        // The state after a step is shown with the first scene that has anything of that step.
        let mut shown = BTreeMap::new();
        let of_scenes =
            scenes.iter().enumerate().flat_map(|(scene, it)| it.steps.iter().map(move |step| (*step, scene)));
        let of_scenes = of_scenes.map(|(step, scene)| (step, self.tape.event(step).node, scene));
        let of_messages = owners.iter().map(|(index, scene)| (&self.tape.messages[*index], *scene));
        let of_messages = of_messages.map(|(flight, scene)| (flight.sent, Some(flight.from()), scene));
        let of_items = items.iter().map(|item| (item.step, item.tracks()[0], item.scene));
        for (step, node, scene) in of_scenes.chain(of_messages).chain(of_items) {
            let Some(node) = node else { continue };
            shown
                .entry((step, node))
                .and_modify(|first: &mut usize| *first = scene.min(*first))
                .or_insert(scene);
        }
        let links = Vec::from_iter(drawn.iter().map(|index| self.tape.messages[*index].id.link));
        let nodes =
            BTreeSet::from_iter(shown.keys().map(|(_, node)| *node).chain(links.iter().map(|link| link.to)));
        let first = shown.keys().next().map_or(last, |(step, _)| *step);
        let start = Step(first.0.saturating_sub(1));
        let servers = Vec::from_iter(nodes.iter().copied().filter(|node| !node.is_client()));
        let requests = Vec::from_iter(scenes.iter().flat_map(|scene| &scene.requests).cloned());
        let steps = BTreeSet::from_iter(shown.keys().copied());
        let wanted = Wanted {
            start,
            servers: &servers,
            messages: &drawn,
            steps: &steps,
            requests: &requests,
            key: outline.key,
        };
        let States { at_start, boxes, mut labels, has_tags, unexplained } = self.states(wanted).await?;
        let sources = unexplained.iter().map(|(place, source)| (shown[place], *source));
        if self.add_sources(scenes, sources.take(MOST_ARROWS.saturating_sub(drawn.len()))) {
            return Box::pin(self.story(scenes, outline)).await;
        }
        // Two scenes may count the repeats of one message. The later has seen more.
        for (index, count) in BTreeMap::from_iter(scenes.iter().flat_map(|scene| &scene.repeats)) {
            labels.entry(*index).and_modify(|label| *label = format!("{label} ×{count}"));
        }
        items.extend(boxes.into_iter().map(|(step, node, it)| Item {
            step,
            scene: shown[&(step, node)],
            part: Part::Shows(node, it),
        }));
        items.extend(self.sendings(&owners, &labels));
        items.extend(self.outages_of(&servers, first, last, scenes));
        let walls = self.walls(&drawn);
        for index in walls.iter().filter_map(|wall| wall.catches) {
            let what = self.called(&self.tape.messages[index]);
            scenes[owners[&index]].say(say!("The wall goes up only while {what} is on its way.", what));
        }
        for (place, wall) in walls.iter().enumerate() {
            let steps = [Some(wall.rises), wall.falls.filter(|falls| *falls <= last)].into_iter().flatten();
            items.extend(steps.map(|step| Item { step, scene: scenes.len() - 1, part: Part::Wall(place) }));
        }
        items.sort_by_key(Item::order);
        pull_forward(&mut items);
        join_empty(scenes, &mut items);

        let cuts = Vec::from_iter(walls.iter().map(|wall| &wall.links));
        let order = lanes::order(&*self.run, &nodes, &links, &cuts);
        let lanes = order.into_iter().map(|node| Lane { node, name: format!("{node:#}") });
        let mut story = Story { lanes: lanes.collect(), ..Story::default() };
        story.messages = self.arrows(&drawn, &labels, scenes);
        self.add_start(&mut story, &servers, start, at_start);
        self.add_sections(&mut story, scenes, items, &Vec::from_iter(drawn), &walls, outline.went_well);
        story.legend = Some(self.legend(&mut story, first..=last, outline.is_partial, has_tags));
        Ok(story)
    }

    /// Adds these steps to their scenes, each with the message that it handles. Returns whether any is new.
    fn add_sources(&self, scenes: &mut [Scene], sources: impl Iterator<Item = (usize, Step)>) -> bool {
        let mut has_grown = false;
        for (scene, step) in sources {
            has_grown |= scenes[scene].steps.insert(step);
            has_grown |= self.tape.event(step).handles.is_some_and(|it| scenes[scene].messages.insert(it));
        }
        has_grown
    }

    /// The arrivals, the requests and the marks of the scenes.
    fn items(&self, scenes: &[Scene], owners: &BTreeMap<MessageIndex, usize>, last: Step) -> Vec<Item> {
        let mut items = Vec::new();
        for (&index, &scene) in owners {
            let flight = &self.tape.messages[index];
            let drawn_with = |step| match scenes[scene].missing.contains(&index) {
                true => scene.max(scene_at(scenes, step)),
                false => scene,
            };
            let arrival = flight.handled_by(last).map(|step| (step, drawn_with(step)));
            items.extend(arrival.map(|(step, scene)| Item {
                step,
                scene,
                part: Part::Receives(flight.to(), index),
            }));
        }
        let mut begun = BTreeSet::new();
        for (scene, it) in scenes.iter().enumerate() {
            for row in it.requests.iter().filter(|row| begun.insert(row.invoked.step)) {
                items.push(Item {
                    step: row.invoked.step,
                    scene,
                    part: Part::Shows(row.client, Change::Begins),
                });
                let Some((Moment { step, .. }, _)) = row.returned_by(last) else { continue };
                let part = Part::Shows(row.client, Change::Ends(self.ending(row, scenes)));
                items.push(Item { step, scene: scene.max(scene_at(scenes, step)), part });
            }
            let marks = it.marks.iter().cloned();
            items.extend(marks.map(|(step, node, change)| Item {
                step,
                scene,
                part: Part::Shows(node, change),
            }));
        }
        items
    }

    fn ending(&self, row: &OpRow, scenes: &[Scene]) -> Ending {
        match self.has_succeeded(row) {
            _ if scenes.iter().any(|scene| scene.wrong == Some(row.invoked.step)) => Ending::Wrong,
            true => Ending::Answered,
            false => Ending::Unserved,
        }
    }

    /// The messages of one step, scene and label leave as one fan.
    fn sendings(
        &self,
        owners: &BTreeMap<MessageIndex, usize>,
        labels: &BTreeMap<MessageIndex, String>,
    ) -> Vec<Item> {
        let mut fans = BTreeMap::<_, Vec<MessageIndex>>::new();
        for (index, scene) in owners {
            let flight = &self.tape.messages[*index];
            fans.entry((flight.sent, flight.from(), *scene, &labels[index])).or_default().push(*index);
        }
        fans.into_iter()
            .map(|((step, node, scene, _), fan)| Item { step, scene, part: Part::Sends(node, fan) })
            .collect()
    }

    /// When the servers stop and go on.
    fn outages_of(&self, servers: &[NodeId], first: Step, last: Step, scenes: &[Scene]) -> Vec<Item> {
        let entries = self.run.fault_schedule().iter().enumerate().filter_map(|(entry, scheduled)| {
            let step = self.applied_in(entry).filter(|step| (first..=last).contains(step))?;
            let (server, status, words) =
                wording::fault(&scheduled.what).filter(|it| servers.contains(&it.0))?;
            let scene = scenes
                .iter()
                .position(|it| it.steps.contains(&step))
                .unwrap_or_else(|| scene_at(scenes, step));
            Some(Item { step, scene, part: Part::Shows(server, Change::Becomes(status, words)) })
        });
        entries.collect()
    }

    /// The walls that stop one of these messages.
    fn walls(&self, drawn: &BTreeSet<MessageIndex>) -> Vec<Wall> {
        let flights = Vec::from_iter(drawn.iter().map(|index| (*index, &self.tape.messages[*index])));
        let walls = fault::scheduled(&*self.run).into_iter().filter_map(|fault| {
            let (FaultKind::Wall(id), Intervention::SetWall(_, links)) =
                (fault.kind, &self.run.fault_schedule()[fault.start.entry].what)
            else {
                return None;
            };
            let (rises, falls) =
                (self.applied_in(fault.start.entry)?, fault.end.and_then(|end| self.applied_in(end.entry)));
            let across = || flights.iter().filter(|(_, flight)| links.contains(&flight.id.link));
            let stands = |step: Step| rises <= step && falls.is_none_or(|falls| step < falls);
            let stopped = across()
                .filter(|(_, it)| matches!(it.stop(self.end), Some((Hindrance::Wall, step)) if stands(step)));
            // A wall that catches a message in flight is drawn from its sending on, unless another has passed since.
            let (sent, first) = stopped.map(|(index, flight)| (flight.sent, *index)).min()?;
            let has_passed =
                across().any(|(_, flight)| flight.handled_by(rises).is_some_and(|arrived| arrived >= sent));
            Some(Wall {
                id,
                links: links.clone(),
                rises: if has_passed { rises } else { rises.min(sent) },
                falls,
                catches: (has_passed && sent < rises).then_some(first),
            })
        });
        walls.collect()
    }

    /// Those that arrive are corrected once their sections are known.
    fn arrows(
        &self,
        drawn: &BTreeSet<MessageIndex>,
        labels: &BTreeMap<MessageIndex, String>,
        scenes: &[Scene],
    ) -> Vec<Message> {
        let owners = owners(scenes);
        let mut groups = BTreeMap::new();
        let arrows = drawn.iter().enumerate().map(|(place, index)| {
            let flight = &self.tape.messages[*index];
            let round =
                scenes.iter().flat_map(|scene| &scene.rounds).find(|round| round.answers.contains(index));
            let together = round.map_or((flight.sent, flight.from()), |round| (round.at, round.node));
            let group =
                *groups.entry((together, round.is_some(), owners[index], &labels[index])).or_insert(place);
            let fate = Fate::short_of_arrival(self.tape.journey(*index).ending);
            Message { id: flight.id, label: labels[index].clone(), group, fate }
        });
        arrows.collect()
    }

    /// The past, as a box on each lane.
    fn add_start(&self, story: &mut Story, servers: &[NodeId], start: Step, boxes: Vec<(NodeId, Change)>) {
        let stopped = servers.iter().filter_map(|server| match self.run.status_at(*server, start).0 {
            Status::Up => None,
            status @ Status::Crashed => Some((*server, Change::Becomes(status, say!("crashed")))),
            status @ Status::Paused => Some((*server, Change::Becomes(status, say!("paused")))),
        });
        let at = self.moment(start);
        let events =
            Vec::from_iter(boxes.into_iter().chain(stopped).map(|(node, change)| Event { at, node, change }));
        if !events.is_empty() {
            story.sections.push(Section {
                text: say!("At first").to_owned(),
                is_evident: true,
                events,
                ..Section::default()
            });
        }
    }

    /// A scene has a further section wherever a wall rises or falls.
    fn add_sections(
        &self,
        story: &mut Story,
        scenes: &[Scene],
        mut items: Vec<Item>,
        drawn: &[MessageIndex],
        walls: &[Wall],
        went_well: bool,
    ) {
        let place = |index: &MessageIndex| drawn.partition_point(|other| other < index);
        let (mut standing, mut sent_in) = (BTreeMap::new(), BTreeMap::new());
        let cut = |story: &mut Story, wall: usize, sections| {
            story.cuts.push(Cut { id: walls[wall].id, links: walls[wall].links.clone(), sections });
        };
        for (number, scene) in scenes.iter().enumerate() {
            let is_alarm = number + 1 == scenes.len() && !went_well;
            let numbered = Some(Numbered { number: number + 1, is_alarm });
            story.sections.push(Section { text: self.text(scene), numbered, ..Section::default() });
            // An excerpt has no scale of time, so all events of a scene get one time.
            let time = self.moment(scene.at).time;
            for Item { step, part, .. } in items.extract_if(.., |item| item.scene == number) {
                let (node, change) = match part {
                    Part::Wall(wall) => {
                        if story.sections.last().is_some_and(|section| !section.events.is_empty()) {
                            story.sections.push(Section::default());
                        }
                        let section = story.sections.len() - 1;
                        match standing.remove(&wall) {
                            Some(first) if first < section => cut(story, wall, first..section),
                            Some(_) => {}
                            None => drop(standing.insert(wall, section)),
                        }
                        continue;
                    }
                    Part::Receives(node, index) => {
                        let is_late = sent_in.get(&index) != Some(&story.sections.len());
                        story.messages[place(&index)].fate = if is_late { Fate::Late } else { Fate::Arrives };
                        (node, Change::Receives(place(&index)))
                    }
                    Part::Sends(node, fan) => {
                        sent_in.extend(fan.iter().map(|index| (*index, story.sections.len())));
                        (node, Change::Sends(fan.iter().map(place).collect()))
                    }
                    Part::Shows(node, change) => (node, change),
                };
                story.sections.last_mut().into_iter().for_each(|section| {
                    section.events.push(Event { at: Moment { step, time }, node, change: change.clone() });
                });
            }
        }
        let end = story.sections.len();
        standing.into_iter().for_each(|(wall, first)| cut(story, wall, first..end));
        story.sections.iter_mut().for_each(|section| sort_by_depth(&mut section.events));
    }

    fn legend(
        &self,
        story: &mut Story,
        period: std::ops::RangeInclusive<Step>,
        is_partial: bool,
        has_tags: bool,
    ) -> String {
        let has_versions = servers::rank_versions(&mut story.sections);
        let left_out = self.tape.sent_in(period).len().saturating_sub(story.messages.len());
        let excerpt = match format::grouped(left_out as u64) {
            _ if left_out == 0 => say!("An excerpt of this run.").to_owned(),
            count => say!(
                "An excerpt of this run: {count, plural, one {# other message is} other {# other messages are}} left out in this period.",
                count
            ),
        };
        let partial = is_partial.then(|| say!("It may show only a part of the cause.").to_owned());
        let marks = wording::legend(&*self.run, &story.sections, &story.messages, has_versions);
        let tags = has_tags.then(|| say!("Each value has its tag in parentheses.").to_owned());
        Vec::from_iter([Some(excerpt), partial, tags, marks].into_iter().flatten()).join(" ")
    }
}

/// The messages of the scenes, each with the first scene that has it.
fn owners(scenes: &[Scene]) -> BTreeMap<MessageIndex, usize> {
    let all = scenes.iter().enumerate().rev();
    all.flat_map(|(scene, it)| it.all_messages().map(move |index| (index, scene))).collect()
}

/// The first scene that is not over before a step.
fn scene_at(scenes: &[Scene], step: Step) -> usize {
    scenes.iter().position(|scene| scene.at >= step).unwrap_or(scenes.len() - 1)
}

/// Moves each item to the first scene that has something which must follow it.
fn pull_forward(items: &mut [Item]) {
    let (mut on_track, mut arrives) = (BTreeMap::new(), BTreeMap::new());
    let (mut earliest, mut of_wall) = (usize::MAX, usize::MAX);
    for item in items.iter_mut().rev() {
        let of_tracks = item.tracks().into_iter().filter_map(|track| on_track.get(&track).copied());
        item.scene = of_tracks.fold(item.scene.min(of_wall), usize::min);
        match &item.part {
            Part::Wall(_) => (item.scene, of_wall) = (item.scene.min(earliest), item.scene.min(earliest)),
            Part::Receives(_, index) => drop(arrives.insert(*index, item.scene)),
            Part::Sends(_, fan) => {
                item.scene =
                    fan.iter().filter_map(|it| arrives.get(it).copied()).fold(item.scene, usize::min);
            }
            Part::Shows(..) => {}
        }
        on_track.extend(item.tracks().into_iter().map(|track| (track, item.scene)));
        earliest = earliest.min(item.scene);
    }
}

/// A scene whose events are all drawn with earlier ones joins the one before it.
fn join_empty(scenes: &mut Vec<Scene>, items: &mut [Item]) {
    for place in (1..scenes.len().saturating_sub(1)).rev() {
        if items.iter().all(|item| item.scene != place || matches!(item.part, Part::Wall(_))) {
            let empty = scenes.remove(place);
            scenes[place - 1].append(empty);
            items.iter_mut().filter(|item| item.scene > place).for_each(|item| item.scene -= 1);
        }
    }
}

/// Brings the events of a round next to each other, so that its answers can end in one point. Each lane keeps its order.
fn sort_by_depth(events: &mut Vec<Event>) {
    let (mut on_track, mut sent_at) = (BTreeMap::<Option<NodeId>, usize>::new(), BTreeMap::new());
    let mut deep = Vec::from_iter(events.drain(..).map(|event| {
        let is_of_request = matches!(event.change, Change::Begins | Change::Ends(_));
        let tracks = [Some(event.node)].into_iter().chain(is_of_request.then_some(None));
        let mut depth = tracks.clone().filter_map(|track| on_track.get(&track).copied()).max().unwrap_or(0);
        match &event.change {
            Change::Receives(index) => depth = depth.max(sent_at.get(index).map_or(0, |sent| sent + 1)),
            Change::Sends(fan) => sent_at.extend(fan.iter().map(|index| (*index, depth))),
            _ => {}
        }
        on_track.extend(tracks.map(|track| (track, depth)));
        (depth, event)
    }));
    deep.sort_by_key(|(depth, _)| *depth);
    events.extend(deep.into_iter().map(|(_, event)| event));
}
