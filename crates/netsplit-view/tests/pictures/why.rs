//! Explanations of events in gallery scenarios, as text snapshots.

use expect_test::expect_file;
use netsplit_scenarios::gallery::find;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::{Mark, Sentence, Subject};
use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::panels::why::{Offer, Why, WhySubject, told, why};

use super::stories;

/// A gallery scenario, played to this millisecond.
pub(super) fn story(path: &str, millis: u64) -> Box<dyn Run> {
    let record = find(path).expect("it is in the gallery").record().expect("it is well-formed");
    let mut run = open(&record).expect("it opens");
    run.seek(SimTime::from_millis(millis)).expect("it runs");
    run
}

/// The last mark of a kind before the cursor.
fn last(run: &dyn Run, mark: Mark) -> Step {
    let past = run.known_marks().iter().filter(|marked| marked.moment.step <= run.step());
    past.rev().find(|marked| marked.mark == mark).expect("there is one").moment.step
}

/// The last timer that fired at a node before the cursor.
fn last_timer(run: &dyn Run, node: NodeId) -> Step {
    let at = |kind: &EventKind| matches!(kind, EventKind::Timer { node: at, .. } if *at == node);
    run.past().rev().find(|event| at(&event.kind)).expect("there is one").step
}

pub(super) fn sentences(told: &[Sentence]) -> String {
    told.iter().map(|sentence| format!("  - {}\n", shown(sentence))).collect()
}

/// A sentence with its linked parts in brackets.
fn shown(sentence: &Sentence) -> String {
    let part = |part: &netsplit_sim::describe::Phrase| match part.target {
        None => part.text.clone(),
        Some(_) => format!("[{}]", part.text),
    };
    let text: String = sentence.parts.iter().map(part).collect();
    if sentence.section.is_empty() { text } else { format!("{text} ({})", sentence.section) }
}

fn text(why: &Why) -> String {
    let mut text = String::new();
    for cause in &why.chain {
        if cause.left_out > 0 {
            text += &format!("… {} more\n", cause.left_out);
        }
        text += &format!("{} {} {:?}\n", cause.time, cause.text, cause.sections);
        if !cause.how.parts.is_empty() {
            text += &format!("  ^ {}\n", shown(&cause.how));
        }
        text += &sentences(&cause.missed);
    }
    format!("{text}{}\n", why.root)
}

fn told_of(path: &str, millis: u64, step: impl Fn(&dyn Run) -> Step) -> String {
    let run = story(path, millis);
    let step = step(&*run);
    format!("# {path} at {millis} ms\n{}\n", text(&why(&*run, step).expect("it is known")))
}

#[test]
fn causes_are_told_back_to_their_root_and_timers_with_what_they_missed() {
    let elected = |run: &dyn Run| last(run, Mark::Election);
    let answered = |run: &dyn Run| last(run, Mark::Client);
    let fault = |run: &dyn Run| last(run, Mark::Fault);
    let timer = |node: u16| move |run: &dyn Run| last_timer(run, NodeId::server(node));
    let shown = [
        told_of("raft/first-election", 3_000, elected),
        told_of("raft/minority-leader", 3_000, elected),
        told_of("raft/minority-leader", 3_000, answered),
        told_of("raft/minority-leader", 3_000, fault),
        told_of("raft/leader-crash", 3_000, elected),
        told_of("raft/follower-hears-nothing-but-is-heard", 2_000, timer(2)),
        told_of("raft/split-vote", 400, timer(1)),
    ];
    expect_file!["snapshots/why.txt"].assert_eq(&shown.concat());
}

/// The faults that the answer about an event lists.
fn faults(run: &dyn Run, step: Step) -> Vec<String> {
    let offer = Offer { label: String::new(), asked: WhySubject::Event(step) };
    told(run, &offer).expect("it is known").sentences.iter().map(Sentence::text).collect()
}

#[test]
fn two_leaders_are_explained_by_the_crash_and_the_vote_before_it() {
    let run = stories::two_leaders().run;
    let faults = faults(&*run, run.step());
    assert!(faults[0].starts_with("At 0.200 s: n2"), "{faults:?}");
    assert!(faults[0].contains("n2 had sent vote to n1 at "), "{faults:?}");
    assert_eq!(faults[1], "At 0.300 s: n2 restarts.");
}

#[test]
fn faults_outside_the_causal_past_are_not_named() {
    let run = stories::two_leaders().run;
    let second_vote = run.event(run.step()).and_then(|event| event.cause).expect("a vote was sent");
    let named = faults(&*run, second_vote);
    assert!(named.len() == 2 && named.iter().all(|fault| !fault.contains("n4")), "{named:?}");
    assert!(faults(&*run, last_timer(&*run, NodeId::server(2))).is_empty());
}

#[test]
fn the_wall_that_kept_heartbeats_away_is_named_for_an_election() {
    let run = stories::walled_off().run;
    let faults = faults(&*run, run.step());
    assert!(faults.len() == 1 && faults[0].contains("wall"), "{faults:?}");
}

/// Every question about these subjects, with its answer.
fn asked(path: &str, millis: u64, about: &[Subject]) -> String {
    let run = story(path, millis);
    let questions = about.iter().flat_map(|subject| run.questions(*subject));
    let answered = questions
        .map(|question| format!("{}\n{}", question.label, sentences(&run.answer(question.ask).sentences)));
    format!("# {path} at {millis} ms\n{}\n", answered.collect::<String>())
}

#[test]
fn what_has_not_happened_is_explained_by_the_protocol() {
    let server = |index| Subject::Node(NodeId::server(index));
    let client = |index| Subject::Node(NodeId::client(index));
    let shown = [
        asked("raft/minority-leader", 1_900, &[Subject::System, server(0), server(2), server(4), client(0)]),
        asked("raft/minority-leader", 3_000, &[client(0)]),
        asked("raft/leader-crash", 1_100, &[Subject::System, server(0), server(1)]),
        asked("raft/wall-round-one-follower", 2_500, &[Subject::System, server(0), server(2), server(4)]),
        asked("raft/wall-round-one-follower-pre-vote", 2_500, &[server(2)]),
        asked("raft/figure-8-overwritten", 1_450, &[Subject::System, server(0), server(2)]),
        asked("raft/figure-8-overwritten", 2_500, &[server(0)]),
        asked("raft/split-vote", 275, &[Subject::System]),
        asked("raft/four-nodes-two-and-two", 2_500, &[Subject::System, server(0), client(0)]),
    ];
    expect_file!["snapshots/why_not.txt"].assert_eq(&shown.concat());
}
