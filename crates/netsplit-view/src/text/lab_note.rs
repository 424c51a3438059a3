//! What a lab says in place of the narration: why a wall shows nothing, or that it waits for the user.

use std::collections::BTreeSet;

use netsplit_sim::collections::inserted;
use netsplit_sim::describe::{Mark, shown_value};
use netsplit_sim::history::{Function, OpRow, Outcome};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use crate::stage::groups::{self, Partition};
use crate::stage::layout::Layout;
use crate::stage::results::is_by_hand;
use crate::stage::wall_picture::side_view;

/// Why the walls do not set one client's side against the other's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss {
    /// This client reaches no server.
    NoServer(NodeId),
    /// All clients reach the same servers.
    SameSide,
    /// No side can both read and write.
    TooFewServers {
        /// Whether any client has read so far.
        has_reads: bool,
        /// Whether more than one wall stands.
        has_several_walls: bool,
        /// Whether a server is down or paused.
        has_stopped_server: bool,
    },
}

impl Miss {
    /// `None` without a wall, or if there is something to see. Single cut links are taken to be deliberate.
    pub fn of(run: &dyn Run) -> Option<Self> {
        let (topology, sides) = (run.topology(), sides(run));
        let reached = |client| reached(run, client);
        if let Some(client) = topology.clients().find(|client| reached(*client).is_empty()) {
            Some(Self::NoServer(client))
        } else if sides.len() < 2 || topology.clients < 2 {
            None
        } else if sides.iter().all(|side| !side_view(run, side).able) {
            let has_reads = run.history().iter().any(|row| row.operation.is_read());
            let has_stopped_server = topology.servers().any(|server| run.status(server) != Status::Up);
            Some(Self::TooFewServers {
                has_reads,
                has_several_walls: run.walls().len() > 1,
                has_stopped_server,
            })
        } else {
            sides
                .iter()
                .any(|side| topology.clients().all(|it| reached(it) == *side))
                .then_some(Self::SameSide)
        }
    }

    /// It names the next move, unless a [better wall](better_wall) is offered. `has_numbers` means that the lab has
    /// numbers to choose.
    pub fn sentence(self, has_better_wall: bool, has_numbers: bool) -> String {
        match self {
            Self::NoServer(client) => {
                say!("{client} reaches no server, so no design could serve it.", client)
            }
            Self::SameSide => say!("The clients are on the same side. Part them to see more.").to_owned(),
            Self::TooFewServers { has_reads, has_several_walls, has_stopped_server } => {
                let lack = if has_reads {
                    say!("No side has enough servers for both reads and writes.")
                } else {
                    say!("No side has enough servers for a write.")
                };
                let next = match (has_better_wall, has_several_walls) {
                    (true, _) => "",
                    (false, true) => say!("Remove a wall."),
                    _ if has_stopped_server => say!("Bring a server back, or remove the wall."),
                    _ if has_numbers => say!("Try other numbers below."),
                    _ => say!("Remove the wall."),
                };
                [lack, " ", next].concat().trim_end().to_owned()
            }
        }
    }
}

fn is_open(run: &dyn Run, link: Link) -> bool {
    !run.is_cut(link) && !run.is_cut(link.reversed())
}

pub(super) fn sides(run: &dyn Run) -> Vec<BTreeSet<NodeId>> {
    groups::components(run.topology().servers(), |link| is_open(run, link))
}

pub(super) fn reached(run: &dyn Run, client: NodeId) -> BTreeSet<NodeId> {
    run.topology().servers().filter(|server| is_open(run, Link::new(client, *server))).collect()
}

fn last_elected(run: &dyn Run) -> Option<NodeId> {
    let mut elections = run.known_marks().iter().filter(|it| it.mark == Mark::Election);
    elections.rfind(|it| it.moment.step <= run.step())?.node
}

