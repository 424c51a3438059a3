//! The messages between servers and clients. The envelope carries the sender's id.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::{Digest, Encode};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol;

use super::state::State;
use super::types::{OpId, Place, Serial, Tag, View};
use crate::kit::tables::messages;
use crate::quorum::ServerSet;
use crate::version_vector::VersionVector;

/// The state of each key.
pub type Store = BTreeMap<u32, State>;

/// A message of the register.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Message {
    /// First round trip: a coordinator queries a replica's state.
    Query(OpId, u32),
    /// The reply to a query.
    QueryReply(OpId, State),
    /// Second round trip, or a primary's write: a request to store this state.
    Store(OpId, u32, State),
    /// Acknowledges that the state is stored durably.
    StoreReply(OpId),
    /// A replica propagates an update that it accepted. No reply is expected.
    Replicate(u32, State),
    /// A replica compares its store with another's.
    Compare(Digest),
    /// Carries the sender's store, because the stores differ.
    Exchange(Exchange),
    /// The primary of a view is alive. Lists the servers that it waits for on a write.
    Heartbeat(View, ServerSet),
    /// The view that a server is in.
    HeartbeatReply(View),
    /// A primary brings a server up to date.
    Transfer(View, Rc<Transfer>),
    /// Acknowledges that the server is durably up to date.
    TransferReply(View),
    /// A client's request, forwarded to the primary.
    Forward(Request),
    /// A client requests an operation.
    ClientRequest(Request),
    /// The response to a client request.
    ClientReply(ClientReply),
    /// A backup in this view may have missed writes, and reports the last one it has.
    Behind(View, Place),
}

/// A store from which another replica takes the updates it lacks.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Exchange {
    /// The sender's entire durable store.
    pub store: Rc<Store>,
    /// Whether the sender wants a reply with the updates that it lacks.
    pub wants_reply: bool,
}

/// The full state of a primary.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Transfer {
    /// The primary's keys.
    pub store: Store,
    /// The latest update of each client.
    pub taken: BTreeMap<NodeId, Serial>,
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Request {
    /// Identifies the client and the operation.
    pub id: OpId,
    /// The requested operation.
    pub operation: Operation,
    /// The versions of the key that the client has seen. A write replaces exactly these.
    pub context: VersionVector,
}

/// The response to a client.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct ClientReply {
    /// Identifies the operation.
    pub id: OpId,
    /// The outcome of the operation.
    pub answer: Answer,
    /// The versions that the client has now seen.
    pub seen: VersionInfo,
}

/// The outcome reported to a client.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Answer {
    /// The operation completed. Holds the value that was read or is now stored.
    Done(Value),
    /// A read completed and found these sibling values.
    Many(Rc<[i64]>),
    /// The operation did not take effect and never will.
    Refused(Refusal),
    /// It is not yet known whether the operation will take effect.
    Unknown,
}

/// The reason why an operation was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Refusal {
    /// Too few replicas replied, and no store request had been sent.
    TooFew,
    /// The key's data type does not support the operation.
    NotSupported,
    /// The compare-and-set found a different value.
    NotExpected,
    /// The operation timed out. Reported only with a flaw, since some replica has stored the value.
    OutOfTime,
}

/// The version information in a response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub enum VersionInfo {
    /// No version information.
    #[default]
    Nothing,
    /// The tag of the value read or written.
    Tag(Tag),
    /// All versions that the client has read or written.
    Context(VersionVector),
}

messages! { Message;
    QUERY: Message::Query(..) => "query", "query", 'Q', Contend;
    QUERY_REPLY: Message::QueryReply(..) => "query reply", "value", 'q', Assent;
    STORE: Message::Store(..) => "store", "store", 'S', Lead;
    STORE_REPLY: Message::StoreReply(_) => "store reply", "stored", 's', Assent;
    REPLICATE: Message::Replicate(..) => "replicate", "replicate", 'R', Lead;
    COMPARE: Message::Compare(_) => "compare", "compare", '?', Info;
    EXCHANGE: Message::Exchange(_) => "exchange", "exchange", 'E', Info;
    HEARTBEAT: Message::Heartbeat(..) => "heartbeat", "heartbeat", 'h', Lead;
    HEARTBEAT_REPLY: Message::HeartbeatReply(_) => "heartbeat reply", "here", 'r', Assent;
    TRANSFER: Message::Transfer(..) => "transfer", "transfer", 'T', Lead;
    TRANSFER_REPLY: Message::TransferReply(_) => "transfer reply", "taken", 't', Assent;
    FORWARD: Message::Forward(_) => "forward", "forward", 'F', Client;
    CLIENT_REQUEST: Message::ClientRequest(_) => "client request", "request", 'w', Client;
    CLIENT_REPLY: Message::ClientReply(_) => "client reply", "answer", '↵', Client;
    BEHIND: Message::Behind(..) => "behind", "behind", 'b', Contend;
}

/// Size in bytes of the header (addresses, lengths and so on) of every message.
const HEADER: u32 = 40;

fn store_size(store: &Store) -> u32 {
    store.values().map(|state| 8 + state.wire_size()).sum()
}

impl protocol::Message for Message {
    /// The header, 8 bytes per number, and the size of each state.
    fn wire_size(&self) -> u32 {
        HEADER
            + match self {
                Self::Query(..) => 16,
                Self::QueryReply(_, state) => 8 + state.wire_size(),
                Self::Store(_, _, state) => 16 + state.wire_size(),
                Self::StoreReply(_) | Self::Compare(_) => 8,
                Self::Replicate(_, state) => 8 + state.wire_size(),
                Self::Exchange(exchange) => 8 + store_size(&exchange.store),
                Self::Heartbeat(..) | Self::Behind(..) => 24,
                Self::HeartbeatReply(_) | Self::TransferReply(_) => 8,
                Self::Transfer(_, all) => 8 + store_size(&all.store) + 8 * all.taken.len() as u32,
                Self::Forward(request) | Self::ClientRequest(request) => {
                    40 + 12 * request.context.entries().len() as u32
                }
                Self::ClientReply(reply) => 32 + reply.seen.entries() * 12,
            }
    }

    fn kind(&self) -> u8 {
        kind_of(self)
    }
}

impl VersionInfo {
    /// The number of version vector entries sent in the response.
    fn entries(&self) -> u32 {
        match self {
            Self::Context(context) => context.entries().len() as u32,
            Self::Nothing | Self::Tag(_) => 0,
        }
    }
}
