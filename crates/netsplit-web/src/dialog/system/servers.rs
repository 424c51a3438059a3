//! Servers: how many there are, and how much work they can do.

use std::rc::Rc;

use netsplit_scenarios::document::limits::NODES;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::{Capacity, ServiceTime};
use netsplit_sim::describe::About;
use netsplit_sim::id::NodeId;
use netsplit_sim::latency::Delay;
use netsplit_sim::limits;
use netsplit_words::{say, word};
use yew::prelude::{Html, html};

use super::load;
use crate::state::session::Session;
use crate::widgets::button::toggle;
use crate::widgets::field::tick;
use crate::widgets::form::{
    Form, MILLIS, SOME_MILLIS, Setter, Unit, all_told, delay, group, remark, typical,
};

pub(super) fn draw(form: &Form, session: &Session) -> Html {
    let (record, topology) = (session.record(), session.run().topology());
    let server = form.chosen.filter(|id| !id.is_client() && topology.contains(*id));
    let mut size = Vec::new();
    let has_map = record.scenario.has_map();
    if !has_map && !session.run().about().functions.is_empty() {
        size.push(request_time(form, record));
    }
    if record.regions().is_none() {
        size.push(form.number(
            say!("Network delay, one way, ms"),
            SOME_MILLIS,
            typical(&record.scenario.network.link.delay),
            Rc::new(|record, nanos| record.scenario.network.link.delay = delay(nanos, false)),
        ));
    }
    if !has_map {
        size.push(form.number(
            say!("Number of servers"),
            Unit(0, 1..=NODES),
            topology.servers.into(),
            Rc::new(|record, count| record.set_servers(count as u16)),
        ));
    }
    size.extend([
        form.number(
            say!("Disk sync time, ms"),
            MILLIS,
            typical(&record.scenario.disk),
            Rc::new(|record, nanos| record.scenario.disk = delay(nanos, false)),
        ),
        load::duration(form, record),
    ]);
    if has_map {
        size.push(remark(say!(
            "The parts of the map set the instances, their workers and their time per request."
        )));
        return group(say!("Cluster"), size);
    }
    let switch = form.sets(Rc::new(move |record, on: bool| {
        let usual =
            Capacity { server, workers: 1, queue: 100, time: delay(2_000_000, false), kinds: Vec::new() };
        let capacity =
            Condition::Capacity(Capacity { server, ..record.capacity(None).cloned().unwrap_or(usual) });
        if on { record.set_condition(capacity) } else { record.remove_condition(&capacity) }
    }));
    let label =
        server.map_or_else(|| say!("Work takes time").to_owned(), |id| say!("{id} has its own workers", id));
    html! {
        <>
            { group(say!("Cluster"), size) }
            <div class="toggles">
                { toggle(say!("All servers"), server.is_none(), form.chooses(None)) }
                { for topology.servers().map(|id| toggle(&format!("{id:#}"), Some(id) == server, form.chooses(Some(id)))) }
            </div>
            <div class="system-switch">{ tick(label, record.capacity(server).is_some(), switch) }</div>
            if let Some(capacity) = record.capacity(server) {
                { workers(form, capacity) }
                { kinds(form, capacity, session.run().about()) }
            }
            { remark(say!("To simulate a slow disk or a garbage collection pause, use the server's menu on the stage.")) }
        </>
    }
}

/// The time that a server needs for a client's request. An empty field stands for zero.
fn request_time(form: &Form, record: &RunRecord) -> Html {
    let set: Setter<Option<u64>> = Rc::new(|record, nanos| {
        let before = record.request_time();
        if nanos.is_some() || before.is_some() {
            let is_random = before.is_some_and(|time| !matches!(time, Delay::Constant(_)));
            record.set_request_time(delay(nanos.unwrap_or(0), is_random));
        }
    });
    let shown = record.request_time().as_ref().map(typical).filter(|nanos| *nanos > 0);
    form.optional(say!("Time per request, ms"), MILLIS, shown, "0", form.sets(set))
}

fn of_capacity<T>(server: Option<NodeId>, set: impl Fn(&mut Capacity, T) + 'static) -> Setter<T> {
    Rc::new(move |record, value| {
        if let Some(mut capacity) = record.capacity(server).cloned() {
            set(&mut capacity, value);
            record.set_condition(Condition::Capacity(capacity));
        }
    })
}

fn is_random(capacity: &Capacity) -> bool {
    !matches!(capacity.time, Delay::Constant(_))
}

fn workers(form: &Form, capacity: &Capacity) -> Html {
    let number = |label, unit, value, set: fn(&mut Capacity, u64)| {
        form.number(label, unit, value, of_capacity(capacity.server, set))
    };
    let spread = of_capacity(capacity.server, |it, position| {
        for time in it.kinds.iter_mut().map(|own| &mut own.time).chain([&mut it.time]) {
            *time = delay(typical(time), position == 1);
        }
    });
    let fields = vec![
        number(say!("Workers"), Unit(0, 1..=limits::WORKERS), capacity.workers.into(), |it, n| {
            it.workers = n as u32;
        }),
        number(say!("Queue capacity"), Unit(0, 0..=limits::QUEUE), capacity.queue.into(), |it, n| {
            it.queue = n as u32;
        }),
        number(say!("Time per message, ms"), MILLIS, typical(&capacity.time), |it, nanos| {
            it.time = delay(nanos, is_random(it));
        }),
        form.choice(
            say!("Distribution"),
            &all_told(&[word!("constant"), word!("exponential")]),
            is_random(capacity).into(),
            spread,
        ),
        remark(say!(
            "Messages and timers wait in one queue for a free worker. If the queue is full, the message is lost."
        )),
    ];
    group(say!("Workers and queue"), fields)
}

fn kinds(form: &Form, capacity: &Capacity, about: &About) -> Html {
    let fields = (0..=u8::MAX).zip(about.messages).map(|(kind, described)| {
        let own = capacity.kinds.iter().rfind(|own| own.kind == kind).map(|own| typical(&own.time));
        let set = of_capacity(capacity.server, move |it, nanos: Option<u64>| {
            let time = nanos.map(|nanos| delay(nanos, is_random(it)));
            it.kinds.retain(|own| own.kind != kind);
            it.kinds.extend(time.map(|time| ServiceTime { kind, time }));
        });
        form.optional(described.name, MILLIS, own, say!("as above"), form.sets(set))
    });
    group(say!("By kind of message, ms"), fields.collect())
}
