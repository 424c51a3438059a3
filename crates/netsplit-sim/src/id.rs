//! Identifiers for nodes, processes, messages, timers and walls.

use std::fmt;
use std::str::FromStr;

use netsplit_words::say;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

use crate::bounded::{parsed, whole};
use crate::describe::node_names;

/// A participant: a server (`n1`, `n2`, …) or a client (`c1`, `c2`, …). Indices are 0-based internally and
/// 1-based in all text. Servers sort before clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u16);

/// The bit that distinguishes a client from a server.
const CLIENT: u16 = 1 << 15;
/// The index of the first user. Users are addressed like clients, but are not part of the topology.
const FIRST_USER: u16 = 1 << 14;

impl NodeId {
    /// The server with this 0-based index.
    pub const fn server(index: u16) -> Self {
        Self(index)
    }

    /// The client with this 0-based index.
    pub const fn client(index: u16) -> Self {
        Self(index | CLIENT)
    }

    /// Whether this participant is a client.
    pub const fn is_client(self) -> bool {
        self.0 & CLIENT != 0
    }

    /// The user with this 0-based number.
    pub(crate) const fn user(number: usize) -> Self {
        Self::client(FIRST_USER + number as u16)
    }

    /// Whether this is one of the [users](crate::extension::Users) that a client stands for: `u1`, `u2`, …
    pub const fn is_user(self) -> bool {
        self.0 >= CLIENT | FIRST_USER
    }

    pub(crate) fn user_number(self) -> Option<usize> {
        self.0.checked_sub(CLIENT | FIRST_USER).map(usize::from)
    }

    /// The 0-based index among the servers, or among the clients.
    pub const fn index(self) -> u16 {
        self.0 & !CLIENT
    }

    /// The identity as one number, for digests and note arguments.
    pub const fn raw(self) -> u16 {
        self.0
    }

    /// The participant with this [`raw`](Self::raw) number.
    pub const fn from_raw(raw: u16) -> Self {
        Self(raw)
    }
}

/// Its id, or with `{:#}` its [name](crate::describe::node_names).
impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(name) = f.alternate().then(|| node_names::name(*self)).flatten() {
            return f.write_str(&name);
        }
        if let Some(number) = self.user_number() {
            return write!(f, "u{}", number + 1);
        }
        let letter = if self.is_client() { 'c' } else { 'n' };
        write!(f, "{letter}{}", self.index() + 1)
    }
}

/// A string that is not a valid participant name.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{}", say!("“{it}” is not a participant: servers are n1, n2, … and clients c1, c2, …", it = _0))]
pub struct BadNodeName(pub String);

impl FromStr for NodeId {
    type Err = BadNodeName;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let bad = || BadNodeName(text.chars().take(40).collect());
        let number = text.get(1..).and_then(|digits| digits.parse::<u16>().ok());
        let index = number.filter(|n| (1..=9_999).contains(n)).ok_or_else(bad)? - 1;
        match text.as_bytes()[0] {
            b'n' => Ok(Self::server(index)),
            b'c' => Ok(Self::client(index)),
            _ => Err(bad()),
        }
    }
}

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a server such as n1 or a client such as c1", |text| text.parse().ok())
    }
}

/// How many servers and clients a run has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topology {
    /// Number of servers, at least one.
    pub servers: u16,
    /// Number of clients, possibly none.
    pub clients: u16,
}

impl Topology {
    /// All servers, in order.
    pub fn servers(self) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        (0..self.servers).map(NodeId::server)
    }

    /// All clients, in order.
    pub fn clients(self) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        (0..self.clients).map(NodeId::client)
    }

    /// Servers, then clients.
    pub fn everyone(self) -> impl Iterator<Item = NodeId> + Clone {
        self.servers().chain(self.clients())
    }

    /// How many participants there are.
    pub const fn len(self) -> usize {
        self.servers as usize + self.clients as usize
    }

    /// Whether there are no participants.
    pub const fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// Whether the participant exists in this run.
    pub const fn contains(self, id: NodeId) -> bool {
        let count = if id.is_client() { self.clients } else { self.servers };
        id.index() < count
    }

    /// Position among all participants, servers first.
    pub const fn position(self, id: NodeId) -> usize {
        let offset = if id.is_client() { self.servers as usize } else { 0 };
        offset + id.index() as usize
    }
}

