//! Answers to "why not?" questions: why an operation has no response, why home replicas disagree, and why a
//! stand-in still holds hints.

use netsplit_sim::describe::{Answer, Ask, Question, Sentence, Subject, shown_key, shown_value};
use netsplit_sim::history::{OpRow, Value};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::sentence;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::QuorumReplication;
use super::config::Config;
use super::job::Job;
use super::level::{Level, always_overlap, fit_apart};
use super::placement::Placement;
use super::views::cluster::replicas;
use super::views::server::kept;

/// Why do the home replicas disagree?
const AGREE: u8 = 0;
/// Why does a stand-in still hold hints?
const HINTS: u8 = 1;
/// Why does an operation have no response?
const ANSWERED: u8 = 2;
/// Can a read be stale at these levels?
const STALE: u8 = 3;
/// Why has a ring change not finished?
const CHANGED: u8 = 4;

/// Maximum number of keys that an answer lists.
const MOST_KEYS: usize = 4;

/// The values held by each home replica of a key.
type Held = Vec<(NodeId, Vec<i64>)>;

/// The questions that apply at the cursor.
pub(super) fn questions(world: &World<QuorumReplication>, run: &dyn Run, about: Subject) -> Vec<Question> {
    let question = |number, label: String| vec![Question { ask: Ask { subject: about, number }, label }];
    match about {
        Subject::System => [
            (
                !unfinished_change(world, run).is_empty(),
                CHANGED,
                say!("Why has the ring change not finished?"),
            ),
            (!differing(world).is_empty(), AGREE, say!("Why do the home servers hold different values?")),
            (world.config().is_cassandra(), STALE, say!("Can a read be stale at these levels?")),
        ]
        .into_iter()
        .filter(|(applies, ..)| *applies)
        .flat_map(|(_, number, label)| question(number, label.to_owned()))
        .collect(),
        Subject::Node(id) if !hints(world, id).is_empty() => {
            question(HINTS, say!("Why does {id} still hold hints?", id))
        }
        Subject::Operation(row) if waiting(world, run, row).is_some() => {
            question(ANSWERED, say!("Why is it not answered?").to_owned())
        }
        Subject::Node(_) | Subject::Operation(_) | Subject::Entry(..) => Vec::new(),
    }
}

/// Answers a question at the cursor.
pub(super) fn answer(world: &World<QuorumReplication>, run: &dyn Run, ask: Ask) -> Answer {
    let sentences = match (ask.subject, ask.number) {
        (Subject::System, AGREE) => disagree(world),
        (Subject::System, STALE) => overlap(world),
        (Subject::System, CHANGED) => unfinished_change(world, run),
        (Subject::Node(id), HINTS) => keeps(world, run, id),
        (Subject::Operation(row), ANSWERED) => unanswered(world, run, row),
        _ => Vec::new(),
    };
    if sentences.is_empty() {
        return Answer { sentences: vec![sentence!("Nothing like that applies here.")] };
    }
    Answer { sentences }
}

/// Keys whose home replicas disagree, with the values that each replica holds.
fn differing(world: &World<QuorumReplication>) -> Vec<(u32, Held)> {
    let replicas = replicas(world).into_iter();
    let keys = replicas.map(|(key, held)| (key, held.into_iter().collect::<Held>()));
    keys.filter(|(_, held)| held.iter().any(|(_, numbers)| *numbers != held[0].1)).collect()
}

/// §4.6, §4.7, §5: lists the differences and the mechanisms that would make the replicas converge.
fn disagree(world: &World<QuorumReplication>) -> Vec<Sentence> {
    let config = world.config();
    let mut told: Vec<Sentence> = Vec::new();
    for (key, held) in differing(world).into_iter().take(MOST_KEYS) {
        let mut holding = Sentence::default();
        for (place, (id, numbers)) in held.iter().enumerate() {
            let values = shown_numbers(numbers);
            let one = sentence!("{id} holds {values}", id, values);
            holding = if place == 0 { one } else { sentence!("{holding}, {one}", holding, one) };
        }
        let key = shown_key(key);
        told.push(sentence!("For {key}, {holding}.", key, holding).of("§4.5"));
    }
    let means = [
        (config.read_repair, say!("a read that finds the difference (read_repair)")),
        (config.hinted_handoff, say!("a handoff of hints (hinted_handoff)")),
        (config.anti_entropy, say!("a comparison of Merkle trees (anti_entropy)")),
    ];
    let means: Vec<&str> = means.iter().filter(|(on, _)| *on).map(|(_, means)| *means).collect();
    if !told.is_empty() {
        let means = match means.as_slice() {
            [] => say!("only a later write").to_owned(),
            several => several.join(say!(", or ")),
        };
        told.push(sentence!("They can converge through {means}.", means).of("§4.7"));
    }
    told
}

fn shown_numbers(numbers: &[i64]) -> String {
    let shown: Vec<String> = numbers.iter().map(|number| shown_value(Value::Number(*number))).collect();
    if shown.is_empty() { say!("nothing").to_owned() } else { shown.join(" | ") }
}

/// The hints that a server holds, as (home, key) pairs.
fn hints(world: &World<QuorumReplication>, id: NodeId) -> Vec<(NodeId, u32)> {
    let exists = !id.is_client() && world.topology().contains(id);
    let Some(server) = exists.then(|| world.server(id)).flatten() else { return Vec::new() };
    kept(world.config(), server, world.disk(id)).hints.keys().copied().collect()
}

