//! The settings of a service map's parts and calls, as variables: `api.instances`, `api.db.timeout`.

use netsplit_map::{Field, Input, MOST_SERVERS, Map, Part};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Unit;
use netsplit_sim::time::SimDuration;

use super::edit::Edit;
use super::variable::around;
use super::{BadStudy, Variable};

/// None without a map. A record whose map is invalid does not open.
fn parts(record: &RunRecord) -> Vec<Part> {
    record.scenario.map().and_then(Result::ok).unwrap_or_default().parts
}

/// The variables of the parts that `is_wanted` accepts by name.
pub(super) fn variables(record: &RunRecord, is_wanted: impl Fn(&str) -> bool) -> Vec<Variable> {
    let of_part = |part: &Part| Vec::from_iter(part.all_fields().iter().map(|field| variable(part, field)));
    parts(record).iter().filter(|part| is_wanted(&part.name)).flat_map(of_part).collect()
}

/// The setting at `/map/parts/2/instances`. The document may omit it, and its other numbers depend on it.
pub(super) fn at_pointer(record: &RunRecord, pointer: &str) -> Option<Variable> {
    let (position, path) = pointer.strip_prefix("/map/parts/")?.split_once('/')?;
    let part = parts(record).into_iter().nth(position.parse().ok()?)?;
    let (fields, path) = match path.strip_prefix("calls/").and_then(|rest| rest.split_once('/')) {
        Some((call, path)) => (part.fields_of(part.calls.get(call.parse::<usize>().ok()?)?), path),
        None => (part.fields(), path),
    };
    let field = fields.iter().find(|field| field.path() == path.replace('/', "."))?;
    Some(Variable { name: pointer.to_owned(), ..variable(&part, field) })
}

/// The names of the values 0, 1, … of a setting that is no number.
fn choices(field: &Field) -> Vec<&'static str> {
    match field.input() {
        Input::Text(_) => Vec::new(),
        Input::Switch(_) => vec!["false", "true"],
        Input::Choice(choices, _) => choices.into_iter().map(|(name, _)| name).collect(),
    }
}

fn variable(part: &Part, field: &Field) -> Variable {
    let (name, choices) = (format!("{}.{}", part.name, field.name()), choices(field));
    let (current, range) = match field.input() {
        Input::Text(text) if field.is_duration() => around(
            text.parse::<SimDuration>().ok().map(|time| time.0),
            (SimDuration::from_millis(10).0, SimDuration::from_secs(1).0),
        ),
        Input::Text(text) => match (field.name().as_str(), around(text.parse().ok(), (1, 10))) {
            ("instances" | "shards", (current, (from, to))) => {
                (current, (from, to.clamp(12, MOST_SERVERS as u64 / 2)))
            }
            ("replicas", (current, _)) => (current, (1, 7)),
            (_, span) => span,
        },
        Input::Switch(is_on) => (Some(is_on.into()), (0, 1)),
        Input::Choice(all, chosen) => (Some(chosen as u64), (0, all.len() as u64 - 1)),
    };
    let unit = if field.is_duration() { Unit::Seconds } else { Unit::Count };
    let edit = Edit::Setting(part.name.clone(), field.name());
    Variable::new(&name, &name, unit, edit, (current, range)).with_choices(choices)
}

pub(super) fn set(record: &mut RunRecord, name: &str, setting: &str, value: u64) -> Result<(), BadStudy> {
    let mut map: Map = record.scenario.map().transpose()?.unwrap_or_default();
    // A later change of another setting must not undo this one.
    let before = map.part_mut(name)?.all_fields();
    for part in map.parts.iter_mut().chain(&mut map.changes).filter(|part| part.name == name) {
        let is_meant = |field: &Field| field.name() == setting && before.contains(field);
        // The other variable may have turned off the group that it belongs to.
        let Some(field) = part.all_fields().into_iter().find(is_meant) else { continue };
        let text = match &choices(&field)[..] {
            [] if field.is_duration() => format!("{value}ns"),
            [] => value.to_string(),
            all => (*all
                .get(value as usize)
                .ok_or(BadStudy::OutOfRange { min: 0, max: all.len() as u64 - 1 })?)
            .to_owned(),
        };
        // Turning a group on again would reset its members.
        if field.input() != Input::Switch(value == 1) {
            part.fill(&field, &text)?;
        }
    }
    Ok(record.set_map(&map, &[])?)
}
