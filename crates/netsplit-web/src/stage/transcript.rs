//! The picture of plain messages or of a typed history, in the cluster's place.

use netsplit_scenarios::sequence::transcript::Transcript;
use netsplit_scenarios::sequence::transcript::messages::{EventId, Execution};
use netsplit_view::diagram::draw;
use netsplit_view::geometry::Point;
use netsplit_view::sequence::Figure;
use netsplit_view::svg::path_data::{num, path};
use netsplit_words::say;
use web_sys::PointerEvent;
use yew::prelude::{
    Callback, Html, Properties, UseStateHandle, classes, component, html, use_memo, use_node_ref,
    use_state_eq,
};

use super::sequence_picture::{LEAST_SCALE, MOST_SCALE};
use crate::browser::size::use_size;
use crate::state::model::Model;
use crate::state::stage_contract::{AppHandle, StageProps};
use crate::widgets::drawing::drawn;

/// In a wider stage, a figure grows instead of spreading out.
const ROOMY: f64 = 520.0;
/// The radius within which a finger means an event.
const REACH: f64 = 15.0;
/// More names would cover the diagram, which marks all events anyway.
const MOST_NAMED: usize = 10;

/// The corners of a sign around its centre.
type Outline = &'static [(f64, f64)];

/// How an event is related to the one that is pointed at: its class, its sign, and the outline of that sign.
const RELATIONS: [(&str, char, Outline); 3] = [
    ("is-past", '▲', &[(0.0, -8.0), (7.0, 5.0), (-7.0, 5.0)]),
    ("is-future", '▼', &[(0.0, 8.0), (7.0, -5.0), (-7.0, -5.0)]),
    ("is-concurrent", '■', &[(-5.5, -5.5), (5.5, -5.5), (5.5, 5.5), (-5.5, 5.5)]),
];

pub(crate) fn view(props: &StageProps) -> Html {
    html! { <View app={props.app.clone()} revision={props.revision} /> }
}

#[derive(PartialEq, Properties)]
struct ViewProps {
    app: AppHandle,
    revision: u64,
}

/// A figure in a width. Neither the cursor nor the pointer changes it.
struct Drawing {
    figure: Figure,
    scale: f64,
    head: Html,
    body: Html,
    notes: Html,
}

impl Drawing {
    fn of(model: &Model, width: f64) -> Option<Self> {
        let growth = (width / ROOMY).clamp(1.0, MOST_SCALE);
        let figure = Figure::of(model.sequence()?.draft(), width / growth)?;
        let diagram = &figure.diagram;
        let notes =
            figure.notes.iter().map(|note| html! { <p class={note.style.class()}>{ &note.text }</p> });
        Some(Self {
            scale: (width / diagram.width).clamp(LEAST_SCALE, growth),
            head: drawn(draw::head(diagram)),
            body: html! { <><desc>{ &figure.description }</desc>{ drawn(draw::body(diagram, 0.0..diagram.height)) }</> },
            notes: notes.collect(),
            figure,
        })
    }

    /// An `svg` element of the diagram's width.
    fn frame(&self, class: &'static str, height: f64, content: Html) -> Html {
        let width = self.figure.diagram.width;
        let view = ["0 0 ", &num(width), " ", &num(height)].concat();
        let [width, height] = [width, height].map(|length| num(length * self.scale));
        html! { <svg {class} viewBox={view} {width} {height}>{ content }</svg> }
    }
}

#[component]
fn View(ViewProps { app, .. }: &ViewProps) -> Html {
    let scroller = use_node_ref();
    let width = use_size(&scroller).map(|(width, _)| width);
    let seen =
        app.read(|model| model.sequence().map(|it| (it.draft().text().to_owned(), it.draft().is_question())));
    let drawing = use_memo((seen, width), |(_, width)| app.read(|model| Drawing::of(model, (*width)?)));
    let pointed = use_state_eq(|| None);
    let shown = (*drawing).as_ref().map(|drawing| {
        let (marks, relations) =
            app.read(|model| over_events(model, &drawing.figure.dots, &pointed)).unwrap_or_default();
        let diagram = &drawing.figure.diagram;
        let name = if diagram.lanes.is_empty() { say!("Client history") } else { say!("Space-time diagram") };
        let body = html! { <><g role="img" aria-label={name}>{ drawing.body.clone() }</g>{ marks }</> };
        let content = html! {
            <>
                <div class={draw::CLASS}>
                    if !diagram.lanes.is_empty() {
                        { drawing.frame("diagram-names", diagram.head_height(), drawing.head.clone()) }
                    }
                    { drawing.frame("diagram-lanes", diagram.height, body) }
                </div>
                <div class="transcript-notes">{ drawing.notes.clone() }</div>
            </>
        };
        (content, relations)
    });
    let (content, relations) = shown.unwrap_or_default();
    html! {
        <>
            // A long figure scrolls, so the keyboard must reach it.
            <div ref={scroller} class="picture-scroller" role="group" aria-label={say!("Diagram")} tabindex="0">
                { content }
            </div>
            <div class="event-relations" role="status">{ relations }</div>
        </>
    }
}

