//! The layout over a grid of sizes, for labs, lessons and exercises.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_web::state::layout::{FIGURE_HEIGHT, FIGURE_RATIO, FullScreen, Layout, Part, Task, Viewport};
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Frame, Msg, Panel, Popover, Tool};
use netsplit_web::state::options::Options;

pub(crate) const LABS: [&str; 3] =
    ["#scenario=register/lab-cp", "#scenario=quorum-replication/lab-nrw", "#scenario=raft/lab"];
pub(crate) const PLATFORM: &str = "?embed=1&scorm=1";
const QUERIES: [&str; 3] = ["", "?embed=1", PLATFORM];

pub(crate) fn viewport(width: u32, height: u32, is_coarse: bool) -> Viewport {
    Viewport { is_coarse, full_screen: FullScreen::Allowed, ..Viewport::new(width.into(), height.into()) }
}

/// Opens a link as the page does.
pub(crate) fn open(query: &str, fragment: &str, viewport: Viewport) -> Model {
    let mut model = cold_start(fragment, Options::parse(query), false);
    model.update(Msg::Viewport(viewport));
    model.update(Msg::ShowChosen);
    model
}

fn exercise() -> String {
    let document = shipped::document("lamports-clock").expect("it is shipped");
    Exercise::from_json(document).expect("it opens").fragment().to_string()
}

fn sizes(least: (u32, u32)) -> impl Iterator<Item = Viewport> {
    let all = (least.0..2_000)
        .step_by(37)
        .flat_map(move |width| (least.1..1_300).step_by(41).map(move |height| (width, height)));
    all.flat_map(|(width, height)| [false, true].map(|is_coarse| viewport(width, height, is_coarse)))
}

fn resized(model: &mut Model, viewport: Viewport) -> Layout {
    model.update(Msg::Viewport(viewport));
    model.layout()
}

/// Whether each part has been given room, by priority. This reads lengths and buttons, not the layout's own list.
fn has_room(layout: &Layout, model: &Model) -> [bool; 5] {
    let has_task = match model.task().panel() {
        Some(panel) => model.ui().shown_beside() == Some(panel),
        None => layout.has_control_in_transport || layout.rows.foot >= layout.button(),
    };
    let below_stage = layout.height - layout.stage.y - layout.stage.height;
    let has_verdicts = layout.rows.head >= 32.0 || model.keeps_verdict() && layout.shows(Part::Verdicts);
    let has_transport = layout.has_transport(model.options()) && below_stage >= 44.0;
    [layout.drawing().height > 20.0, has_task, has_verdicts, has_transport, !layout.buttons.tray]
}

#[test]
fn nothing_is_missing_while_something_less_important_shows() {
    let tasks = ["#lesson=cap/2".to_owned(), "#lesson=first-cut".to_owned(), exercise()];
    for fragment in LABS.into_iter().chain(tasks.iter().map(String::as_str)) {
        for query in QUERIES {
            let mut model = open(query, fragment, viewport(1_366, 650, false));
            for viewport in sizes((280, 200)) {
                let layout = resized(&mut model, viewport);
                let (has, case) =
                    (has_room(&layout, &model), || format!("{query}{fragment:.40}: {layout:?}"));
                assert!(has[0] && has.is_sorted_by(|higher, lower| higher >= lower), "{has:?} {}", case());
                assert!(layout.drawing().height >= layout.last.least_drawing(layout.is_coarse), "{}", case());
                assert!(
                    layout.stage.width >= 280.0 && layout.stage.x + layout.stage.width <= layout.width + 0.5,
                    "{}",
                    case()
                );
                assert_eq!(
                    layout.buttons.tray,
                    !layout.shows(Part::Tabs),
                    "what is left out is one tap away: {}",
                    case()
                );
            }
        }
    }
}

#[test]
fn every_lab_has_its_control_and_verdicts_from_the_smallest_phone_up() {
    for (query, fragment) in QUERIES.into_iter().flat_map(|query| LABS.map(|lab| (query, lab))) {
        let mut model = open(query, fragment, viewport(320, 400, true));
        for viewport in sizes((320, 400)).chain(sizes((640, 340))) {
            let layout = resized(&mut model, viewport);
            assert!(layout.shows(Part::Timeline), "{query}{fragment}: {layout:?}");
        }
    }
}

