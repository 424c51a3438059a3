//! Every wall in every lab: the lesson, and how long it takes on the playback clock.

use std::collections::BTreeMap;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_seeds::{combinations, one_in};
use netsplit_sim::describe::Mark;
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::wall;
use netsplit_view::summary::{Status, Summary};
use netsplit_view::text::lab_note::{Miss, better_wall};
use netsplit_web::state::lab::Setting;

use crate::lab_settings;

const CP: &str = "register/lab-cp";
const AP: &str = "register/lab-ap";
const QUORUMS: &str = "quorum-replication/lab-nrw";
const ETCD: &str = "raft/lab-etcd";
const CASSANDRA: &str = "quorum-replication/lab-cassandra";
const RAFT: &str = "raft/lab";

fn lab(path: &str) -> RunRecord {
    gallery::find(path).unwrap().record().unwrap()
}

/// A lab under one setting, with the numbers of servers that a read and a write need.
struct Variant {
    record: RunRecord,
    needs: [u16; 2],
}

fn variants(servers: u16) -> Vec<Variant> {
    let variant = |path, setting: Setting, needs| {
        let mut record = lab(path);
        setting.apply(&mut record);
        Variant { record, needs }
    };
    let quorums = (1..=servers).flat_map(|r| (1..=servers).map(move |w| [r, w]));
    let mut all = Vec::from_iter(
        quorums.map(|[r, w]| variant(QUORUMS, lab_settings::replicas([servers, r, w]), [r, w])),
    );
    all.extend([RAFT, ETCD].map(|path| variant(path, lab_settings::servers(servers), [servers / 2 + 1; 2])));
    let levels = [("ONE", 1), ("QUORUM", servers / 2 + 1), ("ALL", servers)];
    for ((read, r), (write, w)) in levels.into_iter().zip(levels.into_iter().rev()) {
        all.push(variant(CASSANDRA, lab_settings::levels(servers, [read, write]), [r, w]));
    }
    if servers == 3 {
        all.extend([
            variant(CP, lab_settings::design("cp"), [2, 2]),
            variant(CP, lab_settings::design("ap"), [1, 1]),
        ]);
    }
    all
}

/// The virtual time of this many seconds of playback.
fn playing(record: &RunRecord, seconds: f64) -> SimDuration {
    SimDuration((seconds * 1e3 * f64::from(record.scenario.speed.0)) as u64)
}

fn watched(record: &RunRecord, seconds: f64) -> Box<dyn Run> {
    let mut run = open(record).unwrap();
    run.seek(record.scenario.opens + playing(record, seconds)).unwrap();
    run
}

/// Plays until something holds, for at most 30 s, and returns the seconds.
fn wait(run: &dyn Run, record: &RunRecord, holds: impl Fn(&dyn Run) -> bool) -> Option<f64> {
    let (start, mut run) = (run.now(), run.fork());
    (1..=300).map(|tenths| f64::from(tenths) / 10.0).find(|seconds| {
        run.seek(start + playing(record, *seconds)).unwrap();
        holds(&*run)
    })
}

/// Whether the verdicts on consistency and availability are red.
fn red(run: &dyn Run, record: &RunRecord) -> [bool; 2] {
    let Summary { correctness, availability, .. } = Summary::of(run, record);
    [correctness, availability.unwrap()].map(|answer| answer.verdict.status == Status::Failed)
}

fn has_new_leader(run: &dyn Run, since: SimTime) -> bool {
    run.known_marks().iter().any(|it| it.moment.time > since && it.mark == Mark::Election)
}

fn median_and_worst(mut waits: Vec<f64>) -> (f64, f64) {
    waits.sort_by(f64::total_cmp);
    (waits[waits.len() / 2], waits[waits.len() - 1])
}

#[test]
fn every_drop_between_the_outermost_servers_shows_the_lesson_soon() {
    const DROPS: u32 = 84;
    for path in [CP, AP, QUORUMS, CASSANDRA, RAFT, ETCD] {
        let lesson = [path == AP, path != AP];
        let (record, mut waits, mut elections) = (lab(path), Vec::new(), Vec::new());
        let layout = Layout::of(&record);
        let [left, right] = [0, 1].map(|client| layout.at(layout.home(NodeId::client(client))).x);
        for drop in 0..DROPS {
            let mut run = watched(&record, 0.5 + 0.37 * f64::from(drop));
            let at = Point::new(left + (right - left) * (f64::from(drop % 21) + 0.4) / 21.0, 500.0);
            let cuts = wall::cuts(&wall::palette(at, false), &layout, layout.topology());
            run.intervene(Intervention::SetWall(WallId(1), cuts)).unwrap();
            assert_eq!(Miss::of(&*run), None, "{path} at {at:?}");
            let is_red = |run: &dyn Run| {
                let red = red(run, &record);
                assert!(red == lesson || red == [false; 2], "{path}, drop {drop}");
                red == lesson
            };
            waits.push(wait(&*run, &record, is_red).expect(path));
            elections.extend(wait(&*run, &record, |later| has_new_leader(later, run.now())));
        }
        let (median, worst) = median_and_worst(waits);
        println!("{path}: red after a median of {median} s, at worst {worst} s");
        // etcd keeps its own timers, and takes more than eight seconds of playback to notice anything.
        let limits = if path == ETCD { [14.0, 18.0] } else { [8.0, 10.0] };
        assert!(median <= limits[0] && worst <= limits[1], "{path}");
        if [RAFT, ETCD].contains(&path) {
            let (count, (median, worst)) = (elections.len(), median_and_worst(elections));
            println!("{count} of {DROPS} bring a new leader, after {median} s, at worst {worst} s");
            assert!(3 * count >= DROPS as usize && median <= if path == ETCD { 16.0 } else { 10.0 });
        }
    }
}

