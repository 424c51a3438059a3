//! Plots of the run's metrics at the cursor: latency, throughput, availability, staleness and cost. In a
//! comparison, both runs share the same plots.

mod cost;
mod latency;
mod load;
mod over_time;
mod plot;
mod seeds;
mod stale;
mod staleness;
mod study;

pub use stale::StalenessDialog;

use std::rc::Rc;

use netsplit_scenarios::run_record::RunRecord;
use netsplit_view::metrics::load::{LoadRow, rows};
use netsplit_view::metrics::{Measured, Metrics, metrics};
use netsplit_words::say;
use yew::prelude::{Component, Context, Html, Properties, html};

use crate::button::{ButtonStyle, button};
use crate::delayed_task::DelayedTask;
use crate::frame;
use crate::model::Model;
use crate::msg::{Dialog, Msg};
use crate::stage_contract::{AppHandle, Side};

use seeds::{ManySeeds, without_seed};

/// The properties of the metrics panel.
#[derive(Clone, PartialEq, Properties)]
pub struct MetricsProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the run changes; only periodically during playback.
    pub revision: u64,
}

/// The metrics panel. During playback it measures twice a second, or less often if measuring is slow.
pub struct MetricsPanel {
    shown: Metrics,
    /// The server loads of the active run.
    loads: Vec<LoadRow>,
    /// The active run, for the sweep over many seeds.
    record: Rc<RunRecord>,
    next_look: f64,
    /// Measures again after a skipped update.
    later: DelayedTask,
}

/// Enough time has passed since the last measurement.
pub struct Remeasure;

/// Minimum interval between measurements during playback.
const CALM_MS: f64 = 500.0;
/// Measuring takes at most 1/`PART` of the elapsed time.
const PART: f64 = 100.0;

impl Component for MetricsPanel {
    type Message = Remeasure;
    type Properties = MetricsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let shown = ctx.props().app.read(measure);
        Self {
            loads: loads(&ctx.props().app, &shown),
            shown,
            record: record_to_sweep(&ctx.props().app),
            next_look: frame::clock() + CALM_MS,
            later: DelayedTask::new(move || link.send_message(Remeasure)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, _remeasure: Remeasure) -> bool {
        self.look(&ctx.props().app)
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &MetricsProps) -> bool {
        let app = &ctx.props().app;
        let plays = app.read(|model| model.playback().playing());
        let wait = self.next_look - frame::clock();
        if plays && wait > 0.0 {
            self.later.after(wait as u32 + 1);
            return false;
        }
        self.look(app)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let app = &ctx.props().app;
        html! {
            <>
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
        let begun = frame::clock();
        let before = std::mem::replace(&mut self.shown, app.read(measure));
        let loads_before = std::mem::replace(&mut self.loads, loads(app, &self.shown));
        let record_before = std::mem::replace(&mut self.record, record_to_sweep(app));
        let took = frame::clock() - begun;
        self.next_look = begun + CALM_MS.max(took * PART);
        before != self.shown || loads_before != self.loads || record_before != self.record
    }
}

fn record_to_sweep(app: &AppHandle) -> Rc<RunRecord> {
    app.read(|model| Rc::new(without_seed(model.session().record())))
}

fn loads(app: &AppHandle, shown: &Metrics) -> Vec<LoadRow> {
    app.read(|model| rows(model.session().run(), &shown.axis))
}

fn measure(model: &Model) -> Metrics {
    let run = |side| model.side(side).run();
    if model.versus().is_none() {
        return metrics(Measured { name: "", run: run(Side::First) }, None);
    }
    let [first, second] = model.names();
    metrics(
        Measured { name: &first, run: run(Side::First) },
        Some(Measured { name: &second, run: run(Side::Second) }),
    )
}

fn draw(app: &AppHandle, metrics: &Metrics) -> Html {
    let axis = &metrics.axis;
    html! {
        <div class="metrics">
            { plot::patterns() }
            { latency::draw(metrics.latency.as_ref()) }
            { over_time::throughput(axis, metrics.throughput.as_ref()) }
            { over_time::availability(axis, metrics.availability.as_ref()) }
            { staleness::draw(axis, metrics.staleness.as_ref(), &button(ButtonStyle::Framed, say!("How stale can reads be?"), app.sends(Msg::OpenDialog(Dialog::Staleness)))) }
            { cost::draw(metrics.cost.as_ref()) }
        </div>
    }
}
