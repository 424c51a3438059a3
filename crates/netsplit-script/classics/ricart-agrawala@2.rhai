// Ricart and Agrawala's mutual exclusion (1981): a server asks all others, and
// enters the critical section once all have replied. A server with an earlier
// request defers its reply. An entry takes 2(n - 1) messages.

// Departures from the paper:
// - The paper sketches how to remove a failed server after a timeout. That is
//   left out, so any crash blocks everybody.
// - A server's own request also raises its highest sequence number, which makes
//   that number a Lamport clock.

// How long a server stays in the critical section, in ms.
const WORK = 40;
// The longest time until it wants to enter again, in ms.
const REST = 400;

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss", "delay", "reordering", "timer", "clock",
];
const LIVE_DESPITE = ["pause", "delay", "reordering", "timer", "clock"];
const SHOW = #{ inside: "number", beside: "deferred", arrows: "deferred" };

fn start() {
    // The sequence number of this server's latest request.
    this.number = 0;
    // The servers that get their reply when this one leaves.
    this.deferred = [];
    this.highest_number = 0;
    this.outstanding_replies = 0;
    this.entries = 0;
    this.rest();
}

fn rest() {
    this.role = "idle";
    after(random(1, REST), "want");
}

fn on_want() {
    this.role = "waiting";
    this.highest_number += 1;
    this.number = this.highest_number;
    this.outstanding_replies = others.len();
    send(others, "ask", #{ number: this.number });
    this.try_to_enter();
}

// The paper's REQUEST. The lower number goes first, then the lower server.
fn on_ask(from, m) {
    this.highest_number = max(this.highest_number, m.number);
    let is_first = this.number < m.number
        || this.number == m.number && me < from;
    if this.role != "idle" && is_first {
        this.deferred.push(from);
    } else {
        send(from, "reply", #{});
    }
}

fn on_reply(from, m) {
    this.outstanding_replies -= 1;
    this.try_to_enter();
}

fn try_to_enter() {
    if this.outstanding_replies == 0 {
        say("{node} enters the critical section.", me);
        this.role = "holder";
        this.entries += 1;
        after(WORK, "leave");
    }
}

fn on_leave() {
    send(this.deferred, "reply", #{});
    this.deferred = [];
    this.rest();
}

// `last` and `previous` are the requests of the two latest entries.
fn remember(nodes) {
    this.watch(nodes);
    this.was_used = this.was_used == true || nodes.some(|| this.entries > 0);
    let node = nodes.find(|| this.id == event.server && this.role == "holder");
    if node != () && this.last != #{ id: node.id, number: node.number } {
        this.previous = this.last;
        this.last = #{ id: node.id, number: node.number };
    }
}

// Servers enter in the order of their sequence numbers.
fn always_in_request_order(nodes) {
    if this.previous != () && this.last.number < this.previous.number {
        fail("{node} enters with number {n} after {node} with {n}.",
            this.last.id, this.last.number,
            this.previous.id, this.previous.number);
    }
}

// At most one server is in the critical section.
fn always_mutual_exclusion(nodes) {
    let holders = nodes.filter(|| this.role == "holder");
    if holders.len() > 1 {
        fail("{node} and {node} are both in the critical section.",
            holders[0].id, holders[1].id);
    }
}

// Watches the servers in turn, and stays with one for as long as it waits.
fn watch(nodes) {
    let id = this.watched ?? 1;
    this.waits = nodes.some(|| this.id == id && this.role == "waiting");
    this.watched = if this.waits { id } else { id % servers.len() + 1 };
}

// Every server that waits enters the critical section.
fn finally_no_starvation(nodes) {
    if this.waits {
        fail("{node} still waits for the critical section.", this.watched);
    }
}

// Some server enters the critical section.
fn finally_used(nodes) {
    if !this.was_used && now > REST {
        fail("No server has entered the critical section.");
    }
}
