//! What a server's rules may use, in either variant.

use netsplit_sim::context::ServerContext;
use netsplit_sim::id::NodeId;

use super::config::Config;
use super::disk::{Disk, StorageWrite};
use super::members::Members;
use super::options::Options;
use super::rpc::Rpc;
use super::types::LogIndex;
use super::variant::Variant;
use crate::kit::host::Host;

/// The methods of [`ServerContext`], with the same types for both variants.
pub(super) trait Context: Host {
    fn config(&self) -> &Config;
    fn options(&self) -> &Options;
    fn initial_members(&self) -> Members;
    fn server_configs(&self) -> impl Iterator<Item = &Config>;
    fn may_have_forgotten_orders(&self) -> bool;
    fn refuses_connections(&self, server: NodeId) -> bool;
    fn lost_disks(&self) -> &[NodeId];
    fn disk(&self) -> &Disk;
    fn durable(&self) -> &Disk;
    fn persist(&mut self, write: impl Into<StorageWrite>);
    fn send(&mut self, to: NodeId, message: impl Into<Rpc>);
    fn send_after_sync(&mut self, to: NodeId, message: impl Into<Rpc>);

    /// §6: a server always uses the latest configuration in its log, whether or not it is committed.
    fn members(&self) -> Members {
        self.disk().log.members().unwrap_or_else(|| self.initial_members())
    }

    /// The configuration as of an index that is not before the snapshot.
    fn members_at(&self, index: LogIndex) -> Members {
        self.disk().log.members_at(index).unwrap_or_else(|| self.initial_members())
    }
}

impl<V: Variant> Context for ServerContext<'_, V> {
    fn config(&self) -> &Config {
        V::config(self.config)
    }

    fn options(&self) -> &Options {
        V::options(self.config)
    }

    fn initial_members(&self) -> Members {
        V::initial_members(self.config)
    }

    fn server_configs(&self) -> impl Iterator<Item = &Config> {
        self.server_configs().map(V::config)
    }

    fn may_have_forgotten_orders(&self) -> bool {
        V::TAKES_ORDERS && self.may_have_forgotten_orders()
    }

    fn refuses_connections(&self, server: NodeId) -> bool {
        self.refuses_connections(server)
    }

    fn lost_disks(&self) -> &[NodeId] {
        self.lost_disks()
    }

    fn disk(&self) -> &Disk {
        V::disk(self.disk())
    }

    fn durable(&self) -> &Disk {
        V::disk(self.durable())
    }

    fn persist(&mut self, write: impl Into<StorageWrite>) {
        self.persist(V::write(write.into()));
    }

    fn send(&mut self, to: NodeId, message: impl Into<Rpc>) {
        self.send(to, V::wire(message.into()));
    }

    fn send_after_sync(&mut self, to: NodeId, message: impl Into<Rpc>) {
        self.send_after_sync(to, V::wire(message.into()));
    }
}
