//! The diagram of a random sequence is true to the trace of its run, and legible. Nothing here uses the diagram's own
//! record of the run, or its test for overlaps.

use std::collections::BTreeMap;

use netsplit_scenarios::sequence::Draft;
use netsplit_seeds::few;
use netsplit_sim::describe::{Window, notation, shown_value};
use netsplit_sim::event::{Arrival, EventKind, Sent};
use netsplit_sim::history::Value;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::{Run, Status};
use netsplit_view::diagram::layout::{PlacedBox, Span, SpanKind};
use netsplit_view::diagram::story::{Aspect, Change};
use netsplit_view::diagram::{Diagram, Story};
use netsplit_view::geometry::{Point, intersection};
use netsplit_view::sequence::anomalies;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::legibility::{self, PHONE};
use super::random::{SYSTEMS, grown};
use super::{finished, systems};

/// The messages of a run, each with the step that sends it and the step at which it arrives.
struct Trace {
    sent: BTreeMap<MessageId, (Step, Sent)>,
    arrived: BTreeMap<MessageId, Step>,
}

impl Trace {
    fn of(run: &dyn Run) -> Self {
        let (mut sent, mut arrived) = (BTreeMap::new(), BTreeMap::new());
        for event in run.known_events() {
            sent.extend(run.sent(event.step).iter().map(|row| (row.id, (event.step, *row))));
            if let EventKind::Deliver { message, arrival: Arrival::Handled | Arrival::Waits, .. } = event.kind
            {
                arrived.entry(message).or_insert(event.step);
            }
        }
        Self { sent, arrived }
    }
}

struct Case {
    draft: Draft,
    run: Box<dyn Run>,
    trace: Trace,
    story: Story,
    diagram: Diagram,
    width: f64,
}

impl Case {
    fn new(text: &str, width: f64) -> Self {
        let draft = Draft::new(text).unwrap();
        let run = finished(&draft.played().record);
        let story = Story::of(&draft, &anomalies::find(&draft, &*run)).unwrap();
        Self { trace: Trace::of(&*run), diagram: Diagram::of(&story, width), width, draft, run, story }
    }

    fn check(&self) {
        self.arrows_are_messages();
        self.only_what_the_manual_names_is_left_out();
        self.lanes_are_in_order();
        self.requests_are_in_order();
        self.arrows_have_labels();
        notation::with(self.run.names(), || self.boxes_are_states());
        self.is_legible();
        self.only_messages_in_transit_cross_the_cut();
    }

    fn x(&self, node: NodeId) -> f64 {
        self.diagram.lanes.iter().find(|lane| lane.node == node).expect("it has a lane").x
    }

    fn arrows_are_messages(&self) {
        let text = self.draft.text();
        for arrow in &self.diagram.arrows {
            assert!(self.trace.sent.contains_key(&arrow.id), "{arrow:?} was never sent\n{text}");
            assert_eq!(self.diagram.arrows.iter().filter(|other| other.id == arrow.id).count(), 1, "{text}");
            let [from, to] = [arrow.id.link.from, arrow.id.link.to].map(|node| self.x(node));
            let has_arrived = self.trace.arrived.contains_key(&arrow.id);
            assert_eq!(arrow.fate.is_lost(), !has_arrived, "{arrow:?}\n{text}");
            let share = (arrow.to.x - from) / (to - from);
            let ends_right = if has_arrived { share == 1.0 } else { share > 0.0 && share < 1.0 };
            assert!(arrow.from.x == from && ends_right, "{arrow:?} has wrong ends\n{text}");
            assert!(
                arrow.from.y < arrow.to.y && arrow.to.y <= self.diagram.height,
                "{arrow:?} rises\n{text}"
            );
        }
    }

