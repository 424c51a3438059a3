//! The verdict on a history of which only a part can be checked.

use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_checkers::words;
use netsplit_scenarios::assessment::Coverage;
use netsplit_words::say;

use super::Account;
use super::claims::{self, Standing};
use crate::finding::{Finding, Status};
use crate::format;

/// The verdict, which names the part that it covers unless that is the whole history. A violation in a part is
/// a violation in the whole.
pub fn finding(
    coverage: &Coverage<'_>,
    account: &Account,
    what: Consistency,
    standing: Standing<'_>,
) -> Finding {
    let whole = claims::finding(account, what, standing);
    if !coverage.is_partial || whole.status == Status::Failed {
        return whole;
    }
    let (count, time) = (format::grouped(coverage.rows.len() as u64), coverage.end.time);
    let title = match standing {
        Standing::Known(Verdict::Ok(_)) => say!(
            "No {noun} violation in the first {count} operations, up to {time}",
            noun = words::noun(what),
            count,
            time
        ),
        _ => {
            say!("{verdict} (the first {count} operations, up to {time})", verdict = whole.title, count, time)
        }
    };
    Finding { status: Status::NotChecked, title, ..whole }
}
