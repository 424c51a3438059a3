// Chord (Stoica and others 2001): servers and keys are hashed onto a ring, and
// a key belongs to the first server at or after it. Fingers reach half, a
// quarter, an eighth of the way around, so a lookup takes about ½ log₂ n hops.

// The published rules for joins and failures can break the ring (Zave 2012).
// These are the corrected ones (Zave 2017). They assume accurate timeouts.
//
// Departures from the papers: the ring is complete at the start; a server
// leaves by crashing and joins by restarting. Keys have no values. Lookups are
// recursive, and one that is lost is repeated along successors alone. One
// message both queries and notifies the successor. A server never drops its
// last successor.

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "restart", "halt"];

const SHOW = #{
    layout: "ring", arrows: ["successor", "fingers"], label: "owns",
    quiet: ["notify", "neighbors", "ping", "pong"],
};

// With false, a joining server learns only its successor, as published.
const CORRECTED = true;
// With false, every lookup walks from successor to successor.
const FINGERS = true;
// Identifiers have M bits, and a successor list has R entries.
const M = 10;
const R = 3;
// In ms.
const LOOK_UP_EVERY = 400;
const STABILIZE_EVERY = 600;
const TIMEOUT = 150;
const ON_DISK = ["has_started"];

fn start() {
    if servers.len() > 2 ** M {
        throw "M is too small for this many servers";
    }
    let hashes = hashes();
    this.identifier = hashes[me - 1];
    this.successors = [];
    this.role = "joining";
    // Stands for the hash function: a server's address gives its identifier.
    this.hashes = hashes;
    this.fingers = [];
    this.fingers.pad(M, me);
    // Its answered lookups of random keys, and their hops in total.
    this.lookups = 0;
    this.total_hops = 0;
    if this.is_founder == true || others.is_empty() {
        this.start_in_ring();
    }
    after(random(1, LOOK_UP_EVERY), "look_up");
    after(random(1, STABILIZE_EVERY), "stabilize");
}

fn first_boot() {
    this.has_started = true;
    // This is not on disk, so after a restart the server has to join.
    this.is_founder = true;
}

// Distinct hashes in ascending order, so that servers are numbered clockwise.
fn hashes() {
    let hashes = [];
    let x = 1;
    while hashes.len() < servers.len() {
        x = x * 48271 % 2147483647;
        if !(x % 2 ** M in hashes) {
            hashes.push(x % 2 ** M);
        }
    }
    hashes.sort();
    hashes
}

fn start_in_ring() {
    let n = servers.len();
    for i in 0..M {
        let key = this.finger_start(i);
        this.fingers[i] = max(this.hashes.index_of(|hash| hash >= key), 0) + 1;
    }
    this.set_predecessor((me + n - 2) % n + 1);
    this.set_successors(servers.extract(me) + servers.extract(0, me));
}

// Whether x lies in (a, b], clockwise. (a, a] is the whole ring.
fn is_within(x, a, b) {
    if a < b { a < x && x <= b } else { a < x || x <= b }
}

// The same for (a, b).
fn is_between(x, a, b) {
    x != b && is_within(x, a, b)
}

fn hash(server) {
    this.hashes[server - 1]
}

// Finger i is the owner of this key.
fn finger_start(i) {
    (this.identifier + 2 ** i) % 2 ** M
}

// Lookups.

fn on_look_up() {
    after(LOOK_UP_EVERY, "look_up");
    let by_fingers = FINGERS && this.wanted == ();
    this.wanted = this.wanted ?? this.next_lookup();
    let m = #{ key: this.wanted.key, origin: me, hops: 0, fingers: by_fingers };
    if this.role == "joining" {
        send(any(others), "find_successor", m);
    } else {
        this.on_find_successor(me, m);
    }
}

// Every third lookup, on average, is the paper's fix_fingers.
fn next_lookup() {
    if this.role == "joining" {
        return #{ key: this.identifier, is_random: false };
    }
    let far = [];
    for i in 0..M {
        if this.fingers[i] != this.successor {
            far.push(this.finger_start(i));
        }
    }
    if !far.is_empty() && random(1, 3) == 1 {
        return #{ key: any(far), is_random: false };
    }
    #{ key: random(0, 2 ** M - 1), is_random: true }
}

