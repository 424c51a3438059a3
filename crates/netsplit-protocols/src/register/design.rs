//! Dispatches a server's events by design. Each design has its own module.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::available::Available;
use super::config::Design;
use super::consistent::Consistent;
use super::disk::Write;
use super::message::Request;
use super::primary_backup::PrimaryBackup;
use super::rules;
use super::server::{Context, Server};
use super::state::State;
use super::types::OpId;

impl Design {
    /// The rules that servers of this design follow.
    pub(super) fn rules(self) -> &'static dyn Rules {
        match self {
            Self::Cp => &Consistent,
            Self::Ap => &Available,
            Self::Ca => &PrimaryBackup,
        }
    }
}

/// The behavior that varies between designs. By default any server coordinates, as implemented in `coordination.rs`.
pub(super) trait Rules {
    /// Called when a server starts.
    fn boot(&self, _server: &mut Server, _ctx: &mut Context<'_>) {}

    /// Handles a client request for an operation that the key supports. A duplicate request is executed only once.
    fn on_request(&self, server: &mut Server, request: Request, ctx: &mut Context<'_>) {
        let id = request.id;
        if ctx.disk().has_taken(id) || server.coordinates(id).is_some() {
            return ctx.note(Note::new(rules::KNOWN_REQUEST, [node(ctx.me), node(id.client)]));
        }
        if !request.operation.is_read() {
            ctx.persist(Write::Take(id));
        }
        self.serve(server, &request, ctx);
    }

    /// Handles a request that is not a duplicate.
    fn serve(&self, server: &mut Server, request: &Request, ctx: &mut Context<'_>) {
        server.query(request, ctx.config.needs(&request.operation), ctx);
    }

    /// Handles a request to store a value.
    fn on_store(&self, from: NodeId, id: OpId, key: u32, state: &State, ctx: &mut Context<'_>) {
        Server::on_store(from, id, key, state, ctx);
    }

    /// Handles another server's acknowledgement of a store request.
    fn on_store_reply(&self, server: &mut Server, from: NodeId, id: OpId, ctx: &mut Context<'_>) {
        server.on_store_reply(from, id, ctx);
    }

    /// Called when other servers have not replied in time.
    fn on_silence(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.on_replicas_silent(ctx);
    }

    /// Called when a write to the server's own disk becomes durable.
    fn on_durable(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.count_own_disk(ctx);
    }
}
