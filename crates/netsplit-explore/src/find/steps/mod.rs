//! The scheduler over steps: it chooses what happens next, instead of leaving that to delays and timeouts.
//!
//! It drives an ordinary run whose messages would take an hour, and is done before any timer is due. So nothing
//! happens unless it intervenes, and what it finds is a run already.
//!
//! | concept | file |
//! |---|---|
//! | steps and schedules | this file |
//! | a scenario without time | `untimed.rs` |
//! | taking a step in a run | `stepper.rs` |
//! | choosing steps at random | `walk.rs` |
//! | giving a schedule times that people can follow | `pace.rs` |

pub(super) mod odds;
pub(super) mod pace;
pub(super) mod stepper;
pub(super) mod untimed;
pub(super) mod walk;

use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, MessageId, NodeId, TimerName};
use serde::{Deserialize, Serialize};

/// The position that a step had when it was chosen. It stays the same when earlier steps are removed.
pub(super) type Label = u32;

/// One choice of the scheduler, with everything that its node does as a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Choice {
    /// All servers start. This comes first, with label zero.
    Boot,
    /// A message arrives. One that is never chosen is lost or late.
    Deliver {
        message: MessageName,
        leaves_copy: bool,
    },
    Fire(NodeId, TimerName),
    Request {
        client: NodeId,
        operation: Operation,
        via: NodeId,
    },
    /// A server crashes and restarts. To the others, a longer absence looks like late messages.
    Restart(NodeId),
}

/// Unlike a [`MessageId`], this does not depend on what other steps have sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct MessageName {
    pub(super) sent_by: Label,
    pub(super) link: Link,
    /// How many messages that step had put on the link before.
    pub(super) nth: usize,
}

impl MessageName {
    /// The names of the messages that a step has put on these links, in this order.
    pub(super) fn all(sent_by: Label, links: impl IntoIterator<Item = Link>) -> Vec<Self> {
        links.into_iter().fold(Vec::new(), |mut names, link| {
            names.push(Self { sent_by, link, nth: names.iter().filter(|it| it.link == link).count() });
            names
        })
    }
}

/// A step that was taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Taken {
    pub(super) label: Label,
    pub(super) choice: Choice,
    pub(super) sent: Vec<(MessageName, MessageId)>,
}
