//! Text beside the servers. Its place does not depend on what it says, so it stays put as the run advances.

use netsplit_sim::describe::display::{Annotations, Presentation};
use netsplit_sim::id::NodeId;

use crate::geometry::Point;
use crate::stage::layout::{Layout, Sizes, StageSize};
use crate::stage::scene::Scene;
use crate::stage::words_place::Area;
use crate::svg::element::{Content, element};
use crate::svg::measure::{self, Weight};
use crate::tokens;

use super::arrange::middle;
use super::plan::CELL_ROW;
use super::{Plan, names};

/// The font size, as in display.css.
const LETTERS: f64 = tokens::NOTE;
const LINE: f64 = 14.0;
/// The most room that a label takes, and the least in which it says anything.
const WIDEST: f64 = 180.0;
const NARROWEST: f64 = 26.0;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Side {
    Below,
    Above,
    Left,
    Right,
}

/// The place of a server's text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Slot {
    side: Side,
    /// Relative to the server's center, so that it follows a server that is being dragged.
    area: Area,
}

/// The name that has to stand beside a server.
fn outer_name(presentation: &Presentation, id: NodeId, sizes: Sizes) -> Option<&str> {
    names::given(presentation, id).filter(|name| !names::fits_inside(name, sizes))
}

/// Each server's slot within the `free` part of the stage, and the areas that the slots take.
pub(super) fn slots(
    presentation: &Presentation,
    layout: &Layout,
    size: StageSize,
    free: StageSize,
    sizes: Sizes,
    ring: Option<Area>,
) -> (Vec<Option<Slot>>, Vec<Area>) {
    let at = |id: NodeId| size.to_px(layout.at(id));
    let servers: Vec<Point> = layout.topology().servers().map(at).collect();
    let mut taken = bodies(&servers, layout.drawn_clients().map(at), sizes);
    let fixed = taken.len();
    // On a ring, the neighbors of the servers at the top and the bottom have their text at their sides.
    let rivals = if ring.is_some() { &[][..] } else { &servers };
    let mut slots = Vec::new();
    for (id, &center) in layout.topology().servers().zip(&servers) {
        let name = outer_name(presentation, id, sizes);
        let height = LINE * f64::from(u8::from(name.is_some()) + u8::from(presentation.has_labels));
        let wanted = match name {
            _ if presentation.has_labels => WIDEST,
            Some(name) => (measure::width(name, LETTERS, Weight::Strong) + 1.0).max(NARROWEST),
            None => {
                slots.push(None);
                continue;
            }
        };
        let surroundings =
            Surroundings { center, reach: sizes.arc + 4.0, free, servers: rivals, taken: &taken };
        let mut best: Option<Slot> = None;
        for side in sides(center, ring, free) {
            let area = surroundings.room(side, wanted, height);
            // A later side has to be clearly better.
            if area.width >= best.map_or(NARROWEST, |best| best.area.width * 1.3) {
                best = Some(Slot { side, area });
            }
        }
        taken.extend(best.map(|slot| slot.area));
        slots.push(
            best.map(|slot| Slot { area: Area { corner: slot.area.corner - center, ..slot.area }, ..slot }),
        );
    }
    (slots, taken.split_off(fixed))
}

/// The areas of the servers with their cells, and of the clients with their operations.
fn bodies(servers: &[Point], clients: impl Iterator<Item = Point>, sizes: Sizes) -> Vec<Area> {
    let mut areas: Vec<Area> =
        servers.iter().map(|at| Area::around(*at, 2.0 * sizes.arc, 2.0 * sizes.arc)).collect();
    if sizes.cells > 0 {
        let (down, width) = (Point::new(0.0, sizes.arc + CELL_ROW / 2.0), sizes.cell * sizes.cells as f64);
        areas.extend(servers.iter().map(|at| Area::around(*at + down, width, CELL_ROW)));
    }
    for at in clients {
        areas.push(Area::around(at, 2.0 * sizes.client, 2.0 * sizes.client));
        areas.push(Area::around(at + Point::new(0.0, sizes.client + 15.0), 110.0, 18.0));
    }
    areas
}

