//! The messages between servers and clients. The envelope carries the sender's id, so candidateId and
//! leaderId of Figure 2 are not fields here.

use std::sync::Arc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::id::{NodeId, ProcessId, TamperName};
use netsplit_sim::protocol;

use super::entry::{Command, Entries};
use super::leadership::PendingRead;
use super::snapshot::Snapshot;
use super::types::{LogIndex, Round, Serial, Term};
use crate::kit::tables::messages;

/// A Raft message.
#[derive(Clone, Debug, Footprint)]
pub enum Message {
    /// A candidate gathers votes (§5.2).
    RequestVote(RequestVote),
    /// The reply to RequestVote.
    RequestVoteReply(RequestVoteReply),
    /// A server asks whether it could win, without entering the term (dissertation §9.6).
    PreVote(RequestVote),
    /// The reply to PreVote.
    PreVoteReply(PreVoteReply),
    /// A leader replicates entries; without entries, a heartbeat (§5.3, §5.2).
    AppendEntries(AppendEntries),
    /// The reply to AppendEntries.
    AppendEntriesReply(AppendEntriesReply),
    /// A client submits a command (§8).
    ClientRequest(Command),
    /// The response to a client request.
    ClientReply(ClientReply),
    /// A leader sends a part of its snapshot (§7). Like the variants below, it has the sender's current term.
    InstallSnapshot(Term, Chunk),
    /// The reply to every chunk but the last, which is acknowledged like entries.
    InstallSnapshotReply(Term, Receipt),
    /// The leader tells its successor to start an election (dissertation §3.10).
    TimeoutNow(Term),
    /// That successor's RequestVote, which no server disregards (dissertation §4.2.3).
    SuccessorRequestVote(Term, RequestVote),
    /// A follower asks how far it has to apply its log before it answers a read (dissertation §6.4).
    ReadIndex(Term, PendingRead),
    /// The reply to ReadIndex.
    ReadIndexReply(Term, PendingRead, LogIndex),
    /// A client's command that a follower forwards.
    Proposal(Term, Command),
}

/// Arguments of RequestVote and PreVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct RequestVote {
    /// The candidate's term; in a PreVote, the term that it would enter.
    pub term: Term,
    /// Index of the candidate's last log entry (§5.4).
    pub last_log_index: LogIndex,
    /// Term of the candidate's last log entry (§5.4).
    pub last_log_term: Term,
}

/// Results of RequestVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct RequestVoteReply {
    /// The voter's current term, for the candidate to update itself.
    pub term: Term,
    /// Whether the candidate received the vote.
    pub vote_granted: bool,
}

/// Results of PreVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct PreVoteReply {
    /// The voter's current term, for the pre-candidate to update itself.
    pub term: Term,
    /// The term proposed in the request.
    pub asked: Term,
    /// Whether the voter would grant its vote in that term.
    pub vote_granted: bool,
}

/// Arguments of AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// Index of the entry right before the new ones.
    pub prev_log_index: LogIndex,
    /// Term of that entry.
    pub prev_log_term: Term,
    /// Entries to store; empty for a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub leader_commit: LogIndex,
    /// The leader's latest broadcast when this message was sent.
    pub round: Round,
}

impl AppendEntries {
    /// The index of the last *new* entry. After this message, the follower's log is known to match up to here.
    pub(crate) fn last_new_index(&self) -> LogIndex {
        self.prev_log_index.plus(self.entries.len())
    }
}

/// Results of AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct AppendEntriesReply {
    /// The follower's current term, for the leader to update itself.
    pub term: Term,
    /// The round of the request.
    pub round: Round,
    /// The outcome of the request.
    pub result: AppendResult,
}

/// The outcome of an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum AppendResult {
    /// The follower's log matches the leader's and is durable up to this index.
    Matched(LogIndex),
    /// The follower lacks the entry that precedes the new ones.
    Mismatched {
        /// The index at which the logs do not match.
        prev_log_index: LogIndex,
        /// The term of the follower's entry at that index; `None` if its log is shorter.
        conflict_term: Option<Term>,
        /// The follower's first index of that term; one past the end of its log if the log is shorter.
        conflict_index: LogIndex,
    },
    /// The leader's term is over.
    StaleTerm,
}

/// The response to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct ClientReply {
    /// The session.
    pub process: ProcessId,
    /// Identifies the command within the session.
    pub serial: Serial,
    /// The outcome of the command.
    pub answer: Answer,
}

/// The outcome reported to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Answer {
    /// The command was applied. Holds the value that was read or is now stored.
    Done(Value),
    /// The compare-and-set was applied but found a different value, which it left in place.
    NotExpected,
    /// This server is not the leader. Holds the leader, if known.
    NotLeader(Option<NodeId>),
}

/// Arguments of InstallSnapshot (Figure 13). An empty chunk is a heartbeat.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Chunk {
    /// The bytes are only counted. The receiver uses the state once all of them have arrived.
    pub(super) snapshot: Arc<Snapshot>,
    pub(super) offset: u32,
    pub(super) length: u32,
    pub(super) round: Round,
}

/// Results of InstallSnapshot.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub struct Receipt {
    /// The last index of the snapshot.
    pub(super) index: LogIndex,
    /// How many bytes the follower has. After a restart, these are fewer than before.
    pub(super) received: u32,
    pub(super) round: Round,
}

