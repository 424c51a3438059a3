//! Context menus for nodes, links, messages and walls: labels, keys, and why an item is disabled.

use std::collections::BTreeSet;

use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::describe::{Order, Tampering};
use netsplit_sim::event::Fate;
use netsplit_sim::id::{Link, MessageId, NodeId, OrderName, TamperName, TimerName, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention, NoEffect};
use netsplit_sim::latency::Delay;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::inspector::Selection;
use super::no_effect::in_vain;
use crate::format;
use crate::stage::scene::Scene;
use crate::stage::{groups, wall};
use crate::text::sentence;

/// A menu. A page with actions of its own puts their type in `A`.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu<A = Action> {
    /// The menu's subject: `n4`.
    pub title: String,
    /// Groups of items, to be separated by lines.
    pub groups: Vec<Vec<Item<A>>>,
}

/// One item.
#[derive(Clone, Debug, PartialEq)]
pub struct Item<A = Action> {
    /// The item's text.
    pub label: String,
    /// The shortcut key while the subject has focus; may be empty.
    pub key: &'static str,
    /// The item's action.
    pub action: A,
    /// Why the item would have no effect; `None` if it is enabled.
    pub disabled: Option<String>,
}

/// The action of a menu item.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Applies an intervention; `sketch` is how a wall is drawn.
    Intervene {
        /// The intervention.
        what: Intervention,
        /// The geometry, for a wall.
        sketch: Option<Sketch>,
    },
    /// Opens the dialog for a link's delay, loss, duplication and bandwidth.
    EditLink(Link),
    /// Opens the dialog for a node's clock.
    EditClock(NodeId),
    /// Opens the dialog for a message's arrival time.
    Retime(MessageId),
    /// Opens the dialog for an operation, either by this client or by any client through this server.
    Request {
        /// The client, if specified.
        client: Option<NodeId>,
        /// The server to contact, if specified.
        via: Option<NodeId>,
    },
    /// Opens the partition dialog for this wall.
    EditWall(WallId),
    /// Shows the selection in the inspector.
    Inspect(Selection),
    /// Grabs the selection so that the arrow keys move it.
    Grab(Selection),
    /// Pauses a server and resumes it after this duration.
    PauseFor(NodeId, SimDuration),
    /// Opens the dialog for the delay, loss and bandwidth of the links that a wall cuts.
    EditLinksOf(WallId),
}

/// The menu for a selection; `None` if the selection does not exist. Items with no effect are disabled.
pub fn menu(run: &dyn Run, scene: &Scene, of: Selection) -> Option<Menu> {
    let _names = run.use_names();
    let mut menu = everything(run, scene, of)?;
    for item in menu.groups.iter_mut().flatten().filter(|item| item.disabled.is_none()) {
        item.disabled = match &item.action {
            Action::Intervene { what, .. } => in_vain(run, what),
            Action::PauseFor(id, _) => in_vain(run, &Intervention::Pause(*id)),
            _ => None,
        };
    }
    Some(menu)
}

fn everything(run: &dyn Run, scene: &Scene, of: Selection) -> Option<Menu> {
    match of {
        Selection::Node(id) if !run.topology().contains(id) => None,
        Selection::Node(id) if id.is_client() => Some(client(run, id)),
        Selection::Node(id) => Some(server(run, scene, id)),
        Selection::Link(link) => exists(run, link).then(|| self::link(run, scene, link)),
        Selection::Message(id) => Some(message(run, id)),
        Selection::Wall(id) => self::wall(run, scene, id),
        Selection::Event(_) | Selection::Operation(_) => None,
    }
}

fn exists(run: &dyn Run, link: Link) -> bool {
    let topology = run.topology();
    link.from != link.to && topology.contains(link.from) && topology.contains(link.to)
}

fn item(label: impl Into<String>, key: &'static str, action: Action) -> Item {
    Item { label: label.into(), key, action, disabled: None }
}

fn does(label: impl Into<String>, key: &'static str, what: Intervention) -> Item {
    item(label, key, Action::Intervene { what, sketch: None })
}

impl Item {
    /// Disables the item with `reason` unless it is `usable`.
    fn unless(self, usable: bool, reason: NoEffect) -> Self {
        Self { disabled: (!usable).then(|| reason.to_string()), ..self }
    }
}

fn client(run: &dyn Run, id: NodeId) -> Menu {
    let request = Action::Request { client: Some(id), via: None };
    Menu {
        title: format!("{id:#}"),
        groups: vec![
            vec![item(say!("Send a request…"), "o", request)],
            clock_and_timers(run, id),
            look_and_move(Selection::Node(id)),
        ],
    }
}

fn look_and_move(of: Selection) -> Vec<Item> {
    vec![
        item(say!("Inspect"), "i", Action::Inspect(of)),
        item(say!("Move on the stage"), "g", Action::Grab(of)),
    ]
}

