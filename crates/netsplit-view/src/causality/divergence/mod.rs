//! Finds where two runs diverge: the first intervention and the first event that only one of them has, and
//! the participants that differ from then on.
//!
//! Two events are equal if their time, kind, identity, notes and the fates of the messages they sent are
//! equal; their step numbers may differ. Events are compared as far as both runs are known, ignoring
//! interventions.

mod lanes;
mod told;
mod walk;

use netsplit_sim::history::Moment;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use walk::Walk;

/// A run and its name.
#[derive(Clone, Copy)]
pub struct Named<'a> {
    /// The run.
    pub run: &'a dyn Run,
    /// The name used in messages: `cut off`.
    pub name: &'a str,
}

/// The result of comparing two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The first intervention that is in only one run or differs between them.
    pub done: Option<Difference>,
    /// The first event that is in only one run or differs between them.
    pub event: Option<Difference>,
    /// The participants whose events differ, each with the time of its first difference.
    pub lanes: Vec<(NodeId, SimTime)>,
    /// The time up to which both runs are known and were compared.
    pub compared_to: SimTime,
    /// A summary in one or two sentences.
    pub sentence: String,
    /// Whether ranges evicted from either run were skipped.
    pub forgot: bool,
}

/// An event or intervention that is in only one run or differs between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// When the difference first appears.
    pub at: SimTime,
    /// Its moment in the first run, if it occurs there.
    pub here: Option<Moment>,
    /// Its moment in the second run, if it occurs there.
    pub there: Option<Moment>,
    /// A description of the difference.
    pub sentence: String,
}

/// Compares two runs starting at `since`, before which they are known to be identical: the fork time for two
/// branches, otherwise zero.
pub fn compare(one: Named<'_>, other: Named<'_>, since: SimTime) -> Comparison {
    let compared_to = frontier(one.run).min(frontier(other.run));
    let done = told::done(one, other, compared_to);
    if one.run.about().name != other.run.about().name {
        return strangers(one, other, done, compared_to);
    }
    let mut walk = Walk::new(one.run, other.run, since, compared_to);
    let (parting, compared_to) = (walk.parting(), SimTime(walk.before.0.saturating_sub(1)));
    let lanes = parting.as_ref().map(|instant| lanes::lanes(one.run, other.run, instant.time, compared_to));
    let event = parting.map(|instant| told::event(one, other, &instant));
    let mut sentence = told::sentence(one, other, done.as_ref(), event.as_ref(), compared_to);
    if walk.forgot {
        sentence = [
            sentence.as_str(),
            say!("Parts that are no longer stored for one of the two runs were not compared."),
        ]
        .join(" ");
    }
    Comparison { sentence, done, event, lanes: lanes.unwrap_or_default(), compared_to, forgot: walk.forgot }
}

/// The time up to which a run is known.
fn frontier(run: &dyn Run) -> SimTime {
    run.known().time.max(run.now())
}

/// Runs of different protocols differ from the start.
fn strangers(one: Named<'_>, other: Named<'_>, done: Option<Difference>, compared_to: SimTime) -> Comparison {
    let titles = [one, other].map(|named| named.run.about().title);
    let everyone = one.run.topology().everyone();
    Comparison {
        done,
        event: None,
        lanes: everyone.map(|id| (id, SimTime::ZERO)).collect(),
        compared_to,
        sentence: say!(
            "“{one}” runs {mine}, “{other}” runs {theirs}.",
            one = one.name,
            mine = titles[0],
            other = other.name,
            theirs = titles[1]
        ),
        forgot: false,
    }
}
