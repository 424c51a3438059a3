//! The parameters of an experiment: the number of replicas, the quorum sizes, and the message delays.

use netsplit_sim::latency::Delay;
use netsplit_sim::time::SimDuration;
use thiserror::Error;

use super::legs::Legs;

/// The maximum number of replicas of a key.
pub const REPLICAS: u8 = 10;

/// A replicated store in which operations go to all N replicas of a key and wait for some of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// N: the number of replicas of a key.
    pub replicas: u8,
    /// R: the number of replicas that must answer a read.
    pub read: u8,
    /// W: the number of replicas that must acknowledge a write.
    pub write: u8,
    /// How long the four messages of a trial take.
    pub legs: Legs,
    /// The one-way delay between the coordinator and each replica, added to the legs. Replicas without an
    /// entry are local.
    pub offsets: Vec<SimDuration>,
}

/// An invalid setting.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadSetting {
    /// No replicas, or too many.
    #[error("N, the number of replicas, must be 1 to {REPLICAS}, not {0}")]
    Replicas(u8),
    /// A quorum size is zero or exceeds the number of replicas.
    #[error("{name}, the number of replicas that answer, must be 1 to N = {replicas}, not {asked}")]
    Quorum {
        /// R or W.
        name: char,
        /// N.
        replicas: u8,
        /// The requested size.
        asked: u8,
    },
    /// More offsets than replicas.
    #[error("there are offsets for {offsets} replicas, but only N = {replicas} replicas")]
    Offsets {
        /// The number of offsets.
        offsets: usize,
        /// N.
        replicas: u8,
    },
    /// A delay model that cannot be sampled.
    #[error("leg {0} is a mixture with no weighted component, or measured delays with no data points")]
    Empty(char),
}

impl Setting {
    /// Three replicas, all local.
    pub fn of_three(read: u8, write: u8, legs: Legs) -> Self {
        Self { replicas: 3, read, write, legs, offsets: Vec::new() }
    }

    /// Validates the setting.
    pub fn check(&self) -> Result<(), BadSetting> {
        let replicas = self.replicas;
        if !(1..=REPLICAS).contains(&replicas) {
            return Err(BadSetting::Replicas(replicas));
        }
        for (name, asked) in [('R', self.read), ('W', self.write)] {
            if !(1..=replicas).contains(&asked) {
                return Err(BadSetting::Quorum { name, replicas, asked });
            }
        }
        if self.offsets.len() > usize::from(replicas) {
            return Err(BadSetting::Offsets { offsets: self.offsets.len(), replicas });
        }
        self.legs
            .named()
            .into_iter()
            .find(|(_, leg)| !can_be_drawn(leg))
            .map_or(Ok(()), |(name, _)| Err(BadSetting::Empty(name)))
    }

    /// The one-way delay between the coordinator and a replica.
    pub fn offset(&self, replica: u8) -> SimDuration {
        self.offsets.get(usize::from(replica)).copied().unwrap_or(SimDuration::ZERO)
    }
}

fn can_be_drawn(leg: &Delay) -> bool {
    match leg {
        Delay::Mixture(parts) => {
            parts.iter().any(|(weight, _)| *weight > 0) && parts.iter().all(|(_, part)| can_be_drawn(part))
        }
        Delay::Empirical(points) => !points.is_empty(),
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::{BadSetting, Delay, Legs, Setting, SimDuration};

    fn refused(setting: Setting) -> BadSetting {
        setting.check().expect_err("it means nothing")
    }

    #[test]
    fn what_means_nothing_is_refused_with_what_is_allowed() {
        let fine = Setting::of_three(1, 2, Legs::lnkd_ssd());
        assert_eq!(fine.check(), Ok(()));
        let told = refused(Setting { replicas: 11, ..fine.clone() }).to_string();
        assert_eq!(told, "N, the number of replicas, must be 1 to 10, not 11");
        let told = refused(Setting { read: 4, ..fine.clone() }).to_string();
        assert_eq!(told, "R, the number of replicas that answer, must be 1 to N = 3, not 4");
        assert!(matches!(
            refused(Setting { write: 0, ..fine.clone() }),
            BadSetting::Quorum { name: 'W', .. }
        ));
        let offsets = vec![SimDuration::ZERO; 4];
        assert!(matches!(refused(Setting { offsets, ..fine.clone() }), BadSetting::Offsets { .. }));
        let legs = Legs { a: Delay::Mixture(Vec::new()), ..Legs::lnkd_ssd() };
        assert_eq!(refused(Setting { legs, ..fine }), BadSetting::Empty('A'));
    }
}
