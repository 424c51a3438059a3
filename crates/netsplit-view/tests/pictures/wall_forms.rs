//! Walls that cut few links are drawn on those links.

use std::collections::BTreeMap;

use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::geometry::{Point, distance_to_path, first_meeting};
use netsplit_view::stage::board::Board;
use netsplit_view::stage::groups::sketch_for_groups;
use netsplit_view::stage::{self, wall_form};

use super::stories::{Story, beginning};

/// Five servers with a wall between these two groups. The other participants keep their links.
fn walled(one: &[u16], other: &[u16]) -> (Story, WallId) {
    let mut story = beginning();
    let members = |group: usize, servers: &[u16]| -> Vec<(NodeId, usize)> {
        servers.iter().map(|number| (NodeId::server(number - 1), group)).collect()
    };
    let groups = BTreeMap::from_iter([members(0, one), members(1, other)].concat());
    let partition = sketch_for_groups(&groups, &story.scene.layout);
    let id = story.raise(partition.sketch.expect("a line separates them"), partition.cuts);
    (story, id)
}

fn board() -> Board {
    Board::new(1044.0, 582.0)
}

/// The links between servers that a bar crosses.
fn crossed(story: &Story, bar: &[Point]) -> Vec<String> {
    let links = stage::stage(&*story.run, &story.scene).links;
    let crossed = links.iter().filter(|link| {
        !link.b.is_client() && first_meeting(board().to_px(link.from), board().to_px(link.to), bar).is_some()
    });
    crossed.map(|link| format!("{}–{}", link.a, link.b)).collect()
}

#[test]
fn a_wall_that_cuts_one_link_crosses_no_other() {
    for other in 2..=5 {
        let (story, id) = walled(&[1], &[other]);
        let bars = wall_form::bars(&*story.run, &story.scene, &board());
        assert_eq!(bars[&id].len(), 1);
        assert_eq!(crossed(&story, &bars[&id][0].line), [format!("n1–n{other}")]);
        let walls = stage::stage(&*story.run, &story.scene).walls;
        assert!(walls[0].path.is_empty() && walls[0].doors.is_empty());
    }
}

#[test]
fn a_wall_without_a_sketch_has_a_bar_on_each_cut_link() {
    let (mut story, id) = walled(&[1], &[2, 3]);
    story.scene.sketches.clear();
    let bars = wall_form::bars(&*story.run, &story.scene, &board());
    let at = |index| board().to_px(story.scene.layout.at(NodeId::server(index)));
    assert_eq!(bars[&id].len(), 2);
    for (bar, other) in bars[&id].iter().zip([1, 2]) {
        assert!(distance_to_path(bar.line[0].towards(bar.line[1], 0.5), &[at(0), at(other)]) < 0.1);
    }
    story.does(Intervention::RemoveWall(id));
    assert!(wall_form::bars(&*story.run, &story.scene, &board()).is_empty());
}

#[test]
fn a_wide_wall_with_one_door_remains_a_line() {
    let (story, _) = walled(&[1, 2], &[3, 4]);
    assert!(wall_form::bars(&*story.run, &story.scene, &board()).is_empty());
    assert!(!stage::stage(&*story.run, &story.scene).walls[0].path.is_empty());
}
