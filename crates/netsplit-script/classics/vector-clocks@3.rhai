// The vector clock (Fidge 1988, Mattern 1989): every server counts its own
// events, and tracks how many it knows of at each other server. One event
// happened before another exactly if its vector is lower.

// These are Mattern's rules. A vector is lower than another if they differ and
// none of its entries is higher. The papers have no restarts: here a server
// restarts with zeros, which violates the clock condition.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];
const SHOW = #{ beside: "clock" };

fn start() {
    this.clock = servers.map(|| 0);
    every(random(80, 160), "work");
}

// Servers are numbered from 1, and lists from 0.
fn tick() {
    this.clock[me - 1] += 1;
}

// Whatever the sender knew of is now in the receiver's past as well.
fn merge(timestamp) {
    for i in 0..servers.len() {
        this.clock[i] = max(this.clock[i], timestamp[i]);
    }
}

fn on_work() {
    this.tick();
    if !others.is_empty() {
        send(any(others), "note", #{ clock: this.clock });
    }
}

fn on_note(from, m) {
    this.merge(m.clock);
    this.tick();
    say("{node} knows of {n} events at {node} now.",
        me, this.clock[from - 1], from);
}

// An event has at most two direct causes: the previous event at its server,
// and the sending of the message that it receives. By induction, comparing it
// with these checks that a happened before b exactly if a has the lower vector.

// `step` has the vectors of the current event and of its direct causes.
fn remember(nodes) {
    this.latest = this.latest ?? servers.map(|| servers.map(|| 0));
    this.events = this.events ?? servers.map(|| 0);
    this.step = ();
    if event.kind != "timer" && event.kind != "message" {
        return;
    }
    let i = event.server - 1;
    let clock = nodes.find(|| this.id == event.server).clock;
    let causes = [this.latest[i]];
    if event.kind == "message" {
        causes.push(event.body.clock);
    }
    this.step = #{ clock: clock, causes: causes };
    this.latest[i] = clock;
    this.events[i] += 1;
}

fn is_lower(one, other) {
    for i in 0..one.len() {
        if one[i] > other[i] {
            return false;
        }
    }
    one != other
}

// If a happened before b, then a has the lower vector.
fn always_later_than_its_causes(nodes) {
    for cause in this.step?.causes ?? [] {
        if !is_lower(cause, this.step.clock) {
            fail("{node} has an event at {text} with a cause at {text}.",
                event.server, this.step.clock, cause);
        }
    }
}

// If a has a lower vector than b, then a happened before b.
fn never_ordered_without_cause(nodes) {
    for (count, i) in this.step?.clock ?? [] {
        let is_known = i == event.server - 1;
        for cause in this.step.causes {
            is_known = is_known || cause[i] >= count;
        }
        if !is_known {
            fail("{node} counts {n} events at {node}, but has heard of fewer.",
                event.server, count, i + 1);
        }
    }
}

// No vector counts more events at a server than have happened there.
fn never_ahead_of_its_source(nodes) {
    for (count, i) in this.step?.clock ?? [] {
        if count > this.events[i] {
            fail("{node} counts {n} events at {node}, which has had only {n}.",
                event.server, count, i + 1, this.events[i]);
        }
    }
}

// A message carries the time of the event that sends it.
fn always_stamped_when_sent(nodes) {
    if this.step == () {
        return;
    }
    for message in event.sent {
        if message.body.clock != this.step.clock {
            fail("{node} sends the timestamp {text} at time {text}.",
                event.server, message.body.clock, this.step.clock);
        }
    }
}

// A server can tell the time from its start.
fn always_a_time(nodes) {
    if event.kind == "start" {
        for node in nodes.filter(|| this.clock == ()) {
            fail("{node} has no clock.", node.id);
        }
    }
}
