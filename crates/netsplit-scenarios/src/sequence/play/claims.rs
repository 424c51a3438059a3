//! Checks what a line expects.

use netsplit_checkers::history::Row;
use netsplit_sim::history::{OpRow, Operation, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::{Attempt, Failure, Player, not_played};
use crate::assessment::{Loss, WriteFate, fates};
use crate::sequence::LineStatus;
use crate::sequence::line::{Nodes, Written};

/// The result of an expectation, given a sentence that says what is so.
pub(super) fn met(holds: bool, found: String) -> Attempt {
    if holds { Ok(()) } else { Err(Failure(LineStatus::NotMet, found)) }
}

impl Player<'_> {
    /// `expect S1 leads`.
    pub(in crate::sequence) fn expect_leading(&self, server: NodeId, is_true: bool) -> Attempt {
        let believes = |id: &NodeId| {
            self.run.status(*id) != Status::Crashed && self.run.facts().is_leader(self.role(*id))
        };
        let leaders = self.servers().filter(believes).collect();
        met(believes(&server) == is_true, say!("Leading: {servers}.", servers = self.list(&leaders)))
    }

    /// `expect S2 has A B`.
    pub(in crate::sequence) fn expect_contents(&self, server: NodeId, expected: &[Written]) -> Attempt {
        let log = self.logged_writes(server);
        let is_ordered = log.is_some();
        let found = log.map_or_else(|| self.contents(server), Ok)?;
        let holds = if is_ordered {
            expected.len() == found.len() && expected.iter().zip(&found).all(|(it, found)| it.is_of(found))
        } else {
            is_same_set(expected, &found)
        };
        met(holds, say!("{name} has {contents}.", name = self.name(server), contents = self.listed(&found)))
    }

    /// `expect A is lost`.
    pub(in crate::sequence) fn expect_loss(&self, values: &[Written], is_true: bool) -> Attempt {
        let is_meant = |write: &Operation| values.iter().any(|value| value.is_of(write));
        let write = |row: Row| self.run.history()[row].operation;
        let fates = fates(&*self.run, &|row| is_meant(&row.operation));
        // Of several writes of one value, the loss of any acknowledged one counts, as it does in the verdict.
        let has_lost_twin = |row: Row| {
            fates.iter().any(|(other, fate)| {
                fate.is_gone()
                    && write(*other).value == write(row).value
                    && returned(&self.run.history()[*other]).is_some()
            })
        };
        let survivor = fates.iter().find(|(row, fate)| !fate.is_gone() && !has_lost_twin(*row));
        let mut holders = Nodes::new();
        for server in self.servers() {
            let has_it = self.contents(server)?.iter().any(is_meant);
            holders.extend((has_it && survivor.is_some()).then_some(server));
        }
        let holders = self.list(&holders);
        let found = match survivor.or(fates.iter().rfind(|(_, fate)| fate.is_gone())).map(|(_, fate)| *fate) {
            Some(WriteFate::Overwritten(by)) if write(by).is_delete() => {
                say!("It is deleted, and not lost.").to_owned()
            }
            Some(WriteFate::Overwritten(by)) => {
                say!("It is overwritten by {value}, and not lost.", value = self.content(&write(by)))
            }
            Some(WriteFate::Stranded) => say!("A server that is down can still bring it back.").to_owned(),
            Some(WriteFate::LostConflict(to)) => {
                say!("It has lost a conflict with {value}.", value = self.content(&write(to)))
            }
            Some(WriteFate::Lost(Loss::Abandoned)) => {
                say!("A leader has gone on without it, and only crashed servers have it.").to_owned()
            }
            _ => say!("Servers that have it: {servers}.", servers = holders),
        };
        met(survivor.is_none() == is_true, found)
    }

    /// `expect A is committed`.
    pub(in crate::sequence) fn expect_committed(&self, values: &[Written], is_true: bool) -> Attempt {
        let holds =
            values.iter().all(|it| self.past.committed.iter().any(|commit| it.is_of(&commit.operation)));
        met(holds == is_true, say!("It is {holds, select, true {committed} other {not committed}}.", holds))
    }

    /// `expect entry 7 is committed`.
    pub(in crate::sequence) fn expect_committed_entry(&self, index: u16, is_true: bool) -> Attempt {
        let last = self.past.committed_entries.iter().map(|entry| entry.index).max().unwrap_or(0);
        let found = say!(
            "{last, plural, =0 {No entry is committed} other {The last committed entry is number #}}.",
            last
        );
        met((last >= index.into()) == is_true, found)
    }

    /// `expect S2 knows A is committed`.
    pub(in crate::sequence) fn expect_known_commit(
        &self,
        server: NodeId,
        values: &[Written],
        is_true: bool,
    ) -> Attempt {
        let settled = self.settled(server);
        let log = self.operations_from(server, 1).into_iter();
        let known =
            Vec::from_iter(log.filter(|(index, it)| *index <= settled && !it.is_read()).map(|(_, it)| it));
        let holds = values.iter().all(|value| known.iter().any(|write| value.is_of(write)));
        let found = say!(
            "{name} counts {values} as committed.",
            name = self.name(server),
            values = self.listed(&known)
        );
        met(holds == is_true, found)
    }

    /// `expect the read returns A`.
    pub(in crate::sequence) fn expect_read_result(&self, expected: &[Written]) -> Attempt {
        let (values, answer) = self.last_answer(true);
        met(values.is_some_and(|found| is_same_set(expected, &found)), answer)
    }

    /// `expect the write is answered`.
    pub(in crate::sequence) fn expect_answer(&self, is_read: bool, is_true: bool) -> Attempt {
        let (values, answer) = self.last_answer(is_read);
        met(values.is_some() == is_true, answer)
    }

    /// `expect election-safety is violated`.
    pub(in crate::sequence) fn expect_violation(&mut self, property: u16, is_true: bool) -> Attempt {
        if self.plan.code.is_some() && self.run.facts().is_liveness(property) {
            return not_played(say!("A sequence does not check what must happen eventually.").to_owned());
        }
        let holds = self.run.violations().iter().any(|(_, it)| it.property == property);
        if let CheckStatus::NotChecked(reason) = self.run.check_status(property) {
            self.warnings.push(reason);
        }
        met(holds == is_true, say!("It is {holds, select, true {violated} other {not violated}}.", holds))
    }

    /// What the last read, or write, has returned if it has succeeded, and how it stands in words.
    fn last_answer(&self, is_read: bool) -> (Option<Vec<Operation>>, String) {
        let row = self.run.history().iter().rfind(|row| row.operation.is_read() == is_read);
        (row.and_then(returned), row.map(|row| self.answer(row)).unwrap_or_default())
    }
}

/// The values that a successful request has returned, as writes.
pub(super) fn returned(row: &OpRow) -> Option<Vec<Operation>> {
    let values = match &row.returned.as_ref()?.1 {
        Outcome::Ok(Value::Absent) => &[][..],
        Outcome::Ok(Value::Number(value)) => std::slice::from_ref(value),
        Outcome::Many(values) => values,
        Outcome::Fail | Outcome::Info => return None,
    };
    Some(values.iter().map(|value| Operation::write(row.operation.key, *value)).collect())
}

fn is_same_set(expected: &[Written], found: &[Operation]) -> bool {
    expected.iter().all(|it| found.iter().any(|found| it.is_of(found)))
        && found.iter().all(|found| expected.iter().any(|it| it.is_of(found)))
}
