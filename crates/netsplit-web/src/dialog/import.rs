//! The table of how each box and arrow of a flowchart was read. A correction imports the flowchart again.

use std::rc::Rc;

use netsplit_map::mermaid::{CONFIRMED, Corrections, Reading, Subject};
use netsplit_words::say;
use yew::prelude::{Callback, Html, Properties, classes, component, html, use_memo, use_state};

use crate::files::flowchart::corrected;
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::list;

/// With more rows, the table would block the page.
const ROWS: usize = 500;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    text: Rc<str>,
}

pub(crate) fn draw(app: &AppHandle, text: &Rc<str>) -> Html {
    html! { <Import key={Rc::clone(text)} app={app.clone()} text={Rc::clone(text)} /> }
}

#[component]
fn Import(Props { app, text }: &Props) -> Html {
    let (corrections, refusal) = (use_state(Corrections::new), use_state(String::new));
    let read = use_memo((*corrections).clone(), |corrections| {
        corrected(text, corrections).map(|(imported, _)| imported)
    });
    // Rows keep their places, so that a corrected one stays under the pointer.
    let order = use_memo((), |()| {
        Vec::from_iter(read.iter().flat_map(|it| &it.readings).map(|it| it.subject).take(ROWS))
    });
    let imported = match &*read {
        Ok(imported) => imported,
        Err(reason) => return html! { <p role="alert">{ reason }</p> },
    };
    let correct = {
        let (app, text, corrections, refusal) =
            (app.clone(), Rc::clone(text), corrections.clone(), refusal.setter());
        Callback::from(move |(subject, chosen)| {
            let mut all = (*corrections).clone();
            all.insert(subject, chosen);
            let opened = corrected(&text, &all).map(|(_, open)| {
                corrections.set(all);
                app.send(open);
            });
            refusal.set(opened.err().unwrap_or_default());
        })
    };
    let known = order.iter().filter_map(|subject| imported.readings.iter().find(|it| it.subject == *subject));
    // An answer can raise a new question.
    let rows = known.chain(imported.readings.iter().filter(|it| !order.contains(&it.subject))).take(ROWS);
    let count = imported.readings.iter().filter(|reading| reading.is_doubtful).count();
    let unlisted = imported.readings.len().saturating_sub(ROWS);
    html! {
        <>
            <p role="status">{ say!("Open questions: {count}. Each shows a guess; change it, or confirm it.", count) }</p>
            if !refusal.is_empty() { <p class="map-refusal" role="alert">{ refusal.as_str() }</p> }
            <div class="map-table">
                // A list keeps showing a refused choice unless it is recreated.
                <table key={refusal.as_str()}>
                    <thead><tr>
                        <th scope="col">{ say!("Box or arrow") }</th>
                        <th scope="col">{ say!("Read as") }</th>
                        <th scope="col">{ say!("Remark") }</th>
                    </tr></thead>
                    <tbody>{ for rows.map(|reading| row(reading, &correct)) }</tbody>
                </table>
            </div>
            if unlisted > 0 { <p class="soft">{ say!("Further remarks that are not listed: {count}.", count = unlisted) }</p> }
            if !imported.remarks.is_empty() { <p class="soft">{ imported.remarks.join(" ") }</p> }
            <div class="row">
                { button(ButtonStyle::Framed, say!("Review"), app.sends(Msg::OpenDialog(Dialog::Review))) }
                { button(ButtonStyle::Primary, say!("Show the map"), app.sends(Msg::CloseDialog)) }
            </div>
        </>
    }
}

fn row(reading: &Reading, correct: &Callback<(Subject, usize)>) -> Html {
    let Reading { subject, chosen, is_doubtful, .. } = *reading;
    let choose = |label: &str, (subject, chosen): (Subject, usize)| {
        let choices = Vec::from_iter(subject.choices().into_iter().map(str::to_owned));
        list(label, &choices, chosen, correct.reform(move |at| (subject, at)))
    };
    let machines = reading.machines.map(|it| choose(&say!("Machines of {name}", name = reading.title), it));
    html! {
        <tr class={classes!(is_doubtful.then_some("is-bad"))}>
            <th scope="row" translate="no">{ &reading.title }</th>
            <td class="map-choice"><div>{ choose(&reading.title, (subject, chosen)) }{ machines }</div></td>
            <td>
                { &reading.note }
                if is_doubtful {
                    { " " }
                    <button type="button" onclick={correct.reform(move |_| (subject, CONFIRMED))}>{ say!("Confirm") }</button>
                }
            </td>
        </tr>
    }
}
