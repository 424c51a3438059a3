//! The inspector: all details of the selection, with the last event's changes underlined.

use netsplit_view::panels::inspector::{FieldPicture, TablePicture, inspect};
use netsplit_view::panels::why::offered;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::text::source_link;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::DetailsProps;
use super::why::questions;
use crate::browser::language;
use crate::browser::loading::need;
use crate::parts::ANALYSIS;
use crate::state::model::Model;
use crate::state::msg::{Msg, Selection};
use crate::widgets::button::{ButtonStyle, button};

/// Renders the inspector, or the scenario's summary while nothing is selected.
pub(crate) fn inspector(props: &DetailsProps) -> Html {
    props.app.read(|model| {
        let session = model.session();
        let scene = session.scene(StageSize::default());
        let picture = inspect(session.run(), &scene, props.selection, model.seen_before());
        let selected = props.selection.is_some();
        html! {
            <div class="inspector">
                if !selected { { story(model) } }
                <div class="inspector-head">
                    <h3>{ picture.title }</h3>
                    if selected {
                        { button(ButtonStyle::Quiet, say!("Deselect"), props.app.sends(Msg::Select(None))) }
                    }
                </div>
                if selected && model.sides().versus().is_some() {
                    <p class="soft">{ say!("in “{run}”", run = model.sides().name(model.sides().in_hand())) }</p>
                }
                if !picture.subtitle.is_empty() {
                    <p class="soft">{ picture.subtitle }</p>
                }
                if selected && session.run().map().is_some() {
                    { need(&ANALYSIS).map(|analysis| (analysis.graph_details)(props)).unwrap_or_default() }
                }
                <dl class="fields">{ for picture.fields.iter().map(field) }</dl>
                if let Some(Selection::Event(step)) = props.selection {
                    <div>{ button(ButtonStyle::Framed, say!("Go there"), props.app.sends(Msg::SeekStep(step))) }</div>
                }
                { for picture.tables.iter().map(table) }
                { questions(props, &offered(session.run(), props.selection)) }
                if !selected {
                    <p class="soft hint">{ say!("Click a node, a link, a wall or a message to see its \
                                                 details.") }</p>
                }
            </div>
        }
    })
}

fn story(model: &Model) -> Html {
    let scenario = model.session().scenario();
    let (summary, source) = source_link::split(language::of_document(&scenario.summary));
    let source = source.map(|link| {
        html! {
            <p class="soft story-source">
                { say!("Source") }{ ": " }
                <a href={link.address.to_owned()} translate="no" target="_blank" rel="noopener noreferrer">{ link.host }</a>
            </p>
        }
    });
    html! {
        <>
            <h3 class="story">{ language::of_document(&scenario.title) }</h3>
            <p>{ model.own_run().map_or(summary, |own| own.sentence()) }</p>
            { source.unwrap_or_default() }
        </>
    }
}

fn field(field: &FieldPicture) -> Html {
    let title = (!field.meaning.is_empty()).then_some(field.meaning);
    html! {
        <>
            <dt {title}>{ &field.name }</dt>
            <dd class={classes!(field.changed.then_some("changed"))}>
                { &field.value }
                if field.changed {
                    <span class="unseen">{ " " }{ say!("(just changed)") }</span>
                }
            </dd>
        </>
    }
}

fn table(table: &TablePicture) -> Html {
    html! {
        <table class="rows">
            <caption>{ table.title }</caption>
            <thead>
                <tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr>
            </thead>
            <tbody>
                { for table.rows.iter().map(|row| html! {
                    <tr>{ for row.iter().map(|value| html! { <td>{ value }</td> }) }</tr>
                }) }
            </tbody>
        </table>
    }
}
