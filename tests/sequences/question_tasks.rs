//! A question sets a task, and shows nothing that is false in its solution. `questions` checks both for every question
//! that it makes, and this file has the cases that are particular to them.

use std::mem::discriminant;

use netsplit_scenarios::sequence::examples::EXAMPLES;
use netsplit_scenarios::sequence::{Draft, help, is_task};
use netsplit_seeds::few;
use netsplit_view::diagram::story::{Change, Event};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::questions::{checked_question, draft, files, story};
use super::{finished, random, systems};
use crate::runs::availability::generated::Dice;

/// The title, the captions and the `?` lines of a question.
pub(super) fn tasks(question: &Draft) -> Vec<String> {
    let mut tasks = Vec::from_iter(question.title().map(str::to_owned));
    for (step, line) in (1..).zip(question.steps()) {
        tasks.extend(question.asks(step).then(|| line.text.clone()));
        tasks.extend(line.caption.clone());
    }
    tasks
}

/// Checks that the solution has each box and each fault of the question in the same line, and plays the same run.
pub(super) fn check_is_true(question: &Draft, solution: &Draft) {
    let text = solution.text();
    // The number that stands for a word depends on the other numbers in a text, so the boxes must show the values.
    let [asked, solved] = [question, solution]
        .map(|it| Vec::from_iter(it.played().record.script.iter().map(|entry| discriminant(&entry.what))));
    assert!(solved.starts_with(&asked), "the question plays another run:\n{text}");

    let words = |event: &Event| match &event.change {
        Change::Shows(_, cells) => {
            Some((event.node, Vec::from_iter(cells.iter().map(|it| it.label.clone()))))
        }
        Change::Becomes(_, words) => Some((event.node, vec![words.to_string()])),
        _ => None,
    };
    let (asked, solved) = (story(question), story(solution));
    let start = question.played().record.scenario.opens;
    for (line, section) in question.steps().iter().zip(&asked.sections).skip(question.first_step()) {
        let same = &solved.sections[solution.step_at_line(line.number) - 1];
        let known = Vec::from_iter(same.events.iter().filter_map(words));
        // Only a question shows how the servers begin.
        for shown in section.events.iter().filter(|it| it.at.time >= start).filter_map(words) {
            assert!(known.contains(&shown), "line {}: {shown:?} is not in {known:?}:\n{text}", line.number);
        }
    }
}

#[test]
fn every_expectation_of_every_system_becomes_a_task() {
    let count = random::SYSTEMS.len() + systems::SYSTEMS.len();
    let asked = (0..few(760).max(count as u64)).into_par_iter().map(|seed| {
        let setup = match (seed as usize % count).checked_sub(random::SYSTEMS.len()) {
            Some(place) => systems::grown(systems::SYSTEMS[place], seed, 8, |it| !it.text.contains("disk")),
            None => draft(&random::grown(random::SYSTEMS[seed as usize % count].0, seed, 10).0),
        };
        let [_, _, (_, inquiries), _] = help::topics(&setup, &*finished(&setup.played().record));
        let solutions =
            inquiries.iter().map(|it| Draft::new(&format!("{}\n{}", setup.text(), it.example)).unwrap());
        let playable = solutions.filter(|it| {
            it.mistake().is_none() && it.steps().iter().all(|line| !line.verdict.ends_playing())
        });
        playable.map(|solution| drop(checked_question(&solution))).count()
    });
    assert!(asked.sum::<usize>() > 2 * count, "too few expectations could be played");
}

#[test]
fn the_task_is_the_same_whatever_the_answer() {
    let raft = "raft 3; S1 is elected; S1 writes A; S1 reads";
    let messages = "messages P Q; P does a; P sends m to Q as b; Q receives m as c";
    for (setup, [one, other], task) in [
        (raft, ["S1 leads", "S1 does not lead"], "Does S1 now believe that it leads?"),
        (raft, ["S2 has A", "S2 has nothing"], "What does S2 store now?"),
        (raft, ["x=A is committed", "x=A is not committed"], "Has x=A been committed?"),
        (raft, ["the read returns A", "the read returns nothing"], "What does the last read return?"),
        (
            raft,
            ["election-safety is violated", "election-safety is not violated"],
            "Has the property “election-safety” held so far?",
        ),
        (
            "paxos 3; S1 prepares; S1 proposes X",
            ["X is chosen", "nothing is chosen"],
            "What fills the gap in “___ is chosen”?",
        ),
        (
            "paxos 3; S1 prepares",
            ["S2's promised is 1", "S2's promised is 4"],
            "What is “promised” at S2 now?",
        ),
        (
            "snapshot A B; A starts a snapshot",
            ["A records 0 from B", "A records 7 from B"],
            "What fills the gap in “A records ___ from B”?",
        ),
        (
            messages,
            ["a is before c", "c and a are concurrent"],
            "Does a happen before c, after it, or neither?",
        ),
        (messages, ["c is at 2,1", "c is at 0,1"], "What is the vector time of c?"),
        (
            messages,
            ["the cut after a, c is not consistent", "the cut after a, c is consistent"],
            "is the cut after a, c consistent?",
        ),
        (
            "history; P1: W(x)a; P2: R(x)a",
            ["sequential", "not causal"],
            "Is this history sequentially consistent, or causally consistent?",
        ),
    ] {
        let [one, other] =
            [one, other].map(|claim| checked_question(&draft(&format!("{setup}; expect {claim}"))));
        assert_eq!(tasks(&one), [task]);
        assert_eq!(files(&one), files(&other), "{task}");
    }
}

