//! The assessment of lost writes, against an oracle that follows every copy of every write.

mod generated;
mod oracle;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::assessment::{WriteFate, Writes};
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence;
use netsplit_seeds::scaled;
use netsplit_sim::copies::Precedence;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::Step;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::{Progress, Run, Status as NodeStatus};
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use oracle::{Oracle, Verdict};

fn assessed(run: &dyn Run) -> Verdict {
    let mut verdict = Verdict::default();
    for (row, fate) in Writes::of(run).missing {
        match fate {
            WriteFate::Lost(_) => verdict.lost.insert(row),
            WriteFate::LostConflict(_) => verdict.in_conflict.insert(row),
            WriteFate::Stranded => verdict.stranded.insert(row),
            WriteFate::Held | WriteFate::Overwritten(_) => panic!("{fate:?} is not missing"),
        };
    }
    verdict
}

/// Compares the two after every step, so each run also stands for all shorter ones. Returns the last verdict.
fn compare(run: &mut dyn Run, name: &str) -> Verdict {
    let (mut oracle, mut verdicts) = (Oracle::default(), vec![Verdict::default()]);
    while run.step_forward().unwrap() != Progress::Ended {
        oracle.observe(run);
        let verdict = oracle.verdict(run);
        assert_eq!(assessed(run), verdict, "{name}, step {}", run.step().0);
        for write in verdicts[verdicts.len() - 1].lost.difference(&verdict.lost) {
            let heirs = oracle.heirs(*write, true);
            let is_back = oracle.holders(run, &heirs).iter().any(|id| run.status(*id) != NodeStatus::Crashed);
            // The answer to a write that had overwritten it may arrive after both are lost.
            let is_reported = !heirs.is_disjoint(&verdict.lost);
            assert!(is_back || is_reported, "{name}: step {} undoes the loss of row {write}", run.step().0);
        }
        verdicts.push(verdict);
    }
    let middle = verdicts.len() / 2;
    let mut rewound = run.fork();
    rewound.seek_step(Step(middle as u64)).unwrap();
    assert_eq!(assessed(&*rewound), verdicts[middle], "{name}, rewound to step {middle}");
    verdicts.swap_remove(verdicts.len() - 1)
}

fn loses_data(run: &dyn Run) -> bool {
    let is_loss = |what: &Intervention| matches!(what, Intervention::Crash(_, CrashKind::LoseDisk));
    run.fault_schedule().iter().any(|entry| is_loss(&entry.what))
}

#[test]
fn the_assessment_agrees_with_the_oracle_and_no_later_step_undoes_a_loss() {
    let count = scaled(2_000);
    let results = (0..count).into_par_iter().map(|seed| {
        let (store, record) = generated::run(seed);
        let mut run = open(&record).unwrap();
        let verdict = compare(&mut *run, &format!("{store}, seed {seed}"));
        let findings = Summary::with(&*run, &record, None).correctness.findings;
        let is_red = findings.iter().any(|it| it.name == "lost-writes" && it.status == Status::Failed);
        assert_eq!(is_red, !verdict.lost.is_empty(), "{store}, seed {seed}");
        assert!(!is_red || run.facts().log().is_none() || loses_data(&*run), "{store}, seed {seed}");
        (store, [1, u64::from(is_red), u64::from(!verdict.in_conflict.is_empty())])
    });
    let mut by_store = BTreeMap::<String, [u64; 3]>::new();
    for (store, counts) in results.collect::<Vec<_>>() {
        by_store.entry(store).or_default().iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
    }
    by_store
        .iter()
        .for_each(|(store, counts)| println!("runs, with a loss, with a conflict {counts:?}: {store}"));
    let total = |column: usize| by_store.values().map(|counts| counts[column]).sum::<u64>();
    println!("{count} runs agree; {} lose a write, and in {} a write loses a conflict", total(1), total(2));
    assert!(total(1) >= count / 10 && total(2) >= count / 50);
    assert!(by_store.values().all(|[_, lossy, _]| *lossy > 0));
}

