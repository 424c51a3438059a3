//! The log of a run: events, notes, sent messages, marks, violations and history. It is stored outside the
//! world, grows only at the furthest point reached, and does not depend on the cursor, except that the budget
//! determines which pages of events are retained.

mod page;
mod pages;
mod replacements;
mod tail;

use std::rc::Rc;

use crate::copies::{GivenUp, Precedence, Replacement, StoredCopy, rivals};
use crate::describe::{About, Mark, Violation};
use crate::event::{Event, EventKind, HistoryChange, Sent, StepReport};
use crate::history::{Deferred, Moment, OpRow, Outcome};
use crate::id::{NodeId, Step, Topology};
use crate::intervention::Scheduled;
use crate::note::Note;
use crate::run::{Applied, Marked, Memory};
use crate::time::SimTime;

use page::Page;
use pages::Pages;
use replacements::Replacements;
use tail::Tail;

/// Maximum number of operations retained; the limit for marks is twice this. The oldest are evicted first.
const MOST_ROWS: usize = 131_072;
/// The number of operations from the start of the run that are kept even then, so that a part can be judged.
const EARLY_ROWS: usize = 20_000;

/// The log of a run. Branches share the parts that grow continuously until one of them appends.
#[derive(Clone, Debug)]
pub(super) struct Log {
    pages: Pages,
    known: Moment,
    marks: Tail<Marked>,
    /// The outcome of each intervention, by its index in the fault schedule.
    outcomes: Vec<Applied>,
    /// For each server, the moments at which its role changed, starting at boot.
    roles: Vec<Vec<(Moment, u16)>>,
    sent_by_kind: Vec<u32>,
    violations: Vec<(Moment, Violation)>,
    history: Tail<OpRow>,
    /// The first operations and the invocation of the last of them, once `history` has evicted any.
    early: Option<(Moment, Rc<[OpRow]>)>,
    deferred: Tail<Deferred>,
    replacements: Replacements,
}

impl Log {
    /// Creates a log that contains only the boot.
    pub(super) fn new(
        about: &About,
        topology: Topology,
        boot: &StepReport,
        budget: usize,
        until: SimTime,
    ) -> Self {
        let mut log = Self {
            pages: Pages::new(boot, budget),
            known: Moment::default(),
            marks: Tail::new(2 * MOST_ROWS, until),
            outcomes: Vec::new(),
            roles: vec![Vec::new(); usize::from(topology.servers)],
            sent_by_kind: vec![0; about.messages.len()],
            violations: Vec::new(),
            history: Tail::new(MOST_ROWS, until),
            early: None,
            deferred: Tail::new(MOST_ROWS, until),
            replacements: Replacements::default(),
        };
        log.record_rows(about, boot, Moment::default());
        log
    }

    /// Records a step. Returns whether it is new rather than a replay of a known step.
    pub(super) fn record(
        &mut self,
        about: &About,
        script: &[Scheduled],
        report: &StepReport,
        found: &[Violation],
    ) -> bool {
        let Some(event) = report.event else { return false };
        if event.step <= self.known.step {
            self.pages.push_again(event.step, report);
            return false;
        }
        let moment = Moment { step: event.step, time: event.time };
        self.known = moment;
        self.pages.push(report);
        let node = event.kind.node();
        if let EventKind::Intervene { index, refused } = event.kind {
            self.outcomes.push(Applied { moment, refused });
            if refused.is_none() && script[index as usize].what.condition().is_none() {
                self.marks.push(Marked { moment, mark: Mark::Fault, node }, moment.time);
            }
        }
        self.record_rows(about, report, moment);
        self.record_violations(moment, node, found);
        true
    }

    pub(super) fn record_violations(&mut self, moment: Moment, node: Option<NodeId>, found: &[Violation]) {
        for &violation in found {
            self.marks.push(Marked { moment, mark: Mark::Violation, node }, moment.time);
            self.violations.push((moment, violation));
        }
    }

