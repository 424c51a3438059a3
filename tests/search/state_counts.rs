//! An exhaustive search visits exactly the states of an enumeration that shares no code with it. Each protocol is
//! written twice: as a script, and as a Rust function.

use std::collections::BTreeSet;

use netsplit_explore::find::exhaustive::{Bounds, Ending};

use super::exhaustive::{NONE, finish, start};

/// The sender, the recipient, and a name.
type Message = (usize, usize, &'static str);
/// A durable field and a volatile one.
type Server = (usize, usize);
/// Restarts and timers come as messages from the server itself.
type Handler = fn(&mut Server, Message) -> Vec<Message>;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    servers: [Server; 3],
    network: Vec<Message>,
    /// Restarts, timers and duplicates.
    left: [u8; 3],
}

/// With `stale`, steps without effect are left out, and so are ignored messages with these names.
fn enumerate(handle: Handler, bounds: Bounds, stale: Option<&[&str]>) -> u64 {
    let is_ignored = |servers: [Server; 3], message: Message| {
        let mut server = servers[message.1 - 1];
        handle(&mut server, message).is_empty() && server == servers[message.1 - 1]
    };
    let step = |mut state: State, message: Message| {
        state.network.extend(handle(&mut state.servers[message.1 - 1], message));
        state.network.retain(|it| {
            !(stale.is_some_and(|names| names.contains(&it.2)) && is_ignored(state.servers, *it))
        });
        state.network.sort_unstable();
        state
    };
    let empty = State {
        servers: [(0, 0); 3],
        network: Vec::new(),
        left: [bounds.restarts, bounds.timers, bounds.duplicates],
    };
    let (mut seen, mut stack) =
        (BTreeSet::new(), vec![(1..=3).map(|id| (id, id, "start")).fold(empty, step)]);
    while let Some(state) = stack.pop() {
        if !seen.insert(state.clone()) {
            continue;
        }
        let matters = |message: Message| stale.is_none() || !is_ignored(state.servers, message);
        for (position, message) in state.network.iter().enumerate().filter(|(_, it)| matters(**it)) {
            let mut next = state.clone();
            next.network.remove(position);
            stack.push(step(next, *message));
        }
        let own = (1..=3).flat_map(|id| [(0, (id, id, "start")), (1, (id, id, "timer"))]);
        for (bound, message) in own.chain(state.network.iter().map(|it| (2, *it))) {
            if state.left[bound] > 0 && matters(message) {
                let mut next = state.clone();
                next.left[bound] -= 1;
                stack.push(step(next, message));
            }
        }
    }
    seen.len() as u64
}

fn assert_same_counts(script: &str, handle: Handler, bounds: Bounds, stale: &[&str]) {
    let new = || start(script, bounds).expect("it can be checked");
    let plain = || new().without_reductions();
    let counts =
        [plain(), plain().without_caches(), new(), new().without_caches()].map(finish).map(|search| {
            assert_eq!(search.ending(), Some(&Ending::Complete));
            search.states()
        });
    let [all, reduced] = [None, Some(stale)].map(|stale| enumerate(handle, bounds, stale));
    println!("enumerated: {all}, reduced {reduced}; searched, with and without the cache: {counts:?}");
    assert_eq!(counts, [all, all, reduced, reduced]);
}

fn to_others(me: usize, name: &'static str) -> Vec<Message> {
    (1..=3).filter(|id| *id != me).map(|id| (me, id, name)).collect()
}

#[test]
fn an_election_with_timers_a_restart_and_a_duplicate() {
    let script = r#"const ON_DISK = ["voted"];
        fn first_boot() { this.voted = 0; }
        fn start() { this.leads = false; every(random(100, 200), "timer"); }
        fn on_timer() { if this.voted in [0, me] { this.voted = me; send(others, "ask"); } }
        fn on_ask(from, m) { if this.voted in [0, from] { this.voted = from; send(from, "vote"); } }
        fn on_vote(from, m) { this.leads = true; }
        fn always_one_leader(nodes) { nodes.filter(|| this.leads).len() <= 1 }"#;
    let handle: Handler = |(voted, leads), (from, me, name)| match name {
        "start" | "vote" => {
            *leads = (name == "vote").into();
            Vec::new()
        }
        _ if ![0, from].contains(voted) => Vec::new(),
        _ => {
            *voted = from;
            if name == "timer" { to_others(me, "ask") } else { vec![(me, from, "vote")] }
        }
    };
    // A spare vote counts again after a restart, so it is not stale.
    assert_same_counts(script, handle, Bounds { restarts: 1, timers: 2, duplicates: 1, ..NONE }, &["ask"]);
}

#[test]
fn two_phase_commit_with_restarts() {
    let script = r#"const ON_DISK = ["phase"];
        fn first_boot() { this.phase = 0; }
        fn start() { this.yes = 0; if me == 1 && this.phase == 0 { send(others, "prepare"); } }
        fn on_prepare(from, m) { if this.phase < 2 { this.phase = 1; send(from, "yes"); } }
        fn on_yes(from, m) {
            if this.phase == 2 { return; }
            this.yes |= 1 << from;
            if this.yes == 12 { this.phase = 2; send(others, "commit"); }
        }
        fn on_commit(from, m) { this.phase = 2; }
        fn always_prepared(nodes) { nodes.all(|| this.phase < 2) || nodes.all(|| this.phase > 0) }"#;
    let handle: Handler = |(phase, yes), (from, me, name)| {
        match name {
            "start" => {
                *yes = 0;
                if me == 1 && *phase == 0 {
                    return to_others(me, "prepare");
                }
            }
            _ if *phase == 2 => {}
            "prepare" => {
                *phase = 1;
                return vec![(me, from, "yes")];
            }
            "yes" => {
                *yes |= 1 << from;
                if *yes == 12 {
                    *phase = 2;
                    return to_others(me, "commit");
                }
            }
            _ => *phase = 2,
        }
        Vec::new()
    };
    assert_same_counts(script, handle, Bounds { restarts: 2, duplicates: 1, ..NONE }, &["prepare", "commit"]);
}
