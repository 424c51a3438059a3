//! A client's workload: which requests it sends, and how often.

use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::load_setup;
use netsplit_sim::extension::Users;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::latency::Delay;
use netsplit_sim::limits;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{KeyChoice, Mix, Workload};
use netsplit_view::format;
use netsplit_words::{say, word};
use yew::prelude::{Html, html};

use super::clients::client;
use super::load::{self, SHAPES, Shape};
use crate::widgets::button::{ButtonStyle, button, icon_button};
use crate::widgets::form::{
    Form, MOMENT, PERCENT, SOME_MILLIS, Setter, Unit, all_told, delay, group, remark, typical,
};
use crate::widgets::icon::Icon;

/// The arrival pattern of requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pattern {
    Closed,
    Even,
    Random,
    Bursts,
    Fixed,
    Pairs,
}

const PATTERNS: [(Pattern, &str); 6] = [
    (Pattern::Closed, word!("closed loop")),
    (Pattern::Even, word!("open, even")),
    (Pattern::Random, word!("open, random")),
    (Pattern::Bursts, word!("bursts")),
    (Pattern::Fixed, word!("fixed times")),
    (Pattern::Pairs, word!("write, then read")),
];

/// The default for the fields if a workload does not specify a value.
const PAUSE: u64 = 250_000_000;
const BURST: u64 = 5;
/// Maximum number of fixed-time operations to list.
const LISTED: usize = 100;

/// The timing of a workload's requests, as the form represents it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Pace {
    pattern: Pattern,
    /// The time between two requests or two bursts.
    pause: u64,
    /// The mean number of requests in a burst.
    burst: u64,
}

impl Pace {
    fn of(workload: &Workload) -> Self {
        let pace = |pattern, pause| Self { pattern, pause, burst: BURST };
        match workload {
            Workload::Script(_) => pace(Pattern::Fixed, PAUSE),
            Workload::Pairs { gap, .. } => pace(Pattern::Pairs, gap.0),
            Workload::Closed { think, .. } => pace(Pattern::Closed, typical(think)),
            Workload::Open { gap: Delay::Constant(gap), .. } => pace(Pattern::Even, gap.0),
            Workload::Open { gap: Delay::Mixture(parts), .. } if parts.len() == 2 => {
                let (share, pause) = &parts[1];
                Self {
                    burst: limits::PPM / u64::from(*share).max(1),
                    ..pace(Pattern::Bursts, typical(pause))
                }
            }
            Workload::Open { gap, .. } => pace(Pattern::Random, typical(gap)),
        }
    }

    /// The workload at this pace. It keeps the operation mix of `before`, or else uses `usual`.
    fn workload(self, before: &Workload, usual: Mix) -> Workload {
        let (start, mix, count) = match before {
            Workload::Open { start, mix, count, .. } | Workload::Closed { start, mix, count, .. } => {
                (*start, mix.clone(), *count)
            }
            Workload::Pairs { start, count, .. } => (*start, usual, *count),
            Workload::Script(_) => (SimTime::ZERO, usual, limits::COUNT as u32),
        };
        let gap = delay(self.pause, self.pattern == Pattern::Random);
        match self.pattern {
            Pattern::Closed => Workload::Closed { start, think: gap, mix, count },
            Pattern::Even | Pattern::Random => Workload::Open { start, gap, mix, count },
            Pattern::Bursts => {
                // After each request, the burst ends with a fixed probability.
                let ends = (limits::PPM / self.burst.max(2)) as u32;
                let gap = Delay::Mixture(vec![(limits::PPM as u32 - ends, delay(1_000, false)), (ends, gap)]);
                Workload::Open { start, gap, mix, count }
            }
            Pattern::Fixed => Workload::Script(vec![(SimTime(PAUSE), Operation::read(0))]),
            Pattern::Pairs => {
                let lag = if let Workload::Pairs { lag, .. } = before { *lag } else { SimDuration::ZERO };
                Workload::Pairs { start, lag, gap: SimDuration(self.pause), count }
            }
        }
    }
}

pub(super) fn draw(form: &Form, id: NodeId, record: &RunRecord, functions: &'static [Function]) -> Html {
    let workload = &record.scenario.clients[usize::from(id.index())].workload;
    let (rate, what) = match record.scenario.extension.users(id) {
        Some(users) => {
            let mut rate = vec![pattern(form, id, Shape::of(users) as usize)];
            rate.extend(load::fields(form, users));
            (rate, mix_fields(form, id, &users.mix()))
        }
        None => (pace_fields(form, id, workload), operation_fields(form, id, workload, functions)),
    };
    html! { <>{ group(say!("Request rate"), rate) }{ group(say!("Operations"), what) }</> }
}