fn on_find_successor(from, m) {
    if this.role == "joining" {
        return;
    }
    if !is_within(m.key, this.identifier, this.hash(this.successor)) {
        m.hops += 1;
        send(this.closest_preceding(m), "find_successor", m);
        return;
    }
    let answer = #{ key: m.key, hops: m.hops, successors: this.successors };
    if m.origin == me {
        this.on_found(me, answer);
    } else {
        send(m.origin, "found", answer);
    }
}

// The farthest finger that does not reach the key.
fn closest_preceding(m) {
    if m.fingers {
        for i in range(M - 1, -1, -1) {
            if is_between(this.hash(this.fingers[i]), this.identifier, m.key) {
                return this.fingers[i];
            }
        }
    }
    this.successor
}

// The answer comes from the key's predecessor.
fn on_found(from, m) {
    let wanted = this.wanted;
    if m.key != wanted?.key {
        return;
    }
    this.wanted = ();
    let owner = m.successors[0];
    if this.role == "joining" {
        this.join(from, m.successors);
    } else if wanted.is_random {
        say("{node} finds that key {n} belongs to {node}. Hops: {n}.",
            me, m.key, owner, m.hops);
        this.lookups += 1;
        this.total_hops += m.hops;
    }
    this.fix_fingers(from, owner);
}

// All keys between these two neighbors belong to the second.
fn fix_fingers(before, owner) {
    let low = this.hash(before);
    let high = this.hash(owner);
    for i in 0..M {
        if is_within(this.finger_start(i), low, high) {
            this.fingers[i] = owner;
        }
    }
}

// Maintenance. Server numbers are in ring order, so they can be compared.

fn join(predecessor, successors) {
    // The ring has not yet noticed that this server crashed.
    if successors[0] == me {
        return;
    }
    say("{node} joins between {node} and {node}.",
        me, predecessor, successors[0]);
    this.set_predecessor(predecessor);
    this.set_successors(if CORRECTED { successors } else { [successors[0]] });
}

fn set_predecessor(server) {
    this.predecessor = server;
    this.owns = `${(this.hash(server) + 1) % 2 ** M}–${this.identifier}`;
}

// The list has at most R entries, and goes around the ring at most once.
fn set_successors(list) {
    this.successors = [list[0]];
    for server in list.extract(1, R - 1) {
        let last = this.successors[-1];
        if last != me && is_within(server, last, me) {
            this.successors.push(server);
        }
    }
    if this.successor != list[0] {
        this.successor = list[0];
        this.fix_fingers(me, list[0]);
    }
    this.role = "member";
}

fn on_stabilize() {
    after(STABILIZE_EVERY, "stabilize");
    if this.role == "member" && this.asked == () {
        this.ask(this.successor);
    }
}

fn ask(server) {
    this.asked = server;
    send(server, "notify");
    after(TIMEOUT, "no_neighbors");
}

