//! The buttons of the drawer and the sheet that choose a view of the metrics, run to the end and fill the page.

use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use super::DetailsProps;
use crate::state::model::Model;
use crate::state::msg::{Choices, Frame, Msg, Panel};
use crate::state::options::Controls;
use crate::state::panel::Dock;
use crate::widgets::button::{ButtonStyle, toggle};
use crate::widgets::icon::Icon;

/// The panels with numbers that need a whole run.
pub(super) const MEASURES: [Panel; 2] = [Panel::Metrics, Panel::Answers];

/// The buttons for the panel that is shown.
pub(super) fn buttons(props: &DetailsProps, shown: Panel) -> Html {
    let (can_seek, is_embedded) =
        props.app.read(|model| (model.options().controls == Controls::Full, model.options().embed));
    html! {
        <>
            if MEASURES.contains(&shown) && MEASURES.iter().all(|it| props.panels.has(*it)) { { views(props, shown) } }
            if can_seek && MEASURES.contains(&shown) { { run_to_end(props) } }
            // An embedded page has the size that its host gives it, and Escape leaves it.
            if !is_embedded { { fill(props) } }
        </>
    }
}

/// The tabs of the sheet leave no room beside them, so it has the buttons only where they matter most.
pub(super) fn of_sheet(props: &DetailsProps, shown: Panel) -> Html {
    let wants_width = props.frame == Frame::Beside && shown.area() == Dock::Drawer;
    html! { if MEASURES.contains(&shown) || wants_width || props.choices.fills { <div class="panel-actions">{ buttons(props, shown) }</div> } }
}

fn views(props: &DetailsProps, shown: Panel) -> Html {
    let view = |panel, words| {
        let onclick = if panel == shown { Callback::noop() } else { props.app.sends(Msg::Panel(panel)) };
        toggle(words, panel == shown, onclick)
    };
    html! { <div class="toggles">{ view(Panel::Metrics, say!("Charts")) }{ view(Panel::Answers, say!("Answers")) }</div> }
}

/// One button starts and stops, so that it keeps the focus.
fn run_to_end(props: &DetailsProps) -> Html {
    let (words, msg) = match props.app.read(Model::progress_to_end) {
        Some(percent) => (say!("Stop at {percent} %", percent), Msg::Pause),
        None => (
            say!("Run to the end").to_owned(),
            Msg::Seek(props.app.read(|model| model.session().run().until())),
        ),
    };
    html! { <button type="button" class={ButtonStyle::Framed.class()} onclick={props.app.sends(msg)}>{ words }</button> }
}

/// A panel that fills the page is its main content, since the stage is hidden.
pub(super) fn role(props: &DetailsProps) -> Option<&'static str> {
    props.choices.fills.then_some("main")
}

fn fill(props: &DetailsProps) -> Html {
    let (fills, name) = (props.choices.fills, say!("Fill the page"));
    let toggle = Msg::Choose(Choices { fills: !fills, ..props.choices });
    html! {
        <button
            type="button"
            class="button icon"
            aria-label={name}
            title={name}
            aria-pressed={fills.to_string()}
            onclick={props.app.sends(toggle)}
        >
            { Icon::Fill.draw() }
        </button>
    }
}
