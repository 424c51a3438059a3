//! Random fault profiles: the same options give the same faults, and the result is always a valid fault schedule.

use std::collections::BTreeSet;

use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::faults::profile::{FaultKind, FaultProfile, Ground, MOST_OF_A_KIND, expand};
use netsplit_scenarios::gallery::{GalleryItem, gallery};
use netsplit_scenarios::open::open;
use netsplit_seeds::{at_least, combinations, one_in};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};

fn profile(seed: u64, kinds: impl IntoIterator<Item = FaultKind>, of_each: u16) -> FaultProfile {
    FaultProfile {
        seed,
        kinds: kinds.into_iter().collect(),
        of_each,
        from: SimTime::from_millis(500),
        to: SimTime::from_millis(4_000),
        longest: SimDuration::from_millis(1_500),
        heals: true,
    }
}

fn record(path: &str) -> RunRecord {
    let item = netsplit_scenarios::gallery::find(path).expect("it is in the gallery");
    item.record().expect("it is well-formed")
}

fn faults(profile: &FaultProfile) -> Vec<Entry> {
    expand(profile, &Ground::of(&record("raft/first-election")))
}

/// The kind of fault that an entry starts.
fn begun(what: &Intervention, fresh: &RunRecord) -> Option<FaultKind> {
    let normal = &fresh.scenario.network.link;
    Some(match what {
        Intervention::Crash(_, CrashKind::KeepWritten) => FaultKind::Crash,
        Intervention::Crash(_, CrashKind::LoseUnsynced) => FaultKind::LoseUnsynced,
        Intervention::Crash(_, CrashKind::LoseDisk) => FaultKind::LoseDisk,
        Intervention::Pause(_) => FaultKind::Pause,
        Intervention::SetWall(_, cuts) if cuts.iter().all(|link| cuts.contains(&link.reversed())) => {
            FaultKind::Cut
        }
        Intervention::SetWall(..) => FaultKind::OneWayCut,
        Intervention::SetLink(_, model) if model.loss_ppm != normal.loss_ppm => FaultKind::Loss,
        Intervention::SetLink(_, model) if model.duplicate_ppm != normal.duplicate_ppm => {
            FaultKind::Duplication
        }
        Intervention::SetLink(_, model) if model.reorder_ppm != normal.reorder_ppm => FaultKind::Reordering,
        Intervention::SetLink(..) => FaultKind::Delay,
        Intervention::ClockOffset(..) => FaultKind::ClockOffset,
        Intervention::ClockDrift(_, ppm) if *ppm != 0 => FaultKind::ClockDrift,
        _ => return None,
    })
}

#[test]
fn the_same_profile_gives_the_same_faults_and_another_seed_gives_others() {
    let all = || FaultKind::ALL;
    assert_eq!(faults(&profile(7, all(), 3)), faults(&profile(7, all(), 3)));
    assert_ne!(faults(&profile(7, all(), 3)), faults(&profile(8, all(), 3)));
}

#[test]
fn every_kind_of_fault_occurs_as_often_as_asked_and_no_other() {
    let fresh = record("raft/first-election");
    for kind in FaultKind::ALL {
        let entries = faults(&profile(3, [kind], 4));
        let kinds: BTreeSet<_> = entries.iter().filter_map(|entry| begun(&entry.what, &fresh)).collect();
        assert_eq!(kinds, BTreeSet::from([kind]));
        let begins: BTreeSet<_> = entries
            .iter()
            .filter(|entry| begun(&entry.what, &fresh).is_some())
            .map(|entry| entry.at)
            .collect();
        assert!((2..=8).contains(&begins.len()), "{kind:?} begins at {begins:?}");
    }
}

#[test]
fn another_kind_and_another_fault_of_each_change_none_that_were_there() {
    let few = faults(&profile(7, [FaultKind::Crash, FaultKind::Loss], 2));
    let more = faults(&profile(7, FaultKind::ALL, 3));
    assert!(few.iter().all(|entry| more.contains(entry)));
    assert!(more.len() > few.len());
}

