//! A wall is drawn clear of every node, and with each node on the side that its cuts put it on.

use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_view::geometry::{self, Point};
use netsplit_view::stage::board::Board;
use netsplit_view::stage::graph::fitted;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::logs::room;
use netsplit_view::stage::scene::{Scene, Sketches};
use netsplit_view::stage::wall::{self, Sketch};
use netsplit_view::stage::wall_lines::wall_lines;

/// Half the thickness of a wall.
const HALF_WALL: f64 = 7.2;

/// A wall that is dropped, one that is drawn and a loop, each of which starts exactly on a node or at a random place.
fn random_walls(layout: &Layout, seed: u64) -> Vec<Sketch> {
    let mut draw = Draw::keyed(seed, Stream::Profile, Purpose::Fault, 0);
    let nodes = Vec::from_iter(layout.topology().everyone().map(|id| layout.at(id)));
    let on_node = nodes[draw.below(nodes.len() as u64) as usize];
    let mut anywhere = || Point::new(draw.below(1_000) as f64, draw.below(1_000) as f64);
    let of = |first: Point, second: Point, third: Point| {
        [
            Some(wall::palette(first, false)),
            wall::stroke(&[first, second], false),
            wall::lasso(&[first, second, third], false),
        ]
    };
    [of(on_node, anywhere(), anywhere()), of(anywhere(), anywhere(), anywhere())]
        .into_iter()
        .flatten()
        .flatten()
        .collect()
}

#[test]
fn no_wall_runs_through_a_node_of_the_gallery_at_any_size() {
    let (mut bends, mut squeezed, mut checked) = (0, 0, 0);
    for (seed, item) in (0..).zip(gallery()) {
        let record = item.record().expect(item.path);
        let (run, layout) = (open(&record).expect(item.path), Layout::of(&record));
        for (width, height) in [(1_306.0, 550.0), (704.0, 400.0), (390.0, 480.0)] {
            let (board, _) = room::divide(&*run, &layout, Board::new(width, height));
            let scene =
                fitted(&*run, Scene { layout: layout.clone(), sketches: Sketches::new(), size: board.size });
            let (layout, sizes) = (&scene.layout, scene.layout.sizes(board.size));
            let drawn = run.topology().everyone().filter(|id| layout.drawn_as(*id) == *id);
            let nodes = Vec::from_iter(drawn.map(|id| (id, board.to_px(layout.at(id)))));
            let stored = record.script.iter().filter_map(|entry| entry.sketch.clone());
            for sketch in stored.chain(random_walls(layout, seed)) {
                let mut lines = wall_lines(&sketch, layout, &board);
                bends += usize::from(lines.line.len() > sketch.path.len() + 2);
                lines.line.extend(lines.line.first().copied().filter(|_| lines.closed));
                for &(id, at) in &nodes {
                    let case = || format!("{id} of {} at {width}: {sketch:?}", item.path);
                    let is_tinted = wall::side_of(&sketch, layout.at(id)) == lines.tinted;
                    assert_eq!(geometry::inside(&lines.region, at), is_tinted, "{}", case());
                    let radius = if id.is_client() { sizes.client } else { sizes.node };
                    let distance = geometry::distance_to_path(at, &lines.line);
                    checked += 1;
                    if distance < radius + HALF_WALL {
                        let others = nodes.iter().filter(|(other, _)| *other != id);
                        let gap = others.map(|(_, other)| other.distance(at)).fold(f64::MAX, f64::min);
                        assert!(gap < 2.0 * (sizes.arc + 9.0) && distance > gap * 0.3, "{}", case());
                        squeezed += 1;
                    }
                }
            }
        }
    }
    // Between two close nodes, the wall is thicker than the gap.
    assert!(bends > 1_000 && squeezed * 20 < checked, "{bends} bends; {squeezed} of {checked} touch");
    println!("{bends} walls bend; {squeezed} of {checked} nodes touch a wall");
}
