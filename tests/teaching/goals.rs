//! Each goal checks what its description says. `goals.toml` contains correct answers that differ from the
//! lesson's own solution, which must be accepted, and wrong answers, which must be rejected.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::action::{Done, perform};
use netsplit_scenarios::lesson::content::{Goal, Lesson};
use netsplit_scenarios::lesson::control::Control;
use netsplit_scenarios::lesson::solution::{CheckRequest, Checked, check, judge};
use netsplit_scenarios::lesson::{LessonItem, all, find, map_settings};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::sequence;
use netsplit_sim::time::SimTime;
use netsplit_tests::words::dictionary;
use netsplit_words::{Language, Table, within};

/// Answers by name; each is a list of user actions.
type Answers = BTreeMap<String, Vec<String>>;
/// The answers to every goal, keyed by lesson, goal, and `right` or `wrong`.
type Known = BTreeMap<String, BTreeMap<String, BTreeMap<String, Answers>>>;

fn known() -> Known {
    toml::from_str(include_str!("../goals.toml")).expect("a table of answers")
}

fn lesson(name: &str) -> Lesson {
    find(name).and_then(LessonItem::english).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the run of a goal's step after these actions: `set:r=2`, `1s cut:n1|n2`, `change api.workers=4`,
/// or `without 1s`, which removes the lesson's own intervention at that time.
fn answer(lesson: &Lesson, step: usize, done: &[String]) -> RunRecord {
    let mut record = lesson.record(step, None).expect("a step opens");
    if let Some(given) = &record.scenario.extension.sequence {
        let lines = done.join("\n");
        let text = if sequence::is_sequence(&lines) { lines } else { given.text.clone() + lines.as_str() };
        return sequence::play(&text).expect("it has no mistake").record;
    }
    for word in done {
        let did = match word.split_once(' ') {
            Some(("change", setting)) => map_settings::change(&mut record, setting),
            Some(("without", at)) => {
                let (at, before) = (time(at), record.script.len());
                record.script.retain(|entry| entry.at != at);
                assert!(record.script.len() < before, "the lesson does nothing at {at}");
                Ok(())
            }
            Some((at, action)) => match Control::parse(action) {
                Ok(Control::Do(what)) => perform(&mut record, &[Done { at: time(at), what }]),
                other => panic!("{word}: {other:?}"),
            },
            None => {
                set(&mut record, word);
                Ok(())
            }
        };
        did.unwrap_or_else(|error| panic!("{word}: {error}"));
    }
    record
}

fn set(record: &mut RunRecord, word: &str) {
    match Control::parse(word) {
        Ok(Control::Set(name, value)) => drop(record.scenario.params.insert(name, value)),
        Ok(Control::Seed(seed)) => record.scenario.seed = seed,
        other => panic!("{word}: {other:?}"),
    }
}

fn time(text: &str) -> SimTime {
    match Control::parse(&format!("go:{text}")) {
        Ok(Control::Go(at)) => at,
        other => panic!("{text}: {other:?}"),
    }
}

fn judged(lesson: &Lesson, (step, goal): (usize, &Goal), done: &[String]) -> Checked {
    let record = answer(lesson, step, done);
    judge(lesson, &[(step, goal)], &record, None).expect("it runs").goals.remove(0)
}

#[test]
fn every_goal_accepts_what_its_sentence_asks_for_and_nothing_else() {
    let mut found = Vec::new();
    for (name, goals) in known() {
        let lesson = lesson(&name);
        for (goal, answers) in goals {
            let goal = lesson.goal(&goal).unwrap_or_else(|error| panic!("{error}"));
            for (side, answers) in answers {
                for (called, done) in answers {
                    let checked = judged(&lesson, goal, &done);
                    if checked.counts() != (side == "right") {
                        found.push(format!("{name}/{}: {side} “{called}”: {checked:?}", goal.1.name));
                    }
                }
            }
        }
    }
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

#[test]
fn a_solution_made_on_a_superseded_revision_of_a_classic_still_counts() {
    let link = parse_fragment("#scenario=script/gossip@1&seed=2").expect("it is a link");
    let [lesson, goal] = ["waiting-for-everybody", "left-out"].map(|name| Some(name.to_owned()));
    let report = check(&link, &CheckRequest { lesson, goal, student: None }).expect("it runs");
    assert!(report.goals[0].counts(), "{report:?}");
}

#[test]
fn every_goal_has_a_right_and_a_wrong_answer_here() {
    let known = known();
    let sides = BTreeSet::from(["right", "wrong"]);
    for item in all() {
        for (_, goal) in lesson(item.name).goals() {
            let answers = known.get(item.name).and_then(|goals| goals.get(&goal.name));
            let there: BTreeSet<&str> =
                answers.into_iter().flat_map(|sides| sides.keys()).map(|side| &**side).collect();
            assert_eq!(there, sides, "{}/{}", item.name, goal.name);
        }
    }
}

/// Documents name roles in English; the same goals must be met when the language is German.
#[test]
fn a_goal_is_met_in_every_language() {
    let table = dictionary("de").table(Language::GERMAN).expect("a table without collisions");
    let table = Table::parse(&table).expect("a table made from sorted rows is in order");
    let lesson = lesson("first-cut");
    let (step, goal) = lesson.goal("two-leaders").expect("it has this goal");
    let solved = lesson.solved(step, goal, None).expect("it is known here").expect("it opens");
    let met = || judge(&lesson, &[(step, goal)], &solved, None).expect("it runs").goals[0].met;
    assert!(met().is_some());
    assert_eq!(within(table, met), met());
}

#[test]
fn a_run_that_its_own_text_does_not_give_is_no_answer_to_a_puzzle() {
    let lesson = lesson("puzzles");
    let goal = lesson.goal("two-leaders").expect("it has this goal");
    let mut forged = lesson.solved(goal.0, goal.1, None).expect("it is known").expect("it opens");
    forged.change_extension(|it| it.sequence.as_mut().expect("it is one").text = "raft 5".to_owned());
    let checked = judge(&lesson, &[goal], &forged, None).expect("it runs").goals.remove(0);
    assert_eq!(checked.differences, ["it is not the run of a sequence"]);
}
