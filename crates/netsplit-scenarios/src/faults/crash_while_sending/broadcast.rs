//! A broadcast that a crash can still interrupt.

use std::collections::BTreeSet;

use netsplit_sim::event::Fate;
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::intervention::{BadIntervention, CrashKind, Intervention, Scheduled};
use netsplit_sim::run::Run;

use crate::document::run_record::Entry;

/// The messages that a server's last handler sent to several nodes.
///
/// No node can tell a message that is still in flight from one that has not left, and the server has done
/// nothing since. Dropping some of them now is therefore the same as a crash inside that handler.
pub(super) struct Broadcast {
    sender: NodeId,
    /// Never empty.
    in_flight: Vec<MessageId>,
    /// The number of recipients, including those that have received their message. At least two.
    recipients: usize,
}

impl Broadcast {
    /// The broadcast of this server at the cursor, if any of it is still in flight.
    pub(super) fn of(run: &dyn Run, sender: NodeId) -> Option<Self> {
        let recipients = recipients(run, sender)?;
        let handler = run.changed_at(sender);
        let mut flights = Vec::new();
        run.flights(&mut flights);
        let in_flight: Vec<MessageId> = flights
            .iter()
            .filter(|flight| flight.cause == handler && !matches!(flight.fate, Fate::Lost(_)))
            .map(|flight| flight.id)
            .filter(|id| id.link.from == sender && recipients.contains(&id.link.to))
            .collect();
        (!in_flight.is_empty()).then_some(Self { sender, in_flight, recipients: recipients.len() })
    }

    /// The recipients that are still waiting for a message, in order.
    pub(super) fn waiting(&self) -> Vec<NodeId> {
        let waiting: BTreeSet<NodeId> = self.in_flight.iter().map(|id| id.link.to).collect();
        waiting.into_iter().collect()
    }

    /// How many recipients can miss the broadcast while at least one gets it. At least one.
    pub(super) fn most_missed(&self) -> usize {
        self.waiting().len().min(self.recipients - 1)
    }

    /// The entries that crash the sender at the cursor, before its messages to `missed` have left.
    pub(super) fn interrupt(&self, run: &dyn Run, missed: &[NodeId]) -> Result<Vec<Entry>, BadIntervention> {
        // Only the kernel knows the rank of the cursor among the events of its instant.
        let mut crashed = run.fork();
        crashed.intervene(Intervention::Crash(self.sender, CrashKind::KeepWritten))?;
        let Some(crash) = crashed.fault_schedule()[..crashed.applied()].last() else { return Ok(Vec::new()) };
        let unsent = self.in_flight.iter().filter(|id| missed.contains(&id.link.to));
        let drops = unsent.map(|id| Scheduled { what: Intervention::Drop(*id), ..*crash });
        Ok([crash.clone()].into_iter().chain(drops).map(Entry::from).collect())
    }
}

/// The other nodes that the server's last handler sent to, if there are several. Messages that the network
/// lost at once do not count.
pub(super) fn recipients(run: &dyn Run, sender: NodeId) -> Option<BTreeSet<NodeId>> {
    let sent = run.sent(run.changed_at(sender)).iter().filter(|sent| sent.fate == Fate::Deliver);
    let links = sent.map(|sent| sent.id.link).filter(|link| link.from == sender && link.to != sender);
    let recipients: BTreeSet<NodeId> = links.map(|link| link.to).collect();
    (recipients.len() > 1).then_some(recipients)
}
