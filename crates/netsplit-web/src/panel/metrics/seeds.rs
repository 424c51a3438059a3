//! Runs the scenario over many seeds, and shows the distributions of its metrics with links to
//! outlier seeds.

use std::cell::Cell;
use std::error::Error;
use std::rc::Rc;

use netsplit_checkers::search::Budget;
use netsplit_explore::batch::{Batch, Findings, PointResults};
use netsplit_explore::sweep::{Plan, Seeds};
use netsplit_scenarios::document::expectation::{Answer, Claim};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Measure;
use netsplit_view::drawing::plot::bar;
use netsplit_view::format;
use netsplit_view::metrics::spread::{Outlier, Spread, Unit, spread};
use netsplit_words::{say, told, word};
use yew::prelude::{Callback, Component, Context, Event, Html, Properties, TargetCast, html};

use super::plot::{figure, plot};
use crate::state::decimal::percent;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::drawing::part;
use crate::workers::batch::BatchJob;

/// The seed counts that the user can choose.
const COUNTS: [u64; 4] = [100, 300, 1_000, 3_000];
/// The claim that each history is checked against.
const LINEARIZABLE: Claim = Claim("linearizable");
/// The step budget for one check of one history.
const BUDGET: Budget = Budget(20_000);

/// The state while another panel is shown, and the run that it belongs to.
type Parked = Cell<Option<(Rc<RunRecord>, ManySeeds)>>;

/// The properties of the seed sweep component.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SeedsProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The run to sweep, without its seed. Results are discarded when it changes.
    pub record: Rc<RunRecord>,
}

/// The part of a run that a sweep depends on. Opening one of the sweep's own seeds leaves it unchanged.
pub(super) fn without_seed(record: &RunRecord) -> RunRecord {
    let mut record = record.without_claims();
    record.set_seed(0);
    record
}

/// The component that runs one scenario over many seeds.
pub(super) struct ManySeeds {
    count: u64,
    /// The sweep, or why it could not start.
    sweep: Option<Result<Sweep, Box<dyn Error>>>,
}

struct Sweep {
    plan: Plan,
    job: BatchJob,
}

/// A message to the component.
pub(super) enum SeedsMsg {
    /// Sets the number of seeds.
    Count(u64),
    /// Starts the sweep.
    Begin,
    /// Stops the sweep and keeps the results so far.
    Cancel,
    /// More runs have ended.
    Progress,
}

impl Component for ManySeeds {
    type Message = SeedsMsg;
    type Properties = SeedsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let parked =
            ctx.props().app.kept::<Parked>().take().filter(|(record, _)| *record == ctx.props().record);
        let mut seeds = parked.map_or(Self { count: COUNTS[0], sweep: None }, |(_, seeds)| seeds);
        if let Some(Ok(sweep)) = &mut seeds.sweep {
            sweep.job.resume(ctx.link().callback(|()| SeedsMsg::Progress));
        }
        seeds
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some(Ok(sweep)) = &mut self.sweep {
            sweep.job.pause();
        }
        ctx.props().app.kept::<Parked>().set(Some((
            Rc::clone(&ctx.props().record),
            Self { count: self.count, sweep: self.sweep.take() },
        )));
    }

    fn update(&mut self, ctx: &Context<Self>, heard: SeedsMsg) -> bool {
        match heard {
            SeedsMsg::Count(count) => self.count = count,
            SeedsMsg::Begin => {
                if let Ok(sweep) = self.sweep.insert(sweep(&ctx.props().record, self.count)) {
                    sweep.job.resume(ctx.link().callback(|()| SeedsMsg::Progress));
                }
            }
            SeedsMsg::Cancel => self.sweep.iter_mut().flatten().for_each(|sweep| sweep.job.cancel()),
            SeedsMsg::Progress => {}
        }
        true
    }

    fn changed(&mut self, _ctx: &Context<Self>, _old: &SeedsProps) -> bool {
        self.sweep = None;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let results = match &self.sweep {
            Some(Ok(Sweep { plan, job })) => distributions(&ctx.props().app, plan, &job.results().points[0]),
            Some(Err(error)) => alert(&**error),
            None => Html::default(),
        };
        let content = html! { <>{ self.tools(ctx) }{ results }</> };
        figure("metric-seeds", word!("Over many seeds"), content)
    }
}