    fn only_what_the_manual_names_is_left_out(&self) {
        let facts = *self.run.facts().sequences();
        for (id, (step, sent)) in &self.trace.sent {
            let event = self.run.event(*step).unwrap();
            let line = self.draft.result(self.draft.step_at_time(event.time)).unwrap();
            let applied = (0..self.run.fault_schedule().len())
                .rfind(|index| self.run.outcome(*index).unwrap().moment.step <= *step);
            let is_supplied = line
                .supplied
                .as_ref()
                .zip(applied)
                .is_some_and(|(it, index)| it.interventions.contains(&index));
            let answers_heartbeat = facts.answers.contains(&sent.kind)
                && self.question(*step).is_some_and(|kind| facts.routine.contains(&kind));
            let has_box = |at: &Step| self.diagram.boxes.iter().any(|it| it.step == *at);
            let is_idle_relay = self.draft.text().starts_with("broadcast")
                && self.question(*step) == Some(sent.kind)
                && !self.trace.arrived.get(id).is_some_and(has_box);
            let may_be_left_out = facts.routine.contains(&sent.kind)
                || is_idle_relay
                || answers_heartbeat
                || is_supplied
                || id.link.from == id.link.to
                || line.text.starts_with("wait ");
            let is_late = self
                .trace
                .arrived
                .get(id)
                .is_some_and(|at| self.run.event(*at).unwrap().time > line.period[1]);
            let is_drawn = self.diagram.arrows.iter().any(|arrow| arrow.id == *id);
            assert!(
                is_drawn || may_be_left_out && !is_late,
                "{id} in line {}\n{}",
                line.number,
                self.draft.text()
            );
        }
    }

    /// The kind of the message that a step handles, perhaps after a write to disk.
    fn question(&self, step: Step) -> Option<u8> {
        let event = self.run.event(step)?;
        match event.kind {
            EventKind::Deliver { kind, .. } => Some(kind),
            EventKind::Durable { .. } => self.question(event.cause?),
            _ => None,
        }
    }

    fn lanes_are_in_order(&self) {
        let mut events = Vec::new();
        for arrow in &self.diagram.arrows {
            events.push((arrow.id.link.from, self.trace.sent[&arrow.id].0, 2, arrow.from.y));
            events.extend(
                self.trace.arrived.get(&arrow.id).map(|step| (arrow.id.link.to, *step, 0, arrow.to.y)),
            );
        }
        events.extend(self.diagram.boxes.iter().map(|it| (it.node, it.step, 1, it.cells[0].1.centre.y)));
        events.sort_by(|one, other| one.partial_cmp(other).unwrap());
        for pair in events.windows(2).filter(|pair| pair[0].0 == pair[1].0 && pair[0].1 < pair[1].1) {
            assert!(pair[0].3 <= pair[1].3, "{pair:?}\n{}", self.draft.text());
        }
    }

    fn requests_are_in_order(&self) {
        let mut bars =
            Vec::from_iter(self.diagram.spans.iter().filter(|it| matches!(it.kind, SpanKind::Request(_))));
        bars.sort_by(|one, other| one.top.total_cmp(&other.top));
        let mut take =
            |client| -> &Span { bars.remove(bars.iter().position(|bar| bar.x == self.x(client)).unwrap()) };
        let rows = Vec::from_iter(self.run.history().iter().map(|row| (row, take(row.client))));
        for ((first, upper), (second, lower)) in
            rows.iter().flat_map(|one| rows.iter().map(move |it| (one, it)))
        {
            let is_before = first.returned.as_ref().is_some_and(|(end, _)| end.step < second.invoked.step);
            assert!(
                !is_before || upper.bottom < lower.top,
                "{first:?} and {second:?}\n{}",
                self.draft.text()
            );
        }
    }

    fn arrows_have_labels(&self) {
        for message in &self.story.messages {
            // A label at the tail of a fan also serves its late messages.
            let tail = self.diagram.arrows[message.group].from;
            let fan = self.story.messages.iter().zip(&self.diagram.arrows).filter(|(_, it)| it.from == tail);
            let letters = |text: &str| String::from_iter(text.split_whitespace());
            let drawn = |group| {
                let lines = self.diagram.texts.iter().filter(|it| it.group == Some(group));
                String::from_iter(lines.map(|line| letters(&line.words.text)))
            };
            let is_drawn = fan.map(|(it, _)| drawn(it.group)).any(|it| it == letters(&message.label));
            assert!(is_drawn && !message.label.is_empty(), "{message:?}\n{}", self.draft.text());
            let first = self.story.messages[message.group].id.link;
            assert!(first.from == message.id.link.from || first.to == message.id.link.to);
        }
    }

    fn boxes_are_states(&self) {
        let mut run = self.run.fork();
        for placed in &self.diagram.boxes {
            run.seek_step(placed.step).unwrap();
            assert!(is_state(&*run, placed), "{placed:?}\n{}", self.draft.text());
        }
        for server in self.run.topology().servers().filter(|id| self.run.status(*id) != Status::Crashed) {
            let has_data =
                |it: &&PlacedBox| it.node == server && matches!(it.aspect, Aspect::Log | Aspect::Values);
            let last = self.diagram.boxes.iter().rfind(has_data).and_then(|it| it.cells.last());
            let shown = last.map(|(cell, _)| cell.label.trim_start_matches("x="));
            let held = latest_value(&*self.run, server);
            assert!(
                held.is_none() || shown == held.as_deref(),
                "{server} ends with {held:?}\n{}",
                self.draft.text()
            );
        }
    }

