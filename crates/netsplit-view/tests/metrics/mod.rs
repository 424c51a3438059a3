//! The charts, figures and history of runs with a load.

use std::sync::Arc;

use netsplit_checkers::history::Time;
use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::assessment::Coverage;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::{Measurements, Period, Selection};
use netsplit_scenarios::open::open;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::history::{Account, Look, picture};
use netsplit_view::metrics::charts::{Charts, charts};
use netsplit_view::metrics::overview::{Overview, overview};
use netsplit_view::metrics::{Measured, load};
use netsplit_view::picture::{Options, Subject, What, svg};
use netsplit_view::summary::{Status, Summary};

/// Seven requests a second at a server that is 70 % busy and pauses from 40 to 45 s. It never recovers.
const STORM: &str = include_str!("retry_storm.json");
/// 140,000 requests in 28 s.
const LONG: &str = include_str!("long_load.json");

fn record(document: &str) -> RunRecord {
    RunRecord::from_json(document).expect("it is sound")
}

fn at(document: &str, millis: u64) -> Box<dyn Run> {
    let mut run = open(&record(document)).expect("it opens");
    run.seek(SimTime::from_millis(millis)).expect("it runs");
    run
}

fn charts_of(run: &dyn Run) -> Charts {
    charts(Measured { name: "", run }, None).expect("requests have arrived")
}

fn overview_of(run: &dyn Run) -> Overview {
    overview(Measured { name: "", run }, None)
}

/// What the readout says about a line at a time.
fn reading(charts: &Charts, name: &str, millis: u64) -> String {
    let x = charts.x(SimTime::from_millis(millis));
    let mut readings = charts.charts.iter().flat_map(|chart| chart.readout(x));
    readings.find(|(line, _)| line.name == name).expect("there is such a line").1.to_owned()
}

fn rate(charts: &Charts, name: &str, millis: u64) -> f64 {
    reading(charts, name, millis).trim_end_matches(" /s").replace(',', "").parse().expect("it is a rate")
}

#[test]
fn the_charts_show_a_retry_storm() {
    let charts = charts_of(&*at(STORM, 120_000));
    assert!((3.0..11.0).contains(&rate(&charts, "goodput", 20_000)));
    assert_eq!(reading(&charts, "failed", 20_000), "0 %");
    assert!((3.0..11.0).contains(&rate(&charts, "offered", 90_000)), "users do not wait for each other");
    assert!(rate(&charts, "with retries", 90_000) > 18.0);
    assert!(rate(&charts, "goodput", 90_000) < 1.0);
    assert!(rate(&charts, "refused or timed out", 90_000) > 3.0);
    let shades = charts.charts[0].shades.iter().map(|shade| (shade.label.as_str(), shade.x.1.round()));
    assert_eq!(Vec::from_iter(shades), [("warm-up", 42.0), ("n1 paused", 375.0)]);
}

#[test]
fn a_low_rate_gets_long_stretches_and_every_line_stays_within_its_chart() {
    let charts = charts_of(&*at(STORM, 120_000));
    assert_eq!(charts.charts[0].stretches.len(), 30, "four seconds each, or about 28 requests");
    let lines = charts.charts.iter().flat_map(|chart| &chart.lines);
    assert!(lines.flat_map(|line| &line.heights).flatten().all(|height| (0.0..=1_000.0).contains(height)));
}

#[test]
fn seeking_back_does_not_shorten_the_charts() {
    let mut run = at(STORM, 120_000);
    let whole = charts_of(&*run);
    run.seek(SimTime::from_millis(10_000)).expect("it runs");
    assert_eq!(charts_of(&*run), whole);
}

#[test]
fn the_figures_have_the_numbers_of_the_one_definition() {
    let run = at(STORM, 60_000);
    let summary = Measurements::of(&*run).summary(&Selection::default(), Period::Whole);
    let row = overview_of(&*run).latency.expect("there are requests").rows.remove(0);
    let value = |name: &str| row.percentiles.iter().find(|it| it.name == name).map(|it| it.value);
    assert_eq!((value("p99"), value("mean")), (summary.percentile(Quantile(990_000)), summary.mean()));
    assert!(!row.told.contains('≥') && row.told.contains("% failed"), "{}", row.told);
    let told = load::rows(&*run, &overview_of(&*run).axis).remove(0).told;
    assert!(told.starts_with("Utilisation ") && told.contains("mean queue length"), "{told}");
}

#[test]
fn requests_in_flight_are_not_downtime() {
    let run = at(STORM, 42_000);
    assert!(!run.requests_in_flight().is_empty());
    let availability = overview_of(&*run).availability.expect("there are requests");
    let (before, _) = availability.rows[0].note.split_once(" answered").expect("it counts answers");
    let (answered, ended) = before.split_once(" of ").expect("two numbers");
    assert_eq!(answered, ended);
    assert!(availability.rows[0].note.ends_with(" in flight"), "{}", availability.rows[0].note);
}

#[test]
fn during_the_warm_up_the_figures_say_so() {
    let found = overview_of(&*at(STORM, 3_000));
    assert_eq!((found.latency, found.no_requests), (None, "The warm-up is not over yet."));
}

#[test]
fn the_exported_picture_has_the_charts() {
    let (record, run) = (record(STORM), at(STORM, 120_000));
    let picture = svg(&Subject::new(&record, &*run), What::Metrics, &Options::default());
    roxmltree::Document::parse(&picture).expect("it is well-formed");
    for words in ["n1 paused", "warm-up", "with retries", "120 s"] {
        assert!(picture.contains(words), "{words}");
    }
}

#[test]
fn the_operations_of_a_load_get_few_lanes_and_never_overlap_in_one() {
    let run = at(STORM, 120_000);
    let account = Account::of_run(&*run, Arc::new(Coverage::history(&*run).expect("it is kept")));
    assert!(account.people.len() > 1_000, "every timeout retires a process");
    let drawn = picture(&account, &Look { window: (Time(0), account.until), width: 1e9, ..Look::default() });
    assert!(drawn.lanes.len() <= 64 && drawn.lanes.iter().all(|lane| lane.title == "c1"));
    assert_eq!(drawn.bars.len() + drawn.left_out, account.operations().len());
    assert!(drawn.bars.windows(2).all(|pair| pair[0].lane != pair[1].lane || pair[0].to <= pair[1].from));
}

#[test]
fn a_run_that_has_evicted_its_history_is_measured_whole_and_judged_in_part() {
    let (record, mut run) = (record(LONG), at(LONG, 28_000));
    assert!(run.memory().operations_forgotten > 0);
    let Summary { correctness, requests, .. } = Summary::of(&*run, &record);
    assert_eq!(correctness.verdict.status, Status::NotChecked, "{correctness:?}");
    assert!(correctness.findings[0].detail.contains("first 20,000 operations, up to "), "{correctness:?}");

    assert!((130_000..150_000).contains(&requests.served), "{requests:?}");
    assert_eq!((requests.refused, requests.timed_out), (0, 0));
    assert!((4_000.0..6_000.0).contains(&rate(&charts_of(&*run), "goodput", 1_000)));
    assert!(
        overview_of(&*run).notes.iter().any(|note| note.starts_with("Staleness covers the first 20,000"))
    );

    run.seek(SimTime::from_millis(1_000)).expect("it runs");
    assert_eq!(Summary::of(&*run, &record).caveats, None, "everything up to the cursor is kept");
    assert_eq!(
        Coverage::history(&*run).map(|it| it.operations().len()),
        Some(Coverage::of(&*run).rows.len())
    );
}
