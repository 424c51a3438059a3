//! Load in requests a second: of all clients together, and of one.

use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::load_setup;
use netsplit_sim::extension::{Daily, Ramp, Rate, Spike, Users};
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::{say, told, word};
use yew::prelude::Html;

use crate::widgets::form::{Form, PERCENT, PERIOD, SECONDS, SOME_SECONDS, Setter, Unit, group, remark};

/// Thousandths of a request a second, typed as requests a second.
const RATE: Unit = Unit(3, 0..=limits::RATE * 1_000);
/// A new ramp, spike or daily wave multiplies the rate by this.
const RISE: u64 = 5;

/// How the rate of a load changes over time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    Constant,
    Ramp,
    Spike,
    Daily,
}

pub(super) const SHAPES: [(Shape, &str); 4] = [
    (Shape::Constant, word!("constant rate")),
    (Shape::Ramp, word!("rate with a ramp")),
    (Shape::Spike, word!("rate with a spike")),
    (Shape::Daily, word!("rate with a daily wave")),
];

/// A number in a load.
enum Slot<'a> {
    Rate(&'a mut Rate),
    Nanos(&'a mut u64),
}

/// Finds a number, if the load's shape has it.
type Field = fn(&mut Users) -> Option<Slot<'_>>;

const FIELDS: [(&str, Unit, Field); 10] = [
    (word!("Its requests a second"), RATE, |it| Some(Slot::Rate(&mut it.rate))),
    (word!("Starts at, s"), SECONDS, |it| Some(Slot::Nanos(&mut it.start.0))),
    (word!("Ramp to, requests a second"), RATE, |it| Some(Slot::Rate(&mut it.ramp.as_mut()?.to))),
    (word!("Ramp begins at, s"), SECONDS, |it| Some(Slot::Nanos(&mut it.ramp.as_mut()?.at.0))),
    (word!("Ramp takes, s"), PERIOD, |it| Some(Slot::Nanos(&mut it.ramp.as_mut()?.lasts.0))),
    (word!("Spike to, requests a second"), RATE, |it| Some(Slot::Rate(&mut it.spike.as_mut()?.to))),
    (word!("Spike begins at, s"), SECONDS, |it| Some(Slot::Nanos(&mut it.spike.as_mut()?.at.0))),
    (word!("Spike lasts, s"), PERIOD, |it| Some(Slot::Nanos(&mut it.spike.as_mut()?.lasts.0))),
    (word!("Daily peak, requests a second"), RATE, |it| Some(Slot::Rate(&mut it.daily.as_mut()?.to))),
    (word!("A day lasts, s"), PERIOD, |it| Some(Slot::Nanos(&mut it.daily.as_mut()?.every.0))),
];

impl Shape {
    pub(super) fn of(users: &Users) -> Self {
        match (users.daily, users.ramp, users.spike) {
            (Some(_), ..) => Self::Daily,
            (None, Some(_), _) => Self::Ramp,
            (None, None, Some(_)) => Self::Spike,
            (None, None, None) => Self::Constant,
        }
    }
}

fn rate(thousandths: u64) -> Rate {
    Rate::new(thousandths.min(limits::RATE * 1_000) as f64 / 1_000.0).unwrap_or_default()
}

fn thousandths(rate: Rate) -> u64 {
    (rate.per_second() * 1_000.0).round() as u64
}

/// The rate of all clients together, beside the length of the run, which the first rate changes.
pub(super) fn total(form: &Form, record: &RunRecord) -> Html {
    let set: Setter<u64> = Rc::new(|record, total| load_setup::set_total_rate(record, rate(total)));
    let shown = load_setup::total_thousandths(record);
    let ordinary = record.scenario.clients.len() - record.scenario.extension.load.len();
    let how = match (shown, ordinary) {
        (None, _) => {
            say!("A rate replaces the workloads below. The clients share it, and the run then lasts 30 s.")
        }
        (Some(_), 0) => say!("Requests arrive at random and never wait for each other."),
        (Some(_), _) => say!("Clients with a workload in place of a rate send their requests in addition."),
    };
    let set = form.sets(set).reform(Option::unwrap_or_default);
    // Zero is refused: it would leave no proportions to scale the next rate by.
    let field =
        form.optional(say!("Requests a second, in total"), Unit(3, 1..=limits::RATE * 1_000), shown, "", set);
    group(say!("Load"), vec![field, duration(form, record), remark(how)])
}

/// The length of the run.
pub(super) fn duration(form: &Form, record: &RunRecord) -> Html {
    let set: Setter<u64> = Rc::new(|record, nanos| record.set_until(SimTime(nanos)));
    form.number(say!("Run duration, s"), SOME_SECONDS, record.scenario.until.0, set)
}

/// Changes a client's load, if it has one. The other run in a comparison may not.
pub(super) fn change_users(record: &mut RunRecord, id: NodeId, change: impl FnMut(&mut Users)) {
    record.change_extension(|extension| {
        extension.load.iter_mut().filter(|users| users.client == id).for_each(change);
    });
}

/// Gives a client a load of this shape. A ramp takes the middle third of the run, and a spike half of that.
/// A day lasts a third of the run.
pub(super) fn set_shape(record: &mut RunRecord, id: NodeId, shape: Shape) {
    const MILLI: u64 = 1_000_000;
    load_setup::give_load(record, id);
    let third = (record.scenario.until.0 / 3 / MILLI).max(2) * MILLI;
    change_users(record, id, |users| {
        let (to, at) = (rate(thousandths(users.rate) * RISE), SimTime(third));
        users.ramp = (shape == Shape::Ramp).then_some(Ramp::new(to, at, SimDuration(third)));
        users.spike = (shape == Shape::Spike).then_some(Spike::new(to, at, SimDuration(third / 2)));
        users.daily = (shape == Shape::Daily).then_some(Daily::new(to, SimDuration(third)));
    });
}

/// The fields of a client's rate over time.
pub(super) fn fields(form: &Form, users: &Users) -> Vec<Html> {
    let id = users.client;
    let mut shown = users.clone();
    let fields = FIELDS.into_iter().filter_map(|(label, unit, field)| {
        let value = match field(&mut shown)? {
            Slot::Rate(own) => thousandths(*own),
            Slot::Nanos(own) => *own,
        };
        let set: Setter<u64> = Rc::new(move |record, value| {
            change_users(record, id, |users| match field(users) {
                Some(Slot::Rate(own)) => *own = rate(value),
                Some(Slot::Nanos(own)) => *own = value,
                None => {}
            });
        });
        Some(form.number(told(label), unit, value, set))
    });
    fields.collect()
}

/// The limit on retries, as a share of the requests.
pub(super) fn retry_budget(form: &Form, users: &Users) -> Html {
    let id = users.client;
    let set: Setter<Option<u64>> = Rc::new(move |record, ppm| {
        change_users(record, id, |users| users.retry_budget_ppm = ppm.map(|ppm| ppm as u32));
    });
    let shown = users.retry_budget_ppm.map(u64::from);
    form.optional(say!("Retry budget, %"), PERCENT, shown, say!("unlimited"), form.sets(set))
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::gallery::{FIRST, find};
    use netsplit_scenarios::open::check;

    use super::*;

    #[test]
    fn the_form_shows_again_the_shape_that_was_chosen_in_it() {
        let (mut record, id) = (find(FIRST).unwrap().record().unwrap(), NodeId::client(1));
        for (position, (shape, _)) in SHAPES.into_iter().enumerate().rev() {
            set_shape(&mut record, id, shape);
            check(&record).unwrap();
            assert_eq!(Shape::of(&record.users_for(id)) as usize, position);
        }
    }
}