/// Why a client on the larger side is not served yet: the wall has taken its leader.
pub fn awaited_election(run: &dyn Run) -> Option<String> {
    let leader = last_elected(run)?;
    let sides = sides(run);
    let side = sides.iter().find(|side| !side.contains(&leader) && side_view(run, side).able)?;
    let client = run.topology().clients().find(|client| side.is_subset(&reached(run, *client)))?;
    Some(say!(
        "The leader {leader} is cut off. {client} must wait until its side has elected another.",
        leader,
        client
    ))
}

/// A wall that cuts off the last client with its home, if the rest of the cluster can go on without them.
pub fn better_wall(run: &dyn Run, layout: &Layout) -> Option<Partition> {
    run.topology().clients().last().and_then(|_| minority(run, layout, 1))
}

/// The wall for a reader who has not said where: the last client with the largest minority that the others can do
/// without, or else with its home alone. If that minority can include the leader, it does.
pub fn usual_wall(run: &dyn Run, layout: &Layout) -> Partition {
    let mut sizes = (1..=run.topology().servers.saturating_sub(1) / 2).rev();
    sizes
        .find_map(|size| with_leader(run, layout, size).or_else(|| minority(run, layout, size)))
        .unwrap_or_else(|| around(&cut_off(run, layout, 1), layout))
}

/// `None` if it would take another client's home, or leave the rest unable to go on.
fn minority(run: &dyn Run, layout: &Layout, size: u16) -> Option<Partition> {
    apart(run, layout, &cut_off(run, layout, size), size)
}

/// So many neighbours that include both the leader and the home of a client, with that client.
fn with_leader(run: &dyn Run, layout: &Layout, size: u16) -> Option<Partition> {
    let (leader, servers) = (last_elected(run)?, run.topology().servers);
    let clients = Vec::from_iter(run.topology().clients());
    let sides = clients.into_iter().rev().flat_map(|client| {
        (0..size).map(move |back| {
            let first = layout.home(client).index() + servers - back;
            BTreeSet::from_iter(
                (first..first + size).map(|index| NodeId::server(index % servers)).chain([client]),
            )
        })
    });
    sides.filter(|side| side.contains(&leader)).find_map(|side| apart(run, layout, &side, size))
}

fn apart(run: &dyn Run, layout: &Layout, side: &BTreeSet<NodeId>, size: u16) -> Option<Partition> {
    let topology = run.topology();
    let rest = topology.servers().filter(|id| !side.contains(id)).collect();
    let mut others = topology.clients().filter(|id| !side.contains(id));
    let takes_home = size > 1 && others.any(|client| side.contains(&layout.home(client)));
    (side_view(run, &rest).able && !takes_home).then(|| around(side, layout))
}

/// The last client, and so many servers from its home on.
fn cut_off(run: &dyn Run, layout: &Layout, size: u16) -> BTreeSet<NodeId> {
    let (client, servers) = (run.topology().clients().last(), run.topology().servers.max(1));
    let first = client.map_or(servers - size, |client| layout.home(client).index());
    (first..first + size).map(|index| NodeId::server(index % servers)).chain(client).collect()
}

fn around(side: &BTreeSet<NodeId>, layout: &Layout) -> Partition {
    let sides = layout.topology().everyone().map(|id| (id, usize::from(side.contains(&id))));
    groups::sketch_for_groups(&inserted(sides), layout)
}

/// If the user's latest write has overlapped an automatic one, a read of either value is not stale.
pub fn rival_write(run: &dyn Run) -> Option<String> {
    let mut writes = run.history().iter().rev().filter(|row| row.operation.function == Function::Write);
    let own = writes.next().filter(|row| is_by_hand(run, row) && !run.walls().is_empty())?;
    let overlaps = |row: &&OpRow| matches!(row.returned_by(run.step()), Some((end, Outcome::Ok(_))) if end.time >= own.invoked.time);
    let rival = writes.take(run.topology().clients.into()).find(overlaps)?;
    Some(say!(
        "{client} was still writing {value}, so either value may count as the newer. Write once more.",
        client = rival.client,
        value = shown_value(rival.operation.value)
    ))
}
