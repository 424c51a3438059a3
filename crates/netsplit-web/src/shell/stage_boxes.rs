//! The table from which `www/boot/stage_box.js` knows where a lab's cluster will be drawn, before the module has loaded.
//! `cargo xtask accept` regenerates it.

use expect_test::expect_file;
use netsplit_view::stage::logs::room;
use serde_json::{Value, json};

use crate::state::layout::{FullScreen, Layout, Viewport, usual_window};
use crate::state::model::{Model, cold_start};
use crate::state::msg::Msg;
use crate::state::options::Options;

/// The least height, then the box's distances from the left, top, right and bottom.
type Row = [u32; 5];
/// The least width, and its rows.
type Column = (u32, Vec<Row>);

const KINDS: [(&str, &str); 2] = [("page", ""), ("embed", "?embed=1")];
/// The servers of every lab that has a table of logs.
const SERVERS_WITH_LOGS: u16 = 5;
/// Any smaller window gets the box of the smallest.
const SMALLEST: (u32, u32) = (300, 240);
/// The layout is the same in all larger windows.
const LARGEST: (u32, u32) = (1_520, 880);

fn viewport(width: u32, height: u32, is_coarse: bool) -> Viewport {
    Viewport { is_coarse, full_screen: FullScreen::Allowed, ..Viewport::new(width.into(), height.into()) }
}

fn distances(layout: &Layout, has_logs: bool) -> [f64; 4] {
    let drawing = layout.drawing();
    let whole = layout.rows.board(layout.stage.width, layout.stage.height);
    let cluster = if has_logs { room::divide_for(SERVERS_WITH_LOGS, 1, whole).0 } else { whole };
    let (right, bottom) = (drawing.x + cluster.size.width, drawing.y + cluster.size.height);
    [drawing.x, drawing.y, layout.width - right, layout.height - bottom]
}

fn columns(model: &Model, is_coarse: bool, has_logs: bool, widths: impl Iterator<Item = u32>) -> Vec<Column> {
    let (options, content) = (Options { zoom: Some(100), ..model.options().clone() }, model.content());
    let column = |width| {
        let row = |height| {
            let layout = Layout::new(viewport(width, height, is_coarse), &options, content);
            let [left, top, right, bottom] = distances(&layout, has_logs).map(|it| it.round() as u32);
            [height, left, top, right, bottom]
        };
        let mut rows = Vec::from_iter((SMALLEST.1..=LARGEST.1).map(row));
        rows.dedup_by(|later, earlier| later[1..] == earlier[1..]);
        (width, rows)
    };
    let mut columns = Vec::from_iter(widths.map(column));
    columns.dedup_by(|later, earlier| later.1 == earlier.1);
    columns
}

/// Laying out every window takes long. So, except in the long tier, this returns the stored columns after checking some.
fn checked_columns(model: &Model, name: &str, is_coarse: bool, has_logs: bool) -> Vec<Column> {
    let widths = SMALLEST.0..=LARGEST.0;
    if netsplit_seeds::is_full() || std::env::var_os("UPDATE_EXPECT").is_some() {
        return columns(model, is_coarse, has_logs, widths);
    }
    let stored =
        include_str!("../../../../www/boot/stage_boxes.html").split(['>', '<']).nth(2).expect("it has text");
    let mut stored: Value = serde_json::from_str(stored).expect("it is JSON");
    let stored = stored[name][if is_coarse { "coarse" } else { "fine" }].take();
    let stored: Vec<Column> = serde_json::from_value(stored).expect("they are columns");
    for (width, rows) in columns(model, is_coarse, has_logs, netsplit_seeds::one_in(13, widths)) {
        let found = stored.iter().rfind(|(least, _)| *least <= width).map(|(_, rows)| rows);
        assert_eq!(found, Some(&rows), "{name} at {width}: run `cargo xtask accept`");
    }
    stored
}

/// Looks a window up as the script does.
fn looked_up(columns: &[Column], layout: &Layout) -> [f64; 4] {
    let (_, rows) =
        columns.iter().rfind(|(least, _)| f64::from(*least) <= layout.width).expect("it is wide enough");
    let [_, distances @ ..] =
        rows.iter().rfind(|row| f64::from(row[0]) <= layout.height).expect("it is high enough");
    distances.map(f64::from)
}

#[test]
fn the_table_has_the_box_of_a_lab_in_any_window() {
    let mut table = serde_json::Map::new();
    for ((kind, query), has_logs) in KINDS.into_iter().flat_map(|kind| [(kind, false), (kind, true)]) {
        let mut model = cold_start("", Options::parse(query), false);
        let name = if has_logs { format!("{kind} with logs") } else { kind.to_owned() };
        let [fine, coarse] =
            [false, true].map(|is_coarse| checked_columns(&model, &name, is_coarse, has_logs));
        for (width, height) in
            (320..4_000).step_by(157).flat_map(|it| (250..2_200).step_by(83).map(move |h| (it, h)))
        {
            for (columns, is_coarse) in [(&fine, false), (&coarse, true)] {
                model.update(Msg::Viewport(viewport(width, height, is_coarse)));
                let layout = model.layout();
                let mut pairs = looked_up(columns, &layout).into_iter().zip(distances(&layout, has_logs));
                assert!(pairs.all(|(found, real)| (found - real).abs() < 0.5), "{kind}: {layout:?}");
            }
        }
        let (width, height) = usual_window(model.options(), false);
        table.insert(name, json!({ "usual": [width, height], "fine": fine, "coarse": coarse }));
    }
    let element = format!("<div id=\"stage-boxes\" hidden>{}</div>\n", json!(table));
    expect_file!["../../../../www/boot/stage_boxes.html"].assert_eq(&element);
}

#[test]
fn every_lab_has_the_layout_of_the_table() {
    for (path, session) in super::still_picture::labs() {
        let has_logs = session.run().facts().log().is_some();
        assert!(!has_logs || session.scenario().nodes == SERVERS_WITH_LOGS, "{path}");
        for (_, query) in KINDS {
            let content = |fragment: &str| cold_start(fragment, Options::parse(query), false).content();
            assert_eq!(content(&format!("#scenario={path}")), content(""), "{query} {path}");
        }
    }
}
