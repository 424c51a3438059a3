//! The walls of the gallery pass between the nodes, so that it is clear on which side each is.

use netsplit_scenarios::gallery::gallery;
use netsplit_view::geometry::distance_to_path;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::wall;
use netsplit_web::state::model::cold_start;
use netsplit_web::state::options::Options;

/// The stage in a window of 1366 × 650.
const SIZE: StageSize = StageSize { width: 1_306.0, height: 400.0 };
/// Half the thickness of a wall, in pixels.
const HALF_WALL: f64 = 7.0;

#[test]
fn no_wall_passes_under_a_node() {
    let mut covered = Vec::new();
    for item in gallery() {
        let model = cold_start(&format!("#scenario={}&t=0", item.path), Options::default(), true);
        let layout = model.session().scene(SIZE).layout;
        let sizes = layout.sizes(SIZE);
        for (index, entry) in model.session().record().script.iter().enumerate() {
            let Some(sketch) = &entry.sketch else { continue };
            let path = Vec::from_iter(wall::extended_path(sketch).into_iter().map(|at| SIZE.to_px(at)));
            let mut nodes = layout.topology().everyone().filter(|id| !sketch.doors.contains(id));
            let under = nodes.find(|id| {
                distance_to_path(SIZE.to_px(layout.at(*id)), &path) - HALF_WALL
                    < if id.is_client() { sizes.client } else { sizes.node }
            });
            covered.extend(under.map(|id| format!("{}, entry {index}: {id}", item.path)));
        }
    }
    assert_eq!(covered, [""; 0]);
}
