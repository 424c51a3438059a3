//! Actions that a control, or the lesson itself, applies to the system. An action states the intended result;
//! the interventions needed for it depend on the current state.

use std::collections::BTreeSet;

use netsplit_sim::event::Fate;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, MessageId, NodeId, OrderName, TamperName, TimerName, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::leader;
use netsplit_sim::network::LinkModel;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use serde::Deserialize;

use super::control::time;
use super::read::WrittenDone;
use crate::document::error::OpenError;
use crate::document::run_record::{Entry, RunRecord};
use crate::document::written_form::cuts::parse_group as parse_cuts;
use crate::open::open;

const MOST_SIDES: usize = 8;

/// An action applied to the system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonAction {
    /// Adds a wall that cuts these links.
    Cut(BTreeSet<Link>),
    /// Removes all walls.
    Heal,
    /// Changes the behaviour of these links.
    Link(Vec<Link>, Change),
    /// Tampers with the next message to arrive on this link.
    Tamper(Link, TamperName),
    /// Crashes the server that leads at that moment.
    CrashLeader(CrashKind),
    /// Pauses the server that leads at that moment.
    PauseLeader,
    /// One intervention.
    One(Intervention),
}

/// A change to a link's behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Sets a constant delay.
    Slow(SimDuration),
    /// Sets the loss rate, in parts per million.
    Lose(u32),
    /// Restores the original behaviour.
    Mend,
}

/// An action with its time.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "WrittenDone")]
pub struct Done {
    /// The time of the action.
    pub at: SimTime,
    /// The action.
    pub what: LessonAction,
}

impl LessonAction {
    /// Parses the text after `do:`. The error describes the expected syntax.
    pub(super) fn parse(verb: &str, rest: &str) -> Result<Self, &'static str> {
        let one = |what: Option<Intervention>, allowed| what.map(Self::One).ok_or(allowed);
        let node = || rest.parse::<NodeId>().ok();
        match verb {
            "cut" => cut(rest)
                .map(Self::Cut)
                .ok_or("a wall has two to eight sides, such as cut:n1,n2|n3, cut:n1|n2|n3 or cut:n1>n2"),
            "heal" if rest.is_empty() => Ok(Self::Heal),
            "crash" => {
                crash(rest).ok_or("expected crash:n1, crash:leader, crash:n1:unsynced or crash:n1:disk")
            }
            "restart" => one(node().map(Intervention::Restart), "expected a server: restart:n1"),
            "pause" if rest == "leader" => Ok(Self::PauseLeader),
            "pause" => one(node().map(Intervention::Pause), "expected pause:n1 or pause:leader"),
            "resume" => one(node().map(Intervention::Resume), "expected a server: resume:n1"),
            "clock" => one(clock(rest), "expected a server and an offset: clock:n1:+300ms"),
            "drift" => one(drift(rest), "expected a drift in parts per million: drift:n1:-20000"),
            "slow" | "lose" | "mend" => {
                link(verb, rest).ok_or("expected slow:n1>n2:200ms, lose:n1|n2:300000 or mend:n1>n2")
            }
            "ask" => one(ask(rest), "expected a request: ask:c1:read:0 or ask:c1:write:0:7:via:n3:by:2"),
            "timer" => one(timer(rest), "expected a server and a timer number: timer:n1:0"),
            "tamper" => tamper(rest).ok_or("expected a link and a tampering number: tamper:n2>n1:0"),
            "order" => one(order(rest), "expected a server and an order number: order:n1:0"),
            _ => Err(
                "expected one of set, flaw, no-flaw, seed, go, step, play, rest, reset, select, show, cut, heal, \
                 crash, restart, pause, resume, clock, drift, slow, lose, mend, ask, timer, order, tamper",
            ),
        }
    }

    /// Whether this action needs a protocol with a leader.
    pub(super) fn is_for_the_leader(&self) -> bool {
        matches!(self, Self::CrashLeader(_) | Self::PauseLeader)
    }

    /// The interventions that perform this action at the cursor of `run`, whose record is `record`.
    pub fn interventions(&self, record: &RunRecord, run: &dyn Run) -> Vec<Intervention> {
        match self {
            Self::Cut(links) => vec![Intervention::SetWall(free_wall(record), links.clone())],
            Self::Heal => run.walls().into_iter().map(|(wall, _)| Intervention::RemoveWall(wall)).collect(),
            Self::Link(links, change) => links.iter().map(|link| changed(run, *link, *change)).collect(),
            Self::Tamper(link, how) => {
                next_on(run, *link).map(|id| Intervention::Tamper(id, *how)).into_iter().collect()
            }
            Self::CrashLeader(kind) => {
                Vec::from_iter(leader::of(run).map(|id| Intervention::Crash(id, *kind)))
            }
            Self::PauseLeader => Vec::from_iter(leader::of(run).map(Intervention::Pause)),
            Self::One(what) => vec![what.clone()],
        }
    }
}

/// Inserts actions into a record's fault schedule, each after all events of its instant, as if the user had
/// paused there.
pub fn perform(record: &mut RunRecord, actions: &[Done]) -> Result<(), OpenError> {
    for done in actions {
        let mut run = open(record)?;
        let _as_far_as_it_goes = run.seek(done.at.min(run.until()));
        for what in done.what.interventions(record, &*run) {
            record.insert(Entry { at: done.at, rank: u32::MAX, what, sketch: None, muted: false });
        }
    }
    Ok(())
}

