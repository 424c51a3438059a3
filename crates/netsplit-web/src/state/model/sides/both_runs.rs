//! Applies the same change to both compared runs, where possible.
//!
//! A user action goes to the active run first. Unless it is restricted to that run, it is also applied to the
//! other one. If it is impossible in one run, it is still applied to the other, and a notice says so.

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::error::OpenError;
use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_words::say;

use crate::state::model::{Effects, Model, Sides, Versus};
use crate::state::session::{Act, Place, ScriptEdit, Session, Sketch};
use crate::state::stage_contract::Side;

/// The outcome of an action in the inactive run: success or the reason for failure. `None` if it was not
/// meant for that run.
pub(crate) type OtherRunOutcome<T = ()> = Option<Result<T, String>>;

/// Describes which runs the user's changes affect.
pub fn reach(only_here: bool) -> &'static str {
    if only_here {
        say!("Your actions affect only the run that you click.")
    } else {
        say!("Your actions affect both runs.")
    }
}

impl Sides {
    /// The inactive run, brought to the same time, if actions apply to it.
    pub(crate) fn reached(&mut self) -> Option<&mut Versus> {
        let now = self.active.run().now();
        let versus = self.versus.as_mut().filter(|versus| !versus.only_here)?;
        versus.catch_up(now);
        Some(versus)
    }

    /// A wall ID that neither run uses.
    pub fn free_wall(&self) -> WallId {
        self.side(Side::First).free_wall().max(self.side(Side::Second).free_wall())
    }

    /// Renumbers a new wall if the other run already uses its ID for a wall of its own.
    pub(crate) fn numbered(&self, what: Intervention) -> Intervention {
        let stands = |side, id| self.side(side).run().walls().iter().any(|(wall, _)| *wall == id);
        match what {
            Intervention::SetWall(id, cuts)
                if !stands(self.in_hand(), id) && stands(self.in_hand().other(), id) =>
            {
                Intervention::SetWall(self.free_wall(), cuts)
            }
            what => what,
        }
    }

    /// Translates an intervention on the active run into its equivalent for the inactive run.
    pub(crate) fn counterpart(
        &mut self,
        what: &Intervention,
        sketch: Option<&Sketch>,
    ) -> OtherRunOutcome<(Intervention, Option<Sketch>)> {
        self.reached()?;
        let versus = self.versus.as_ref()?;
        if versus.session.run().now() != self.active.run().now() {
            return Some(Err(say!("the run has ended").to_owned()));
        }
        Some(versus.session.counterpart(what, sketch, &self.active))
    }

    /// Changes the inactive run.
    pub(crate) fn change_beside<T>(
        &mut self,
        wanted: OtherRunOutcome<T>,
        change: impl FnOnce(&mut Session, T) -> Result<(), String>,
    ) -> OtherRunOutcome {
        let versus = self.versus.as_mut()?;
        let done = wanted?.and_then(|wanted| change(&mut versus.session, wanted));
        Some(done)
    }

    /// The equivalent edit for the fault schedule of the inactive run.
    pub(crate) fn counterpart_of_edit(&mut self, edit: &ScriptEdit) -> OtherRunOutcome<ScriptEdit> {
        self.reached()?;
        let versus = self.versus.as_ref()?;
        Some(versus.session.counterpart_of_edit(edit, &self.active))
    }

    /// Returns whether a setup change also applies to the inactive run. It does not if the two differ in that setting.
    pub(crate) fn shared_setup(&mut self, alike: &dyn Fn(&Scenario, &Scenario) -> bool) -> OtherRunOutcome {
        let here = self.active.scenario().clone();
        let versus = self.reached()?;
        let shared = alike(&here, versus.session.scenario());
        Some(if shared { Ok(()) } else { Err(say!("this is how the two runs differ").to_owned()) })
    }

    /// Describes a change that was applied to only one run, and why. `here` is the reason why it was not
    /// applied to the active run.
    pub(crate) fn left_out(&self, here: Option<String>, there: OtherRunOutcome) -> Option<String> {
        let (left_out, reason) = match (here, there) {
            (None, Some(Err(reason))) => (self.in_hand().other(), reason),
            (Some(reason), Some(Ok(()))) => (self.in_hand(), reason),
            _ => return None,
        };
        let (done, other) = (self.name(left_out.other()), self.name(left_out));
        Some(say!("This affected only “{done}”. In “{other}”: {reason}.", done, other, reason))
    }

    /// Starts an action; all of its changes are undone together.
    pub(crate) fn begin_act(&mut self) {
        self.act.0 += 1;
        self.active.begin(self.act);
        if let Some(versus) = &mut self.versus {
            versus.session.begin(self.act);
        }
    }

    /// Ends an action. A new action clears the redo history of both runs.
    pub(crate) fn end_act(&mut self) {
        let Some(versus) = &mut self.versus else { return };
        let now = Some(self.act);
        if self.active.last_done() == now || versus.session.last_done() == now {
            self.active.forget_undone();
            versus.session.forget_undone();
        }
    }

    /// Returns whether there is anything to undo in an affected run.
    pub fn can_undo(&self) -> bool {
        self.next_act(Session::last_done, Ord::max).is_some()
    }

    /// Returns whether there is anything to redo.
    pub fn can_redo(&self) -> bool {
        self.next_act(Session::last_undone, Ord::min).is_some()
    }

    /// The next action to undo or redo in the affected runs.
    fn next_act(&self, of: fn(&Session) -> Option<Act>, choose: fn(Act, Act) -> Act) -> Option<Act> {
        let beside = self.versus.as_ref().filter(|versus| !versus.only_here);
        match (of(&self.active), beside.and_then(|versus| of(&versus.session))) {
            (Some(here), Some(there)) => Some(choose(here, there)),
            (here, there) => here.or(there),
        }
    }

    /// Undoes the latest action in every run that it changed. Returns the new cursor position.
    pub(crate) fn take_back(&mut self) -> Result<Option<Place>, OpenError> {
        self.turn(self.next_act(Session::last_done, Ord::max), Session::last_done, Session::undo)
    }

    /// Redoes the most recently undone action.
    pub(crate) fn make_again(&mut self) -> Result<Option<Place>, OpenError> {
        self.turn(self.next_act(Session::last_undone, Ord::min), Session::last_undone, Session::redo)
    }

    fn turn(
        &mut self,
        act: Option<Act>,
        next: fn(&Session) -> Option<Act>,
        turn: fn(&mut Session) -> Result<Option<Place>, OpenError>,
    ) -> Result<Option<Place>, OpenError> {
        if act.is_none() {
            return Ok(None);
        }
        let all = |session: &mut Session| -> Result<Option<Place>, OpenError> {
            let mut place = None;
            while next(session) == act {
                place = turn(session)?;
            }
            Ok(place)
        };
        let here = all(&mut self.active)?;
        let beside = self.versus.as_mut().filter(|versus| !versus.only_here);
        let there = beside.map_or(Ok(None), |versus| all(&mut versus.session))?;
        // Step numbers of the other run mean nothing in this one, so use the time.
        Ok(here.or(there.map(|place| match place {
            Place::At(time) | Place::Within(time, _) => Place::At(time),
            Place::After(_) => Place::At(self.active.run().now()),
        })))
    }
}

impl Model {
    /// Sets whether actions apply only to the active run.
    pub(crate) fn keep_here(&mut self, only_here: bool) -> Effects {
        if let Some(versus) = &mut self.sides.versus {
            versus.only_here = only_here;
        }
        self.ui.show(|ui| ui.tell(reach(only_here).to_owned()))
    }
}