    /// A message also crosses the cut if it has overtaken a marker, which makes the cut inconsistent.
    fn only_messages_in_transit_cross_the_cut(&self) {
        let events = self.story.sections.iter().flat_map(|section| &section.events);
        let records = events.filter(|event| event.change == Change::Records);
        let records = BTreeMap::from_iter(records.map(|event| (event.node, event.at.step)));
        let is_past = |node, step| records.get(&node).is_none_or(|record| step < *record);
        for arrow in &self.diagram.arrows {
            let is_sent = is_past(arrow.id.link.from, self.trace.sent[&arrow.id].0);
            let is_received =
                self.trace.arrived.get(&arrow.id).is_some_and(|at| is_past(arrow.id.link.to, *at));
            let crosses = |[from, to]: [Point; 2]| {
                self.diagram.cut.iter().any(|[one, other]| intersection(from, to, *one, *other).is_some())
            };
            let is_right = is_sent != is_received || !arrow.parts().any(crosses);
            assert!(is_right, "{arrow:?} crosses the cut\n{}", self.draft.text());
        }
    }

    fn is_legible(&self) {
        let faults = legibility::faults(&self.diagram, self.width);
        assert!(faults.is_empty(), "at {} px: {faults:#?}\n{}", self.width, self.draft.text());
    }
}

/// The value of a replica, or of the last entry of a log if that is a write.
fn latest_value(run: &dyn Run, server: NodeId) -> Option<String> {
    if run.facts().log().is_none() {
        let values = run.replicas().remove(&0)?.remove(&server).filter(|values| !values.is_empty())?;
        return Some(Vec::from_iter(values.iter().map(|it| shown_value(Value::Number(*it)))).join(" | "));
    }
    let view = run.node_in(server, Window { first: None, width: 1 });
    let (_, operation) = run.state_facts().server(server, &view).operations.pop()?;
    (!operation.is_read()).then(|| shown_value(operation.value))
}

fn is_state(run: &dyn Run, placed: &PlacedBox) -> bool {
    let view = run.node_in(placed.node, Window::ALL);
    let facts = run.state_facts().server(placed.node, &view);
    let first = &placed.cells[0].0.label;
    let value_at = |index| {
        let (_, operation) = facts.operations.iter().find(|(own, _)| *own == index)?;
        Some(if operation.is_read() { "read".to_owned() } else { shown_value(operation.value) })
    };
    match placed.aspect {
        Aspect::Role | Aspect::Candidacy => {
            let owner =
                facts.ballots.as_ref().and_then(|it| it.owner).map(|id| format!("/{}", run.name_of(id)));
            let epoch =
                facts.epoch.filter(|it| *it > 0).map(|it| format!(" {it}{}", owner.unwrap_or_default()));
            first.starts_with(run.about().roles[usize::from(view.role)].name)
                && first.ends_with(&epoch.unwrap_or_default())
        }
        Aspect::Values => {
            first.trim_start_matches("x=") == latest_value(run, placed.node).unwrap_or("nothing".to_owned())
        }
        Aspect::Details => {
            placed.cells.iter().all(|(cell, _)| facts.details.iter().any(|it| it.text == cell.label))
        }
        Aspect::Discarded => *first == facts.marks.discarded[0],
        Aspect::Commit => {
            let settled = view.logs().next().unwrap().settled;
            let entry = first.trim_start_matches("x=").trim_end_matches(" committed");
            entry == format!("#{settled}") || value_at(settled).is_some_and(|value| value == entry)
        }
        Aspect::Log => {
            let entries = &view.logs().next().unwrap().entries;
            let cells = placed.cells.iter().map(|(cell, _)| cell).filter(|cell| !cell.label.starts_with('#'));
            entries.is_empty() == (first == "empty")
                && cells.rev().zip(entries.iter().rev()).all(|(cell, entry)| {
                    cell.label.trim_start_matches("x=")
                        == value_at(entry.index).unwrap_or(entry.label.replace("·", "no-op"))
                        && cell.subscript.is_none_or(|epoch| epoch == entry.epoch)
                        && cell.is_open != entry.settled
                })
        }
    }
}