messages! { Message;
    REQUEST_VOTE: Message::RequestVote(_) | Message::SuccessorRequestVote(..) => "RequestVote", "vote?", 'V', Contend;
    REQUEST_VOTE_REPLY: Message::RequestVoteReply(_) => "RequestVote reply", "vote", 'v', Assent;
    PRE_VOTE: Message::PreVote(_) => "PreVote", "would you?", 'P', Contend;
    PRE_VOTE_REPLY: Message::PreVoteReply(_) => "PreVote reply", "would", 'p', Assent;
    HEARTBEAT: message if message.is_heartbeat() => "heartbeat", "heartbeat", 'h', Plain;
    APPEND_ENTRIES: Message::AppendEntries(_) => "AppendEntries", "entries", 'A', Lead;
    APPEND_ENTRIES_REPLY: Message::AppendEntriesReply(_) => "AppendEntries reply", "reply", 'r', Plain;
    CLIENT_REQUEST: Message::ClientRequest(_) => "client request", "request", 'w', Client;
    CLIENT_REPLY: Message::ClientReply(_) => "client reply", "answer", '↵', Client;
    INSTALL_SNAPSHOT: Message::InstallSnapshot(..) => "InstallSnapshot", "snapshot", 'S', Info;
    INSTALL_SNAPSHOT_REPLY: Message::InstallSnapshotReply(..) => "InstallSnapshot reply", "received", 's', Assent;
    TIMEOUT_NOW: Message::TimeoutNow(_) => "TimeoutNow", "take over", 'T', Lead;
    READ_INDEX: Message::ReadIndex(..) => "ReadIndex", "index?", 'I', Info;
    READ_INDEX_REPLY: Message::ReadIndexReply(..) => "ReadIndex reply", "index", 'i', Lead;
    PROPOSAL: Message::Proposal(..) => "forwarded request", "forward", 'f', Info;
}

/// The amount added to a forged term: more than elections could add in the meantime.
const FORGED_TERMS: u64 = 10;

/// Size in bytes of the header (addresses, lengths and so on) of every message.
const HEADER: u32 = 40;

impl Message {
    fn is_heartbeat(&self) -> bool {
        match self {
            Self::AppendEntries(append) => append.entries.is_empty(),
            Self::InstallSnapshot(_, chunk) => chunk.length == 0,
            _ => false,
        }
    }

    /// The term that the message names. Clients have none.
    pub(super) fn term_mut(&mut self) -> Option<&mut Term> {
        match self {
            Self::RequestVote(RequestVote { term, .. })
            | Self::RequestVoteReply(RequestVoteReply { term, .. })
            | Self::PreVote(RequestVote { term, .. })
            | Self::PreVoteReply(PreVoteReply { term, .. })
            | Self::AppendEntries(AppendEntries { term, .. })
            | Self::AppendEntriesReply(AppendEntriesReply { term, .. })
            | Self::InstallSnapshot(term, _)
            | Self::InstallSnapshotReply(term, _)
            | Self::TimeoutNow(term)
            | Self::SuccessorRequestVote(term, _)
            | Self::ReadIndex(term, _)
            | Self::ReadIndexReply(term, ..)
            | Self::Proposal(term, _) => Some(term),
            Self::ClientRequest(_) | Self::ClientReply(_) => None,
        }
    }
}

impl protocol::Message for Message {
    /// The header, 8 bytes per number, and 56 per log entry.
    fn wire_size(&self) -> u32 {
        HEADER
            + match self {
                Self::RequestVoteReply(_) => 16,
                Self::RequestVote(_) | Self::PreVote(_) | Self::PreVoteReply(_) | Self::ClientReply(_) => 24,
                Self::InstallSnapshotReply(..)
                | Self::TimeoutNow(_)
                | Self::SuccessorRequestVote(..)
                | Self::ReadIndex(..)
                | Self::ReadIndexReply(..) => 32,
                Self::AppendEntries(append) => 40 + 56 * append.entries.len() as u32,
                Self::AppendEntriesReply(_) => 40,
                Self::InstallSnapshot(_, chunk) => 40 + chunk.length,
                Self::ClientRequest(_) => 48,
                Self::Proposal(..) => 56,
            }
    }

    fn kind(&self) -> u8 {
        kind_of(self)
    }

    /// The only kind of tampering: the message claims a later term.
    fn tamper(&mut self, _how: TamperName) -> bool {
        let Some(term) = self.term_mut() else { return false };
        term.0 += FORGED_TERMS;
        true
    }
}

/// The digests of stored links depend on these bytes, so no arm may change. A new message starts with its kind.
impl Encode for Message {
    fn encode(&self, out: &mut Encoder) {
        let kind = kind_of(self);
        let escape = |term: &Term, tag: u8| (u8::MAX, *term, tag);
        match self {
            Self::RequestVote(request) | Self::PreVote(request) => (kind, request).encode(out),
            Self::RequestVoteReply(reply) => (kind, reply).encode(out),
            Self::PreVoteReply(reply) => (kind, reply).encode(out),
            Self::AppendEntries(append) => (kind, append).encode(out),
            Self::AppendEntriesReply(reply) => (kind, reply).encode(out),
            Self::ClientRequest(command) => (kind, command).encode(out),
            Self::ClientReply(reply) => (kind, reply).encode(out),
            Self::InstallSnapshot(term, chunk) => (escape(term, 0), chunk).encode(out),
            Self::InstallSnapshotReply(term, receipt) => (escape(term, 1), receipt).encode(out),
            Self::TimeoutNow(term) => escape(term, 2).encode(out),
            Self::SuccessorRequestVote(term, request) => (escape(term, 3), request).encode(out),
            Self::ReadIndex(term, read) => (escape(term, 4), read).encode(out),
            Self::ReadIndexReply(term, read, index) => (escape(term, 5), read, index).encode(out),
            Self::Proposal(term, command) => (escape(term, 6), command).encode(out),
        }
    }
}