#[test]
fn the_authors_own_task_is_shown_in_place_of_the_usual_one() {
    for task in [
        "Give the vector clock of each event.",
        "Which event is first? (3 points)",
        "(b) Give the time of a. [2 marks]",
        "Clocks: label every event",
        "Which event is first? Justify your answer.",
        "Task: l’horloge de chaque événement.",
        "Gib die Vektoruhr jedes Ereignisses an",
    ] {
        let text = format!("messages A B; show question; \"{task}\"; A does a; expect a is at 1");
        assert_eq!(tasks(&checked_question(&draft(&text))), [task]);
    }
    for answer in [
        "Write A is lost",
        "Who wins? S1 does.",
        "Who wins? (S1)",
        "Answer: S1 wins",
        "Mark reads a stale value",
    ] {
        assert!(!is_task(answer), "{answer}");
    }
}

#[test]
fn a_task_below_the_last_inquiry_hides_every_outcome() {
    let question = checked_question(&draft(
        "ap 2; S1 writes A; S2 reads; expect the read is answered; S1 writes B; \"What does S2 hold?\"",
    ));
    assert_eq!(tasks(&question), ["What does S2 hold?"]);
    assert!(!question.shows_outcome(1));
}

#[test]
fn a_question_without_a_task_of_its_author_ends_above_a_line_that_answers_it() {
    let example = EXAMPLES.iter().find(|it| it.name == "paxos-adopts").unwrap();
    let question = checked_question(&Draft::new(&example.text()).unwrap());
    assert_eq!(tasks(&question), ["What can fill the gap, if the next line is “P2 proposes ___”?"]);
    assert!(!question.text().contains("P2 proposes X"), "{}", question.text());
    assert!(question.text().contains("show lanes"), "{}", question.text());
}

#[test]
fn a_server_is_not_shown_with_a_balance_that_a_line_replaces() {
    for seed in 0..few(200) {
        let dice = &mut Dice::new(seed, 0);
        let mut lines = vec!["A starts with 600", "C pays 7 to B, reaching nobody"];
        lines.extend(dice.pick(&[None, Some("B starts with 100")]));
        let turn = dice.pick(&[0, 1]);
        lines.rotate_left(turn);
        let about = dice.pick(&["", "show question about line 5; "]);
        let text =
            format!("snapshot A B C; {}; {about}A starts a snapshot; expect A records 600", lines.join("; "));

        let shown = story(&checked_question(&draft(&text))).description();
        assert!(!shown.contains("A: balance 100") && shown.contains("C: balance 100"), "{text}\n{shown}");
    }
}

#[test]
fn an_instruction_after_a_comma_is_not_replaced_without_a_word() {
    let text = "messages A B; \"For 2 points, name the first event\"; A does a; expect a is at 1";
    assert_eq!(draft(text).question().err().map(|refusal| refusal.line), Some(2));
}

#[test]
fn a_question_does_not_ask_what_the_line_above_says() {
    let split_vote = EXAMPLES.iter().find(|it| it.name == "split-vote").unwrap().text();
    let usual = "Which messages and states follow from these lines?";
    for (text, task) in [
        (&*split_vote, usual),
        ("leader-follower L F; L crashes; F is promoted; expect F leads", usual),
        (
            "raft 3; S1 is elected; S2 is elected by S3; expect S1 leads; expect S2 leads",
            "Does S1 now believe that it leads?",
        ),
    ] {
        assert_eq!(tasks(&checked_question(&draft(text))), [task]);
    }
}
