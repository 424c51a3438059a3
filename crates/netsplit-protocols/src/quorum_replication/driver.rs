//! What Cassandra's drivers add to a client (Java driver 4 manual: *Load balancing* and *Query timestamps*).

use netsplit_sim::clock::LocalTime;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::client::Client;
use super::client::Context;
use super::rules;

/// The server to send a request to. A query plan has only servers that are not known to be down.
pub(super) fn coordinator(wanted: NodeId, ctx: &mut Context<'_>) -> Option<NodeId> {
    if !ctx.config.skip_dead_coordinator || !ctx.refuses_connections(wanted) {
        return Some(wanted);
    }
    let next = next_in_plan(wanted, ctx);
    let rule = if next.is_some() { rules::CLIENT_SKIP } else { rules::CLIENT_NO_COORDINATOR };
    ctx.note(Note::new(rule, [node(ctx.me), node(wanted)]));
    next
}

/// The running server of its home's region whose turn it is. The users of a load share a driver, so they go by the
/// count of all requests.
pub(super) fn in_turn(home: NodeId, serial: u32, ctx: &Context<'_>) -> Option<NodeId> {
    let members = ctx.topology.servers().take(ctx.config.members.into());
    let is_local = |id: NodeId| ctx.regions().of(id) == ctx.regions().of(home);
    let plan = Vec::from_iter(members.filter(|id| is_local(*id) && !ctx.refuses_connections(*id)));
    let turn = if ctx.me.is_user() { ctx.operations() } else { serial };
    (turn as usize).checked_rem(plan.len()).map(|place| plan[place])
}

/// The next running server of the same region: by default, a driver uses no other. Those that started on the ring
/// come first, since the others may not have joined it.
pub(super) fn next_in_plan(after: NodeId, ctx: &Context<'_>) -> Option<NodeId> {
    let is_local = |id: NodeId| ctx.regions().of(id) == ctx.regions().of(after);
    let others =
        ctx.topology.servers().filter(|id| *id != after && is_local(*id) && !ctx.refuses_connections(*id));
    others.min_by_key(|id| (id.index() >= ctx.config.members, id.index().wrapping_sub(after.index())))
}

impl Client {
    /// Leaves a coordinator that has stayed silent although its connection is open.
    pub(super) fn leave(&mut self, silent: NodeId, ctx: &Context<'_>) {
        if ctx.config.skip_dead_coordinator && !ctx.refuses_connections(silent) {
            self.home = next_in_plan(silent, ctx).unwrap_or(self.home);
        }
    }

    /// A timestamp that is later than this client's last one, even if its clock was set back.
    pub(super) fn next_timestamp(&mut self, now: LocalTime) -> LocalTime {
        let next = self.last_timestamp.map_or(now, |last| now.max(LocalTime(last.0 + 1)));
        *self.last_timestamp.insert(next)
    }
}
