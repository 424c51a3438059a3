//! Lanes: the visible participants from top to bottom, their roles over time, and client operations.

use std::collections::BTreeSet;

use netsplit_scenarios::assessment::missed_write;
use netsplit_sim::describe::Tone;
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_words::say;

use super::VisibleRun;
use super::scale::Scale;
use crate::format;
use crate::stage::node_picture::{self, Answer, RolePicture};

/// A participant's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The participant.
    pub id: NodeId,
    /// `n1`.
    pub name: String,
    /// The participant's roles, in order.
    pub roles: Vec<RoleSegment>,
    /// A client's operations.
    pub operations: Vec<OperationBar>,
    /// Text for screen readers: `n1: follower, then leader from 0.415 s`.
    pub accessible: String,
}

/// The duration of a role. Draw its letter at the start, so that colour is not the only cue.
#[derive(Clone, Debug, PartialEq)]
pub struct RoleSegment {
    /// The start position, clamped to the window.
    pub from_x: f64,
    /// The end position, clamped to the window.
    pub to_x: f64,
    /// When the participant took on the role.
    pub since: Moment,
    /// The role's shape, letter and colour role.
    pub role: RolePicture,
    /// How the lane is drawn.
    pub stroke: Stroke,
}

/// The line style of a lane during a role: a second cue besides colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stroke {
    /// A thin line.
    Thin,
    /// A thick line.
    Thick,
    /// A thick line with gaps.
    Dashed,
}

/// A client's operation from invocation to response.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationBar {
    /// The start position, which may be left of the window.
    pub from_x: f64,
    /// The end position, or else the diagram's horizon.
    pub to_x: f64,
    /// `x=D ✓ 0.73 s`.
    pub label: String,
    /// The status of the operation as of the diagram's horizon.
    pub answer: Answer,
    /// The invocation event.
    pub invoked: Moment,
    /// The response event.
    pub returned: Option<Moment>,
}

/// The assignment of participants to lanes.
pub(crate) struct Lanes {
    topology: Topology,
    shown: Vec<NodeId>,
    /// Indexed by position in the topology: the lane or, for a hidden participant, the next visible lane.
    lane: Vec<Result<usize, usize>>,
    hidden: Vec<NodeId>,
}

impl Lanes {
    /// Clients are on the outside, as on the stage: half of them above the servers, half below.
    pub(super) fn new(topology: Topology, hidden: &BTreeSet<NodeId>) -> Self {
        let above = usize::from(topology.clients.div_ceil(2));
        let clients = || topology.clients();
        let order = clients().take(above).chain(topology.servers()).chain(clients().skip(above));
        let mut lanes =
            Self { topology, shown: Vec::new(), lane: vec![Err(0); topology.len()], hidden: Vec::new() };
        for id in order {
            let next = lanes.shown.len();
            let place = &mut lanes.lane[topology.position(id)];
            if hidden.contains(&id) {
                *place = Err(next);
                lanes.hidden.push(id);
            } else {
                *place = Ok(next);
                lanes.shown.push(id);
            }
        }
        lanes
    }

    /// The participants that have a lane, from the top.
    pub(super) fn shown(&self) -> &[NodeId] {
        &self.shown
    }

    /// The lane of a participant; `None` if it is hidden.
    pub(super) fn of(&self, id: NodeId) -> Option<usize> {
        self.lane[self.topology.position(id)].ok()
    }

    /// The vertical position of a participant's lane. A hidden participant is between two lanes.
    pub(super) fn y(&self, id: NodeId) -> f64 {
        match self.lane[self.topology.position(id)] {
            Ok(lane) => lane as f64,
            Err(next) => next as f64 - 0.5,
        }
    }

    pub(super) fn hidden_words(&self) -> Option<String> {
        let names: Vec<String> = self.hidden.iter().map(|id| format!("{id:#}")).collect();
        (!names.is_empty()).then(|| match names.as_slice() {
            [who] => say!("{who} is hidden", who),
            several => say!("{who} are hidden", who = format::joined(several)),
        })
    }
}

pub(super) fn lanes(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes) -> Vec<Lane> {
    order.shown().iter().map(|&id| lane(shown, scale, id)).collect()
}

fn lane(shown: VisibleRun<'_>, scale: &Scale, id: NodeId) -> Lane {
    let roles = roles(shown, scale, id);
    let operations = if id.is_client() { operations(shown, scale, id) } else { Vec::new() };
    let accessible = accessible(id, &roles, operations.len());
    Lane { id, name: format!("{id:#}"), roles, operations, accessible }
}

