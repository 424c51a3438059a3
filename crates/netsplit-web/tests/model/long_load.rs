//! Running a load to its end, with the drawer in place of the stage.

use std::cell::Cell;

use netsplit_view::summary::Status;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Choices, Msg, Panel};
use netsplit_web::state::options::Options;
use netsplit_web::state::stage_contract::Side;

/// 140,000 requests, which is more than a history keeps.
const LONG: &str = include_str!("../../../netsplit-view/tests/metrics/long_load.json");

fn page() -> Model {
    let mut model = cold_start("#scenario=raft/first-election@1&step=0", Options::default(), false);
    model.update(Msg::OpenDocument { text: LONG.to_owned(), fragment: "#".to_owned() });
    model
}

#[test]
fn running_to_the_end_shows_its_progress_can_be_paused_and_ends_with_a_verdict_on_a_part() {
    let mut model = page();
    let until = model.session().run().until();
    let time = Cell::new(0.0);
    let clock = || time.replace(time.get() + 0.5);
    model.update(Msg::Seek(until));
    for _ in 0..10 {
        model.tick(16.0, &clock);
    }
    assert!(model.progress_to_end().is_some_and(|percent| (1..100).contains(&percent)));
    model.update(Msg::TogglePlay);
    assert!(model.progress_to_end().is_none() && model.session().run().now() < until);

    model.update(Msg::Seek(until));
    assert!((0..100_000).any(|_| !model.tick(16.0, &clock).frames), "the cursor comes to rest");
    assert_eq!(model.session().run().now(), until);
    let verdict = model.summary(Side::First).and_then(|summary| summary.caveats).expect("it has one").verdict;
    assert_eq!(verdict.status, Status::NotChecked, "{}", verdict.detail);
    assert!(verdict.detail.contains("in the first 20,000 operations"), "{}", verdict.detail);
}

#[test]
fn the_drawer_fills_the_page_until_it_closes_or_would_hide_a_panel() {
    for (panel, still_fills) in [(Panel::Answers, true), (Panel::Metrics, false), (Panel::Settings, false)] {
        let mut model = cold_start("#scenario=raft/first-election@1&step=0", Options::default(), false);
        model.update(Msg::Panel(Panel::Metrics));
        model.update(Msg::Choose(Choices { fills: true, ..Choices::default() }));
        assert!(model.ui().fills_page());
        model.update(Msg::Panel(panel));
        assert_eq!(model.ui().choices.fills, still_fills, "{panel:?}");
    }
}
