//! Waterfalls, lists and charts of hand-made traces.

use netsplit_sim::describe::graph::{Graph, Group, RequestTrace, Sample, Span, SpanEnd, Symbol};
use netsplit_sim::history::{Moment, OpRow, Operation, Outcome, Value};
use netsplit_sim::id::{NodeId, ProcessId, Step};
use netsplit_sim::time::SimTime;

use super::requests::{Order, lines, suggested};
use super::series::charts;
use super::waterfall::{MOST_ROWS, Phase, SpanRow, Waterfall, waterfall};

const API: u16 = 0;
const DB: u16 = 1;

fn graph() -> Graph {
    let group = |name: &str, members: Vec<NodeId>| Group {
        name: name.to_owned(),
        caption: "",
        symbol: Symbol::Box,
        members,
        cluster: 1,
        at: None,
    };
    let groups = vec![
        group("users", vec![NodeId::client(0)]),
        group("api", vec![NodeId::server(API)]),
        group("db", vec![NodeId::server(DB), NodeId::server(DB + 1)]),
    ];
    Graph { groups, ..Graph::default() }
}

fn at(millis: u64) -> Moment {
    Moment { step: Step(millis), time: SimTime::from_millis(millis) }
}

/// The times are those at which it was sent, started, finished and ended, in milliseconds.
fn span(depth: u16, to: u16, [sent, started, finished, ended]: [u64; 4], end: SpanEnd) -> Span {
    Span {
        from: if depth == 0 { NodeId::client(0) } else { NodeId::server(API) },
        to: NodeId::server(to),
        depth,
        sent: at(sent),
        started: Some(at(started).time),
        finished: Some(at(finished).time),
        ended: Some((at(ended).time, end)),
    }
}

fn drawn(spans: Vec<Span>) -> Waterfall {
    let trace = RequestTrace { request: 7, operation: Operation::read(0), spans };
    waterfall(&graph(), &trace, at(5_000).time).expect("it has spans")
}

fn phases(row: &SpanRow) -> Vec<(Phase, u32, u32)> {
    row.segments.iter().map(|part| (part.phase, part.x.0.round() as u32, part.x.1.round() as u32)).collect()
}

#[test]
fn a_bar_is_divided_into_waiting_and_work() {
    let shown = drawn(vec![span(0, API, [100, 120, 190, 200], SpanEnd::Answered)]);
    assert_eq!(
        phases(&shown.rows[0]),
        [(Phase::Wait, 0, 200), (Phase::Work, 200, 900), (Phase::Wait, 900, 1_000)]
    );
    assert_eq!(shown.title, "Request 7: read x, from users at 0.100 s");
    assert_eq!(shown.summary, "Of 100 ms, the largest share was 70 ms of work at api.");
}

#[test]
fn time_spent_in_a_call_is_not_the_work_of_the_caller() {
    let shown = drawn(vec![
        span(0, API, [0, 1, 99, 100], SpanEnd::Answered),
        span(1, DB, [5, 65, 95, 95], SpanEnd::Answered),
    ]);
    assert_eq!(shown.summary, "Of 100 ms, the largest share was 60 ms in the network and the queue of db 1.");
}

#[test]
fn work_after_a_timeout_is_wasted_and_extends_the_axis() {
    let midway = drawn(vec![span(0, API, [0, 20, 100, 50], SpanEnd::TimedOut)]);
    assert_eq!(
        phases(&midway.rows[0]),
        [(Phase::Wait, 0, 200), (Phase::Work, 200, 500), (Phase::Wasted, 500, 1_000)]
    );
    let queued = drawn(vec![span(0, API, [0, 80, 100, 50], SpanEnd::TimedOut)]);
    assert_eq!(phases(&queued.rows[0]), [(Phase::Wait, 0, 800), (Phase::Wasted, 800, 1_000)]);
    assert_eq!((queued.rows[0].duration.as_str(), queued.rows[0].word), ("50 ms", "timed out"));
}

#[test]
fn only_a_client_that_still_waits_extends_the_axis_to_the_cursor() {
    let open = |depth, to| Span { finished: None, ended: None, ..span(depth, to, [2; 4], SpanEnd::Failed) };
    let crashed = drawn(vec![span(0, API, [0, 1, 9, 10], SpanEnd::Failed), open(1, DB)]);
    assert_eq!(crashed.window.to, at(10).time);
    assert_eq!(drawn(vec![open(0, API)]).window.to, at(5_000).time);
}

#[test]
fn a_fan_out_keeps_its_first_its_slowest_and_its_first_failed_call() {
    let mut spans = vec![span(0, API, [0, 1, 99, 100], SpanEnd::Answered)];
    spans.extend((0..100).map(|call| match call {
        40 => span(1, DB, [1, 2, 3, 4], SpanEnd::Failed),
        70 => span(1, DB + 1, [1, 2, 90, 91], SpanEnd::Answered),
        _ => span(1, DB, [1, 2, 10, 11], SpanEnd::Answered),
    }));
    let shown = drawn(spans);
    let rows: Vec<_> = shown.rows.iter().map(|row| format!("{}, {}", row.name, row.word)).collect();
    assert_eq!(
        rows,
        ["api, answered", "db 1, answered", "db: 97 more, answered", "db 1, failed", "db 2, answered"]
    );
    assert_eq!(shown.rows[2].duration, "≤ 10 ms");
}

#[test]
fn rows_beyond_the_limit_are_counted() {
    let chain = (0..MOST_ROWS as u16 + 5).map(|depth| span(depth, API, [0, 1, 2, 3], SpanEnd::Answered));
    let shown = drawn(chain.collect());
    assert_eq!((shown.rows.len(), shown.omitted), (MOST_ROWS, 5));
}

#[test]
fn requests_are_numbered_after_the_evicted_ones_and_end_only_before_the_cursor() {
    let row = |invoked, returned, outcome| OpRow {
        process: ProcessId(0),
        client: NodeId::client(0),
        operation: Operation::read(0),
        invoked: at(invoked),
        received: None,
        returned: Some((at(returned), outcome)),
    };
    let rows =
        [row(10, 15, Outcome::Info), row(20, 90, Outcome::Ok(Value::Absent)), row(80, 900, Outcome::Fail)];
    let listed = |order| lines(&rows, 1_000, at(100), order, |_| true);
    let numbers = |order| listed(order).iter().map(|line| line.request).collect::<Vec<_>>();
    assert_eq!(numbers(Order::Latest), [1_003, 1_002, 1_001]);
    assert_eq!(numbers(Order::Slowest), [1_002, 1_003, 1_001]);
    assert_eq!(numbers(Order::Failed), [1_001]);
    assert_eq!(suggested(&listed(Order::Latest)), Some(1_002));
}

#[test]
fn a_server_without_a_limit_on_workers_has_no_chart_of_utilization() {
    let sample = |rate, queue| Sample { rate, queue, ..Sample::default() };
    let shown = charts(&[sample(340.0, 9), sample(120.0, 0)]);
    let readings: Vec<_> = shown.iter().map(|chart| chart.reading.as_str()).collect();
    assert_eq!(readings, ["120, peak 340", "0, peak 0", "0, peak 9"]);
    assert!(charts(&[]).is_empty());
}
