//! Sweeps the scenario over one or two variables, and draws any measure against them.

mod charts;
mod controls;
mod form;
mod state;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_explore::study::BadStudy;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::{self, Position};
use netsplit_view::format;
use netsplit_view::metrics::study::{crossing, words};
use netsplit_words::{say, word};
use yew::prelude::{Component, Context, Html, Properties, html};

use super::plot::figure;
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::workers::batch::BatchJob;

use charts::Points;
use form::Edit;
use state::{State, Swept};

/// The properties of the parameter sweep.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SweepProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The run that is shown, without its seed.
    pub record: Rc<RunRecord>,
}

/// The component that sweeps a scenario over one or two variables.
pub(super) struct ParameterSweep {
    state: Rc<RefCell<State>>,
}

/// A message to the component.
pub(super) enum SweepMsg {
    /// Changes the form.
    Edit(Edit),
    /// Starts the sweep.
    Start,
    /// Stops the sweep and keeps the results so far.
    Cancel,
    /// Opens the run of a point with a seed.
    Open((usize, u64)),
    /// More runs have ended.
    Progress,
}

impl Component for ParameterSweep {
    type Message = SweepMsg;
    type Properties = SweepProps;

    fn create(ctx: &Context<Self>) -> Self {
        // It outlives the component, so that a look at an opened point in another panel does not cost the results.
        let sweep = Self { state: ctx.props().app.kept() };
        sweep.follow(ctx.props());
        sweep.resume(ctx);
        sweep
    }

    fn update(&mut self, ctx: &Context<Self>, message: SweepMsg) -> bool {
        match message {
            SweepMsg::Edit(edit) => {
                let mut state = self.state.borrow_mut();
                // The runs have measured another part.
                state.swept.take_if(|_| matches!(edit, Edit::Part(_)));
                state.form.edit(edit);
                state.wrong = None;
            }
            SweepMsg::Start => {
                self.state.borrow_mut().start(&ctx.props().record);
                self.resume(ctx);
            }
            SweepMsg::Cancel => self.with_job(BatchJob::cancel),
            SweepMsg::Open((point, seed)) => self.open(&ctx.props().app, point, seed),
            SweepMsg::Progress => {}
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &SweepProps) -> bool {
        self.follow(ctx.props());
        true
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        self.with_job(BatchJob::pause);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let state = self.state.borrow();
        // A protocol that serves no requests has no rate, and nothing to measure.
        let subject =
            state.subject.as_deref().filter(|subject| subject.variables.iter().any(|it| it.name == "rate"));
        let Some(subject) = subject else { return Html::default() };
        let edit = ctx.link().callback(SweepMsg::Edit);
        let form = controls::draw(&state.form, subject, &ctx.props().record, &edit, action(ctx, &state));
        let content = html! {
            <>
                <div>{ form }</div>
                if let Some(wrong) = &state.wrong {
                    <p class="study-wrong" role="alert">{ sentence(wrong) }</p>
                }
                if let Err(wrong) = state.form.parsed_limit() {
                    <p class="study-wrong">{ sentence(&wrong) }</p>
                }
                if let Some(swept) = &state.swept {
                    { results(ctx, &state, swept) }
                }
            </>
        };
        figure("metric-study", word!("Sweep a parameter"), content)
    }
}

impl ParameterSweep {
    fn with_job(&self, change: impl FnOnce(&mut BatchJob)) {
        if let Some(swept) = &mut self.state.borrow_mut().swept {
            change(&mut swept.job);
        }
    }

    fn resume(&self, ctx: &Context<Self>) {
        self.with_job(|job| job.resume(ctx.link().callback(|()| SweepMsg::Progress)));
    }

    fn follow(&self, props: &SweepProps) {
        let about = props.app.read(|model| model.session().run().about());
        self.state.borrow_mut().follow(&props.record, about);
    }

    /// Shows a point's run at its end, where it has been measured.
    fn open(&self, app: &AppHandle, point: usize, seed: u64) {
        let opened = self.state.borrow_mut().swept.as_mut().map(|swept| swept.open(point, seed));
        match opened {
            // A change to the setup may apply to both runs of a comparison, so there the point is opened as a link.
            Some(Ok(record)) if app.read(|model| model.sides().versus().is_some()) => {
                let end = Position { micros: Some(record.scenario.until.0 / 1_000), ..Position::default() };
                app.send(Msg::Open(link::share(&record, &end, &[]).to_string(), Origin::Inside));
            }
            Some(Ok(record)) => {
                let end = record.scenario.until;
                app.send(Msg::set_up(move |shown| shown.clone_from(&record)));
                app.send(Msg::Seek(end));
            }
            Some(Err(wrong)) => self.state.borrow_mut().wrong = Some(wrong),
            None => {}
        }
    }
}

fn sentence(wrong: &BadStudy) -> String {
    say!("{error}.", error = format::capital(&wrong.to_string()))
}

/// Start, or Cancel with the progress. It is one button, so that it keeps the focus.
fn action(ctx: &Context<ParameterSweep>, state: &State) -> Html {
    let running = state.swept.as_ref().filter(|swept| swept.job.is_busy());
    let press = if running.is_some() {
        button(ButtonStyle::Framed, say!("Cancel"), ctx.link().callback(|_| SweepMsg::Cancel))
    } else {
        button(ButtonStyle::Framed, say!("Start"), ctx.link().callback(|_| SweepMsg::Start))
    };
    let progress = running.map(|swept| {
        let (done, all) = (swept.job.results().runs(), swept.plan.runs());
        html! { <progress max={all.to_string()} value={done.to_string()} aria-label={say!("Runs done")} /> }
    });
    html! { <>{ press }{ progress.unwrap_or_default() }</> }
}

fn results(ctx: &Context<ParameterSweep>, state: &State, swept: &Swept) -> Html {
    let (plan, record) = (&swept.plan, &ctx.props().record);
    let grid = plan.grid(&swept.job.results(), state.form.measure);
    let heading = words::heading(&grid, plan.seeds(), plan.length());
    let limit = state.form.parsed_limit().ok().flatten();
    let crossings = limit
        .filter(|_| !swept.job.is_busy())
        .map(|limit| crossing::sentences(&grid, limit))
        .unwrap_or_default();
    let points = Points { shown: swept.point_of(record), open: ctx.link().callback(SweepMsg::Open) };
    let (done, all) = (swept.job.results().runs(), plan.runs());
    let mut notes = words::notes(&grid);
    if !swept.job.is_busy() && done < all {
        notes.push(say!("Cancelled after {done} of {all} runs.", done, all));
    }
    notes.push(say!("Choose a point to open its run.").to_owned());
    html! {
        <div class="study-results">
            if !swept.applies_to(record) {
                <p class="study-wrong">{ say!("The run has changed since this sweep. Start it again for new results.") }</p>
            }
            <div class="study-answer" role="status">
                { for crossings.into_iter().map(|crossing| html! { <p>{ crossing }</p> }) }
            </div>
            { charts::draw(&grid, &heading, limit, &points) }
            <p class="soft">{ notes.join(" ") }</p>
        </div>
    }
}
