//! The settings that decide what a partition does to a [`Lab`].

mod resize;

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::describe::ParamValue;

/// A value of a lab's control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// `cp` or `ap`.
    Design(&'static str),
    /// N, R and W. Every server is a replica.
    Replicas([u16; 3]),
    /// The number of servers.
    Servers(u16),
    /// N, and the levels of reads and writes.
    Levels(u16, [&'static str; 2]),
    /// Whether the lab is its real system.
    Real(bool),
}

impl Setting {
    /// The most servers whose roles and values are legible at every size.
    pub const MOST_SERVERS: u16 = 7;

    /// The parameters that it sets. R and W are at most N.
    pub fn params(self) -> Vec<(&'static str, ParamValue)> {
        match self {
            Self::Design(design) => vec![("design", ParamValue::Name(design.to_owned()))],
            Self::Replicas([n, r, w]) => [("n", n), ("r", r), ("w", w)]
                .map(|(name, count)| (name, ParamValue::Number(count.min(n).into())))
                .into(),
            Self::Levels(n, [read, write]) => vec![
                ("n", ParamValue::Number(n.into())),
                ("read_level", ParamValue::Name(read.to_owned())),
                ("write_level", ParamValue::Name(write.to_owned())),
            ],
            Self::Servers(_) | Self::Real(_) => Vec::new(),
        }
    }

    /// The number of servers that it needs, if this scenario has another.
    pub fn servers(self, scenario: &Scenario) -> Option<u16> {
        match self {
            Self::Design(_) | Self::Real(_) => None,
            Self::Replicas([count, ..]) | Self::Levels(count, _) | Self::Servers(count) => {
                (count != scenario.nodes).then_some(count)
            }
        }
    }

    /// Changes a record. A new number of servers redraws its walls.
    pub fn apply(self, record: &mut RunRecord) {
        if let (Self::Real(is_real), Some(lab)) = (self, Lab::of(&record.scenario)) {
            return lab.switch(record, is_real);
        }
        for (name, value) in self.params() {
            record.scenario.set_param(name, value);
        }
        if let Some(count) = self.servers(&record.scenario) {
            resize::resize(record, count);
        }
        describe_design(&mut record.scenario);
    }
}

/// Gives a lab the title and the summary that go with its design.
fn describe_design(scenario: &mut Scenario) {
    if let Some(lab) = Lab::of(scenario).and_then(|lab| lab.with_design_of(scenario)) {
        (scenario.title, scenario.summary) = (lab.scenario.title, lab.scenario.summary);
    }
}

/// The run before and after a series of changes. Each change starts from the cluster that was there before, since
/// a small cluster has lost the proportions of its sides.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    before: RunRecord,
    after: RunRecord,
}

impl Series {
    /// Adds a change to the series if that has led to this record, and otherwise starts a new one.
    pub fn with(series: Option<Self>, record: &RunRecord, setting: Setting) -> Self {
        // Every other setting replaces the one before it.
        let stands_alone = matches!(setting, Setting::Real(_));
        let before = series
            .filter(|it| it.after == *record && !stands_alone)
            .map_or_else(|| record.clone(), |it| it.before);
        let mut after = RunRecord { expect: Vec::new(), ..before.clone() };
        setting.apply(&mut after);
        Self { before: if stands_alone { after.clone() } else { before }, after }
    }

    /// The record under the latest setting.
    pub fn record(&self) -> &RunRecord {
        &self.after
    }
}
