//! Every lesson is valid: its steps open, its moments exist, its controls can be applied, exactly one choice
//! of each prediction holds, and each goal is unmet by the unmodified run and met by its sample solution.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::beats::beats;
use netsplit_scenarios::lesson::content::{Block, Lesson, Span, plain};
use netsplit_scenarios::lesson::own::{self, MARKDOWN};
use netsplit_scenarios::lesson::{LessonItem, all, find, verify};
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;

/// Returns the problems found in all lessons.
fn complaints(about: impl Fn(&Lesson, &mut Vec<String>)) -> Vec<String> {
    let mut all_found = Vec::new();
    for item in all() {
        let lesson = match item.lesson() {
            Ok(lesson) => lesson,
            Err(error) => {
                all_found.push(error.to_string());
                continue;
            }
        };
        let mut found = Vec::new();
        about(&lesson, &mut found);
        all_found.extend(found.iter().map(|problem| format!("lessons/{}.md: {problem}", lesson.name)));
    }
    all_found
}

fn nothing(found: Vec<String>) {
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

#[test]
fn there_are_lessons() {
    assert!(find("first-cut").is_ok());
    let unknown = find("frist-cut").expect_err("misspelt").to_string();
    assert!(unknown.contains("closest matches are first-cut"), "{unknown}");
}

#[test]
fn every_lesson_passes_the_checks_that_a_teachers_own_gets() {
    let markdown = MARKDOWN.get().expect("tests have all parts");
    nothing(complaints(|lesson, found| {
        let mut copy = markdown.lesson(own::source(&lesson.name).expect("it is ours")).expect("it parses");
        assert!(own::is_named_so(&copy.lesson.name) && !own::is_named_so(&lesson.name));
        assert_ne!(copy.lesson.digest, lesson.digest, "a copy must not grade the sheets of its original");
        copy.lesson.name.clone_from(&lesson.name);
        copy.lesson.digest.clone_from(&lesson.digest);
        copy.lesson.digest_for_students = None;
        assert_eq!(copy.lesson, *lesson);
        assert!(lesson.goals().all(|(_, goal)| goal.solution.is_some()), "{}", lesson.name);
        found.extend(verify::problems(&copy).iter().map(ToString::to_string));
    }));
}

/// Returns a lesson's structure without its text.
fn bones(lesson: &Lesson) -> String {
    let cues = Vec::from_iter(lesson.steps.iter().map(beats));
    let mut lesson = lesson.clone();
    (lesson.title, lesson.summary, lesson.topic) = Default::default();
    lesson.steps.iter_mut().for_each(|step| step.title.clear());
    let blocks = lesson.intro.iter_mut().chain(lesson.steps.iter_mut().flat_map(|step| &mut step.body));
    for block in blocks {
        match block {
            Block::Predict(predict) => {
                (predict.line, predict.ask, predict.why) = Default::default();
                predict.choices.iter_mut().for_each(|choice| choice.say.clear());
            }
            Block::Goal(goal) => (goal.line, goal.say, goal.hint, goal.done) = Default::default(),
            prose => *prose = Block::Paragraph(Vec::new()),
        }
    }
    format!("{lesson:#?}{cues:#?}")
}

#[test]
fn every_lesson_is_there_in_german_and_only_words_differ() {
    nothing(complaints(|lesson, found| match find(&lesson.name).map(|item| item.lesson_in("de")) {
        Ok(Some(Ok(german))) if bones(&german) == bones(lesson) => {}
        Ok(Some(Ok(german))) => {
            let (here, there) = (bones(lesson), bones(&german));
            let first = here.lines().zip(there.lines()).find(|(one, other)| one != other);
            found.push(format!("its German is built otherwise: {first:?}"));
        }
        Ok(Some(Err(error))) => found.push(error.to_string()),
        _ => found.push("it has no German".to_owned()),
    }));
}

/// The most words that blocks show at once: a prediction with its explanation, and a goal with its hint or its end.
fn words(blocks: &[Block]) -> usize {
    let count =
        |text: &str| text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count();
    let of = |spans: &Vec<Span>| count(&plain(spans));
    let of_block = |block: &Block| match block {
        Block::Paragraph(spans) | Block::Heading(spans) => of(spans),
        Block::List { items, .. } => words(&items.concat()),
        Block::Quote(blocks) => words(blocks),
        Block::Code(text) => count(text),
        Block::Figure(_) => 0,
        Block::Table { head, rows } => head.iter().chain(rows.iter().flatten()).map(of).sum(),
        Block::Predict(it) => {
            it.choices.iter().map(|choice| &choice.say).chain([&it.ask, &it.why]).map(of).sum()
        }
        Block::Goal(it) => of(&it.say) + of(&it.hint).max(of(&it.done)),
        Block::Question(it) => of(&it.ask),
    };
    blocks.iter().map(of_block).sum()
}

#[test]
fn every_lesson_goes_in_short_beats_and_every_step_has_its_moment() {
    for item in all() {
        for lesson in
            [item.english(), item.lesson_in("de").expect("it has German")].map(|it| it.expect("it is valid"))
        {
            let steps = lesson.steps.iter();
            // A sequence has lines instead of times.
            let has_lines = |step| lesson.record(step, None).unwrap().scenario.extension.sequence.is_some();
            let has_time = |step: usize| lesson.steps[step].stage.as_ref().is_some_and(|it| it.at.is_some());
            assert!((0..steps.len()).all(|step| has_time(step) || has_lines(step)), "{}", item.name);
            let mut counts = Vec::from_iter(
                steps.flat_map(|step| beats(step).into_iter().map(|it| words(&step.body[it.blocks]))),
            );
            counts[0] += words(&lesson.intro);
            counts.sort_unstable();
            let (median, most) = (counts[counts.len() / 2], counts[counts.len() - 1]);
            println!("{median} {most} {}", lesson.title);
            assert!(median <= 45 && most <= 90, "{}: {counts:?}", lesson.title);
        }
    }
}

fn set(record: &mut RunRecord, name: &str, value: ParamValue) {
    record.scenario.params.insert(name.to_owned(), value);
}

#[test]
fn a_run_counts_for_a_goal_only_if_it_is_the_lessons_run() {
    let lesson = find("first-cut").and_then(LessonItem::lesson).expect("it is there");
    let (step, goal) = lesson.goal("two-leaders").expect("it has this goal");
    let ours = lesson.record(step, None).expect("it opens");
    let solved = lesson.solved(step, goal, None).expect("it is known here").expect("it opens");
    let said = |change: fn(&mut RunRecord)| {
        let mut record = solved.clone();
        change(&mut record);
        differences(&ours, &record, lesson.may(goal))
    };
    assert_eq!(said(|_| {}), Vec::<String>::new());
    assert_eq!(said(|record| record.scenario.seed = 12), ["its seed is 12, but must be 11"]);
    assert_eq!(said(|record| record.scenario.nodes = 4), ["the number of servers is different"]);
    let election = said(|record| set(record, "election_timeout_min", ParamValue::Number(1_000_000)));
    assert_eq!(election, ["election_timeout_min is 1000000, but must be 150000000"]);
    let flaw = said(|record| {
        record.scenario.flaws.insert("commit-old-terms".to_owned());
    });
    assert_eq!(flaw, ["the flaw commit-old-terms is switched on"]);
    let crash = said(|record| {
        use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
        let what = Intervention::Crash(NodeId::server(0), CrashKind::KeepWritten);
        record.insert(Scheduled { at: SimTime::from_millis(1_500), rank: 0, what }.into());
    });
    assert_eq!(crash, ["the action at 1.500 s is not allowed here"], "only walls may be used");
    assert_eq!(said(|record| record.scenario.title = "Mine".to_owned()), Vec::<String>::new());
}

#[test]
fn a_search_may_change_the_size_of_a_run_but_not_its_system() {
    let lesson = find("one-green-run").and_then(LessonItem::lesson).expect("it is there");
    let (step, goal) = lesson.goal("outside-the-model").expect("it has this goal");
    let ours = lesson.record(step, None).expect("it opens");
    let mut found = ours.clone();
    found.set_servers(3);
    (found.scenario.seed, found.scenario.until) = (5, SimTime::from_millis(700));
    found.scenario.network.link.fifo = true;
    assert_eq!(differences(&ours, &found, lesson.may(goal)), Vec::<String>::new());
    assert_eq!(differences(&ours, &found, &Default::default()).len(), 4, "only a goal can allow this");

    // A search drops the scenario's own faults, and shrinking removes clients.
    let mut busy =
        link::load(&parse_fragment("#scenario=raft/leader-crash").expect("a link")).expect("it opens").record;
    busy.scenario.params.clone_from(&ours.scenario.params);
    assert_eq!(differences(&busy, &found, lesson.may(goal)), Vec::<String>::new());

    found.scenario.flaws.insert("vote-not-persisted".to_owned());
    found.scenario.network.link.loss_ppm = 1;
    assert_eq!(
        differences(&ours, &found, lesson.may(goal)),
        ["the flaw vote-not-persisted is switched on", "the network settings are different"]
    );
}

#[test]
fn code_counts_if_it_is_the_lessons_apart_from_the_allowed_edit() {
    let lesson = find("agreement").and_then(LessonItem::lesson).expect("it is there");
    let (step, goal) = lesson.goal("decide").expect("it has this goal");
    let ours = lesson.record(step, None).expect("it opens");
    let own = code::text(&ours.scenario).expect("it is a script").into_owned();
    let said = |text: &str| {
        let mut record = ours.clone();
        code::set(&mut record.scenario, text);
        differences(&ours, &record, lesson.may(goal))
    };
    let edited = |new: &str| own.replace("BACK_OFF = false", new);
    let respaced = own.replace('\n', " \r\n\r\n");
    for text in
        [own.clone(), respaced, edited("BACK_OFF = true"), edited("BACK_OFF=true"), "paxos".to_owned()]
    {
        assert_eq!(said(&text), Vec::<String>::new(), "{text}");
    }
    assert_eq!(said(&edited("BACK_OFF = 1")), ["its code differs from the lesson’s on line 7"]);
    assert_eq!(said("paxos PHASE_1=1"), ["its code differs from the lesson’s on line 5"]);
    let (shortened, _) = own.split_once("fn never_").expect("it has a property");
    assert_eq!(said(shortened), ["the end of the lesson’s code is missing"]);
    assert_eq!(said(&format!("{own}\nfn more() {{}}")).len(), 1);
}
