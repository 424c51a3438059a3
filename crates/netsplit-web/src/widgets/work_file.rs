//! The offer to save unfinished work, where the browser may delete it.

use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::parts::WORK;
use crate::state::model::{Model, eviction_note};
use crate::state::stage_contract::AppHandle;

/// A page cannot offer anything while its tab closes, so this line stands below the work until that is finished.
pub(crate) fn offer(app: &AppHandle) -> Option<Html> {
    app.read(Model::may_lose_work).then(|| {
        let (words, onclick) = action(app);
        html! {
            <p class="soft work-file">
                { eviction_note() }{ " " }<button type="button" class="do" {onclick}>{ words }</button>
            </p>
        }
    })
}

/// The words and the action of its button.
pub(super) fn action(app: &AppHandle) -> (&'static str, Callback<MouseEvent>) {
    let app = app.clone();
    // Only that part makes the offer, so it has loaded.
    (say!("Save it as a file"), Callback::from(move |_| WORK.get().iter().for_each(|part| (part.save)(&app))))
}
