//! Fault rules: each as a sentence that opens its form, a form for a new one, and what they have done.

use netsplit_scenarios::edit::rules;
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::text::{fault_rules, script};
use netsplit_words::{say, word};
use yew::prelude::{Callback, Html, Properties, component, html, use_state, use_state_eq};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::list;
use crate::widgets::form::{Form, PERIOD, SOME_SECONDS, Unit, all_told};

const ACTIONS: [(Action, &str); 3] =
    [(Action::Crash, word!("Crash")), (Action::Pause, word!("Pause")), (Action::Cut, word!("Cut off"))];
/// How many of the rules' entries are listed. A rule may add thousands.
const LISTED: usize = 10;

/// Renders the section.
pub(crate) fn section(app: &AppHandle, model: &Model) -> Html {
    let session = model.session();
    let (record, run) = (session.record(), session.run());
    let targets = fault_rules::targets(record, &run.facts());
    let usual = targets.first().map(|target| fault_rules::usual(record, target.clone()));
    let form = |rule: &FaultRule, is_new: bool| {
        html! { <RuleForm app={app.clone()} rule={rule.clone()} targets={targets.clone()} {is_new} /> }
    };
    let listed = |rule: &FaultRule| {
        html! { <details><summary>{ fault_rules::sentence(rule) }</summary>{ form(rule, false) }</details> }
    };
    let locked = model.locked(&Msg::set_up(|_| {}));
    let added = script::of_rules(run, LISTED);
    let has_entries = !added.is_empty();
    let entries = added.into_iter().map(|line| {
        let go = line.step.map_or(Msg::Seek(line.at), Msg::SeekStep);
        let refusal = line.refused.map(|reason| say!("No effect: {reason}.", reason));
        html! {
            <li class="line past" key={line.index}>
                <button type="button" onclick={app.sends(go)}>
                    <span class="event-time mono">{ line.time }</span>
                    <span>{ line.text }{ " " }<span class="soft">{ refusal.unwrap_or_default() }</span></span>
                </button>
            </li>
        }
    });
    html! {
        <div class="fault-rules">
            <h3>{ say!("Fault rules") }</h3>
            <fieldset class="lockable" disabled={locked.is_some()} title={locked.clone()}>
                <div>{ for run.extension().faults.iter().map(listed) }</div>
                { usual.map(|rule| form(&rule, true)).unwrap_or_default() }
            </fieldset>
            if has_entries {
                <p class="soft">{ say!("What the rules did last:") }</p>
                <ol class="script">{ for entries }</ol>
            }
        </div>
    }
}

/// The properties of a rule's form.
#[derive(Clone, PartialEq, Properties)]
struct RuleFormProps {
    app: AppHandle,
    /// The rule to edit, or the one proposed.
    rule: FaultRule,
    targets: Vec<Target>,
    is_new: bool,
}

/// The form. It holds the input until that is applied, so a refused rule can be corrected. As a component, it
/// is not drawn again while the run plays, which would undo what is being typed.
#[component]
fn RuleForm(props: &RuleFormProps) -> Html {
    let form = Form { app: props.app.clone(), refusal: use_state_eq(|| None), chosen: use_state_eq(|| None) };
    // The input, and the rule that it began as. It is dropped when that changes, as after an undo.
    let input = use_state(|| None::<(FaultRule, FaultRule)>);
    let draft = match &*input {
        Some((began_as, draft)) if *began_as == props.rule => draft.clone(),
        _ => props.rule.clone(),
    };
    let edit = {
        let (input, rule) = (input.clone(), props.rule.clone());
        Callback::from(move |draft: FaultRule| input.set(Some((rule.clone(), draft))))
    };
    let replaced = (!props.is_new).then(|| props.rule.clone());
    let (put, removed) = (draft.clone(), props.rule.clone());
    let apply = form.does(move |record| rules::put(record, replaced.as_ref(), &put));
    let remove = form.does(move |record| rules::remove(record, &removed));
    let apply_words = if props.is_new { say!("Add the rule") } else { say!("Change the rule") };
    html! {
        <div class="rule-form">
            <div class="rule-subject">{ for subject( &draft, &props.targets, &edit) }</div>
            <div class="rule-times">{ for times(&form, &draft, &edit) }</div>
            <p class="rule-refusal" role="alert">{ (*form.refusal).clone() }</p>
            <div class="line-tools">
                { button(ButtonStyle::Framed, apply_words, apply) }
                if !props.is_new {
                    { button(ButtonStyle::Framed, say!("Remove the rule"), remove) }
                }
            </div>
        </div>
    }
}

/// A callback that passes on the draft with one value changed.
fn changes<T: 'static>(
    draft: &FaultRule,
    edit: &Callback<FaultRule>,
    set: impl Fn(&mut FaultRule, T) + 'static,
) -> Callback<T> {
    let draft = draft.clone();
    edit.reform(move |value: T| {
        let mut next = draft.clone();
        set(&mut next, value);
        next
    })
}

/// What happens, and to whom.
fn subject(draft: &FaultRule, targets: &[Target], edit: &Callback<FaultRule>) -> Vec<Html> {
    let mut targets = targets.to_vec();
    // A document may cut off a client, which the list does not offer.
    if !targets.contains(&draft.target) {
        targets.push(draft.target.clone());
    }
    let names: Vec<String> = targets.iter().map(fault_rules::target_name).collect();
    let action = ACTIONS.iter().position(|(action, _)| *action == draft.action).unwrap_or(0);
    let target = targets.iter().position(|target| *target == draft.target).unwrap_or(0);
    let set_action = changes(draft, edit, |rule, index: usize| rule.action = ACTIONS[index].0);
    let set_target = changes(draft, edit, move |rule, index: usize| rule.target = targets[index].clone());
    vec![
        list(say!("Kind of fault"), &all_told(&ACTIONS.map(|(_, name)| name)), action, set_action),
        list(say!("Target of the fault"), &names, target, set_target),
    ]
}

/// When, for how long, and how often.
fn times(form: &Form, draft: &FaultRule, edit: &Callback<FaultRule>) -> Vec<Html> {
    type Set = fn(&mut FaultRule, Option<u64>);
    let field = |label: &str, unit: Unit, value: Option<u64>, otherwise: &'static str, set: Set| {
        form.optional(label, unit, value, otherwise, changes(draft, edit, set))
    };
    let mut fields = vec![
        field(say!("at, s"), SOME_SECONDS, Some(draft.at.0), "", |rule, nanos| {
            rule.at = nanos.map_or(rule.at, SimTime);
        }),
        field(say!("for, s"), PERIOD, draft.lasts.map(|it| it.0), say!("ever"), |rule, nanos| {
            rule.lasts = nanos.map(SimDuration);
        }),
        field(say!("every, s"), PERIOD, draft.every.map(|it| it.0), say!("once"), |rule, nanos| {
            rule.every = nanos.map(SimDuration);
            rule.until = rule.until.filter(|_| nanos.is_some());
        }),
    ];
    if draft.every.is_some() || draft.until.is_some() {
        let until = draft.until.map(|it| it.0);
        fields.push(field(say!("until, s"), SOME_SECONDS, until, say!("end"), |rule, nanos| {
            rule.until = nanos.map(SimTime);
        }));
    }
    fields
}
