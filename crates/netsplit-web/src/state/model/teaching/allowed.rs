//! While a beat has an open goal, the stage offers only the faults and requests that count for it.

use netsplit_scenarios::lesson::allowed_changes::{AllowedChanges, Kind};
use netsplit_scenarios::sequence::menus::{Offer, OfferKind};
use netsplit_view::panels::menu::Action;
use netsplit_words::say;

use super::super::{MenuAction, Model};
use crate::state::msg::{Dialog, Msg, Selection, Tool};

impl Model {
    /// Explains why the open goals rule out a message, if they do.
    pub(crate) fn goal_refuses(&self, msg: &Msg) -> Option<&'static str> {
        let kind = match msg {
            Msg::Intervene { what, .. } => return self.unless_a_goal(&|may| may.does(what)),
            Msg::CrashWhileSending(_) => return self.unless_a_goal(&crashes_while_sending),
            Msg::Tool(Tool::Lose) => {
                return self.unless_a_goal(&|may| may.has(Kind::Links) || may.has(Kind::Messages));
            }
            Msg::Tool(Tool::Wall | Tool::OneWay) | Msg::OpenDialog(Dialog::Partition(_)) => Kind::Walls,
            Msg::Tool(Tool::Crash) => Kind::Crashes,
            Msg::Tool(Tool::Pause) => Kind::Pauses,
            Msg::Tool(Tool::Slow) => Kind::Links,
            Msg::Tool(Tool::Request) => Kind::Requests,
            _ => return None,
        };
        self.unless_a_goal(&|may| may.has(kind))
    }

    /// Explains why the open goals rule out an item of a menu, if they do.
    pub(crate) fn goal_refuses_item(&self, action: &MenuAction) -> Option<&'static str> {
        let action = match action {
            MenuAction::View(action) => action,
            MenuAction::CrashWhileSending(_) => return self.unless_a_goal(&crashes_while_sending),
            MenuAction::AddSpares => return self.unless_a_goal(&|_| false),
            MenuAction::Write(Offer { kind: OfferKind::Crash, .. }) => {
                return self.unless_a_goal(&|may| may.has(Kind::Crashes));
            }
            MenuAction::Write(Offer { kind: OfferKind::Pause, .. }) => {
                return self.unless_a_goal(&|may| may.has(Kind::Pauses));
            }
            MenuAction::Explain(_) | MenuAction::Write(_) => return None,
        };
        let kind = match action {
            Action::Intervene { what, .. } => return self.unless_a_goal(&|may| may.does(what)),
            Action::EditWall(_) | Action::Grab(Selection::Wall(_)) => Kind::Walls,
            Action::EditLink(_) | Action::EditLinksOf(_) => Kind::Links,
            Action::EditClock(_) => Kind::Clocks,
            Action::Retime(_) | Action::Grab(Selection::Message(_)) => Kind::Messages,
            Action::Request { .. } => Kind::Requests,
            Action::PauseFor(..) => Kind::Pauses,
            Action::Inspect(_) | Action::Grab(_) => return None,
        };
        self.unless_a_goal(&|may| may.has(kind))
    }

    /// The refusal, unless one of the beat's open goals allows the action. A lesson's author may do anything.
    fn unless_a_goal(&self, allows: &dyn Fn(&AllowedChanges) -> bool) -> Option<&'static str> {
        let learning = self.lesson().filter(|it| it.shows_its_run() && self.lesson_draft.is_none())?;
        let goals = learning.open_goals();
        let is_allowed = goals.is_empty() || goals.iter().any(|goal| allows(learning.lesson().may(goal)));
        (!is_allowed).then(|| say!("This goal must be met without that."))
    }
}

/// It drops the rest of the server's messages.
fn crashes_while_sending(may: &AllowedChanges) -> bool {
    may.has(Kind::Crashes) && may.has(Kind::Messages)
}
