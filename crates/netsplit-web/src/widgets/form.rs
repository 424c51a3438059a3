//! Fields that edit the record. Invalid changes are reported at the form, because a dialog covers the page's notices.

use std::ops::RangeInclusive;
use std::rc::Rc;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::check;
use netsplit_sim::id::NodeId;
use netsplit_sim::latency::Delay;
use netsplit_sim::time::SimDuration;
use netsplit_view::format;
use netsplit_words::{say, told};
use web_sys::HtmlInputElement;
use yew::prelude::{Callback, Event, Html, TargetCast, UseStateHandle, html};

use super::field::list;
use crate::state::decimal::{format_decimal, parse};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// State shared by all fields.
#[derive(Clone, PartialEq)]
pub(crate) struct Form {
    pub app: AppHandle,
    /// Why the last change was rejected.
    pub refusal: UseStateHandle<Option<String>>,
    /// The participant whose fields are shown.
    pub chosen: UseStateHandle<Option<NodeId>>,
}

/// The input format of a number: how many decimal places its unit has, and its valid range in that unit.
#[derive(Clone)]
pub(crate) struct Unit(pub u32, pub RangeInclusive<u64>);

/// Nanoseconds, typed as milliseconds.
pub(crate) const MILLIS: Unit = Unit(6, 0..=limits::DURATION);
/// The same, for settings where a zero duration would stall the run.
pub(crate) const SOME_MILLIS: Unit = Unit(6, 100_000..=limits::DURATION);
/// The same, for a point in time in the run.
pub(crate) const MOMENT: Unit = Unit(6, 0..=limits::UNTIL);
/// Nanoseconds, typed as seconds, for a point in time in the run.
pub(crate) const SECONDS: Unit = Unit(9, 0..=limits::UNTIL);
/// The same, where zero makes no sense.
pub(crate) const SOME_SECONDS: Unit = Unit(9, 1_000_000..=limits::UNTIL);
/// The same, for a duration.
pub(crate) const PERIOD: Unit = Unit(9, 1_000_000..=limits::DURATION);
/// Parts per million, typed as a percentage.
pub(crate) const PERCENT: Unit = Unit(4, 0..=limits::PPM);

/// Writes a value into a record.
pub(crate) type Setter<T> = Rc<dyn Fn(&mut RunRecord, T)>;

impl Form {
    /// Returns a callback that applies a change with each value it receives.
    pub(crate) fn sets<T: Clone + 'static>(&self, set: Setter<T>) -> Callback<T> {
        let form = self.clone();
        Callback::from(move |value: T| {
            let mut tried = form.app.read(|model| model.session().record().clone());
            set(&mut tried, value.clone());
            let refusal = check(&tried).err().map(|error| explained(&error));
            if refusal.is_none() {
                let set = Rc::clone(&set);
                form.app.send(Msg::set_up(move |record| set(record, value.clone())));
            }
            form.refusal.set(refusal);
        })
    }

    /// Returns a callback that applies a change on click.
    pub(crate) fn does<E>(&self, edit: impl Fn(&mut RunRecord) + 'static) -> Callback<E> {
        self.sets(Rc::new(move |record, ()| edit(record))).reform(|_| ())
    }

    /// Returns a callback that shows this participant's fields on click.
    pub(crate) fn chooses<E>(&self, id: Option<NodeId>) -> Callback<E> {
        let chosen = self.chosen.clone();
        Callback::from(move |_| chosen.set(id))
    }

    /// A drop-down list that passes the selected index to `set`.
    pub(crate) fn choice(&self, label: &str, names: &[String], selected: usize, set: Setter<u64>) -> Html {
        list(label, names, selected, self.sets(set).reform(|index| index as u64))
    }

    /// A required number field.
    pub(crate) fn number(&self, label: &str, unit: Unit, value: u64, set: Setter<u64>) -> Html {
        self.optional(label, unit, Some(value), "", self.sets(set).reform(Option::unwrap_or_default))
    }

    /// A number field that may be left empty if `otherwise` describes what that means.
    pub(crate) fn optional(
        &self,
        label: &str,
        Unit(digits, range): Unit,
        value: Option<u64>,
        otherwise: &'static str,
        set: Callback<Option<u64>>,
    ) -> Html {
        let shown = move |number| format_decimal(number, digits);
        let (refusal, name) = (self.refusal.clone(), label.to_owned());
        let onchange = move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let given: String = input.value().trim().chars().take(30).collect();
            let number = parse(&given, digits)
                .filter(|number| range.contains(number) && (digits > 0 || !given.contains(['.', ','])));
            if number.is_some() || (given.is_empty() && !otherwise.is_empty()) {
                refusal.set(None);
                return set.emit(number);
            }
            input.set_value(&value.map(shown).unwrap_or_default());
            let range = say!("{low} to {high}", low = shown(*range.start()), high = shown(*range.end()));
            refusal.set(Some(say!(
                "“{name}” must be a number from {range}, not “{given}”.",
                name,
                range,
                given
            )));
        };
        html! {
            <label>
                <span>{ label }</span>
                <input class="field number" inputmode="decimal" autocomplete="off" placeholder={otherwise}
                    value={value.map(shown).unwrap_or_default()} {onchange} />
            </label>
        }
    }
}

/// A validation error as a sentence. The form of a fault rule shows which one is meant.
fn explained(error: &OpenError) -> String {
    let error = match error {
        OpenError::Impossible { place, problem } if place.starts_with("faults") => problem.clone(),
        other => other.to_string(),
    };
    say!("{error}.", error = format::capital(&error))
}

/// Fields under a heading.
pub(crate) fn group(title: &str, fields: Vec<Html>) -> Html {
    html! { <fieldset><legend>{ title }</legend><div class="system-fields">{ for fields }</div></fieldset> }
}

/// A remark among fields.
pub(crate) fn remark(words: &str) -> Html {
    html! { <p class="soft">{ words }</p> }
}

/// Translates list labels into the user's language.
pub(crate) fn all_told(words: &[&'static str]) -> Vec<String> {
    words.iter().map(|word| told(word).to_owned()).collect()
}

/// The single number that a form shows for a delay, in nanoseconds: the mean if it is exponential, else the median.
pub(crate) fn typical(delay: &Delay) -> u64 {
    match delay {
        Delay::ShiftedExponential { min, mean } => min.0 + mean.0,
        other => other.median().0,
    }
}

/// A delay with this mean.
pub(crate) fn delay(nanos: u64, is_random: bool) -> Delay {
    let mean = SimDuration(nanos);
    if is_random { Delay::ShiftedExponential { min: SimDuration::ZERO, mean } } else { Delay::Constant(mean) }
}