/// The roles that overlap the window.
fn roles(shown: VisibleRun<'_>, scale: &Scale, id: NodeId) -> Vec<RoleSegment> {
    let always = [(Moment::default(), if id.is_client() { shown.run.node(id).role } else { 0 })];
    let changes = if id.is_client() { &always } else { shown.run.roles(id) };
    let changes = &changes[..changes.partition_point(|(moment, _)| moment.step <= shown.horizon.step)];
    let first = changes.partition_point(|(moment, _)| moment.time <= scale.window.from).saturating_sub(1);
    let end_x = scale.x(shown.horizon.time).min(1_000.0);
    let x = |moment: &Moment| scale.x_of(*moment).clamp(0.0, 1_000.0);
    let ends = changes.iter().skip(first + 1).map(|(moment, _)| x(moment)).chain([end_x]);
    let visible = changes[first..].iter().take_while(|(moment, _)| moment.time <= scale.window.to);
    let segments = visible.zip(ends).map(|((since, role), to_x)| {
        let role = node_picture::role_of(shown.run, *role);
        RoleSegment { from_x: x(since), to_x, since: *since, role, stroke: stroke(role.tone) }
    });
    segments.collect()
}

fn stroke(tone: Tone) -> Stroke {
    match tone {
        Tone::Lead => Stroke::Thick,
        Tone::Contend | Tone::Assent | Tone::Info => Stroke::Dashed,
        Tone::Client | Tone::Plain => Stroke::Thin,
    }
}

/// The operations that overlap the window. A client has one operation in flight at a time, so it is enough to
/// scan back from the end of the window to the first one that completed before the window. The operations of a
/// load would cover one another in one lane, so only their messages are drawn.
fn operations(shown: VisibleRun<'_>, scale: &Scale, id: NodeId) -> Vec<OperationBar> {
    if shown.run.extension().users(id).is_some() {
        return Vec::new();
    }
    let history = shown.run.history();
    let begun = history.partition_point(|row| row.invoked.time <= scale.window.to);
    let own = history[..begun].iter().rev().filter(|row| row.client == id);
    let ended = |row: &&OpRow| {
        row.returned_by(shown.horizon.step).is_none_or(|(moment, _)| moment.time >= scale.window.from)
    };
    let mut bars: Vec<OperationBar> = own.take_while(ended).map(|row| bar(shown, scale, row)).collect();
    bars.reverse();
    bars
}

fn bar(shown: VisibleRun<'_>, scale: &Scale, row: &OpRow) -> OperationBar {
    let returned = row.returned_by(shown.horizon.step).map(|(moment, _)| moment);
    let (label, answer) = match row.returned_by(shown.horizon.step) {
        Some((moment, outcome)) if missed_write(shown.run, row).is_some() => {
            let value = format::returned(&row.operation, outcome, format::counts(shown.run.history()));
            let (asked, took) = (format::operation(&row.operation), moment.time.since(row.invoked.time));
            let label = format!(
                "{asked} ! {} {} {}",
                say!("stale"),
                value.unwrap_or_default(),
                format::elapsed(took)
            );
            (label, Answer::Unknown)
        }
        _ => node_picture::operation_line(shown.run, row, shown.horizon.step),
    };
    OperationBar {
        from_x: scale.x_of(row.invoked),
        to_x: returned.map_or_else(|| scale.x(shown.horizon.time), |moment| scale.x_of(moment)),
        label,
        answer,
        invoked: row.invoked,
        returned,
    }
}

fn accessible(id: NodeId, roles: &[RoleSegment], operations: usize) -> String {
    const MOST: usize = 6;
    let told = |(place, segment): (usize, &RoleSegment)| match place {
        0 => say!("{id}: {role}", id, role = segment.role.name),
        _ => say!("{role} from {time}", role = segment.role.name, time = segment.since.time),
    };
    let mut words: Vec<String> = roles.iter().take(MOST).enumerate().map(told).collect();
    if roles.len() > MOST {
        words.push(say!("and {count} more changes", count = roles.len() - MOST));
    }
    if operations > 0 {
        let count = format::grouped(operations as u64);
        words.push(say!("{count, plural, one {# operation} other {# operations}}", count));
    }
    words.join(", ")
}
