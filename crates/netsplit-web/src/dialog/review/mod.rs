//! The review of a service map: its conclusions, a question about size, and a row for each fault.

mod state;

use std::cell::RefCell;

use netsplit_explore::review::{Case, Impact, Report, Review};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::time::SimTime;
use netsplit_words::{say, word};
use yew::prelude::{Component, Context, Html, Properties, SubmitEvent, classes, html};

use super::runs::{progress, refining, refusal};
use crate::state::model::map_editing::MapAction;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::field;
use crate::workers::batch::BatchJob;
use state::Reviewed;

/// The latest review, between two visits to the dialog.
type LastReview = RefCell<Option<Reviewed>>;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
}

pub(crate) fn draw(app: &AppHandle) -> Html {
    html! { <ReviewDialog app={app.clone()} /> }
}

struct ReviewDialog {
    reviewed: Result<Reviewed, String>,
    rate: String,
    limit: String,
}

enum Action {
    /// More runs have ended.
    Progress,
    Rate(String),
    Limit(String),
    Size,
    OpenRow(Case),
    OpenSize,
}

impl Component for ReviewDialog {
    type Message = Action;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let review =
            ctx.props().app.read(|model| Review::at_cursor(model.session().record(), model.session().run()));
        let reviewed = review.map_err(|error| error.to_string()).map(|review| {
            let kept = ctx.props().app.kept::<LastReview>().take();
            let kept = kept.filter(|kept| kept.review.covers(&review));
            let mut reviewed = kept.unwrap_or_else(|| Reviewed::new(review));
            reviewed.advance();
            resume(ctx, &reviewed);
            reviewed
        });
        Self { reviewed, rate: "1000".to_owned(), limit: "250".to_owned() }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // The runs need the cores.
        if is_first {
            ctx.props().app.send(Msg::Pause);
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Ok(reviewed) = std::mem::replace(&mut self.reviewed, Err(String::new())) {
            reviewed.with_job(BatchJob::pause);
            ctx.props().app.kept::<LastReview>().replace(Some(reviewed));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        let (Ok(reviewed), app) = (&mut self.reviewed, &ctx.props().app) else { return false };
        match action {
            Action::Progress if reviewed.advance() => resume(ctx, reviewed),
            Action::Rate(text) => self.rate = text,
            Action::Limit(text) => self.limit = text,
            Action::Size => {
                reviewed.start_sizing(&self.rate, &self.limit);
                reviewed.advance();
                resume(ctx, reviewed);
            }
            Action::OpenRow(case)
                if let Some(Ok(report)) = reviewed.report()
                    && let Some(impact) = report.impacts.iter().find(|row| row.case.is_like(&case)) =>
            {
                open(app, reviewed.review.record(&impact.case), reviewed.review.moment(impact));
            }
            Action::OpenSize if let Some(size) = reviewed.size() => {
                let record = &size.candidate.record;
                open(app, record.clone(), record.scenario.until);
            }
            Action::Progress | Action::OpenRow(_) | Action::OpenSize => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match self.reviewed.as_ref().map(|reviewed| (reviewed, reviewed.report())) {
            Err(reason) => refusal(reason),
            Ok((_, Some(Err(reason)))) => refusal(&reason.0),
            Ok((reviewed, None)) => reviewed
                .rounds
                .with_round(|purpose, job| html! { <><p>{ purpose }</p>{ progress(job) }</> })
                .unwrap_or_default(),
            Ok((reviewed, Some(Ok(report)))) => html! {
                <>
                    if !reviewed.rounds.is_done() { { seeds_done(report, &reviewed.review) } }
                    <div class="review-answer" role="status">
                        { for report.conclusions.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                        { lines(&report.details) }
                    </div>
                    { self.sizing(ctx, reviewed) }
                    if !report.impacts.is_empty() {
                        { table(ctx, report) }
                        <p class="soft">{ &report.method }</p>
                    }
                    <h3>{ say!("Assumed, not given") }</h3>
                    { lines(&report.assumptions) }
                </>
            },
        }
    }
}

impl ReviewDialog {
    fn sizing(&self, ctx: &Context<Self>, reviewed: &Reviewed) -> Html {
        let link = ctx.link();
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Action::Size
        });
        let found = reviewed.size().map(|size| {
            let open =
                button(ButtonStyle::Framed, say!("Use this size"), link.callback(|_| Action::OpenSize));
            html! { <><p>{ &size.sentence }</p>{ open }</> }
        });
        let state = match &reviewed.sizing {
            Some(Ok(sizing)) => sizing.with_round(|purpose, job| {
                let words = if found.is_some() { say!("Trying more seeds…") } else { purpose };
                refining(words, job.progress())
            }),
            Some(Err(reason)) => Some(refusal(reason)),
            None => None,
        };
        html! {
            <form class="review-size" {onsubmit}>
                { field(word!("Requests a second"), &self.rate, link.callback(Action::Rate)) }
                { field(word!("p99 under, ms"), &self.limit, link.callback(Action::Limit)) }
                <button type="submit" class={ButtonStyle::Framed.class()}>{ say!("How many instances?") }</button>
                <div role="status">{ found }{ state }</div>
            </form>
        }
    }
}

fn resume(ctx: &Context<ReviewDialog>, reviewed: &Reviewed) {
    reviewed.with_job(|job| job.resume(ctx.link().callback(|()| Action::Progress)));
}

fn seeds_done(report: &Report, review: &Review) -> Html {
    let (done, all) = (report.seeds(), review.seeds().count());
    refining(&say!("So far: {done} of {all} seeds. The others may show worse.", done, all), (done, all))
}

fn table(ctx: &Context<ReviewDialog>, report: &Report) -> Html {
    let row = |impact: &Impact| {
        let [case, others @ ..] = impact.cells();
        let own = impact.case.clone();
        let onclick = ctx.link().callback(move |_| Action::OpenRow(own.clone()));
        html! {
            <tr class={classes!((impact.is_single_point() || impact.is_lasting()).then_some("is-bad"))}>
                <th scope="row"><button type="button" title={say!("Open its run")} {onclick}>{ case }</button></th>
                { for others.into_iter().map(|cell| html! { <td>{ cell }</td> }) }
            </tr>
        }
    };
    html! {
        <div class="map-table">
            <table>
                <thead><tr>{ for Impact::headings().map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
                <tbody>{ for report.impacts.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn open(app: &AppHandle, record: RunRecord, at: SimTime) {
    app.send(Msg::CloseDialog);
    app.send(MapAction::Replace(Box::new(record)).into());
    app.send(Msg::Seek(at));
}

fn lines(all: &[String]) -> Html {
    html! { <ul class="review-lines">{ for all.iter().map(|line| html! { <li>{ line }</li> }) }</ul> }
}
