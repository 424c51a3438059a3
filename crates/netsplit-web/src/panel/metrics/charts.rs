//! The charts over time. Together they are a slider for the cursor, and read out the values at the pointer.

use std::rc::Rc;

use netsplit_sim::time::SimTime;
use netsplit_view::drawing::chart as drawing;
use netsplit_view::drawing::plot::floor;
use netsplit_view::geometry::Point;
use netsplit_view::metrics::charts::{Chart, Charts, Line, charts};
use netsplit_words::say;
use web_sys::Element;
use yew::prelude::{
    Callback, Component, Context, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, Properties,
    classes, component, html, use_node_ref, use_state_eq,
};

use super::throttle::Throttle;
use super::{MetricsProps, Remeasure, of_runs};
use crate::browser::size::use_size;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::transport::scrub;
use crate::widgets::drawing::{drawn, part};

/// The width of a chart until it is measured.
const WIDTH: f64 = 300.0;

/// Keeps the charts up to date. The cursor moves more often than they are measured.
pub struct ChartsPanel {
    shown: Option<Rc<Charts>>,
    throttle: Throttle,
}

impl Component for ChartsPanel {
    type Message = Remeasure;
    type Properties = MetricsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let mut panel = Self { shown: None, throttle: Throttle::new(move || link.send_message(Remeasure)) };
        panel.look(&ctx.props().app);
        panel
    }

    fn update(&mut self, ctx: &Context<Self>, _remeasure: Remeasure) -> bool {
        self.look(&ctx.props().app);
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &MetricsProps) -> bool {
        if self.throttle.is_due(&ctx.props().app) {
            self.look(&ctx.props().app);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Some(shown) = self.shown.clone() else { return Html::default() };
        let app = ctx.props().app.clone();
        let now = app.read(|model| model.session().run().now());
        html! { <ChartsView {app} {shown} {now} /> }
    }
}

impl ChartsPanel {
    fn look(&mut self, app: &AppHandle) {
        self.shown = self.throttle.measure(app, |model| of_runs(model, charts)).map(Rc::new);
    }
}

#[derive(PartialEq, Properties)]
struct ViewProps {
    app: AppHandle,
    shown: Rc<Charts>,
    now: SimTime,
}

#[component]
fn ChartsView(props: &ViewProps) -> Html {
    let axis = use_node_ref();
    let width = use_size(&axis).map_or(WIDTH, |(width, _)| width);
    let pointed = use_state_eq(|| None::<f64>);
    let (shown, window) = (&props.shown, props.shown.window);
    let onpointermove = {
        let (axis, pointed) = (axis.clone(), pointed.clone());
        Callback::from(move |event: PointerEvent| pointed.set(position(&axis, &event)))
    };
    let onpointerleave = {
        let pointed = pointed.clone();
        Callback::from(move |_: PointerEvent| pointed.set(None))
    };
    let onclick = {
        let (app, axis) = (props.app.clone(), axis.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(x) = position(&axis, &event) {
                app.send(Msg::Seek(window.at(x)));
            }
        })
    };
    let onkeydown = {
        let (app, pointed) = (props.app.clone(), pointed.clone());
        Callback::from(move |event: KeyboardEvent| {
            let is_plain = !(event.alt_key() || event.ctrl_key() || event.meta_key());
            let asked = scrub::asked(&event.key(), event.shift_key(), window, window.to);
            if let Some(msg) = asked.filter(|_| is_plain) {
                event.prevent_default();
                pointed.set(None);
                app.send(msg);
            }
        })
    };
    let (cursor, pointer) = (shown.x(props.now), *pointed);
    let millis = |time: SimTime| (time.min(window.to).0 / 1_000_000).to_string();
    html! {
        <div
            class="charts"
            role="slider"
            tabindex="0"
            aria-label={say!("Charts of load, errors and latency")}
            aria-valuemin="0"
            aria-valuemax={millis(window.to)}
            aria-valuenow={millis(props.now)}
            aria-valuetext={shown.spoken(props.now)}
            {onpointermove}
            {onpointerleave}
            {onclick}
            {onkeydown}
        >
            { for shown.charts.iter().map(|one| chart(one, width, cursor, pointer)) }
            <div class="chart-time" ref={axis}>
                <svg class="plot" width="100%" height="18" aria-hidden="true">{ drawn(floor(&shown.ticks)) }</svg>
            </div>
        </div>
    }
}

/// The position of the pointer along the time axis, in per-mille; `None` beside the axis.
fn position(axis: &NodeRef, event: &MouseEvent) -> Option<f64> {
    let bounds = axis.cast::<Element>()?.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - bounds.left()) * 1_000.0 / bounds.width().max(1.0);
    (0.0..=1_000.0).contains(&x).then_some(x)
}

fn chart(chart: &Chart, width: f64, cursor: f64, pointer: Option<f64>) -> Html {
    let read_at = pointer.unwrap_or(cursor);
    let stretch =
        chart.stretch_label(read_at).map(|label| html! { <span class="soft chart-stretch">{ label }</span> });
    let labels = if chart.is_first { drawing::labels(chart, width) } else { Vec::new() };
    html! {
        <div class={classes!("chart", chart.is_first.then_some("is-first"))}>
            <div class="chart-head">
                <b>{ &chart.title }</b>
                { for chart.readout(read_at).into_iter().map(|(line, value)| reading(line, value)) }
                { stretch.unwrap_or_default() }
            </div>
            <svg class="plot chart-plot" width="100%" aria-hidden="true">
                { drawn(drawing::levels(chart)) }
                <svg width="100%" height="100%" viewBox="0 0 1000 1000" preserveAspectRatio="none" overflow="visible">
                    { drawn(drawing::lines(chart, Point::new(1_000.0, 1_000.0))) }
                </svg>
                { drawn(labels) }
                { part(drawing::marker("chart-cursor", cursor)) }
                { pointer.map(|x| part(drawing::marker("chart-pointer", x))).unwrap_or_default() }
            </svg>
        </div>
    }
}

/// One entry of the legend, with its value.
fn reading(line: &Line, value: &str) -> Html {
    let swatch = |class| html! { <svg width="18" height="8" aria-hidden="true">{ part(drawing::swatch(class)) }</svg> };
    html! {
        <span class="chart-reading">
            { line.class.map(swatch).unwrap_or_default() }
            <span class="soft">{ line.name }</span>
            <b>{ value }</b>
        </span>
    }
}