/// The list of patterns: the shapes of a load, then the workloads.
fn pattern(form: &Form, id: NodeId, selected: usize) -> Html {
    let names = [all_told(&SHAPES.map(|(_, name)| name)), all_told(&PATTERNS.map(|(_, name)| name))].concat();
    let set: Setter<u64> = Rc::new(move |record, position| match SHAPES.get(position as usize) {
        Some((shape, _)) => load::set_shape(record, id, *shape),
        None => change_pace(record, id, |pace| pace.pattern = PATTERNS[position as usize - SHAPES.len()].0),
    });
    form.choice(say!("Pattern"), &names, selected, set)
}

/// Changes the pace of a client's workload. A client with a load gets a workload with the same mix instead.
fn change_pace(record: &mut RunRecord, id: NodeId, change: impl FnOnce(&mut Pace)) {
    let usual = record.scenario.extension.users(id).map_or_else(|| record.usual_mix(), Users::mix);
    load_setup::remove_load(record, id);
    let Some(client) = client(record, id) else { return };
    let mut pace = Pace::of(&client.workload);
    change(&mut pace);
    client.workload = pace.workload(&client.workload, usual);
}

fn operation_fields(
    form: &Form,
    id: NodeId,
    workload: &Workload,
    functions: &'static [Function],
) -> Vec<Html> {
    match workload {
        Workload::Open { mix, .. } | Workload::Closed { mix, .. } => mix_fields(form, id, mix),
        Workload::Script(operations) => fixed_fields(form, id, operations, functions),
        Workload::Pairs { .. } => {
            vec![remark(say!("The client writes a new key each time and reads it after the answer."))]
        }
    }
}

fn of_workload(id: NodeId, set: impl Fn(&mut Workload, u64) + 'static) -> Setter<u64> {
    Rc::new(move |record, value| {
        client(record, id).into_iter().for_each(|client| set(&mut client.workload, value));
    })
}

fn pace_fields(form: &Form, id: NodeId, workload: &Workload) -> Vec<Html> {
    let of_pace = |set: fn(&mut Pace, u64)| -> Setter<u64> {
        Rc::new(move |record, value| change_pace(record, id, |pace| set(pace, value)))
    };
    let pace = Pace::of(workload);
    let mut fields = vec![pattern(form, id, SHAPES.len() + pace.pattern as usize)];
    let mut drawn = workload.clone();
    let Some((start, count)) = start_and_count(&mut drawn) else { return fields };
    fields.push(form.number(
        say!("Pause, ms"),
        SOME_MILLIS,
        pace.pause,
        of_pace(|pace, nanos| pace.pause = nanos),
    ));
    if pace.pattern == Pattern::Bursts {
        fields.push(form.number(
            say!("Mean burst size"),
            Unit(0, 2..=500),
            pace.burst,
            of_pace(|pace, size| pace.burst = size),
        ));
    }
    let set_start =
        of_workload(id, |it, nanos| start_and_count(it).into_iter().for_each(|(start, _)| start.0 = nanos));
    let set_count =
        of_workload(id, |it, n| start_and_count(it).into_iter().for_each(|(_, count)| *count = n as u32));
    fields.push(form.number(say!("Starts at, ms"), MOMENT, start.0, set_start));
    fields.push(form.number(say!("Total requests"), Unit(0, 0..=limits::COUNT), (*count).into(), set_count));
    fields.push(remark(if workload.waits_for_answers() {
        say!("The client waits for each answer, pauses, and repeats.")
    } else {
        say!(
            "New requests arise whether or not earlier ones have been answered. A client sends one at a time \
              and queues the rest; add clients for more concurrency."
        )
    }));
    fields
}

fn start_and_count(workload: &mut Workload) -> Option<(&mut SimTime, &mut u32)> {
    match workload {
        Workload::Open { start, count, .. }
        | Workload::Closed { start, count, .. }
        | Workload::Pairs { start, count, .. } => Some((start, count)),
        Workload::Script(_) => None,
    }
}

fn change_mix(record: &mut RunRecord, id: NodeId, change: impl Fn(&mut Mix)) {
    load::change_users(record, id, |users| {
        let mut mix = users.mix();
        change(&mut mix);
        let changed = Users::new(id, users.rate, &mix);
        (users.keys, users.zipf_milli, users.reads_ppm) =
            (changed.keys, changed.zipf_milli, changed.reads_ppm);
    });
    if let Some(Workload::Open { mix, .. } | Workload::Closed { mix, .. }) =
        client(record, id).map(|client| &mut client.workload)
    {
        change(mix);
    }
}

