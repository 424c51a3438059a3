//! Explains why a server cannot commit a sequence number (§4.2): whose votes are missing, and why.

use netsplit_sim::describe::Sentence;
use netsplit_sim::id::NodeId;
use netsplit_sim::sentence;

use super::Facts;
use crate::pbft::disk::Entry;
use crate::pbft::proposal::Proposal;
use crate::pbft::types::SequenceNumber;
use crate::quorum::ServerSet;

/// Returns whether a server has accepted a proposal for this sequence number but does not know it to be committed.
pub(super) fn is_open(facts: Facts<'_>, id: NodeId, number: SequenceNumber) -> bool {
    let Entry { accepted, committed, .. } = facts.world.disk(id).entry(number);
    accepted.is_some() && committed.is_none()
}

/// The first open sequence number.
pub(super) fn first_open(facts: Facts<'_>, id: NodeId) -> Option<SequenceNumber> {
    facts.world.disk(id).log.keys().copied().find(|number| is_open(facts, id, *number))
}

/// Explains which servers are missing from a server's next certificate for a sequence number.
pub(super) fn missing(facts: Facts<'_>, id: NodeId, number: SequenceNumber) -> Vec<Sentence> {
    let entry = facts.world.disk(id).entry(number);
    let Some(server) = facts.world.server(id) else { return vec![facts.past().outage(id)] };
    let Some(proposal) = entry.accepted.filter(|_| entry.committed.is_none()) else { return Vec::new() };
    let votes = server.votes.get(&proposal).copied().unwrap_or_default();
    let is_prepared = has_prepared(&entry, &proposal);
    let mut heard = if is_prepared { votes.commits } else { votes.prepares };
    heard.insert(id);
    if !is_prepared {
        heard.insert(proposal.view.primary(facts.world.topology().servers));
    }
    let mut told = vec![tally(facts, id, &proposal, heard, is_prepared)];
    let others: Vec<NodeId> = facts.servers().filter(|other| !heard.contains(*other)).collect();
    told.extend(facts.past().obstacles(id, &others));
    let reached = others.into_iter().filter(|other| facts.past().reaches(id, *other));
    told.extend(reached.map(|other| silence(facts, other, &proposal, is_prepared)));
    told
}

fn has_prepared(entry: &Entry, proposal: &Proposal) -> bool {
    entry.prepared.is_some_and(|certificate| certificate.proposal == *proposal)
}

/// `n2 has accepted a request as number 1 in view 0. For that it needs …`
fn tally(facts: Facts<'_>, id: NodeId, proposal: &Proposal, heard: ServerSet, is_prepared: bool) -> Sentence {
    let (number, view, quorum) = (proposal.number.0, proposal.view.0, facts.world.config().quorum());
    let heard: Vec<NodeId> = heard.iter().collect();
    let told = if is_prepared {
        sentence!(
            "{id} has prepared number {number} in view {view}. It is committed once {quorum} servers have \
             prepared it; so far {id} has counted {heard}.",
            id,
            number,
            view,
            quorum,
            heard
        )
    } else {
        sentence!(
            "{id} has accepted a request as number {number} in view {view}. It is prepared once {quorum} servers \
             have accepted it; so far {id} has counted {heard}.",
            id,
            number,
            view,
            quorum,
            heard
        )
    };
    told.of("§4.2")
}

/// Explains why no vote has arrived from a reachable server.
fn silence(facts: Facts<'_>, other: NodeId, proposal: &Proposal, is_prepared: bool) -> Sentence {
    let entry = facts.world.disk(other).entry(proposal.number);
    match entry.accepted {
        _ if facts.lies(other) => sentence!("{other} does not follow the protocol.", other),
        None => sentence!("{other} has not accepted a request with this number in its view.", other),
        Some(accepted) if accepted != *proposal => {
            sentence!("{other} has accepted a different request with this number.", other)
        }
        Some(_) if is_prepared && !has_prepared(&entry, proposal) => {
            sentence!("{other} has accepted it but has not prepared it yet.", other)
        }
        Some(_) => sentence!("{other} has done so, but its message has not arrived.", other),
    }
}
