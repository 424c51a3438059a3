//! The summary looks for lost writes in an excerpt of a long history. It must find what the checker finds in the whole.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use netsplit_checkers::lost::{self, Count, WriteFate};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::sequence;
use netsplit_seeds::at_least;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::history::Account;
use netsplit_view::history::losses::Losses;
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::json;

use super::availability::finished;
use super::availability::generated::{Dice, fault};

#[test]
fn long_histories_with_skewed_clocks_have_the_losses_that_the_checker_finds() {
    let with_hidden_losses = AtomicU64::new(0);
    let with_losses = (0..at_least(100)).into_par_iter().filter(|seed| {
        let dice = &mut Dice::new(*seed, 0);
        let keys = dice.pick(&[1, 4, 30]);
        let clients = ["n1", "n2", "n3"].map(|home| {
            let think = json!({ "constant": dice.millis(1, 8) });
            json!({ "home": home, "workload": { "closed": { "start": "1s", "think": think, "keys": keys, "reads": 400_000, "count": 90 } } })
        });
        let (record, run) = finished(&json!({
            "protocol": "register", "params": { "design": "ap" }, "nodes": 3, "seed": seed.to_string(), "until": "14s",
            "clocks": [{ "node": "n2", "offset": dice.millis(0, 900) }], "clients": clients, "faults": [fault(dice)],
        }));
        let history = Arc::new(judge::history(&*run, run.step()).unwrap());
        let Some(found) = Losses::of(&*run, &Account::of_run(&*run, Arc::clone(&history))) else { return false };
        let expected = Count::of(&lost::fates(&history, &judge::finals(&run.replicas()), None));
        // The checker sees only the final values, to which a hidden loss looks like an overwrite.
        let hidden = Vec::from_iter(found.lost.iter().filter_map(|(row, fate)| match fate {
            WriteFate::LostBefore { next } => Some([*row, *next]),
            _ => None,
        }));
        let count = hidden.len() as u64;
        let expected = Count { superseded: expected.superseded - count, lost: expected.lost + count, ..expected };
        assert_eq!(found.count, expected, "seed {seed}");
        hidden.into_iter().take(5).for_each(|rows| assert_was_lost(&*run, rows, *seed));
        with_hidden_losses.fetch_add(count.min(1), Ordering::Relaxed);
        let findings = Summary::with(&*run, &record, None).correctness.findings;
        assert_eq!(findings.iter().any(|it| it.name == "lost-writes"), expected.lost > 0, "seed {seed}");
        expected.lost > 0 && history.operations().len() > 200
    });
    assert!(with_losses.count() > 10);
    assert!(with_hidden_losses.into_inner() > 10);
}

/// The checker must find the loss itself if the run ends just before the next write.
fn assert_was_lost(run: &dyn Run, [row, next]: [usize; 2], seed: u64) {
    let mut earlier = run.fork();
    earlier.seek_step(Step(run.history()[next].invoked.step.0 - 1)).unwrap();
    let history = judge::history(&*earlier, earlier.step()).unwrap();
    let finals = judge::finals(&judge::with_vanished_keys(&*earlier, earlier.replicas()));
    let fate = lost::fates(&history, &finals, None).into_iter().find(|(it, _)| *it == row);
    assert!(fate.is_some_and(|(_, fate)| fate.is_loss()), "seed {seed}, row {row}: {fate:?}");
}

#[test]
fn a_write_on_a_crashed_disk_is_lost_only_after_a_failover() {
    for (text, status) in [
        (
            "cp 3\nS1 writes A\nS3 crashes\nS1 writes B\nS1 crashes\nS2 crashes\nS3 restarts\n",
            Status::NotChecked,
        ),
        ("ap 3\nS1 writes A\npartition S1 | S2 S3\nS1 writes B\nS1 crashes\n", Status::NotChecked),
        (
            "leader-follower L F\nL writes A\nL writes B, reaching nobody\nL crashes\nF is promoted\n",
            Status::Failed,
        ),
    ] {
        let record = sequence::play(text).unwrap().record;
        let mut run = open(&record).unwrap();
        run.seek(run.until()).unwrap();
        let findings = Summary::of(&*run, &record).correctness.findings;
        let lost = findings.iter().find(|it| it.name == "lost-writes");
        assert_eq!(lost.map(|it| it.status), Some(status), "{text}");
    }
}
