//! The verdict on a requirement.

use std::fmt;

use netsplit_checkers::evidence::{Doubt, Judgement};

/// Whether some runs meet a requirement.
#[derive(Debug, PartialEq)]
pub(crate) struct Checked {
    pub(crate) judgement: Judgement,
    /// The worst value.
    pub(crate) value: Option<f64>,
    /// What was found, and where.
    pub(crate) reason: String,
}

impl Checked {
    pub(crate) fn is_met(&self) -> bool {
        self.judgement.is_pass()
    }

    /// A verdict without a value.
    pub(crate) fn new(judgement: Judgement, reason: &str) -> Self {
        Self { judgement, value: None, reason: reason.to_owned() }
    }

    /// Withdraws a pass if there is a reason to doubt it.
    pub(crate) fn unless(self, doubt: Option<&str>) -> Self {
        match doubt {
            Some(reason) if self.is_met() => {
                Self { value: self.value, ..Self::new(Judgement::Inconclusive(Doubt::NotTested), reason) }
            }
            _ => self,
        }
    }

    /// `p99<50ms is not met: p99 is 79 ms`.
    pub(crate) fn sentence(&self, requirement: impl fmt::Display) -> String {
        let verdict = match self.judgement {
            Judgement::Pass(_) => "is met",
            Judgement::Inconclusive(_) => "is inconclusive",
            Judgement::Fail => "is not met",
        };
        format!("{requirement} {verdict}: {}", self.reason)
    }
}
