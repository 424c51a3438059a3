//! The numbers and choices of a scenario that a study can vary, each with a range that is worth trying.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Unit;
use netsplit_scenarios::registry::labels::label;
use netsplit_scenarios::registry::presets;
use netsplit_sim::describe::{About, Param, ParamKind, ParamValue};
use netsplit_sim::limits;
use netsplit_words::say;

use super::BadStudy;
use super::edit::{self, Edit, typical};
use super::settings;
use super::values::{one, round_up, typed};

const MILLISECOND: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MILLISECOND;
/// One request a second.
const PER_SECOND: u64 = 1_000;

/// A number of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    /// Its name on the command line.
    pub name: String,
    /// Its title in the user's language.
    pub title: String,
    /// The unit of its values.
    pub unit: Unit,
    /// Its value in the scenario, if it has one.
    pub current: Option<u64>,
    /// The default range.
    pub range: (u64, u64),
    pub(super) edit: Edit,
    /// The names of its values 0, 1, …, if it is no number.
    pub(super) choices: Vec<&'static str>,
}

/// The current value and the default range.
type Span = (Option<u64>, (u64, u64));

impl Variable {
    pub(super) fn new(name: &str, title: &str, unit: Unit, edit: Edit, (current, range): Span) -> Self {
        Self {
            name: name.to_owned(),
            title: title.to_owned(),
            unit,
            current,
            range,
            edit,
            choices: Vec::new(),
        }
    }

    /// The named variables that apply to a record, the most useful first. A protocol's choices and switches are only
    /// [found](Self::find) by name.
    pub fn all(record: &RunRecord, about: &About) -> Vec<Self> {
        let numbers = Self::general(record, about).into_iter().filter(|it| it.choices.is_empty());
        numbers.chain(settings::variables(record, |_| true)).collect()
    }

    fn general(record: &RunRecord, about: &About) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        if !about.functions.is_empty() {
            all.extend(of_servers(record));
            all.extend(of_clients(record));
        }
        all.extend(fault_length(record));
        all.extend(of_network(record));
        for mut param in about.params.iter().filter_map(|param| of_param(param, record)) {
            if all.iter().any(|other| other.name == param.name) {
                param.name = format!("params.{}", param.name);
            }
            all.push(param);
        }
        if presets::has_election_timeout(about.name) {
            all.extend(election_timeout(&all));
        }
        if presets::is_shorthand(about.name) {
            all.extend(of_choice(presets::PARAMETER, presets::names(about.name).into(), record));
        }
        all
    }

    /// The variable with this name, or at this JSON pointer into the record's document.
    pub fn find(name: &str, record: &RunRecord, about: &About) -> Result<Self, BadStudy> {
        if let Some(setting) = settings::at_pointer(record, name) {
            return Ok(setting);
        }
        if name.starts_with('/') {
            let current = edit::number_at(record, name)?;
            let span = around(current, (0, 10));
            return Ok(Self::new(name, name, Unit::Count, Edit::Pointer(name.to_owned()), span));
        }
        let lower = name.to_lowercase();
        let of_part =
            settings::variables(record, |part| lower.starts_with(&format!("{}.", part.to_lowercase())));
        let all = [of_part, Self::general(record, about)].concat();
        let alike = || all.iter().find(|variable| variable.name.to_lowercase() == lower);
        all.iter().find(|variable| variable.name == name).or_else(alike).cloned().ok_or_else(|| {
            let mut examples = settings::variables(record, |_| true);
            examples.retain(|it| it.name.ends_with(".instances") && !all.contains(it));
            let known = Vec::from_iter(all.iter().chain(&examples).map(Self::with_value)).join(", ");
            BadStudy::UnknownVariable { name: name.chars().take(60).collect(), known }
        })
    }

    fn with_value(&self) -> String {
        match self.current {
            Some(value) if let Some(choice) = self.choices.get(value as usize) => {
                format!("{} ({choice})", self.name)
            }
            Some(value) => format!("{} ({})", self.name, typed(value, self.unit)),
            None => self.name.clone(),
        }
    }

    /// A list of values, with numbers for the names of choices and of servers.
    pub(super) fn numbered(&self, values: &str) -> Result<String, BadStudy> {
        let number = |value: &str| match self.choices.iter().position(|name| *name == value.trim()) {
            Some(at) => Ok(at.to_string()),
            None if self.name == presets::FIRST_LEADER
                && let Some(number) = presets::server_number(value.trim()) =>
            {
                Ok(number.to_string())
            }
            None if self.choices.is_empty() || !value.contains(char::is_alphabetic) => Ok(value.to_owned()),
            None => Err(BadStudy::UnknownChoice {
                text: value.chars().take(60).collect(),
                known: self.choices.join(", "),
            }),
        };
        Ok(values.split(',').map(number).collect::<Result<Vec<_>, _>>()?.join(","))
    }

    /// The name of a value of a protocol's choice or switch. Those of a map have been released as numbers.
    pub fn name_of(&self, value: f64) -> Option<&'static str> {
        self.choices.get(value as usize).copied().filter(|_| !matches!(self.edit, Edit::Setting(..)))
    }

    /// Gives it one value, as that is typed.
    pub fn set(self, record: &mut RunRecord, text: &str) -> Result<(), BadStudy> {
        let variable = self.written_as(text);
        variable.edit.apply(record, one(&variable.numbered(text)?, variable.unit)?)
    }

    /// Its values are numbered, so its title gets a legend.
    pub(super) fn with_choices(self, choices: Vec<&'static str>) -> Self {
        let legend =
            Vec::from_iter(choices.iter().enumerate().map(|(number, name)| format!("{number} {name}")));
        let title =
            if legend.is_empty() { self.title } else { format!("{} ({})", self.title, legend.join(", ")) };
        Self { title, choices, ..self }
    }

    /// Documents have no units, so the number at a pointer is a time if its values are written as times.
    pub(super) fn written_as(mut self, values: &str) -> Self {
        if matches!(self.edit, Edit::Pointer(_)) && values.contains(['s', 'm', 'h']) {
            self.unit = Unit::Seconds;
        }
        self
    }
}