/// A wall id that the fault schedule does not use.
fn free_wall(record: &RunRecord) -> WallId {
    let used = record.script.iter().filter_map(|entry| match entry.what {
        Intervention::SetWall(wall, _) => Some(wall.0),
        _ => None,
    });
    WallId(used.max().map_or(1, |highest| highest.saturating_add(1)))
}

fn changed(run: &dyn Run, link: Link, change: Change) -> Intervention {
    // A link between unknown participants is refused when the intervention is checked.
    let exists = [link.from, link.to].into_iter().all(|id| run.topology().contains(id));
    let mut model = if exists { run.link_model(link).clone() } else { LinkModel::default() };
    match change {
        Change::Slow(by) => model.delay = Delay::Constant(by),
        Change::Lose(ppm) => model.loss_ppm = ppm,
        Change::Mend => return Intervention::ResetLink(link),
    }
    Intervention::SetLink(link, model)
}

/// The next in-flight message to arrive on this link.
fn next_on(run: &dyn Run, link: Link) -> Option<MessageId> {
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let arriving = flights.iter().filter(|flight| flight.id.link == link && flight.fate == Fate::Deliver);
    arriving.min_by_key(|flight| (flight.deliver_at, flight.id)).map(|flight| flight.id)
}

/// Every side is cut off from every other.
fn cut(text: &str) -> Option<BTreeSet<Link>> {
    let sides = Vec::from_iter(text.split('|').take(MOST_SIDES + 1));
    if sides.len() <= 2 || sides.len() > MOST_SIDES {
        return parse_cuts(text).map(BTreeSet::from_iter);
    }
    let mut links = BTreeSet::new();
    for side in 1..sides.len() {
        links.extend(parse_cuts(&[sides[side], "|", &sides[..side].join(",")].concat())?);
    }
    Some(links)
}

fn crash(text: &str) -> Option<LessonAction> {
    let (node, kind) = text.split_once(':').unwrap_or((text, ""));
    let kind = match kind {
        "" => CrashKind::KeepWritten,
        "unsynced" => CrashKind::LoseUnsynced,
        "disk" => CrashKind::LoseDisk,
        _ => return None,
    };
    if node == "leader" {
        return Some(LessonAction::CrashLeader(kind));
    }
    Some(LessonAction::One(Intervention::Crash(node.parse().ok()?, kind)))
}

fn clock(text: &str) -> Option<Intervention> {
    let (node, by) = text.split_once(':')?;
    let offset = match by.strip_prefix('-') {
        Some(back) => -(time(back)?.0 as i64),
        None => time(by.trim_prefix('+'))?.0 as i64,
    };
    Some(Intervention::ClockOffset(node.parse().ok()?, offset))
}

fn drift(text: &str) -> Option<Intervention> {
    let (node, ppm) = text.split_once(':')?;
    Some(Intervention::ClockDrift(node.parse().ok()?, ppm.parse().ok()?))
}

fn link(verb: &str, text: &str) -> Option<LessonAction> {
    let (ends, value) = text.split_once(':').unwrap_or((text, ""));
    let change = match verb {
        "slow" => Change::Slow(SimDuration(time(value)?.0)),
        "lose" => Change::Lose(value.parse().ok().filter(|ppm| *ppm <= 1_000_000)?),
        _ => Change::Mend,
    };
    Some(LessonAction::Link(parse_cuts(ends)?, change))
}

fn ask(text: &str) -> Option<Intervention> {
    let mut words = text.split(':');
    let client: NodeId = words.next()?.parse().ok()?;
    let verb = words.next()?;
    let key = words.next()?.parse().ok()?;
    let mut number = || words.next()?.parse::<i64>().ok();
    let mut operation = match verb {
        "read" => Operation::read(key),
        "write" => Operation::write(key, number()?),
        "delete" => Operation::delete(key),
        "add" => Operation::add(key, number()?),
        "remove" => Operation::remove(key, number()?),
        _ => return None,
    };
    let mut via = None;
    while let Some(word) = words.next() {
        match word {
            "via" => via = Some(words.next()?.parse().ok()?),
            "by" => operation = operation.by_replicas(words.next()?.parse().ok()?),
            _ => return None,
        }
    }
    Some(Intervention::Request { client, operation, via })
}

fn tamper(text: &str) -> Option<LessonAction> {
    let (link, how) = text.split_once(':')?;
    let (from, to) = link.split_once('>')?;
    Some(LessonAction::Tamper(Link::new(from.parse().ok()?, to.parse().ok()?), TamperName(how.parse().ok()?)))
}

fn timer(text: &str) -> Option<Intervention> {
    let (node, timer) = text.split_once(':')?;
    Some(Intervention::FireTimer(node.parse().ok()?, TimerName(timer.parse().ok()?)))
}

fn order(text: &str) -> Option<Intervention> {
    let (node, order) = text.split_once(':')?;
    Some(Intervention::Order(node.parse().ok()?, OrderName(order.parse().ok()?)))
}
