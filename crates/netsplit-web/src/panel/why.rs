//! "Why?": the available questions about the selection, and the last answer, with links to what it mentions.

use netsplit_sim::describe::{Phrase, Sentence, Target};
use netsplit_view::panels::why::{Cause, Offer, WhyAnswer, offered};
use netsplit_words::say;
use yew::prelude::{Html, html};

use super::DetailsProps;
use crate::state::msg::Msg;
use crate::widgets::citation::citation;

/// Renders the last answer, then the other available questions.
pub(crate) fn why(props: &DetailsProps) -> Html {
    props.app.read(|model| {
        let offers = offered(model.session().run(), props.selection);
        html! {
            <div class="why">
                if let Some(told) = &model.ui().why { { answer(props, told) } }
                { questions(props, &offers) }
            </div>
        }
    })
}

/// Renders questions as buttons under a heading; empty if there are none.
pub(super) fn questions(props: &DetailsProps, offers: &[Offer]) -> Html {
    if offers.is_empty() {
        return Html::default();
    }
    html! {
        <section class="questions">
            <h3>{ say!("Ask") }</h3>
            <ul>{ for offers.iter().map(|offer| question(props, offer)) }</ul>
        </section>
    }
}

fn question(props: &DetailsProps, offer: &Offer) -> Html {
    html! {
        <li>
            <button type="button" class="question" onclick={props.app.sends(Msg::Ask(offer.clone()))}>
                { &offer.label }
            </button>
        </li>
    }
}

fn answer(props: &DetailsProps, told: &WhyAnswer) -> Html {
    let lists_faults = !told.chain.is_empty() && !told.sentences.is_empty();
    html! {
        <section class="answer" aria-label={told.title.clone()}>
            <h3>{ &told.title }</h3>
            <p class="soft">
                { words(props, &say!("Asked at {time}.", time = told.at.time), Target::Moment(told.at)) }
            </p>
            if lists_faults {
                <h4>{ say!("Faults that could have influenced it") }</h4>
            }
            { sentences(props, &told.sentences) }
            if lists_faults {
                <h4>{ say!("Direct causes") }</h4>
            }
            if !told.chain.is_empty() {
                <ol class="causes">{ for told.chain.iter().map(|link| cause(props, link)) }</ol>
                <p class="soft">{ told.root }</p>
            }
        </section>
    }
}

fn cause(props: &DetailsProps, cause: &Cause) -> Html {
    html! {
        <li>
            if !cause.how.parts.is_empty() {
                <p class="soft how">{ sentence(props, &cause.how) }</p>
            }
            if cause.left_out > 0 {
                <p class="soft">{ say!("Between them: {count} more.", count = cause.left_out) }</p>
            }
            <p class="cause">
                { words(props, &cause.time, Target::Moment(cause.moment)) }
                { " " }{ &cause.text }
                { for cause.sections.iter().map(|cited| section(props, cited)) }
            </p>
            { sentences(props, &cause.missed) }
        </li>
    }
}

fn sentences(props: &DetailsProps, told: &[Sentence]) -> Html {
    if told.is_empty() {
        return Html::default();
    }
    html! { <ul class="told">{ for told.iter().map(|told| html! { <li>{ sentence(props, told) }</li> }) }</ul> }
}

fn sentence(props: &DetailsProps, told: &Sentence) -> Html {
    html! { <>{ for told.parts.iter().map(|told| part(props, told)) }{ section(props, told.section) }</> }
}

fn section(props: &DetailsProps, section: &str) -> Html {
    if section.is_empty() {
        return Html::default();
    }
    let papers = props.app.read(|model| model.session().run().papers());
    html! { <span class="event-section soft">{ " " }{ citation(papers, section) }</span> }
}

fn part(props: &DetailsProps, part: &Phrase) -> Html {
    match part.target {
        None => Html::from(part.text.clone()),
        Some(target) => words(props, &part.text, target),
    }
}

/// Text that links to its target.
fn words(props: &DetailsProps, text: &str, target: Target) -> Html {
    html! {
        <button type="button" class="named" onclick={props.app.sends(Msg::Follow(target))}>{ text.to_owned() }</button>
    }
}
