//! The choices of *Find a run*: a goal and the types of fault.

use netsplit_explore::find::{FaultType, FaultTypes, Options, Search};
use netsplit_words::say;
use web_sys::HtmlSelectElement;
use yew::prelude::{Callback, Event, Html, TargetCast, html};

/// The fields. `defaults` is the search without any choice, which knows what can be chosen.
pub(super) fn fields(defaults: &Search, options: &Options, choose: &Callback<Options>) -> Html {
    let faults = options.with.as_ref().unwrap_or(defaults.faults());
    let (count, all) = (faults.len(), FaultType::all().count());
    html! {
        <>
            { goal(defaults, options, choose) }
            <details class="find-faults">
                <summary>{ say!("with {count} of {all} types of fault", count, all) }</summary>
                { for FaultType::all().map(|fault| check(defaults, options, fault, choose)) }
            </details>
        </>
    }
}

fn goal(defaults: &Search, options: &Options, choose: &Callback<Options>) -> Html {
    let (before, choose) = (options.clone(), choose.clone());
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            let mut options = before.clone();
            options.want = (select.selected_index() > 0).then(|| select.value());
            choose.emit(options);
        }
    });
    let offers = defaults.offers().iter().enumerate().map(|(index, offer)| {
        let selected = options.want.as_ref().map_or(index == 0, |want| *want == offer.name);
        html! { <option value={offer.name.clone()} {selected}>{ &offer.label }</option> }
    });
    html! {
        <label class="find-goal">
            <span>{ say!("Find a run where") }</span>
            <select class="field" {onchange}>{ for offers }</select>
        </label>
    }
}

fn check(defaults: &Search, options: &Options, fault: FaultType, choose: &Callback<Options>) -> Html {
    let faults = options.with.as_ref().unwrap_or(defaults.faults());
    let checked = faults.contains(&fault);
    let mut toggled = options.clone();
    toggled.with = Some(faults ^ &FaultTypes::from([fault])).filter(|faults| faults != defaults.faults());
    let onchange = choose.reform(move |_: Event| toggled.clone());
    html! {
        <label class="check">
            <input type="checkbox" {checked} {onchange} />
            <span>
                { fault.label() }
                if !defaults.tolerance().safety.contains(&fault) {
                    { " " }<span class="soft">{ say!("(outside the protocol’s model)") }</span>
                }
            </span>
        </label>
    }
}
