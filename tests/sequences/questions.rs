//! A question gives nothing away, and has all that a student needs.

use netsplit_scenarios::sequence::examples::EXAMPLES;
use netsplit_scenarios::sequence::{Draft, LineStatus, is_task};
use netsplit_seeds::few;
use netsplit_view::diagram::Story;
use netsplit_view::diagram::story::{Aspect, Change};
use netsplit_view::picture::Theme;
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::picture::strip::{self, StripOptions};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::question_tasks::{check_is_true, tasks};
use super::{random, systems};
use crate::runs::availability::generated::Dice;

/// The draft of lines that semicolons separate.
pub(super) fn draft(text: &str) -> Draft {
    let draft = Draft::new(&text.replace("; ", "\n")).unwrap();
    assert_eq!(draft.mistake(), None, "{text}");
    draft
}

/// Its diagram, and its strip if it has one.
pub(super) fn files(draft: &Draft) -> Vec<String> {
    let mut files = vec![Sheet::of(draft, None, Some("")).unwrap().svg(Theme::Light)];
    let options = StripOptions { theme: Theme::Light, width: 680.0, page: Some("") };
    files.extend(draft.transcript().is_none().then(|| strip::svg(draft, options)));
    files
}

pub(super) fn story(draft: &Draft) -> Story {
    Story::of(draft, &[]).unwrap()
}

/// All text of a picture, as its text alternative has it.
fn description(svg: &str) -> String {
    let document = roxmltree::Document::parse(svg).unwrap();
    let description = document.descendants().find(|node| node.has_tag_name("desc"));
    description.and_then(|node| node.text()).unwrap().replace('\n', " ")
}

/// Checks what holds for every question, and returns it.
pub(super) fn checked_question(solution: &Draft) -> Draft {
    let text = solution.text();
    let question = solution.question().unwrap_or_else(|refusal| panic!("{refusal}\n{text}"));
    let drawn = files(&question);

    let of_student = Draft::new(question.text()).unwrap().question().unwrap();
    assert_eq!(files(&of_student), drawn, "a student's link shows another picture:\n{text}");

    let tasks = tasks(&question);
    assert!(!tasks.is_empty(), "students get no task:\n{text}");
    for task in tasks {
        let has_task = |file: &String| description(file).to_lowercase().contains(&task.to_lowercase());
        assert!(drawn.iter().all(has_task), "“{task}” is not drawn:\n{text}");
    }
    check_is_true(&question, solution);

    let all = [&drawn.concat(), question.text()].concat();
    let mut hidden = vec!["#sequence=", "expect", "impossible", "violat"];
    hidden.extend(solution.title().filter(|title| !is_task(title)));
    for line in solution.steps() {
        let supplied = line.supplied.as_ref().map(|it| &it.sentence);
        hidden.extend(line.sentences.iter().filter(|it| Some(*it) != supplied).map(String::as_str));
        hidden.extend(line.caption.as_deref().filter(|caption| !is_task(caption)));
    }
    // A question has this legend of its own, and one example has it as a caption.
    hidden.retain(|words| *words != "Each number is the term of an entry.");
    // A sentence such as “S1 crashes.” may only repeat its line.
    let is_given =
        |words: &str| question.steps().iter().any(|line| words.strip_suffix('.') == Some(&line.text));
    assert_eq!(hidden.iter().find(|words| all.contains(**words) && !is_given(words)), None, "{text}");

    if question.transcript().is_none() {
        check_hidden_outcomes(&question);
        for line in question.steps().iter().skip(question.first_step()) {
            let written = line.text.replace('>', "&gt;").replace('\'', "&#39;");
            let has_line = |file: &String| file.contains(&written) || file.contains(&line.text);
            assert!(drawn.iter().all(has_line), "“{}” is missing:\n{text}", line.text);
        }
    }
    question
}

