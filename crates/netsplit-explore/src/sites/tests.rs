use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_scenarios::assessment::{self, Writes};
use netsplit_scenarios::link;
use netsplit_scenarios::open::open;
use netsplit_scenarios::pausing::finish;
use netsplit_sim::time::SimTime;

use super::{Failure, Layout, Report, Risk};
use crate::batch::{BadRun, Batch, Results, Sample};

fn layout(item: &str) -> Layout {
    Layout::from_item(item).expect(item)
}

/// Tries some failures, and lets `spoil` change what each run reports.
fn spoiled(layout: &Layout, failures: &[Failure], spoil: fn(&mut Sample)) -> Result<Report, BadRun> {
    let runner = async |_: &str, batch: Batch| {
        let mut results = Results::new(&batch);
        for run in 0..batch.runs() {
            let mut sample = batch.outcome(run).unwrap();
            spoil(&mut sample);
            results.add(run, Ok(sample));
        }
        results
    };
    finish(layout.report_on(failures, &"1..4".parse().unwrap(), "", &runner))
}

fn report(item: &str, failures: &[Failure]) -> Report {
    spoiled(&layout(item), failures, |_| {}).unwrap()
}

#[test]
fn a_layout_is_written_as_briefly_as_it_can_be_read_again() {
    for (typed, item) in [
        ("3+2", "3+2"),
        (" 2 + 2 + 1 ,etcd,80ms", "2+2+1"),
        ("3%2B2%2Ccassandra", "3+2,cassandra"),
        ("3,1,1", "3+1+1"),
        ("3 1 1", "3+1+1"),
        ("e:2, w:1, cassandra,rf:W=1 e=1,5ms", "e:2+w:1,cassandra,rf:1+1,5ms"),
        ("old town=2 dc 2 = 1", "old%20town:2+dc%202:1"),
        ("1:3+2:2", "1:3+2:2"),
        ("B:1+1", "B:1+C:1"),
        ("Köln 1=3+eu-west.2:2,0.02s", "K%C3%B6ln%201:3+eu-west.2:2,20ms"),
        ("4+3,Cassandra,r:local-one,w:ALL,rf:2,1.5ms", "4+3,cassandra,w:ALL,r:LOCAL_ONE,rf:2+2,1.5ms"),
    ] {
        assert_eq!(layout(typed).item(), item);
        assert_eq!(layout(item), layout(typed));
    }
}

#[test]
fn a_layout_that_makes_no_sense_gets_its_cause_and_an_example() {
    for (item, says) in [
        ("", "such as 2+2+1"),
        ("4:1", "would name a site “4”"),
        ("3+3=6", "would name a site “3”"),
        ("3 west=2", "would name a site “3 west”"),
        ("1:1:1", "such as 2+2+1"),
        ("3+2,5", "no setting of this layout"),
        ("1,1,1,1,1,1,1", "1 to 5 sites"),
        ("2+2,cassandra,rf:0+2", "a site without replicas is not modelled; give A one"),
        ("2+2,cassandra,rf:A:1+X:2", "such as 2+2 or A:2+B:2"),
        ("3+", "such as 2+2+1"),
        ("-3+2", "such as 2+2+1"),
        ("1+1+1+1+1+1", "1 to 5 sites"),
        ("99999999999999999999+1", "at most 18 servers"),
        ("2+2+0", "witnesses and arbiters are not modelled"),
        ("a:1+A:2", "two sites are named A"),
        ("n1:3+leader:2", "“n1” means a server"),
        ("<b>:3+2", "letters and digits"),
        ("3+2,401ms", "such as 20 ms"),
        ("3+2,w:ALL", "no setting of this layout"),
        ("3+2,cassandra,w:ANY", "use one of ONE,"),
        ("3+2,cassandra,rf:3", "site B can have 1 to 2 replicas, not 3"),
        ("3+2,cassandra,rf:1+1+1", "one replication factor for each site"),
    ] {
        let error = Layout::from_item(item).expect_err(item).0;
        assert!(error.contains(says), "{item}: {error}");
    }
}

