//! Renders prose as elements. Only text nodes are used; no markup is ever parsed in the page.

use crate::browser::loading::{need, request};
use crate::parts::ANALYSIS;
use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::beats::Beat;
use netsplit_scenarios::lesson::content::{Block, Goal, Span};
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, html};

use super::blocks;
use crate::state::model::teaching::change::{LessonChange, Spot};
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;

/// Renders prose that has no interactive blocks.
pub(super) fn blocks(app: &AppHandle, learning: &Learning, body: &[Block]) -> Html {
    body.iter().map(|block| one(app, learning, None, block)).collect()
}

/// Renders a beat of the current step.
pub(super) fn beat(app: &AppHandle, learning: &Learning, beat: &Beat) -> Html {
    let (step, body) = (learning.step(), &learning.shown().body);
    beat.blocks.clone().map(|block| one(app, learning, Some(Spot { step, block }), &body[block])).collect()
}

fn one(app: &AppHandle, learning: &Learning, spot: Option<Spot>, block: &Block) -> Html {
    match (block, spot) {
        (Block::Paragraph(text), _) => html! { <p>{ spans(app, learning, text) }</p> },
        (Block::Heading(text), _) => html! { <h4>{ spans(app, learning, text) }</h4> },
        (Block::List { ordered, items }, _) => list(app, learning, *ordered, items),
        (Block::Quote(inner), _) => html! { <blockquote>{ blocks(app, learning, inner) }</blockquote> },
        (Block::Code(text), _) => code(text),
        (Block::Figure(_), Some(spot)) if app.read(|model| model.hides_figure(spot.block)) => {
            html! { <p class="soft">{ say!("A figure appears here once you have run the prediction.") }</p> }
        }
        (Block::Figure(figure), _) => self::figure(&figure.text),
        (Block::Table { head, rows }, _) => table(app, learning, head, rows),
        (Block::Predict(predict), Some(spot)) => blocks::predict(app, learning, spot, predict),
        (Block::Goal(goal), Some(_)) => blocks::goal(app, learning, goal),
        (Block::Question(question), Some(spot)) => blocks::question(app, learning, spot, question),
        (Block::Predict(_) | Block::Goal(_) | Block::Question(_), None) => Html::default(),
    }
}

pub(super) fn code(text: &str) -> Html {
    html! { <pre tabindex="0"><code>{ text.trim_end().to_owned() }</code></pre> }
}

/// Until its code has loaded, its room is kept free.
fn figure(text: &str) -> Html {
    let drawn = need(&ANALYSIS).and_then(|part| (part.lesson_figure)(text).map_err(request).ok());
    drawn.unwrap_or_else(|| html! { <div class="lesson-figure" aria-busy="true" /> })
}

fn list(app: &AppHandle, learning: &Learning, ordered: bool, items: &[Vec<Block>]) -> Html {
    let items = items.iter().map(|item| match &item[..] {
        // A single-paragraph list item needs no paragraph element.
        [Block::Paragraph(text)] => html! { <li>{ spans(app, learning, text) }</li> },
        item => html! { <li>{ blocks(app, learning, item) }</li> },
    });
    if ordered {
        html! { <ol>{ for items }</ol> }
    } else {
        html! { <ul>{ for items }</ul> }
    }
}

fn table(app: &AppHandle, learning: &Learning, head: &[Vec<Span>], rows: &[Vec<Vec<Span>>]) -> Html {
    let cell = |text: &Vec<Span>| html! { <td>{ spans(app, learning, text) }</td> };
    let row = |row: &Vec<Vec<Span>>| html! { <tr>{ for row.iter().map(cell) }</tr> };
    let title = |text: &Vec<Span>| html! { <th scope="col">{ spans(app, learning, text) }</th> };
    html! {
        <div class="lesson-table" tabindex="0">
            <table>
                <thead><tr>{ for head.iter().map(title) }</tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Runs of text.
pub(super) fn spans(app: &AppHandle, learning: &Learning, text: &[Span]) -> Html {
    spans_with(app, learning, text, &mut |control| LessonChange::Do(control.clone()))
}

/// The hint of a goal. Its controls are known by their order.
pub(super) fn hint(app: &AppHandle, learning: &Learning, goal: &Goal) -> Html {
    let mut count = 0;
    spans_with(app, learning, &goal.hint, &mut |_| {
        count += 1;
        LessonChange::Hint(goal.name.clone(), count - 1)
    })
}

/// Gives the command of each control in turn.
type Commands<'a> = &'a mut dyn FnMut(&Control) -> LessonChange;

fn spans_with(app: &AppHandle, learning: &Learning, text: &[Span], command: Commands<'_>) -> Html {
    text.iter().map(|part| span(app, learning, part, command)).collect()
}

fn span(app: &AppHandle, learning: &Learning, part: &Span, command: Commands<'_>) -> Html {
    match part {
        Span::Text(text) => Html::from(text.clone()),
        Span::Code(text) => html! { <code>{ text }</code> },
        Span::Emphasis(inner) => html! { <em>{ spans_with(app, learning, inner, command) }</em> },
        Span::Strong(inner) => html! { <strong>{ spans_with(app, learning, inner, command) }</strong> },
        Span::Control(label, control) => does(app, label, command(control)),
        // A package has no way back from another lesson.
        Span::Lesson(inner, place)
            if place.name != learning.lesson().name && app.read(|model| model.options().scorm) =>
        {
            spans(app, learning, inner)
        }
        Span::Lesson(inner, place) => opens(app, learning, inner, format!("#lesson={place}")),
        Span::Run(inner, fragment) => {
            opens(app, learning, inner, format!("{fragment}&lesson={}", learning.place()))
        }
        Span::Elsewhere(inner, address) => html! {
            <a href={address.clone()} target="_blank" rel="noopener noreferrer">{ spans(app, learning, inner) }</a>
        },
    }
}

fn does(app: &AppHandle, label: &str, command: LessonChange) -> Html {
    let onclick = app.sends(Msg::Lesson(command));
    html! { <button type="button" class="do" {onclick}>{ label.to_owned() }</button> }
}

/// A link within this page. It opens in place, unless a modifier key asks for a new tab or window.
fn opens(app: &AppHandle, learning: &Learning, inner: &[Span], fragment: String) -> Html {
    // Without the student, the link would lead to somebody else's work.
    let student = learning.student().map(|student| student.id().to_owned());
    let fragment = parse_fragment(&fragment).map_or(fragment, |it| Fragment { student, ..it }.to_string());
    let onclick = {
        let (app, fragment) = (app.clone(), fragment.clone());
        Callback::from(move |event: MouseEvent| {
            if !event.ctrl_key() && !event.meta_key() && !event.shift_key() {
                event.prevent_default();
                app.send(Msg::Open(fragment.clone(), Origin::Inside));
            }
        })
    };
    html! { <a href={fragment} {onclick}>{ spans(app, learning, inner) }</a> }
}