/// Where outcomes are hidden, a diagram has only faults, and arrows with the words of the text.
fn check_hidden_outcomes(question: &Draft) {
    let (story, text) = (story(question), question.text());
    let sections = (1..).zip(&story.sections).skip(question.first_step());
    for (_, section) in sections.filter(|(step, _)| !question.shows_outcome(*step)) {
        let is_allowed = |words: &str| {
            is_task(words) || ["From here on", "The first boxes"].iter().any(|it| words.starts_with(it))
        };
        assert!(section.remarks.iter().all(|remark| is_allowed(&remark.text)), "{text}");
        for event in section.events.iter().filter(|it| it.at.time >= question.steps()[0].period[0]) {
            match &event.change {
                Change::Becomes(..) | Change::Receives(_) => {}
                Change::Sends(fan) if event.node.is_client() => assert_eq!(fan.len(), 1, "{text}"),
                Change::Sends(fan) => {
                    let label = &story.messages[fan[0]].label;
                    assert!(label.split(' ').all(|word| text.contains(word)), "“{label}”:\n{text}");
                }
                other => panic!("{other:?} in “{}”:\n{text}", section.text),
            }
        }
    }
}

#[test]
fn no_example_gives_its_answers_away() {
    EXAMPLES.iter().for_each(|example| drop(checked_question(&Draft::new(&example.text()).unwrap())));
}

#[test]
fn no_random_sequence_of_a_script_gives_its_answers_away() {
    (0..few(400)).into_par_iter().for_each(|seed| {
        let system = systems::SYSTEMS[seed as usize % systems::SYSTEMS.len()];
        let setup = systems::grown(system, seed, 10, |offer| !offer.text.contains("disk"));
        let inquiry = Dice::new(seed, 1).pick(&["", "impossible: S1 restarts", "impossible: heal"]);
        checked_question(&draft(&format!("{}\n{inquiry}", setup.text())));
    });
}

/// Whether a box on the lane of the server with this index states the answer to an inquiry.
type States = fn(u16, Aspect) -> bool;

#[test]
fn no_box_of_a_random_sequence_states_what_is_asked() {
    let is_held: States = |_, aspect| matches!(aspect, Aspect::Values | Aspect::Commit);
    let inquiries: [(&str, States); 6] = [
        ("expect S2 leads", |server, aspect| server == 1 && aspect == Aspect::Role),
        ("expect S3 has nothing", |_, aspect| aspect == Aspect::Values),
        ("expect entry 1 is committed", |_, aspect| aspect == Aspect::Commit),
        ("can entry 1 of S1 be lost?", is_held),
        ("expect election-safety is violated", |_, _| true),
        ("", |_, _| true),
    ];
    let asked = (0..few(900)).into_par_iter().map(|seed| {
        let (system, _) = random::SYSTEMS[seed as usize % random::SYSTEMS.len()];
        let (setup, _) = random::grown(system, seed, 14);
        let mut asked = 0;
        for (inquiry, states) in inquiries {
            let solution = Draft::new(&format!("{setup}\n{inquiry}")).unwrap();
            if solution.mistake().is_some() || solution.steps().iter().any(|it| it.verdict.ends_playing()) {
                continue;
            }
            for event in story(&checked_question(&solution)).sections.iter().flat_map(|it| &it.events) {
                let Change::Shows(aspect, cells) = &event.change else { continue };
                // That a server has stepped down in an earlier term is part of the setup.
                let is_setup = *aspect == Aspect::Role && !cells[0].label.starts_with("leader");
                assert!(is_setup || !states(event.node.index(), *aspect), "{event:?}\n{}", solution.text());
            }
            asked += 1;
        }
        asked
    });
    assert!(asked.sum::<u64>() > 2 * few(900), "too few inquiries could be played");
}

