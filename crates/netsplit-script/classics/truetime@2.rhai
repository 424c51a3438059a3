// TrueTime and commit wait (Corbett and others 2012): a clock answers with an
// interval that contains the true time. A write takes the end of the interval
// as its timestamp, and is answered once that has certainly passed. So a later
// transaction never gets an earlier timestamp, at any server.

// Departures from the paper (Spanner):
// - A transaction reads or writes one key, which one server stores. There are
//   no locks, no Paxos groups and no two-phase commit.
// - n1 is the only time master, and its clock must be right.
// - Polls are 50 times as frequent and DRIFT is 50 times as large. Near the
//   master, epsilon is the same sawtooth from 1 to 7 ms.
// - Clocks are read in whole milliseconds, so timestamps can be equal.

// No clock may jump, or drift by more than DRIFT.
const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];
const CONSISTENCY = "linearizable";
const SHOW = #{
    names: ["GPS"], clock: "offset", uncertainty: "epsilon",
    beside: "timestamp", quiet: ["poll", "time"],
};

const COMMIT_WAIT = true;
const MASTER = 1;
const POLL = 600;
// The most that a clock gains or loses, in ms per second.
const DRIFT = 10;
// How many versions of a key are kept.
const KEPT = 4;
// One field, so that a crash cannot leave half of it written.
const ON_DISK = ["store"];

fn first_boot() {
    // No write gets a timestamp at or below `closed` any more. `clients` has
    // the number of each client's last write.
    this.store = #{ versions: #{}, closed: 0, clients: #{} };
}

fn start() {
    if servers.len() < 2 { throw "this protocol needs at least 2 servers"; }
    if me == MASTER { return; }
    // The latest transaction that began here is `transaction`, at `timestamp`.
    this.timestamp = 0;
    this.role = "idle";
    // The answers that wait for their timestamp to pass.
    this.held = #{};
    this.on_ask();
    every(POLL, "ask");
    every(50, "tick");
}

// TrueTime (§3).

fn on_ask() { send(MASTER, "poll", #{ asked: now }); }

fn on_poll(from, m) { send(from, "time", #{ asked: m.asked, time: now }); }

fn on_time(from, m) {
    let round_trip = now - m.asked;
    this.offset = m.time - m.asked - round_trip / 2;
    this.sample = #{ asked: m.asked, epsilon: 1 + (round_trip + 1) / 2 };
    this.on_tick();
}

// Reads the clock. Its uncertainty grows with the age of the sample.
fn on_tick() {
    if this.sample == () { return; }
    let age = max(0, now - this.sample.asked);
    this.epsilon = this.sample.epsilon + (age * DRIFT + 500) / 1000;
    this.time = now + this.offset;
}

fn tt_now() {
    this.on_tick();
    #{ earliest: this.time - this.epsilon, latest: this.time + this.epsilon }
}

// Transactions (§4.1).

// The server that stores a key.
fn leader(key) { 2 + key[-1].to_int() % (servers.len() - 1) }

fn versions(key) { this.store.versions[key] ?? [#{ s: 0, value: () }] }

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    if me == MASTER || (r.op == "write" && me != leader(r.key)) {
        return redirect(r, leader(r.key));
    }
    if this.sample == () { return; }
    // The start rule: the timestamp is no earlier than the true time.
    let s = this.tt_now().latest;
    if r.op == "write" { return this.write(r, max(s, this.store.closed + 1)); }
    this.begin(r, s);
    send(leader(r.key), "read_at", #{ r: r, s: s });
}

fn begin(r, s) {
    this.transaction = r;
    this.timestamp = s;
    say("{node} gives a transaction the timestamp {text}.", me, s);
}

fn write(r, s) {
    if r.number <= (this.store.clients[`c${r.client}`] ?? -1) { return; }
    this.begin(r, s);
    let version = #{ s: s, value: r.value };
    let versions = this.versions(r.key) + [version];
    versions.chop(KEPT);
    this.store.versions[r.key] = versions;
    this.store.closed = s;
    this.store.clients[`c${r.client}`] = r.number;
    this.answer(r, version);
}

// A read sees the last version at or before its timestamp.
fn on_read_at(from, m) {
    if this.sample == () { return; }
    this.store.closed = max(this.store.closed, m.s);
    let visible = this.versions(m.r.key).filter(|version| version.s <= m.s);
    if visible.is_empty() { return refuse(m.r); }
    this.answer(m.r, visible[-1]);
}

// Commit wait: no client learns of a version until its timestamp has passed.
fn answer(r, version) {
    this.held[`c${r.client} ${r.number}`] = #{ r: r, version: version };
    this.on_wait();
}

fn on_wait() {
    let earliest = this.tt_now().earliest;
    let waits = [];
    for name in this.held.keys() {
        let left = this.held[name].version.s - earliest;
        if COMMIT_WAIT && left > 0 {
            waits.push(left);
        } else {
            let held = this.held.remove(name);
            reply(held.r, held.version.value);
        }
    }
    this.role = "idle";
    if waits.is_empty() { return; }
    this.role = "waiting";
    waits.sort();
    after(waits[0], "wait");
}

// `begun` is the timestamp of a transaction that begins in this event, and
// `committed` the highest timestamp of a write that was answered before it.
fn remember(nodes) {
    if this.seen == () {
        this.seen = servers.map(|| ());
        this.writes = #{};
    }
    this.begun = ();
    this.committed = this.answered;
    if event.kind == "request" {
        let node = nodes.find(|| this.id == event.server);
        let r = node.transaction;
        if r != () && this.seen[node.id - 1] != [r, node.timestamp] {
            this.seen[node.id - 1] = [r, node.timestamp];
            this.begun = node.timestamp;
            if r.op == "write" {
                let write = #{ number: r.number, s: this.begun };
                this.writes[`${r.client}`] = write;
            }
        }
    }
    for answer in event.replies {
        let write = this.writes[`${answer.client}`];
        if write?.number == answer.number && write.s > (this.answered?.s ?? 0) {
            this.answered = write;
        }
    }
}

// A transaction that begins after a write was answered has no earlier
// timestamp than that write.
fn always_external_consistency(nodes) {
    if this.begun == () || this.committed == () { return; }
    if this.begun < this.committed.s {
        fail("{node} gives a later transaction an earlier time: {n} after {n}.",
            event.server, this.begun, this.committed.s);
    }
}

// A clock's interval contains the true time, give or take 1 ms of rounding.
fn always_true_time_in_the_interval(nodes) {
    if event.kind != "timer" || event.name != "tick" { return; }
    let node = nodes.find(|| this.id == event.server);
    if node.time != () && abs(node.time - now) > node.epsilon + 1 {
        fail("The clock of {node} is wrong by {n} ms, but its bound is {text}.",
            node.id, abs(node.time - now), node.epsilon);
    }
}