fn mix_fields(form: &Form, id: NodeId, mix: &Mix) -> Vec<Html> {
    let number = |label, unit, value: u32, set: fn(&mut Mix, u32)| {
        let set: Setter<u64> =
            Rc::new(move |record, value| change_mix(record, id, |mix| set(mix, value as u32)));
        form.number(label, unit, value.into(), set)
    };
    let skew = if let KeyChoice::Zipf { exponent_milli } = mix.choice { exponent_milli } else { 0 };
    vec![
        number(say!("Reads, %"), PERCENT, mix.reads_ppm, |mix, ppm| mix.reads_ppm = ppm),
        number(say!("Number of keys"), Unit(0, 1..=limits::KEYS), mix.keys, |mix, keys| mix.keys = keys),
        number(
            say!("Zipf skew (0 is uniform)"),
            Unit(3, 0..=limits::EXPONENT),
            skew,
            |mix, exponent_milli| {
                mix.choice =
                    if exponent_milli == 0 { KeyChoice::Uniform } else { KeyChoice::Zipf { exponent_milli } };
            },
        ),
    ]
}

/// An operation and its scheduled time.
type Timed = (SimTime, Operation);

fn of_script(id: NodeId, set: impl Fn(&mut Vec<Timed>, u64) + 'static) -> Setter<u64> {
    of_workload(id, move |workload, value| {
        if let Workload::Script(operations) = workload {
            set(operations, value);
        }
    })
}

fn fixed_fields(form: &Form, id: NodeId, operations: &[Timed], functions: &'static [Function]) -> Vec<Html> {
    let rows = operations.iter().enumerate().take(LISTED);
    let mut fields: Vec<Html> = rows.map(|(row, timed)| fixed_row(form, id, row, timed, functions)).collect();
    if operations.len() > LISTED {
        fields.push(remark(&say!("Only the first {count} are listed.", count = LISTED)));
    }
    let add = of_script(id, |all, _| {
        all.push((SimTime(all.last().map_or(0, |(at, _)| at.0) + PAUSE), Operation::read(0)));
    });
    fields.push(button(ButtonStyle::Framed, say!("Add an operation"), form.sets(add).reform(|_| 0)));
    fields
}

fn fixed_row(
    form: &Form,
    id: NodeId,
    row: usize,
    (at, operation): &Timed,
    functions: &'static [Function],
) -> Html {
    // Operations stay sorted by time.
    let of_row = |set: fn(&mut Timed, u64, &[Function])| {
        of_script(id, move |all, value| {
            let Some(before) = all.get(row).copied() else { return };
            set(&mut all[row], value, functions);
            if all[row].0 != before.0 {
                let moved = all.remove(row);
                all.insert(all.partition_point(|(at, _)| *at <= moved.0), moved);
            }
        })
    };
    let names: Vec<String> =
        functions.iter().map(|function| format::function(*function).to_owned()).collect();
    let selected = functions.iter().position(|function| *function == operation.function).unwrap_or(0);
    let function = of_row(|(_, it), position, all| {
        let function = all[position as usize];
        let value = if function == Function::Read { Value::Absent } else { Value::Number(1) };
        *it = Operation { function, value, expected: Value::Absent, ..*it };
    });
    let value = |label, value, set| {
        let shown = if let Value::Number(number) = value { u64::try_from(number).ok() } else { None };
        form.optional(
            label,
            Unit(0, 0..=limits::COUNT),
            shown,
            "",
            form.sets(of_row(set)).reform(Option::unwrap_or_default),
        )
    };
    let remove = of_script(id, move |all, _| drop(all.drain(row.min(all.len())..(row + 1).min(all.len()))));
    html! {
        <div class="system-operation">
            { form.number(say!("At, ms"), MOMENT, at.0, of_row(|(at, _), nanos, _| at.0 = nanos)) }
            { form.choice(say!("Operation"), &names, selected, function) }
            { form.number(say!("Key (0 is x)"), Unit(0, 0..=limits::KEYS - 1), operation.key.into(), of_row(|(_, it), key, _| it.key = key as u32)) }
            if operation.function == Function::Cas {
                { value(say!("Expected"), operation.expected, |(_, it), n, _| it.expected = Value::Number(n as i64)) }
            }
            if operation.function != Function::Read {
                { value(say!("Value (1 is A)"), operation.value, |(_, it), n, _| it.value = Value::Number(n as i64)) }
            }
            { icon_button(Icon::Close, say!("Remove this operation"), form.sets(remove).reform(|_| 0)) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_shows_again_what_was_chosen_in_it() {
        let patterns = PATTERNS.map(|(pattern, _)| Pace { pattern, pause: PAUSE, burst: BURST });
        let bursts = (2..=500).map(|burst| Pace { pattern: Pattern::Bursts, pause: 7_000_000, burst });
        for pace in patterns.into_iter().chain(bursts) {
            assert_eq!(Pace::of(&pace.workload(&Workload::Script(Vec::new()), Mix::uniform(1, 0))), pace);
        }
    }
}
