// Lamport's clock: give every event a time, so that causes come before their
// effects.
//
// The servers work on their own and send each other notes. For each event, the
// checks call one of your three functions, and then take this.clock as the time
// of that event. It must be higher than the time of the server's previous
// event, even if the server has restarted since. The time at which a note is
// received must be higher than the time at which it was sent. Count events, not
// milliseconds: no clock may exceed the number of events on all servers so far.
//
// Servers crash, restart and pause. Notes are lost, duplicated and reordered.

// The names of the fields of `this` that survive a crash.
const ON_DISK = [
    // BEGIN SOLUTION
    "clock",
    // END SOLUTION
];

// Runs when a server starts with an empty disk.
fn first_boot() {
    this.clock = 0;
}

// The server does something that involves no other server.
fn local_event() {
    // BEGIN SOLUTION
    this.clock += 1;
    // END SOLUTION
}

// The server sends a note. Return the stamp that the note carries.
fn send_event() {
    // BEGIN SOLUTION
    this.clock += 1;
    this.clock
    // END SOLUTION
}

// The server receives a note with this stamp.
fn receive_event(stamp) {
    // BEGIN SOLUTION
    this.clock = max(this.clock, stamp) + 1;
    // END SOLUTION
}

// CHECKS

const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer",
];
const LIVE_DESPITE = SAFE_DESPITE;
const CONSISTENCY = "none";
const FIELD_TYPES = #{ clock: "number?" };

fn start() {
    every(random(100, 250), "work");
}

fn on_work() {
    if others.is_empty() || random(1, 3) == 1 {
        this.local_event();
        return;
    }
    let stamp = this.send_event();
    send(any(others), "note", #{ stamp: stamp, sent_at: this.clock });
}

fn on_note(from, m) {
    this.receive_event(m.stamp);
}

// `step` has the times of the current event and of its server's previous one.
fn remember(nodes) {
    if this.times == () {
        this.times = servers.map(|| 0);
        this.events = 0;
    }
    this.step = ();
    if event.name != "work" && event.name != "note" { return; }
    let server = event.server;
    let time = nodes.find(|| this.id == server).clock;
    this.step = #{ before: this.times[server - 1], time: time };
    this.times[server - 1] = time;
    this.events += 1;
    if event.kind == "message" { this.last_note = now; }
}

// Each note carries a stamp.
fn always_stamped(nodes) {
    if event.sent.some(|note| note.body.stamp == ()) {
        fail("send_event returned nothing at {node}. End it with the stamp.",
            event.server);
    }
}

// Each event has a higher time than the previous one at its server.
fn always_increasing(nodes) {
    if this.step != () && !(this.step.time > this.step.before) {
        fail("{node} has an event at time {text} after one at time {text}.",
            event.server, this.step.time, this.step.before);
    }
}

// A note is received at a higher time than it was sent.
fn always_received_after_sent(nodes) {
    if this.step == () || event.kind != "message" { return; }
    if !(this.step.time > event.body.sent_at) {
        fail("{node} receives at time {text} what {node} sent at time {text}.",
            event.server, this.step.time, event.from, event.body.sent_at);
    }
}

// No clock exceeds the number of events on all servers so far.
fn always_counting_events(nodes) {
    if this.step != () && this.step.time > this.events {
        fail("{node} is at time {text} after only {n} events.",
            event.server, this.step.time, this.events);
    }
}

// The servers keep exchanging notes.
fn finally_notes_arrive(nodes) {
    this.last_note != () && now - this.last_note < 1000
}
