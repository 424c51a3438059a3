//! A server's state for each sequence number, as a row of cells.

use netsplit_sim::describe::state_facts::EntryKind;
use netsplit_sim::describe::{Images, LogCell, LogMark, LogPanel, Window};
use netsplit_sim::history::Operation;
use netsplit_words::say;

use super::shown_request;
use crate::kit::shown::{NO_OP_IN_A_CELL, entry_kind, operation_in_a_cell};
use crate::pbft::Pbft;
use crate::pbft::disk::{Disk, Entry};
use crate::pbft::proposal::{Certificate, Proposal};
use crate::pbft::server::Server;
use crate::pbft::types::SequenceNumber;

/// The sequence numbers after the stable checkpoint that fall within the window.
pub(super) fn panel(
    server: Option<&Server>,
    Images { live, durable }: Images<'_, Pbft>,
    window: Window,
) -> LogPanel {
    let cell = |number: u64| {
        let entry = live.entry(SequenceNumber(number));
        let (proposal, how) = latest(&entry)?;
        let request = proposal.request;
        Some(LogCell {
            index: number,
            label: request.map_or_else(
                || NO_OP_IN_A_CELL.to_owned(),
                |request| operation_in_a_cell(&request.operation),
            ),
            title: say!(
                "number {number}, view {view}, {how}: {request}",
                number,
                view = proposal.view,
                how,
                request = shown_request(request.as_ref())
            ),
            epoch: proposal.view.0,
            settled: entry.committed.is_some(),
            durable: durable.entry(SequenceNumber(number)) == entry,
        })
    };
    let stable = live.checkpoint.number().0;
    let last = live.log.keys().next_back().map_or(stable, |number| number.0);
    let executed = server.map_or(stable, |server| server.state.last_executed().0);
    let mark = |label: &str, index: u64| LogMark { label: label.to_owned(), index };
    LogPanel {
        entries: window.indices(last).filter_map(cell).collect(),
        last,
        settled: executed,
        marks: vec![mark(say!("stable"), stable), mark(say!("executed"), executed)],
    }
}

pub(in crate::pbft) fn kind_at(disk: &Disk, number: u64) -> Option<EntryKind> {
    let (proposal, _) = latest(&disk.entry(SequenceNumber(number)))?;
    entry_kind(proposal.request.as_ref().map(|request| &request.operation))
}

pub(in crate::pbft) fn operation_at(disk: &Disk, number: u64) -> Option<Operation> {
    let (proposal, _) = latest(&disk.entry(SequenceNumber(number)))?;
    Some(proposal.request?.operation)
}

/// A server's proposal for a sequence number, and the phase that it has reached.
fn latest(entry: &Entry) -> Option<(Proposal, &'static str)> {
    let proposal = |certificate: Certificate| certificate.proposal;
    let committed = entry.committed.map(|certificate| (proposal(certificate), say!("committed")));
    let prepared = entry
        .prepared
        .filter(|certificate| entry.accepted.is_none_or(|accepted| accepted == certificate.proposal));
    let prepared = prepared.map(|certificate| (proposal(certificate), say!("prepared")));
    committed.or(prepared).or(entry.accepted.map(|accepted| (accepted, say!("accepted"))))
}
