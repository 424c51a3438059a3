//! How a wall is shown: as a line across the stage, or as a bar on each link that it cuts.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::id::{Link, WallId};
use netsplit_sim::run::Run;

use super::wall::{self, Side};
use super::wall_lines::WallLines;
use crate::geometry::{self, Point};
use crate::stage::board::Board;
use crate::stage::layout::Layout;
use crate::stage::link_picture;
use crate::stage::scene::Scene;

/// More bars than this would hide the links that they lie on.
const MOST_BARS: usize = 12;
/// Half the length of a bar, in pixels.
const HALF_BAR: f64 = 15.0;

/// The form in which a wall is shown.
pub(crate) enum WallForm<'a> {
    /// The line that was drawn.
    Line(&'a Sketch),
    /// A bar across each of these links.
    Bars(BTreeSet<Link>),
    /// Only a label: the wall has no line, and cuts too many links for bars.
    Label,
}

impl<'a> WallForm<'a> {
    /// The form of the wall that cuts these links.
    pub(crate) fn of(scene: &'a Scene, id: WallId, cuts: &BTreeSet<Link>) -> Self {
        let pairs = shown_pairs(cuts, &scene.layout);
        let bars_fit = (1..=MOST_BARS).contains(&pairs.len());
        match scene.sketches.get(&id) {
            Some(sketch) if !(bars_fit && is_mostly_open(sketch, pairs.len())) => Self::Line(sketch),
            _ if bars_fit => Self::Bars(pairs),
            _ => Self::Label,
        }
    }

    /// The fraction of a cut link at which its messages meet the wall.
    pub(crate) fn crossing(&self, link: Link, layout: &Layout) -> f64 {
        match self {
            Self::Line(sketch) => {
                wall::crossing(sketch, layout.at(link.from), layout.at(link.to)).unwrap_or(0.5)
            }
            Self::Bars(_) if link.from < link.to => bar_place(link, layout),
            Self::Bars(_) => 1.0 - bar_place(link.reversed(), layout),
            Self::Label => 0.5,
        }
    }
}

/// One link for each pair that is cut. Links that the stage draws only while they are in use are left out,
/// unless the wall cuts nothing else.
fn shown_pairs(cuts: &BTreeSet<Link>, layout: &Layout) -> BTreeSet<Link> {
    let pairs = cuts.iter().map(|link| (*link).min(link.reversed()));
    let (usual, others): (BTreeSet<Link>, BTreeSet<Link>) =
        pairs.partition(|link| link_picture::is_usual(layout, link.from, link.to));
    if usual.is_empty() { others } else { usual }
}

/// A line promises that nothing crosses it. One door in a wide wall is an exception that its sign explains,
/// but with more doors, or with hardly any cut links, working links would cross the line everywhere.
fn is_mostly_open(sketch: &Sketch, cut_pairs: usize) -> bool {
    let doors = sketch.doors.iter().filter(|id| !id.is_client()).count();
    doors >= 2 || (doors == 1 && cut_pairs <= 2)
}

/// The fraction of a link at which its bar lies: as near the middle as possible without touching another
/// link, because the diagonals of a ring cross at their middles.
fn bar_place(link: Link, layout: &Layout) -> f64 {
    const PLACES: [f64; 5] = [0.5, 0.4, 0.6, 0.3, 0.7];
    const CLEARANCE: f64 = 35.0;
    let is_other = |other: &Link| {
        other.from < other.to && *other != link && link_picture::is_usual(layout, other.from, other.to)
    };
    let ends = |link: Link| [layout.at(link.from), layout.at(link.to)];
    let others: Vec<[Point; 2]> = wall::links(layout.topology()).filter(is_other).map(ends).collect();
    let [from, to] = ends(link);
    let is_clear = |place: &f64| {
        others.iter().all(|other| geometry::distance_to_path(from.towards(to, *place), other) >= CLEARANCE)
    };
    PLACES.into_iter().find(is_clear).unwrap_or(0.4)
}

/// The bars of every active wall that is shown as bars, in pixels.
pub fn bars(run: &dyn Run, scene: &Scene, board: &Board) -> BTreeMap<WallId, Vec<WallLines>> {
    let of_wall = |(id, cuts): (WallId, BTreeSet<Link>)| match WallForm::of(scene, id, &cuts) {
        WallForm::Bars(links) => {
            Some((id, links.into_iter().map(|link| bar(link, &scene.layout, board)).collect::<Vec<_>>()))
        }
        WallForm::Line(_) | WallForm::Label => None,
    };
    // Collecting would add a sort to the first download.
    let mut bars = BTreeMap::new();
    bars.extend(run.walls().into_iter().filter_map(of_wall));
    bars
}

/// A short piece of wall at right angles to a link. The link's own arrows show a one-way cut.
fn bar(link: Link, layout: &Layout, board: &Board) -> WallLines {
    let (from, to) = (board.to_px(layout.at(link.from)), board.to_px(layout.at(link.to)));
    let (middle, along) = (from.towards(to, bar_place(link, layout)), to - from);
    let across = Point::new(-along.y, along.x) * (HALF_BAR / along.length().max(1.0));
    WallLines {
        line: vec![middle - across, middle + across],
        closed: false,
        hatch: across.y.atan2(across.x).to_degrees() - 45.0,
        tinted: Side::Left,
        region: Vec::new(),
        handles: Vec::new(),
        passing: Vec::new(),
    }
}