#[test]
fn behind_every_split_a_client_is_served_exactly_if_its_side_has_enough_servers() {
    for servers in 2..=7 {
        for variant in variants(servers) {
            let moments = [1.0, 4.3, 9.7].map(|seconds| watched(&variant.record, seconds));
            // One bit for each server and for c2: whether it is on the other side than c1.
            for (split, before) in
                combinations(one_in(if servers < 5 { 1 } else { 7 }, 1..2 << servers), &moments.each_ref())
            {
                check_split(&variant, before.fork(), split);
            }
        }
    }
}

fn check_split(Variant { record, needs }: &Variant, mut run: Box<dyn Run>, split: u32) {
    let topology = run.topology();
    let is_across = |id: NodeId| {
        if id.is_client() { id.index() == 1 && split & 1 == 1 } else { split >> (id.index() + 1) & 1 == 1 }
    };
    let cuts = wall::links(topology).filter(|link| is_across(link.from) != is_across(link.to)).collect();
    run.intervene(Intervention::SetWall(WallId(1), cuts)).unwrap();
    let size = |side| topology.servers().filter(|id| is_across(*id) == side).count() as u16;
    let case = format!(
        "{} with {needs:?} of {}, split {split:b} at {}",
        record.scenario.title,
        topology.servers,
        run.now()
    );

    let shows_something = split & 1 == 1
        && size(true).min(size(false)) > 0
        && size(true).max(size(false)) >= needs[0].max(needs[1]);
    assert_eq!(Miss::of(&*run).is_none(), shows_something, "{case}");

    // Split votes take a while.
    let seconds = if record.scenario.protocol == "raft" { 80.0 } else { 40.0 };
    let earlier = run.history().len();
    run.seek(run.now() + playing(record, seconds)).unwrap();
    let ended = run.history()[earlier..]
        .iter()
        .filter_map(|row| Some(((row.client, row.operation.is_read()), &row.returned.as_ref()?.1)));
    let ended = BTreeMap::from_iter(ended);
    assert!(topology.clients().all(|client| ended.keys().any(|(own, _)| *own == client)), "{case}");
    for ((client, is_read), last) in ended {
        let has_enough = size(is_across(client)) >= needs[usize::from(!is_read)];
        assert_eq!(matches!(last, Outcome::Ok(_) | Outcome::Many(_)), has_enough, "{client}: {case}");
    }
    let can_be_stale =
        split & 1 == 1 && [true, false].iter().any(|side| size(*side) >= needs[0] && size(!side) >= needs[1]);
    if can_be_stale || needs[0] + needs[1] > topology.servers {
        assert_eq!(red(&*run, record)[0], can_be_stale, "{case}");
    }
}

#[test]
fn without_a_wall_every_setting_is_available_and_overlapping_quorums_are_consistent() {
    for servers in 2..=7 {
        for Variant { record, needs: [r, w] } in variants(servers) {
            let mut run = open(&record).unwrap();
            run.seek(run.until()).unwrap();
            let Summary { correctness, availability, .. } = Summary::of(&*run, &record);
            let case = format!("{} with R {r} and W {w} of {servers}", record.scenario.title);
            assert_eq!(availability.unwrap().verdict.title, "Available", "{case}");
            assert!(r + w <= servers || correctness.verdict.status != Status::Failed, "{case}");
        }
    }
}

#[test]
fn as_cassandra_a_single_reply_still_shows_a_stale_read() {
    let mut record = lab(QUORUMS);
    [lab_settings::replicas([3, 1, 1]), Setting::Real(true)].into_iter().for_each(|it| it.apply(&mut record));
    let waits = (0..20).map(|second| {
        let mut run = watched(&record, f64::from(second));
        let wall = better_wall(&*run, &Layout::of(&record)).unwrap();
        run.intervene(Intervention::SetWall(WallId(1), wall.cuts)).unwrap();
        wait(&*run, &record, |run| red(run, &record)[0]).expect("a read is stale")
    });
    let (median, worst) = median_and_worst(waits.collect());
    assert!(median <= 8.0 && worst <= 10.0, "{median}, {worst}");
}

#[test]
fn no_verdict_on_availability_stays_red_after_healing() {
    for record in [CP, AP, QUORUMS, CASSANDRA, RAFT, ETCD].map(lab) {
        for seconds in 5..30 {
            let mut run = watched(&record, 3.0);
            let wall = better_wall(&*run, &Layout::of(&record)).unwrap();
            for (what, then) in [
                (Intervention::SetWall(WallId(1), wall.cuts), seconds),
                (Intervention::RemoveWall(WallId(1)), 60),
            ] {
                run.intervene(what).unwrap();
                run.seek(run.now() + playing(&record, then.into())).unwrap();
            }
            assert!(!red(&*run, &record)[1], "{} after {seconds} s", record.scenario.title);
        }
    }
}
