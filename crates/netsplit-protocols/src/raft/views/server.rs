//! The view of a server: its state in the order of Figure 2, its log and its store.

use netsplit_sim::describe::{Field, Images, NodeView, Panel, Window};
use netsplit_sim::id::NodeId;
use netsplit_words::{say, word};

use super::{field, log, shown_index, shown_node};
use crate::kit::key_values;
use crate::quorum::ServerSet;
use crate::raft::Raft;
use crate::raft::about::role;
use crate::raft::config::Config;
use crate::raft::disk::Disk;
use crate::raft::install_snapshot::Download;
use crate::raft::members::{Majority, Members, Quorum, listed};
use crate::raft::membership::Seat;
use crate::raft::server::{Role, Server};

/// Builds the full view of a server.
pub(in crate::raft) fn view(
    config: &Config,
    initial: Members,
    id: NodeId,
    server: Option<&Server>,
    disk: Images<'_, Raft>,
    window: Window,
) -> NodeView {
    let mut fields = persistent(disk.live);
    let members = disk.live.log.members().unwrap_or(initial);
    if disk.live.log.members().is_some() || initial != Members::first(config.servers) {
        fields.extend(configuration(members));
    }
    fields.extend(disk.live.log.snapshot().map(|snapshot| {
        field("snapshot_index", snapshot.index, word!("The last entry that its snapshot covers; on disk."))
    }));
    let mut panels = vec![Panel::Log(log::panel(id, members, server, disk, window))];
    if let Some(server) = server {
        fields.extend(volatile(server));
        fields.extend(role_fields(members, server));
        fields.extend(download(server));
        panels.push(Panel::Table(key_values::panel(server.state_machine.values())));
    }
    NodeView {
        role: role(server),
        badge: say!("term {current_term}", current_term = disk.live.current_term),
        fields,
        panels,
    }
}

/// A server's role. A crashed server counts as a follower, since it would restart as one.
pub(in crate::raft) fn role(server: Option<&Server>) -> u16 {
    let Some(server) = server else { return role::FOLLOWER };
    match (&server.role, server.seat) {
        (Role::Follower, Seat::Voter) => role::FOLLOWER,
        (Role::Follower, Seat::Learner) => role::LEARNER,
        (Role::Follower, Seat::Spare) => role::SPARE,
        (Role::PreCandidate(_), _) => role::PRE_CANDIDATE,
        (Role::Candidate(_), _) => role::CANDIDATE,
        (Role::Leader(_), _) => role::LEADER,
    }
}

fn configuration(members: Members) -> [Field; 3] {
    let shown = |servers: ServerSet| if servers.is_empty() { shown_node(None) } else { listed(servers) };
    [
        field(
            "voters",
            shown(members.voters),
            word!("The voters of the last configuration in its log, committed or not."),
        ),
        field(
            "old_voters",
            shown(members.outgoing),
            word!("In a joint configuration, the second set of which a majority is needed."),
        ),
        field("learners", shown(members.learners), word!("The members that get the log but have no vote.")),
    ]
}

fn download(server: &Server) -> Option<Field> {
    let Download { received, bytes, .. } = server.download;
    server.download.is_beyond(server.commit_index).then(|| {
        let share = say!("{received} of {bytes} bytes", received, bytes);
        field(
            "snapshot_received",
            share,
            word!("How much of the leader's snapshot has arrived; lost in a crash."),
        )
    })
}

fn persistent(disk: &Disk) -> Vec<Field> {
    vec![
        field(
            "current_term",
            disk.current_term,
            word!("Latest term this server has seen; on disk, never decreases."),
        ),
        field(
            "voted_for",
            shown_node(disk.voted_for),
            word!("The candidate that received its vote in the current term; on disk."),
        ),
        field(
            "last_log_index",
            shown_index(disk.log.last_index()),
            word!("Index of its last log entry; on disk."),
        ),
        field(
            "last_log_term",
            disk.log.last_term(),
            word!("Term of its last log entry; decides whose log is up-to-date."),
        ),
    ]
}

fn volatile(server: &Server) -> Vec<Field> {
    vec![
        field(
            "commit_index",
            shown_index(server.commit_index),
            word!("Highest entry it knows to be committed; in memory, never decreases until a crash."),
        ),
        field(
            "last_applied",
            shown_index(server.state_machine.last_applied()),
            word!("Highest entry it has applied to its state machine; follows commit_index."),
        ),
        field(
            "leader",
            shown_node(server.leader),
            word!("The server it believes is the leader, to which it redirects clients."),
        ),
        field(
            "election_timeout",
            server.election_timeout,
            word!("How long it waits to hear from a leader; chosen randomly each time."),
        ),
    ]
}

/// The fields specific to a server's role.
fn role_fields(members: Members, server: &Server) -> Vec<Field> {
    let tally = |votes: &ServerSet| {
        let of = |majority: Majority| {
            let (votes, servers) = (majority.count(*votes), majority.of.count());
            say!("{votes} of {servers}, needs {majority}", votes, servers, majority = majority.needed)
        };
        let Quorum { new, old } = members.quorum();
        Vec::from_iter(old.into_iter().chain([new]).map(of)).join(" → ")
    };
    match &server.role {
        Role::Follower => Vec::new(),
        Role::PreCandidate(votes) => {
            vec![field("pre_votes", tally(votes), word!("Servers that would vote for it, itself included."))]
        }
        Role::Candidate(votes) => {
            vec![field(
                "votes",
                tally(votes),
                word!("Votes received in this term; its own counts once it is on disk."),
            )]
        }
        Role::Leader(leadership) => {
            let unanswered = leadership.unanswered();
            vec![field(
                "unanswered",
                unanswered,
                word!("Requests waiting for a majority; dropped when the leader steps down."),
            )]
        }
    }
}
