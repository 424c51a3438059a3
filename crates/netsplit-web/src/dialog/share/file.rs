//! The run as a file: a document that this page and the command line open.

use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::files::save;
use crate::state::model::Model;
use crate::state::model::sequence::StudentsCopy;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The run as a file, or the students' copy of a question.
pub(super) fn draw(app: &AppHandle, copy: Option<&StudentsCopy>) -> Html {
    if let Some(file) = app.read(|model| SequenceFile::of(model, copy)) {
        return file.draw(app);
    }
    html! {
        <>
            <p>{ say!("The file holds the scenario, the seed and everything that was done to the system. \
                       Drop it on this page, or pass it to the command-line program, to open the same run \
                       again.") }</p>
            if app.read(|model| model.ui().draft.is_some()) {
                <p>{ say!("The file has only the last working script, not your draft.") }</p>
            }
            { button(ButtonStyle::Framed, say!("Download as a file"), save(app)) }
        </>
    }
}

struct SequenceFile {
    name: String,
    text: String,
    /// For a question, says whether the file has the answers.
    remark: Option<&'static str>,
}

impl SequenceFile {
    fn of(model: &Model, copy: Option<&StudentsCopy>) -> Option<Self> {
        let sequence = model.sequence()?;
        let (title, text, ending, remark) = match copy {
            // The author's title may state the answer.
            Some(StudentsCopy { title, text, .. }) => {
                let remark =
                    say!("This file is for students. It opens the question, and holds none of the answers.");
                (&**title, &**text, ".netsplit", Some(remark))
            }
            None if sequence.draft().show().is_question => {
                let remark = say!("This file is your own text, with the answers.");
                (model.title(), sequence.text(), "-with-answers.netsplit", Some(remark))
            }
            None => (model.title(), sequence.text(), ".netsplit", None),
        };
        Some(Self { name: file_name(title).replace(".json", ending), text: text.to_owned(), remark })
    }

    fn draw(self, app: &AppHandle) -> Html {
        let (Self { name, text, remark }, app) = (self, app.clone());
        // For `text/plain`, phones add their own ending to the name.
        let save = Callback::from(move |_| save::text(&app, &name, &text, "application/octet-stream"));
        html! {
            <>
                if let Some(remark) = remark { <p>{ remark }</p> }
                <p>{ say!("The file holds the lines as plain text. Drop it on this page, or pass it to the command-line program.") }</p>
                { button(ButtonStyle::Framed, say!("Download as a file"), save) }
            </>
        }
    }
}

fn save(app: &AppHandle) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        let (name, text) = app.read(|model| {
            let session = model.session();
            (file_name(&session.scenario().title), session.record().to_json())
        });
        save::text(&app, &name, &text, "application/json");
    })
}

/// Converts the title to a file name.
pub(super) fn file_name(title: &str) -> String {
    let letters =
        title.chars().take(60).map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' });
    ["netsplit-", letters.collect::<String>().trim_matches('-'), ".json"].concat()
}
