// Lamport's clock (1978): every event increments a counter. A message carries
// the time of its sender, and the receiver advances its own clock past it.

// IR1, IR2, C1 and C2 are the paper's names for its rules and conditions. Its
// total order, which breaks ties by server, is left out. The paper has no
// restarts: here a server restarts at 0, which violates C1.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];

fn start() {
    this.clock = 0;
    every(random(80, 160), "work");
}

fn on_work() {
    // IR1: the clock advances between any two events.
    this.clock += 1;
    if others.is_empty() {
        return;
    }
    // IR2 (a): a message carries the time at which it is sent.
    send(any(others), "note", #{ clock: this.clock });
}

fn on_note(from, m) {
    // IR2 (b): receiving is later than sending, and than every earlier event.
    this.clock = max(this.clock, m.clock) + 1;
    say("{node} receives time {n} from {node} and advances to {n}.",
        me, m.clock, from, this.clock);
}

// The clock condition: if a happened before b, then a has the lower time.
// "Happened before" is transitive, so it is enough to check C1 and C2.

// `step` has the times of the current event and of its server's previous one.
fn remember(nodes) {
    this.latest = this.latest ?? servers.map(|| 0);
    this.step = ();
    if event.kind == "timer" || event.kind == "message" {
        let clock = nodes.find(|| this.id == event.server).clock;
        this.step = #{ before: this.latest[event.server - 1], after: clock };
        this.latest[event.server - 1] = clock;
    }
}

// C1: each event has a higher time than the previous one at its server.
fn always_increasing(nodes) {
    if this.step != () && this.step.after <= this.step.before {
        fail("{node} has an event at time {text} after one at time {text}.",
            event.server, this.step.after, this.step.before);
    }
}

// A message carries the time of the event that sends it.
fn always_stamped_when_sent(nodes) {
    if this.step == () {
        return;
    }
    for message in event.sent {
        if message.body.clock != this.step.after {
            fail("{node} sends the timestamp {text} at time {text}.",
                event.server, message.body.clock, this.step.after);
        }
    }
}

// C2: a message is received at a higher time than it was sent.
fn always_past_what_was_heard(nodes) {
    if event.kind == "message" && this.step.after <= event.body.clock {
        fail("{node} receives at time {text} what {node} sent at time {text}.",
            event.server, this.step.after, event.from, event.body.clock);
    }
}