/// A directed link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
}

impl Link {
    /// The link from `from` to `to`.
    pub const fn new(from: NodeId, to: NodeId) -> Self {
        Self { from, to }
    }

    /// The link in the other direction.
    pub const fn reversed(self) -> Self {
        Self { from: self.to, to: self.from }
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.from, f)?;
        f.write_str("→")?;
        fmt::Display::fmt(&self.to, f)
    }
}

/// Documents use ASCII only: `n1>n2`.
impl Serialize for Link {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&format_args!("{}>{}", self.from, self.to))
    }
}

impl<'de> Deserialize<'de> for Link {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a link such as n1>n2", Self::written)
    }
}

impl Link {
    /// Parses a link in document syntax.
    fn written(text: &str) -> Option<Self> {
        let (from, to) = text.split_once('>')?;
        Some(Self::new(from.parse().ok()?, to.parse().ok()?))
    }
}

/// Identifies a message across replays of a run: its link, its index on that link, and its copy number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId {
    /// The link it travels on.
    pub link: Link,
    /// How many messages the link carried before it, lost ones included.
    pub index: u32,
    /// 0 for the original, 1 for the network's own duplicate, 2 and up for duplicates made by interventions.
    pub copy: u32,
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.link, f)?;
        write!(f, "#{}", self.index)?;
        if self.copy > 0 { write!(f, "+{}", self.copy) } else { Ok(()) }
    }
}

/// Serializes as `n1>n2#5`, or `n1>n2#5+1` for the first copy.
impl Serialize for MessageId {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let Self { link: Link { from, to: receiver }, index, copy } = self;
        match copy {
            0 => to.collect_str(&format_args!("{from}>{receiver}#{index}")),
            _ => to.collect_str(&format_args!("{from}>{receiver}#{index}+{copy}")),
        }
    }
}

impl<'de> Deserialize<'de> for MessageId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a message such as n1>n2#5 or n1>n2#5+1", |text| {
            let (link, number) = text.split_once('#')?;
            let (index, copy) = number.split_once('+').unwrap_or((number, "0"));
            Some(Self { link: Link::written(link)?, index: index.parse().ok()?, copy: copy.parse().ok()? })
        })
    }
}

/// A timer of one node, numbered by its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TimerName(#[serde(deserialize_with = "whole::<0, { u8::MAX as u64 }, _, _>")] pub u8);

/// An order to a server, numbered by its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct OrderName(#[serde(deserialize_with = "whole::<0, { u16::MAX as u64 }, _, _>")] pub u16);

/// A way to tamper with a message, numbered by its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TamperName(#[serde(deserialize_with = "whole::<0, { u8::MAX as u64 }, _, _>")] pub u8);

/// Identifies a wall. The number is chosen by the wall's creator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct WallId(#[serde(deserialize_with = "whole::<0, { u32::MAX as u64 }, _, _>")] pub u32);

/// A logical client process. It has at most one operation in flight, and is never reused after an operation
/// with an unknown outcome (Jepsen's rule).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessId(pub u32);

/// The 1-based number of an event or intervention in the run. Zero is the boot, which precedes all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Step(pub u64);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_read_back_as_written() {
        for id in [NodeId::server(0), NodeId::server(99), NodeId::client(0), NodeId::client(49)] {
            assert_eq!(id.to_string().parse(), Ok(id));
        }
    }

    #[test]
    fn what_is_no_name_is_refused_by_a_sentence() {
        for text in ["", "n", "n0", "x1", "n-1", "ñ1", "n99999999999"] {
            let refused = text.parse::<NodeId>().unwrap_err();
            assert!(refused.to_string().contains("is not a participant"), "{text}");
        }
    }
}
