//! Links: from a fragment to a run, and from a run to its shortest fragment.

pub mod fingerprint;
pub mod fragment;
pub(crate) mod lesson_place;
pub(crate) mod link_repair;
pub mod percent;
pub(crate) mod unknown_items;

use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use self::fingerprint::Fingerprint;
use self::fragment::{Fragment, Source};
use crate::document::error::{LinkError, clip};
use crate::document::run_record::RunRecord;
use crate::document::versions::ENGINE;
pub use crate::encoding::codec;
use crate::gallery::{self, GalleryItem};
use crate::registry;
use crate::sequence::on_demand;

/// The position in a run that a link points to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// Everything up to and including this microsecond has happened.
    pub micros: Option<u64>,
    /// The exact number of events and interventions applied. Takes precedence over `micros`.
    pub step: Option<u64>,
    /// The fingerprint of the author's run at that step.
    pub fingerprint: Option<Fingerprint>,
}

impl Position {
    /// The position of a run's cursor, precise enough for a link to restore it: the step, plus the time if
    /// the cursor is later than that step's event.
    pub fn of(run: &dyn Run) -> Self {
        let at_event = run.event(run.step()).map_or(SimTime::ZERO, |event| event.time) == run.now();
        let micros = (!at_event).then_some(run.now().0 / 1_000);
        Self { micros, step: Some(run.step().0), fingerprint: None }
    }

    /// The same position by time alone, or the end of the run. Used when a replay diverges from the author's
    /// run and ends before the linked step.
    pub fn by_time(&self) -> Self {
        Self { micros: Some(self.micros.unwrap_or(u64::MAX)), step: None, fingerprint: None }
    }
}

/// The result of opening a link.
#[derive(Clone, Debug)]
pub struct Opened {
    /// The run.
    pub record: RunRecord,
    /// The gallery scenario, if the link names one.
    pub item: Option<&'static GalleryItem>,
    /// The initial cursor position: the link's if it has one, otherwise the scenario's opening time.
    pub position: Position,
    /// Set if the run may differ from what the author saw, with the reason.
    pub badge: Option<Badge>,
    /// A second run to show side by side.
    pub versus: Option<RunRecord>,
}

/// A warning that a run is replayed with a different engine or protocol version than it was recorded with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Badge {
    /// The engine and behaviour versions that the run was recorded with.
    pub made_with: (u32, u32),
    /// The engine and behaviour versions that replay it here.
    pub replayed_with: (u32, u32),
}

impl Badge {
    pub(crate) fn of(record: &RunRecord) -> Option<Self> {
        let made_with = (record.scenario.engine, record.scenario.behaviour);
        let replayed_with = (ENGINE, registry::behaviour(&record.scenario.protocol)?);
        (made_with != replayed_with).then_some(Self { made_with, replayed_with })
    }

    /// The warning as a sentence.
    pub fn sentence(&self) -> String {
        format!(
            "May differ from what its author saw: made with engine {}, behaviour {}; replayed with engine {}, behaviour {}.",
            self.made_with.0, self.made_with.1, self.replayed_with.0, self.replayed_with.1
        )
    }
}

/// Opens the run that a fragment names, or the gallery's first scenario if it names none.
pub fn load(fragment: &Fragment) -> Result<Opened, LinkError> {
    beside(fragment, load_first(fragment)?)
}

/// Adds the second run, if the fragment names one.
fn beside(fragment: &Fragment, first: Opened) -> Result<Opened, LinkError> {
    let Some(source) = fragment.versus.clone() else { return Ok(first) };
    let second = load_first(&Fragment { source, ..Fragment::default() })?;
    Ok(Opened { versus: Some(second.record), ..first })
}

fn load_first(fragment: &Fragment) -> Result<Opened, LinkError> {
    match &fragment.source {
        Source::Bare => match asks_for_something(fragment) {
            Some(item) => Err(LinkError::NoSource(clip(item))),
            None => load_item(fragment, gallery::FIRST, None),
        },
        Source::Gallery { path, revision } => load_item(fragment, path, *revision),
        Source::Payload(payload) => {
            let text = codec::decode(payload)?;
            let record = match on_demand::protocol_of(&text) {
                Some(_) => on_demand::draft(&text)?.0.record,
                None => RunRecord::from_json(&text)?,
            };
            Ok(opened(fragment, record, None))
        }
        Source::Address(address) => Err(LinkError::NotFetched(clip(address))),
    }
}

