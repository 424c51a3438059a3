//! Draws the ring or the tree, and the arrows between servers.

use std::f64::consts::FRAC_PI_2;

use netsplit_sim::describe::display::{Annotations, Arrangement};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};

use crate::geometry::Point;
use crate::stage::scene::Scene;
use crate::svg::element::{Content, element};
use crate::svg::path_data::{num, path};

use super::Plan;
use super::arrange::{children_of, middle};

/// With more servers than this, thin arrows are faint unless their server is selected.
const MANY: u16 = 12;
/// The most arrows of one kind that are drawn for a server.
const MOST_ARROWS: usize = 16;

/// The ring, or the edges of the tree.
pub(super) fn shape(run: &dyn Run, scene: &Scene, plan: &Plan) -> Content {
    if let Some(ring) = plan.ring {
        let (Point { x, y }, rx, ry) = (middle(ring), ring.width / 2.0, ring.height / 2.0);
        return element!("ellipse", "class" = "ring-line", "cx" = x, "cy" = y, "rx" = rx, "ry" = ry).into();
    }
    let Arrangement::Tree { children } = plan.arrangement else { return Content::Nothing };
    let mut data = String::new();
    for parent in run.topology().servers() {
        let count = usize::from(run.topology().servers);
        for child in children_of(usize::from(parent.index()), usize::from(children.max(1)), count) {
            let link = Link::new(parent, NodeId::server(child as u16));
            // A solid edge would hide the dashes of a link that is cut.
            if !run.is_cut(link) && !run.is_cut(link.reversed()) {
                data.push_str(&path(
                    &[link.from, link.to].map(|id| scene.size.to_px(scene.layout.at(id))),
                    false,
                ));
            }
        }
    }
    (!data.is_empty()).then(|| element!("path", "class" = "tree-line", "d" = data)).into()
}

/// The arrows of all running servers: one group for each server and kind, the thin ones first.
pub(super) fn pointers(
    run: &dyn Run,
    scene: &Scene,
    plan: &Plan,
    annotations: &Annotations,
    selected: Option<NodeId>,
) -> Content {
    let topology = run.topology();
    let mut groups: Vec<Content> = Vec::new();
    for is_minor in [true, false] {
        for (from, server) in topology.servers().zip(&annotations.servers) {
            let mut targets = if is_minor { server.minor_arrows.clone() } else { server.arrows.clone() };
            targets.retain(|to| {
                *to != from && topology.contains(*to) && !(is_minor && server.arrows.contains(to))
            });
            targets.sort_unstable();
            targets.dedup();
            let curves = targets.iter().filter_map(|to| curve(scene, plan, Link::new(from, *to), is_minor));
            let head = if is_minor || plan.sizes.is_tight() { 6.0 } else { 9.0 };
            let (lines, heads): (String, String) =
                curves.take(MOST_ARROWS).map(|curve| arrow(curve, head)).unzip();
            if lines.is_empty() || run.status(from) == Status::Crashed {
                continue;
            }
            let emphasis = match selected {
                Some(id) if id == from => Some("is-selected"),
                _ => (is_minor && (selected.is_some() || topology.servers > MANY)).then_some("is-faint"),
            };
            let content = vec![
                element!("path", "class" = "pointer-line", "d" = lines).into(),
                element!("path", "class" = "pointer-head", "d" = heads).into(),
            ];
            let class = [Some("pointer"), is_minor.then_some("is-minor"), emphasis];
            groups.push(element!("g", "class" = class).with(content).into());
        }
    }
    element!("g").with(groups).into()
}

/// A quadratic Bézier curve between two outlines; `None` if they are too close for one.
fn curve(scene: &Scene, plan: &Plan, link: Link, is_minor: bool) -> Option<[Point; 3]> {
    let [from, to] = [link.from, link.to].map(|id| scene.size.to_px(scene.layout.at(id)));
    let (half, along) = (from.towards(to, 0.5), to - from);
    // Arrows bend to their left, which keeps opposite ones apart and is outward on a clockwise ring.
    let left = Point::new(along.y, -along.x);
    let servers = scene.layout.topology().servers;
    let is_next = link.to == NodeId::server((link.from.index() + 1) % servers.max(1));
    let control = match plan.ring {
        Some(_) if is_next && !is_minor => half + left * (FRAC_PI_2 / f64::from(servers)).tan(),
        Some(ring) => half.towards(middle(ring), if is_minor { 0.55 } else { 0.3 }) + left * 0.04,
        None => half + left * if is_minor { 0.2 } else { 0.12 },
    };
    let length = (from.distance(control) + control.distance(to)).max(1.0);
    let cut = (plan.sizes.arc + 3.0).min(length * 0.34).max(plan.sizes.node + 2.0) / length;
    let at = |one: f64, other: f64| from.towards(control, one).towards(control.towards(to, one), other);
    (cut < 0.45).then(|| [at(cut, cut), at(cut, 1.0 - cut), at(1.0 - cut, 1.0 - cut)])
}

/// The path data of an arrow's line and of its head.
fn arrow([from, control, to]: [Point; 3], head: f64) -> (String, String) {
    let head = head.min(from.distance(to) * 0.7);
    let back = (control - to) * (head / control.distance(to).max(0.1));
    let (base, aside) = (to + back, Point::new(back.y, -back.x) * 0.45);
    let [start, bend, end] = [from, control, base].map(|at| format!("{} {}", num(at.x), num(at.y)));
    (format!("M{start}Q{bend} {end}"), path(&[to, base + aside, base - aside], true))
}
