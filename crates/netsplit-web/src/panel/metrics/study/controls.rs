//! The form of a sweep, which reads as a sentence: "p99 latency against rate from 100/s to 1200/s".

use netsplit_explore::study::{Plan, values};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_words::say;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::{Callback, Event, Html, InputEvent, TargetCast, html};

use super::form::{Edit, Form, Subject, Varied};

/// The seed counts that the user can choose.
const SEEDS: [u64; 5] = [1, 3, 10, 30, 100];

/// The fields of the form, followed by `action`.
pub(super) fn draw(
    form: &Form,
    subject: &Subject,
    record: &RunRecord,
    edit: &Callback<Edit>,
    action: Html,
) -> Html {
    let plan = form.plan(subject, record).ok();
    let usual_length = plan.as_ref().map_or(record.scenario.until, Plan::length);
    let length = form.length.clone().unwrap_or_else(|| values::typed(usual_length.0, Unit::Seconds));
    let seeds = form.seeds.or(plan.as_ref().map(Plan::seeds)).unwrap_or(1);
    let counts = SEEDS.iter().map(|count| (count.to_string(), count.to_string())).collect();
    let measures = Measure::ALL.iter().map(|it| (it.name().to_owned(), it.title().to_owned())).collect();
    let whole = (String::new(), say!("of the whole map").to_owned());
    let parts =
        [whole].into_iter().chain(subject.parts.iter().map(|name| (name.clone(), name.clone()))).collect();
    // A select that the user has changed ignores `selected`, so other variables need new elements.
    let names: String = subject.variables.iter().map(|variable| variable.name.as_str()).collect();
    html! {
        <div class="study-form" key={format!("{} {names}", record.scenario.title)}>
            <div class="study-group">
                { select(say!("Measure"), measures, form.measure.name(), edit.reform(Edit::Measure)) }
                if !subject.parts.is_empty() { { select(say!("Measured part"), parts, &form.part, edit.reform(Edit::Part)) } }
            </div>
            { varied(0, &form.varied[0], subject, edit) }
            { varied(1, &form.varied[1], subject, edit) }
            <label class="study-group">
                { say!("with a limit of") }
                { input(None, form.limit.clone(), say!("optional"), edit.reform(Edit::Limit)) }
            </label>
            <label class="study-group">
                { say!("length of a run") }
                { input(None, length, "", edit.reform(Edit::Length)) }
            </label>
            <div class="study-group">
                { say!("seeds per point") }
                { select(say!("seeds per point"), counts, &seeds.to_string(), edit.reform(Edit::Seeds)) }
            </div>
            <div class="study-group">{ action }</div>
        </div>
    }
}

/// The first or the second variable, with its range.
fn varied(which: usize, varied: &Varied, subject: &Subject, edit: &Callback<Edit>) -> Html {
    let (word, name, from_name, to_name) = match which {
        0 => (say!("against"), say!("Variable"), say!("Variable from"), say!("Variable to")),
        _ => (say!("and"), say!("Second variable"), say!("Second variable from"), say!("Second variable to")),
    };
    let mut options: Vec<(String, String)> = Vec::new();
    options.extend((which > 0).then(|| (String::new(), say!("nothing else").to_owned())));
    options.extend(subject.variables.iter().map(|variable| (variable.name.clone(), variable.title.clone())));
    options.push(("/".to_owned(), say!("another number…").to_owned()));
    let chosen = if varied.is_pointer() { "/" } else { varied.name.as_str() };
    let [from, to] = varied.ends(subject);
    let end = |end: usize| edit.reform(move |text: String| Edit::End(which, end, text));
    let choose = edit.reform(move |name: String| Edit::Variable(which, name));
    let point = edit.reform(move |text: String| Edit::Pointer(which, text));
    html! {
        <>
            <div class="study-group">
                { word }
                { select(name, options, chosen, choose) }
            </div>
            if varied.is_pointer() {
                <label class="study-group study-pointer">
                    { say!("at the JSON pointer") }
                    { input(None, varied.name.clone(), "", point) }
                </label>
            }
            if !varied.name.is_empty() {
                <div class="study-group">
                    { input(Some(from_name), from, "", end(0)) }
                    { "–" }
                    { input(Some(to_name), to, "", end(1)) }
                </div>
            }
        </>
    }
}

/// `options` are values with their labels.
fn select(
    name: &'static str,
    options: Vec<(String, String)>,
    chosen: &str,
    choose: Callback<String>,
) -> Html {
    let onchange = choose.reform(|event: Event| {
        event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value()).unwrap_or_default()
    });
    let options = options.into_iter().map(|(value, label)| {
        let selected = value == chosen;
        html! { <option {value} {selected}>{ label }</option> }
    });
    html! { <select class="field" aria-label={name} {onchange}>{ for options }</select> }
}

/// A text field. Without a `name`, it must be inside a label.
fn input(
    name: Option<&'static str>,
    value: String,
    placeholder: &'static str,
    typed: Callback<String>,
) -> Html {
    let oninput = typed.reform(|event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default()
    });
    html! { <input class="field number" spellcheck="false" maxlength="100" aria-label={name} {placeholder} {value} {oninput} /> }
}