/// The sides of a server in order of preference. A ring's inside belongs to the arrows.
fn sides(center: Point, ring: Option<Area>, free: StageSize) -> [Side; 4] {
    let outward = center - ring.map_or(Point::new(free.width / 2.0, 0.0), middle);
    let (outer, inner) = if outward.x < -1.0 { (Side::Left, Side::Right) } else { (Side::Right, Side::Left) };
    let is_at_side = outward.x.abs() > 0.2 * outward.y.abs();
    match ring {
        Some(_) if outward.y < 0.0 && !is_at_side => [Side::Above, outer, Side::Below, inner],
        Some(_) if outward.y < 0.0 => [outer, Side::Above, Side::Below, inner],
        Some(_) if is_at_side => [outer, Side::Below, Side::Above, inner],
        _ => [Side::Below, outer, inner, Side::Above],
    }
}

/// A server and what its text must not cover.
struct Surroundings<'a> {
    center: Point,
    /// The distance from the center at which text may begin.
    reach: f64,
    free: StageSize,
    servers: &'a [Point],
    taken: &'a [Area],
}

impl Surroundings<'_> {
    /// The widest free area on one side, up to the `wanted` width. Its width is not positive if there is none.
    fn room(&self, side: Side, wanted: f64, height: f64) -> Area {
        const GAP: f64 = 3.0;
        let Point { x, y } = self.center;
        let (start, top) = match side {
            Side::Below => (x, y + self.reach),
            Side::Above => (x, y - self.reach - height),
            Side::Left => (x - self.reach, y - height / 2.0),
            Side::Right => (x + self.reach, y - height / 2.0),
        };
        let (mut left, mut right) = (start - GAP, self.free.width - GAP - start);
        let is_level = |other: &&Area| other.corner.y < top + height && top < other.corner.y + other.height;
        for other in self.taken.iter().filter(is_level) {
            if other.corner.x < start {
                left = left.min(start - other.corner.x - other.width - GAP);
            }
            if other.corner.x + other.width > start {
                right = right.min(other.corner.x - start - GAP);
            }
        }
        // Servers side by side share the space between them.
        let neighbors =
            self.servers.iter().filter(|other| **other != self.center && (other.y - y).abs() < height);
        let share = neighbors.map(|other| (other.x - x).abs() - 2.0 * GAP).fold(f64::INFINITY, f64::min);
        let (room, before) = match side {
            _ if top < 0.0 || top + height > self.free.height => (0.0, 0.0),
            Side::Below | Side::Above => ((2.0 * left.min(right)).min(share), 0.5),
            Side::Left => (left, 1.0),
            Side::Right => (right, 0.0),
        };
        let width = room.min(wanted);
        Area { corner: Point::new(start - width * before, top), width, height }
    }
}

/// The names and labels. Screen readers get them as part of each server's description.
pub(super) fn draw(scene: &Scene, plan: &Plan, annotations: &Annotations) -> Content {
    let mut texts: Vec<Content> = Vec::new();
    for (id, slot) in scene.layout.topology().servers().zip(&plan.slots) {
        let Some(Slot { side, area }) = *slot else { continue };
        let (anchor, across) = match side {
            Side::Below | Side::Above => ("middle", 0.5),
            Side::Left => ("end", 1.0),
            Side::Right => ("start", 0.0),
        };
        let mut at =
            scene.size.to_px(scene.layout.at(id)) + area.corner + Point::new(area.width * across, 11.0);
        let name =
            outer_name(&plan.presentation, id, plan.sizes).map(|name| ("server-name", name, Weight::Strong));
        let server =
            annotations.servers.get(usize::from(id.index())).filter(|server| !server.label.is_empty());
        let label = server.map(|server| ("server-label", server.label.as_str(), Weight::Plain));
        for (class, text, weight) in name.into_iter().chain(label) {
            let line = element!("text", "class" = class, "x" = at.x, "y" = at.y, "text-anchor" = anchor);
            texts.push(line.words(measure::clipped(text, LETTERS, weight, area.width)).into());
            at.y += LINE;
        }
    }
    element!("g", "aria-hidden" = "true").with(texts).into()
}