#[test]
fn a_setting_that_changes_the_answer_does_not_change_the_diagram() {
    for (system, setting, lines) in [
        ("quorums 3; set r=1", "set w=1", "S1 writes A, reaching S2; S3 reads; expect the write is answered"),
        (
            "quorums 3; set w=1",
            "set r=1",
            "S1 writes A, reaching nobody; S3 reads; expect the read returns nothing",
        ),
        (
            "raft 3",
            "flaw vote-not-persisted",
            "S1 is elected by S2; S2 restarts; S3 stands, reaching S2; expect election-safety is violated",
        ),
        (
            "lease-lock L S A B",
            "set fenced=false",
            "A acquires; wait 1s; B acquires; B writes new; A writes old; expect S has old",
        ),
        (
            "broadcast A B C",
            "set order=causal",
            "A broadcasts one, reaching B; B broadcasts two; C receives one; expect C has one two",
        ),
    ] {
        let [usual, changed] = ["", setting].map(|setting| draft(&format!("{system}; {setting}; {lines}")));
        let holds = |draft: &Draft| draft.steps().iter().all(|line| line.verdict == LineStatus::Holds);
        let description = |draft: &Draft| story(draft).description();
        assert_ne!(description(&usual), description(&changed), "{lines}");
        assert!(holds(&changed), "{lines}");
        assert_eq!(description(&checked_question(&usual)), description(&checked_question(&changed)));
    }
}

#[test]
fn a_question_has_its_setup_and_no_answer_anywhere_in_its_files() {
    for (text, kept, hidden) in [
        (
            "messages A B; set clocks=vector; A sends m to B as a; \"When?\"; B does b; is a before b?; \"Of course.\"; \
             is the cut after b consistent?; expect the cut after a is consistent",
            &["Is a before b?", "When?", ">cut 1<", ">cut 2<"][..],
            &["[1,0]", "Yes", "Of course", "future", "not consistent"][..],
        ),
        (
            "history; \"Stale.\"; |-Wx1-| |-Rxnil-| |-Rx?-|; expect not sequential",
            &["R(x)nil", "R(x)?"],
            &["linearizable", "Stale", "can return", "contradict"],
        ),
        (
            "raft; S1: 1 2; S2: 1 2; S3: 1; can entry 2 of S1 be lost?",
            &["S2: 1, 2.", "be lost?"],
            &["ommitted", "occur"],
        ),
        ("raft; S1: 1 2; S2: 2 1", &["S2: 2, 1."], &["mpossible"]),
        (
            "raft; S1 (leader, term 6): 1 4; S2: 1; who can be elected?; S1 replicates",
            &["S1: leader, term 6."],
            &["replicates"],
        ),
        (
            "raft 3; flaw vote-not-persisted; S1 is elected by S2; S2 crashes; S2 restarts; S3 is elected by S2; \
             expect election-safety is violated",
            &["flaw vote-not-persisted", "S2: restarted."],
            &["leader", "✓"],
        ),
        (
            "raft 3; S1 is elected; S1 writes A, reaching S2; S1 crashes; impossible: S3 is elected; S2 is elected",
            &["S1: leader, term 1.", "“entries A” to S2", "S2: A."],
            &["S3 is elected", "S2 is elected"],
        ),
        (
            "quorums 3; set r=1, w=1; Alice writes A at S1, reaching nobody; Bob reads at S3; expect the read returns nothing",
            &["Bob: sends “read” to S3."],
            &["nothing", "stale"],
        ),
        (
            "ap 2; S1 writes old; cut S1 | S2; S1 writes new; S2 reads; expect the read returns old",
            &["S2: old."],
            &["S1: new.", "sends “old”"],
        ),
        (
            "snapshot A B; B pays 7 to A, reaching nobody; A starts a snapshot; A receives payment; A receives marker; \
             expect A records 7 from B",
            &["B: balance 100", "“payment 7”", "ordered_channels=true", "how the servers begin"],
            &["balance 93", "recorded", "transit"],
        ),
        (
            "two-phase-commit C P1 P2; C prepares; C commits, reaching nobody; C crashes; P1 asks P2; impossible: P1 aborts",
            &["P2: prepared.", "C: committed.", "vote yes unless"],
            &["must wait", "aborts"],
        ),
        (
            "raft; S1 (leader): 1; S2: 1; S3: 1; S2 is elected; S1 crashes; expect S1 does not lead",
            &["S1: leader, term 1."],
            &["follower"],
        ),
        (
            "raft 3; S1 is elected; cut S1 | S2, S3; S2 is elected; heal; S2 replicates; expect S1 does not lead",
            &["S2 replicates:\nS2: sends a message to S1, S3."],
            &["follower", "heartbeat"],
        ),
        ("ap 2; cut S1 | S2; S1 writes A; S2 reads", &["S2 reads"], &["stale", "S1: A."]),
        ("ap 2; S1 writes A; S2 reads; show question about line 3", &["S2: A."], &["sends “A”"]),
    ] {
        let solution = draft(text);
        let (solved, asked) = (files(&solution).concat(), files(&checked_question(&solution)));
        for words in hidden {
            assert!(solved.contains(words), "the solution lacks “{words}”: {text}");
            assert!(asked.iter().all(|file| !file.contains(words)), "the question has “{words}”: {text}");
        }
        assert_eq!(kept.iter().find(|words| !asked[0].contains(**words)), None, "{text}");
    }
}