/// The marks and targets on the events of plain messages, and the words about the one that is pointed at.
fn over_events(
    model: &Model,
    dots: &[Point],
    pointed: &UseStateHandle<Option<EventId>>,
) -> Option<(Html, Html)> {
    let sequence = model.sequence()?;
    let draft = sequence.draft();
    let Transcript::Messages(execution) = draft.transcript()? else { return None };
    let line = draft.result(sequence.step()).map(|line| line.number);
    let current = dots.iter().zip(&execution.events).filter(|(_, event)| Some(event.line) == line);
    let mut marks = Vec::from_iter(current.map(|(dot, _)| ring("event-current", *dot)));
    // A question would give its answers away.
    if draft.is_question() {
        return Some((marks.into_iter().collect(), Html::default()));
    }
    let chosen = pointed.filter(|event| *event < dots.len());
    let mut words = Vec::new();
    if let Some(event) = chosen {
        let groups = related(execution, event);
        marks = vec![ring("event-chosen", dots[event])];
        let name = execution.name(event);
        let headings = [
            say!("Before {name}:", name),
            say!("After {name}:", name),
            say!("Concurrent with {name}:", name),
        ];
        for (((class, sign, outline), group), heading) in RELATIONS.into_iter().zip(groups).zip(headings) {
            let shape = |id: &EventId| {
                path(&Vec::from_iter(outline.iter().map(|(x, y)| dots[*id] + Point::new(*x, *y))), true)
            };
            marks.push(html! { <path class={classes!("event-relation", class)} d={String::from_iter(group.iter().map(shape))} /> });
            words.push(html! {
                <p><span {class} aria-hidden="true">{ sign }</span>{ " " }<b>{ heading }</b>{ " " }{ names(execution, &group) }</p>
            });
        }
    }
    marks.extend(dots.iter().enumerate().map(|(id, dot)| target(execution.name(id), *dot, id, pointed)));
    Some((marks.into_iter().collect(), words.into_iter().collect()))
}

/// The past of an event, its future, and what is concurrent with it.
fn related(execution: &Execution, event: EventId) -> [Vec<EventId>; 3] {
    let all =
        |is_meant: &dyn Fn(EventId) -> bool| (0..execution.events.len()).filter(|id| is_meant(*id)).collect();
    [
        all(&|other| execution.is_before(other, event)),
        all(&|other| execution.is_before(event, other)),
        all(&|other| execution.are_concurrent(event, other)),
    ]
}

fn names(execution: &Execution, events: &[EventId]) -> String {
    let named = Vec::from_iter(events.iter().take(MOST_NAMED).map(|event| execution.name(*event))).join(", ");
    match events.len() {
        0 => say!("no event").to_owned(),
        1..=MOST_NAMED => named,
        count => say!("{named}, and {more} more", named, more = count - MOST_NAMED),
    }
}

fn ring(class: &'static str, at: Point) -> Html {
    html! { <circle {class} cx={num(at.x)} cy={num(at.y)} r="7" /> }
}

/// A mouse points by hovering. A finger and the keyboard give the focus, and point until it moves on.
fn target(name: String, at: Point, event: EventId, pointed: &UseStateHandle<Option<EventId>>) -> Html {
    let points_at = |event| {
        let pointed = pointed.setter();
        Callback::from(move |()| pointed.set(event))
    };
    let hovers = |event| {
        let points = points_at(event);
        Callback::from(move |pointer: PointerEvent| {
            if pointer.pointer_type() == "mouse" {
                points.emit(());
            }
        })
    };
    html! {
        <circle class="event-target" cx={num(at.x)} cy={num(at.y)} r={num(REACH)} role="button" tabindex="0" aria-label={name}
            onpointerenter={hovers(Some(event))}
            onpointerleave={hovers(None)}
            onclick={points_at(Some(event)).reform(drop)}
            onfocus={points_at(Some(event)).reform(drop)}
            onblur={points_at(None).reform(drop)} />
    }
}
