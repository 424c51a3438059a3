//! Typed logs as the first line of a plan, and their assumptions.

use netsplit_words::say;

use super::Reader;
use super::table::Table;
use super::words::{Read, Words};
use crate::registry::log_tables::{Leader, Reach, reach, reach_with};
use crate::sequence::line::{Action, Line, TypedLogs};
use crate::sequence::{Mistake, moves};

/// A table, and the lines that lead to it if there are any.
pub(super) struct Solved<'a> {
    table: &'a Table,
    leader: Option<Leader>,
    reach: Reach,
    lines: Vec<String>,
}

impl<'a> Solved<'a> {
    pub(super) fn of(table: &'a Table) -> Self {
        let with_leader = table.leader.map(|(server, term)| reach_with(&table.logs, server, term));
        let (leader, reach) =
            with_leader.map_or_else(|| (None, reach(&table.logs)), |(leader, reach)| (Some(leader), reach));
        let lines = if let Reach::By(found) = &reach {
            moves::history(found, &table.names, leader)
        } else {
            Vec::new()
        };
        Self { table, leader, reach, lines }
    }

    pub(super) fn words(&self) -> impl Iterator<Item = Words<'_>> {
        self.lines.iter().map(|line| Words::new(self.table.first_line, line))
    }
}

impl Reader {
    pub(super) fn begin_with(&mut self, solved: &Solved<'_>) -> Read<()> {
        let Solved { table, leader, reach, .. } = solved;
        let number = table.first_line;
        self.against_plain_logs().map_or(Ok(()), |problem| Err(Mistake::new(number, problem)))?;
        let lines = solved.words().map(|words| self.line(&words)).collect::<Read<_>>()?;
        let typed = TypedLogs {
            rows: table.rows.clone(),
            leader: *leader,
            logs: table.logs.clone(),
            doubtful_row: table.doubtful_row(),
            doubtful_heading: table.doubtful_heading.clone(),
            reach: reach.clone(),
            lines,
        };
        self.lines.push(Line {
            task: None,
            number,
            end: table.last_line,
            text: table.text(),
            caption: None,
            is_denied: false,
            action: Action::Logs(typed),
        });
        Ok(())
    }

    /// Why answers about logs would not hold after the lines so far, if they would not.
    pub(super) fn against_plain_logs(&self) -> Option<String> {
        let earlier = self.lines.iter().find(|line| line.changes_members_or_disks()).map(|line| {
            say!(
                "this question assumes fixed members that keep their disks; ask it above line {line}",
                line = line.number
            )
        });
        self.unmet_assumption.clone().or(earlier)
    }
}
