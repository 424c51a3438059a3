//! The view of a server: its data, its hints and its operations in progress.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::state_facts::OnlyValue;
use netsplit_sim::describe::{Field, NodeView, Panel, TablePanel, shown_key, shown_value};
use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimDuration;
use netsplit_words::{say, word};

use super::{field, in_a_diagram, ring, shown_dot, shown_object, shown_set, shown_vector};
use crate::quorum_replication::about::role;
use crate::quorum_replication::config::Config;
use crate::quorum_replication::coordination::Task;
use crate::quorum_replication::disk::Kept;
use crate::quorum_replication::job::Job;
use crate::quorum_replication::jobs::Jobs;
use crate::quorum_replication::membership::Phase;
use crate::quorum_replication::object::is_tombstone;
use crate::quorum_replication::object::rank;
use crate::quorum_replication::server::Server;
use crate::quorum_replication::store::Store;

/// Maximum number of rows in a table.
const MOST_ROWS: usize = 64;

/// The length of a value that fits into a server.
const SHORT: usize = 3;

/// Builds the full view of a server.
pub(in crate::quorum_replication) fn view(
    config: &Config,
    id: NodeId,
    server: Option<&Server>,
    disk: &Kept,
) -> NodeView {
    let Some(server) = server else { return crashed(config, disk) };
    let kept = kept(config, server, disk);
    let store = &kept.store;
    let mut fields = settings(config, kept);
    fields.extend(volatile(server));
    let mut panels = vec![Panel::Table(contents(store)), Panel::Table(versions(store))];
    if !kept.hints.is_empty() {
        panels.push(Panel::Table(hints(kept)));
    }
    if !server.coordinations.is_empty() {
        panels.push(Panel::Table(coordinations(&server.coordinations)));
    }
    panels.push(Panel::Ring(ring::panel(config, id, &server.ring, store)));
    if config.anti_entropy {
        panels.push(Panel::Table(ring::merkle(store)));
    }
    NodeView { role: role(Some(server)), badge: badge(config, kept), fields, panels }
}

/// The view of a crashed server, which shows only its disk.
fn crashed(config: &Config, disk: &Kept) -> NodeView {
    let panels = vec![Panel::Table(contents(&disk.store)), Panel::Table(versions(&disk.store))];
    NodeView { role: role(None), badge: badge(config, disk), fields: settings(config, disk), panels }
}

/// A server's stored data, on disk or in memory.
pub(in crate::quorum_replication) fn kept<'a>(
    config: &Config,
    server: &'a Server,
    disk: &'a Kept,
) -> &'a Kept {
    if config.sync_writes { disk } else { &server.memory }
}

/// A server's current role.
pub(in crate::quorum_replication) fn role(server: Option<&Server>) -> u16 {
    let Some(server) = server else { return role::REPLICA };
    if server.membership().status(server.me).phase == Phase::Streaming {
        if server.is_member() { role::LEAVING } else { role::JOINING }
    } else if server.coordinations.iter().any(|coordination| !coordination.told) {
        role::COORDINATOR
    } else if server.hands_over && server.ring.placement.is_none() {
        role::STAND_IN
    } else if server.is_member() {
        role::REPLICA
    } else {
        role::OUTSIDE
    }
}

/// The key and the value of a server that holds nothing else.
fn only_entry(kept: &Kept) -> Option<(String, String)> {
    let [key] = sorted(&kept.store)[..] else { return None };
    kept.hints.is_empty().then(|| (shown_key(key), shown_object(&kept.store.get(key))))
}

pub(in crate::quorum_replication) fn only_value(kept: &Kept) -> Option<OnlyValue> {
    let (key, value) = only_entry(kept)?;
    Some(crate::kit::shown::only_value(key, &value))
}

/// The timestamp of each key's latest version.
pub(in crate::quorum_replication) fn timestamps(kept: &Kept) -> Vec<(u32, LocalTime)> {
    let latest = |key| rank(&kept.store.get(key)).map(|(time, ..)| (key, time));
    sorted(&kept.store).into_iter().filter_map(latest).collect()
}

/// Each hint, as a diagram names it.
pub(in crate::quorum_replication) fn hint_names(kept: &Kept) -> Vec<String> {
    kept.hints.iter().map(|((home, key), object)| in_a_diagram(*key, object, Some(*home))).collect()
}

/// `x = B` while the server has one short value and no hints, and otherwise how many it has of each.
fn badge(config: &Config, kept: &Kept) -> String {
    if let Some((key, value)) = only_entry(kept).filter(|(_, value)| value.len() <= SHORT) {
        return format!("{key} = {value}");
    }
    match kept.hints.len() {
        0 => say!("keys: {keys}", keys = kept.store.keys()),
        // This fits a small server. Stored expectations may quote the longer form.
        hints if config.is_cassandra() => say!("hints: {hints}", hints),
        hints => say!("keys: {keys}, hints: {hints}", keys = kept.store.keys(), hints),
    }
}