#[test]
fn every_list_of_faults_is_a_script_that_opens_on_every_scenario() {
    for (item, of_each) in combinations(one_in(4, gallery()), &[1, MOST_OF_A_KIND, u16::MAX]) {
        let record = with_faults(item, &profile(u64::from(of_each), FaultKind::ALL, of_each));
        let run = open(&record).unwrap_or_else(|error| panic!("{}: {error}", item.path));
        assert_eq!(run.fault_schedule().len(), record.script.len());
        let read = RunRecord::from_json(&record.to_json()).expect("what is written can be read");
        assert_eq!(read, record, "{}", item.path);
    }
}

#[test]
fn a_list_of_faults_for_the_largest_network_can_be_read_again() {
    let mut record = gallery()[0].record().expect("it is well-formed");
    record.scenario.nodes = limits::NODES as u16;
    let faults = expand(&profile(3, FaultKind::ALL, MOST_OF_A_KIND), &Ground::of(&record));
    for entry in faults {
        record.insert(entry);
    }
    let text = record.to_json();
    let read = RunRecord::from_json(&text).unwrap_or_else(|error| panic!("{} bytes: {error}", text.len()));
    assert_eq!(read, record);
}

fn with_faults(item: &GalleryItem, profile: &FaultProfile) -> RunRecord {
    let mut record = item.record().expect("it is well-formed");
    for entry in expand(profile, &Ground::of(&record)) {
        record.insert(entry);
    }
    record
}

#[test]
fn a_profile_that_heals_leaves_everybody_up_linked_and_true() {
    for seed in 0..at_least(20) {
        let mut record = record("raft/first-election");
        record.scenario.until = SimTime::from_millis(5_000);
        for entry in faults(&profile(seed, FaultKind::ALL, 3)) {
            record.insert(entry);
        }
        let mut run = open(&record).expect("it opens");
        run.seek(SimTime::from_millis(4_001)).expect("it runs");
        assert_eq!(unhealed(&*run), Vec::<String>::new(), "seed {seed}");
    }
}

#[test]
fn a_profile_that_does_not_heal_leaves_something_wrong() {
    let mut wrong = 0;
    for seed in 0..at_least(20) {
        let mut record = record("raft/first-election");
        record.scenario.until = SimTime::from_millis(5_000);
        let stays = FaultProfile { heals: false, ..profile(seed, FaultKind::ALL, 3) };
        for entry in faults(&stays) {
            record.insert(entry);
        }
        let mut run = open(&record).expect("it opens");
        run.seek(SimTime::from_millis(4_001)).expect("it runs");
        wrong += usize::from(!unhealed(&*run).is_empty());
    }
    assert!(wrong >= 15, "{wrong} of 20");
}

/// Describes the faults that are still active.
fn unhealed(run: &dyn Run) -> Vec<String> {
    let everyone: Vec<NodeId> = run.topology().everyone().collect();
    let down = everyone.iter().filter(|id| run.status(**id) != Status::Up).map(|id| format!("{id} is down"));
    let skewed = everyone.iter().filter(|id| {
        let (reads, drift) = run.clock(**id);
        // Drift may leave a residual offset; explicit offsets are reverted.
        drift != 0 || reads.0.abs_diff(run.now().0 as i64) > 100_000_000
    });
    let skewed = skewed.map(|id| format!("the clock of {id} is off"));
    let links = everyone.iter().flat_map(|from| everyone.iter().map(|to| Link::new(*from, *to)));
    let links = links.filter(|link| link.from != link.to);
    let changed = links.filter(|link| run.is_cut(*link) || !run.link_is_original(*link));
    down.chain(skewed).chain(changed.map(|link| format!("{link} is not as it was"))).collect()
}

#[test]
fn faults_stay_in_their_stretch_and_an_empty_stretch_has_none() {
    let within = profile(5, FaultKind::ALL, MOST_OF_A_KIND);
    let times: Vec<SimTime> = faults(&within).iter().map(|entry| entry.at).collect();
    assert!(times.iter().all(|at| (within.from..=within.to).contains(at)));
    assert!(times.is_sorted());
    let empty = FaultProfile { to: within.from, ..within };
    assert_eq!(faults(&empty), []);
}
