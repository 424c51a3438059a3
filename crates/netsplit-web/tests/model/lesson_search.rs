//! Follows the lesson about search, and checks those of its claims that predictions and goals cannot express.

use netsplit_explore::find::{FaultType, Finding, Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::crash_while_sending::at_random_broadcasts;
use netsplit_scenarios::faults::profile::{FaultKind, FaultProfile, Ground, expand};
use netsplit_scenarios::lesson::content::{Lesson, LessonPlace};
use netsplit_scenarios::lesson::solution::{CheckRequest, check};
use netsplit_scenarios::lesson::{LessonItem, find};
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::open::open;
use netsplit_sim::time::{SimDuration, SimTime};

use crate::lessons::{goal_is_met, learning, opened};

const NAME: &str = "one-green-run";
/// A search stops at its first finding, so this only limits a test that fails.
const MOST_RUNS: u64 = 50_000;

fn lesson() -> Lesson {
    find(NAME).and_then(LessonItem::english).expect("the lesson exists")
}

/// The run of the step that has this goal.
fn run_of(goal: &str) -> RunRecord {
    let lesson = lesson();
    lesson.record(lesson.goal(goal).expect("it has this goal").0, None).expect("the step opens")
}

fn is_green(record: &RunRecord) -> bool {
    let mut run = open(record).expect("it opens");
    run.seek(run.until()).expect("it runs to its end");
    run.violations().is_empty()
}

fn found(record: &RunRecord, options: &Options) -> Finding {
    let search = Search::new(record, options).expect("the search starts");
    let results = search.run(MOST_RUNS).expect("its runs open");
    search.shrink(results.finding().expect("it finds a run").clone()).finish()
}

/// Shows the finding in the goal's step, and hands in the link that the page offers as proof.
fn assert_meets(finding: &Finding, goal: &str) {
    let step = lesson().goal(goal).expect("it has this goal").0 as u16 + 1;
    let mut fragment = link::share(&finding.record, &finding.position(), &[]);
    fragment.lesson = Some(LessonPlace { name: NAME.to_owned(), step: Some(step) });
    let model = opened(&fragment.to_string(), "", true);
    for state in learning(&model).goals().states() {
        assert_eq!(state.differences, Vec::<String>::new());
    }
    assert!(goal_is_met(&model, goal), "{}", finding.sentence);
    let proof = parse_fragment(&model.met()[0].link).expect("a link");
    let report = check(&proof, &CheckRequest::default()).expect("it opens");
    assert!(report.goals[0].counts(), "{:?}", report.goals);
}

#[test]
fn a_thousand_seeds_miss_the_forgotten_vote() {
    let mut record = run_of("twice");
    for seed in 0..1_000 {
        record.scenario.seed = seed;
        assert!(is_green(&record), "seed {seed}");
    }
}

#[test]
fn random_faults_almost_always_miss_the_forgotten_vote() {
    let record = run_of("twice");
    let run = open(&record).expect("it opens");
    let is_missed = |seed: &u64| {
        // The defaults of the form *Random faults*, with the cursor at the start.
        let profile = FaultProfile {
            seed: *seed,
            kinds: [FaultKind::Crash, FaultKind::Cut].into(),
            of_each: 1,
            from: SimTime::ZERO,
            to: run.until(),
            longest: SimDuration::from_millis(1_250),
            heals: true,
        };
        let faults = expand(&profile, &Ground::of(&record));
        let crashes = at_random_broadcasts(&*run, &faults, &profile).expect("the faults apply");
        let mut faulty = record.clone();
        for entry in faults.into_iter().chain(crashes) {
            faulty.insert(entry);
        }
        is_green(&faulty)
    };
    let missed = (0..100).filter(is_missed).count();
    assert!(missed >= 95, "only {missed} of 100 runs are green");
}

#[test]
fn the_search_finds_the_second_vote_and_the_second_leader() {
    for want in [None, Some("election-safety")] {
        let options = Options { want: want.map(str::to_owned), ..Options::default() };
        assert_meets(&found(&run_of("twice"), &options), "twice");
    }
}

#[test]
fn correct_raft_holds_until_the_search_may_lose_disks() {
    let record = run_of("outside-the-model");
    let mut options = Options::default();
    let search = Search::new(&record, &options).expect("the search starts");
    assert_eq!(search.run(300).expect("its runs open").finding(), None);
    assert!(!search.faults().contains(&FaultType::DiskLoss));

    options.want = Some("one-vote-per-term".to_owned());
    options.with = Some(search.faults().iter().copied().chain([FaultType::DiskLoss]).collect());
    assert_meets(&found(&record, &options), "outside-the-model");
}
