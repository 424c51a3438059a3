//! Whatever the lines say, a protocol keeps its promises, and the saved scenario is the run that was played.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::sequence::{self, Played};
use netsplit_seeds::few;
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::finished;
use crate::runs::availability::generated::Dice;

/// Each with whether it promises linearizability.
pub(super) const SYSTEMS: [(&str, bool); 9] = [
    ("raft 3", true),
    ("raft 3\nset read_mode=lease", true),
    ("raft 3\nset read_mode=lease, leader_noop=true, pre_vote=true", true),
    ("raft 4\nset preset=etcd-3.6, members=3, snapshot_threshold=2, trailing_entries=0", true),
    ("multi-paxos 3", true),
    ("cp 3", true),
    ("ap 3", false),
    ("quorums 3", false),
    ("quorums 4\nset preset=cassandra-5", false),
];

/// `@` is a server, `%` a new value and `~` an audience.
const FORMS: [&str; 26] = [
    "@ is elected~",
    "@ is elected by @",
    "@ is elected in term 2",
    "@ stands~",
    "@ crashes",
    "@ writes %~",
    "@ writes %",
    "Ann writes % at @~",
    "@ reads~",
    "@ reads",
    "@ replicates~",
    "@ loses power",
    "@ restarts",
    "@ pauses\n@ writes %\nS1 S2 S3 resume",
    "cut @ | @, @",
    "cut @ > @",
    "heal",
    "wait 120ms",
    "vote from @ reaches @",
    "promise from @ reaches @",
    "accepted from @ reaches @",
    "entries from @ reaches @",
    "ack from @ reaches @",
    "order add voter S4~",
    "order make leader @~",
    "@ is elected\n@ writes %\nS1 reads",
];

pub(super) fn line(dice: &mut Dice, number: usize) -> String {
    let form =
        dice.pick(&FORMS).replace('~', dice.pick(&["", ", reaching @", ", reaching nobody", ", unanswered"]));
    let filled = form.chars().map(|letter| match letter {
        '@' => dice.pick(&["S1", "S2", "S3"]).to_owned(),
        '%' => number.to_string(),
        _ => letter.to_string(),
    });
    filled.collect()
}

/// Tries so many random lines, and keeps those that can be played.
pub(super) fn grown(system: &str, seed: u64, tries: usize) -> (String, Played) {
    let dice = &mut Dice::new(seed, 0);
    let mut longest = (system.to_owned(), sequence::play(system).unwrap());
    for number in 1..=tries {
        let text = format!("{}\n{}", longest.0, line(dice, number));
        if let Some(played) =
            sequence::play(&text).ok().filter(|it| !it.lines.iter().any(|line| line.verdict.ends_playing()))
        {
            longest = (text, played);
        }
    }
    // A short sequence may draw only lines that cannot be played, so its caller checks the total.
    assert!(
        tries <= 20 || longest.1.lines.len() >= tries / 8,
        "too few of {tries} lines were played:\n{}",
        longest.0
    );
    longest
}

#[test]
fn no_sequence_breaks_a_promise_and_each_replays_from_its_file() {
    (0..few(1_800)).into_par_iter().for_each(|seed| {
        let (system, is_linearizable) = SYSTEMS[seed as usize % SYSTEMS.len()];
        let (text, Played { record, lines }) = grown(system, seed, 49);
        let run = finished(&record);
        assert_eq!(run.violations(), [], "{text}");
        let summary = Summary::of(&*run, &record);
        assert!(!is_linearizable || summary.correctness.verdict.status != Status::Failed, "{text}");
        assert_eq!(summary.availability, None);

        let saved = RunRecord::from_json(&record.to_json()).unwrap();
        assert_eq!(finished(&saved).digest(), run.digest(), "{text}");
        // A replay that differed from the played run would miss a message or a timer that the schedule names.
        let mut entries = run.fault_schedule().iter().enumerate().filter(|(_, entry)| !entry.what.is_order());
        assert_eq!(entries.find(|(index, _)| run.outcome(*index).unwrap().refused.is_some()), None, "{text}");
        let said =
            lines.iter().flat_map(|line| &line.sentences).filter(|it| it.ends_with("is acknowledged."));
        let writes = run.history().iter().filter(|row| !row.operation.is_read());
        let served = writes.filter(|row| {
            row.returned.as_ref().is_some_and(|(_, it)| !it.is_failure(row.operation.function))
        });
        assert_eq!(said.count(), served.count(), "{text}");
        assert_eq!(sequence::results_of(&saved), Some(lines), "{text}");
    });
}

#[test]
fn no_text_with_a_word_out_of_place_panics() {
    let odd = [
        "",
        "=",
        "|",
        ":",
        "“",
        "'s",
        "é",
        "at",
        "S1",
        "99999999999999999999",
        "-",
        "(",
        "\n",
        "timer",
        "expect",
    ];
    let mistakes = (0..few(20_000)).filter(|seed| {
        let dice = &mut Dice::new(*seed, 1);
        let text = format!("{}\nS1 writes A\n{}", dice.pick(&SYSTEMS).0, line(dice, 1));
        let mut words = Vec::from_iter(text.split(' '));
        let place = dice.pick(&Vec::from_iter(0..words.len()));
        words[place] = dice.pick(&odd);
        sequence::play(&words.join(" ")).is_err()
    });
    assert!(mistakes.count() as u64 > few(10_000));
}