fn settings(config: &Config, kept: &Kept) -> Vec<Field> {
    let n = config.n;
    let [r, w] = [(config.r, config.read_level), (config.w, config.write_level)].map(|(count, level)| {
        if config.is_cassandra() { level.name().to_owned() } else { count.to_string() }
    });
    vec![
        field(
            "N, R, W",
            format!("{n}, {r}, {w}"),
            word!("Homes per key, and how many must answer a read and a write."),
        ),
        field(
            "store",
            in_a_line(&kept.store),
            word!("The data it stores; concurrent versions are shown side by side."),
        ),
        field(
            "hints",
            kept.hints.len(),
            word!("Objects that it stores for home servers until they are back (§4.6)."),
        ),
    ]
}

fn in_a_line(store: &Store) -> String {
    let mut pairs: Vec<(u32, String)> =
        store.iter().take(MOST_ROWS).map(|(key, object)| (key, shown_object(object))).collect();
    tiny_sort::stable::sort(&mut pairs);
    let pairs: Vec<String> =
        pairs.into_iter().map(|(key, object)| format!("{} = {object}", shown_key(key))).collect();
    if pairs.is_empty() { say!("nothing").to_owned() } else { pairs.join(", ") }
}

fn volatile(server: &Server) -> Vec<Field> {
    let members = shown_set(server.membership().members());
    vec![
        field("members", members, word!("The servers that own parts of the ring, as it sees them (§4.8.1).")),
        field(
            "suspected",
            shown_set(server.suspected),
            word!("The servers it believes are down because they did not answer (§4.8.3)."),
        ),
        field(
            "moving",
            server.moving.len(),
            word!("Keys that it is transferring to their new homes (§4.9)."),
        ),
        field("named", server.named, word!("How many writes it has named; a restart starts a new count.")),
    ]
}

fn sorted(store: &Store) -> Vec<u32> {
    let mut keys: Vec<u32> = store.iter().map(|(key, _)| key).collect();
    tiny_sort::stable::sort(&mut keys);
    keys
}

/// Keys and their values, which the stage shows in miniature.
fn contents(store: &Store) -> TablePanel {
    let keys = sorted(store).into_iter().take(MOST_ROWS);
    let rows = keys.map(|key| vec![shown_key(key), shown_object(&store.get(key))]).collect();
    TablePanel { title: say!("store"), columns: vec![say!("key"), say!("value")], rows }
}

/// Each version with its dot, its causal past and its timestamp.
fn versions(store: &Store) -> TablePanel {
    let mut rows = Vec::new();
    for key in sorted(store).into_iter().take(MOST_ROWS) {
        let object = store.get(key);
        for version in object.versions() {
            rows.push(vec![
                shown_key(key),
                if is_tombstone(&object) {
                    say!("tombstone").to_owned()
                } else {
                    shown_value(Value::Number(version.value.number))
                },
                shown_dot(version.dot),
                shown_vector(&version.past),
                shown_time(version.value.at.0),
            ]);
        }
    }
    TablePanel {
        title: say!("versions"),
        columns: vec![say!("key"), say!("value"), say!("name"), say!("had seen"), say!("timestamp")],
        rows,
    }
}

/// Formats a clock reading, which can be negative.
fn shown_time(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "" };
    format!("{sign}{}", SimDuration(nanos.unsigned_abs()))
}

fn hints(kept: &Kept) -> TablePanel {
    let rows = kept.hints.iter().take(MOST_ROWS);
    let rows =
        rows.map(|((home, key), object)| vec![format!("{home:#}"), shown_key(*key), shown_object(object)]);
    TablePanel {
        title: say!("hints"),
        columns: vec![say!("for"), say!("key"), say!("value")],
        rows: rows.collect(),
    }
}

fn coordinations(coordinations: &Jobs) -> TablePanel {
    let row = |coordination: &Job| {
        let what = match &coordination.task {
            Task::Write(object, _) => say!("write {object}", object = shown_object(object)),
            Task::Read { newest, .. } => say!("read: {object}", object = shown_object(newest)),
        };
        let count = format!("{} of {}", coordination.count(), coordination.needed);
        let missing = shown_set(coordination.asked.without(coordination.answered));
        vec![shown_key(coordination.key), what, count, missing]
    };
    let rows = coordinations.iter().take(MOST_ROWS).map(row).collect();
    TablePanel {
        title: say!("coordinating"),
        columns: vec![say!("key"), say!("what"), say!("answers"), say!("waiting for")],
        rows,
    }
}
