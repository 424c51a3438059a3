//! Every explanation is true, by the run's own events. `NETSPLIT_PICTURES=folder` also saves their pictures.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{env, fs};

use netsplit_explore::find::{Options, Search};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::gallery::{self, labs::LABS};
use netsplit_scenarios::open::open;
use netsplit_scenarios::subject::Subject;
use netsplit_seeds::{is_full, one_in};
use netsplit_sim::event::{Arrival, EventKind};
use netsplit_sim::id::{Link, MessageId, NodeId, Step, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::{Limits, Run};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::diagram::story::{Aspect, Change, Ending, Event, Story};
use netsplit_view::explanation::{Explanation, Unexplained, usual_subject};
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::picture::{PRINT_WIDTH, Theme};
use netsplit_view::summary::Summary;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::bugs;
use super::find_figures::aimed;

fn events(story: &Story) -> impl Iterator<Item = &Event> {
    story.sections.iter().flat_map(|section| &section.events)
}

/// Checks the explanation of a subject at the cursor.
pub(crate) fn checked(name: &str, run: &dyn Run, scenario: &Scenario, subject: &Subject) -> Explanation {
    let explanation =
        Explanation::of(run, scenario, subject, run.step()).unwrap_or_else(|error| panic!("{name}: {error}"));
    let story = &explanation.story;
    let context = format!("{name}\n{}\n{}", explanation.title, story.description());
    if let Ok(folder) = env::var("NETSPLIT_PICTURES") {
        let file = Path::new(&folder).join(name.replace(['/', ' '], "_") + ".svg");
        fs::write(file, Sheet::of_explanation(&explanation, PRINT_WIDTH, None).svg(Theme::Light)).unwrap();
    }
    assert!((2..=5).contains(&explanation.sentences.len()), "{context}");
    assert!(story.messages.len() <= 25, "{context}");
    assert!(explanation.sentences.is_sorted_by_key(|it| it.moment.step), "{context}");
    arrows_are_messages(run, story, &context);
    lanes_are_in_order(story, &context);
    witness_is_there(run, subject, story, &context);
    values_come_with_arrows(run, story, &context);
    quorums_are_whole(&explanation, &context);
    explanation
}

fn arrows_are_messages(run: &dyn Run, story: &Story, context: &str) {
    let mut drawn = BTreeSet::new();
    for Event { at, node, change } in events(story) {
        match change {
            Change::Sends(fan) => {
                for index in fan {
                    let id = MessageId { copy: 0, ..story.messages[*index].id };
                    assert!(
                        id.link.from == *node && run.sent(at.step).iter().any(|it| it.id == id),
                        "{id:?}: {context}"
                    );
                    assert!(drawn.insert(*index), "sent twice: {context}");
                }
            }
            Change::Receives(index) => {
                let (id, kind) = (story.messages[*index].id, run.event(at.step).unwrap().kind);
                let is_handled = matches!(kind, EventKind::Deliver { message, arrival: Arrival::Handled, .. } if message == id);
                assert!(
                    is_handled && drawn.contains(index),
                    "{id:?} arrives before it is sent, or not then: {context}"
                );
            }
            _ => {}
        }
    }
    assert_eq!(drawn.len(), story.messages.len(), "{context}");
    let last = events(story).map(|event| event.at.step).max().unwrap_or_default();
    let handled =
        BTreeSet::from_iter(run.past().filter(|it| it.step <= last).filter_map(|it| match it.kind {
            EventKind::Deliver { message, arrival: Arrival::Handled, .. } => Some(message),
            _ => None,
        }));
    for message in &story.messages {
        assert_eq!(message.fate.is_lost(), !handled.contains(&message.id), "{message:?}: {context}");
    }
}

fn lanes_are_in_order(story: &Story, context: &str) {
    let mut latest = BTreeMap::new();
    for event in events(story) {
        assert!(
            story.lanes.iter().any(|lane| lane.node == event.node),
            "{} has no lane: {context}",
            event.node
        );
        let before = latest.insert(event.node, event.at.step);
        assert!(before <= Some(event.at.step), "{} goes back: {context}", event.node);
    }
    let of_requests = events(story).filter(|it| matches!(it.change, Change::Begins | Change::Ends(_)));
    assert!(of_requests.is_sorted_by_key(|event| event.at.step), "the requests are reordered: {context}");
}

/// A box of a replica's values stands below the message that has brought them, if the excerpt has room for that arrow.
fn values_come_with_arrows(run: &dyn Run, story: &Story, context: &str) {
    let numbered = story.sections.iter().skip_while(|section| section.numbered.is_none());
    let boxes =
        numbered.flat_map(|it| &it.events).filter(|it| matches!(it.change, Change::Shows(Aspect::Values, _)));
    for Event { at, node, .. } in boxes.filter(|_| story.messages.len() < 25) {
        let has_arrow = match run.event(at.step).unwrap().kind {
            EventKind::Deliver { message, .. } => {
                message.link.from == *node || story.messages.iter().any(|it| it.id == message)
            }
            // A disk stores only what an earlier step has written.
            EventKind::Durable { .. } => false,
            _ => true,
        };
        assert!(has_arrow, "{node} has a value from nowhere in {:?}: {context}", at.step);
    }
}

fn witness_is_there(run: &dyn Run, subject: &Subject, story: &Story, context: &str) {
    let has = |test: &dyn Fn(&Event) -> bool| assert!(events(story).any(test), "no witness: {context}");
    match subject {
        Subject::Property(name) => {
            let is_it = |property: u16| run.about().properties[usize::from(property)].name == name;
            let (moment, violation) = run.violations().iter().find(|(_, it)| is_it(it.property)).unwrap();
            let last = story.sections.iter().rfind(|section| section.numbered.is_some()).unwrap();
            assert!(!last.text.is_empty(), "{context}");
            let names_a_node = !netsplit_scenarios::edit::code::nodes_of(run, &violation.note).is_empty();
            if names_a_node && moment.step > Step(0) {
                has(&|event| event.at.step == moment.step);
            }
        }
        Subject::Inconsistency(_) | Subject::StaleRead => {
            has(&|event| event.change == Change::Ends(Ending::Wrong));
        }
        Subject::Request(invoked) => {
            has(&|event| (event.at.step, &event.change) == (*invoked, &Change::Begins));
        }
        Subject::LostWrite | Subject::Outage => has(&|event| event.change == Change::Begins),
        Subject::State(sentence) => {
            let last = story.sections.iter().rfind(|section| section.numbered.is_some()).unwrap();
            assert!(last.text.contains(sentence), "{context}");
        }
    }
}

/// A server that counts "3 of 5" has arrows from two others, unless a box says how many replies are folded.
/// Returns how many such counts there are.
fn quorums_are_whole(Explanation { sentences, story, .. }: &Explanation, context: &str) -> usize {
    let mut counts = 0;
    for sentence in sentences {
        let words = Vec::from_iter(sentence.text.split([' ', ',', '.']).filter(|word| !word.is_empty()));
        for (place, four) in words.windows(4).enumerate() {
            let (Ok(count), "of", "servers" | "votes" | "promises") =
                (four[0].parse::<usize>(), four[1], four[3])
            else {
                continue;
            };
            let verb = words[..place].iter().rposition(|word| matches!(*word, "waits" | "has")).unwrap();
            let Some(counter) = story.lanes.iter().find(|lane| lane.name == words[verb - 1]) else {
                continue;
            };
            let own = || events(story).filter(|event| event.node == counter.node);
            let senders = BTreeSet::from_iter(own().filter_map(|event| match event.change {
                Change::Receives(index) => {
                    Some(story.messages[index].id.link.from).filter(|it| !it.is_client())
                }
                _ => None,
            }));
            let is_folded =
                own().any(|it| matches!(&it.change, Change::Mark(mark) if mark.text.contains("repl")));
            assert!(senders.len() + 1 >= count || is_folded, "{count} at {}: {context}", counter.name);
            counts += 1;
        }
    }
    counts
}

fn to_end(record: &netsplit_scenarios::document::run_record::RunRecord) -> Box<dyn Run> {
    let mut run = open(record).unwrap();
    run.seek(run.until()).unwrap();
    run
}

/// The checked explanation of a run of the gallery.
pub(super) fn of_gallery(path: &str) -> Explanation {
    let record = gallery::find(path).unwrap().record().unwrap();
    let run = to_end(&record);
    checked(path, &*run, &record.scenario, &usual_subject(&*run, &Summary::of(&*run, &record)).unwrap())
}

pub(super) fn assert_tells(explanation: &Explanation, parts: &[&str]) {
    let text = explanation.story.description();
    for part in parts {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn a_counter_is_drawn_as_a_number() {
    assert_tells(&of_gallery("register/ap-last-ticket"), &["n1: x=1.", "n3: x=1."]);
}

#[test]
fn every_flaw_is_named_where_it_has_acted() {
    let seeds = Vec::from_iter(one_in(3, 0..3));
    let flaws =
        bugs::flaws().into_iter().filter(|bug| is_full() || bug.record.scenario.topic != "Operating Raft");
    let cases = Vec::from_iter(flaws.flat_map(|bug| seeds.iter().map(move |seed| (bug.name.clone(), *seed))));
    cases.into_par_iter().for_each(|(flaw, seed)| {
        let bug = bugs::flaws().into_iter().find(|bug| bug.name == flaw).unwrap();
        let found =
            aimed(&bug, seed, 40_000).unwrap_or_else(|| panic!("{flaw} is not found with seed {seed}"));
        let mut shrink = Search::new(&bug.record, &Options::default()).unwrap().shrink(found);
        while !shrink.advance(10_000) {}
        let mut run = open(&shrink.best().record).unwrap();
        run.seek_step(Step(shrink.best().step)).unwrap();
        let text = checked(
            &format!("flaw {flaw} {seed}"),
            &*run,
            &shrink.best().record.scenario,
            &shrink.best().subject(),
        )
        .story
        .description();
        let own = run.facts().evidence().flaws.iter().find(|(name, _)| flaw.ends_with(name)).expect(&flaw).1;
        let words = run.about().rules[usize::from(own)].sentence.split(['{', '}']).step_by(2);
        assert!(words.into_iter().all(|it| text.contains(it)), "{flaw}, seed {seed}:\n{text}");
    });
}

#[test]
fn random_walls_and_crashes_in_the_labs_are_explained() {
    let paths = Vec::from_iter(LABS.iter().flat_map(|lab| lab.paths));
    let failing = Vec::from_iter(one_in(13, 0..500_u64)).into_par_iter().filter(|seed| {
        let mut random = Draw::keyed(*seed, Stream::Profile, Purpose::Protocol(230), 0);
        let record = gallery::find(paths[*seed as usize % paths.len()]).unwrap().record().unwrap();
        let mut run = open(&record).unwrap();
        let go_on = |run: &mut dyn Run, random: &mut Draw| {
            run.seek(run.now() + SimDuration::from_millis(300 + random.next_u64() % 1_500)).unwrap();
        };
        go_on(&mut *run, &mut random);
        let (left, right): (Vec<NodeId>, Vec<_>) =
            run.topology().everyone().partition(|_| random.next_u64() % 5 < 2);
        let links = left.iter().flat_map(|one| {
            right.iter().flat_map(|other| [Link::new(*one, *other), Link::new(*other, *one)])
        });
        let links = links.filter(|link| !link.from.is_client() || !link.to.is_client());
        run.intervene(Intervention::SetWall(WallId(1), links.collect())).unwrap();
        let server = NodeId::server((random.next_u64() % u64::from(run.topology().servers)) as u16);
        for fault in
            [Intervention::Crash(server, CrashKind::LoseUnsynced), Intervention::RemoveWall(WallId(1))]
        {
            go_on(&mut *run, &mut random);
            if random.next_u64().is_multiple_of(2) {
                run.intervene(fault).unwrap();
            }
        }
        go_on(&mut *run, &mut random);
        let any = &run.history()[random.next_u64() as usize % run.history().len()];
        checked(&format!("request {seed}"), &*run, &record.scenario, &Subject::Request(any.invoked.step));
        let subject = usual_subject(&*run, &Summary::of(&*run, &record));
        let Some(subject) = subject else { return false };
        let explanation = checked(&format!("lab {seed}"), &*run, &record.scenario, &subject);
        assert!(explanation.causes.is_some(), "lab {seed}: {:?}", explanation.remarks);
        true
    });
    assert!(failing.count() >= 20);
}

#[test]
fn a_stale_read_has_the_election_the_write_and_the_missing_update() {
    let record = gallery::find("raft/stale-local-read").unwrap().record().unwrap();
    let mut run = to_end(&record);
    let subject = usual_subject(&*run, &Summary::of(&*run, &record)).unwrap();
    let explanation = checked("stale", &*run, &record.scenario, &subject);
    let text = explanation.story.description();
    for part in ["3 of 5 votes", "3 of 5 servers", "The wall stops", "two leaders", "the read is stale"] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert_eq!(quorums_are_whole(&explanation, &text), 2, "a rewording must not switch that check off");
    run.limit(Limits { log_bytes: 1, ..Limits::default() });
    assert_eq!(
        Explanation::of(&*run, &record.scenario, &subject, run.step()),
        Ok(explanation),
        "evicted events are replayed"
    );
    run.seek(SimTime::from_millis(100)).unwrap();
    assert_eq!(Explanation::of(&*run, &record.scenario, &subject, run.step()), Err(Unexplained::Nothing));
}