/// The oracle needs each write to have its own value, so the run with such values stands in for it.
#[test]
fn repeated_values_make_up_no_loss_and_hide_none_that_a_reader_would_notice() {
    let noticed = (0..scaled(2_000)).into_par_iter().filter(|seed| {
        let [(store, distinct), (_, repeated)] = [i64::MAX, 2].map(|values| {
            let (store, record) = generated::run_with_values(*seed, values);
            let mut run = open(&record).unwrap();
            run.seek(run.until()).unwrap();
            (store, run)
        });
        let [truth, verdict] = [&distinct, &repeated].map(|run| assessed(&**run));
        assert!(verdict.lost.is_empty() || truth != Verdict::default(), "{store}, seed {seed}: {verdict:?}");
        let (rows, replicas) = (repeated.history(), repeated.replicas());
        let is_noticed = |write: &usize| {
            let Operation { key, value, .. } = rows[*write].operation;
            let is_last =
                !rows[write + 1..].iter().any(|row| row.operation.overwrites() && row.operation.key == key);
            let mut stored = replicas.get(&key).into_iter().flat_map(BTreeMap::values).flatten();
            is_last && value != Value::Absent && stored.all(|number| Value::Number(*number) != value)
        };
        // Where timestamps decide, an earlier write of the winning value that has timed out may have come last.
        let is_noticed = repeated.facts().precedence() == Some(Precedence::Leader)
            && repeated.facts().shows_replicas()
            && truth.lost.iter().any(is_noticed);
        assert!(!is_noticed || verdict != Verdict::default(), "{store}, seed {seed}: {truth:?}");
        is_noticed
    });
    assert!(noticed.count() > 0);
}

/// A branch keeps what the run has recorded up to there, and must forget the rest.
#[test]
fn a_branch_has_the_losses_of_a_run_that_never_had_another_future() {
    let mut stores_with_losses = BTreeSet::new();
    for seed in 0..scaled(600) {
        let (store, record) = generated::run(seed);
        let [mut branch, mut straight] = [(); 2].map(|()| open(&record).unwrap());
        branch.seek(branch.until()).unwrap();
        // One entry is taken out, so the later requests get other rows.
        let middle = branch.known().time.0 / 3;
        for run in [&mut branch, &mut straight] {
            let mut script = run.own_script();
            let place = script.partition_point(|entry| entry.at.0 < middle);
            script.remove(place.min(script.len() - 1));
            run.edit(script).unwrap();
            run.seek(run.until()).unwrap();
        }
        assert_eq!(Writes::of(&*branch), Writes::of(&*straight), "{store}, seed {seed}");
        stores_with_losses.extend(Writes::of(&*branch).lost().next().map(|_| store));
    }
    assert!(stores_with_losses.len() > 5);
}

#[test]
fn a_write_on_a_crashed_disk_is_lost_only_after_a_failover() {
    const FAILOVER: &str = "leader-follower L F\nL writes A\nL writes B, reaching nobody\nL crashes\n";
    for (text, status) in [
        (
            "cp 3\nS1 writes A\nS3 crashes\nS1 writes B\nS1 crashes\nS2 crashes\nS3 restarts\n",
            Status::NotChecked,
        ),
        ("ap 3\nS1 writes A\npartition S1 | S2 S3\nS1 writes B\nS1 crashes\n", Status::NotChecked),
        ("raft 3\nS1 is elected\nS1 writes A, reaching S2\nS1, S2 crash\n", Status::NotChecked),
        (FAILOVER, Status::NotChecked),
        (&format!("{FAILOVER}F is promoted\n"), Status::Failed),
        (&format!("{FAILOVER}F is promoted\nF crashes\n"), Status::Failed),
    ] {
        let record = sequence::play(text).unwrap().record;
        let mut run = open(&record).unwrap();
        run.seek(run.until()).unwrap();
        let findings = Summary::of(&*run, &record).correctness.findings;
        let lost = findings.iter().find(|it| it.name == "lost-writes");
        assert_eq!(lost.map(|it| it.status), Some(status), "{text}");
    }
}
