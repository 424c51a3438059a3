//! The summary of a run: a card for each verdict. A red one opens its explanation, and any other what it rests on.

use netsplit_scenarios::subject::Subject;
use netsplit_view::explanation::subject_of;
use netsplit_view::summary::{Answer, Finding, Summary};
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::state::model::Model;
use crate::state::model::ui::history_view::HistoryViewChange;
use crate::state::msg::{Msg, Panel};
use crate::state::stage_contract::{AppHandle, Side};

/// Renders the verdicts as list items.
pub fn verdicts(summary: &Summary, app: &AppHandle, side: Side) -> Html {
    let card = |question: &'static str, answer: &Answer| {
        let proof = Proof {
            id: format!("{question}-{}", side as u8),
            app,
            side,
            is_availability: question == "availability",
        };
        if let Some(explain) = app.read(|model| explanation_of(model, side, &answer.verdict)) {
            return html! { <li key={question} class={question}>{ proof.why_button(&answer.verdict, explain) }</li> };
        }
        // Safari does not focus a clicked button, and without popovers the focus opens the proof.
        html! { <li key={question} class={question} tabindex="-1">{ proof.button(&answer.verdict) }{ proof.popover(answer) }</li> }
    };
    let items = [
        Some(card("correctness", &summary.correctness)),
        summary.availability.as_ref().map(|answer| card("availability", answer)),
        summary.caveats.as_ref().map(|answer| card("caveats", answer)),
    ];
    items.into_iter().flatten().filter(|_| !app.read(Model::hides_run)).collect()
}

fn explanation_of(model: &Model, side: Side, verdict: &Finding) -> Option<Subject> {
    let session = model.sides().side(side);
    subject_of(session.run(), verdict).filter(|_| model.can_explain())
}

/// What a verdict rests on, outside a popover.
pub(crate) fn findings(answer: &Answer, app: &AppHandle, side: Side, is_availability: bool) -> Html {
    Proof { id: String::new(), app, side, is_availability }.rows(answer)
}

/// The popover of one verdict. The browser opens and closes it, and keeps it above the stage and inside the window.
struct Proof<'a> {
    id: String,
    app: &'a AppHandle,
    side: Side,
    /// If so, the moment of a finding is the first request of an outage.
    is_availability: bool,
}

impl Proof<'_> {
    fn button(&self, verdict: &Finding) -> Html {
        html! {
            <button type="button" class="outcome" data-status={verdict.status.name()} popovertarget={self.id.clone()}>
                { words(verdict) }
            </button>
        }
    }

    fn why_button(&self, verdict: &Finding, subject: Subject) -> Html {
        let (app, side) = (self.app.clone(), self.side);
        let onclick = move |_| {
            app.send(Msg::TakeUp(side));
            app.send(Msg::Explain(subject.clone(), app.read(|model| model.sides().side(side).run().step())));
        };
        html! {
            <button type="button" class="outcome" data-status={verdict.status.name()} data-why={say!("Why?")} {onclick}>
                { words(verdict) }
            </button>
        }
    }

    fn popover(&self, answer: &Answer) -> Html {
        html! {
            <div class="proof" id={self.id.clone()} popover="auto" role="group" tabindex="0" aria-label={answer.verdict.title.clone()}>
                { self.rows(answer) }
            </div>
        }
    }

    fn rows(&self, Answer { verdict, findings, .. }: &Answer) -> Html {
        let is_listed =
            findings.iter().any(|it| it.name == verdict.name && it.explanation == verdict.explanation);
        (!is_listed).then_some(verdict).into_iter().chain(findings).map(|finding| self.row(finding)).collect()
    }

    fn link(&self, label: &str, msg: Msg) -> Html {
        let (app, side) = (self.app.clone(), self.side);
        let onclick = move |_| {
            app.send(Msg::TakeUp(side));
            app.send(msg.clone());
        };
        html! { <button type="button" popovertarget={self.id.clone()} popovertargetaction="hide" {onclick}>{ label }</button> }
    }

    fn row(&self, finding: &Finding) -> Html {
        let has_history = self.app.read(|model| model.sequence().is_none());
        let has_traces = self.app.read(|model| model.shown_panels().has(Panel::Traces));
        let target = match (finding.is_in_history && has_history, finding.moment) {
            (false, Some(first)) if self.is_availability && has_traces => {
                Some((say!("Show the trace of its first request"), Msg::ShowTrace(first.step)))
            }
            (true, Some(first)) if self.is_availability => {
                Some((say!("Go to its first request"), Msg::History(HistoryViewChange::Request(first))))
            }
            (true, moment) => {
                let change = moment.map_or(HistoryViewChange::Show, HistoryViewChange::Moment);
                Some((say!("Show in History"), Msg::History(change)))
            }
            (false, moment) => moment.map(|moment| (say!("Go to this moment"), Msg::SeekStep(moment.step))),
        };
        let link = target.map(|(label, msg)| self.link(label, msg));
        html! {
            <div data-status={finding.status.name()}>
                { words(finding) }
                { for finding.explanation.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                { link }
            </div>
        }
    }
}

fn words(finding: &Finding) -> Html {
    html! { <><b>{ format!("{} {}", finding.status.sign(), finding.title) }</b>{ " " }<span>{ &finding.detail }</span></> }
}
