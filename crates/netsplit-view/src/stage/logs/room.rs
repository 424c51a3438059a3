//! Divides the stage between the cluster and the table of logs.

use netsplit_sim::run::Run;

use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::layout::{Layout, StageSize};
use crate::stage::words_place::Area;

/// More rows would leave no room for the cluster.
const MOST_SERVERS: u16 = 9;
/// The height of the line of indexes above the rows, and of the note below them.
pub(crate) const LINE: f64 = 17.0;
/// The least height of a row.
const LEAST_ROW: f64 = 18.0;
/// The least height in which a cluster still shows its terms.
const LEAST_CLUSTER: f64 = 185.0;
/// The same for more than five servers. They lose their terms, but strips between them would be hard to assign.
const LEAST_CROWD: f64 = 150.0;
/// The least width of a cluster beside the table.
const LEAST_WIDTH: f64 = 400.0;
/// The space at both sides of the table, and the width of a server's sign and name.
pub(crate) const MARGIN: f64 = 8.0;
pub(crate) const NAME: f64 = 38.0;
/// The least width of a column.
const COLUMN: f64 = 30.0;
const MOST_COLUMNS: usize = 12;

/// The number of columns that fit.
pub(crate) fn columns(area: &Area) -> usize {
    ((area.width - 2.0 * MARGIN - NAME) / COLUMN).clamp(1.0, MOST_COLUMNS as f64) as usize
}

/// The board of a run's cluster, and the area of its table of logs if it has logs and there is room for one.
pub fn divide(run: &dyn Run, layout: &Layout, whole: Board) -> (Board, Option<Area>) {
    if run.facts().log().is_none() {
        return (whole, None);
    }
    let regions = layout.regions().map_or(1, |all| all.0.len());
    divide_for(run.topology().servers, regions, whole)
}

/// The same for so many servers in so many regions. The table's size changes in steps, so that the page's shell can
/// look it up.
pub fn divide_for(servers: u16, regions: usize, whole: Board) -> (Board, Option<Area>) {
    let StageSize { width, height } = whole.size;
    let least_height = f64::from(servers) * LEAST_ROW + 2.0 * LINE + 2.0;
    let table_width = match width {
        1_100.0.. => 360.0,
        860.0.. => 290.0,
        _ => 224.0,
    };
    // Regions stand side by side, each with its name.
    let fits_beside =
        width - table_width >= (210.0 * regions as f64).max(LEAST_WIDTH) && height >= least_height;
    let (size, table) = if servers > MOST_SERVERS {
        return (whole, None);
    } else if fits_beside {
        let corner = Point::new(width - table_width, 0.0);
        (StageSize { width: corner.x, height }, Area { corner, width: table_width, height })
    } else if height - least_height >= if servers > 5 { LEAST_CROWD } else { LEAST_CLUSTER } {
        let corner = Point::new(0.0, height - least_height);
        (StageSize { width, height: corner.y }, Area { corner, width, height: least_height })
    } else {
        return (whole, None);
    };
    (Board { size, ..whole }, Some(Area { corner: whole.origin + table.corner, ..table }))
}

/// Widens a table beside the cluster to so many columns, as far as the cluster can spare the room.
pub fn widen((cluster, table): (Board, Option<Area>), columns: usize) -> (Board, Option<Area>) {
    let Some(area) = table.filter(|area| area.corner.x > cluster.origin.x) else { return (cluster, table) };
    let wanted = 2.0 * MARGIN + NAME + COLUMN * columns.min(MOST_COLUMNS) as f64;
    let more = (wanted - area.width).min(cluster.size.width - LEAST_WIDTH).max(0.0);
    let size = StageSize { width: cluster.size.width - more, ..cluster.size };
    let corner = area.corner - Point::new(more, 0.0);
    (Board { size, ..cluster }, Some(Area { corner, width: area.width + more, ..area }))
}
