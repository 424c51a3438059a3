//! The dialogs of the page.

mod compare;
mod fetch;
mod gallery;
pub(crate) mod grading;
mod help;
pub(crate) mod import;
mod lesson_work;
mod modal;
mod paste;
pub(crate) mod review;
mod runs;
mod sequences;
pub(crate) mod share;
pub(crate) mod sites;
mod system;
mod unsaved;

use netsplit_scenarios::input::needs;
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::browser::loading::{self, need};
use crate::panel::metrics::StalenessDialog;
use crate::parts::{ANALYSIS, DIALOGS, GRADING, LESSONS, MAP_EDITOR, SITES};
use crate::stage::{EditedWall, PartitionDialog};
use crate::state::model::{Model, Ui};
use crate::state::msg::Dialog;
use crate::state::stage_contract::AppHandle;
use crate::widgets::notices::awaited;

use gallery::Gallery;
use modal::{modal, whole_frame};
use share::Sharing;

/// The open dialog. Its frame appears immediately, and its content once that has loaded.
pub fn open(app: &AppHandle, ui: &Ui) -> Html {
    let Some(dialog) = &ui.dialog else { return Html::default() };
    let (name, title) = match dialog {
        Dialog::Gallery => ("gallery", say!("Lessons and scenarios")),
        Dialog::NewSequence => ("new-sequence", say!("A new sequence")),
        Dialog::Sequences => ("sequences", say!("Sequences")),
        Dialog::Compare => ("comparing-with", say!("Compare")),
        Dialog::Share => ("sharing", say!("Share this run")),
        Dialog::Paste => ("pasting", say!("Open a link or a document")),
        Dialog::Fetch { .. } => ("fetching", say!("Fetch this file?")),
        Dialog::Unsaved { .. } => ("fetching", say!("Was the file saved?")),
        Dialog::AnswerSheet => ("signing", say!("Your answer sheet")),
        Dialog::StartAgain => ("starting-again", say!("Start the lesson again?")),
        Dialog::Grading(_) => ("grading", say!("Grade a class")),
        Dialog::Staleness => ("staleness", say!("How stale can reads be?")),
        Dialog::Import(_) => ("map-import", say!("How the diagram was read")),
        Dialog::Review => ("map-review", say!("Review")),
        Dialog::Sites(_) => ("sites", say!("Does it survive the loss of a site?")),
        Dialog::System(_) => ("system", say!("Regions & load")),
        Dialog::Help => ("helping", say!("Help")),
        Dialog::Partition(_) => ("partitioning", say!("Partition")),
        Dialog::WallOfLine(_) => ("partitioning", say!("The wall in this entry")),
    };
    let content = match dialog {
        // The gallery need not wait for the other dialogs to load.
        Dialog::Gallery => need(&LESSONS).map(|lessons| (lessons.gallery)(app)),
        _ => need(&DIALOGS).and_then(|dialogs| (dialogs.content)(app, dialog)),
    };
    let content = content.unwrap_or_else(|| awaited(app));
    if app.read(Model::is_table_of_embed) {
        whole_frame(name, title, content)
    } else {
        modal(app, name, title, content)
    }
}

/// The content of a dialog; `None` while it needs a further part to load, and for those that come with the gallery.
pub(crate) fn content(app: &AppHandle, dialog: &Dialog) -> Option<Html> {
    Some(match dialog {
        Dialog::Gallery => return None,
        Dialog::NewSequence => sequences::systems(app),
        Dialog::Sequences => sequences::examples(app),
        Dialog::Compare => {
            needs::all_protocols().map_err(loading::request).ok()?;
            html! { <compare::CompareChoices app={app.clone()} runs={app.read(Model::runs)} /> }
        }
        Dialog::Share => html! { <Sharing app={app.clone()} revision={app.read(Model::revision)} /> },
        Dialog::Paste => paste::paste(app),
        Dialog::Fetch { address, fragment } => fetch::fetch(app, address, fragment),
        Dialog::Unsaved { name, text } => unsaved::unsaved(app, name, text.as_deref()),
        Dialog::AnswerSheet => {
            app.read(|model| model.lesson().map(|it| lesson_work::answer_sheet(app, it))).unwrap_or_default()
        }
        Dialog::StartAgain => lesson_work::start_again(app),
        Dialog::Grading(files) => {
            // Students' links may have any protocol.
            needs::of_any_lesson().map_err(loading::request).ok()?;
            (need(&GRADING)?.dialog)(app, files)
        }
        Dialog::Staleness => (need(&ANALYSIS)?.staleness)(),
        Dialog::Import(text) => (need(&MAP_EDITOR)?.import)(app, text),
        Dialog::Review => (need(&MAP_EDITOR)?.review)(app),
        Dialog::Sites(item) => {
            let part = need(&SITES);
            needs::all_protocols().map_err(loading::request).ok()?;
            (part?.dialog)(app, item)
        }
        Dialog::System(part) => {
            html! { <system::System app={app.clone()} part={*part} runs={app.read(Model::runs)} /> }
        }
        Dialog::Help => help::help(app),
        Dialog::Partition(wall) => {
            html! { <PartitionDialog app={app.clone()} wanted={wall.map_or(EditedWall::New, EditedWall::Standing)} /> }
        }
        Dialog::WallOfLine(line) => {
            html! { <PartitionDialog app={app.clone()} wanted={EditedWall::Line(*line)} /> }
        }
    })
}

pub(crate) fn gallery(app: &AppHandle) -> Html {
    html! { <Gallery app={app.clone()} /> }
}

pub(crate) fn staleness() -> Html {
    html! { <StalenessDialog /> }
}
