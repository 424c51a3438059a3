// The φ accrual failure detector (Hayashibara and others 2004): the others
// monitor the heartbeats of n1. Their suspicion φ grows with its silence, and
// grows faster where heartbeats have been regular. The plot shows 1000 φ.

// φ = -log10 P(later), where P(later) is the probability that a heartbeat takes
// even longer, if the intervals between heartbeats are normally distributed.
// So φ is 0.301 after the mean interval, 1 at 10 %, and 2 at 1 %.
//
// Departures from the paper:
// - Scripts have only integers, so φ comes from a table, which ends at 15.2.
// - The deviation has a minimum, or a steady link would leave no margin.
// - A sample has a maximum, or one outage would hide the next for a long time.
// - A monitor starts as if a heartbeat had just arrived on time.

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "restart", "halt"];

// A monitor suspects n1 while φ is at least this. At most 15.
const THRESHOLD = 8;
// How many intervals a monitor remembers.
const WINDOW = 20;
// Times are in ms.
const HEARTBEAT_EVERY = 100;
const CHECK_EVERY = 20;
const MIN_DEVIATION = 10;
const MAX_SAMPLE = 500;
// 1000 φ, from 4 standard deviations below the mean to 8 above, in halves.
const TABLE = [
    0, 0, 1, 3, 10, 30, 75, 160, 301,
    511, 800, 1175, 1643, 2207, 2870, 3633, 4499,
    5469, 6543, 7721, 9006, 10396, 11893, 13496, 15206
];
const SHOW = #{
    plot: "milli_phi", limit: 1000 * THRESHOLD,
    inside: [], trouble: "suspecting",
};

fn start() {
    if me == 1 {
        this.role = "monitored";
        every(HEARTBEAT_EVERY, "beat");
        return;
    }
    this.milli_phi = 0;
    this.role = "trusting";
    this.last_arrival = now;
    this.intervals = [];
    this.sample(HEARTBEAT_EVERY);
    every(CHECK_EVERY, "check");
}

fn on_beat() {
    send(others, "heartbeat");
}

fn on_heartbeat(from, m) {
    this.sample(min(now - this.last_arrival, MAX_SAMPLE));
    this.last_arrival = now;
    this.milli_phi = 0;
    if this.role == "suspecting" {
        this.role = "trusting";
        say("{node} hears from {node} again and trusts it.", me, from);
    }
}

// Estimates the distribution from the latest intervals.
fn sample(interval) {
    this.intervals.push(interval);
    if this.intervals.len() > WINDOW {
        this.intervals.shift();
    }
    let count = this.intervals.len();
    let sum = 0;
    let squares = 0;
    for one in this.intervals {
        sum += one;
        squares += one * one;
    }
    let variance = (count * squares - sum * sum) / (count * count);
    this.mean = sum / count;
    this.deviation = MIN_DEVIATION;
    while this.deviation * this.deviation < variance {
        this.deviation += 1;
    }
}

fn on_check() {
    let silence = now - this.last_arrival;
    this.milli_phi = look_up(1000 * (silence - this.mean) / this.deviation);
    if this.milli_phi >= 1000 * THRESHOLD && this.role == "trusting" {
        this.role = "suspecting";
        say("{node} has heard nothing from {node} for {n} ms and suspects it.",
            me, 1, silence);
    }
}

// 1000 φ at `z` thousandths of a standard deviation above the mean.
fn look_up(z) {
    let place = max(z + 4000, 0);
    let row = place / 500;
    if row >= TABLE.len() - 1 {
        return TABLE[-1];
    }
    TABLE[row] + (TABLE[row + 1] - TABLE[row]) * (place % 500) / 500
}

// Whether n1 has ever crashed, and the φ of each monitor at its latest step.
fn remember(nodes) {
    this.latest = this.latest ?? servers.map(|| 0);
    let id = event.server;
    if event.kind == "crash" {
        this.has_crashed = this.has_crashed == true || id == 1;
    } else if id != 1 && event.kind != "none" {
        let phi = nodes.find(|| this.id == id).milli_phi;
        if event.kind == "timer" && phi < this.latest[id - 1] {
            this.fallen = id;
        }
        this.latest[id - 1] = phi;
    }
}

// Suspicion accrues: φ falls only when a heartbeat arrives.
fn always_accruing(nodes) {
    if this.fallen != () {
        fail("At {node}, φ falls without a heartbeat.", this.fallen);
    }
}

// No server is suspected before it crashes. A pause, a wall or a slow link
// violates this.
fn always_strong_accuracy(nodes) {
    if this.has_crashed != true {
        let node = nodes.find(|| this.role == "suspecting");
        if node != () {
            fail("{node} suspects {node}, which is up.", node.id, 1);
        }
    }
}

// In the end, every monitor suspects n1 if it is down, and trusts it otherwise.
fn finally_right(nodes) {
    let is_up = !nodes.is_empty() && nodes[0].id == 1;
    let right = if is_up { "trusting" } else { "suspecting" };
    let node = nodes.find(|| this.id != 1 && this.role != right);
    if node != () && is_up {
        fail("{node} does not trust {node}, which is up.", node.id, 1);
    } else if node != () {
        fail("{node} trusts {node}, which is down.", node.id, 1);
    }
}
