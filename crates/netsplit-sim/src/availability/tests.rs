use proptest::prelude::{Strategy, any, prop, prop_assert, prop_assert_eq, proptest};

use super::Outcome::{Failed, Served, Unsupported};
use super::*;
use crate::id::NodeId;

fn moment(millis: u64) -> Moment {
    Moment { time: SimTime::from_millis(millis), ..Moment::default() }
}

fn write(from: u64, to: u64, outcome: Outcome) -> Request {
    let group = Group::new(NodeId::client(0), false, None);
    Request { group, arrived: moment(from), ended: Some((moment(to), outcome)) }
}

/// `0-100 200-900†` are two writes, in milliseconds, of which the second failed.
fn writes(text: &str) -> Vec<Request> {
    let parse = |word: &str| {
        let (from, to) = word.trim_end_matches('†').split_once('-').unwrap();
        write(from.parse().unwrap(), to.parse().unwrap(), if word.ends_with('†') { Failed } else { Served })
    };
    text.split(' ').map(parse).collect()
}

fn under(requests: &[Request], circumstances: Circumstances) -> Availability {
    let arrived = requests.iter().filter(|it| it.arrived.time <= circumstances.now);
    let so_far =
        arrived.map(|it| Request { ended: it.ended.filter(|end| end.0.time <= circumstances.now), ..*it });
    Tracker::of_requests(&Vec::from_iter(so_far)).report(&circumstances)
}

fn at(millis: u64) -> Circumstances {
    Circumstances { now: moment(millis).time, ..Circumstances::default() }
}

fn verdict(requests: &[Request], circumstances: Circumstances) -> Service {
    under(requests, circumstances).worst().unwrap().verdict
}

fn recovered(millis: u64) -> Service {
    Service::Recovered(SimDuration::from_millis(millis))
}

#[test]
fn short_histories_have_their_verdicts() {
    for (history, now, expected) in [
        ("1000-1100 2000-3000† 7000-8000† 8000-8100 11000-12000† 12000-12100", 14_000, recovered(6_100)),
        ("1000-1100 2000-2010†", 2_010, Service::Unavailable),
        ("0-400 1000-1100 2000-2100", 3_000, Service::Available),
        ("0-400 1000-1100 2000-2600", 3_000, recovered(600)),
        ("1000-1100 2000-9000", 5_000, Service::Stalled(SimDuration::from_secs(3))),
        ("0-1500 2000-3500 4000-5500", 9_000, Service::Available),
        ("0-50 1000-1500 2000-2600 3000-3900", 9_000, recovered(900)),
        ("0-50 1000-9000 1010-1060", 4_000, Service::Straggling(SimDuration::from_secs(3))),
        ("0-100", 50, Service::NoAnswerYet),
    ] {
        assert_eq!(verdict(&writes(history), at(now)), expected, "{history}");
    }
}

#[test]
fn scattered_failures_are_a_share_and_a_quick_failover_is_an_outage() {
    let fifth =
        Vec::from_iter((0..500).map(|k| write(10 * k, 10 * k + 5, if k % 5 == 4 { Failed } else { Served })));
    assert_eq!(verdict(&fifth, at(5_000)), Service::SomeFail(200_000));
    assert_eq!(under(&fifth, at(5_000)).longest(), None);
    let held = |k| if (100..115).contains(&k) { 1_150 } else { 10 * k + 5 };
    let failover = Vec::from_iter((0..500).map(|k| write(10 * k, held(k), Served)));
    assert_eq!(verdict(&failover, at(5_000)), recovered(150));
}

#[test]
fn time_without_requests_proves_nothing() {
    let history = writes("0-100 1000-2000† 60000-60100");
    let healed = Circumstances { healed: Some(moment(1_200).time), ..at(30_000) };
    assert_eq!(verdict(&history, healed), Service::NotTriedAgain);
    assert_eq!(under(&history, healed).longest().unwrap().1.length(), SimDuration::from_secs(1));
    assert_eq!(under(&history, at(61_000)).longest().unwrap().1.unobserved, SimDuration::from_secs(58));
}

