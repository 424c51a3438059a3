//! The page's context menus: the view model's items, the page's own, and the locks on both.

use netsplit_scenarios::sequence::menus::Offer;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_view::panels::menu::{self, Action, Item, Menu};
use netsplit_view::stage::results;
use netsplit_view::stage::scene::Scene;
use netsplit_view::stage::wall::owns_wall;
use netsplit_words::say;

use super::Model;
use super::locking::{lock_of_action, wall_of_rule};
use crate::parts::{LESSONS, WRITING};
use crate::state::by_hand;
use crate::state::msg::Selection;
use crate::state::options::Lock;
use crate::state::stage_contract::Side;

/// What an item of a menu does.
#[derive(Clone, Debug, PartialEq)]
pub enum MenuAction {
    /// An action of the view model.
    View(Action),
    /// Crashes this server during a broadcast.
    CrashWhileSending(NodeId),
    /// Explains the result of this client.
    Explain(NodeId),
    /// Reruns with spare servers.
    AddSpares,
    /// Adds a line to the sequence.
    Write(Offer),
}

impl Model {
    /// The menu for the selection; locked items show the reason.
    pub fn menu(&self, side: Side, scene: &Scene, of: Selection) -> Option<Menu<MenuAction>> {
        let mut menu = self.menu_without_goal(side, scene, of)?;
        for item in menu.groups.iter_mut().flatten().filter(|item| item.disabled.is_none()) {
            let refusal = LESSONS.get().ok().and_then(|lessons| (lessons.refuses_item)(self, &item.action));
            item.disabled = refusal.map(str::to_owned);
        }
        Some(menu)
    }

    fn menu_without_goal(&self, side: Side, scene: &Scene, of: Selection) -> Option<Menu<MenuAction>> {
        if let Some(sequence) = self.sequence() {
            return (WRITING.get().ok()?.menu)(sequence, self, of);
        }
        let Menu { title, mut groups } = menu::menu(self.sides.side(side).run(), scene, of)?;
        if let (Selection::Node(id), Some(requests)) = (of, groups.first_mut())
            && id.is_client()
        {
            requests.splice(..0, by_hand::items(self.sides.side(side).run(), id));
        }
        let mut menu: Menu<MenuAction> = Menu { title, groups: groups.into_iter().map(page_items).collect() };
        if self
            .sides
            .side(side)
            .run()
            .operator()
            .membership()
            .is_some_and(|membership| membership.spares.is_empty())
            && let Some(orders) = menu.groups.iter_mut().find(|group| group.iter().any(is_order))
        {
            let label = say!("Add a server: restart with two spares").to_owned();
            orders.push(Item { label, key: "", action: MenuAction::AddSpares, disabled: None });
        }
        if let Selection::Node(client) = of
            && self.can_explain()
            && results::main_result(self.sides.side(side).run(), client).is_some()
        {
            let label = say!("Explain its result").to_owned();
            menu.groups.push(vec![Item {
                label,
                key: "",
                action: MenuAction::Explain(client),
                disabled: None,
            }]);
        }
        for item in menu.groups.iter_mut().flatten() {
            let lock = match &item.action {
                MenuAction::View(action) => lock_of_action(action),
                MenuAction::CrashWhileSending(_) | MenuAction::Write(_) => Some(Lock::Faults),
                MenuAction::Explain(_) => None,
                MenuAction::AddSpares => [Lock::Scenario, Lock::Script, Lock::Faults]
                    .into_iter()
                    .find(|lock| self.closed(*lock).is_some()),
            };
            let of_rule =
                changed_wall(&item.action).filter(|wall| owns_wall(self.sides.side(side).run(), *wall));
            let locked = lock.and_then(|lock| self.closed(lock)).or(of_rule.map(|_| wall_of_rule()));
            item.disabled = locked.map(str::to_owned).or(item.disabled.take());
        }
        Some(menu)
    }
}

/// The three items that people use most, or the usual lines of a sequence, if the menu of a node has many more.
pub fn usual_items(menu: &Menu<MenuAction>) -> Option<Vec<Item<MenuAction>>> {
    let is_usual = |item: &&Item<MenuAction>| match &item.action {
        MenuAction::View(Action::Intervene { what, .. }) => matches!(
            what,
            Intervention::Crash(_, CrashKind::KeepWritten)
                | Intervention::Restart(_)
                | Intervention::Pause(_)
                | Intervention::Resume(_)
                | Intervention::Request { .. }
        ),
        MenuAction::Write(offer) => offer.is_usual,
        action => matches!(action, MenuAction::View(Action::Request { .. })),
    };
    let all = || menu.groups.iter().flatten();
    let mut usual = Vec::from_iter(all().filter(is_usual).cloned());
    // If all of them are locked, the reason must still be seen.
    if usual.iter().any(|item| item.disabled.is_none()) {
        usual.retain(|item| item.disabled.is_none());
    }
    if !usual.iter().any(|item| matches!(item.action, MenuAction::Write(_))) {
        usual.truncate(3);
    }
    (!usual.is_empty() && all().count() > usual.len() + 1).then_some(usual)
}

fn is_order(item: &Item<MenuAction>) -> bool {
    matches!(item.action, MenuAction::View(Action::Intervene { what: Intervention::Order(..), .. }))
}

/// The wall that an action changes or removes.
fn changed_wall(action: &MenuAction) -> Option<WallId> {
    match action {
        MenuAction::View(
            Action::Intervene {
                what: Intervention::SetWall(wall, _) | Intervention::RemoveWall(wall), ..
            }
            | Action::EditWall(wall)
            | Action::EditLinksOf(wall)
            | Action::Grab(Selection::Wall(wall)),
        ) => Some(*wall),
        _ => None,
    }
}

/// A group of the view model's items, with the crash while sending after the first crash.
fn page_items(group: Vec<Item>) -> Vec<Item<MenuAction>> {
    let while_sending = group.first().and_then(crash_while_sending);
    let mut items = group.into_iter().map(|Item { label, key, action, disabled }| Item {
        label,
        key,
        action: MenuAction::View(action),
        disabled,
    });
    let first = items.next();
    first.into_iter().chain(while_sending).chain(items).collect()
}

/// The item that goes with a plain crash, and is disabled whenever that is; `None` for any other item.
fn crash_while_sending(item: &Item) -> Option<Item<MenuAction>> {
    let Action::Intervene { what: Intervention::Crash(server, _), .. } = item.action else { return None };
    Some(Item {
        label: say!("Crash while sending").to_owned(),
        key: "",
        action: MenuAction::CrashWhileSending(server),
        disabled: item.disabled.clone(),
    })
}
