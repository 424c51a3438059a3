//! Which write lives on in which: the replacements of a run, without those that have destroyed a write.

use std::collections::BTreeSet;

use netsplit_checkers::history::Row;
use netsplit_sim::copies::{Precedence, Replacement};
use netsplit_sim::history::{Moment, OpRow, Outcome};
use netsplit_sim::run::Run;

/// How a write has given way to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GaveWay {
    /// The other has built on it.
    Overwritten,
    /// The other was stored, and would prevail, by the time that this one was acknowledged. So the two overlap, and
    /// their clients cannot tell this from an overwrite.
    Outranked,
    /// The other was acknowledged without regard to it, and has replaced it afterwards.
    InConflict,
    /// The other had ended before this one began, or comes from a leader that lacked it.
    Destroyed,
}

/// The replacements of each write.
pub(super) struct Succession<'run> {
    run: &'run dyn Run,
    rows: &'run [OpRow],
    replacements: &'run [Replacement],
    precedence: Precedence,
    /// For each row, the position of its latest replacement.
    latest: Vec<Option<u32>>,
    /// For each replacement, the position of the one before it that has the same row.
    earlier: Vec<Option<u32>>,
    /// For each row, whether it repeats the value of an unacknowledged write, which may take effect at any time.
    is_retry: Vec<bool>,
}

impl<'run> Succession<'run> {
    /// That up to the cursor. `rows` is the whole history up to there.
    pub(super) fn of(run: &'run dyn Run, rows: &'run [OpRow], precedence: Precedence) -> Self {
        let replacements = run.state_facts().replacements();
        let mut succession = Self {
            run,
            rows,
            replacements,
            precedence,
            latest: vec![None; rows.len()],
            earlier: Vec::with_capacity(replacements.len()),
            is_retry: vec![false; rows.len()],
        };
        for (position, &Replacement { moment, old, new }) in (0..).zip(replacements) {
            let [old, new] = [old, new].map(|row| row as Row);
            succession.earlier.push(succession.latest[old].replace(position));
            if moment == rows[new].invoked {
                succession.is_retry[new] = succession.completion(old).is_none();
            }
        }
        succession
    }

    /// When a write was acknowledged, if it has been.
    pub(super) fn acknowledgement(&self, write: Row) -> Option<Moment> {
        match &self.rows[write].returned {
            Some((moment, Outcome::Ok(_))) if moment.step <= self.run.step() => Some(*moment),
            _ => None,
        }
    }

    /// From when the value of a write cannot newly take effect.
    fn completion(&self, write: Row) -> Option<Moment> {
        self.acknowledgement(write).filter(|_| !self.is_retry[write])
    }

    /// The writes that have taken the place of one, the latest first.
    pub(super) fn successors(&self, write: Row) -> impl Iterator<Item = (Row, GaveWay)> + Clone {
        let positions =
            std::iter::successors(self.latest[write], |position| self.earlier[*position as usize]);
        let replacements = positions.map(|position| self.replacements[position as usize]);
        replacements.map(|replacement| (replacement.new as Row, self.classify(replacement)))
    }

    fn classify(&self, Replacement { moment, old, new }: Replacement) -> GaveWay {
        let [old, new] = [old, new].map(|row| row as Row);
        let completed = self.completion(new);
        let acknowledged = self.acknowledgement(old);
        if completed.is_some_and(|end| end.time < self.rows[old].invoked.time) {
            return GaveWay::Destroyed;
        }
        if acknowledged == Some(moment) {
            return GaveWay::Outranked;
        }
        if completed.is_none_or(|end| moment.time <= end.time) {
            return GaveWay::Overwritten;
        }
        match self.precedence {
            Precedence::Leader => GaveWay::Destroyed,
            _ if self.was_known_to(old, new) => GaveWay::Overwritten,
            Precedence::Versions if acknowledged.is_some() => GaveWay::Overwritten,
            Precedence::Versions | Precedence::Timestamps => GaveWay::InConflict,
        }
    }

    /// Whether the client of the write `new` had written or read the value of `old`.
    fn was_known_to(&self, old: Row, new: Row) -> bool {
        let (written, OpRow { client, invoked, .. }) = (self.rows[old].operation, &self.rows[new]);
        // Neither the users of a load nor the nameless clients of a sequence are one person.
        let is_named = self.run.names().is_none_or(|names| usize::from(client.index()) < names.clients.len());
        let has_seen = |row: &OpRow| {
            row.client == *client
                && row.operation.key == written.key
                && match row.returned_by(invoked.step) {
                    Some((_, Outcome::Ok(value))) if row.operation.is_read() => value == written.value,
                    _ => row.operation.overwrites() && row.operation.value == written.value,
                }
        };
        is_named
            && self.run.extension().users(*client).is_none()
            && self.rows.get(old..new).is_some_and(|between| between.iter().any(has_seen))
    }

    /// The winner of a conflict with this write, unless some write has overwritten it.
    pub(super) fn winner_over(&self, write: Row) -> Option<Row> {
        let with = |wanted| self.successors(write).filter(move |(_, how)| *how == wanted);
        let (winner, _) = with(GaveWay::InConflict).last()?;
        with(GaveWay::Overwritten).next().is_none().then_some(winner)
    }

    /// A write, and those in which it lives on, directly or by way of others. It does not go on from a write for which
    /// `ends` holds.
    pub(super) fn heirs(&self, write: Row, ends: &dyn Fn(Row) -> bool) -> BTreeSet<Row> {
        let mut heirs = BTreeSet::new();
        let mut pending = vec![write];
        while let Some(row) = pending.pop() {
            if heirs.insert(row) && !ends(row) {
                let successors = self.successors(row).filter(|(_, how)| *how != GaveWay::Destroyed);
                pending.extend(successors.map(|(successor, _)| successor));
            }
        }
        heirs
    }
}