    #[inline(always)]
    fn record_rows(&mut self, about: &About, report: &StepReport, moment: Moment) {
        for sent in &report.sent {
            self.sent_by_kind[usize::from(sent.kind)] += 1;
        }
        let node = report.event.and_then(|event| event.kind.node());
        for note in &report.notes {
            if let Some(mark) = about.rules[usize::from(note.rule)].mark {
                self.marks.push(Marked { moment, mark, node }, moment.time);
            }
        }
        for change in &report.history {
            self.record_operation(change.clone(), moment, node);
        }
    }

    fn record_operation(&mut self, change: HistoryChange, moment: Moment, node: Option<NodeId>) {
        match change {
            HistoryChange::Invoked { row, process, client, operation } => {
                if self.history.rows.is_empty() {
                    self.history.forgotten = u64::from(row);
                }
                if self.history.forgotten == 0 && self.history.rows.len() == MOST_ROWS {
                    let early = &self.history.rows[..EARLY_ROWS];
                    self.early = early.last().map(|last| (last.invoked, early.into()));
                }
                let invoked = moment;
                let row = OpRow { process, client, operation, invoked, received: None, returned: None };
                self.history.push(row, moment.time);
            }
            HistoryChange::Deferred(deferred) => self.deferred.push(deferred, moment.time),
            HistoryChange::Received { row, sent } => {
                let Some(row) = self.operation_mut(row) else { return };
                if row.received.is_none() && sent >= row.invoked.step {
                    row.received = Some(moment);
                }
            }
            HistoryChange::Returned { row, outcome } => {
                self.marks.push(Marked { moment, mark: Mark::Client, node }, moment.time);
                if let Some(row) = self.operation_mut(row) {
                    row.returned = Some((moment, outcome));
                }
            }
        }
    }

    /// Looks up an operation by its number, unless it was evicted.
    fn operation_mut(&mut self, row: u32) -> Option<&mut OpRow> {
        let kept = u64::from(row).checked_sub(self.history.forgotten)?;
        Rc::make_mut(&mut self.history.rows).get_mut(kept as usize)
    }

    /// Records which writes have given way in the latest step. `copies` lists those of a key on all servers.
    pub(super) fn record_replacements(
        &mut self,
        report: &StepReport,
        precedence: Precedence,
        copies: &dyn Fn(u32) -> Vec<StoredCopy>,
    ) {
        // A history that has evicted rows is not checked beyond its early part.
        if self.history.forgotten > 0 {
            return;
        }
        let moment = self.known;
        let add_rivals = |replacements: &mut Replacements, key, old| {
            rivals(old, &copies(key)).for_each(|new| replacements.add_rival(moment, key, [old, new]));
        };
        for &GivenUp { key, old, new } in &report.given_up {
            match new {
                Some(new) => self.replacements.add_at_server(moment, key, [old, new]),
                None => add_rivals(&mut self.replacements, key, old),
            }
        }
        for change in &report.history {
            match change {
                HistoryChange::Invoked { row, operation, .. } if operation.overwrites() => {
                    self.replacements.add_write(moment, *row, *operation);
                }
                // A leader has stored whatever it acknowledges.
                HistoryChange::Returned { row, outcome: Outcome::Ok(_) }
                    if precedence != Precedence::Leader =>
                {
                    let operation = self.history.rows[*row as usize].operation;
                    if operation.overwrites() {
                        add_rivals(&mut self.replacements, operation.key, operation.value);
                    }
                }
                _ => {}
            }
        }
    }

    /// Records a server's current role.
    pub(super) fn record_role(&mut self, id: NodeId, role: u16) {
        let roles = &mut self.roles[usize::from(id.index())];
        if roles.last().is_none_or(|(_, last)| *last != role) {
            roles.push((self.known, role));
        }
    }

