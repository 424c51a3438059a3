//! The labs: scenarios that are one click away, each with its decisive control on the stage.

use netsplit_sim::describe::ParamValue;
use netsplit_words::word;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::gallery;

/// One lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lab {
    /// Its name, in English.
    pub name: &'static str,
    /// Its scenarios. It opens with the first.
    pub paths: &'static [&'static str],
    /// What its control changes.
    pub control: LabControl,
}

/// The kinds of control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabControl {
    /// The parameter `design`: CP or AP.
    Design,
    /// The parameters `n`, `r` and `w`.
    Replicas,
    /// The number of servers.
    Servers,
}

/// The labs in the order of the page's header.
pub const LABS: [Lab; 3] = [
    Lab { name: word!("CAP"), paths: &["register/cp-lab", "register/ap-lab"], control: LabControl::Design },
    Lab { name: word!("Quorums"), paths: &["quorum-replication/lab"], control: LabControl::Replicas },
    Lab { name: word!("Raft"), paths: &[gallery::FIRST], control: LabControl::Servers },
];

impl Lab {
    /// The lab that a scenario began as. Title and protocol survive changes and shared links.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        LABS.into_iter().find(|lab| {
            let mut items = lab.paths.iter().filter_map(|path| gallery::find(path));
            items.any(|item| item.protocol == scenario.protocol && item.title == scenario.title)
        })
    }

    /// The lab's own scenario that has the same design as this one.
    pub fn with_design_of(self, scenario: &Scenario) -> Option<RunRecord> {
        let mut records = self.paths.iter().filter_map(|path| gallery::find(path)?.record().ok());
        records.find(|record| record.scenario.params.get("design") == scenario.params.get("design"))
    }
}

/// Whether this is the quorum lab with every server a replica, so that a coordinator belongs to its own quorum.
pub fn shows_overlap(scenario: &Scenario) -> bool {
    scenario.params.get("n") == Some(&ParamValue::Number(scenario.nodes.into()))
        && Lab::of(scenario).is_some_and(|lab| lab.control == LabControl::Replicas)
}