fn server(run: &dyn Run, scene: &Scene, id: NodeId) -> Menu {
    let mut groups = vec![life(run, id), orders(run, id), slowdowns(run, id), clock_and_timers(run, id)];
    let request = Action::Request { client: None, via: Some(id) };
    let nobody = (run.topology().clients == 0).then(|| say!("there is no client").to_owned());
    groups.push(vec![Item {
        disabled: nobody,
        ..item(say!("Send a client operation to {id}…", id), "o", request)
    }]);
    groups.push(sides(run, scene, id));
    groups.push(look_and_move(Selection::Node(id)));
    groups.retain(|group| !group.is_empty());
    Menu { title: format!("{id:#}"), groups }
}

fn life(run: &dyn Run, id: NodeId) -> Vec<Item> {
    let status = run.status(id);
    let alive = status != Status::Crashed;
    let crash = |label: &str, key, kind| {
        does(label, key, Intervention::Crash(id, kind)).unless(alive, NoEffect::AlreadyCrashed)
    };
    let pause_reason = NoEffect::NotRunning;
    vec![
        crash(say!("Crash"), "c", CrashKind::KeepWritten),
        crash(say!("Crash, losing unsynced writes"), "", CrashKind::LoseUnsynced),
        crash(say!("Crash, losing the disk"), "", CrashKind::LoseDisk),
        does(say!("Restart"), "r", Intervention::Restart(id)).unless(!alive, NoEffect::NotCrashed),
        does(say!("Pause"), "p", Intervention::Pause(id)).unless(status == Status::Up, pause_reason),
        does(say!("Resume"), "u", Intervention::Resume(id))
            .unless(status == Status::Paused, NoEffect::NotPaused),
    ]
}

/// The length of a garbage collection pause, unless edited in the fault schedule.
const GARBAGE_COLLECTION: SimDuration = SimDuration::from_millis(400);
/// The sync time of a slow disk, unless edited in the fault schedule.
pub const SLOW_DISK: Delay = Delay::Constant(SimDuration::from_millis(100));

fn slowdowns(run: &dyn Run, id: NodeId) -> Vec<Item> {
    let restore = Intervention::SetDisk(id, None);
    let disk = match in_vain(run, &restore) {
        Some(_) => does(say!("Slow its disk down"), "", Intervention::SetDisk(id, Some(SLOW_DISK))),
        None => does(say!("Restore its disk"), "", restore),
    };
    let collect = say!("Collect garbage for {time}", time = GARBAGE_COLLECTION);
    vec![item(collect, "", Action::PauseFor(id, GARBAGE_COLLECTION)), disk]
}

fn clock_and_timers(run: &dyn Run, id: NodeId) -> Vec<Item> {
    let mut items = timers(run, id);
    items.push(item(say!("Set its clock…"), "", Action::EditClock(id)));
    items
}

/// An item for each active timer.
fn timers(run: &dyn Run, id: NodeId) -> Vec<Item> {
    let alive = run.status(id) != Status::Crashed;
    let fire = |timer: TimerName| {
        let label = say!("Fire its {timer} now", timer = sentence::timer_name(run, timer));
        does(label, "", Intervention::FireTimer(id, timer)).unless(alive, NoEffect::NotRunning)
    };
    run.timers(id).into_iter().map(|view| fire(view.timer)).collect()
}

/// An item for each operator command.
fn orders(run: &dyn Run, id: NodeId) -> Vec<Item> {
    if let Some(membership) = run.operator().membership() {
        let own = membership.orders.into_iter().filter(|(subject, _)| *subject == id);
        return own
            .filter_map(|(_, order)| {
                Some(does(run.operator().order_text(id, order)?, "", Intervention::Order(id, order)))
            })
            .collect();
    }
    let order = |(name, order): (u16, &Order)| {
        let label =
            run.operator().order_text(id, OrderName(name)).unwrap_or_else(|| format::capital(order.name));
        does(label, "", Intervention::Order(id, OrderName(name)))
    };
    (0..).zip(run.about().orders).map(order).collect()
}

/// For each drawn wall, an item that moves the node to the other side, with the new cuts and a matching line.
fn sides(run: &dyn Run, scene: &Scene, id: NodeId) -> Vec<Item> {
    let others = run.walls().into_iter().filter_map(|(wall, cuts)| {
        let action = cross_over(run, scene, wall, &cuts, id)?;
        Some(item(
            say!("Put on the other side of {wall}", wall = wall::name(&cuts, run.topology())),
            "",
            action,
        ))
    });
    others.collect()
}

/// Returns `None` if the wall's line no longer matches its cuts, because it then has no sides to switch.
fn cross_over(
    run: &dyn Run,
    scene: &Scene,
    wall: WallId,
    cuts: &BTreeSet<Link>,
    id: NodeId,
) -> Option<Action> {
    let sketch = scene.sketches.get(&wall)?;
    let (mut left, _) = wall::sides(sketch, &scene.layout);
    if &wall::cuts_between(&left, sketch, run.topology()) != cuts {
        return None;
    }
    if !left.remove(&id) {
        left.insert(id);
    }
    let crossed = wall::cuts_between(&left, sketch, run.topology());
    let redrawn = groups::separating(&crossed, &left, sketch, &scene.layout);
    Some(Action::Intervene { what: Intervention::SetWall(wall, crossed), sketch: redrawn })
}

