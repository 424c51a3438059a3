//! Acknowledged writes that were lost. They are reported only once replicas agree, because nothing is final until then.

use netsplit_checkers::history::{Outcome, Request, Row};
use netsplit_checkers::lost::{self, Count, WriteFate};
use netsplit_scenarios::assessment::{Coverage, Writes};
use netsplit_scenarios::registry::judge;
use netsplit_sim::run::Run;

use super::account::Account;

/// The fates of acknowledged writes that are no longer present, excluding those replaced by a later write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Losses {
    /// The number of writes with each fate.
    pub count: Count,
    /// Each lost write and its fate.
    pub lost: Vec<(Row, WriteFate)>,
}

impl Losses {
    /// Finds the losses in a run. Returns `None` if replicas disagree, the protocol does not expose their
    /// contents, or the history is too long to keep.
    pub fn of(run: &dyn Run, account: &Account) -> Option<Self> {
        let replicas = judge::with_vanished_keys(run, run.replicas());
        let agree = !replicas.is_empty() && judge::differing(&replicas).is_empty();
        if !agree || Coverage::of(run).is_partial {
            return None;
        }
        let Writes { gone: lost, stranded, .. } = Writes::among(run, account.operations().len(), &replicas);
        let finals = judge::finals(&replicas);
        let (mut acknowledged, mut stand) = (0_u64, stranded.len() as u64);
        for operation in account.operations() {
            if let Request::Write(value) | Request::Cas { new: value, .. } = &operation.request
                && let (Some((_, Outcome::Ok(_))), Some(held)) =
                    (&operation.returned, finals.0.get(&operation.key))
            {
                acknowledged += 1;
                stand += u64::from(held.contains(value));
            }
        }
        let superseded = acknowledged.saturating_sub(stand + lost.len() as u64);
        Some(Self { count: Count { stand, superseded, ..Count::of(&lost) }, lost })
    }

    /// Describes each lost write in a sentence.
    pub fn told(&self, account: &Account) -> Vec<String> {
        let told = |(row, fate): &(Row, WriteFate)| lost::sentence(account, &account.history, *row, *fate);
        self.lost.iter().map(told).collect()
    }
}
