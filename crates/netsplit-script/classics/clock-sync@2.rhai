// Clock synchronization (Cristian 1989, NTP): every server asks its parent in
// a tree for the time, and corrects its clock from four timestamps. It cannot
// measure how the round trip divides between the two ways, so it may be wrong
// by up to half of it.

// Departures from NTP (Mills 1991):
// - A server has one source and takes every answer. NTP filters the answers of
//   several sources, and outvotes those that are wrong.
// - A correction is a step. NTP changes the clock's rate for small ones.
// - Polls are far more frequent and drift is far larger, so that they show.

// The clock of n1 must be right, and no other may drift by more than DRIFT.
const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];
const LIVE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];
const SHOW = #{
    names: ["GPS"], layout: "tree", children: 2,
    clock: "offset", uncertainty: "bound", inside: [],
};

const SOURCE = 1;
const POLL = 500;
// The most that a clock gains or loses, in ms per second.
const DRIFT = 50;
// Clocks are read in whole milliseconds.
const ROUNDING = 2;

fn start() {
    // The corrected clock is `now + offset`.
    this.offset = 0;
    // How wrong it can be at most. Unknown until the first answer.
    this.bound = ();
    this.sample = ();
    this.polls = #{};
    this.on_tick();
    every(100, "tick");
    if me != SOURCE { after(random(50, 250), "ask"); }
}

fn parent(server) { server / 2 }

// Reads the corrected clock. The bound grows with the age of the sample.
fn on_tick() {
    this.time = now + this.offset;
    if me == SOURCE {
        this.bound = 0;
    } else if this.sample != () {
        let age = max(0, now - this.sample.t1);
        this.bound = this.sample.bound + age * DRIFT / 1000;
    }
}

fn on_ask() {
    this.asked = now;
    send(parent(me), "poll", #{ t1: now });
    after(POLL, "ask");
}

// A server takes a while to answer, which is why t2 and t3 differ.
fn on_poll(from, m) {
    if this.bound == () { return; }
    this.polls[`${from}`] = #{ from: from, t1: m.t1, arrived: now };
    after(10, "serve");
}

fn on_serve() {
    this.on_tick();
    for poll in this.polls.values() {
        send(poll.from, "answer", #{
            t1: poll.t1, t2: poll.arrived + this.offset, t3: this.time,
            bound: this.bound,
        });
    }
    this.polls = #{};
}

fn on_answer(from, m) {
    // Only the first answer to the latest poll counts.
    if m.t1 != this.asked { return; }
    this.asked = ();
    let t4 = now;
    this.round_trip = (t4 - m.t1) - (m.t3 - m.t2);
    // This is exact if both ways took equally long.
    this.offset = ((m.t2 - m.t1) + (m.t3 - t4)) / 2;
    let bound = m.bound + this.round_trip / 2 + ROUNDING;
    this.sample = #{ t1: m.t1, bound: bound };
    this.on_tick();
    say("{node} sets its offset to {text} ms after a round trip of {text} ms.",
        me, this.offset, this.round_trip);
}

// When each server last took a sample, in true time.
fn remember(nodes) {
    this.sampled = this.sampled ?? servers.map(|| 0);
    if event.kind == "message" && event.name == "answer" {
        let node = nodes.find(|| this.id == event.server);
        if node.sample?.t1 == event.body.t1 {
            this.sampled[node.id - 1] = now;
        }
    }
}

// A corrected clock differs from the true time by no more than its bound.
fn always_within_the_bound(nodes) {
    if event.kind != "timer" || event.name != "tick" { return; }
    let node = nodes.find(|| this.id == event.server);
    let error = abs(node.time - now);
    if node.bound != () && error > node.bound {
        fail("The clock of {node} is wrong by {n} ms, but its bound is {text}.",
            node.id, error, node.bound);
    }
}

// A server keeps correcting its clock while all servers above it are up.
fn finally_synchronized(nodes) {
    let connected = [];
    for id in nodes.map(|| this.id) {
        if id != SOURCE && !(parent(id) in connected) { continue; }
        connected.push(id);
        if id != SOURCE && now - this.sampled[id - 1] > 4 * POLL {
            fail("{node} no longer corrects its clock.", id);
        }
    }
    if connected.len() < nodes.len() {
        not_checked("A server has lost its source of time.");
    }
}
