//! Draws an edge: its width shows the rate, and errors make it red and dashed.

use netsplit_sim::describe::graph::{EdgeActivity, Graph};

use crate::geometry::Point;
use crate::stage::graph::arrow::Arrow;
use crate::stage::graph::card::Form;
use crate::svg::element::{Content, element};
use crate::svg::path_data::{num, path};

use super::figures::{error_share, errors_text, flow};

pub(super) fn edge(
    arrow: &Arrow,
    graph: &Graph,
    activity: &EdgeActivity,
    form: Form,
    is_cut: bool,
) -> Content {
    // Logarithmic, since rates range from one to many thousands a second.
    let gain: f64 = if form == Form::Full { 1.0 } else { 0.55 };
    let width = 1.0 + gain * f64::from(1.0 + activity.rate).log10().min(4.0);
    let [start, first, second, tip] = arrow.curve;
    let ahead = (tip - second) * (1.0 / tip.distance(second).max(0.01));
    let (back, aside) = (ahead * (4.0 + width * 1.3), Point::new(-ahead.y, ahead.x) * (2.2 + width * 0.9));
    let base = tip - back;
    let [start, first, second, end] =
        [start, first, second - back, base].map(|at| [num(at.x), num(at.y)].join(" "));
    let line = format!("M{start}C{first} {second} {end}");
    let errors = error_share(activity.answers, activity.errors);
    // A wall stands where the rate would.
    let rate = arrow.label.filter(|_| activity.rate > 0.0 && form != Form::Tiny && !is_cut);
    let state = activity
        .state
        .map(|state| label("edge-label is-state", arrow.at(0.5) + Point::new(0.0, 12.0), state));
    let content = vec![
        element!("title").words(summary(arrow, graph, activity)).into(),
        element!("path", "class" = "edge-hit", "d" = line.clone()).into(),
        element!("path", "class" = "edge-line", "d" = line, "stroke-width" = width).into(),
        element!("path", "class" = "edge-head", "d" = path(&[tip, base + aside, base - aside], true)).into(),
        rate.map_or(Content::Nothing, |area| label("edge-label", area.center, &flow(activity.rate))),
        state.unwrap_or(Content::Nothing),
    ];
    let class = [
        Some("edge"),
        (activity.rate <= 0.0).then_some("is-idle"),
        (errors.is_some() || activity.state.is_some()).then_some("is-failing"),
    ];
    element!("g", "class" = class, "data-edge" = arrow.edge.to_string()).with(content).into()
}

fn label(class: &'static str, center: Point, words: &str) -> Content {
    element!("text", "class" = class, "x" = center.x, "y" = center.y + 3.5).words(words.to_owned()).into()
}

/// Everything about the edge, for its tooltip.
fn summary(arrow: &Arrow, graph: &Graph, activity: &EdgeActivity) -> String {
    let edge = &graph.edges[arrow.edge];
    let ends = format!("{} → {}", graph.groups[edge.from].name, graph.groups[edge.to].name);
    let mut words = vec![ends, flow(activity.rate)];
    words.extend(error_share(activity.answers, activity.errors).map(errors_text));
    words.extend(activity.state.map(str::to_owned));
    words.join(", ")
}
