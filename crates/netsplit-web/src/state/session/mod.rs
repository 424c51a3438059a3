//! The sole owner of runs: branches with a shared past, the records that links encode, and the undo history.

mod branch;
mod budget;
mod counterpart;
mod found;
mod linking;
mod naming;
mod script;
mod stored;
mod tree;
mod undo;

use std::cell::OnceCell;
use std::rc::Rc;

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
pub use netsplit_scenarios::document::sketch::Sketch;
use netsplit_scenarios::edit::{code, own_script};
use netsplit_scenarios::exercise::{Exercise, ExerciseError};
use netsplit_scenarios::link::{Badge, Opened, Position};
use netsplit_scenarios::open::{check, open_read};
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::{BadIntervention, Intervention, Scheduled};
use netsplit_sim::run::{Progress, Run, Stopped};
use netsplit_sim::time::SimTime;
use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::{Layout, StageSize};
use netsplit_view::stage::scene::{self, Scene, Sketches};

pub use branch::{Branch, BranchId, Fork, Place};
pub use found::{FoundRun, with_protocol_of};
pub use linking::end_of_micro;
pub(crate) use naming::name_of_edit;
pub use naming::side_by_side;
use netsplit_words::{told, word};
pub use script::ScriptEdit;
use tree::Branches;
pub use undo::Act;
use undo::{History, UndoableChange};

/// An experiment that is open on the page, with all of its explored branches.
pub struct Session {
    branches: Branches,
    history: History,
    opened: Rc<RunRecord>,
    badge: Option<Badge>,
    unknown: Vec<(String, Option<String>)>,
    /// The exercise in `unknown`. It is read on first use, which keeps that code out of the main module.
    exercise: OnceCell<Option<Box<Result<Exercise, ExerciseError>>>>,
    layout: Layout,
    stored: stored::Stored,
}

/// The name of the branch that a link opens.
const FIRST_NAME: &str = word!("Original");

impl Session {
    /// Opens what a link named, at time zero. `unknown` holds the link's unrecognised items.
    pub fn new(opened: Opened, unknown: Vec<(String, Option<String>)>) -> Result<Self, OpenError> {
        let run = open_read(&opened.record)?;
        let record = Rc::new(opened.record);
        let first = Branch::new(BranchId(0), told(FIRST_NAME).to_owned(), Rc::clone(&record), run);
        let layout = Layout::of(&record);
        Ok(Self {
            branches: Branches::new(first),
            history: History::default(),
            opened: record,
            badge: opened.badge,
            unknown,
            exercise: OnceCell::new(),
            layout,
            stored: stored::Stored::default(),
        })
    }

    /// A standalone session for a record created in the page.
    pub fn alone(record: RunRecord) -> Result<Self, OpenError> {
        check(&record)?;
        Self::of_read(record)
    }

    /// Like `alone`, for a record that was already validated when it was read from a document.
    pub(crate) fn of_read(record: RunRecord) -> Result<Self, OpenError> {
        let opened = Opened { record, item: None, position: Position::default(), badge: None, versus: None };
        Self::new(opened, Vec::new())
    }

    /// A copy of the current run with `change` applied, also to the run that a reset restores.
    pub fn varied(&self, change: &dyn Fn(&mut RunRecord)) -> Result<Self, OpenError> {
        let varied = |record: &RunRecord| {
            let mut record = record.without_claims();
            change(&mut record);
            record
        };
        let session = Self::alone(varied(self.record()))?;
        Ok(Self { opened: Rc::new(varied(&self.opened)), layout: self.layout.clone(), ..session })
    }

    /// A standalone copy of a branch, with this session's layout.
    pub fn apart(&self, id: BranchId) -> Option<Self> {
        let branch = self.branches.get(id)?;
        let mut copy = branch.forked(BranchId(0));
        (copy.name, copy.named, copy.fork) = (branch.name.clone(), true, None);
        Some(Self {
            branches: Branches::new(copy),
            history: History::default(),
            opened: branch.record.clone(),
            badge: self.badge,
            unknown: Vec::new(),
            exercise: OnceCell::new(),
            layout: self.layout.following(&branch.record),
            stored: stored::Stored::default(),
        })
    }

    /// The branch that is shown.
    pub fn branch(&self) -> &Branch {
        self.branches.current()
    }

    /// All branches; each comes after its parent.
    pub fn branches(&self) -> &[Branch] {
        self.branches.all()
    }

    /// Where a branch forked from its parent, if they still share a past.
    pub fn fork_of(&self, branch: &Branch) -> Option<Fork> {
        self.branches.fork_of(branch)
    }