#[test]
fn a_site_goes_with_its_last_server_and_keeps_no_more_replicas_than_servers() {
    let start = layout("East:3+West:1,cassandra,rf:3+1");
    assert_eq!(start.with_move(Some(1), Some(0)).item(), "East:4,cassandra,rf:3");
    assert_eq!(start.with_move(Some(0), Some(2)).item(), "East:2+West:1+C:1,cassandra,rf:2+1+1");
}

#[test]
fn the_changes_to_try_are_the_usual_advice() {
    for (item, changed) in [
        ("1", &["1+1+1"][..]),
        ("3+2", &["2+2+1"]),
        ("2+2", &["2+2+1"]),
        ("1+2+1", &["2+2+1"]),
        ("3+1", &["2+2+1"]),
        ("3+1+1", &["2+2+1"]),
        ("3+3,cassandra", &["3+3,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM", "3+3+1,cassandra"]),
        ("3+3+3,cassandra,w:ALL", &["3+3+3,cassandra"]),
        ("3+3+3,cassandra,w:EACH_QUORUM,r:LOCAL_QUORUM", &["3+3+3,cassandra"]),
        (
            "3+3,cassandra,w:TWO,r:TWO,rf:3+1",
            &["3+3,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM,rf:3+1", "3+3+1,cassandra"],
        ),
        ("3+3,cassandra,w:QUORUM,r:ONE", &["3+3,cassandra,w:LOCAL_QUORUM,r:ONE", "3+3+1,cassandra"]),
        ("3,cassandra,w:ONE,r:ONE", &["2+1,cassandra,w:ONE,r:ONE", "1+1+1,cassandra"]),
        ("4,cassandra", &["3+1,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM", "2+1+1,cassandra,rf:1+1+1"]),
        ("4,cassandra,w:THREE,r:ONE", &["3+1,cassandra,w:LOCAL_QUORUM,r:ONE", "2+1+1,cassandra,rf:1+1+1"]),
        (
            "1,cassandra,w:TWO,r:TWO",
            &["1+1,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM", "1+1+1,cassandra,w:TWO,r:TWO"],
        ),
        ("3+2+1,cassandra,rf:3+1+1", &["3+2+1,cassandra,rf:2+2+1"]),
    ] {
        assert_eq!(Vec::from_iter(layout(item).candidates().iter().map(Layout::item)), changed, "{item}");
    }
}

#[test]
fn a_cut_between_two_of_three_sites_leaves_out_the_one_that_cannot_reach_the_leader() {
    let row = &report("1+1+1", &[Failure::LinkCut(0, 1)]).rows[0];
    assert_eq!(row.writes.served, [2]);
    assert_eq!(row.writes.sometimes, [(0, vec![1]), (1, vec![0])]);
}

#[test]
fn the_worst_place_for_the_leader_decides_how_long_it_takes() {
    let row = &report("1+1+1", &[Failure::Lost(2)]).rows[0];
    assert_eq!(row.writes.witness.case.leader, Some(2));
    let after = row.writes.trouble.recovery();
    assert!((1_000..5_000).contains(&(after.0 / 1_000_000)), "{after}");
}

#[test]
fn a_write_is_lost_only_if_the_lost_site_could_acknowledge_it_and_the_linked_run_shows_that() {
    for (item, is_lost) in
        [("2+1", true), ("2+2", false), ("2+2,cassandra,w:LOCAL_QUORUM", true), ("2+2,cassandra", false)]
    {
        let (risk, witness) = report(item, &[Failure::Lost(0)]).rows[0].lost;
        assert!(
            if is_lost { matches!(risk, Risk::Seen(_)) } else { risk == Risk::Impossible },
            "{item}: {risk:?}"
        );
        let opened = link::load(&layout(item).link_to(witness).unwrap()).unwrap();
        assert!(opened.badge.is_none());
        assert_eq!(
            opened.record.scenario.extension.moments.len(),
            usize::from(is_lost),
            "the stage names the loss"
        );
        let mut run = open(&opened.record).unwrap();
        run.seek(run.until()).unwrap();
        assert_eq!(Writes::of(&*run).doubt() == Some(assessment::Doubt::Stranded), is_lost, "{item}");
    }
}