fn link(run: &dyn Run, scene: &Scene, link: Link) -> Menu {
    let there = link;
    let back = link.reversed();
    let id = wall::next_id(run, &scene.sketches);
    let cut = |label: String, key, links: &[Link]| {
        let cut_already = links.iter().all(|link| run.is_cut(*link));
        let disabled = cut_already.then(|| say!("it is already cut").to_owned());
        Item {
            disabled,
            ..does(label, key, Intervention::SetWall(id, BTreeSet::from_iter(links.iter().copied())))
        }
    };
    let reset = |link: Link| {
        does(say!("Restore {link}", link), "", Intervention::ResetLink(link))
            .unless(!run.link_is_original(link), NoEffect::NothingToChange)
    };
    Menu {
        title: format!("{:#}–{:#}", link.from, link.to),
        groups: vec![
            vec![
                cut(say!("Cut both ways").to_owned(), "x", &[there, back]),
                cut(say!("Cut {link}", link = there), "", &[there]),
                cut(say!("Cut {link}", link = back), "", &[back]),
            ],
            vec![
                item(say!("Delay, loss, duplication of {link}…", link = there), "e", Action::EditLink(there)),
                item(say!("Delay, loss, duplication of {link}…", link = back), "", Action::EditLink(back)),
            ],
            vec![reset(there), reset(back)],
            vec![item(say!("Inspect"), "i", Action::Inspect(Selection::Link(link)))],
        ],
    }
}

fn message(run: &dyn Run, id: MessageId) -> Menu {
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let alive = flights.iter().any(|flight| flight.id == id && !matches!(flight.fate, Fate::Lost(_)));
    let title =
        run.message(id).map_or_else(|| format!("{id:#}"), |view| format!("{:#}: {}", id.link, view.title));
    let does = |label: &str, key, what| does(label, key, what).unless(alive, NoEffect::NoSuchMessage);
    let tamper = |(how, tampering): (u8, &Tampering)| {
        let label = say!("Tamper with it: {how}", how = tampering.name);
        does(&label, "", Intervention::Tamper(id, TamperName(how)))
    };
    let mut groups = vec![
        vec![
            does(say!("Drop"), "d", Intervention::Drop(id)),
            does(say!("Duplicate"), "2", Intervention::Duplicate(id)),
            does(say!("Deliver now"), "n", Intervention::DeliverNow(id)),
            item(say!("Arrives at…"), "t", Action::Retime(id)).unless(alive, NoEffect::NoSuchMessage),
        ],
        (0..).zip(run.about().tampers).map(tamper).collect(),
        vec![item(say!("Inspect"), "i", Action::Inspect(Selection::Message(id)))],
    ];
    groups.retain(|group| !group.is_empty());
    Menu { title, groups }
}

fn wall(run: &dyn Run, scene: &Scene, id: WallId) -> Option<Menu> {
    let (_, cuts) = run.walls().into_iter().find(|(standing, _)| *standing == id)?;
    let mut groups = Vec::new();
    if let Some(sketch) = scene.sketches.get(&id) {
        groups.push(redrawn(run, scene, id, sketch));
        groups.push(doors(run, scene, id, sketch));
        groups.push(vec![
            item(say!("Move on the stage"), "g", Action::Grab(Selection::Wall(id))),
            item(say!("Slow these links instead of cutting them…"), "", Action::EditLinksOf(id)),
        ]);
    }
    groups.push(vec![
        item(say!("Choose which node is on which side…"), "e", Action::EditWall(id)),
        item(say!("Inspect"), "i", Action::Inspect(Selection::Wall(id))),
        does(say!("Take the wall away"), "Delete", Intervention::RemoveWall(id)),
    ]);
    Some(Menu { title: wall::name(&cuts, run.topology()), groups })
}

/// An action that redraws the wall and updates its cuts to match.
fn redraw(run: &dyn Run, scene: &Scene, id: WallId, sketch: Sketch) -> Action {
    let cuts = wall::cuts(&sketch, &scene.layout, run.topology());
    Action::Intervene { what: Intervention::SetWall(id, cuts), sketch: Some(sketch) }
}

fn redrawn(run: &dyn Run, scene: &Scene, id: WallId, sketch: &Sketch) -> Vec<Item> {
    let other = Sketch { one_way: !sketch.one_way, ..sketch.clone() };
    let label = if sketch.one_way { say!("Cut both ways") } else { say!("Cut one way only") };
    let flip = item(say!("Flip its direction"), "f", redraw(run, scene, id, wall::flipped(sketch)));
    vec![
        item(label, "o", redraw(run, scene, id, other)),
        flip.unless(sketch.one_way, NoEffect::NothingToChange),
    ]
}

fn doors(run: &dyn Run, scene: &Scene, id: WallId, sketch: &Sketch) -> Vec<Item> {
    let servers = run.topology().servers();
    let door = |node: NodeId| {
        let label = if sketch.doors.contains(&node) {
            say!("Close the door for {node}", node)
        } else {
            say!("Open a door for {node}", node)
        };
        item(label, "", redraw(run, scene, id, wall::with_door_toggled(sketch, node)))
    };
    servers.map(door).collect()
}
