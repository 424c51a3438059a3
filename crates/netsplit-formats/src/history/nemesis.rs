//! Converts nemesis actions to bands over the history.

use netsplit_checkers::history::Time;

use super::bad::clipped;
use crate::edn::{Datum, Form};

/// An interval of the history during which a fault was active.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// Describes the fault.
    pub label: String,
    /// The start time.
    pub from: Time,
    /// The end time; `None` if the fault was never reverted.
    pub to: Option<Time>,
}

/// Builds bands from nemesis rows. Each action has one or two rows.
#[derive(Debug, Default)]
pub(super) struct Nemesis {
    bands: Vec<Band>,
    /// Faults that are still active, each with its band.
    open: Vec<(String, usize)>,
    /// The action whose second row may follow, with its band.
    under_way: Option<(String, Option<usize>)>,
}

/// The effect of an action on its subject.
enum FaultEffect {
    Opens(String),
    Closes(String),
    Passes,
}

impl Nemesis {
    /// Processes a row, given its action, value and time.
    pub(super) fn row(&mut self, deed: &str, value: &Datum, time: Time) {
        match self.under_way.take() {
            Some((first, band)) if first == deed => self.ended(band, value, time),
            _ => {
                let band = self.begun(deed, value, time);
                self.under_way = Some((deed.to_owned(), band));
            }
        }
    }

    /// All bands, ordered by start.
    pub(super) fn bands(self) -> Vec<Band> {
        self.bands
    }

    fn begun(&mut self, deed: &str, value: &Datum, time: Time) -> Option<usize> {
        match self.part(deed) {
            FaultEffect::Opens(subject) => {
                let band = self.new_band(&subject, value, time, None);
                self.open.push((subject, band));
                Some(band)
            }
            FaultEffect::Closes(subject) => {
                let (_, band) = self.open.remove(self.opened(&subject, value)?);
                self.bands[band].to = Some(time);
                Some(band)
            }
            FaultEffect::Passes => Some(self.new_band(deed, value, time, Some(time))),
        }
    }

    /// Finds the active fault to end: the one with exactly this value, or else the latest.
    fn opened(&self, subject: &str, value: &Datum) -> Option<usize> {
        let exact = label(subject, value);
        let same =
            self.open.iter().position(|(open, band)| open == subject && self.bands[*band].label == exact);
        same.or_else(|| self.open.iter().rposition(|(open, _)| open == subject))
    }

    /// An action's second row gives its result and its end time.
    fn ended(&mut self, band: Option<usize>, value: &Datum, time: Time) {
        let Some(band) = band.map(|band| &mut self.bands[band]) else { return };
        match band.to {
            Some(_) => band.to = Some(time),
            None => band.label = label(band.label.split(": ").next().unwrap_or_default(), value),
        }
    }

    fn new_band(&mut self, subject: &str, value: &Datum, from: Time, to: Option<Time>) -> usize {
        self.bands.push(Band { label: label(subject, value), from, to });
        self.bands.len() - 1
    }

    fn part(&self, deed: &str) -> FaultEffect {
        let either = |first: &str, last: &str| {
            let subject = deed.strip_prefix(first).or_else(|| deed.strip_suffix(last));
            subject.map(str::to_owned)
        };
        if let Some(subject) = either("start-", "-start") {
            return FaultEffect::Opens(subject);
        }
        if let Some(subject) = either("stop-", "-stop").or_else(|| either("heal-", "-heal")) {
            return FaultEffect::Closes(subject);
        }
        let is_killed = self.open.iter().any(|(open, _)| open == "kill");
        match deed {
            // `start` either restarts killed processes or starts the nemesis.
            "start" if is_killed => FaultEffect::Closes("kill".to_owned()),
            "start" => FaultEffect::Opens("nemesis".to_owned()),
            "stop" | "heal" => FaultEffect::Closes("nemesis".to_owned()),
            "kill" | "pause" => FaultEffect::Opens(deed.to_owned()),
            "resume" => FaultEffect::Closes("pause".to_owned()),
            _ => FaultEffect::Passes,
        }
    }
}

/// Maximum number of characters of a value shown in a label.
const LABEL: usize = 200;

fn label(subject: &str, value: &Datum) -> String {
    match &value.form {
        Form::Nil => subject.to_owned(),
        Form::Text(text) => format!("{subject}: {}", clipped(text, LABEL)),
        _ => format!("{subject}: {}", clipped(&value.to_string(), LABEL)),
    }
}
