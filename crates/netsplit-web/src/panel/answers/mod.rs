//! Answers: sentences about a group of requests, and tables for selecting other groups.

mod seeds;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_view::format;
use netsplit_view::metrics::answers::{Answers, Clients, Operations, Question, Report, Split};
use netsplit_words::{say, word};
use yew::prelude::{Callback, Component, Context, Html, html};

use super::DetailsProps;
use crate::browser::address;
use crate::state::model::Model;
use crate::state::msg::{Choices, Dialog, Msg, SystemPart};
use crate::state::stage_contract::{AppHandle, Side};
use crate::widgets::button::{ButtonStyle, button, toggle};
use crate::widgets::copying::{Clip, CopyButton};
use crate::widgets::field::choice;

use seeds::{COUNT, Seeds};

/// The panel.
pub(crate) fn answers(props: &DetailsProps) -> Html {
    html! { <AnswersPanel ..props.clone() /> }
}

fn sides(model: &Model) -> Vec<Side> {
    [Side::First].into_iter().chain(model.sides().versus().map(|_| Side::Second)).collect()
}

/// The answers for one side, with its name if there are two.
struct Answered {
    name: Option<String>,
    answers: Answers,
    /// The nearest question that is valid for this side.
    question: Question,
    report: Report,
}

impl Answered {
    /// The answers over many seeds if those have run, and otherwise those of the runs on the page.
    fn all(model: &Model, asked: &Question, seeds: Option<&Seeds>) -> Vec<Self> {
        let of = |(index, side): (usize, Side)| {
            let (answers, report) = seeds.and_then(|seeds| seeds.report(index)).unwrap_or_else(|| {
                let answers = Answers::of(model.sides().side(side).run());
                let report = answers.report(&answers.cells(&answers.nearest(asked)));
                (answers, report)
            });
            let question = answers.nearest(asked);
            Self { name: model.sides().versus().map(|_| model.sides().name(side)), answers, question, report }
        };
        sides(model).into_iter().enumerate().map(of).collect()
    }

    fn sentences(&self) -> Vec<String> {
        let mut sentences = self.answers.sentences(&self.question, &self.report);
        sentences.extend(self.answers.warnings(&self.report));
        if let (Some(name), Some(first)) = (&self.name, sentences.first_mut()) {
            *first = format!("{} – {first}", format::capital(name));
        }
        sentences
    }
}

/// It is a component because it drives the runs of other seeds.
struct AnswersPanel {
    seeds: Rc<RefCell<Option<Seeds>>>,
}

enum SeedsMsg {
    Begin,
    /// Cancels the runs, or discards their results.
    Discard,
    /// More runs have ended.
    Progress,
}

impl Component for AnswersPanel {
    type Message = SeedsMsg;
    type Properties = DetailsProps;