#[test]
fn local_levels_show_stale_reads_and_what_no_run_shows_is_not_called_impossible() {
    let local = layout("2+2,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM");
    let stale = |spoil| spoiled(&local, &[Failure::None], spoil).unwrap().rows[0].stale.0;
    assert_eq!(stale(|_| {}), Risk::Seen(3));
    assert_eq!(stale(|sample| sample.verdict.staleness.latest = None), Risk::NotSeen);
}

#[test]
fn a_run_that_contradicts_the_arithmetic_is_shown() {
    let spoil = |sample: &mut Sample| sample.verdict.staleness.latest = Some(SimTime::MAX);
    assert_eq!(spoiled(&layout("1"), &[Failure::None], spoil).unwrap().rows[0].stale.0, Risk::Seen(3));
}

#[test]
fn a_further_server_fails_the_keys_that_it_has_a_replica_of() {
    let failure = Failure::LostWithServer(0, Some(1));
    let row = &report("1+4,cassandra,w:LOCAL_QUORUM,r:ONE,rf:1+2", &[failure]).rows[0];
    assert!(row.writes.served.is_empty() && row.reads.served == [1], "{row:?}");
}

#[test]
fn a_further_server_matters_equally_at_equal_sites() {
    let failures = [Failure::LostWithServer(0, Some(1)), Failure::LostWithServer(1, Some(0))];
    let rows = report("3+3,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM,rf:2+2", &failures).rows;
    // The keys without a replica on that server are still served.
    assert_eq!(
        Vec::from_iter(rows.iter().map(|row| &row.writes.sometimes[..])),
        [[(1, vec![])], [(0, vec![])]]
    );
}

#[test]
fn a_site_that_has_lost_its_only_server_is_not_served() {
    let row = &report("3+1+1", &[Failure::LostWithServer(1, Some(2))]).rows[0];
    assert!(
        [&row.writes, &row.reads].iter().all(|it| it.served == [0] && it.sometimes.is_empty()),
        "{row:?}"
    );
}

#[test]
fn nothing_is_called_impossible_only_because_no_write_succeeds() {
    let row = &report("1+1,cassandra,w:THREE,r:ONE", &[Failure::None]).rows[0];
    assert_eq!([row.stale.0, row.lost.0], [Risk::NoWrites; 2]);
}

#[test]
fn no_layout_survives_without_evidence() {
    let three = layout("1+1+1");
    let with = |spoil| spoiled(&three, &[Failure::Lost(0)], spoil).map(|report| report.judgement());
    assert!(with(|_| {}).unwrap().is_pass());
    let idle = with(|sample| sample.readings[2].summary = Default::default());
    assert_eq!(idle, Ok(Judgement::Inconclusive(Doubt::NothingSent)));
    assert_eq!(with(|sample| sample.readings[2].summary.in_flight = 1), Ok(Judgement::Fail));
    assert!(with(|sample| sample.verdict.violated = vec!["election-safety".to_owned()]).is_err());
    assert!(with(|sample| sample.verdict.stopped = Some("a limit".to_owned())).is_err());
    assert_eq!(report("3", &[Failure::Lost(0)]).judgement(), Judgement::Fail);
}

#[test]
fn reads_across_a_partial_cut_are_not_known_if_they_choose_among_remote_replicas() {
    for (item, unknown) in [
        ("3+3+3,cassandra", &[0, 1][..]),
        ("2+1+1,cassandra,r:TWO", &[1]),
        ("3+3+3,cassandra,r:LOCAL_QUORUM", &[]),
        ("3+3+3,cassandra,r:ALL", &[]),
        ("3+2,cassandra", &[]),
        ("1+1+1", &[]),
    ] {
        assert_eq!(layout(item).unknown_readers(Failure::LinkCut(0, 1)), unknown, "{item}");
    }
}