#[test]
fn an_outage_is_a_range_if_nobody_asked_for_a_quarter_of_it() {
    let unobserved = |text| under(&writes(text), at(20_000)).longest().unwrap().1.unobserved;
    assert_eq!(unobserved("4000-11000† 14000-14100"), SimDuration::from_secs(3));
    assert_eq!(unobserved("4000-11000† 12000-12100"), SimDuration::ZERO);
}

#[test]
fn the_start_up_hides_no_fault() {
    let disturbed = |millis| Circumstances { disturbed: Some(moment(millis).time), ..at(9_000) };
    assert_eq!(verdict(&writes("0-1800"), disturbed(2_000)), Service::Available);
    assert_eq!(verdict(&writes("0-1800"), disturbed(500)), recovered(1_800));
    assert_eq!(verdict(&writes("0-6000"), at(9_000)), recovered(6_000));
}

#[test]
fn an_unsupported_operation_neither_starts_nor_ends_an_outage() {
    let with_one = |text| [writes(text), vec![write(3_000, 3_050, Unsupported)]].concat();
    assert_eq!(verdict(&with_one("0-50"), at(9_000)), Service::SomeFailed);
    assert_eq!(verdict(&with_one("0-50 1000-2000† 4000-4050"), at(9_000)), recovered(3_050));
}

#[test]
fn memory_stays_level_and_the_longest_outage_is_never_dropped() {
    let flapping = |seconds: u64| {
        let second = |k: u64| {
            let answer = 1_000 * k + if k == 5_000 { 900 } else { 400 };
            [write(1_000 * k, 1_000 * k + 300, Failed), write(answer - 50, answer, Served)]
        };
        Tracker::of_requests(&Vec::from_iter((0..seconds).flat_map(second)))
    };
    assert_eq!(flapping(3_000).heap(None), flapping(7_000).heap(None));
    let stream = flapping(7_000).report(&at(7_000_000)).streams.remove(0);
    assert_eq!(stream.verdict, recovered(900));
    assert_eq!(stream.outages_in(moment(6_000_000).time..moment(6_001_000).time).count(), 1);
}

fn histories() -> impl Strategy<Value = Vec<Request>> {
    let request = (0..5_000_u64, 1..40_u64, prop::bool::weighted(0.1), any::<bool>());
    let request = request.prop_map(|(from, root, fails, is_read)| Request {
        group: Group::new(NodeId::client(0), is_read, None),
        ..write(from, from + root * root, if fails { Failed } else { Served })
    });
    prop::collection::vec(request, 1..120)
}

proptest! {
    #[test]
    fn a_well_served_client_never_improves_a_verdict(history in histories(), latency in 1..900_u64, now in 5_000..7_000_u64) {
        let group = Group::new(NodeId::client(1), false, None);
        let other = (0..350).map(|k| Request { group, ..write(20 * k, 20 * k + latency, Served) });
        let both = Vec::from_iter(history.iter().copied().chain(other));
        prop_assert_eq!(verdict(&both, at(now)), verdict(&history, at(now)));
    }

    #[test]
    fn an_outage_that_has_ended_is_never_judged_again(history in histories(), now in 0..7_000_u64) {
        let [earlier, later] = [now, 7_000].map(|now| under(&history, at(now)));
        let ended = |all: &Availability| {
            let outages = all.streams.iter().flat_map(StreamReport::outages);
            Vec::from_iter(outages.filter(|it| it.is_over && it.to <= moment(now).time).map(|it| (it.from, it.to)))
        };
        prop_assert_eq!(ended(&earlier), ended(&later));
        prop_assert!(ended(&earlier).is_empty() || later.worst().unwrap().verdict > Service::NoAnswerYet);
    }
}
