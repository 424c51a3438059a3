//! A member that has lost its disk stays out until it has been removed and added again.
//!
//! In etcd such a member exits, and a member that is added gets a new ID. Servers here keep their names, so a
//! configuration records which disks had been lost when it was made. A server on a newer disk is not the member
//! that the configuration means: it gets no entries and no requests for votes, and starts no elections.

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;

use super::members::Members;
use super::membership::members;
use super::quorum::ServerSet;
use super::server::Context;

/// The lost disks as of a configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct LostDisks {
    /// How many there had been in the run.
    count: u32,
    /// The members that were still waiting to be removed.
    owners: ServerSet,
}

impl LostDisks {
    /// For the configuration that follows the server's own.
    pub(super) fn as_of(next: Members, ctx: &Context<'_>) -> Self {
        if !ctx.config.empty_disk_stays_out {
            return Self::default();
        }
        Self { count: ctx.lost_disks().len() as u32, owners: lost_members(ctx).intersection(next.all()) }
    }
}

/// The members of the server's configuration that stay out.
pub(super) fn lost_members(ctx: &Context<'_>) -> ServerSet {
    if ctx.lost_disks().is_empty() { ServerSet::default() } else { lost_among(members(ctx), ctx) }
}

/// Whether the server itself stays out of this configuration.
pub(super) fn stays_out(members: Members, ctx: &Context<'_>) -> bool {
    !ctx.lost_disks().is_empty() && lost_among(members, ctx).contains(ctx.me)
}

#[cold]
#[inline(never)]
fn lost_among(members: Members, ctx: &Context<'_>) -> ServerSet {
    let LostDisks { count, owners } = members.lost_disks;
    let since = ctx.lost_disks().iter().skip(count as usize).filter(|_| ctx.config.empty_disk_stays_out);
    owners.union(since.copied().collect()).intersection(members.all())
}
