//! A FIFO link preserves order regardless of faults in the network and the servers.

use std::collections::BTreeMap;

use crate::toy::{ToyRun, all_events, at, n, run, setup};
use netsplit_seeds::at_least;
use netsplit_sim::event::{Arrival, EventKind};
use netsplit_sim::id::{Link, NodeId, Step, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkModel, UnderWay};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;
use netsplit_sim::time::{SimDuration, SimTime};

const SEEDS: u64 = 400;

/// A random link model; one in three is initially not FIFO.
fn any_model(draw: &mut Draw) -> LinkModel {
    let ms = SimDuration::from_millis;
    LinkModel {
        delay: Delay::Uniform { min: ms(1), max: ms([10, 60, 400][draw.below(3) as usize]) },
        loss_ppm: [0, 100_000][draw.below(2) as usize],
        duplicate_ppm: [0, 200_000][draw.below(2) as usize],
        reorder_ppm: [0, 300_000][draw.below(2) as usize],
        reorder_by: ms(200),
        fifo: draw.below(3) > 0,
        bandwidth: [None, Some(2_500)][draw.below(2) as usize],
    }
}

/// Any intervention on links and servers, but none on a single message.
fn anything(draw: &mut Draw) -> Intervention {
    let servers = || (1..=3).map(n);
    let pairs = servers().flat_map(|from| servers().map(move |to| (from, to)));
    let links: Vec<Link> =
        pairs.filter(|(from, to)| from != to).map(|(from, to)| Link::new(from, to)).collect();
    let (link, server) = (links[draw.below(6) as usize], n(1 + draw.below(3) as u16));
    let wall = WallId(draw.below(2) as u32);
    match draw.below(9) {
        0 | 1 => Intervention::SetWall(wall, links.into_iter().filter(|_| draw.below(2) == 0).collect()),
        2 | 3 => Intervention::RemoveWall(wall),
        4 => Intervention::SetLink(link, any_model(draw)),
        5 => Intervention::ResetLink(link),
        6 => Intervention::Pause(server),
        7 => Intervention::Resume(server),
        _ if draw.below(2) == 0 => Intervention::Crash(server, CrashKind::KeepWritten),
        _ => Intervention::Restart(server),
    }
}

fn played(seed: u64) -> ToyRun {
    let mut draw = Draw::keyed(seed, Stream::Profile, Purpose::Fault, 0);
    let under_way =
        [UnderWay::Hold, UnderWay::Hold, UnderWay::Deliver, UnderWay::Drop][draw.below(4) as usize];
    let link = any_model(&mut draw);
    let script = (1..60).map(|turn| at(30 * turn + draw.below(30), anything(&mut draw))).collect();
    let mut whole = run(Setup { seed, under_way, link, ..setup() }, script);
    whole.seek(SimTime::from_millis(2_000)).unwrap();
    whole
}

/// Returns a predicate for whether a link was FIFO at a step.
fn orders(run: &ToyRun) -> impl Fn(Link, Step) -> bool {
    let mut changes: BTreeMap<Link, Vec<(Step, bool)>> = BTreeMap::new();
    let original = run.world().setup().link.fifo;
    for event in all_events(run) {
        let EventKind::Intervene { index, .. } = event.kind else { continue };
        match &run.fault_schedule()[index as usize] {
            Scheduled { what: Intervention::SetLink(link, model), .. } => {
                changes.entry(*link).or_default().push((event.step, model.fifo));
            }
            Scheduled { what: Intervention::ResetLink(link), .. } => {
                changes.entry(*link).or_default().push((event.step, original));
            }
            _ => {}
        }
    }
    move |link, step| {
        let before = changes.get(&link).into_iter().flatten().rev().find(|(since, _)| *since <= step);
        before.map_or(original, |(_, fifo)| *fifo)
    }
}

/// Counts the messages that arrived, and those that overtook an earlier message even though their link was
/// FIFO when they were sent.
fn arrivals(run: &ToyRun) -> (usize, usize) {
    let keeps_order = orders(run);
    let mut latest: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    let (mut count, mut overtaken) = (0, 0);
    for event in all_events(run) {
        let EventKind::Deliver { message, arrival: Arrival::Handled, .. } = event.kind else { continue };
        let sent = event.cause.expect("somebody sent it");
        let latest = latest.entry((message.link.from, message.link.to)).or_default();
        count += 1;
        overtaken += usize::from(message.index < *latest);
        if keeps_order(message.link, sent) {
            *latest = (*latest).max(message.index);
        }
    }
    (count, overtaken)
}

#[test]
fn whatever_is_cut_held_paused_slowed_or_mended_nothing_overtakes_on_a_link_that_keeps_order() {
    let mut all = 0;
    for seed in 0..at_least(SEEDS) {
        let (count, overtaken) = arrivals(&played(seed));
        assert_eq!(overtaken, 0, "seed {seed}: of {count} messages");
        all += count;
    }
    assert!(all > 10_000, "only {all} messages arrived");
}