impl ManySeeds {
    fn tools(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let onchange = link.batch_callback(|event: Event| {
            let select = event.target_dyn_into::<web_sys::HtmlSelectElement>()?;
            select.value().parse().ok().map(SeedsMsg::Count)
        });
        let running = self.sweep.iter().flatten().find(|sweep| sweep.job.is_busy());
        html! {
            <div class="seeds-tools">
                if let Some(done) = running.map(|sweep| sweep.job.results().runs()) {
                    <progress max={self.count.to_string()} value={done.to_string()} aria-label={say!("Seeds done")} />
                    <span class="soft mono">{ say!("{done} of {all}", done = format::grouped(done), all = format::grouped(self.count)) }</span>
                    { button(ButtonStyle::Framed, say!("Cancel"), link.callback(|_| SeedsMsg::Cancel)) }
                } else {
                    <label class="inline-label">{ say!("Run this scenario with") }
                        <select class="field" {onchange}>
                            { for COUNTS.iter().map(|count| html! {
                                <option value={count.to_string()} selected={*count == self.count}>{ say!("{count} seeds", count = format::grouped(*count)) }</option>
                            }) }
                        </select>
                    </label>
                    { button(ButtonStyle::Framed, say!("Run them"), link.callback(|_| SeedsMsg::Begin)) }
                }
            </div>
        }
    }
}

fn sweep(record: &RunRecord, count: u64) -> Result<Sweep, Box<dyn Error>> {
    let claims: &[Claim] = if record.scenario.has_map() { &[] } else { &[LINEARIZABLE] };
    let plan = Plan::new(record, claims, BUDGET)?;
    let batch =
        Batch::new(vec![plan.task(0, &MEASURED.map(|(_, _, name)| measure(name)))], Seeds::new(0..count)?);
    Ok(Sweep { plan, job: BatchJob::new(batch, vec![record.clone()]) })
}

fn measure(name: &str) -> Measure {
    name.parse().expect("the table names measures")
}

fn alert(error: &dyn Error) -> Html {
    html! { <p role="alert">{ say!("{error}.", error = format::capital(&error.to_string())) }</p> }
}

/// The distributions of measures.
const MEASURED: [(&str, Unit, &str); 3] = [
    (word!("Latency, p50"), Unit::Duration, "p50"),
    (word!("Latency, p99"), Unit::Duration, "p99"),
    (word!("Answered"), Unit::Share, "failed"),
];

/// Extracts a count from a run's verdict, if it has one.
type Count = fn(&Findings) -> Option<u64>;

/// The distributions of what went wrong.
const COUNTED: [(&str, Count); 3] = [
    (word!("Violations"), violations),
    (word!("Stale reads"), |run| (run.staleness.reads > 0).then_some(run.staleness.stale_reads)),
    (word!("Most versions behind"), |run| (run.staleness.reads > 0).then_some(run.staleness.versions)),
];

/// Counts the violated protocol properties, plus consistency if it was violated.
fn violations(run: &Findings) -> Option<u64> {
    let inconsistent = run.claims.iter().filter(|(_, answer)| *answer == Answer::Violation);
    Some((run.violated.len() + inconsistent.count()) as u64)
}

fn spreads(results: &PointResults) -> impl Iterator<Item = Spread> {
    let measured = MEASURED.map(|(title, unit, name)| {
        // Spreads take nanoseconds, and the parts per million that did not fail.
        let scaled = |value: f64| if unit == Unit::Share { (1.0 - value) * 1e6 } else { value * 1e9 };
        let values = results.aggregates[0].values(measure(name));
        let values = values.filter_map(|(seed, value)| Some((seed, scaled(value.plain()?).round() as u64)));
        spread(title, unit, &Vec::from_iter(values))
    });
    let counted = COUNTED.map(|(title, count)| {
        let values = results.verdicts.iter().filter_map(|(seed, verdict)| Some((*seed, count(verdict)?)));
        spread(title, Unit::Count, &Vec::from_iter(values))
    });
    measured.into_iter().chain(counted).flatten()
}

fn distributions(app: &AppHandle, plan: &Plan, results: &PointResults) -> Html {
    html! {
        <>
            if let Some(error) = &results.invalid { { alert(error) } }
            <div class="seeds-spreads">{ for spreads(results).map(|spread| one(app, plan, &spread)) }</div>
            { reasons(app, plan, results) }
        </>
    }
}

