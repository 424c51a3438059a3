//! Random faults: a few options and a seed, expanded into fault schedule entries, so that they can be edited,
//! muted, deleted and shared like any others.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::Entry;
use netsplit_scenarios::faults::crash_while_sending::at_random_broadcasts;
use netsplit_scenarios::faults::profile::{FaultKind, FaultProfile, Ground, expand};
use netsplit_sim::intervention::BadIntervention;
use netsplit_sim::time::SimDuration;
use netsplit_view::format;
use netsplit_words::{say, told, word};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::{Callback, Html, SubmitEvent, html};

use crate::browser;
use crate::state::decimal;
use crate::state::msg::Msg;
use crate::state::session::{ScriptEdit, Session};
use crate::state::stage_contract::AppHandle;

/// Number of faults of each kind.
const AMOUNTS: [(&str, u16); 3] =
    [(word!("one of each"), 1), (word!("three of each"), 3), (word!("eight of each"), 8)];
/// The time spans in which faults start, in seconds after the cursor.
const SPANS: [u64; 3] = [5, 15, 60];
/// A fault lasts at most the whole span divided by this.
const PART: u64 = 4;

/// The values entered in the form.
struct FormValues {
    seed: u64,
    kinds: BTreeSet<FaultKind>,
    crashes_while_sending: bool,
    of_each: u16,
    seconds: u64,
}

/// Renders the form, initially collapsed.
pub(crate) fn random_faults(app: &AppHandle) -> Html {
    let sent = app.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let Some(wanted) = form.as_ref().and_then(read) else {
            return sent.send(Msg::Warn(
                say!("A seed must be an integer from 0 to 18446744073709551615.").to_owned(),
            ));
        };
        let entries = sent.read(|model| entries(model.session(), &wanted));
        sent.send(outcome(entries, &wanted));
    });
    html! {
        <details class="random">
            <summary>{ say!("Random faults…") }</summary>
            <form {onsubmit}>
                <p class="soft">{ say!("The faults start after the cursor. Each becomes a line of this fault \
                                        schedule, and all of them are over by the end.") }</p>
                <div class="kinds">
                    <label class="check">
                        <input type="checkbox" name="sending" checked=true />
                        { say!("crashes while sending") }
                    </label>
                    { for FaultKind::ALL.iter().enumerate().map(|(index, kind)| tick(index, *kind)) }
                </div>
                <select class="field" name="amount" aria-label={say!("How many")}>
                    { for AMOUNTS.iter().map(|(name, _)| html! { <option selected={*name == AMOUNTS[0].0}>{ told(name) }</option> }) }
                </select>
                <select class="field" name="span" aria-label={say!("For how long")}>
                    { for SPANS.iter().map(|seconds| html! {
                        <option selected={*seconds == SPANS[0]}>{ say!("within {seconds} s", seconds) }</option>
                    }) }
                </select>
                <input class="field number" name="seed" inputmode="numeric" aria-label={say!("Seed for the faults; empty for any")} placeholder={say!("any seed")} />
                <button type="submit" class="button framed">{ say!("Add them") }</button>
            </form>
        </details>
    }
}

/// The message that adds the entries, or says why there are none.
fn outcome(entries: Result<Vec<Entry>, BadIntervention>, wanted: &FormValues) -> Msg {
    match entries {
        Ok(entries) if !entries.is_empty() => Msg::Edit(ScriptEdit::Add(entries)),
        Ok(_) if wanted.crashes_while_sending => {
            Msg::Warn(say!("No fault was added: no server broadcasts in that time.").to_owned())
        }
        Ok(_) => Msg::Announce(say!("No fault was added: tick at least one kind.").to_owned()),
        Err(error) => Msg::Warn(say!(
            "{error}. The fault schedule is unchanged.",
            error = format::capital(&error.to_string())
        )),
    }
}

fn tick(index: usize, kind: FaultKind) -> Html {
    let usual = matches!(kind, FaultKind::Crash | FaultKind::Cut);
    html! {
        <label class="check">
            <input type="checkbox" value={index.to_string()} checked={usual} />
            { told(kind.title()) }
        </label>
    }
}

/// Reads the form; `None` if its seed is not a number.
fn read(form: &Element) -> Option<FormValues> {
    let index = |name: &str| {
        let list = form.query_selector(&["select[name=", name, "]"].concat()).ok().flatten()?;
        usize::try_from(list.dyn_into::<HtmlSelectElement>().ok()?.selected_index()).ok()
    };
    let seed = form.query_selector("input[name=seed]").ok().flatten()?.dyn_into::<HtmlInputElement>().ok()?;
    let seed = match seed.value().trim() {
        "" => browser::fresh_seed(),
        typed => decimal::parse(typed, 0)?,
    };
    let mut kinds = BTreeSet::new();
    let ticks = form.query_selector_all("input:checked").ok()?;
    for tick in (0..ticks.length()).filter_map(|at| ticks.item(at)?.dyn_into::<HtmlInputElement>().ok()) {
        kinds.extend(tick.value().parse::<usize>().ok().and_then(|kind| FaultKind::ALL.get(kind)));
    }
    let of_each = AMOUNTS.get(index("amount")?)?.1;
    let crashes_while_sending = form.query_selector("input[name=sending]:checked").ok()?.is_some();
    Some(FormValues { seed, kinds, crashes_while_sending, of_each, seconds: *SPANS.get(index("span")?)? })
}

fn entries(session: &Session, wanted: &FormValues) -> Result<Vec<Entry>, BadIntervention> {
    let from = session.run().now();
    let span = SimDuration::from_secs(wanted.seconds);
    let profile = FaultProfile {
        seed: wanted.seed,
        kinds: wanted.kinds.clone(),
        of_each: wanted.of_each,
        from,
        to: (from + span).min(session.run().until()),
        longest: SimDuration(span.0 / PART),
        heals: true,
    };
    let mut entries = expand(&profile, &Ground::of(session.record()));
    if wanted.crashes_while_sending {
        let crashes = at_random_broadcasts(session.run(), &entries, &profile)?;
        entries.extend(crashes);
    }
    Ok(entries)
}