fn keeps(world: &World<QuorumReplication>, run: &dyn Run, id: NodeId) -> Vec<Sentence> {
    let mut told = Vec::new();
    for (home, key) in hints(world, id).into_iter().take(MOST_KEYS) {
        let keeps = sentence!(
            "{id} stores {key} for {home}, {why, select, crashed {which has crashed} paused {which is paused} \
             cut {which is behind a wall} other {which has not answered yet}}.",
            id,
            key = shown_key(key),
            home,
            why = silence(run, id, home)
        );
        told.push(keeps.of("§4.6"));
    }
    if !world.config().hinted_handoff && !told.is_empty() {
        told.push(sentence!("It never hands off hints: hinted_handoff is off.").of("§4.6"));
    }
    told
}

/// Why a node has not replied yet, based on state that is visible on the stage but not to the servers.
fn silence(run: &dyn Run, from: NodeId, to: NodeId) -> &'static str {
    let cut = run.is_cut(Link::new(from, to)) || run.is_cut(Link::new(to, from));
    match run.status(to) {
        Status::Crashed => "crashed",
        Status::Paused => "paused",
        Status::Up if cut => "cut",
        Status::Up => "slow",
    }
}

/// The coordinator of an operation that is still in progress, and its state for that operation.
fn waiting<'a>(world: &'a World<QuorumReplication>, run: &dyn Run, row: u32) -> Option<(NodeId, &'a Job)> {
    let row: &OpRow = run.history().get(row as usize)?;
    if row.returned_by(run.step()).is_some() {
        return None;
    }
    let pending = world.client(row.client).pending?;
    let server = world.server(pending.asked)?;
    let mine = |coordination: &&Job| coordination.ticket == pending.ticket && !coordination.told;
    server.coordinations.iter().find(mine).map(|coordination| (pending.asked, coordination))
}

/// §4.5: reports how many replicas have replied, and what is known about the others.
fn unanswered(world: &World<QuorumReplication>, run: &dyn Run, row: u32) -> Vec<Sentence> {
    let Some((id, coordination)) = waiting(world, run, row) else { return Vec::new() };
    let (count, needed) = (coordination.count(), coordination.needed);
    let mut told = vec![
        sentence!("{id} has {count} of the {needed} answers that it needs.", id, count, needed).of("§4.5"),
    ];
    if coordination.is_repairing() {
        told.push(sentence!(
            "The replies differed, so it answers only once enough replicas have stored the newest version."
        ));
    }
    let helps = |id: &NodeId| {
        coordination.demand.as_ref().is_none_or(|demand| demand.is_helped_by(*id, coordination.answered))
    };
    for missing in coordination.asked.without(coordination.answered).iter().filter(helps) {
        let waits = if missing == id {
            sentence!("It is waiting for its own disk.")
        } else {
            waits_for(run, id, missing)
        };
        told.push(waits.of("§4.5"));
    }
    told
}

fn waits_for(run: &dyn Run, id: NodeId, missing: NodeId) -> Sentence {
    sentence!(
        "It is waiting for {missing}, {why, select, crashed {which has crashed} paused {which is paused} \
                 cut {which is behind a wall} other {which has not answered yet}}.",
        missing,
        why = silence(run, id, missing)
    )
}

/// Names the members for which the driver of a gradual change waits.
fn unfinished_change(world: &World<QuorumReplication>, run: &dyn Run) -> Vec<Sentence> {
    let awaited = |id| Some((id, world.server(id)?.transition.awaited.as_ref()?.1));
    let Some((id, servers)) = world.topology().servers().find_map(awaited) else { return Vec::new() };
    let rule = sentence!(
        "{id} takes each step only once every member is ready. A dead member has to be removed first.",
        id
    );
    [rule]
        .into_iter()
        .chain(servers.iter().filter(|other| *other != id).map(|other| waits_for(run, id, other)))
        .collect()
}

/// For each pair of levels that the clients use, says whether their replies must overlap.
fn overlap(world: &World<QuorumReplication>) -> Vec<Sentence> {
    let factors = Placement::of(world).factors;
    let clients = Vec::from_iter(world.topology().clients().map(|id| world.config_of(id)));
    let used = |level_of: fn(&Config) -> Level| {
        Vec::from_iter(
            Level::ASCENDING
                .into_iter()
                .filter(|level| clients.iter().any(|client| level_of(client) == *level)),
        )
    };
    let told = |write: Level, read: Level| {
        let misses_locally = (0..factors.len())
            .any(|region| fit_apart(&[(write, region), (read, region)], &factors, &factors));
        let (overlaps, write, read) = (always_overlap(write, read, &factors), write.name(), read.name());
        if overlaps {
            sentence!(
                "A read at {read} always meets a replica that acknowledged a write at {write}.",
                read,
                write
            )
        } else if misses_locally {
            sentence!(
                "A read at {read} can miss a write at {write}: their replies need have no replica in common.",
                read,
                write
            )
        } else {
            sentence!(
                "A read at {read} meets a write at {write} from its own region, but can miss one from another.",
                read,
                write
            )
        }
    };
    let (writes, reads) = (used(|client| client.write_level), used(|client| client.read_level));
    writes.iter().flat_map(|write| reads.iter().map(|read| told(*write, *read))).collect()
}
