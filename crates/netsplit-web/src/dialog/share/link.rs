//! The link, with indicators for where it fits, and the digest at the cursor.

use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_words::{say, told, word};
use web_sys::HtmlInputElement;
use yew::prelude::{Callback, FocusEvent, Html, TargetCast, classes, html};

use crate::browser::address;
use crate::state::stage_contract::{AppHandle, Side};
use crate::widgets::button::ButtonStyle;
use crate::widgets::copying::{Clip, CopyButton};
use crate::widgets::local_link;

/// The maximum link length for each medium, with its label. A file has no limit.
const LIGHTS: [(usize, &str); 4] = [
    (300, word!("fits a QR code")),
    (2_000, word!("fits a chat")),
    (4_000, word!("fits a long chat message")),
    (usize::MAX, word!("fits a file")),
];

/// The link to this moment, or to the students' copy of a question.
pub(super) fn draw(app: &AppHandle, fragment: &str, is_for_students: bool) -> Html {
    let link = [&address::page(), fragment].concat();
    let length = link.chars().count();
    let (digest, second, step, time) = app.read(|model| {
        let run = model.sides().side(Side::First).run();
        let second =
            model.sides().versus().map(|_| model.sides().side(Side::Second).run().digest().to_string());
        (run.digest().to_string(), second, run.step().0, run.now().to_string())
    });
    let select = Callback::from(|event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    });
    let what = {
        let link = link.clone();
        Callback::from(move |()| Some(Clip::Text(link.clone())))
    };
    html! {
        <>
            if is_for_students {
                <p>{ say!("This link is for students. It opens the question, and holds none of the answers.") }</p>
            } else if app.read(|model| model.sequence().is_some()) {
                <p>{ say!("This link holds the whole text, and opens it at this line.") }</p>
            } else {
                <p>{ say!("This link opens the same run, event for event, paused at this moment.") }</p>
            }
            if app.read(|model| model.sides().exercise().is_some()) {
                <p>{ say!("This link is your solution: hand it in, or open it to continue your work.") }</p>
            }
            { draft_note(app, fragment) }
            <div class="share-link">
                <input class="field mono" readonly=true value={link} aria-label={say!("Link to this run")} onfocus={select} />
                <CopyButton look={ButtonStyle::Primary} words={say!("Copy link")} {what} done={say!("The link was copied.")} />
            </div>
            { local_link::warning() }
            <p class="soft">{ say!("{count, plural, one {# character} other {# characters}}", count = netsplit_view::format::grouped(length as u64)) }</p>
            <ul class="lights">{ for LIGHTS.iter().map(|(most, text)| light(length <= *most, text)) }</ul>
            { advice(length) }
            <dl class="fields">
                <dt>{ say!("moment") }</dt><dd>{ say!("{time}, step {step}", time, step) }</dd>
                <dt title={say!("Two runs with the same digest at the same step are the same run.")}>{ say!("digest") }</dt>
                <dd class="share-digest">{ digest }</dd>
                if let Some(second) = second {
                    <dt>{ say!("second digest") }</dt>
                    <dd class="share-digest">{ second }</dd>
                }
            </dl>
        </>
    }
}

/// Says whether the link includes the script that is being edited, which is not the one that runs.
fn draft_note(app: &AppHandle, fragment: &str) -> Html {
    if app.read(|model| model.ui().draft.is_none()) {
        return Html::default();
    }
    let note = if parse_fragment(fragment).is_ok_and(|mut link| link.take_draft().is_some()) {
        say!("The link runs the last working script, and shows your draft in the editor.")
    } else {
        say!("The link has only the last working script: your draft is too long for a link.")
    };
    html! { <p>{ note }</p> }
}

fn advice(length: usize) -> Html {
    match length {
        0..=2_000 => Html::default(),
        2_001..=4_000 => html! { <p>{ say!("Some chat apps truncate links this long.") }</p> },
        _ => {
            html! { <p>{ say!("This link is too long for most chat apps and email: share the file instead.") }</p> }
        }
    }
}

fn light(fits: bool, text: &'static str) -> Html {
    let (class, state) = if fits { ("on", say!("yes:")) } else { ("off", say!("no:")) };
    html! { <li class={classes!("light", class)}><span class="unseen">{ state }{ " " }</span>{ told(text) }</li> }
}
