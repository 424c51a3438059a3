//! Exports the trace up to this moment for other tools.

use netsplit_formats::trace::SCHEMA;
use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use crate::files::render::file_name;
use crate::files::save;
use crate::files::traces::{Format, Written};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::copying::{Clip, CopyButton};

/// Lists the formats, each with its purpose.
pub(crate) fn draw(app: &AppHandle) -> Html {
    let schema = {
        let app = app.clone();
        Callback::from(move |_| {
            save::text(&app, "netsplit-trace.schema.json", SCHEMA, "application/schema+json");
        })
    };
    let has_map = app.read(|model| model.session().scenario().has_map());
    // These two show a linearization, and a map claims no consistency model.
    let applies = |format: &Format| !has_map || !matches!(format, Format::Html | Format::Porcupine);
    let formats = has_map.then_some(Format::Flowchart).into_iter().chain(Format::ALL).filter(applies);
    html! {
        <>
            <p>{ say!("What happened up to this moment, for other tools.") }</p>
            <ul class="traces">{ for formats.map(|format| entry(app, format)) }</ul>
            { button(ButtonStyle::Quiet, say!("Save the schema of the JSON lines"), schema) }
        </>
    }
}

fn entry(app: &AppHandle, format: Format) -> Html {
    let (ending, kind) = format.file();
    let save = {
        let app = app.clone();
        Callback::from(move |_| {
            if let Some(text) = written(&app, format) {
                let name = app.read(|model| {
                    file_name(model, if format == Format::Flowchart { "map" } else { "trace" }, ending)
                });
                save::text(&app, &name, &text, kind);
            }
        })
    };
    let copy = {
        let app = app.clone();
        Callback::from(move |()| written(&app, format).map(Clip::Text))
    };
    html! {
        <li class="trace-format" data-format={ending}>
            <b>{ format.name() }</b>
            <p class="soft">{ format.purpose() }</p>
            <div class="row">
                <button type="button" class="button framed" aria-label={say!("Save: {format}", format = format.name())} onclick={save}>
                    { say!("Save") }
                </button>
                <CopyButton
                    words={say!("Copy")}
                    name={say!("Copy: {format}", format = format.name())}
                    what={copy}
                    done={say!("It was copied.")}
                />
            </div>
        </li>
    }
}

/// Writes the run in a format. The page reports anything omitted, or why writing failed.
fn written(app: &AppHandle, format: Format) -> Option<String> {
    match app.read(|model| format.write(model)) {
        Ok(Written { text, remark }) => {
            remark.into_iter().for_each(|remark| app.send(Msg::Warn(remark)));
            Some(text)
        }
        Err(sentence) => {
            app.send(Msg::Warn(sentence));
            None
        }
    }
}
