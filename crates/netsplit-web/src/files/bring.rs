//! Importing a history: chosen in a file dialog, pasted, or dropped on the page.

use netsplit_words::{say, told, word};
use web_sys::{Event, HtmlInputElement};
use yew::prelude::{Callback, Html, TargetCast, html};

use super::opening;
use crate::state::model::ui::history_view::HistoryViewChange;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// The name of a pasted history.
const PASTED: &str = word!("Pasted history");

/// A button that opens a history from a file.
pub fn chooser(app: &AppHandle) -> Html {
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let file = input.as_ref().and_then(HtmlInputElement::files).and_then(|files| files.get(0));
        if let Some(file) = file {
            opening::read_file(&app, file);
        }
        if let Some(input) = input {
            // So that the same file can be chosen again.
            input.set_value("");
        }
    });
    html! {
        <label class="button framed file history-open" title={say!("Open a history from a file: Jepsen's EDN (maps or log lines) or key-value format")}>
            { say!("Open…") }
            <input type="file" class="unseen" aria-label={say!("Open a history from a file")} accept=".edn,.txt,.log,.clj,.json,.jsonl" {onchange} />
        </label>
    }
}

/// The message that imports a history from text.
pub fn history(name: Option<&str>, text: &str) -> Msg {
    Msg::History(HistoryViewChange::Import {
        name: name.unwrap_or(told(PASTED)).to_owned(),
        text: text.to_owned(),
    })
}

/// Returns whether a file name has an extension used for histories.
pub fn is_named_so(name: Option<&str>) -> bool {
    name.is_some_and(|name| [".edn", ".clj", ".log"].iter().any(|end| name.ends_with(end)))
}