    /// The live execution of the branch that is shown.
    pub fn run(&self) -> &dyn Run {
        self.branch().run()
    }

    /// The record that the run's link encodes.
    pub fn record(&self) -> &RunRecord {
        self.branch().record()
    }

    /// The same, shared. While a clone is held, a change gives the session another pointer.
    pub(crate) fn shared_record(&self) -> &Rc<RunRecord> {
        &self.branch().record
    }

    /// The run as it was opened, which a reset restores.
    pub fn opened(&self) -> &RunRecord {
        &self.opened
    }

    /// The experiment.
    pub fn scenario(&self) -> &Scenario {
        &self.record().scenario
    }

    /// Why the run may differ from what the author of its link saw.
    pub fn badge(&self) -> Option<Badge> {
        self.badge
    }

    /// Whether parameters or flaws differ from those of the run that was opened.
    pub fn modified(&self) -> bool {
        let (now, then) = (self.scenario(), &self.opened.scenario);
        now.params != then.params || now.flaws != then.flaws
    }

    /// The positions of all nodes. Those of a graph depend on the stage's size, so only a scene has them.
    pub fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Moves a participant on the stage. Presentation only: no cut changes.
    pub(crate) fn move_node(&mut self, node: NodeId, to: Point) {
        self.layout = self.layout.with_moved(node, to);
    }

    /// From now on, a client that is cut off from its home uses another server. The past and the cursor stay.
    pub(crate) fn let_clients_reconnect(&mut self) -> Result<(), String> {
        let (now, place) = (self.run().now(), self.branch().place());
        if self.run().extension().reconnect_after.is_some_and(|after| after <= now) {
            return Ok(());
        }
        let mut record = self.record().clone();
        record.change_extension(|extension| extension.reconnect_after = Some(now));
        self.replace(record).map_err(|error| error.to_string())?;
        self.seek(place).map_err(|stopped| stopped.to_string())
    }

    /// The latest moment in any branch that the cursor has reached or that a fault schedule mentions.
    pub fn furthest(&self) -> SimTime {
        self.branches().iter().map(Branch::horizon).max().unwrap_or_default()
    }

    /// The drawings of the walls that are active at the cursor or were active earlier.
    pub fn sketches(&self) -> Sketches {
        scene::sketches_of(self.record(), self.run())
    }

    /// Everything besides the run that a stage of this size depends on.
    pub fn scene(&self, size: StageSize) -> Scene {
        let scene = Scene { layout: self.layout.clone(), sketches: self.sketches(), size };
        netsplit_view::stage::graph::fitted(self.run(), scene)
    }

    /// A wall ID that this run has never used.
    pub fn free_wall(&self) -> WallId {
        let used = self.record().script.iter().filter_map(|entry| match entry.what {
            Intervention::SetWall(wall, _) => Some(wall.0),
            _ => None,
        });
        WallId(used.max().map_or(1, |highest| highest.saturating_add(1)))
    }

    /// Reduces memory use while the session is hidden. The cursor does not move.
    pub(crate) fn put_away(&mut self) {
        self.branches.current_mut().keep_less();
    }

    /// Called when the session is shown again.
    pub(crate) fn take_up(&mut self) {
        self.branches.current_mut().enter();
    }

    /// Moves the cursor immediately to the nearest stored instant before a place.
    pub fn approach(&mut self, place: Place) -> Result<(), Stopped> {
        self.branches.current_mut().approach(place)
    }

    /// Advances toward a place by at most `budget` events.
    pub(crate) fn run_towards(&mut self, place: Place, budget: u32) -> Result<Progress, Stopped> {
        self.branches.current_mut().run_towards(place, budget)
    }

    /// Moves the cursor to a place, with no time budget.
    pub fn seek(&mut self, place: Place) -> Result<(), Stopped> {
        self.approach(place)?;
        while self.run_towards(place, u32::MAX)? == Progress::Underway {}
        Ok(())
    }

    /// Advances by one event or intervention.
    pub fn step_forward(&mut self) -> Result<Progress, Stopped> {
        self.branches.current_mut().step_forward()
    }

    /// Applies an intervention now. If anything after the cursor is known or scheduled, this starts a new
    /// branch and keeps both; returns whether it did.
    pub fn intervene(&mut self, what: Intervention, sketch: Option<Sketch>) -> Result<bool, BadIntervention> {
        self.intervene_before(what, sketch, &[])
    }

