//! Who is served at each consistency level, and whether a read can be stale: by arithmetic, and by runs.

use std::collections::BTreeSet;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
pub use netsplit_scenarios::registry::level::Level;
use netsplit_scenarios::registry::level::{LevelAt, fit_apart};
use netsplit_sim::history::{Operation, Outcome, Value};
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::{BadIntervention, CrashKind, Intervention};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use serde_json::json;
use thiserror::Error;

/// The servers of a region, each with a replica of every key.
pub const REPLICAS: u8 = 3;

/// The state of the first region during both the write and the read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Situation {
    /// Nothing has failed.
    Healthy,
    /// One of its servers has crashed.
    ServerDown,
    /// It cannot reach the other regions.
    RegionCutOff,
}

/// One column of the table.
#[derive(Clone, Copy, Debug)]
pub struct Deployment {
    /// The number of regions.
    pub regions: usize,
    /// What has failed.
    pub situation: Situation,
}

/// What can happen in a deployment.
#[derive(Debug, Default)]
pub struct Behaviour {
    writes: BTreeSet<LevelAt>,
    reads: BTreeSet<LevelAt>,
    /// An acknowledged write, and a later read that misses it.
    misses: BTreeSet<(LevelAt, LevelAt)>,
}

/// What one pair of levels gives.
#[derive(Debug, PartialEq, Eq)]
pub struct Cell {
    /// The regions whose clients can write.
    pub writers: Vec<usize>,
    /// The regions whose clients can read.
    pub readers: Vec<usize>,
    /// Whether a read can miss a write from its own region.
    pub is_stale_within: bool,
    /// Whether a read can miss a write from another region.
    pub is_stale_across: bool,
}