/// Opens a document that was fetched, pasted or dropped. The fragment supplies the position. A document that
/// names no version is taken to be written for the current one.
pub fn load_text(fragment: &Fragment, text: &str) -> Result<Opened, LinkError> {
    beside(fragment, opened(fragment, RunRecord::from_file(text)?, None))
}

fn load_item(fragment: &Fragment, path: &str, revision: Option<u32>) -> Result<Opened, LinkError> {
    let item = gallery::find(path).ok_or_else(|| LinkError::UnknownName {
        name: clip(path),
        nearest: gallery::nearest(path).join(", "),
    })?;
    let asked = revision.unwrap_or(item.revision);
    let record = item.record_at(asked).ok_or_else(|| LinkError::UnknownRevision {
        name: item.path.to_owned(),
        asked,
        has: item.revision,
    })?;
    Ok(opened(fragment, record?, Some(item)))
}

fn opened(fragment: &Fragment, mut record: RunRecord, item: Option<&'static GalleryItem>) -> Opened {
    if let Some(seed) = fragment.seed {
        record.set_seed(seed);
    }
    let opens = (record.scenario.opens > SimTime::ZERO).then_some(record.scenario.opens.0 / 1_000);
    let micros = fragment.t.or(opens.filter(|_| fragment.step.is_none()));
    let position = Position { micros, step: fragment.step, fingerprint: fragment.h };
    let badge = Badge::of(&record);
    Opened { record, item, position, badge, versus: None }
}

/// Finds an item that suggests a run was meant, such as an unknown one with a value: a misspelt item must not
/// open a different run.
fn asks_for_something(fragment: &Fragment) -> Option<&str> {
    if fragment.versus.is_some() {
        return Some("vs");
    }
    fragment.unknown.iter().find(|(_, value)| value.is_some()).map(|(name, _)| name.as_str())
}

/// The shortest fragment that opens this run at this position. `keep` holds the unknown items of the fragment
/// that the page was opened with.
pub fn share(record: &RunRecord, position: &Position, keep: &[(String, Option<String>)]) -> Fragment {
    let (source, seed) = match gallery_name(record) {
        Some(named) => named,
        None => (Source::Payload(codec::encode(&record.to_slim_json())), None),
    };
    Fragment {
        source,
        seed,
        t: position.micros,
        step: position.step,
        h: position.step.and(position.fingerprint),
        unknown: keep.to_vec(),
        ..Fragment::default()
    }
}

/// The fragment of a sequence's run, as a student's answer. It holds the text, which is far shorter than the run and
/// means the same in later releases.
pub fn share_lines(text: &str, at: SimTime) -> Fragment {
    Fragment { source: Source::Payload(codec::encode(text)), t: Some(at.0 / 1_000), ..Fragment::default() }
}

/// Like `share`, for two runs side by side. The `seed` item applies to the first run, so the second is
/// referred to by name only if it is an unmodified gallery scenario.
pub fn share_pair(
    record: &RunRecord,
    versus: &RunRecord,
    position: &Position,
    keep: &[(String, Option<String>)],
) -> Fragment {
    let second = match gallery_name(versus) {
        Some((source, None)) => source,
        _ => Source::Payload(codec::encode(&versus.to_slim_json())),
    };
    Fragment { versus: Some(second), ..share(record, position, keep) }
}

/// The gallery scenario that matches this record, and the record's seed if it differs.
fn gallery_name(record: &RunRecord) -> Option<(Source, Option<u64>)> {
    let item = record.scenario.origin()?;
    (1..=item.revision).rev().find_map(|revision| {
        let mut original: RunRecord = item.record_at(revision)?.ok()?;
        let seed = record.scenario.seed;
        let other_seed = (seed != original.scenario.seed).then_some(seed);
        original.set_seed(seed);
        (original.scenario.is_same_experiment(&record.scenario) && original.script == record.script)
            .then(|| (Source::Gallery { path: item.path.to_owned(), revision: Some(revision) }, other_seed))
    })
}

impl GalleryItem {
    /// The oldest revision that today's protocols still replay exactly.
    pub(crate) fn oldest_current_revision(&self) -> u32 {
        let is_current = |record: RunRecord| Badge::of(&record).is_none();
        let mut earlier = 1..self.revision;
        earlier
            .find(|old| self.record_at(*old).is_some_and(|it| it.is_ok_and(is_current)))
            .unwrap_or(self.revision)
    }
}
