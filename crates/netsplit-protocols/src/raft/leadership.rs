//! Volatile state on leaders (Figure 2), reinitialized after each election.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, ProcessId};

use super::health::Connections;
use super::leader_disk::Batch;
use super::lease::Lease;
use super::orders::Task;
use super::quorum::ServerSet;
use super::send_snapshot::Upload;
use super::types::{LogIndex, Round, Serial};

/// The state that a server holds while it is leader.
#[derive(Clone, Debug, Footprint)]
pub struct Leadership {
    /// The known replication progress of each server, including this one.
    pub(super) progress: Vec<Progress>,
    /// The latest broadcast.
    pub(super) round: Round,
    /// Clients to respond to once their command is applied. Also used to recognize retries.
    pub(super) waiting: BTreeMap<(ProcessId, Serial), NodeId>,
    /// Reads to serve once this server is known to have been leader after they arrived, oldest first.
    pub(super) reads: VecDeque<PendingRead>,
    /// The clients of `reads`, to recognize retries.
    pub(super) readers: BTreeMap<(ProcessId, Serial), NodeId>,
    /// The period during which reads may be served without contacting other servers.
    pub(super) lease: Lease,
    /// With CheckQuorum: a majority must acknowledge this round, or a later one, in time.
    pub(super) awaited: Option<Round>,
    /// Allocated on first use.
    duties: Option<Box<Duties>>,
}

// Part of the public API, and the reason why snapshots are shared through `Arc`.
const _: fn(&Leadership) -> &(dyn Send + Sync) = |leadership| leadership;

/// A leader's state beyond Figure 2 and its own reads.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Duties {
    /// The order that it is carrying out.
    pub(super) task: Option<Task>,
    /// The servers that its uncommitted configuration removes. They still get entries, so that they learn of it.
    pub(super) departing: ServerSet,
    /// The round in which each server was last added.
    pub(super) joined: BTreeMap<NodeId, Round>,
    /// The snapshots that it is sending.
    pub(super) uploads: BTreeMap<NodeId, Upload>,
    /// Followers that wait for a read index, oldest first.
    pub(super) read_indexes: VecDeque<(NodeId, PendingRead)>,
    /// Whether it has sent TimeoutNow in this term.
    pub(super) has_sent_timeout_now: bool,
    #[encode(unless_default)]
    pub(super) batch: Batch,
    /// `None` unless changes are checked against them.
    #[encode(unless_default)]
    pub(super) connections: Option<Connections>,
}

/// The known replication progress of one server.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub struct Progress {
    /// Index of the next entry to send to this server. Starts just after the leader's last entry and moves
    /// back until the logs match.
    pub next_index: LogIndex,
    /// Index of the highest entry known to be replicated and durable on this server. Increases monotonically.
    pub match_index: LogIndex,
    /// The latest broadcast that this server replied to.
    pub round: Round,
    /// The broadcast in which entries were last sent to this server, as long as they are unacknowledged.
    pub in_flight: Option<Round>,
}

/// A read that waits for confirmation that this server is still the leader (§8).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct PendingRead {
    /// The client to respond to.
    pub client: NodeId,
    /// The session.
    pub process: ProcessId,
    /// Identifies the command within the session.
    pub serial: Serial,
    /// The key to read.
    pub key: u32,
    /// The broadcast that started after the read arrived.
    pub round: Round,
}

impl Encode for Leadership {
    fn encode(&self, out: &mut Encoder) {
        self.progress.encode(out);
        self.round.encode(out);
        self.waiting.encode(out);
        self.reads.encode(out);
        self.lease.encode(out);
        // With CheckQuorum off, this field does not affect digests.
        if let Some(round) = self.awaited {
            round.encode(out);
        }
        if let Some(duties) = &self.duties {
            duties.encode(out);
        }
    }
}

impl Progress {
    /// Figure 2: next_index starts at the leader's last log index + 1, match_index at 0.
    pub(super) fn unknown(last_log_index: LogIndex) -> Self {
        Self {
            next_index: last_log_index.next(),
            match_index: LogIndex::NONE,
            round: Round(0),
            in_flight: None,
        }
    }

    /// Whether entries may be sent now: none are in flight, or a whole round has passed without a reply.
    pub(super) fn may_send(&self, round: Round) -> bool {
        self.in_flight.is_none_or(|sent| sent.0 + 1 < round.0)
    }
}

impl Leadership {
    pub(super) fn new(servers: u16, last_log_index: LogIndex) -> Self {
        Self {
            progress: vec![Progress::unknown(last_log_index); usize::from(servers)],
            round: Round(0),
            waiting: BTreeMap::new(),
            reads: VecDeque::new(),
            readers: BTreeMap::new(),
            lease: Lease::default(),
            awaited: None,
            duties: None,
        }
    }

    pub(super) fn duties(&self) -> Option<&Duties> {
        self.duties.as_deref()
    }

    pub(super) fn duties_mut(&mut self) -> &mut Duties {
        self.duties.get_or_insert_default()
    }

    pub(super) fn task(&self) -> Option<Task> {
        self.duties()?.task
    }

    pub(super) fn upload(&self, to: NodeId) -> Option<&Upload> {
        self.duties()?.uploads.get(&to)
    }

    /// The round for which the oldest read waits, whether a client or a follower has sent it.
    pub(super) fn round_of_oldest_read(&self) -> Option<Round> {
        let of_follower = self.duties().and_then(|duties| duties.read_indexes.front()).map(|(_, read)| read);
        self.reads.front().into_iter().chain(of_follower).map(|read| read.round).min()
    }

    /// The progress of a server.
    pub(super) fn of(&self, id: NodeId) -> &Progress {
        &self.progress[usize::from(id.index())]
    }

    /// Mutable access to the progress of a server.
    pub(super) fn of_mut(&mut self, id: NodeId) -> &mut Progress {
        &mut self.progress[usize::from(id.index())]
    }

    /// The number of requests that would get no response if the leader stepped down now.
    pub(super) fn unanswered(&self) -> u64 {
        (self.waiting.len() + self.reads.len()) as u64
    }
}
