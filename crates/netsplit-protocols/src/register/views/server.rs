//! The view of a server: its store and its work in progress.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::state_facts::OnlyValue;
use netsplit_sim::describe::{Field, Images, NodeView, Panel, TablePanel, notation, shown_key};
use netsplit_words::{say, word};

use super::{field, shown_operation, shown_reading, shown_version};
use crate::quorum::ServerSet;
use crate::register::Register;
use crate::register::about::role;
use crate::register::config::{Config, Design};
use crate::register::coordination::{Coordination, Phase};
use crate::register::disk::Disk;
use crate::register::primary_backup::{Job, Primary, ReplicaRole, Running};
use crate::register::server::Server;
use crate::register::state::{Stamped, State, Tagged};

/// The first keys get their own fields, so that tests and scenarios can refer to their values.
const NAMED_KEYS: [(u32, &str); 3] = [(0, "x"), (1, "y"), (2, "z")];

/// Builds the full view of a server.
pub(in crate::register) fn view(
    config: &Config,
    server: Option<&Server>,
    disk: Images<'_, Register>,
) -> NodeView {
    let mut fields = named_keys(config, disk.live);
    if config.design == Design::Ca {
        fields.push(field(
            "view",
            disk.live.view.0,
            word!("The number of the current view; on disk, never decreases."),
        ));
    }
    let mut panels = vec![Panel::Table(store(disk))];
    if let Some(server) = server {
        fields.extend(role_fields(server.replica_role.as_ref()));
        panels.extend(coordinations(server).map(Panel::Table));
    }
    NodeView { role: role(config, server), badge: badge(config, disk.live), fields, panels }
}

/// A server's role. A crashed server counts as a replica or a backup, since it would restart as one.
pub(in crate::register) fn role(config: &Config, server: Option<&Server>) -> u16 {
    match server {
        Some(Server { replica_role: Some(ReplicaRole::Primary(_)), .. }) => role::PRIMARY,
        _ if config.design == Design::Ca => role::BACKUP,
        Some(server) if !server.coordinations.is_empty() => role::COORDINATOR,
        _ => role::REPLICA,
    }
}

/// The value of the first key, `x = B`, or the value with its version if that is short, `B (2, c1)`.
fn badge(config: &Config, disk: &Disk) -> String {
    match (disk.store.first_key_value(), config.design) {
        (None, _) => say!("empty").to_owned(),
        (Some((_, state)), Design::Cp) => format!("{} {}", shown_reading(state), shown_version(state)),
        (Some((key, state)), Design::Ap | Design::Ca) => {
            format!("{} = {}", shown_key(*key), shown_reading(state))
        }
    }
}

/// The badge without its version, if it has one.
pub(in crate::register) fn brief_badge(config: &Config, disk: &Disk) -> Option<String> {
    disk.store.values().next().filter(|_| config.design == Design::Cp).map(shown_reading)
}

pub(in crate::register) fn only_value(disk: &Disk) -> Option<OnlyValue> {
    let (key, state) = disk.store.first_key_value().filter(|_| disk.store.len() == 1)?;
    Some(crate::kit::shown::only_value(shown_key(*key), &shown_reading(state)))
}

/// For the diagram of a sequence, a number for each key that is ordered as its tag or its timestamp is.
pub(in crate::register) fn versions(disk: &Disk) -> Vec<(u32, u64)> {
    let version = |state: &State| match state {
        State::Tagged(Tagged { tag, .. }) => tag
            .writer
            .map(|it| tag.number << 40 | u64::from(it.client.index()) << 24 | u64::from(it.serial.0)),
        _ => None,
    };
    let store = disk.store.iter().take_while(|_| notation::is_authors());
    store.filter_map(|(key, state)| Some((*key, version(state)?))).collect()
}

/// By key, the tag of each value. A sequence ranks the versions instead.
pub(in crate::register) fn tags(disk: &Disk) -> Vec<(u32, String)> {
    disk.store.iter().filter_map(|(key, state)| Some((*key, tag(state)?))).collect()
}