    /// Discards everything after `known`. `sent_by_kind` holds the message counts up to that moment.
    pub(super) fn truncate(&mut self, known: Moment, sent_by_kind: Vec<u32>) {
        if known.step >= self.known.step {
            return;
        }
        self.known = known;
        self.sent_by_kind = sent_by_kind;
        self.pages.truncate(known.step);
        self.marks.retain(|marked| marked.moment.step <= known.step);
        self.outcomes.retain(|applied| applied.moment.step <= known.step);
        for roles in &mut self.roles {
            roles.retain(|(moment, _)| moment.step <= known.step);
        }
        self.violations.retain(|(moment, _)| moment.step <= known.step);
        if let Some((complete, _)) = &mut self.early {
            *complete = known.min(*complete);
        }
        self.deferred.retain(|deferred| deferred.invoked <= known.step);
        self.history.retain(|row| row.invoked.step <= known.step);
        for row in Rc::make_mut(&mut self.history.rows) {
            row.received = row.received_by(known.step);
            row.returned = row.returned_by(known.step);
        }
        self.replacements.truncate(known.step, &self.history.rows);
    }

    /// Sets the memory budget for pages, in bytes.
    pub(super) fn set_budget(&mut self, budget: usize, cursor: Step) {
        self.pages.set_budget(budget, cursor);
    }

    /// Reports the log's memory usage.
    pub(super) fn report(&self, memory: &mut Memory) {
        memory.log_bytes = self.pages.bytes();
        memory.row_bytes = self.marks.bytes() + self.history.bytes() + self.deferred.bytes();
        memory.row_bytes += self.replacements.bytes();
        memory.row_bytes += self.early.as_ref().map_or(0, |(_, rows)| size_of_val(&**rows));
        memory.events_forgotten = self.known.step.0 - self.pages.len();
        memory.marks_forgotten = self.marks.forgotten;
        memory.operations_forgotten = self.history.forgotten;
    }

    /// The latest recorded step.
    pub(super) fn known(&self) -> Moment {
        self.known
    }

    pub(super) fn event(&self, step: Step) -> Option<&Event> {
        self.pages.page(step)?.event(step)
    }

    pub(super) fn pages(&self) -> Vec<&[Event]> {
        self.pages.events()
    }

    pub(super) fn outcome(&self, index: usize) -> Option<Applied> {
        self.outcomes.get(index).copied()
    }

    pub(super) fn roles(&self, id: NodeId) -> &[(Moment, u16)] {
        if id.is_client() { &[] } else { &self.roles[usize::from(id.index())] }
    }

    pub(super) fn sent_by_kind(&self) -> &[u32] {
        &self.sent_by_kind
    }

    pub(super) fn notes(&self, step: Step) -> &[Note] {
        self.pages.page(step).map_or(&[], |page| page.notes(step))
    }

    pub(super) fn sent(&self, step: Step) -> &[Sent] {
        self.pages.page(step).map_or(&[], |page| page.sent(step))
    }

    pub(super) fn changed(&self, step: Step) -> &[Sent] {
        self.pages.page(step).map_or(&[], |page: &Page| page.changed(step))
    }

    pub(super) fn marks(&self) -> &[Marked] {
        &self.marks.rows
    }

    pub(super) fn has_evicted_marks(&self) -> bool {
        self.marks.forgotten > 0
    }

    pub(super) fn violations_until(&self, step: Step) -> &[(Moment, Violation)] {
        until(&self.violations, |(moment, _)| moment.step <= step)
    }

    pub(super) fn deferred_until(&self, step: Step) -> &[Deferred] {
        until(&self.deferred.rows, |deferred| deferred.invoked <= step)
    }

    pub(super) fn replacements_until(&self, step: Step) -> &[Replacement] {
        until(&self.replacements.all, |replacement| replacement.moment.step <= step)
    }

    pub(super) fn early_history(&self) -> Option<(Moment, &[OpRow])> {
        let (complete, rows) = self.early.as_ref().filter(|_| self.history.forgotten > 0)?;
        Some((*complete, until(rows, |row| row.invoked.step <= complete.step)))
    }

    pub(super) fn history_until(&self, step: Step) -> &[OpRow] {
        until(&self.history.rows, |row| row.invoked.step <= step)
    }
}

fn until<T>(rows: &[T], known: impl Fn(&T) -> bool) -> &[T] {
    &rows[..rows.partition_point(known)]
}
