//! Clients accept only results that an honest server has produced (§4.1).

use std::collections::BTreeMap;

use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::world::World;

use super::Report;
use crate::pbft::Pbft;
use crate::pbft::about::property;
use crate::pbft::rules;
use crate::pbft::state_machine::Answer;
use crate::pbft::types::Timestamp;

/// For each client's last request, the result from the first honest server that executed it.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Answers(BTreeMap<NodeId, (Timestamp, Answer)>);

impl Answers {
    /// Records the results that an honest server has produced.
    pub(super) fn learn(&mut self, world: &World<Pbft>, id: NodeId) {
        for (client, answer) in world.server(id).into_iter().flat_map(|server| server.state.answers()) {
            let known = self.0.entry(client).or_insert(answer);
            if known.0 < answer.0 {
                *known = answer;
            }
        }
    }

    /// Checks the result that a client has accepted.
    pub(super) fn check_client(&self, world: &World<Pbft>, id: NodeId, report: &mut Report<'_>) {
        let Some((timestamp, answer)) = world.client(id).believed else { return };
        report.tested(property::TRUE_ANSWERS);
        // A correct result stays correct, even if a later request has been executed since.
        let is_true =
            self.0.get(&id).is_some_and(|known| known.0 > timestamp || *known == (timestamp, answer));
        if !is_true {
            report.violated(property::TRUE_ANSWERS, Note::new(rules::BELIEVED_A_LIE, [node(id)]));
        }
    }
}
