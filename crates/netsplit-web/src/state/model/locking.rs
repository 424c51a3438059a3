//! Actions that the author of the page's link has locked, or that a lesson's goal rules out.

use std::collections::BTreeSet;

use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::panels::menu::Action;
use netsplit_view::panels::no_effect::in_vain;
use netsplit_view::stage::wall::owns_wall;
use netsplit_words::say;

use super::opening::WAYS_OUT;
use super::sequence::SequenceChange;
use super::{CompareWith, Model, Notice, Offer};
use crate::parts::LESSONS;
use crate::state::lab::Setting;
use crate::state::msg::{Dialog, Msg, Origin, Selection, Tool};
use crate::state::options::{Controls, Lock};
use crate::state::session::Session;

impl Session {
    fn rules_out_tool(&self, tool: Tool) -> bool {
        !self.record().script.is_empty() && done_by(tool).is_some_and(|what| self.rules_out(&what))
    }

    fn rules_out(&self, what: &Intervention) -> bool {
        self.record().system_model().rules_out(what, self.run().now())
    }
}

impl Model {
    /// Explains why this action is unavailable, if it is locked or no node can perform it.
    pub fn locked(&self, msg: &Msg) -> Option<String> {
        let of_goal = || (LESSONS.get().ok()?.refuses)(self, msg).map(str::to_owned);
        self.locked_on_page(msg).or_else(of_goal)
    }

    fn locked_on_page(&self, msg: &Msg) -> Option<String> {
        match msg {
            Msg::Tool(Tool::Request) if self.sides.active.run().topology().clients == 0 => {
                Some(say!("This run has no client to send a request.").to_owned())
            }
            Msg::Param(name, value) => self.param_locked(name, value),
            Msg::Params(values) => values.iter().find_map(|(name, value)| self.param_locked(name, value)),
            // Another system replaces all parameters, so any restriction of one rules it out.
            Msg::Lab(Setting::Real(_)) => {
                let mut names = self.sides.active.scenario().params.keys();
                names.find_map(|name| Some(self.options.locks.of_param(name)?.reason(name))).or_else(|| {
                    [Lock::Scenario, Lock::Params]
                        .into_iter()
                        .find_map(|lock| self.closed(lock))
                        .map(str::to_owned)
                })
            }
            Msg::Lab(Setting::Values(values)) => {
                let scenario = self.sides.active.scenario();
                let mut changes = values.params.clone();
                changes.retain(|(name, value)| scenario.params.get(*name) != Some(value));
                self.locked(&Msg::Params(changes)).or_else(|| {
                    self.locked(&Msg::Servers(values.servers.filter(|count| *count != scenario.nodes)?))
                })
            }
            Msg::Intervene { .. } if self.sequence().is_some() => self.sequence_lock().map(str::to_owned),
            Msg::Compare(CompareWith::Param(name, value)) => self.param_locked(name, value),
            Msg::Intervene {
                what: Intervention::SetWall(wall, _) | Intervention::RemoveWall(wall), ..
            } if owns_wall(self.sides.active.run(), *wall) => Some(wall_of_rule().to_owned()),
            // The run has the last word: a server that has just crashed may lose messages on reliable links.
            Msg::Intervene { what, .. }
                if self.sides.active.rules_out(what) && in_vain(self.sides.active.run(), what).is_some() =>
            {
                Some(outside_model())
            }
            Msg::Tool(tool) if self.sides.active.rules_out_tool(*tool) => Some(outside_model()),
            Msg::Sequence(
                SequenceChange::Type(..)
                | SequenceChange::Offer(_)
                | SequenceChange::Correct
                | SequenceChange::Insert(_)
                | SequenceChange::OpenCode
                | SequenceChange::Unfold,
            ) => self.sequence_lock().map(str::to_owned),
            Msg::NewMap | Msg::Map(_) => [Lock::Scenario, Lock::Params, Lock::Script, Lock::Faults]
                .into_iter()
                .find_map(|lock| self.closed(lock))
                .map(str::to_owned),
            // All of these change the scenario or its fault schedule.
            Msg::SetUp(_)
            | Msg::Outage(_)
            | Msg::LeaderOutage
            | Msg::OpenDialog(Dialog::System(_))
            | Msg::Compare(CompareWith::Copy | CompareWith::Without(_)) => {
                [Lock::Scenario, Lock::Script, Lock::Faults]
                    .into_iter()
                    .find_map(|lock| self.closed(lock))
                    .map(str::to_owned)
            }
            _ => lock_of(msg).and_then(|lock| self.closed(lock)).map(str::to_owned),
        }
    }

