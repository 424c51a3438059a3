//! The fault schedule: past and future interventions in order, each of them editable.

use netsplit_scenarios::faults::crash_while_sending::faults_and_changes;
use netsplit_sim::intervention::Intervention;
use netsplit_view::text::intervention_text;
use netsplit_view::text::script::{self, ScriptLine};
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use super::line_form::line_form;
use super::{fault_rules, more_faults, random_faults};
use crate::panel::branch_list;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Lock;
use crate::state::session::Session;
use crate::state::stage_contract::AppHandle;
use crate::widgets::actions::find_a_run;
use crate::widgets::button::{ButtonStyle, icon_key};
use crate::widgets::icon::Icon;

/// One fault as it is displayed: an entry, or a crash with its unsent messages.
struct Line {
    /// Its position in the record.
    index: usize,
    time: String,
    text: String,
    /// The run's information about the entry; `None` if it is muted.
    known: Option<ScriptLine>,
    /// Says so if some of the entries that belong to this one had no effect, as after a change of the seed.
    gap: Option<&'static str>,
    /// How it stands, if it is an order.
    order: Option<String>,
}

/// Renders the fault schedule.
pub(crate) fn script(app: &AppHandle) -> Html {
    app.read(|model| draw(app, model))
}

fn draw(app: &AppHandle, model: &Model) -> Html {
    let lines = lines(model.session());
    let open = model.ui().line;
    let locked = model.closed(Lock::Script);
    html! {
        <>
            { branch_list::branch_list(app, model.session()) }
            <div class="script-head">
                <h3>{ say!("Fault schedule") }</h3>
                { turn(app, Icon::Undo, say!("Undo"), "Control+Z", Msg::Undo, model.sides().can_undo()) }
                { turn(app, Icon::Redo, say!("Redo"), "Control+Y", Msg::Redo, model.sides().can_redo()) }
            </div>
            <p class="soft">{ say!("Everything that this scenario and you do to the system. It is included in the link.") }</p>
            if let Some(reason) = locked {
                <p class="soft setting-locked">{ reason }</p>
            }
            if lines.is_empty() && model.session().run().extension().faults.is_empty() {
                <p class="nothing">{ say!("Nothing yet. Drag a wall onto the stage, or open a node’s menu.") }</p>
            }
            <ol class="script">{ for lines.iter().map(|line| entry(app, model, line, open == Some(line.index))) }</ol>
            <fieldset class="lockable" disabled={locked.is_some()}>
                { more_faults::add(app) }
                { random_faults::random_faults(app) }
                { find_a_run(app, ButtonStyle::Framed) }
            </fieldset>
            { fault_rules::section(app, model) }
        </>
    }
}

fn turn(app: &AppHandle, icon: Icon, name: &'static str, keys: &'static str, msg: Msg, usable: bool) -> Html {
    if usable { icon_key(icon, name, Some(keys), app.sends(msg)) } else { Html::default() }
}

fn lines(session: &Session) -> Vec<Line> {
    let run = session.run();
    let mut known = script::own(run).into_iter();
    let entries = &session.record().script;
    let lines = faults_and_changes(entries, session.scenario().has_map()).map(|fault| {
        let (index, entry) = (fault.start, &entries[fault.start]);
        let rest = &entries[index + 1..fault.end];
        let (first, drops): (Option<ScriptLine>, Vec<ScriptLine>) = if entry.muted {
            (None, Vec::new())
        } else {
            (known.next(), known.by_ref().take(rest.len()).collect())
        };
        let unsent = rest.iter().filter_map(|entry| entry.what.message());
        let text = first.as_ref().map(|line| line.text.clone());
        let gap = drops.iter().any(|line| line.refused.is_some()).then(|| match entry.what {
            Intervention::Order(..) => say!("In this run, some servers missed this change."),
            _ => say!("In this run, not all of those messages were in flight."),
        });
        Line {
            index,
            time: netsplit_view::format::time(entry.at),
            text: text.unwrap_or_else(|| intervention_text::told_with_unsent(&entry.what, unsent, run)),
            order: first.as_ref().and_then(|line| script::order_state(run, line.index)),
            known: first,
            gap,
        }
    });
    lines.collect()
}

fn entry(app: &AppHandle, model: &Model, line: &Line, open: bool) -> Html {
    let known = line.known.as_ref();
    let past = known.is_some_and(|line| line.past);
    let class = classes!("line", past.then_some("past"), known.is_none().then_some("muted"));
    html! {
        <li {class} key={line.index}>
            <button type="button" aria-expanded={if open { "true" } else { "false" }} onclick={turn_line(app, line, open)}>
                <span class="event-time mono">{ &line.time }</span>
                <span><span class="line-what">{ &line.text }</span>{ " " }<span class="soft">{ state(line) }</span></span>
            </button>
            if open {
                <fieldset class="lockable" disabled={model.closed(Lock::Script).is_some()}>
                    { line_form(app, model, line.index) }
                </fieldset>
            }
        </li>
    }
}

/// The status of an entry.
fn state(line: &Line) -> String {
    match &line.known {
        None => say!("Muted.").to_owned(),
        Some(ScriptLine { refused: Some(reason), .. }) => say!("No effect: {reason}.", reason),
        Some(known) if !known.past && line.gap.is_none() => say!("Still to come.").to_owned(),
        Some(_) => line.gap.or(line.order.as_deref()).unwrap_or_default().to_owned(),
    }
}

/// Opens the entry and seeks to its moment, or closes it.
fn turn_line(app: &AppHandle, line: &Line, open: bool) -> Callback<MouseEvent> {
    let (app, index) = (app.clone(), line.index);
    let go = line.known.as_ref().map(|line| line.step.map_or(Msg::Seek(line.at), Msg::SeekStep));
    Callback::from(move |_| {
        app.send(Msg::Line((!open).then_some(index)));
        if let Some(go) = go.clone().filter(|_| !open) {
            app.send(go);
        }
    })
}
