//! How the value of a variable is read from a record and written to it.

use netsplit_scenarios::document::limits::NODES;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::faults::whole_faults::whole_faults;
use netsplit_scenarios::measure::Unit;
use netsplit_scenarios::registry::presets;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::Capacity;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::extension::Rate;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::limits::{DURATION, PPM, QUEUE, RETRIES, WORKERS};
use netsplit_sim::network::LinkChange;
use netsplit_sim::time::{SimDuration, SimTime};
use serde_json::Value;

use super::BadStudy;
use super::values::in_unit;

/// A change to a record. Two changes are made in this order: a pointer refers to the unchanged document, a rate may
/// add the clients that a timeout is for, and a request time may add the capacity that has the workers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Edit {
    Pointer(String),
    /// A part of a map, and the name of one of its fields.
    Setting(String, String),
    /// It comes before the parameters that it sets.
    Preset,
    Param(&'static str),
    /// A choice or a switch, with the names of its values.
    Choice(&'static str, Vec<&'static str>),
    Nodes,
    Rate,
    RequestTime,
    Workers,
    Queue,
    Timeout,
    Retries,
    Backoff,
    RetryBudget,
    FaultLength,
    Delay,
    RoundTrip,
    Loss,
}

impl Edit {
    /// Sets the value. The record is validated when it is opened.
    pub(super) fn apply(&self, record: &mut RunRecord, value: u64) -> Result<(), BadStudy> {
        let within = |min: u64, max: u64| {
            if (min..=max).contains(&value) {
                Ok(value as u32)
            } else {
                Err(BadStudy::OutOfRange { min, max })
            }
        };
        match self {
            Self::Pointer(pointer) => set_number_at(record, pointer, value)?,
            Self::Setting(part, setting) => super::settings::set(record, part, setting, value)?,
            Self::Param(name) => presets::set(&mut record.scenario, name, ParamValue::Number(value)),
            Self::Choice(name, values) => {
                let chosen = values[within(0, values.len() as u64 - 1)? as usize];
                presets::set(&mut record.scenario, name, presets::parse(chosen));
            }
            Self::Preset => {
                Self::Choice(presets::PARAMETER, presets::all_names(&record.scenario.protocol).into())
                    .apply(record, value)?;
            }
            Self::Nodes => record.set_servers(within(1, NODES)? as u16),
            Self::Rate => record.set_rate(Rate::new(in_unit(value, Unit::PerSecond))?),
            Self::RequestTime => {
                let time = record.request_time().unwrap_or(Delay::Constant(SimDuration::ZERO));
                record.set_request_time(scaled_to(&time, value));
            }
            Self::Workers => {
                let workers = within(1, WORKERS)?;
                change_capacities(record, |capacity| capacity.workers = workers);
            }
            Self::Queue => {
                let queue = within(0, QUEUE)?;
                change_capacities(record, |capacity| capacity.queue = queue);
            }
            Self::Timeout => change_policies(record, |policy| policy.timeout = Some(SimDuration(value)))?,
            Self::Retries => {
                let retries = within(0, RETRIES)?;
                change_policies(record, |policy| policy.retries = retries)?;
            }
            Self::Backoff => change_policies(record, |policy| policy.backoff = SimDuration(value))?,
            Self::RetryBudget => set_retry_budget(record, within(0, PPM)?)?,
            Self::FaultLength => set_fault_length(record, SimDuration(value))?,
            Self::Delay => set_delay(record, value),
            Self::RoundTrip => set_round_trip(record, value),
            Self::Loss => set_loss(record, within(0, PPM)?),
        }
        Ok(())
    }
}

/// The document of a record, if it has a place for a number at this pointer.
fn document_with(record: &RunRecord, pointer: &str) -> Result<Value, BadStudy> {
    let has_it =
        |document: &Value| document.pointer(pointer).is_some_and(|it| it.is_number() || it.is_null());
    let document = serde_json::from_str::<Value>(&record.to_json()).ok().filter(has_it);
    document.ok_or_else(|| BadStudy::NoNumber { pointer: pointer.chars().take(60).collect() })
}

