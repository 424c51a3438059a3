//! The recent requests from which a trace is chosen.

use std::cmp::Reverse;

use netsplit_sim::history::{Moment, OpRow, Outcome};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::Ending;
use crate::format;
use crate::panels::inspector::Selection;

/// How many of the last requests count as recent: four seconds of the heaviest load.
const RECENT: usize = 20_000;
/// The length of the list.
const LISTED: usize = 12;
/// The most requests in flight among the latest. Under load they would fill the list, and their traces say little.
const IN_FLIGHT: usize = 3;

/// Which of the recent requests are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The newest first.
    Latest,
    /// Those that took longest, or have waited longest.
    Slowest,
    /// The newest that failed or whose outcome is unknown.
    Failed,
}

impl Order {
    /// All choices, in the order of their buttons.
    pub const ALL: [Self; 3] = [Self::Latest, Self::Slowest, Self::Failed];

    /// The label of its button.
    pub fn title(self) -> &'static str {
        match self {
            Self::Latest => say!("Latest"),
            Self::Slowest => say!("Slowest"),
            Self::Failed => say!("Failed"),
        }
    }

    /// What stands in the place of an empty list.
    pub fn nothing(self) -> &'static str {
        match self {
            Self::Latest | Self::Slowest => say!("There are no recent requests at this moment."),
            Self::Failed => say!("No recent request has failed."),
        }
    }
}

/// A request in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestLine {
    /// Its number, as `Run::traces` takes it.
    pub request: u32,
    /// `#412 read x`.
    pub title: String,
    /// `34 ms`.
    pub duration: String,
    /// `answered`.
    pub word: &'static str,
    /// The color of that word; neutral while the request is in flight.
    pub ending: Ending,
}

/// The recent requests at the cursor whose first event is retained.
pub fn recent(run: &dyn Run, order: Order) -> Vec<RequestLine> {
    let here = Moment { step: run.step(), time: run.now() };
    let is_retained = |row: &OpRow| run.event(row.invoked.step).is_some();
    lines(run.history(), run.memory().operations_forgotten, here, order, is_retained)
}

/// The request that a selected message or operation belongs to.
pub fn selected(run: &dyn Run, selection: Selection) -> Option<u32> {
    match selection {
        Selection::Message(id) => run.map()?.request_of(id),
        Selection::Operation(invoked) => {
            let index = run.history().binary_search_by_key(&invoked, |row| row.invoked.step).ok()?;
            Some(number(run.memory().operations_forgotten, index))
        }
        Selection::Node(_) | Selection::Link(_) | Selection::Wall(_) | Selection::Event(_) => None,
    }
}

/// The request to show while none is chosen: the first that has ended, since its trace is complete.
pub fn suggested(lines: &[RequestLine]) -> Option<u32> {
    lines.iter().find(|line| line.ending != Ending::Neutral).or(lines.first()).map(|line| line.request)
}

pub(super) fn lines(
    rows: &[OpRow],
    evicted: u64,
    here: Moment,
    order: Order,
    is_retained: impl Fn(&OpRow) -> bool,
) -> Vec<RequestLine> {
    let mut recent: Vec<_> = rows.iter().enumerate().rev().take(RECENT).collect();
    match order {
        Order::Latest => {
            let mut in_flight = 0;
            recent.retain(|(_, row)| {
                let has_ended = row.returned_by(here.step).is_some();
                in_flight += usize::from(!has_ended);
                has_ended || in_flight <= IN_FLIGHT
            });
        }
        Order::Slowest => recent.sort_by_cached_key(|(_, row)| Reverse(duration(row, here))),
        Order::Failed => recent.retain(|(_, row)| ending(row, here).1 == Ending::Bad),
    }
    let line = |(index, row): (usize, &OpRow)| {
        let (request, (word, ending)) = (number(evicted, index), ending(row, here));
        let title = format!("#{request} {}", format::operation(&row.operation));
        RequestLine { request, title, duration: format::duration(duration(row, here)), word, ending }
    };
    recent.into_iter().filter(|(_, row)| is_retained(row)).take(LISTED).map(line).collect()
}

fn number(evicted: u64, index: usize) -> u32 {
    u32::try_from(evicted + index as u64 + 1).unwrap_or(u32::MAX)
}

fn duration(row: &OpRow, here: Moment) -> SimDuration {
    row.returned_by(here.step).map_or(here.time, |(moment, _)| moment.time).since(row.invoked.time)
}

fn ending(row: &OpRow, here: Moment) -> (&'static str, Ending) {
    match row.returned_by(here.step) {
        None => (say!("in flight"), Ending::Neutral),
        Some((_, Outcome::Ok(_) | Outcome::Many(_))) => (say!("answered"), Ending::Good),
        Some((_, Outcome::Fail)) => (say!("refused"), Ending::Bad),
        Some((_, Outcome::Info)) => (say!("failed"), Ending::Bad),
    }
}
