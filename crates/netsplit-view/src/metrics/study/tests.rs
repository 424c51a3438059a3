use netsplit_scenarios::measure::Unit;
use netsplit_scenarios::measure::grid::{Cell, Estimate, Grid, GridAxis};

use super::crossing::sentences;
use super::line::line_chart;
use super::map::cell_map;
use super::words::{notes, rounded};
use crate::timeline::Tick;

/// A p99 in milliseconds, and the share that failed.
fn cell(millis: f64, failed: f64) -> Cell {
    let value = (failed < 1.0).then_some(millis / 1e3);
    let strict = if failed > 0.01 { Some(f64::INFINITY) } else { value };
    Cell::Measured(Estimate { value, strict, failed: Some(failed), ..Estimate::default() })
}

fn rates(values: &[f64], cells: Vec<Cell>) -> Grid {
    let x = GridAxis { title: "rate".to_owned(), unit: Unit::PerSecond, values: values.to_vec() };
    Grid { measure: "p99".parse().unwrap(), x, y: None, cells }
}

fn labels(ticks: &[Tick]) -> String {
    Vec::from_iter(ticks.iter().map(|tick| tick.label.as_str())).join(" | ")
}

#[test]
fn failures_cross_a_limit_even_if_the_answers_are_quick() {
    let grid = rates(&[800.0, 900.0, 1_000.0], vec![cell(10.0, 0.0), cell(31.44, 0.0), cell(40.0, 0.03)]);
    assert_eq!(
        sentences(&grid, 0.05),
        [
            "The limit of 50 ms for p99 latency is crossed between rate 900/s (31.4 ms) and 1,000/s (40 ms, 3 % failed)."
        ]
    );
    assert_eq!(
        sentences(&grid, 0.001),
        ["The limit of 1 ms for p99 latency is exceeded throughout rate 800/s to 1,000/s."]
    );
}

#[test]
fn only_measured_points_are_vouched_for_and_invalid_ones_say_why() {
    let invalid = Cell::Invalid("too fast".to_owned());
    let grid = rates(&[1.0, 2.0, 3.0, 4.0], vec![cell(1.0, 0.0), cell(2.0, 0.0), invalid.clone(), invalid]);
    assert_eq!(
        sentences(&grid, 0.05),
        ["The limit of 50 ms for p99 latency is not exceeded from rate 1/s to 2/s."]
    );
    assert_eq!(notes(&grid), ["At rate 3/s and 1 more point: too fast.", "No request failed."]);
}

#[test]
fn values_that_span_decades_get_a_logarithmic_axis() {
    let cells = vec![cell(2.0, 0.0), cell(10.0, 0.0), cell(900.0, 0.25), cell(0.0, 1.0)];
    let chart = line_chart(&rates(&[100.0, 200.0, 300.0, 400.0], cells), Some(0.1));
    assert_eq!(labels(&chart.levels), "1 ms | 10 ms | 100 ms | 1 s");
    assert_eq!(labels(&chart.ticks), "0/s | 100/s | 200/s | 300/s | 400/s");
    assert_eq!(
        [chart.dots[1].height, chart.limit.unwrap().x, chart.dots[3].height].map(f64::round),
        [333.0, 667.0, 1_000.0]
    );
    assert_eq!((chart.dots[2].failed.as_deref(), chart.segments.len()), (Some("25 %"), 2));
    assert_eq!(chart.dots[3].name, "Open the run with rate 400/s: no answer, 100 % failed");
}

#[test]
fn a_chart_without_results_has_axes() {
    let chart = line_chart(&rates(&[0.0], vec![Cell::Pending]), None);
    assert!(chart.dots.is_empty() && chart.ticks.iter().chain(&chart.levels).all(|tick| tick.x.is_finite()));
}

#[test]
fn a_map_has_its_highest_row_on_top_and_marks_what_exceeds_the_limit() {
    let y = GridAxis { title: "fault length".to_owned(), unit: Unit::Seconds, values: vec![1.0, 5.0] };
    let cells = vec![cell(10.0, 0.0), cell(20.0, 0.0), cell(100.0, 0.0), Cell::Pending];
    let map = cell_map(&Grid { y: Some(y.clone()), ..rates(&[1.0, 7.0], cells) }, &y, Some(0.05));
    let (label, top) = &map.rows[0];
    assert_eq!((label.as_str(), top[0].point, top[0].shade, top[0].exceeds), ("5 s", 2, Some(4), true));
    assert_eq!(top[0].name, "Open the run with rate 1/s, fault length 5 s: 100 ms");
    assert_eq!((top[1].seed, map.rows[1].1[0].shade), (None, Some(0)));
}

#[test]
fn a_share_is_all_or_nothing_only_if_it_is() {
    let shown = [0.0, 0.000_012, 0.999_99, 1.0].map(|share| rounded(share, Unit::Share));
    assert_eq!(shown, ["0 %", "0.0012 %", "99.9 %", "100 %"]);
}