#[test]
fn the_diagram_of_a_random_sequence_is_true_and_legible() {
    let counts = (0..few(1_000)).into_par_iter().map(|seed| {
        let (text, _) = grown(SYSTEMS[seed as usize % SYSTEMS.len()].0, seed, 30);
        let case = Case::new(&text, if seed % 2 == 0 { 680.0 } else { PHONE });
        case.check();
        let bent = case.diagram.arrows.iter().filter(|arrow| arrow.bends.is_some()).count();
        [case.diagram.arrows.len(), case.diagram.boxes.len(), bent, case.diagram.leaders.len()]
    });
    let [arrows, boxes, bent, displaced] =
        counts.reduce(|| [0; 4], |sum, own| std::array::from_fn(|place| sum[place] + own[place]));
    println!("{} sequences: {arrows} arrows, {bent} of them bent, and {boxes} boxes", few(1_000));
    assert!(arrows as u64 > 20 * few(1_000) && boxes as u64 > 4 * few(1_000), "the sequences are too short");
    assert!(10 * bent <= arrows, "{bent} of {arrows} arrows are bent");
    assert_eq!(displaced, 0, "labels are not beside their arrows");
}

#[test]
fn the_diagram_of_a_script_is_true_and_legible() {
    let arrows = (0..few(1_000)).into_par_iter().map(|seed| {
        let draft =
            systems::grown(systems::SYSTEMS[seed as usize % systems::SYSTEMS.len()], seed, 20, |offer| {
                offer.is_usual
            });
        let case = Case::new(draft.text(), if seed % 3 == 0 { PHONE } else { 680.0 });
        case.check();
        case.diagram.arrows.len() as u64
    });
    assert!(arrows.sum::<u64>() > 10 * few(1_000), "the sequences are too short");
}

#[test]
fn a_payment_that_is_not_in_transit_does_not_cross_the_cut() {
    for lines in [
        "A pays 5 to B, reaching nobody; A starts a snapshot, reaching nobody; B receives payment; B receives marker; C receives marker from A",
        "A pays 5 to C, reaching nobody; B starts a snapshot, reaching nobody; C receives payment; A receives marker; C receives marker from B",
        "B starts a snapshot, reaching nobody; A pays 5 to C; A receives marker; C receives marker from B",
        "A starts a snapshot, reaching C; C pays 5 to A; B receives marker from A",
    ] {
        let text = format!("snapshot A B C; {lines}").replace("; ", "\n");
        for width in [PHONE, 680.0] {
            let case = Case::new(&text, width);
            assert!(case.draft.steps().iter().all(|line| line.sign() == '✓'), "{:?}", case.draft.steps());
            assert_eq!(case.story.description().matches("the cut passes here").count(), 3, "{text}");
            case.check();
            // The cut is broken only where an arrow ends in flight, and never around the payment.
            let payment = case.story.messages.iter().position(|it| it.label.starts_with("payment")).unwrap();
            let breaks = case.diagram.cut.windows(2).filter(|two| two[0][1] != two[1][0]);
            for ends in breaks.map(|two| [two[0][1], two[1][0]]) {
                let passes = |[from, to]: [Point; 2]| intersection(from, to, ends[0], ends[1]).is_some();
                assert!(!case.diagram.arrows[payment].parts().any(passes), "{text}");
            }
        }
        Case::new(&format!("{text}\nshow lanes A B C"), PHONE).check();
    }
}

#[test]
fn names_values_and_captions_of_any_script_and_length_find_room() {
    let long = "W".repeat(24);
    let caption = format!("\"{} <b>&amp; {}\"", "word ".repeat(200), "長".repeat(300));
    for [server, client, value] in
        [[&*long, "Жанна", "значение"], ["東京", "さくら", "値"], ["שרת", "عميل", &long[1..]]]
    {
        let text = format!(
            "quorums {server} B C\n{client} writes {value} at {server}, reaching B\n{caption}\ncut {server} | B, C\n\
             {client} reads at C\n{server} crashes"
        );
        for width in [200.0, 375.0, 680.0] {
            let mut case = Case::new(&text, width);
            assert_eq!(case.draft.mistake(), None);
            // Names are never broken, so these may need more room than there is.
            case.width = case.diagram.width;
            case.check();
            let drawn = String::from_iter(case.diagram.texts.iter().map(|text| text.words.text.as_str()));
            assert_eq!(drawn.matches('長').count(), 300);
        }
    }
}
