//! Convergence: whether all replicas hold the same data. No finite run can refute eventual convergence. A run
//! can only show whether the replicas agree now, and whether messages in flight could still change that.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::{Key, Value};

/// The contents of one replica. A missing key is [`Value::Absent`].
pub type Replica = BTreeMap<Key, Value>;

/// Whether replicas hold the same data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Agreement {
    /// All replicas are equal, or there is only one.
    Equal,
    /// The replicas differ on these keys.
    Differ(BTreeSet<Key>),
}

impl Agreement {
    /// Compares replicas.
    pub fn of(replicas: &[Replica]) -> Self {
        let held = |replica: &Replica, key: &Key| replica.get(key).cloned().unwrap_or_default();
        let keys: BTreeSet<Key> = replicas.iter().flat_map(|replica| replica.keys().copied()).collect();
        let differ = |key: &Key| replicas.windows(2).any(|pair| held(&pair[0], key) != held(&pair[1], key));
        let differ: BTreeSet<Key> = keys.into_iter().filter(differ).collect();
        if differ.is_empty() { Self::Equal } else { Self::Differ(differ) }
    }

    /// Describes the result, given the number of messages in flight.
    pub fn sentence(&self, under_way: u64) -> String {
        match self {
            Self::Equal => "replicas equal now".to_owned(),
            Self::Differ(keys) => {
                let under_way = match under_way {
                    0 => "no message".to_owned(),
                    1 => "1 message".to_owned(),
                    many => format!("{many} messages"),
                };
                let plural = if keys.len() == 1 { "" } else { "s" };
                format!("differ on {} key{plural}, {under_way} in flight", keys.len())
            }
        }
    }
}