    /// Explains why a sequence cannot be edited. Its text can change whatever these locks protect.
    pub(crate) fn sequence_lock(&self) -> Option<&'static str> {
        let locks = [Lock::Scenario, Lock::Params, Lock::Flaws, Lock::Script, Lock::Faults, Lock::Requests];
        locks.into_iter().find_map(|lock| self.closed(lock))
    }

    /// The actions of a notice that the reader may take. An article's text would not fit another run.
    pub fn offers_of(&self, notice: &Notice) -> &'static [Offer] {
        let keeps_run = self.ui.is_blank || self.closed(Lock::Scenario).is_some();
        if keeps_run && notice.offers == WAYS_OUT { &[] } else { notice.offers }
    }

    /// Whether the options allow the tools, and so the wall.
    pub fn offers_tools(&self) -> bool {
        self.options.controls == Controls::Full && self.closed(Lock::Faults).is_none()
    }

    /// Explains why this cannot be changed, if it is locked.
    pub fn closed(&self, lock: Lock) -> Option<&'static str> {
        self.options.locks.closes(lock).then(|| lock.reason())
    }

    fn param_locked(&self, name: &str, value: &ParamValue) -> Option<String> {
        let param = self.sides.active.run().about().params.iter().find(|param| param.name == name)?;
        self.options.locks.refuses(param, value)
    }
}

/// Why the wall of a fault rule cannot be moved or removed.
pub(super) fn wall_of_rule() -> &'static str {
    say!("A fault rule has raised this wall. Change or remove the rule in the Faults panel.")
}

fn outside_model() -> String {
    say!("The system model rules this out. Choose another model in the settings.").to_owned()
}

/// The kind of fault that a tool causes, where a system model may rule it out.
fn done_by(tool: Tool) -> Option<Intervention> {
    match tool {
        Tool::Wall | Tool::OneWay | Tool::Lose => Some(Intervention::SetWall(WallId(0), BTreeSet::new())),
        Tool::Pause => Some(Intervention::Pause(NodeId::server(0))),
        Tool::Hand | Tool::Crash | Tool::Slow | Tool::Request => None,
    }
}

/// The lock that guards a menu item. Viewing is never locked.
pub(super) fn lock_of_action(action: &Action) -> Option<Lock> {
    match action {
        Action::Intervene { what: Intervention::Request { .. }, .. } | Action::Request { .. } => {
            Some(Lock::Requests)
        }
        Action::Inspect(_) | Action::Grab(Selection::Node(_)) => None,
        Action::Intervene { .. }
        | Action::EditLink(_)
        | Action::EditClock(_)
        | Action::Retime(_)
        | Action::EditWall(_)
        | Action::PauseFor(..)
        | Action::EditLinksOf(_)
        | Action::Grab(_) => Some(Lock::Faults),
    }
}

/// The lock that guards a message. Viewing is never locked.
fn lock_of(msg: &Msg) -> Option<Lock> {
    match msg {
        Msg::Seed(_) | Msg::Compare(CompareWith::Seed(_)) => Some(Lock::Seed),
        Msg::Flaw(..) | Msg::Lab(Setting::Flaw(..)) | Msg::Compare(CompareWith::Flaw(..)) => {
            Some(Lock::Flaws)
        }
        Msg::Intervene { what: Intervention::Request { .. }, .. } | Msg::Tool(Tool::Request) => {
            Some(Lock::Requests)
        }
        Msg::Tool(Tool::Hand) => None,
        Msg::Intervene { .. }
        | Msg::CrashWhileSending(_)
        | Msg::ShowFound(_)
        | Msg::Tool(_)
        | Msg::OpenDialog(Dialog::Partition(_)) => Some(Lock::Faults),
        Msg::Edit(_) | Msg::OpenDialog(Dialog::WallOfLine(_)) => Some(Lock::Script),
        Msg::Open(_, Origin::Inside)
        | Msg::OpenImported { .. }
        | Msg::OpenWork(_)
        | Msg::LastSequence
        | Msg::OpenLab(_)
        | Msg::Servers(_)
        | Msg::Compare(CompareWith::Scenario(_) | CompareWith::Protocol(_))
        | Msg::OpenDialog(
            Dialog::Gallery | Dialog::NewSequence | Dialog::Sequences | Dialog::Paste | Dialog::Sites(_),
        ) => Some(Lock::Scenario),
        // A document named by the URL comes with its fragment; a pasted or dropped one has none.
        Msg::OpenDocument { fragment, .. } if fragment.is_empty() => Some(Lock::Scenario),
        Msg::Speed(_) => Some(Lock::Speed),
        _ => None,
    }
}
