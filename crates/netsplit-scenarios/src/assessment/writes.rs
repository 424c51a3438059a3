//! What has become of a write. Nothing else decides whether one is lost.
//!
//! A write *lives on* while some server has it, or has a write that has overwritten it, directly or by way of others.
//! To overwrite a write is to take its place on a server, so a later write does not undo a loss. `succession.rs` says
//! which replacements count as that. A write that does not live on has met one of two ends:
//!
//! - It has *lost a conflict* if a write that was acknowledged without regard to it has replaced it afterwards. A store
//!   that decides by timestamps does that by design.
//! - Otherwise it is *lost*: its copies went with a disk, were discarded after a failover, or gave way to an older write.
//!
//! A copy on a crashed server counts, until a leader has gone on without that server. A copy in a message does not.

use std::collections::BTreeSet;

use netsplit_checkers::history::Row;
use netsplit_checkers::measures::Stale;
use netsplit_sim::history::OpRow;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::Coverage;
use super::holdings::{Holding, Holdings};
use super::succession::{GaveWay, Succession};
use crate::registry::judge;

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFate {
    /// A running server has it.
    Held,
    /// It lives on in this write, which a running server has.
    Overwritten(Row),
    /// It lives on only on the disk of a crashed server.
    Stranded,
    /// It has lost a conflict with this write, or the write that overwrote it has.
    LostConflict(Row),
    /// It is lost, or the write that overwrote it is.
    Lost(Loss),
}

/// What is left where a write is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// A copy on a crashed server, without which a leader has gone on.
    Abandoned,
    /// This write, which has replaced it without building on it.
    ReplacedBy(Row),
    /// Nothing that has to do with it.
    Vanished,
}

impl WriteFate {
    /// Whether the write is lost or has lost a conflict.
    pub const fn is_gone(self) -> bool {
        matches!(self, Self::Lost(_) | Self::LostConflict(_))
    }
}

/// The acknowledged writes that do not live on at a running server. Of several that have overwritten each other in turn,
/// it has only the last, since the clients had given up the others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Writes {
    /// Those writes, by their rows in the history and in that order.
    pub missing: Vec<(Row, WriteFate)>,
    /// Whether the run has evicted operations, so that nothing is known.
    is_unknown: bool,
}

/// Why it is open whether a write is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The run has evicted operations.
    HistoryTooLong,
    /// A write is only on the disk of a crashed server.
    Stranded,
}

impl Writes {
    /// Those at the cursor. There are none if the protocol's copies cannot be followed.
    pub fn of(run: &dyn Run) -> Self {
        let Some(precedence) = run.facts().precedence() else { return Self::default() };
        let Coverage { rows, is_partial, .. } = Coverage::of(run);
        if is_partial {
            return Self { missing: Vec::new(), is_unknown: true };
        }
        let succession = Succession::of(run, rows, precedence);
        let is_acknowledged = |row: Row| succession.acknowledgement(row).is_some();
        let is_last = |&write: &Row| {
            let takes_over = |heir: Row| heir > write && is_acknowledged(heir);
            // Nearly every write ends here, which is much cheaper than what follows.
            !succession.successors(write).any(|(heir, how)| how == GaveWay::Overwritten && takes_over(heir))
                && (succession.winner_over(write).is_some()
                    || !succession.heirs(write, &takes_over).into_iter().any(takes_over))
        };
        let acknowledged =
            (0..rows.len()).filter(|row| rows[*row].operation.overwrites() && is_acknowledged(*row));
        let mut missing = assess(run, rows, &succession, &Vec::from_iter(acknowledged.filter(is_last)));
        missing.retain(|(_, fate)| fate.is_gone() || *fate == WriteFate::Stranded);
        Self { missing, is_unknown: false }
    }

    /// The lost ones.
    pub fn lost(&self) -> impl Iterator<Item = (Row, WriteFate)> {
        self.missing.iter().copied().filter(|(_, fate)| matches!(fate, WriteFate::Lost(_)))
    }

