//! Answers: one sentence about a group of requests, and a table for selecting other groups.

use netsplit_view::answers::{Answers, Clients, Operations, P50, P99, Question, Split};
use netsplit_view::format;
use netsplit_words::{say, word};
use yew::prelude::{Callback, Html, html};

use super::DetailsProps;
use crate::address;
use crate::button::{ButtonStyle, button, toggle};
use crate::copying::{Clip, CopyButton};
use crate::model::Model;
use crate::msg::{Choices, Dialog, Msg, SystemPart};
use crate::stage::field::choice;
use crate::stage_contract::{AppHandle, Side};

/// The answers for one run, with its name if there are two.
struct Answered {
    name: Option<String>,
    answers: Answers,
}

impl Answered {
    fn all(model: &Model) -> Vec<Self> {
        let of = |side| Self {
            name: model.versus().map(|_| model.name(side)),
            answers: Answers::of(model.side(side).run()),
        };
        [Side::First].into_iter().chain(model.versus().map(|_| Side::Second)).map(of).collect()
    }

    fn sentence(&self, question: &Question) -> String {
        let sentence = self.answers.sentence(question);
        self.name.as_ref().map_or(sentence.clone(), |name| format!("{} – {sentence}", format::capital(name)))
    }
}

/// The panel.
pub(crate) fn answers(props: &DetailsProps) -> Html {
    let (app, choices) = (props.app.clone(), props.choices);
    let ask = Callback::from(move |question| app.send(Msg::Choose(Choices { question, ..choices })));
    let (runs, question) = (props.app.read(Answered::all), choices.question);
    html! {
        <div class="answers">
            <div class="answers-head">
                <div>{ for runs.iter().map(|run| html! { <p class="answers-sentence">{ run.sentence(&question) }</p> }) }</div>
                { copy(&props.app) }
            </div>
            { filters(&runs[0].answers, question, &ask) }
            <div class="answers-tables">{ for runs.iter().map(|run| table(run, question, &ask)) }</div>
            <p class="soft">
                { say!("Each cell shows p50 and p99 up to the cursor. Latency is measured from when the client \
                        wanted to send the request, across all attempts. An unanswered request is counted with \
                        the time it waited; “≥” shows where that matters.") }
            </p>
            { button(ButtonStyle::Framed, say!("Regions & load"), props.app.sends(Msg::OpenDialog(Dialog::System(SystemPart::Regions)))) }
        </div>
    }
}

/// The sentence and the link are captured at the same moment, even during playback.
fn copy(app: &AppHandle) -> Html {
    let app = app.clone();
    let what = Callback::from(move |()| {
        app.read(|model| {
            let mut lines: Vec<String> =
                Answered::all(model).iter().map(|run| run.sentence(&model.ui().choices.question)).collect();
            lines.push([address::page(), model.fragment(&model.position())].concat());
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

fn table(run: &Answered, asked: Question, ask: &Callback<Question>) -> Html {
    let answers = &run.answers;
    let question = answers.nearest(&asked);
    let phases = answers.phases(&question);
    let row = |clients| {
        html! {
            <tr>
                <th scope="row" translate="no">{ answers.name(clients) }</th>
                { for phases.iter().map(|&phase| {
                    cell(answers, Question { clients, phase, ..asked }, (clients, phase) == (question.clients, question.phase), ask)
                }) }
            </tr>
        }
    };
    html! {
        <table>
            if let Some(name) = &run.name { <caption>{ format::capital(name) }</caption> }
            <tr>
                <th scope="col">{ "p50 · p99" }</th>
                { for phases.iter().map(|phase| html! { <th scope="col">{ phase.title() }</th> }) }
            </tr>
            { for answers.groups(question.split).into_iter().map(row) }
        </table>
    }
}

fn cell(answers: &Answers, question: Question, is_chosen: bool, ask: &Callback<Question>) -> Html {
    let figures = answers.figures(&question);
    html! {
        <td>
            <button type="button" aria-pressed={is_chosen.to_string()} title={figures.counts()} onclick={ask.reform(move |_| question)}>
                <b>{ figures.percentile(P50) }</b>
                <span class="soft">{ " · " }{ figures.percentile(P99) }</span>
                if figures.unanswered > 0 {
                    { " " }<span class="answers-lost">{ say!("{unanswered} of {asked} unanswered", unanswered = figures.unanswered, asked = figures.asked) }</span>
                }
            </button>
        </td>
    }
}