fn on_notify(from, m) {
    if this.role == "member" {
        send(from, "neighbors",
            #{ predecessor: this.predecessor, successors: this.successors });
        this.rectify(from);
    }
}

fn on_neighbors(from, m) {
    if from != this.asked {
        return;
    }
    this.asked = ();
    stop("no_neighbors");
    this.set_successors([from] + m.successors);
    // A closer server becomes the successor only once it has answered.
    if is_between(m.predecessor, me, from) {
        this.ask(m.predecessor);
    }
}

fn on_no_neighbors() {
    let silent = this.asked;
    this.asked = ();
    if silent == this.successor && this.successors.len() > 1 {
        say("{node} gets no answer from {node} and turns to {node}.",
            me, silent, this.successors[1]);
        this.set_successors(this.successors.extract(1));
        this.ask(this.successor);
    }
}

// A server replaces its predecessor if it is closer, or if that one is dead.
fn rectify(server) {
    if is_between(server, this.predecessor, me) {
        this.set_predecessor(server);
    } else if server != this.predecessor && this.candidate == () {
        this.candidate = server;
        send(this.predecessor, "ping");
        after(TIMEOUT, "no_pong");
    }
}

fn on_ping(from, m) {
    if this.role == "member" {
        send(from, "pong");
    }
}

fn on_pong(from, m) {
    this.candidate = ();
    stop("no_pong");
}

fn on_no_pong() {
    this.set_predecessor(this.candidate);
    this.candidate = ();
}

// The properties. Chord promises nothing if all R successors of a server, or
// all members, crash before the ring has repaired itself.

// Surveys the ring after each crash or start, and otherwise every 100 ms.
// `ring` has the members of the latest ideal ring, and `failed` the servers
// that have crashed since.
fn remember(nodes) {
    let is_change = event.kind == "crash" || event.kind == "start";
    this.is_survey = now > 0 && (is_change || now >= (this.survey_at ?? 0));
    if now == 0 {
        this.ring = servers;
        this.failed = crashed.map(|| this.id);
    } else if event.kind == "crash" && event.server !in this.failed {
        this.failed.push(event.server);
    }
    if !this.is_survey {
        return;
    }
    this.survey_at = now + 100;
    this.misplaced = misplaced(nodes);
    this.was_damaged = this.was_damaged == true || this.misplaced != ();
    if this.misplaced == () && !nodes.is_empty() {
        this.ring = nodes.map(|| this.id);
        this.failed = [];
    }
    this.is_torn = !this.failed.is_empty() && is_torn(this.ring, this.failed);
    let lookups = nodes.map(|| this.lookups);
    if lookups != this.lookups {
        this.lookups = lookups;
        this.answered_at = now;
    }
}

// Whether R servers in a row have failed, or the whole ring.
fn is_torn(ring, failed) {
    let in_a_row = 0;
    for server in servers + servers {
        if server in failed {
            in_a_row += 1;
        } else if server in ring {
            in_a_row = 0;
        }
        if in_a_row == R {
            return true;
        }
    }
    ring.all(|server| server in failed)
}

fn assume_a_successor_survives() {
    if this.is_torn == true {
        not_checked("All successors of one server have crashed.");
    }
}

// A server whose predecessor or successors are not its running neighbors.
fn misplaced(nodes) {
    let ring = nodes.map(|| this.id);
    let twice = ring + ring;
    for i in 0..ring.len() {
        let successors = twice.extract(i + 1, min(R, ring.len()));
        if nodes[i].predecessor != ring[i - 1]
            || nodes[i].successors != successors {
            return ring[i];
        }
    }
}

// For each member, by its number, the first member in its successor list.
fn best_successors(nodes) {
    let members = nodes.filter(|| this.role == "member").map(|| this.id);
    let best = #{};
    for i in 0..nodes.len() {
        let server = nodes[i].id;
        if server in members {
            best[`${server}`] = nodes[i].successors.find(|| this in members);
        }
    }
    best
}

fn is_repairing() {
    this.assume_a_successor_survives();
    this.misplaced != ()
}

// Every member has a running member in its successor list.
fn always_a_live_successor(nodes) {
    if this.is_survey && this.is_repairing() {
        let best = best_successors(nodes);
        for server in servers {
            if `${server}` in best && best[`${server}`] == () {
                fail("{node} knows no running successor.", server);
            }
        }
    }
}

// The members form one ring, which goes around the identifiers once.
fn always_one_ordered_ring(nodes) {
    if !this.is_survey || !this.is_repairing() {
        return;
    }
    // Counts the pointers that pass zero and are part of a cycle.
    let best = best_successors(nodes);
    let turns = 0;
    for server in servers {
        let next = best[`${server}`];
        if next != () && next <= server {
            for step in servers {
                if next != server {
                    next = best[`${next}`];
                }
            }
            turns += if next == server { 1 } else { 0 };
        }
    }
    if turns != 1 {
        fail("The successors go around the ring {n} times.", turns);
    }
}

// While the ring is intact, a lookup names the first server at or after its
// key.
fn always_right_owner(nodes) {
    if event.name != "find_successor" || this.misplaced != () {
        return;
    }
    for message in event.sent {
        if message.name == "found" {
            let key = message.body.key;
            let owner = nodes.find(|| this.identifier >= key) ?? nodes[0];
            if message.body.successors[0] != owner.id {
                fail("{node} assigns key {n} to {node} instead of {node}.",
                    event.server, key, message.body.successors[0], owner.id);
            }
        }
    }
}

// Until the ring first changes, a lookup by fingers takes at most M hops.
fn always_few_hops(nodes) {
    if event.name == "find_successor" && this.was_damaged != true {
        if event.body.fingers && event.body.hops > M {
            fail("The lookup of key {n} has taken {n} hops.",
                event.body.key, event.body.hops);
        }
    }
}

// Every running server ends up with the right predecessor and successors.
fn finally_ideal_ring(nodes) {
    if this.is_repairing() {
        fail("{node} has not found its place in the ring.", this.misplaced);
    }
}

// Lookups keep being answered.
fn finally_lookups_answered(nodes) {
    this.assume_a_successor_survives();
    if now - (this.answered_at ?? 0) > 5 * LOOK_UP_EVERY {
        fail("No lookup is answered.");
    }
}
