//! Choosing a system model by name, and what the protocol promises in it.

use netsplit_scenarios::registry::promises::{Promise, promises};
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::system_model::{SystemModel, Timing};
use netsplit_sim::time::SimTime;
use netsplit_view::text::condition_text::{Choices, DELIVERIES, FAILURES, TIMINGS, promised};
use netsplit_words::{say, told, word};
use yew::prelude::{Callback, Html, html};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::field::choice;

/// A partially synchronous run becomes synchronous halfway, but no later than this.
const STABLE_BY: SimTime = SimTime::from_millis(2_000);

/// Renders this section of the settings.
pub(super) fn section(app: &AppHandle, model: &Model) -> Html {
    let record = model.session().record();
    let (assumed, promises) = (record.system_model(), promises(&record.scenario));
    let locked = model.locked(&Msg::set_up(|_| {}));
    html! {
        <details class="system-model">
            <summary>{ say!("System model") }</summary>
            <fieldset class="lockable" disabled={locked.is_some()} title={locked.clone()}>
                { part(app, word!("Timing"), &TIMINGS, assumed.timing, |model, timing| model.timing = timing) }
                if assumed.timing == Some(Timing::PartiallySynchronous) {
                    <p class="soft">{ say!("In this run that moment is {at}.", at = assumed.stable_from) }</p>
                }
                { part(app, word!("Network"), &DELIVERIES, assumed.delivery, |model, delivery| model.delivery = delivery) }
                { part(app, word!("Failures"), &FAILURES, assumed.failures, |model, failures| model.failures = failures) }
            </fieldset>
            if promises.is_empty() {
                <p class="soft">{ say!("It is not known what this script promises. Its properties are checked in every model.") }</p>
            } else {
                <ul class="promises">{ for promises.iter().map(|one| promise(one, &assumed)) }</ul>
                <p class="soft">{ say!("The protocol makes these promises with its usual parameters, no rule \
                                        broken on purpose, and timeouts that suit the network.") }</p>
            }
        </details>
    }
}

fn part<T: Copy + PartialEq>(
    app: &AppHandle,
    label: &'static str,
    choices: &'static Choices<T>,
    now: Option<T>,
    set: fn(&mut SystemModel, Option<T>),
) -> Html {
    let names = [word!("as in the scenario")].into_iter().chain(choices.iter().map(|(_, name, _)| *name));
    let names: Vec<String> = names.map(|name| told(name).to_owned()).collect();
    let chosen = choices.iter().position(|(value, ..)| Some(*value) == now);
    let app = app.clone();
    let choose = Callback::from(move |index: usize| {
        app.send(Msg::set_up(move |record| {
            let mut model = record.system_model();
            set(&mut model, index.checked_sub(1).map(|index| choices[index].0));
            model.stable_from = match model.timing {
                Some(Timing::PartiallySynchronous) if model.stable_from > SimTime::ZERO => model.stable_from,
                Some(Timing::PartiallySynchronous) => STABLE_BY.min(SimTime(record.scenario.until.0 / 2)),
                _ => SimTime::ZERO,
            };
            record.set_condition(Condition::Model(model));
        }));
    });
    html! {
        <>
            { choice(label, &names, chosen.map_or(0, |index| index + 1), choose) }
            if let Some(index) = chosen { <p class="soft">{ told(choices[index].2) }</p> }
        </>
    }
}

fn promise(promise: &Promise, model: &SystemModel) -> Html {
    let (holds, why) = promised(promise, model);
    html! { <li data-holds={holds.map(|holds| holds.to_string())}>{ told(promise.sentence) }{ " " }<span class="soft">{ why }</span></li> }
}
