//! Runs used as fixtures for the view models, each stepped to the required state.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_scenarios::gallery::find;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::Mark;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::geometry::Point;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::layout::{Layout, StageSize};
use netsplit_view::stage::scene::{Scene, Sketches};
use netsplit_view::stage::wall;

/// A run and its scene.
pub(super) struct Story {
    pub record: RunRecord,
    pub run: Box<dyn Run>,
    pub scene: Scene,
}

/// Five servers and two clients with workloads, at the start of the run. These tests have their own document,
/// so that changes to the gallery do not affect them.
pub(super) fn beginning() -> Story {
    opened(include_str!("scenario.json"))
}

/// A scenario of the gallery, at its start.
pub(super) fn of_gallery(path: &str) -> Story {
    of_record(&find(path).expect("it is in the gallery").record().expect("it is well-formed"))
}

fn opened(document: &str) -> Story {
    of_record(&RunRecord::from_json(document).expect("it is well-formed"))
}

pub(super) fn of_record(record: &RunRecord) -> Story {
    let homes: Vec<_> = record.scenario.clients.iter().map(|client| client.home).collect();
    let run = open(record).expect("it opens");
    let layout = Layout::new(run.topology(), &homes);
    Story {
        record: record.clone(),
        run,
        scene: Scene { layout, sketches: Sketches::new(), size: StageSize::default() },
    }
}

/// The run right after the first mark of a kind.
pub(super) fn first(mark: Mark) -> Story {
    let mut story = beginning();
    story.go_to(mark, 1);
    story
}

/// The first leader is walled off with one neighbour, and the others have elected a new one.
pub(super) fn walled_off() -> Story {
    let mut story = first(Mark::Election);
    story.pass(500);
    let sketch = story.wall_off_leader();
    let cuts = wall::cuts(&sketch, &story.scene.layout, story.run.topology());
    story.raise(sketch, cuts);
    let elections = story.marks(Mark::Election);
    story.go_to(Mark::Election, elections + 1);
    story
}

/// n2 votes for whoever asks first, and keeps that vote only in memory.
const FORGETFUL_VOTER: &str = r#"
fn start() {
    this.voted = false;
    this.role = "follower";
    this.votes = [me];
    this.asked = [];
    if me == 1 { after(10, "stand"); }
    if me == 3 { after(500, "stand"); }
}
fn on_stand() { send(2, "ask", #{}); }
fn on_ask(from, m) {
    this.asked.push(from);
    if !this.voted { this.voted = true; send(from, "vote", #{}); }
}
fn on_vote(from, m) { this.votes.push(from); this.role = "leader"; }
// Two servers lead.
fn never_two_leaders(nodes) { nodes.filter(|node| node.role == "leader").len() > 1 }
"#;

/// A script in which n2 votes for n1, crashes, restarts and votes for n3, played until both lead. In between,
/// n4, which takes no part, crashes and restarts too.
pub(super) fn two_leaders() -> Story {
    let faults = r#"[
        { "at": "200ms", "do": { "crash": "n2" } }, { "at": "300ms", "do": { "restart": "n2" } },
        { "at": "350ms", "do": { "crash": "n4" } }, { "at": "400ms", "do": { "restart": "n4" } }
    ]"#;
    let mut story = opened(&format!(
        r#"{{ "schema": 1, "protocol": "script", "nodes": 4, "clients": [], "until": "2s",
              "params": {{ "code": {FORGETFUL_VOTER:?} }}, "script": {faults} }}"#
    ));
    story.go_to(Mark::Violation, 1);
    story
}

impl Story {
    /// Advances time.
    pub(super) fn pass(&mut self, millis: u64) {
        let target = self.run.now() + SimDuration::from_millis(millis);
        self.run.seek(target).expect("time passes");
    }

    /// Steps until the run has `count` marks of a kind.
    pub(super) fn go_to(&mut self, mark: Mark, count: usize) {
        while self.marks(mark) < count {
            assert!(self.run.now() < self.run.until(), "no {} number {count}", mark.name());
            self.run.step_forward().expect("it steps");
        }
    }

    /// Applies an intervention.
    pub(super) fn does(&mut self, what: Intervention) {
        self.run.intervene(what).expect("it can be part of the run");
    }

    /// Makes a client send a write request.
    pub(super) fn write(&mut self, client: u16, number: i64, via: Option<NodeId>) {
        let operation = Operation::write(0, number);
        self.does(Intervention::Request { client: NodeId::client(client), operation, via });
    }

    /// The leader: the first server whose role is the one that an election confers.
    pub(super) fn leader(&self) -> NodeId {
        let leads = |id: &NodeId| {
            let role = self.run.node(*id).role;
            self.run.about().roles[usize::from(role)].tone == netsplit_sim::describe::Tone::Lead
        };
        self.run.topology().servers().find(leads).expect("somebody is in charge")
    }

    /// Raises a wall.
    pub(super) fn raise(&mut self, sketch: Sketch, cuts: BTreeSet<Link>) -> WallId {
        let id = wall::next_id(&*self.run, &self.scene.sketches);
        self.scene.sketches.insert(id, sketch);
        self.does(Intervention::SetWall(id, cuts));
        id
    }

    fn marks(&self, mark: Mark) -> usize {
        let step = self.run.step();
        self.run
            .known_marks()
            .iter()
            .filter(|marked| marked.moment.step <= step && marked.mark == mark)
            .count()
    }

    /// A stroke that leaves the leader and the next server clockwise on one side.
    fn wall_off_leader(&self) -> Sketch {
        let leader = self.leader();
        let servers = self.run.topology().servers;
        let next = NodeId::server((leader.index() + 1) % servers);
        let (a, b) = (self.scene.layout.at(leader), self.scene.layout.at(next));
        let middle = Point::new(500.0, 470.0);
        let through = middle.towards(a.towards(b, 0.5), 0.55);
        let along = Point::new(-(through - middle).y, (through - middle).x);
        wall::stroke(&[through - along * 2.0, through + along * 2.0], false).expect("it has length")
    }
}

impl Story {
    /// What the stage draws at the cursor.
    pub(super) fn content(&self) -> StageContent {
        let board = Board::new(1_000.0, 600.0);
        StageContent::new(&*self.run, &self.record.scenario, &self.scene, (&board, None), None)
    }
}
