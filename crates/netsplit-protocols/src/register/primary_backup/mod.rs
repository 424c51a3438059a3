//! `ca`: a primary decides alone, and acknowledges a write once all backups have stored it. The design
//! assumes that the servers are never partitioned (Alsberg and Day, *A Principle for Resilient Sharing of
//! Distributed Resources*, 1976).

mod backup;
mod catching_up;
mod primary;
mod role;

use netsplit_sim::id::NodeId;

use super::design::Rules;
use super::message::Request;
use super::server::{Context, Server};
use super::state::State;
use super::types::OpId;

pub use role::{Job, Primary, ReplicaRole, Running};

/// The rules of this design.
pub(super) struct PrimaryBackup;

impl Rules for PrimaryBackup {
    fn boot(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.start_in_role(ctx);
    }

    fn on_request(&self, server: &mut Server, request: Request, ctx: &mut Context<'_>) {
        server.on_request_in_role(request, ctx);
    }

    fn on_store(&self, from: NodeId, id: OpId, key: u32, state: &State, ctx: &mut Context<'_>) {
        Server::on_primary_store(from, id, key, state, ctx);
    }

    fn on_store_reply(&self, server: &mut Server, from: NodeId, id: OpId, ctx: &mut Context<'_>) {
        server.on_backup_stored(from, id, ctx);
    }

    fn on_silence(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.on_backups_silent(ctx);
    }

    fn on_durable(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.count_own_disk_as_primary(ctx);
    }
}
