//! When each client was not served, as lanes of bars on the timeline.

use netsplit_sim::availability::{Availability, Outage, StreamReport};
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::Group;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::Window;
use crate::format;
use crate::text::outage;

/// Further clients share the last lane.
const MOST_LANES: usize = 3;
/// Outages that are closer than this, in per-mille, are one bar.
const GAP: f64 = 3.0;

/// The outages of one client, or of all that have no lane of their own.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// `c1`, or `4 clients`.
    pub name: String,
    /// In order; never empty.
    pub bars: Vec<Bar>,
}

/// One outage, or several that overlap.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// Its ends, in per-mille of the window and within it.
    pub x: [f64; 2],
    /// Whether nothing was sent for most of it, so that it may have been shorter.
    pub is_uncertain: bool,
    /// A sentence about the longest.
    pub label: String,
}

/// The lanes for the known part of a run, so that seeking back does not remove them.
pub fn lanes(run: &dyn Run, window: Window) -> Vec<Lane> {
    let _names = run.use_names();
    let mut streams = Availability::known(run).streams;
    streams.retain(|stream| visible(stream, window).next().is_some());
    let mut lanes = Vec::new();
    let mut rest = &streams[..];
    while let Some(first) = rest.first().map(|stream| stream.group.client) {
        let is_last = lanes.len() + 1 == MOST_LANES;
        let own;
        (own, rest) = rest.split_at(rest.partition_point(|it| is_last || it.group.client == first));
        let name = match own.chunk_by(|one, other| one.group.client == other.group.client).count() {
            1 => format!("{first:#}"),
            count => say!("{count} clients", count),
        };
        lanes.push(Lane { name, bars: bars(run, own, window) });
    }
    lanes
}

fn visible(stream: &StreamReport, window: Window) -> impl Iterator<Item = (Group, &Outage)> {
    stream
        .outages()
        .filter(move |it| it.from <= window.to && it.to >= window.from)
        .map(|it| (stream.group, it))
}

fn bars(run: &dyn Run, streams: &[StreamReport], window: Window) -> Vec<Bar> {
    let mut all = Vec::from_iter(streams.iter().flat_map(|stream| visible(stream, window)));
    all.sort_by_key(|(_, outage)| outage.from);
    let mut merged: Vec<([SimTime; 2], (Group, &Outage))> = Vec::new();
    for (group, outage) in all {
        match merged.last_mut().filter(|([_, to], _)| window.x(outage.from) - window.x(*to) < GAP) {
            Some(([_, to], longest)) => {
                *to = outage.to.max(*to);
                if outage.length() > longest.1.length() {
                    *longest = (group, outage);
                }
            }
            None => merged.push(([outage.from, outage.to], (group, outage))),
        }
    }
    let bar = |(ends, (group, longest)): ([SimTime; 2], (Group, &Outage))| Bar {
        x: ends.map(|at| window.x(at).clamp(0.0, 1_000.0)),
        is_uncertain: longest.unobserved.0 > 0,
        label: format::capital(&outage::clause(run, group, longest)),
    };
    merged.into_iter().map(bar).collect()
}
