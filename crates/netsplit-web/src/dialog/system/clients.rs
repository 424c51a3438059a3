//! Clients: adding and removing them, the server that each one contacts, and its retry policy.

use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::load_setup;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::time::SimDuration;
use netsplit_sim::workload::ClientSpec;
use netsplit_words::say;
use yew::prelude::{Html, html};

use super::{load, regions, workload};
use crate::state::session::Session;
use crate::widgets::button::{ButtonStyle, button, toggle};
use crate::widgets::form::{Form, MILLIS, PERCENT, SOME_MILLIS, Setter, Unit, group, remark};

pub(super) fn draw(form: &Form, session: &Session, first: Option<NodeId>) -> Html {
    let (record, topology) = (session.record(), session.run().topology());
    let functions = session.run().about().functions;
    if record.scenario.has_map() && topology.clients == 0 {
        return remark(say!("Each client is a users part of the map. Add and remove them there."));
    }
    if functions.is_empty() {
        return remark(say!("This protocol has no clients."));
    }
    let chosen = (*form.chosen)
        .or(first)
        .filter(|id| id.is_client() && topology.contains(*id))
        .or(topology.clients().next());
    let (add, show) =
        (form.does(load_setup::add_client), form.chooses(Some(NodeId::client(topology.clients))));
    let has_map = record.scenario.has_map();
    html! {
        <>
            { load::total(form, record) }
            <div class="toggles">
                { for topology.clients().map(|id| toggle(&format!("{id:#}"), Some(id) == chosen, form.chooses(Some(id)))) }
                if !has_map {
                    { button(ButtonStyle::Quiet, say!("Add a client"), show.reform(move |_| add.emit(()))) }
                }
            </div>
            if has_map {
                { remark(say!("Each client is a users part of the map. Add and remove them there.")) }
            }
            if let Some(id) = chosen {
                { workload::draw(form, id, record, functions) }
                { whom(form, id, record) }
                { retries(form, id, record) }
                <div class="row">
                    { button(ButtonStyle::Framed, say!("Copy to all clients"), form.does(move |record| load_setup::copy_to_all(record, id))) }
                    if !has_map {
                        { button(ButtonStyle::Framed, say!("Remove this client"), form.does(move |record| record.remove_client(id))) }
                    }
                </div>
            }
        </>
    }
}

/// A client of a record. The other run in a comparison may not have it.
pub(super) fn client(record: &mut RunRecord, id: NodeId) -> Option<&mut ClientSpec> {
    record.scenario.clients.get_mut(usize::from(id.index()))
}

fn whom(form: &Form, id: NodeId, record: &RunRecord) -> Html {
    let spec = &record.scenario.clients[usize::from(id.index())];
    let mut names = vec![say!("any, at random").to_owned()];
    names.extend(record.scenario.topology().servers().map(|server| format!("{server:#}")));
    let selected = if spec.roaming { 0 } else { 1 + usize::from(spec.home.map_or(0, NodeId::index)) };
    let set: Setter<u64> = Rc::new(move |record, position| {
        if let Some(client) = client(record, id) {
            client.roaming = position == 0;
            client.home = position.checked_sub(1).map(|index| NodeId::server(index as u16)).or(client.home);
        }
    });
    let mut fields = Vec::new();
    // A map's calls decide whom its users ask.
    if !record.scenario.has_map() {
        fields.push(form.choice(say!("Server to ask first"), &names, selected, set));
    }
    fields.extend(record.regions().map(|all| regions::place(form, say!("Its own region"), id, all)));
    if fields.is_empty() { Html::default() } else { group(say!("Target server"), fields) }
}

fn of_policy<T: 'static>(client: NodeId, set: fn(&mut RetryPolicy, T)) -> Setter<T> {
    Rc::new(move |record, value| {
        let mut policy = record.retry_policy(client);
        set(&mut policy, value);
        record.set_condition(Condition::Retries(policy));
    })
}

fn retries(form: &Form, id: NodeId, record: &RunRecord) -> Html {
    let policy = record.retry_policy(id);
    let timeout =
        form.sets(of_policy(id, |policy, nanos: Option<u64>| policy.timeout = nanos.map(SimDuration)));
    let number = |label, unit, value, set| form.number(label, unit, value, of_policy(id, set));
    let mut fields = vec![
        form.optional(
            say!("Timeout, ms"),
            SOME_MILLIS,
            policy.timeout.map(|timeout| timeout.0),
            say!("protocol default"),
            timeout,
        ),
        number(say!("Retries"), Unit(0, 0..=limits::RETRIES), policy.retries.into(), |it, n| {
            it.retries = n as u32;
        }),
        number(say!("Back-off, ms"), MILLIS, policy.backoff.0, |it, nanos| it.backoff.0 = nanos),
        number(say!("Jitter, %"), PERCENT, policy.jitter_ppm.into(), |it, ppm| it.jitter_ppm = ppm as u32),
    ];
    fields.extend(record.scenario.extension.users(id).map(|users| load::retry_budget(form, users)));
    fields.push(remark(say!(
        "The back-off doubles with each retry, and jitter shortens it at random. A retry is a new operation, so a write may take effect twice."
    )));
    group(say!("When unanswered"), fields)
}
