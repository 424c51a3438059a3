//! The view of the whole cluster: who votes, what a side of a wall can do, and what can be ordered.

use std::collections::BTreeSet;

use netsplit_sim::describe::membership::Membership;
use netsplit_sim::describe::state_facts::SideFacts;
use netsplit_sim::id::{NodeId, OrderName, Topology};
use netsplit_words::say;

use crate::quorum::ServerSet;
use crate::raft::about::role;
use crate::raft::choices::Reconfiguration;
use crate::raft::members::{Members, Quorum};
use crate::raft::observer::Observer;
use crate::raft::orders::order;
use crate::raft::server::Server;

/// The latest configuration, with the orders that suit it.
pub(in crate::raft) fn membership(observer: Observer<'_>) -> Membership {
    let config = observer.world.config();
    let (foremost, servers) = (observer.foremost(), ServerSet::first(observer.world.topology().servers));
    let (members, is_fixed) = (observer.members(foremost), observer.is_fixed(foremost));
    let orders = servers.iter().flat_map(|id| {
        let leads = observer.world.server(id).is_some_and(Server::is_leader);
        let (votes, is_member) = (members.voters.contains(id), members.all().contains(id));
        let offers = [
            (order::ADD_LEARNER, !is_member),
            (order::ADD_VOTER, !is_member),
            (order::PROMOTE, members.learners.contains(id)),
            (order::HAND_OVER, leads),
            (order::MAKE_LEADER, votes && !leads),
            (order::DEMOTE, votes && !is_fixed),
            (order::REMOVE, is_member),
            (order::LEAVE_JOINT, members.is_joint() && config.reconfiguration == Reconfiguration::Explicit),
            (
                order::SNAPSHOT,
                is_member && (config.snapshot_threshold > 0 || config.flaws.snapshot_without_sessions),
            ),
        ];
        offers.into_iter().filter(|(_, suits)| *suits).map(move |(order, _)| (id, order))
    });
    let [voters, outgoing, learners, spares] =
        [members.voters, members.outgoing, members.learners, servers.without(members.all())]
            .map(|set| set.iter().collect());
    Membership {
        voters,
        outgoing,
        learners,
        spares,
        is_fixed,
        roles_without_vote: &[role::LEARNER, role::SPARE],
        orders: orders.collect(),
    }
}

/// An order as a menu shows it.
pub(in crate::raft) fn order_text(id: NodeId, order: OrderName) -> Option<String> {
    Some(match order {
        order::ADD_LEARNER => say!("Add {id} as a learner", id),
        order::ADD_VOTER => say!("Add {id} as a voter", id),
        order::PROMOTE => say!("Promote {id} to voter", id),
        order::DEMOTE => say!("Demote {id} to learner", id),
        order::REMOVE => say!("Remove {id} from the cluster", id),
        order::LEAVE_JOINT => say!("Leave the joint configuration").to_owned(),
        order::MAKE_LEADER => say!("Hand leadership over to {id}", id),
        order::HAND_OVER => say!("Hand over {id}'s leadership", id),
        order::SNAPSHOT => say!("Take a snapshot on {id}", id),
        _ => return None,
    })
}

/// What a side can do. During a change, its servers may use different configurations: that of a server that could
/// win an election there counts, or else that of the most up-to-date log.
pub(in crate::raft) fn side(observer: Observer<'_>, side: &BTreeSet<NodeId>) -> SideFacts {
    let servers = servers_of(side);
    let end =
        |id: NodeId| (observer.world.disk(id).log.last_term(), observer.world.disk(id).log.last_index());
    let could_win = |id: NodeId| {
        observer
            .members(id)
            .quorum()
            .is_met_by(servers.iter().filter(|voter| end(*voter) <= end(id)).collect())
    };
    let latest = observer.members(observer.foremost());
    // A spare's idea of the cluster may be long out of date, so it is shown only if it makes a difference.
    let best = servers.iter().max_by_key(|id| (could_win(*id), end(*id)));
    let is_spare = |id: NodeId| !observer.members(id).all().contains(id);
    let own = best.filter(|id| !is_spare(*id) || could_win(*id) || latest.quorum().is_met_by(servers));
    side_under(own.map_or(latest, |id| observer.members(id)), observer.world.topology(), side)
}

/// §5.2, §5.3: electing a leader and committing both need a quorum.
pub(in crate::raft) fn side_under(
    members: Members,
    topology: Topology,
    side: &BTreeSet<NodeId>,
) -> SideFacts {
    let (servers, quorum) = (servers_of(side), members.quorum());
    let share = if members == Members::first(topology.servers) {
        say!("{count} of {servers}", count = servers.count(), servers = topology.servers)
    } else {
        share_of_voters(quorum, servers)
    };
    let able = quorum.is_met_by(servers);
    let ability = if able { say!("can elect and commit") } else { say!("cannot elect or commit") };
    SideFacts::counted(share, ability, able)
}

/// `2 of 3 voters`, or `2 of 3 old, 1 of 3 new voters`.
pub(in crate::raft) fn share_of_voters(Quorum { new, old }: Quorum, servers: ServerSet) -> String {
    let (count, all) = (new.count(servers), new.of.count());
    match old {
        None => say!("{count} of {all, plural, one {# voter} other {# voters}}", count, all),
        Some(old) => say!(
            "{old} of {all_old} old, {count} of {all} new voters",
            old = old.count(servers),
            all_old = old.of.count(),
            count,
            all
        ),
    }
}

fn servers_of(side: &BTreeSet<NodeId>) -> ServerSet {
    side.iter().copied().filter(|id| !id.is_client()).collect()
}