    /// The same, but the later entries of the fault schedule that are in `stays` still happen.
    pub(crate) fn intervene_before(
        &mut self,
        what: Intervention,
        sketch: Option<Sketch>,
        stays: &[Scheduled],
    ) -> Result<bool, BadIntervention> {
        let what = self.apart_from(what, stays);
        if !self.branch().has_future(stays) {
            let change = self.record_change();
            self.branches.current_mut().intervene(what, sketch, stays)?;
            self.noted(change);
            return Ok(false);
        }
        let (shown, place) = (self.branch().id, self.branch().place());
        let id = self.branches.fresh();
        let mut fork = self.branch().forked(id);
        fork.intervene(what, sketch, stays)?;
        self.branches.insert(fork);
        self.branches.show(id);
        self.noted(UndoableChange::Absent { branch: id, shown, place });
        Ok(true)
    }

    /// Renumbers a new wall that one of these entries would replace.
    fn apart_from(&self, what: Intervention, entries: &[Scheduled]) -> Intervention {
        let is_taken =
            |id| entries.iter().any(|it| matches!(it.what, Intervention::SetWall(own, _) if own == id));
        let stands = |id| self.run().walls().iter().any(|(wall, _)| *wall == id);
        match what {
            Intervention::SetWall(id, cuts) if is_taken(id) && !stands(id) => {
                Intervention::SetWall(self.free_wall(), cuts)
            }
            what => what,
        }
    }

    /// Records how to undo a change. The differences between branches may have changed too.
    fn noted(&mut self, change: UndoableChange) {
        self.history.note(change);
        self.follow_records();
    }

    /// Updates the layout and the branch names after records have changed or another one is shown.
    fn follow_records(&mut self) {
        self.layout = self.layout.following(self.record());
        self.stored.is_outdated = true;
        self.branches.name_by_difference(&self.opened, told(FIRST_NAME));
    }

    /// Renames a branch; an empty name is ignored.
    pub fn rename(&mut self, id: BranchId, name: &str) {
        let name: String = name.trim().chars().take(naming::LONGEST_NAME).collect();
        if let Some(branch) = self.branches.get_mut(id).filter(|_| !name.is_empty()) {
            (branch.name, branch.named) = (name, true);
            self.stored.is_outdated = true;
        }
    }

    /// Shows another branch. Returns the place to move the cursor to, which is at the same time.
    pub fn show(&mut self, id: BranchId) -> Option<Place> {
        let place = Place::At(self.run().now());
        let is_shown = self.branches.show(id);
        self.follow_records();
        is_shown.then_some(place)
    }

    /// Deletes a branch, unless it is the only one. Returns the new cursor position if it was the current branch.
    pub fn delete(&mut self, id: BranchId) -> Option<Place> {
        let mut place = None;
        if id == self.branch().id {
            let parent =
                self.branch().fork.map(|fork| fork.from).filter(|id| self.branches.get(*id).is_some());
            let other =
                parent.or(self.branches().iter().map(|branch| branch.id).find(|other| *other != id))?;
            place = self.show(other);
        }
        let removed = self.branches.remove(id)?;
        self.noted(UndoableChange::Present(Box::new(removed)));
        place
    }

    /// Replaces the record, for another seed, parameter or flaw. The run restarts at time zero.
    pub fn replace(&mut self, record: impl Into<Rc<RunRecord>>) -> Result<(), OpenError> {
        let change = self.record_change();
        self.branches.current_mut().take(record.into())?;
        self.noted(change);
        Ok(())
    }

    /// Restores the run as it was opened: switches to a branch that still matches it, or else reverts this
    /// one. Returns whether anything was reverted; the caller moves the cursor to the start.
    pub fn reset(&mut self) -> Result<bool, OpenError> {
        let begun = self.begun();
        self.layout = Layout::of(&begun);
        let untouched = self.branches().iter().find(|branch| branch.record == begun);
        match untouched.map(|branch| branch.id) {
            Some(id) => {
                self.show(id);
                Ok(false)
            }
            None => self.replace(begun).map(|()| true),
        }
    }

    /// The run as it was opened, except for the protocol's script: that is the user's work, and is reverted separately.
    fn begun(&self) -> Rc<RunRecord> {
        match code::text(self.scenario())
            .filter(|text| code::text(&self.opened.scenario).as_ref() != Some(text))
        {
            None => self.opened.clone(),
            Some(text) => {
                let mut record = self.opened.without_claims();
                code::set(&mut record.scenario, &text);
                own_script::describe(&mut record.scenario, &self.opened.scenario);
                Rc::new(record)
            }
        }
    }
}