    fn create(ctx: &Context<Self>) -> Self {
        // They outlive the component, so that a look at another panel does not cost the results.
        let mut panel = Self { seeds: ctx.props().app.kept() };
        panel.changed(ctx, ctx.props());
        if let Some(seeds) = &mut *panel.seeds.borrow_mut() {
            seeds.job.resume(ctx.link().callback(|()| SeedsMsg::Progress));
        }
        panel
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        if let Some(seeds) = &mut *self.seeds.borrow_mut() {
            seeds.job.pause();
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: SeedsMsg) -> bool {
        let props = ctx.props();
        match message {
            SeedsMsg::Begin => {
                let mut seeds = props.app.read(|model| Seeds::new(model, &props.choices.question));
                seeds.job.resume(ctx.link().callback(|()| SeedsMsg::Progress));
                *self.seeds.borrow_mut() = Some(seeds);
            }
            SeedsMsg::Discard => *self.seeds.borrow_mut() = None,
            SeedsMsg::Progress => {}
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &DetailsProps) -> bool {
        let props = ctx.props();
        let is_outdated =
            |seeds: &mut Seeds| !props.app.read(|model| seeds.are_for(model, &props.choices.question));
        self.seeds.borrow_mut().take_if(is_outdated);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, seeds) = (ctx.props(), self.seeds.borrow());
        let (app, choices) = (props.app.clone(), props.choices);
        let ask = Callback::from(move |question| app.send(Msg::Choose(Choices { question, ..choices })));
        let question = choices.question;
        let runs = props.app.read(|model| Answered::all(model, &question, seeds.as_ref()));
        let sentences = runs.iter().flat_map(Answered::sentences);
        let mut notes = Vec::from_iter(runs.iter().map(|run| run.answers.notes(&run.report).join(" ")));
        notes.dedup();
        html! {
            <div class="answers">
                <div class="answers-head">
                    <div>{ for sentences.map(|sentence| html! { <p class="answers-sentence">{ sentence }</p> }) }</div>
                    { over_seeds(ctx, seeds.as_ref()) }
                    { copy(&props.app, Rc::clone(&self.seeds)) }
                </div>
                if let Some(error) = seeds.as_ref().and_then(Seeds::error) {
                    <p role="alert">{ say!("{error}.", error = format::capital(&error)) }</p>
                }
                { filters(&runs[0].answers, question, &ask) }
                { for runs.iter().map(|run| table::tables(run, question, &ask)) }
                <p class="soft">
                    { say!("Latency is that of the answered requests, from arrival to answer, across all attempts. \
                            Requests in flight count neither as answered nor as failed.") }
                    { " " }{ notes.join(" ") }
                </p>
                { button(ButtonStyle::Framed, say!("Regions & load"), props.app.sends(Msg::OpenDialog(Dialog::System(SystemPart::Regions)))) }
            </div>
        }
    }
}

/// One button starts, cancels and leaves the many seeds, so that it keeps the focus.
fn over_seeds(ctx: &Context<AnswersPanel>, seeds: Option<&Seeds>) -> Html {
    let (is_idle, running) = (seeds.is_none(), seeds.filter(|seeds| seeds.job.is_busy()));
    let words = match (is_idle, running.is_some()) {
        (true, _) => say!("Over {count} seeds", count = COUNT),
        (false, true) => say!("Cancel").to_owned(),
        (false, false) => say!("This run only").to_owned(),
    };
    let onclick = ctx.link().callback(move |_| if is_idle { SeedsMsg::Begin } else { SeedsMsg::Discard });
    html! {
        <div class="answers-seeds">
            if let Some(seeds) = running {
                <progress max={COUNT.to_string()} value={seeds.done().to_string()} aria-label={say!("Seeds done")} />
            }
            <button type="button" class={ButtonStyle::Quiet.class()} {onclick}>{ words }</button>
        </div>
    }
}

/// The sentences and the link are captured at the same moment, even during playback.
fn copy(app: &AppHandle, seeds: Rc<RefCell<Option<Seeds>>>) -> Html {
    let app = app.clone();
    let what = Callback::from(move |()| {
        app.read(|model| {
            let runs = Answered::all(model, &model.ui().choices.question, seeds.borrow().as_ref());
            let mut lines = Vec::from_iter(runs.iter().flat_map(Answered::sentences));
            lines.push([address::page(), model.fragment(&model.sides().position())].concat());
            Some(Clip::Text(lines.join("\n")))
        })
    });
    html! { <CopyButton words={say!("Copy with link")} done={say!("The answer and its link were copied.")} {what} /> }
}

fn filters(answers: &Answers, question: Question, ask: &Callback<Question>) -> Html {
    let asks = |question: Question| ask.reform(move |_| question);
    let kinds = Operations::NAMED.map(|(operations, _)| {
        toggle(
            operations.title(),
            operations == question.operations,
            asks(Question { operations, ..question }),
        )
    });
    let splits =
        [(Split::Region, say!("By region")), (Split::Client, say!("By client"))].map(|(split, words)| {
            toggle(
                words,
                split == question.split,
                asks(Question { split, clients: Clients::All, ..question }),
            )
        });
    let faults: Vec<String> = answers
        .faults()
        .iter()
        .map(|fault| say!("from {at}, when {fault}", at = fault.from, fault = fault.clause))
        .collect();
    let choose = ask.reform(move |fault| Question { fault: Some(fault), ..question });
    html! {
        <div class="answers-filters">
            <div class="toggles">{ for kinds }</div>
            if answers.groups(Split::Region).len() > 1 { <div class="toggles">{ for splits }</div> }
            if faults.len() > 1 { { choice(word!("Fault"), &faults, answers.fault_of(&question).unwrap_or(0), choose) } }
        </div>
    }
}
