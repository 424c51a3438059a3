//! The Metrics panel: charts over time, then latency, availability, staleness and cost up to the cursor. In a
//! comparison, both runs share the same scales.

mod charts;
mod cost;
mod latency;
mod load;
mod over_time;
mod plot;
mod seeds;
mod stale;
mod staleness;
mod study;
pub(crate) mod throttle;

pub use charts::ChartsPanel;
pub use stale::StalenessDialog;

use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_view::metrics::Measured;
use netsplit_view::metrics::load::{LoadRow, rows};
use netsplit_view::metrics::overview::{Overview, overview};
use netsplit_words::say;
use yew::prelude::{Component, Context, Html, Properties, html};

use crate::state::model::Model;
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::{AppHandle, Side};
use crate::widgets::button::{ButtonStyle, button};

use seeds::{ManySeeds, without_seed};
use throttle::Throttle;

/// The properties of the metrics panel.
#[derive(Clone, PartialEq, Properties)]
pub struct MetricsProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the run changes; only periodically during playback.
    pub revision: u64,
}

/// The figures below the charts.
pub struct MetricsPanel {
    shown: Overview,
    /// The server loads of the active run.
    loads: Vec<LoadRow>,
    /// The active run, for the sweep over many seeds.
    record: Rc<RunRecord>,
    throttle: Throttle,
}

/// Enough time has passed since the last measurement.
pub struct Remeasure;

impl Component for MetricsPanel {
    type Message = Remeasure;
    type Properties = MetricsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let mut throttle = Throttle::new(move || link.send_message(Remeasure));
        let shown = throttle.measure(&ctx.props().app, |model| of_runs(model, overview));
        Self {
            loads: loads(&ctx.props().app, &shown),
            shown,
            record: record_to_sweep(&ctx.props().app),
            throttle,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, _remeasure: Remeasure) -> bool {
        self.look(&ctx.props().app)
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &MetricsProps) -> bool {
        let app = &ctx.props().app;
        self.throttle.is_due(app) && self.look(app)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let app = &ctx.props().app;
        html! {
            <>
                { for self.shown.notes.iter().map(|note| html! { <p class="soft metric-note">{ note }</p> }) }
                { load::draw(&self.shown.axis, &self.loads) }
                { draw(app, &self.shown) }
                <study::ParameterSweep app={app.clone()} record={Rc::clone(&self.record)} />
                <ManySeeds app={app.clone()} record={Rc::clone(&self.record)} />
            </>
        }
    }
}

impl MetricsPanel {
    /// Measures, and returns whether anything changed.
    fn look(&mut self, app: &AppHandle) -> bool {
        let shown = self.throttle.measure(app, |model| of_runs(model, overview));
        let before = std::mem::replace(&mut self.shown, shown);
        let loads_before = std::mem::replace(&mut self.loads, loads(app, &self.shown));
        let record_before = std::mem::replace(&mut self.record, record_to_sweep(app));
        before != self.shown || loads_before != self.loads || record_before != self.record
    }
}

fn record_to_sweep(app: &AppHandle) -> Rc<RunRecord> {
    app.read(|model| Rc::new(without_seed(model.session().record())))
}

fn loads(app: &AppHandle, shown: &Overview) -> Vec<LoadRow> {
    app.read(|model| rows(model.session().run(), &shown.axis))
}

/// Builds a view model of the run, or of both runs in a comparison.
fn of_runs<R>(model: &Model, build: fn(Measured<'_>, Option<Measured<'_>>) -> R) -> R {
    let run = |side| model.sides().side(side).run();
    if model.sides().versus().is_none() {
        return build(Measured { name: "", run: run(Side::First) }, None);
    }
    let [first, second] = model.sides().names();
    build(
        Measured { name: &first, run: run(Side::First) },
        Some(Measured { name: &second, run: run(Side::Second) }),
    )
}

fn draw(app: &AppHandle, metrics: &Overview) -> Html {
    let axis = &metrics.axis;
    html! {
        <div class="metrics">
            { plot::patterns() }
            { latency::draw(metrics.latency.as_ref(), metrics.no_requests) }
            { over_time::availability(axis, metrics.availability.as_ref(), metrics.no_requests) }
            { staleness::draw(axis, metrics.staleness.as_ref(), &button(ButtonStyle::Framed, say!("How stale can reads be?"), app.sends(Msg::OpenDialog(Dialog::Staleness)))) }
            { cost::draw(metrics.cost.as_ref()) }
        </div>
    }
}
