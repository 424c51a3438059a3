//! Finds the buttons of a figure whose request a setting keeps from ever succeeding.
//!
//! A request may well fail, since that is what many figures show. So it counts only if it fails while no fault lasts,
//! whatever else the reader presses, and if another value of a setting lets it succeed.

use anyhow::Result;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::offers::Button;
use netsplit_scenarios::sequence::{Draft, system_of};
use netsplit_sim::describe::{ParamKind, ParamValue};
use netsplit_sim::history::Outcome;
use netsplit_sim::run::{Run, Status};

/// A button that cannot succeed.
pub(crate) struct Futile {
    /// The line of its offer.
    pub(crate) line: usize,
    /// Why, with the remedy.
    pub(crate) reason: String,
}

/// A setting that is chosen from a list.
struct Choice {
    name: &'static str,
    value: &'static str,
    others: Vec<&'static str>,
    /// Whether the system has that value unless a line sets another.
    is_usual: bool,
}

/// Tries each request with each value of each switch.
pub(crate) fn find(draft: &Draft) -> Result<Vec<Futile>> {
    let switches = draft.offers().switches.iter();
    let switched =
        switches.flat_map(|switch| switch.values.iter().map(move |value| draft.with_switch(switch, value)));
    let mut found: Vec<Futile> = Vec::new();
    for text in [draft.text().to_owned()].into_iter().chain(switched) {
        let variant = Draft::new(&text)?;
        let choices = choices(&variant)?;
        if choices.iter().all(|choice| choice.is_usual) {
            continue;
        }
        let states = healthy_states(&variant)?;
        // An author who names the servers that take part may mean a request to fail.
        let requests =
            draft.offers().buttons.iter().enumerate().filter(|(_, it)| it.is_request && !it.has_audience);
        for (place, Button { number, .. }) in requests {
            for (state, occasion) in &states {
                if found.iter().all(|known| known.line != *number)
                    && let Some(reason) = blame(state, place, &choices, occasion)?
                {
                    found.push(Futile { line: *number, reason });
                }
            }
        }
    }
    Ok(found)
}

fn choices(draft: &Draft) -> Result<Vec<Choice>> {
    let Some(system) = system_of(draft.text()) else { return Ok(Vec::new()) };
    let bare = Draft::new(&format!("{system} 3\nthe reader plays"))?;
    let [own, usual] = [draft, &bare].map(|draft| &draft.played().record.scenario.params);
    let mut choices = Vec::new();
    for param in open_read(&draft.played().record)?.about().params {
        let mut values = match param.kind {
            ParamKind::Switch { .. } => vec!["true", "false"],
            ParamKind::Choice { options } => Vec::from_iter(options.iter().map(|(option, _)| *option)),
            ParamKind::Duration { .. } | ParamKind::Count { .. } => continue,
        };
        let default = param.kind.default();
        let [own, usual] = [own, usual].map(|params| params.get(param.name).unwrap_or(&default));
        let is_own = |value: &&str| match own {
            ParamValue::Switch(is_on) => value.parse() == Ok(*is_on),
            ParamValue::Name(name) => name == value,
            ParamValue::Number(_) => false,
        };
        if let Some(value) = values.iter().position(is_own).map(|place| values.remove(place)) {
            choices.push(Choice { name: param.name, value, others: values, is_usual: own == usual });
        }
    }
    Ok(choices)
}

/// The figure with the faults of its scene repaired, and after each fault that a reader can cause and repair. Each has
/// the words that say when it occurs.
fn healthy_states(draft: &Draft) -> Result<Vec<(Draft, String)>> {
    let mut states = vec![(repaired(draft.text())?, String::new())];
    let stops = draft.offers().buttons.iter().filter(|button| button.stops.is_some());
    for line in stops.map(|button| draft.press(button, Status::Up).line) {
        let state = repaired(&states[0].0.with_tap(&line))?;
        states.push((state, format!(" after “{line}”")));
    }
    Ok(states)
}

fn repaired(text: &str) -> Result<Draft> {
    let mut draft = Draft::new(text)?;
    let run = finished(&draft)?;
    let heal = (!run.walls().is_empty()).then(|| "heal".to_owned());
    let returns =
        Vec::from_iter(run.topology().servers().filter_map(|id| draft.return_of(id, run.status(id))));
    for line in heal.into_iter().chain(returns) {
        draft = Draft::new(&draft.with_tap(&line))?;
    }
    Ok(draft)
}

/// Names the setting that keeps the button at this place from succeeding, if one does.
fn blame(state: &Draft, place: usize, choices: &[Choice], occasion: &str) -> Result<Option<String>> {
    let button = &state.offers().buttons[place];
    if succeeds(state, button)? {
        return Ok(None);
    }
    for other in state.offers().buttons.iter().filter(|other| other.stops.is_none()) {
        if succeeds(&pressed(state, other)?, button)? {
            return Ok(None);
        }
    }
    let mut cures = Vec::new();
    for choice in choices {
        for other in &choice.others {
            if succeeds(&Draft::new(&state.with_setting(choice.name, other))?, button)? {
                cures.push((choice, format!("`set {}={other}`", choice.name)));
                break;
            }
        }
    }
    let Some((Choice { name, value, .. }, _)) = cures.iter().find(|(choice, _)| !choice.is_usual) else {
        return Ok(None);
    };
    let cures = Vec::from_iter(cures.iter().map(|(_, line)| line.as_str())).join(" or ");
    Ok(Some(format!(
        "With `{name}={value}`, “{}” can never succeed{occasion}, even if all servers are up and no wall stands. \
         It succeeds with {cures}.",
        state.label_of(button)
    )))
}

fn succeeds(draft: &Draft, button: &Button) -> Result<bool> {
    if draft.mistake().is_some() || draft.obstacle().is_some() {
        return Ok(false);
    }
    let earlier = finished(draft)?.history().len();
    let run = finished(&pressed(draft, button)?)?;
    let outcomes = run.history().iter().skip(earlier).filter_map(|row| row.returned.as_ref());
    Ok(outcomes.into_iter().any(|(_, outcome)| matches!(outcome, Outcome::Ok(_) | Outcome::Many(_))))
}

fn pressed(draft: &Draft, button: &Button) -> Result<Draft> {
    Ok(Draft::new(&draft.with_tap(&draft.press(button, Status::Up).line))?)
}

fn finished(draft: &Draft) -> Result<Box<dyn Run>> {
    let mut run = open_read(&draft.played().record)?;
    run.seek(run.until())?;
    Ok(run)
}
