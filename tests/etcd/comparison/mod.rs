//! The model beside real etcd. `cargo xtask compare-etcd` runs both; the default tier uses etcd's recorded outcomes.

pub(crate) mod model;
pub(crate) mod outcome;
pub(crate) mod table;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use serde::{Deserialize, Serialize};

use outcome::{Figure, Outcome};

/// The real runs where an election decides, and the model's elsewhere.
pub(crate) const RUNS: u64 = 20;

/// The files in `situations/`, each with the figure that must agree besides the outcome.
const SITUATIONS: &[(&str, Figure)] = &[
    ("kill-leader", Figure::Failover),
    ("stop-leader", Figure::None),
    ("isolate-leader", Figure::Failover),
    ("leader-rejoins", Figure::Failover),
    ("leader-rejoins-pre-vote", Figure::None),
    ("follower-rejoins", Figure::Failover),
    ("follower-rejoins-pre-vote", Figure::None),
    ("linearizable-read", Figure::None),
    ("serializable-read", Figure::None),
    ("one-link-cut", Figure::None),
    ("one-link-cut-pre-vote", Figure::None),
    ("write-at-follower", Figure::None),
    ("add-dead-voter", Figure::None),
    ("add-two-dead-voters", Figure::None),
    ("add-while-one-is-down", Figure::None),
    ("promote-learner", Figure::None),
    ("remove-leader", Figure::Failover),
    ("empty-disk", Figure::None),
    ("replace-disk", Figure::None),
    ("lose-quorum", Figure::None),
    ("stalled-disk", Figure::Failover),
    ("slow-disks", Figure::Latency),
    ("many-reads", Figure::Traffic),
    ("lose-larger-site", Figure::None),
    ("lose-one-of-three-sites", Figure::Failover),
    ("rotating-pause", Figure::Unserved),
    ("rotating-crash", Figure::Unserved),
];

/// A scenario file to run on both sides.
pub(crate) struct Situation {
    pub path: PathBuf,
    pub figure: Figure,
}

impl Situation {
    pub(crate) fn all() -> Vec<Self> {
        SITUATIONS
            .iter()
            .map(|&(name, figure)| Self { path: file(&format!("situations/{name}.json")), figure })
            .collect()
    }

    pub(crate) fn name(&self) -> String {
        self.path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
    }
}

/// What real etcd did.
#[derive(Serialize, Deserialize)]
pub(crate) struct Recording {
    pub version: String,
    /// By situation.
    pub runs: BTreeMap<String, Vec<Outcome>>,
}

impl Recording {
    pub(crate) const FILE: &str = "recorded.json";

    pub(crate) fn stored() -> Result<Self> {
        Ok(serde_json::from_str(&fs::read_to_string(file(Self::FILE))?)?)
    }
}

pub(crate) fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("etcd").join(name)
}