/// Why a run could not be made.
#[derive(Debug, Error)]
pub enum RunError {
    #[error(transparent)]
    /// Its scenario is invalid.
    Open(#[from] OpenError),
    #[error(transparent)]
    /// One of its faults or requests was refused.
    Intervention(#[from] BadIntervention),
}

impl Behaviour {
    /// The result for this pair of levels.
    pub fn cell(&self, write: Level, read: Level) -> Cell {
        let served =
            |all: &BTreeSet<LevelAt>, level| all.iter().filter(|at| at.0 == level).map(|at| at.1).collect();
        let is_stale =
            |within| self.misses.iter().any(|(w, r)| (w.0, r.0, w.1 == r.1) == (write, read, within));
        Cell {
            writers: served(&self.writes, write),
            readers: served(&self.reads, read),
            is_stale_within: is_stale(true),
            is_stale_across: is_stale(false),
        }
    }
}

impl Deployment {
    fn running(self, region: usize) -> u8 {
        REPLICAS - u8::from(region == 0 && self.situation == Situation::ServerDown)
    }

    fn are_connected(self, one: usize, other: usize) -> bool {
        self.situation != Situation::RegionCutOff || (one == 0) == (other == 0)
    }

    /// An operation is served if it reaches enough replicas. A read can be stale if it is on the other side of the
    /// cut, or if there are enough replicas for the read and the write to have none in common.
    pub fn predicted(self) -> Behaviour {
        let fit = |operations: &[LevelAt]| {
            let reached =
                |region| if self.are_connected(operations[0].1, region) { self.running(region) } else { 0 };
            fit_apart(
                operations,
                &vec![REPLICAS; self.regions],
                &Vec::from_iter((0..self.regions).map(reached)),
            )
        };
        let all = (0..self.regions).flat_map(|region| Level::ASCENDING.map(|level| (level, region)));
        let served = BTreeSet::from_iter(all.filter(|at| fit(&[*at])));
        let pairs = served.iter().flat_map(|write| served.iter().map(|read| (*write, *read)));
        let misses = pairs
            .filter(|(write, read)| !self.are_connected(write.1, read.1) || fit(&[*write, *read]))
            .collect();
        Behaviour { writes: served.clone(), reads: served, misses }
    }

    /// One run for each way to divide the running servers of the regions in two. Clients write on one side, at every
    /// level and in every region, and then read on the other.
    pub fn observed(self) -> Result<Behaviour, RunError> {
        let (start, mut seen) = (self.start()?, Behaviour::default());
        let ways = usize::from(REPLICAS) + 1;
        for split in 0..ways.pow(self.regions as u32) {
            let writing = |region: usize| (split / ways.pow(region as u32) % ways) as u8;
            let is_writing = |id: NodeId| id.index() as u8 % REPLICAS < writing(region_of(id));
            let mut run = start.fork();
            divide(&mut *run, WallId(2), is_writing)?;
            let running = (0..self.regions)
                .map(|region| (0..self.running(region)).map(move |place| server(region, place)));
            let [writers, readers] = [true, false].map(|side| {
                running.clone().filter_map(move |mut all| all.find(|id| is_writing(*id) == side))
            });
            let writes = successes(&mut *run, writers, Operation::write(0, 1))?;
            seen.writes.extend(writes.iter().map(|(write, _)| write));
            for (read, value) in successes(&mut *run, readers, Operation::read(0))? {
                seen.reads.insert(read);
                seen.misses.extend(
                    writes.iter().filter(|_| value == Value::Absent).map(|(write, _)| (*write, read)),
                );
            }
        }
        Ok(seen)
    }

    /// A run in this situation, with a client for each level.
    fn start(self) -> Result<Box<dyn Run>, RunError> {
        let region = |region| {
            let members = Vec::from_iter((0..REPLICAS).map(|place| server(region, place)));
            json!({ "name": format!("{region}"), "members": members, "round_trips": vec!["10ms"; region + 1] })
        };
        let client = |(index, level): (u16, Level)| json!({ "nodes": [NodeId::client(index)], "params": { "read_level": level.name(), "write_level": level.name() } });
        let document = json!({
            "protocol": "quorum-replication",
            "nodes": self.regions * usize::from(REPLICAS),
            "until": "100s",
            "params": { "preset": "cassandra", "n": REPLICAS },
            "clients": Level::ASCENDING.map(|_| json!({})),
            "rollouts": Vec::from_iter((0..).zip(Level::ASCENDING).map(client)),
            "script": [{ "at": 0, "do": { "set": { "regions": Vec::from_iter((0..self.regions).map(region)) } } }],
        });
        let mut run = open(&RunRecord::from_json(&document.to_string())?)?;
        wait(&mut *run)?;
        match self.situation {
            Situation::Healthy => {}
            Situation::ServerDown => {
                run.intervene(Intervention::Crash(server(0, REPLICAS - 1), CrashKind::KeepWritten))?;
            }
            Situation::RegionCutOff => divide(&mut *run, WallId(1), |id| region_of(id) == 0)?,
        }
        Ok(run)
    }
}

fn server(region: usize, place: u8) -> NodeId {
    NodeId::server(u16::from(region as u8 * REPLICAS + place))
}

fn region_of(server: NodeId) -> usize {
    usize::from(server.index()) / usize::from(REPLICAS)
}

fn divide(run: &mut dyn Run, wall: WallId, side: impl Fn(NodeId) -> bool) -> Result<(), BadIntervention> {
    let topology = run.topology();
    let links = topology.servers().flat_map(|from| topology.servers().map(move |to| Link::new(from, to)));
    run.intervene(Intervention::SetWall(
        wall,
        links.filter(|link| side(link.from) != side(link.to)).collect(),
    ))
    .map(drop)
}

/// Long enough for any request to end.
fn wait(run: &mut dyn Run) -> Result<(), BadIntervention> {
    run.seek(run.now() + SimDuration::from_millis(500)).map_err(BadIntervention::Stopped)
}

/// Tries an operation at every level through each coordinator.
fn successes(
    run: &mut dyn Run,
    coordinators: impl Iterator<Item = NodeId>,
    operation: Operation,
) -> Result<Vec<(LevelAt, Value)>, BadIntervention> {
    let mut done = Vec::new();
    for via in coordinators {
        let mut ask = |client, operation| {
            run.intervene(Intervention::Request {
                client: NodeId::client(client),
                operation,
                via: Some(via),
            })?;
            wait(run).map(|()| run.history().last().and_then(|row| row.returned.clone()))
        };
        // A write of another key shows the coordinator which servers it cannot reach.
        ask(0, Operation::write(1, 1))?;
        for (client, level) in (0..).zip(Level::ASCENDING) {
            if let Some((_, Outcome::Ok(value))) = ask(client, operation)? {
                done.push(((level, region_of(via)), value));
            }
        }
    }
    Ok(done)
}