#[test]
fn the_students_text_has_the_setup_on_its_own_lines() {
    let text = "raft 3 # S2 wins; \"S2 wins\"; 1. show   question; S1 is elected; \"Who is next?\"; S1 writes A; \
                \"It is committed.\"; expect A is committed; who can be elected?; \"Why not S3?\"; S2 is elected";
    assert_eq!(
        draft(text).question().unwrap().text(),
        "raft 3\n\n\nS1 is elected\n\"Who is next?\"\nS1 writes A\n\n\nwho can be elected?\nshow question only, about line 6\n"
    );
}

#[test]
fn a_refusal_names_its_line_and_quotes_no_answer() {
    for (text, line, words) in [
        ("raft 3; who can be elected?; S2 is elected; expect S2 leads", 3, "an answer to line 2"),
        (
            "paxos 3; \"Which value?\"; S1 prepares; S1 proposes X; impossible: S1 proposes Y; S1 proposes X; expect X is chosen",
            6,
            "an answer to line 5",
        ),
        ("raft 3; show question; \"Donnez le chef.\"; S1 is elected; expect S1 leads", 3, "“Task:”"),
        ("raft 3; \"Your job is to find the leader.\"; S1 is elected; expect S1 leads", 2, "“Task:”"),
        ("raft 3; \"Who is elected?\"; S1 crashes; S2 is elected", 4, "the task above"),
        (
            "paxos 3; \"Determine which value S2 must propose.\"; S1 prepares; S1 proposes X; S2 prepares; S2 proposes X; expect X is chosen",
            6,
            "the task above",
        ),
        ("raft 3; \"Who wins? S1 is up.\"; S1 stands; who can be elected?", 2, "“Task:”"),
        (
            "paxos 3; S1 prepares; \"State the value.\"; S1 proposes X; expect X is chosen",
            4,
            "the task above",
        ),
        ("raft 3; S1 crashes; \"Who is next?\"; S2 reads; S2 is elected", 5, "the task above"),
        ("raft 3; S1 is elected; \"Le chef\"", 3, "“Task:”"),
        ("raft 3; S1 is elected; expect S1 leads; \"Who is it?\"", 4, "move this task above"),
        ("raft 3; S1 writes A; expect A is lost", 2, "`impossible:`"),
        ("raft 3; S1 is elected; expetc S1 leads", 3, "a mistake"),
        ("raft 3; can entry 1 of S1 be lost?", 2, "no answer"),
        ("raft; S1: 2 1; S2: 1; who can be elected?", 2, "whether they can occur"),
        ("ap 2; show lanes Bob S1; impossible: Bob reads at S1", 2, "leaves out"),
    ] {
        let Err(refusal) = Draft::new(&text.replace("; ", "\n")).unwrap().question() else {
            panic!("{text}")
        };
        assert!(refusal.line == line && refusal.problem.contains(words), "{refusal}: {text}");
        assert!(!refusal.problem.contains("leads"), "{refusal}");
    }
}
