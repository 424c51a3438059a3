//! A text alternative to the stage: tables and lists that are always in the document.

use netsplit_view::panels::describe_state::describe_state;
use netsplit_view::stage::display::figure_sentence;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::stage;
use netsplit_view::text::sentence::{Filter, event_lines};
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::state::model::Model;
use crate::state::session::Session;
use crate::state::stage_contract::Side;

/// Maximum number of events listed.
const EVENTS: usize = 20;

/// Renders the text alternative to the stage, or to both stages when comparing.
pub(crate) fn text_view(model: &Model) -> Html {
    // The run of a question only stands in, and its picture has a description of its own.
    if model.shows_question() {
        return Html::default();
    }
    if model.sides().versus().is_none() {
        return of_run(model.session(), "text-view-title", say!("The state in words"));
    }
    let [first, second] = model.sides().names();
    let title = |name: &str| say!("The state of “{name}” in words", name);
    html! {
        <>
            { of_run(model.sides().side(Side::First), "text-view-title", &title(&first)) }
            { of_run(model.sides().side(Side::Second), "text-view-title-b", &title(&second)) }
        </>
    }
}

fn of_run(session: &Session, id: &'static str, title: &str) -> Html {
    let picture = stage(session.run(), &session.scene(StageSize::default()));
    let events = event_lines(session.run(), Filter::Notable, EVENTS);
    let state = describe_state(session.run(), &picture);
    let more = (state.more_messages > 0).then(|| {
        say!("{count, plural, one {# more message} other {# more messages}}", count = state.more_messages)
    });
    html! {
        <section class="unseen" aria-labelledby={id}>
            <h2 {id}>{ title }</h2>
            <p>{ state.heading }</p>
            { list(say!("Participants"), state.nodes.into_iter().map(|(_, text)| text).collect()) }
            { list(say!("The figure"), Vec::from_iter(figure_sentence(session.run()))) }
            { list(say!("Links that differ"), state.links) }
            { list(say!("Walls"), state.walls.into_iter().map(|(_, text)| text).collect()) }
            { list(say!("What each side can do"), state.sides) }
            { list(say!("Messages in flight"), state.messages.into_iter().map(|message| message.text).chain(more).collect()) }
            { list(say!("The latest notable events"), events.into_iter().map(|line| line.text).collect()) }
        </section>
    }
}

fn list(title: &'static str, rows: Vec<String>) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    html! { <><h3>{ title }</h3><ul>{ for rows.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul></> }
}