/// From a fifth of the current value to four times as much.
pub(super) fn around(current: Option<u64>, otherwise: (u64, u64)) -> Span {
    let range = |value: u64| ((value / 5).max(1), value.saturating_mul(4));
    (current, current.filter(|value| *value > 0).map_or(otherwise, range))
}

fn of_servers(record: &RunRecord) -> Vec<Variable> {
    let time = record.request_time().map(|time| typical(&time));
    let times = around(time, (MILLISECOND / 2, 5 * MILLISECOND));
    let mut all = vec![Variable::new("rate", say!("rate"), Unit::PerSecond, Edit::Rate, rates(record, time))];
    // The parts of a map have their own times.
    if !record.scenario.has_map() {
        all.push(Variable::new(
            "request-time",
            say!("time per request"),
            Unit::Seconds,
            Edit::RequestTime,
            times,
        ));
    }
    if let Some(capacity) = edit::capacity(record) {
        let (workers, queue) = (u64::from(capacity.workers), u64::from(capacity.queue));
        let workers = (Some(workers), (1, (4 * workers).clamp(8, limits::WORKERS)));
        let queue = (Some(queue), ((queue / 10).max(1), (2 * queue).clamp(10, limits::QUEUE)));
        all.push(Variable::new("workers", say!("workers per server"), Unit::Count, Edit::Workers, workers));
        all.push(Variable::new("queue", say!("queue limit"), Unit::Count, Edit::Queue, queue));
    }
    all
}

/// Round rates up to beyond the current one, and beyond the capacity of one server.
fn rates(record: &RunRecord, request_time: Option<u64>) -> Span {
    /// Runs at higher rates take too long for a default.
    const QUICK: u64 = 5_000 * PER_SECOND;
    let rate = (record.rate() * PER_SECOND as f64).round() as u64;
    let workers = edit::capacity(record).map_or(1, |capacity| u64::from(capacity.workers));
    let top = match request_time.and_then(|time| (workers * SECOND * PER_SECOND).checked_div(time)) {
        Some(capacity) => (capacity * 6 / 5).min(QUICK).max(rate * 6 / 5),
        None if rate > 0 => 2 * rate,
        None => 500 * PER_SECOND,
    };
    let top = top.clamp(12, limits::RATE * PER_SECOND);
    let step = round_up(top.div_ceil(12));
    ((rate > 0).then_some(rate), (step, top.div_ceil(step) * step))
}

fn of_clients(record: &RunRecord) -> Vec<Variable> {
    let policies = record.scenario.topology().clients().map(|client| record.retry_policy(client));
    let policy = policies.max_by_key(|policy| policy.retries);
    let timeout = policy.and_then(|policy| policy.timeout).map(|timeout| timeout.0);
    let retries = policy.map_or(0, |policy| u64::from(policy.retries));
    let timeouts = around(timeout, (200 * MILLISECOND, 2 * SECOND));
    let mut all = vec![
        Variable::new("timeout", say!("timeout per attempt"), Unit::Seconds, Edit::Timeout, timeouts),
        Variable::new(
            "retries",
            say!("number of retries"),
            Unit::Count,
            Edit::Retries,
            (Some(retries), (0, retries.max(5))),
        ),
    ];
    if retries > 0 {
        let backoff = around(policy.map(|policy| policy.backoff.0), (0, 2 * SECOND));
        let budget = record.scenario.extension.load.iter().find_map(|users| users.retry_budget_ppm);
        let budget = (budget.map(u64::from), (0, limits::PPM));
        all.push(Variable::new("backoff", say!("backoff"), Unit::Seconds, Edit::Backoff, backoff));
        all.push(Variable::new("retry-budget", say!("retry budget"), Unit::Share, Edit::RetryBudget, budget));
    }
    all
}

