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
    /// The slower scenarios that links and lessons name. They keep their runs, and still open as this lab.
    superseded: &'static [&'static str],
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
    Lab {
        name: word!("CAP"),
        paths: &["register/lab-cp", "register/lab-ap"],
        superseded: &["register/cp-lab", "register/ap-lab"],
        control: LabControl::Design,
    },
    Lab {
        name: word!("Quorums"),
        paths: &["quorum-replication/lab-nrw"],
        superseded: &["quorum-replication/lab"],
        control: LabControl::Replicas,
    },
    Lab {
        name: word!("Raft"),
        paths: &[OPENING],
        superseded: &[gallery::FIRST],
        control: LabControl::Servers,
    },
];

/// The lab that the page opens without a link.
pub const OPENING: &str = "raft/lab";

/// Whether a lab has taken this scenario's place in the page's gallery.
pub fn is_superseded(path: &str) -> bool {
    LABS.iter().any(|lab| lab.superseded.contains(&path))
}

impl Lab {
    /// The lab that a scenario names, if that is one for its protocol. Superseded labs name none, and go by their title.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let lab = LABS.into_iter().find(|lab| lab.paths[0].split('/').next() == Some(&scenario.protocol))?;
        let mut superseded = lab.superseded.iter().filter_map(|path| gallery::find(path));
        let is_named = scenario.extension().lab.is_some_and(|name| name.eq_ignore_ascii_case(lab.name));
        (is_named || superseded.any(|item| item.title == scenario.title)).then_some(lab)
    }

    /// Replaces this lab's tuning, which suits only its own network and load, with the ordinary settings that the
    /// command line has too. Settings that the user has changed stay.
    #[doc(hidden)]
    pub fn untune(self, record: &mut RunRecord) {
        fn reset<T: PartialEq>(own: &mut T, tuned: &T, ordinary: T) {
            if own == tuned {
                *own = ordinary;
            }
        }
        let scenario = |path| Some(gallery::find(path)?.record().ok()?.scenario);
        let Some((tuned, ordinary)) = scenario(self.paths[0]).zip(scenario(self.superseded[0])) else {
            return;
        };
        let own = &mut record.scenario;
        for (name, value) in ordinary.params {
            if own.params.get(&name) == tuned.params.get(&name) {
                own.set_param(&name, value);
            }
        }
        reset(&mut own.seed, &tuned.seed, ordinary.seed);
        reset(&mut own.network, &tuned.network, ordinary.network);
        for (client, ordinary) in own.clients.iter_mut().zip(ordinary.clients.iter().cycle()) {
            client.workload.clone_from(&ordinary.workload);
        }
        record.change_extension(|extension| (extension.pacing, extension.reconnect_after) = (None, None));
    }

    /// The lab's own scenario that has the same design as this one. `None` if this one has a title of its own.
    pub fn with_design_of(self, scenario: &Scenario) -> Option<RunRecord> {
        let has_title = |path: &&str| gallery::find(path).is_some_and(|item| item.title == scenario.title);
        let paths = [self.paths, self.superseded].into_iter().find(|paths| paths.iter().any(has_title))?;
        let mut records = paths.iter().filter_map(|path| gallery::find(path)?.record().ok());
        records.find(|record| record.scenario.params.get("design") == scenario.params.get("design"))
    }
}

/// Whether this is the quorum lab with every server a replica, so that a coordinator belongs to its own quorum.
pub fn shows_overlap(scenario: &Scenario) -> bool {
    scenario.params.get("n") == Some(&ParamValue::Number(scenario.nodes.into()))
        && Lab::of(scenario).is_some_and(|lab| lab.control == LabControl::Replicas)
}