/// The tag of a value that has been written, outside a sequence.
pub(super) fn tag(state: &State) -> Option<String> {
    match state {
        State::Tagged(Tagged { tag, .. }) if tag.number > 0 && !notation::is_authors() => {
            Some(tag.to_string())
        }
        _ => None,
    }
}

/// By key, the timestamp of each value. Only a sequence asks for them.
pub(in crate::register) fn timestamps(disk: &Disk) -> Vec<(u32, LocalTime)> {
    let store = disk.store.iter().take_while(|_| notation::is_authors());
    store.filter_map(|(key, state)| Some((*key, timestamp(state)?))).collect()
}

/// The timestamp of a value, if the last writer wins.
pub(in crate::register) fn timestamp(state: &State) -> Option<LocalTime> {
    if let State::Stamped(Stamped { stamp: Some(stamp), .. }) = state { Some(stamp.time) } else { None }
}

fn named_keys(config: &Config, disk: &Disk) -> Vec<Field> {
    let held = NAMED_KEYS.iter().filter(|(key, _)| *key == 0 || disk.store.contains_key(key));
    held.map(|(key, name)| {
        let reading = shown_reading(&disk.state(*key, config.kind));
        field(name, reading, word!("What this replica holds under the key; on disk."))
    })
    .collect()
}

/// Every key with its version, and whether it is durable.
fn store(Images { live, durable }: Images<'_, Register>) -> TablePanel {
    let row = |(key, state)| {
        let on_disk = if durable.store.get(key) == Some(state) { say!("yes") } else { say!("not yet") };
        vec![shown_key(*key), shown_reading(state), shown_version(state), on_disk.to_owned()]
    };
    let rows = live.store.iter().map(row).collect();
    TablePanel {
        title: say!("store"),
        columns: vec![say!("key"), say!("value"), say!("version"), say!("on disk")],
        rows,
    }
}

fn role_fields(replica_role: Option<&ReplicaRole>) -> Vec<Field> {
    match replica_role {
        None => Vec::new(),
        Some(ReplicaRole::Backup { up_to_date }) => {
            let shown = if *up_to_date { say!("yes") } else { say!("no") };
            vec![field(
                "up_to_date",
                shown,
                word!("Whether it has every acknowledged write, and so may take over."),
            )]
        }
        Some(ReplicaRole::Primary(primary)) => primary_fields(primary),
    }
}

fn primary_fields(primary: &Primary) -> Vec<Field> {
    let names = |set: ServerSet| {
        let names: Vec<String> = set.iter().map(|id| format!("{id:#}")).collect();
        if names.is_empty() { say!("nobody").to_owned() } else { names.join(" ") }
    };
    let missing = primary.running.as_deref().map(Running::missing);
    let doing = match primary.running.as_ref().map(|running| &running.job) {
        None => say!("nothing").to_owned(),
        Some(Job::Serve(request)) => {
            say!(
                "{operation} of {client}",
                operation = shown_operation(&request.operation),
                client = request.id.client
            )
        }
        Some(Job::Join(joins)) => say!("bringing {names} up to date", names = names(*joins)),
    };
    vec![
        field(
            "members",
            names(primary.members),
            word!("The servers it waits for on every write, including itself."),
        ),
        field("doing", doing, word!("Its current job; it handles one job at a time.")),
        field("missing", names(missing.unwrap_or_default()), word!("The servers yet to store it.")),
        field("waiting", primary.queue.len(), word!("How many jobs are queued.")),
    ]
}

/// The operations that the server is coordinating for clients.
fn coordinations(server: &Server) -> Option<TablePanel> {
    let row = |coordination: &Coordination| {
        let trip = match coordination.phase {
            Phase::Query(..) => say!("query"),
            Phase::Store(..) => say!("store"),
        };
        let answered =
            say!("{n} of {needed}", n = coordination.answered().count(), needed = coordination.needs);
        let operation = shown_operation(&coordination.operation);
        vec![format!("{:#}", coordination.id.client), operation, trip.to_owned(), answered]
    };
    let rows: Vec<_> = server.coordinations.iter().map(row).collect();
    let columns = vec![say!("client"), say!("operation"), say!("round trip"), say!("answered")];
    (!rows.is_empty()).then_some(TablePanel { title: say!("coordinating"), columns, rows })
}