    /// Those that are lost or have lost a conflict.
    pub fn gone(&self) -> impl Iterator<Item = (Row, WriteFate)> {
        self.missing.iter().copied().filter(|(_, fate)| fate.is_gone())
    }

    /// Why a write that is not [lost](Self::lost) may be so all the same.
    pub fn doubt(&self) -> Option<Doubt> {
        let is_stranded = self.missing.iter().any(|(_, fate)| *fate == WriteFate::Stranded);
        self.is_unknown.then_some(Doubt::HistoryTooLong).or(is_stranded.then_some(Doubt::Stranded))
    }

    /// Whether one is lost unless a crashed server returns.
    pub fn is_any_missing(&self) -> bool {
        self.doubt() == Some(Doubt::Stranded) || self.lost().next().is_some()
    }
}

/// What has become of the writes that `is_meant` chooses, whether or not they were acknowledged. There are none if the
/// protocol's copies cannot be followed, or if the run has evicted operations.
pub fn fates(run: &dyn Run, is_meant: &dyn Fn(&OpRow) -> bool) -> Vec<(Row, WriteFate)> {
    let Coverage { rows, is_partial, .. } = Coverage::of(run);
    let Some(precedence) = run.facts().precedence().filter(|_| !is_partial) else { return Vec::new() };
    let writes = (0..rows.len()).filter(|row| rows[*row].operation.overwrites() && is_meant(&rows[*row]));
    assess(run, rows, &Succession::of(run, rows, precedence), &Vec::from_iter(writes))
}

/// Whether a write is lost for good. Where copies cannot be followed, as in most scripts, the only proof is a stale read
/// that began after the system should have `recovered`.
pub fn is_any_lost(run: &dyn Run, recovered: SimTime) -> bool {
    if run.facts().precedence().is_some() {
        return Writes::of(run).lost().next().is_some();
    }
    let reads = judge::history(run, run.step()).map(|history| Stale::reads(&history)).unwrap_or_default();
    reads.iter().any(|stale| stale.versions > 0 && run.history()[stale.read].invoked.time >= recovered)
}

fn assess(
    run: &dyn Run,
    rows: &[OpRow],
    succession: &Succession<'_>,
    writes: &[Row],
) -> Vec<(Row, WriteFate)> {
    let heirs_of = |write: &Row| succession.heirs(*write, &|heir| succession.winner_over(heir).is_some());
    let heirs = Vec::from_iter(writes.iter().map(heirs_of));
    let holdings = Holdings::of(run, &mut heirs.iter().flatten().map(|heir| rows[*heir].operation));
    let fate = |write: Row, heirs: &BTreeSet<Row>| {
        let holding = |row: Row| holdings.get(&rows[row].operation);
        let best =
            heirs.iter().map(|heir| (holding(*heir), *heir)).max().unwrap_or((Holding::Nowhere, write));
        let winner = heirs.iter().find_map(|heir| succession.winner_over(*heir));
        let destroyer = || succession.successors(write).find(|(_, how)| *how == GaveWay::Destroyed);
        match (best, winner) {
            _ if holding(write) == Holding::Running => WriteFate::Held,
            ((Holding::Running, heir), _) => WriteFate::Overwritten(heir),
            // A server that returns could only lose the same conflict again.
            (_, Some(winner)) => WriteFate::LostConflict(winner),
            ((Holding::Down, _), None) => WriteFate::Stranded,
            ((Holding::Abandoned, _), None) => WriteFate::Lost(Loss::Abandoned),
            ((Holding::Nowhere, _), None) => {
                WriteFate::Lost(destroyer().map_or(Loss::Vanished, |(other, _)| Loss::ReplacedBy(other)))
            }
        }
    };
    writes.iter().zip(&heirs).map(|(write, heirs)| (*write, fate(*write, heirs))).collect()
}
