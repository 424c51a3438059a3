//! Which server a fault for “the leader” strikes.

use crate::describe::{About, Tone};
use crate::history::Moment;
use crate::id::{NodeId, Step};
use crate::run::{Run, Status};

/// The leader at the cursor of a run; `None` if its protocol has no such role.
pub fn of(run: &dyn Run) -> Option<NodeId> {
    let (about, servers) = (run.about(), run.topology().servers());
    let has_leader = about.roles.iter().any(|role| role.tone == Tone::Lead);
    has_leader.then(|| among(about, run.step(), servers.map(|id| (id, run.status(id), run.roles(id)))))
}

/// The running server that became leader last. If none leads, the one that did so last, or else the first.
pub(crate) fn among<'a>(
    about: &About,
    step: Step,
    servers: impl DoubleEndedIterator<Item = (NodeId, Status, &'a [(Moment, u16)])>,
) -> NodeId {
    let leads = |role: u16| about.roles[usize::from(role)].tone == Tone::Lead;
    let claim = |(_, status, roles): &(NodeId, Status, &[(Moment, u16)])| {
        let roles = roles.iter().filter(|(since, _)| since.step <= step);
        let leads_now =
            *status == Status::Up && roles.clone().next_back().is_some_and(|(_, role)| leads(*role));
        (leads_now, roles.rev().find(|(_, role)| leads(*role)).map(|(since, _)| *since))
    };
    servers.rev().max_by_key(claim).map_or(NodeId::server(0), |(id, ..)| id)
}
