//! The diagram of an explanation. Each sentence is a button that takes the stage to its moment.

use std::rc::Rc;

use netsplit_view::diagram::layout::HEAD_HEIGHT;
use netsplit_view::diagram::{Diagram, draw};
use netsplit_view::explanation::{Explanation, Sentence, WhatIf};
use netsplit_view::format;
use netsplit_view::svg::path_data::num;
use netsplit_words::say;
use yew::prelude::{Callback, Html, Properties, component, html, use_memo, use_node_ref};

use crate::browser::size::use_size;
use crate::state::model::CompareWith;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::drawing::drawn;
use crate::widgets::placed::Placed;

/// A diagram that is too wide shrinks only so far, and then scrolls.
const LEAST_SCALE: f64 = 0.7;

#[derive(PartialEq, Properties)]
pub(super) struct FigureProps {
    pub(super) app: AppHandle,
    pub(super) explanation: Rc<Explanation>,
}

#[component]
pub(super) fn Figure(FigureProps { app, explanation }: &FigureProps) -> Html {
    let frame = use_node_ref();
    let width = use_size(&frame).map(|(width, _)| width);
    let content = use_memo((Rc::clone(explanation), width), |(explanation, width)| {
        width.map(|width| drawing(app, explanation, width)).unwrap_or_default()
    });
    html! {
        <figure ref={frame} class="explanation">
            { (*content).clone() }
            { afterword(app, explanation) }
            <figcaption class="soft">{ explanation.story.legend.clone() }</figcaption>
        </figure>
    }
}

fn drawing(app: &AppHandle, Explanation { story, sentences, .. }: &Explanation, width: f64) -> Html {
    let diagram = Diagram::of(story, width);
    let scale = (width / diagram.width).clamp(LEAST_SCALE, 1.0);
    let svg = |class: &'static str, height: f64, content: Html| {
        let view = ["0 0 ", &num(diagram.width), " ", &num(height)].concat();
        html! { <svg {class} viewBox={view} width={num(diagram.width * scale)} height={num(height * scale)}>{ content }</svg> }
    };
    let numbered =
        story.sections.iter().zip(&diagram.bands).filter(|(section, _)| section.numbered.is_some());
    let tops = Vec::from_iter(numbered.map(|(_, [top, _])| *top).chain([diagram.height]));
    let button = |(sentence, edges): (&Sentence, &[f64])| {
        let pixels = |length: f64| (length * scale).round() as i32;
        let (top, bottom) = (pixels(edges[0]), pixels(edges[1]));
        html! {
            <li>
                <Placed class="explanation-step" at={(0, top)} size={(pixels(diagram.width), bottom - top)}>
                    <button type="button" onclick={app.sends(Msg::SeekStep(sentence.moment.step))}>
                        <span class="unseen">{ &sentence.text }</span>
                    </button>
                </Placed>
            </li>
        }
    };
    let body = html! {
        <g role="img" aria-label={say!("Space-time diagram")}>
            <desc>{ story.description() }</desc>
            { drawn(draw::body(&diagram, 0.0..diagram.height)) }
        </g>
    };
    html! {
        <div class={draw::CLASS}>
            { svg("explanation-names", HEAD_HEIGHT, drawn(draw::head(&diagram))) }
            <div class="explanation-lanes">
                { svg("", diagram.height, body) }
                <ol>{ for sentences.iter().zip(tops.windows(2)).map(button) }</ol>
            </div>
        </div>
    }
}

/// The sentences without their diagram.
pub(super) fn sentences(app: &AppHandle, explanation: &Explanation) -> Html {
    let line = |sentence: &Sentence| {
        html! {
            <li>
                <button type="button" onclick={app.sends(Msg::SeekStep(sentence.moment.step))}>
                    <span class="soft mono">{ format::time(sentence.begins) }</span>
                    <span>{ &sentence.text }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <ol class="sentences">{ for explanation.sentences.iter().map(line) }</ol>
            { afterword(app, explanation) }
        </>
    }
}

/// What the replays have shown. The line about the run without a cause opens that run beside this one.
fn afterword(app: &AppHandle, explanation: &Explanation) -> Html {
    let what_if = explanation.what_if.as_ref().map(|WhatIf { text, record, at, .. }| {
        let compare = || Msg::Compare(CompareWith::Without(record.clone()));
        if app.read(|model| model.locked(&compare()).is_some()) {
            return html! { <p class="what-if">{ text }</p> };
        }
        let (app, record, at) = (app.clone(), record.clone(), *at);
        let open = Callback::from(move |_| {
            app.send(Msg::Compare(CompareWith::Without(record.clone())));
            app.send(Msg::Seek(at));
        });
        html! {
            <button type="button" class="what-if" onclick={open}>
                { text }{ " " }<span>{ say!("Compare") }</span>
            </button>
        }
    });
    html! {
        <>
            { what_if }
            { for explanation.remarks.iter().map(|remark| html! { <p class="what-if">{ remark }</p> }) }
        </>
    }
}