#[test]
fn a_figure_that_chooses_its_height_shows_its_lab_in_any_column_and_does_not_loop() {
    let mut model = open("?embed=1&resize=1", LABS[0], viewport(320, 100, true));
    for width in 320..=900 {
        let layout = resized(&mut model, viewport(width, 100, true));
        assert!(layout.shows(Part::Timeline) && layout.drawing().height >= 250.0, "{layout:?}");
        assert_eq!(resized(&mut model, viewport(width, layout.height as u32, true)), layout);
    }
    let reserved = format!("Math.max({FIGURE_HEIGHT}, Math.round(this.clientWidth * {FIGURE_RATIO}))");
    assert!(include_str!("../../../../www/embed.js").contains(&reserved), "the element reserves that height");
}

#[test]
fn frames_of_the_usual_fixed_sizes_keep_all_their_controls() {
    for (width, height) in [(480, 480), (640, 400), (700, 450), (720, 450), (1_080, 675)] {
        let layout =
            open("?embed=1", "#scenario=raft/minority-leader@1", viewport(width, height, false)).layout();
        assert_eq!(layout.last, Part::Tabs, "{layout:?}");
    }
}

#[test]
fn a_task_comes_first_on_a_phone_and_in_a_platform() {
    for (fragment, panel) in [("#lesson=first-cut".to_owned(), Panel::Lesson), (exercise(), Panel::Code)] {
        for query in QUERIES {
            let phone = open(query, &fragment, viewport(390, 664, true));
            let layout = phone.layout();
            assert_eq!(
                (phone.ui().sheet, layout.frame, layout.is_task_first),
                (Some(panel), Frame::Stacked, true)
            );
            assert!(layout.shows(Part::Playback) && layout.stage.y >= layout.sheet, "{layout:?}");
        }
        let mut platform = open(PLATFORM, &fragment, viewport(714, 666, false));
        let (layout, drawing) = (platform.layout(), platform.layout().drawing());
        assert_eq!(
            (platform.ui().sheet, layout.frame, layout.stage.x),
            (Some(panel), Frame::Beside, layout.sheet)
        );
        assert!(drawing.y + drawing.height <= 400.0, "the cluster is above the fold: {layout:?}");
        // Another panel gives its place back to the task.
        platform.update(Msg::Panel(Panel::Settings));
        platform.update(Msg::Panel(Panel::Settings));
        assert_eq!(platform.ui().sheet, Some(panel));
    }
}

#[test]
fn the_options_keep_their_meaning() {
    let phone = viewport(343, 480, true);
    let model = open("?embed=1&controls=none&panels=none", "#lesson=cap", phone);
    assert!(
        model.task() == Task::Watch
            && !model.layout().has_transport(model.options())
            && !model.offers_tools()
    );
    assert!(
        open("?embed=1", "#lesson=quorums", phone).shown_panels().has(Panel::Settings),
        "its goal needs them"
    );
    assert!(!open("?embed=1&lock=faults", LABS[0], phone).offers_tools());
    let model = open("?embed=1&resize=1&panels=history,log", LABS[0], phone);
    assert!(model.ui().sheet == Some(Panel::History) && model.layout().shows(Part::Timeline));
}

#[test]
fn the_tray_closes_when_it_would_cover_the_result_or_has_nothing_left() {
    let mut model = open("?embed=1", LABS[0], viewport(343, 480, true));
    for closing in [Msg::Tool(Tool::Crash), Msg::Viewport(viewport(1_000, 700, true))] {
        model.update(Msg::Popover(Some(Popover::Tray)));
        model.update(Msg::StepForward);
        assert_eq!(model.ui().popover, Some(Popover::Tray));
        model.update(closing);
        assert_eq!(model.ui().popover, None);
    }
}

#[test]
fn one_scale_serves_zoom_large_windows_and_presenting() {
    let scale = |query, width, height| open(query, LABS[2], viewport(width, height, false)).layout().scale;
    assert_eq!(
        [scale("", 1_366, 650), scale("", 1_920, 1_080), scale("?zoom=2", 1_920, 1_080)],
        [1.0, 1.25, 2.0]
    );
    assert!(scale("?present=1", 1_920, 1_080) * 11.0 >= 24.0, "even the smallest words are 24 pixels");
    assert!(scale("?embed=1&zoom=2", 400, 480) < 2.0, "the play button matters more");
}