pub(super) fn number_at(record: &RunRecord, pointer: &str) -> Result<Option<u64>, BadStudy> {
    Ok(document_with(record, pointer)?.pointer(pointer).and_then(Value::as_u64))
}

fn set_number_at(record: &mut RunRecord, pointer: &str, value: u64) -> Result<(), BadStudy> {
    let mut document = document_with(record, pointer)?;
    if let Some(number) = document.pointer_mut(pointer) {
        *number = value.into();
    }
    *record = RunRecord::from_json(&document.to_string())?;
    Ok(())
}

/// The capacity of all servers, or else of the first that has one.
pub(super) fn capacity(record: &RunRecord) -> Option<&Capacity> {
    record
        .capacity(None)
        .or_else(|| record.scenario.topology().servers().find_map(|id| record.capacity(Some(id))))
}

fn change_capacities(record: &mut RunRecord, change: impl Fn(&mut Capacity)) {
    for entry in record.script.iter_mut().filter(|entry| entry.initial_condition().is_some()) {
        if let Intervention::Set(condition) = &mut entry.what
            && let Condition::Capacity(capacity) = &mut **condition
        {
            change(capacity);
        }
    }
}

fn change_policies(record: &mut RunRecord, change: impl Fn(&mut RetryPolicy)) -> Result<(), BadStudy> {
    if record.scenario.clients.is_empty() {
        return Err(BadStudy::NoLoad);
    }
    for client in record.scenario.topology().clients() {
        let mut policy = record.retry_policy(client);
        change(&mut policy);
        record.set_condition(Condition::Retries(policy));
    }
    Ok(())
}

fn set_retry_budget(record: &mut RunRecord, ppm: u32) -> Result<(), BadStudy> {
    if record.scenario.extension.load.is_empty() {
        return Err(BadStudy::NoLoad);
    }
    record.change_extension(|extension| {
        extension.load.iter_mut().for_each(|users| users.retry_budget_ppm = Some(ppm));
    });
    Ok(())
}

/// The start of the last scheduled fault that ends, and the positions of the entries that end it, ascending. Faults
/// that start together, such as the crashes of a region, count as one.
pub(super) fn last_fault(record: &RunRecord) -> Option<(SimTime, Vec<usize>)> {
    let start_and_end = |fault: Vec<usize>| {
        let end = *fault.last()?;
        let (first, last) = (&record.script[*fault.first()?], &record.script[end]);
        (!first.muted && !last.muted && last.what.undoes(&first.what)).then_some((first.at, end))
    };
    let mut faults = Vec::from_iter(whole_faults(&record.script).into_iter().filter_map(start_and_end));
    faults.sort_unstable();
    let (start, _) = *faults.last()?;
    Some((start, faults.into_iter().filter(|(at, _)| *at == start).map(|(_, end)| end).collect()))
}

fn set_fault_length(record: &mut RunRecord, length: SimDuration) -> Result<(), BadStudy> {
    let until = record.scenario.until;
    // A fault that outlasts the run would look like a system that never recovers.
    let fits = |start: SimTime| (1..=DURATION).contains(&length.0) && start + length < until;
    if let Some(start) = record.scenario.extension.faults.iter().map(|rule| rule.at).min() {
        if !fits(start) {
            return Err(BadStudy::FaultLength);
        }
        record.change_extension(|extension| {
            extension.faults.iter_mut().for_each(|rule| rule.lasts = Some(length));
        });
        return Ok(());
    }
    let (start, ends) = last_fault(record).filter(|(start, _)| fits(*start)).ok_or(BadStudy::FaultLength)?;
    let mut moved = Vec::new();
    for position in ends.into_iter().rev() {
        moved.push(record.script.remove(position));
    }
    for end in moved.into_iter().rev() {
        record.insert(Entry { at: start + length, rank: 0, ..end });
    }
    Ok(())
}