fn one(app: &AppHandle, plan: &Plan, spread: &Spread) -> Html {
    /// The height of a distribution, in pixels.
    const HEIGHT: u32 = 44;
    let bars = html! {
        <>
            { for spread.bars.iter().map(|(from, to, height)| part(bar("bar", (*from, *to), 0.0, *height))) }
            { for spread.outliers.iter().map(|outlier| html! {
                <circle class="outlier" cx={percent(outlier.x)} cy="-4" r="3" />
            }) }
        </>
    };
    let links = spread.outliers.iter().map(|Outlier { seed, value, .. }| {
        html! { <li key={*seed}>{ seed_link(app, plan, *seed) }<span class="soft">{ value }</span></li> }
    });
    let title = told(spread.title);
    html! {
        <div class="metric-row run-first" key={spread.title}>
            <b class="seeds-title">{ title }</b>
            { plot(HEIGHT, &say!("{title}: {found}", title, found = spread.told), &spread.ticks, bars) }
            <p class="soft">{ &spread.told }</p>
            <ul class="seeds-links">{ for links }</ul>
        </div>
    }
}

/// A link that opens the run for a seed. Its URL is the shareable link to that run.
fn seed_link(app: &AppHandle, plan: &Plan, seed: u64) -> Html {
    let open: Callback<yew::prelude::MouseEvent> = {
        let app = app.clone();
        Callback::from(move |event: yew::prelude::MouseEvent| {
            // With a modifier key, let the browser open the URL in a new tab.
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                app.send(Msg::Seed(seed));
            }
        })
    };
    let href = ["#", plan.link(seed).trim_start_matches('#')].concat();
    html! { <a {href} onclick={open}>{ say!("seed {seed}", seed) }</a> }
}

/// The first few failing seeds, each with the reason.
fn reasons(app: &AppHandle, plan: &Plan, results: &PointResults) -> Html {
    const MOST: usize = 6;
    let wrong = results.verdicts.iter().filter_map(|(seed, verdict)| Some((*seed, reason(verdict)?)));
    let links = wrong.take(MOST).map(|(seed, reason)| {
        html! { <li key={seed}>{ seed_link(app, plan, seed) }<span class="soft">{ reason }</span></li> }
    });
    html! { <ul class="seeds-links">{ for links }</ul> }
}

fn reason(run: &Findings) -> Option<String> {
    let inconsistent =
        run.claims.iter().any(|(_, answer)| *answer == Answer::Violation).then_some(say!("not linearizable"));
    let words: Vec<String> = run
        .violated
        .iter()
        .map(|name| say!("{name} violated", name))
        .chain(inconsistent.map(str::to_owned))
        .chain(run.stopped.clone())
        .collect();
    (!words.is_empty()).then(|| words.join(", "))
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::open::open;
    use netsplit_view::metrics::answers::{Answers, P99};

    use super::*;
    use crate::browser::frame::Again;
    use crate::state::model::cold_start;
    use crate::state::options::Options;

    #[test]
    fn a_sweep_applies_to_another_seed_but_not_to_another_scenario() {
        let mut model = cold_start("", Options::default(), false);
        let swept = without_seed(model.session().record());
        model.update(Msg::Seed(77));
        assert_eq!(without_seed(model.session().record()), swept);
        model.update(Msg::Open("#scenario=register/cp-lab".to_owned(), crate::state::msg::Origin::Inside));
        assert_ne!(without_seed(model.session().record()), swept);
    }

    #[test]
    fn the_latency_of_a_seed_is_that_of_the_answers_panel() {
        let document = r#"{"nodes": 1, "seed": "0", "until": "6s", "clients": [{}],
            "load": [{"client": "c1", "rate": 20}], "script": [{"at": "2s", "do": {"crash": "n1"}}]}"#;
        let record = RunRecord::from_json(document).unwrap();
        let job = sweep(&record, 1).unwrap().job;
        while job.advance() == Again::Yes {}
        let mut run = open(&record).unwrap();
        run.seek(run.until()).unwrap();
        let p99 = Answers::of(&*run).figures(&"all.whole".parse().unwrap()).percentile(P99);
        assert_eq!(spreads(&job.results().points[0]).nth(1).unwrap().told, format!("{p99} in every run"));
    }
}