fn fault_length(record: &RunRecord) -> Option<Variable> {
    let until = record.scenario.until;
    let (current, room) = match record.scenario.extension.faults.first() {
        Some(rule) => (rule.lasts, rule.every.unwrap_or(until.since(rule.at))),
        None => {
            let (start, ends) = edit::last_fault(record)?;
            (Some(record.script[*ends.first()?].at.since(start)), until.since(start))
        }
    };
    let current = current.map(|length| length.0);
    // Half of the room is left for the recovery.
    let longest = (2 * current.unwrap_or(5 * SECOND)).min(room.0 / 2).max(current.unwrap_or(0));
    let longest = (longest / MILLISECOND).max(10) * MILLISECOND;
    let span = (current, (round_up(longest / 10), longest));
    Some(Variable::new("fault-length", say!("fault length"), Unit::Seconds, Edit::FaultLength, span))
}

fn of_network(record: &RunRecord) -> Vec<Variable> {
    let nodes = u64::from(record.scenario.nodes);
    let nodes = (Some(nodes), (nodes.min(3), (nodes + 4).min(netsplit_scenarios::document::limits::NODES)));
    let (delay, loss) = edit::links(record);
    let otherwise = (MILLISECOND, 50 * MILLISECOND);
    // Regions replace the delays of all links.
    let distance = match record.regions() {
        Some(regions) => {
            let longest = around(Some(edit::longest_round_trip(regions)), otherwise);
            Variable::new("round-trip", say!("longest round trip"), Unit::Seconds, Edit::RoundTrip, longest)
        }
        None => {
            let delay = around(Some(typical(&delay)), otherwise);
            Variable::new("delay", say!("message delay"), Unit::Seconds, Edit::Delay, delay)
        }
    };
    let loss = (Some(u64::from(loss)), (0, (2 * u64::from(loss)).clamp(limits::PPM / 5, limits::PPM)));
    let nodes = Variable::new("nodes", say!("number of servers"), Unit::Count, Edit::Nodes, nodes);
    let loss = Variable::new("loss", say!("message loss"), Unit::Share, Edit::Loss, loss);
    // A map's parts fix the number of servers.
    if record.scenario.has_map() { vec![distance, loss] } else { vec![nodes, distance, loss] }
}

fn of_param(param: &Param, record: &RunRecord) -> Option<Variable> {
    let (unit, min, max, default) = match param.kind {
        ParamKind::Duration { min, max, default } => (Unit::Seconds, min, max, default),
        ParamKind::Count { min, max, default } => (Unit::Count, min, max, default),
        ParamKind::Switch { .. } => return of_choice(param.name, vec!["false", "true"], record),
        ParamKind::Choice { options } => {
            return of_choice(param.name, options.iter().map(|(name, _)| *name).collect(), record);
        }
    };
    let current = match record.scenario.params.get(param.name) {
        Some(ParamValue::Number(value)) => *value,
        _ => default,
    };
    let (current, (from, to)) = around(Some(current), (0, if unit == Unit::Seconds { SECOND } else { 10 }));
    let (name, range) = (param.name, (from.max(min), to.min(max)));
    Some(Variable::new(name, label(name), unit, Edit::Param(name), (current, range)))
}

/// `None` for a script, which is a choice without options.
fn of_choice(name: &'static str, choices: Vec<&'static str>, record: &RunRecord) -> Option<Variable> {
    let current =
        choices.iter().position(|choice| record.scenario.params.get(name) == Some(&presets::parse(choice)));
    let span = (current.map(|at| at as u64), (0, (choices.len() as u64).checked_sub(1)?));
    let edit = if name == presets::PARAMETER { Edit::Preset } else { Edit::Choice(name, choices.clone()) };
    let mut variable = Variable::new(name, label(name), Unit::Count, edit, span).with_choices(choices);
    if variable.edit == Edit::Preset {
        // It can be named, but is outside the default range, whose rows are released.
        variable.choices.extend(presets::current(&record.scenario.protocol));
    }
    Some(variable)
}

/// Both bounds as one number, with the value and the range of the lower one.
fn election_timeout(params: &[Variable]) -> Option<Variable> {
    let (name, [(lower, _), _]) = (presets::ELECTION_TIMEOUT, presets::election_timeouts(0));
    let lower = params.iter().find(|param| param.name == lower)?;
    Some(Variable::new(
        name,
        say!("Election timeout"),
        lower.unit,
        Edit::Param(name),
        (lower.current, lower.range),
    ))
}
