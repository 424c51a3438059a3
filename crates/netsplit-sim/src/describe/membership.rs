//! Who belongs to a cluster whose members can change, and what an operator can order.

use crate::id::{NodeId, OrderName};

/// The latest configuration of a cluster. Each list is in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Membership {
    /// Decisions need a majority of these.
    pub voters: Vec<NodeId>,
    /// In a joint configuration, they also need a majority of these.
    pub outgoing: Vec<NodeId>,
    /// These get the data and have no vote.
    pub learners: Vec<NodeId>,
    /// These are not in the cluster.
    pub spares: Vec<NodeId>,
    /// Whether every server has been a voter all along.
    pub is_fixed: bool,
    /// The roles that no server has while that is so.
    pub roles_without_vote: &'static [u16],
    /// The orders that suit each server's place in the configuration.
    pub orders: Vec<(NodeId, OrderName)>,
}