/// The changes to all links at the start of the run, which override the scenario's own values.
fn initial_link_changes(record: &mut RunRecord) -> impl Iterator<Item = &mut LinkChange> {
    let initial = record.script.iter_mut().filter(|entry| entry.at == SimTime::ZERO && !entry.muted);
    initial.filter_map(|entry| match &mut entry.what {
        Intervention::ChangeLinks(change) if change.group.is_none() => Some(&mut **change),
        _ => None,
    })
}

/// The delay and the loss of the links at the start of the run.
pub(super) fn links(record: &RunRecord) -> (Delay, u32) {
    let link = &record.scenario.network.link;
    let (mut delay, mut loss, mut copy) = (link.delay.clone(), link.loss_ppm, record.clone());
    for change in initial_link_changes(&mut copy) {
        delay = change.delay.take().unwrap_or(delay);
        loss = change.loss_ppm.unwrap_or(loss);
    }
    (delay, loss)
}

fn set_delay(record: &mut RunRecord, nanos: u64) {
    let delay = scaled_to(&links(record).0, nanos);
    initial_link_changes(record)
        .filter_map(|change| change.delay.as_mut())
        .for_each(|own| own.clone_from(&delay));
    record.scenario.network.link.delay = delay;
}

fn set_loss(record: &mut RunRecord, ppm: u32) {
    initial_link_changes(record).filter_map(|change| change.loss_ppm.as_mut()).for_each(|own| *own = ppm);
    record.scenario.network.link.loss_ppm = ppm;
}

pub(super) fn longest_round_trip(regions: &Regions) -> u64 {
    regions.0.iter().flat_map(|region| &region.round_trips).map(|time| time.0).max().unwrap_or(0)
}

/// Moves the regions apart in proportion. The round trip within each stays, unless there is only one region.
fn set_round_trip(record: &mut RunRecord, nanos: u64) {
    let Some(mut regions) = record.regions().cloned() else { return };
    let (longest, is_alone) = (longest_round_trip(&regions), regions.0.len() == 1);
    for (earlier, region) in regions.0.iter_mut().enumerate() {
        for time in region.round_trips.iter_mut().take(if is_alone { 1 } else { earlier }) {
            *time = in_proportion(*time, nanos, longest);
        }
    }
    record.set_condition(Condition::Regions(regions));
}

/// The number that people mean by a delay, in nanoseconds: the mean of an exponential one, otherwise the median.
pub(super) fn typical(delay: &Delay) -> u64 {
    match delay {
        Delay::ShiftedExponential { min, mean } => (*min + *mean).0,
        _ => delay.median().0,
    }
}

/// A delay of the same shape whose [`typical`] value is `nanos`.
fn scaled_to(delay: &Delay, nanos: u64) -> Delay {
    match typical(delay) {
        before if before > 0 && nanos > 0 => scaled(delay, &|time| in_proportion(time, nanos, before)),
        _ => Delay::Constant(SimDuration(nanos)),
    }
}

fn in_proportion(time: SimDuration, now: u64, before: u64) -> SimDuration {
    let nanos = (u128::from(time.0) * u128::from(now)).checked_div(u128::from(before));
    SimDuration(nanos.map_or(now, |nanos| u64::try_from(nanos).unwrap_or(u64::MAX)))
}

fn scaled(delay: &Delay, by: &dyn Fn(SimDuration) -> SimDuration) -> Delay {
    let mut delay = delay.clone();
    match &mut delay {
        Delay::Constant(time) | Delay::LogNormal { median: time, .. } | Delay::Pareto { scale: time, .. } => {
            *time = by(*time);
        }
        Delay::Uniform { min, max: other } | Delay::ShiftedExponential { min, mean: other } => {
            (*min, *other) = (by(*min), by(*other));
        }
        Delay::Mixture(parts) => parts.iter_mut().for_each(|(_, part)| *part = scaled(part, by)),
        Delay::Empirical(points) => points.iter_mut().for_each(|(_, time)| *time = by(*time)),
    }
    delay
}
