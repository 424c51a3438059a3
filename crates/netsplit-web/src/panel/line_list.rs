//! The lines that a sequence's system has, each with an example that a click inserts.

use std::rc::Rc;

use netsplit_scenarios::sequence::help::{Topic, Trials, topics};
use netsplit_words::say;
use yew::prelude::{Html, Properties, component, html, use_memo};

use crate::browser::loading::need;
use crate::parts::WRITING;
use crate::state::model::Model;
use crate::state::model::sequence::{OpenSequence, SequenceChange};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::manual;

/// The list below the text, with the button that opens and closes it.
pub(super) fn below_text(app: &AppHandle, model: &Model, sequence: &OpenSequence) -> Html {
    let is_open = sequence.lists_lines();
    let toggle = app.sends(Msg::Sequence(SequenceChange::ShowLines(!is_open)));
    html! {
        <div class="line-list">
            <button type="button" class="button" aria-expanded={is_open.to_string()} onclick={toggle}>
                { say!("Lines") }
            </button>
            if is_open { { need(&WRITING).map(|part| (part.lines)(app, model, sequence)) } }
        </div>
    }
}

pub(crate) fn list(app: &AppHandle, model: &Model, sequence: &OpenSequence) -> Html {
    let groups = topics(sequence.draft(), model.session().run());
    let trials = Rc::new(Trials::new(sequence.draft(), sequence.step(), &groups[0].1));
    html! {
        <div class="line-topics">
            { manual::link(&manual::chapter_of(sequence.text()), say!("This system in the manual").to_owned()) }
            <Groups app={app.clone()} {groups} {trials} is_locked={model.sequence_lock().is_some()} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct GroupsProps {
    app: AppHandle,
    groups: [(&'static str, Vec<Topic>); 4],
    trials: Rc<Trials>,
    is_locked: bool,
}

/// A line that cannot happen at the cursor is only explained. This is a component so that the examples are tried once,
/// and not for every letter that is typed.
#[component]
fn Groups(GroupsProps { app, groups, trials, is_locked }: &GroupsProps) -> Html {
    let refused = use_memo(Rc::clone(trials), |trials| trials.refused());
    let row = |Topic { example, help }: &Topic| {
        let onclick = app.sends(Msg::Sequence(SequenceChange::Insert(example.clone())));
        html! {
            <li>
                <button type="button" disabled={*is_locked || refused.contains(example)} {onclick}>
                    <code translate="no">{ example }</code>{ " " }<span>{ *help }</span>
                </button>
            </li>
        }
    };
    let group = |(heading, topics): &(&'static str, Vec<Topic>)| {
        html! { <><h4>{ *heading }</h4><ul>{ for topics.iter().map(row) }</ul></> }
    };
    groups.iter().map(group).collect()
}
