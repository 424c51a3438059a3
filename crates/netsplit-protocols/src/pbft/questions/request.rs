//! What happened to a client's request (§4.1).

use netsplit_sim::describe::Sentence;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::sentence;

use super::{Facts, certificate, primary};
use crate::pbft::proposal::Request;
use crate::pbft::types::{SequenceNumber, Timestamp};

/// Explains why a request has no response or was rejected, or what is known about it.
pub(super) fn became(facts: Facts<'_>, row: u32) -> Vec<Sentence> {
    let Some(asked) = facts.run.history().get(row as usize) else { return Vec::new() };
    let told = match asked.returned_by(facts.run.step()) {
        None => vec![waits(facts, asked), replies(facts, asked.client)],
        Some((moment, Outcome::Ok(_) | Outcome::Many(_))) => {
            return vec![sentence!("It was answered at {moment}.", moment).of("§4.1")];
        }
        Some((moment, Outcome::Fail)) => {
            let told = sentence!(
                "It was applied, but the value was not the expected one, so nothing changed. {client} got the \
                 reply at {moment}.",
                client = asked.client,
                moment
            );
            return vec![told.of("§4.2")];
        }
        Some((moment, Outcome::Info)) => {
            let told = sentence!(
                "{client} timed out at {moment} without learning the outcome of the request. It may have taken \
                 effect, or may still do so.",
                client = asked.client,
                moment
            );
            vec![told.of("§4.1")]
        }
    };
    // A client numbers its requests in the order in which it issues them.
    let earlier = facts.run.history()[..=row as usize].iter().filter(|other| other.client == asked.client);
    let timestamp = Timestamp(earlier.count() as u32);
    let request = Request { client: asked.client, timestamp, operation: asked.operation };
    told.into_iter().chain(whereabouts(facts, &request)).collect()
}

fn waits(facts: Facts<'_>, asked: &OpRow) -> Sentence {
    let (client, at, waits) = (asked.client, asked.invoked, facts.run.now().since(asked.invoked.time));
    sentence!("{client} sent the request at {at} and has waited {waits}.", client, at, waits).of("§4.1")
}

/// Describes how many servers have replied.
fn replies(facts: Facts<'_>, client: NodeId) -> Sentence {
    let replied: Vec<NodeId> = facts.world.client(client).replies.keys().copied().collect();
    let needed = facts.world.config().equal_replies();
    let told = if replied.is_empty() {
        sentence!("It needs {needed} matching replies and has none.", needed)
    } else {
        sentence!("It needs {needed} matching replies and has replies from {replied}.", needed, replied)
    };
    told.of("§4.1")
}

/// Describes the request's progress on the servers.
fn whereabouts(facts: Facts<'_>, request: &Request) -> Vec<Sentence> {
    let honest = || facts.servers().filter(|id| !facts.lies(*id));
    let server = |id: &NodeId| facts.world.server(*id);
    let executed: Vec<NodeId> =
        honest().filter(|id| server(id).is_some_and(|server| server.state.has_executed(request))).collect();
    if !executed.is_empty() {
        return vec![sentence!("It was executed by {executed}.", executed).of("§4.2")];
    }
    if let Some((id, number)) = honest().find_map(|id| Some((id, number_of(facts, id, request)?))) {
        return certificate::missing(facts, id, number);
    }
    let knows = |id: &NodeId| server(id).is_some_and(|server| server.waiting.contains(request));
    let known: Vec<NodeId> = honest().filter(knows).collect();
    if known.is_empty() {
        return vec![sentence!("No running honest server knows about it.").of("§4.1")];
    }
    let told = sentence!("It has reached {known} but has no sequence number yet.", known).of("§4.2");
    std::iter::once(told).chain(primary::stays(facts)).collect()
}

/// The sequence number with which a running server has accepted the request.
fn number_of(facts: Facts<'_>, id: NodeId, request: &Request) -> Option<SequenceNumber> {
    facts.world.server(id)?;
    let is_it = |number: &SequenceNumber| {
        let accepted = facts.world.disk(id).entry(*number).accepted;
        accepted.is_some_and(|proposal| proposal.request == Some(*request))
    };
    facts.world.disk(id).log.keys().copied().find(is_it)
}
