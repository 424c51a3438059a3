//! Staleness of reads, in versions and in time, using the terminology of Bailis et al. (VLDB 2012).

use std::collections::BTreeMap;

use hdrhistogram::Histogram;

use super::Span;
use super::read_version::{ReadVersion, Write};
use crate::history::{History, Key, Operation, Outcome, Request, Row, Time, Value};

/// The staleness of one read. If two writes overlapped, their order is unknown and neither counts as newer,
/// so this is a lower bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stale {
    /// The read.
    pub read: Row,
    /// k: the number of newer versions acknowledged before the read started.
    pub versions: u64,
    /// t: how long the returned value had been superseded by an acknowledged write when the read started.
    pub time: Span,
}

/// The staleness distribution of many reads.
#[derive(Clone, Debug, PartialEq)]
pub struct Staleness {
    versions: BTreeMap<u64, u64>,
    times: Histogram<u64>,
}

/// The writes of a key, sorted in two ways so that a read need not scan all of them.
#[derive(Default)]
struct Versions<'a> {
    by_value: Vec<(&'a Value, Write)>,
    by_acknowledgement: Vec<(Time, Write)>,
}

impl Versions<'_> {
    fn of(&self, value: &Value) -> impl Iterator<Item = Write> {
        let from = self.by_value.partition_point(|(written, _)| *written < value);
        self.by_value[from..]
            .iter()
            .take_while(move |(written, _)| *written == value)
            .map(|(_, write)| *write)
    }
}

impl Stale {
    /// The staleness of every read with a known result, in row order. A read of a value that was never
    /// written is omitted: it is not stale, but violates every consistency model.
    pub fn reads(history: &History) -> Vec<Self> {
        let versions = versions_of(history);
        let reads = history.operations().iter().enumerate();
        let none = Versions::default();
        reads.filter_map(|(row, read)| of_read(row, read, versions.get(&read.key).unwrap_or(&none))).collect()
    }
}

/// The writes of each key, with their values.
fn versions_of(history: &History) -> BTreeMap<Key, Versions<'_>> {
    let mut versions = BTreeMap::<Key, Versions<'_>>::new();
    for operation in history.operations() {
        let (Request::Write(value) | Request::Cas { new: value, .. }) = &operation.request else { continue };
        let acknowledged = match &operation.returned {
            Some((_, Outcome::Fail)) => continue,
            Some((at, Outcome::Ok(_))) => Some(*at),
            _ => None,
        };
        let (of_key, write) =
            (versions.entry(operation.key).or_default(), Write { called: operation.called, acknowledged });
        of_key.by_value.push((value, write));
        of_key.by_acknowledgement.extend(acknowledged.map(|at| (at, write)));
    }
    for of_key in versions.values_mut() {
        of_key.by_value.sort_unstable_by_key(|(value, _)| *value);
        of_key.by_acknowledgement.sort_unstable_by_key(|(at, _)| *at);
    }
    versions
}

fn of_read(row: Row, read: &Operation, versions: &Versions<'_>) -> Option<Stale> {
    let (Request::Read, Some((returned, Outcome::Ok(Some(value))))) = (&read.request, &read.returned) else {
        return None;
    };
    let (values, is_empty) = match value {
        Value::Many(siblings) => (siblings.iter().copied().map(Value::Number).collect(), siblings.is_empty()),
        value => (vec![value.clone()], *value == Value::Absent),
    };
    let version = ReadVersion::of(values.iter().flat_map(|value| versions.of(value)), is_empty, *returned)?;
    let writes = &versions.by_acknowledgement;
    let later = &writes[writes.partition_point(|(at, _)| !version.precedes(*at))..];
    let between = later.iter().take_while(|(at, _)| *at < read.called);
    let mut newer = between.filter(|(_, write)| version.is_replaced_by(*write, read.called));
    let (versions, time) =
        newer.next().map_or((0, 0), |(since, _)| (1 + newer.count() as u64, read.called.0 - since.0));
    Some(Stale { read: row, versions, time: Span(time) })
}

impl Default for Staleness {
    fn default() -> Self {
        let times = Histogram::new(3).expect("three significant digits are allowed");
        Self { versions: BTreeMap::new(), times }
    }
}

impl Staleness {
    /// The staleness of all reads of a history.
    pub fn of(history: &History) -> Self {
        let mut staleness = Self::default();
        Stale::reads(history).iter().for_each(|read| staleness.count(read));
        staleness
    }

    /// Counts one read.
    pub fn count(&mut self, read: &Stale) {
        *self.versions.entry(read.versions).or_default() += 1;
        self.times.record(read.time.0).expect("an auto-resizing histogram accepts any value");
    }

    /// Adds the counts of another run.
    pub fn merge(&mut self, other: &Self) {
        for (versions, reads) in &other.versions {
            *self.versions.entry(*versions).or_default() += reads;
        }
        self.times.add(&other.times).expect("an auto-resizing histogram accepts any value");
    }

    /// The number of reads.
    pub fn reads(&self) -> u64 {
        self.times.len()
    }

    /// (k, how many reads were k versions stale), ascending; k = 0 is fresh.
    pub fn by_versions(&self) -> impl Iterator<Item = (u64, u64)> {
        self.versions.iter().map(|(versions, reads)| (*versions, *reads))
    }

    /// How many reads returned one of the latest `k` versions: the latest itself is k = 1.
    pub fn within_versions(&self, k: u64) -> u64 {
        self.versions.range(..k).map(|(_, reads)| reads).sum()
    }

    /// The number of reads whose value had been superseded for at most `time`, accurate to 0.1 %.
    pub fn within_time(&self, time: Span) -> u64 {
        self.times.count_between(0, time.0)
    }

    /// The staleness t at this quantile of the reads; `None` if there are no reads.
    pub fn percentile(&self, quantile: super::Quantile) -> Option<Span> {
        let share = f64::from(quantile.0) / 1_000_000.0;
        (self.reads() > 0).then(|| Span(self.times.value_at_quantile(share)))
    }
}
