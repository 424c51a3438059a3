//! A run as data: a scenario and all interventions, in order.

use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};

use super::expectation::Expectation;
use super::sketch::Sketch;
use super::written_form::WrittenEntry;
use crate::document::Scenario;

/// A run: the same record gives the same run, bit for bit, on every machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunRecord {
    /// The experiment.
    pub scenario: Scenario,
    /// The fault schedule, sorted by (time, rank).
    pub script: Vec<Entry>,
    /// The expectations for the run as recorded here.
    pub expect: Vec<Expectation>,
}

/// One intervention in the fault schedule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "WrittenEntry", into = "WrittenEntry")]
pub struct Entry {
    /// The time of the intervention.
    pub at: SimTime,
    /// The number of events at the same instant that precede it. If there are fewer events, it follows all of them.
    pub rank: u32,
    /// The intervention.
    pub what: Intervention,
    /// How a wall was drawn, for display only. The links that it cuts are in `what`.
    pub sketch: Option<Sketch>,
    /// Whether the entry is excluded from the run until it is unmuted.
    pub muted: bool,
}

impl Entry {
    /// An entry that precedes all events at this instant.
    pub fn new(at: SimTime, what: Intervention) -> Self {
        Scheduled { at, rank: 0, what }.into()
    }

    /// The entry in the kernel's form.
    pub fn scheduled(&self) -> Scheduled {
        Scheduled { at: self.at, rank: self.rank, what: self.what.clone() }
    }

    fn is(&self, scheduled: &Scheduled) -> bool {
        self.at == scheduled.at && self.rank == scheduled.rank && self.what == scheduled.what
    }
}

impl From<Scheduled> for Entry {
    fn from(scheduled: Scheduled) -> Self {
        Self { at: scheduled.at, rank: scheduled.rank, what: scheduled.what, sketch: None, muted: false }
    }
}

impl RunRecord {
    /// The fault schedule in the kernel's form, without muted entries.
    pub fn scheduled(&self) -> Vec<Scheduled> {
        self.script.iter().filter(|entry| !entry.muted).map(Entry::scheduled).collect()
    }

    /// Maps a position in `script` to the index in the kernel's schedule; `None` if the entry is muted.
    pub fn number_of(&self, position: usize) -> Option<usize> {
        let muted = self.script.get(position)?.muted;
        (!muted).then(|| self.script[..position].iter().filter(|entry| !entry.muted).count())
    }

    /// Drops the expectations and the moments. They describe one run, so every change to that run calls this.
    pub fn forget_claims(&mut self) {
        self.expect.clear();
        self.scenario.forget_moments();
    }

    /// A copy that is about to be changed; see [`forget_claims`](Self::forget_claims).
    pub fn without_claims(&self) -> Self {
        let mut copy = self.clone();
        copy.forget_claims();
        copy
    }

    /// Sets the seed. Changing it clears the expectations, which applied to the old seed.
    pub fn set_seed(&mut self, seed: u64) {
        if self.scenario.seed != seed {
            self.scenario.seed = seed;
            self.forget_claims();
        }
    }

    /// Sets the end of the run, and adjusts what must not be after it.
    pub fn set_until(&mut self, until: SimTime) {
        let scenario = &mut self.scenario;
        (scenario.until, scenario.opens) = (until, scenario.opens.min(until));
        scenario.point = scenario.point.filter(|point| *point <= until);
        self.forget_claims();
    }

    /// Inserts an entry in time order, after others at the same instant, and returns its position.
    pub fn insert(&mut self, entry: Entry) -> usize {
        let after = (entry.at, entry.rank);
        let place = self.script.partition_point(|other| (other.at, other.rank) <= after);
        self.script.insert(place, entry);
        self.forget_claims();
        place
    }

    /// Adopts the fault schedule of a live run. Unchanged entries keep their sketches, muted entries are
    /// retained, and `sketch` is attached to the first new entry. Any change clears the expectations.
    pub fn follow(&mut self, script: &[Scheduled], sketch: Option<Sketch>) {
        let heard = self.script.iter().filter(|entry| !entry.muted);
        let kept = heard.zip(script).take_while(|(entry, scheduled)| entry.is(scheduled)).count();
        if kept == script.len() && self.number_of_heard() == kept {
            return;
        }
        let mut number = 0;
        self.script.retain(|entry| {
            number += usize::from(!entry.muted);
            entry.muted || number <= kept
        });
        let mut sketch = sketch;
        for scheduled in &script[kept..] {
            self.insert(Entry { sketch: sketch.take(), ..scheduled.clone().into() });
        }
        self.forget_claims();
    }

    fn number_of_heard(&self) -> usize {
        self.script.iter().filter(|entry| !entry.muted).count()
    }
}
