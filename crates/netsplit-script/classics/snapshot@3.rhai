// A snapshot of a running system (Chandy and Lamport 1985): servers keep
// sending each other money. Markers separate the payments before the snapshot
// from those after it, so that it counts all the money exactly once.

// As in the paper, channels must lose nothing and keep their order, and servers
// must not crash. The paper records the sequence of messages in each channel;
// a server here keeps only their sum. Only n1 starts a snapshot, and only once.
// The recorded parts stay at their servers: no message collects them.

// What a search for failures may assume.
const SAFE_DESPITE = ["pause", "delay", "timer"];

const EACH = 100;
const SNAPSHOT_AT = 500;
const SHOW = #{ inside: "money", beside: ["seen", "waits_for"] };

fn start() {
    if servers.len() < 2 {
        throw "this protocol needs at least 2 servers";
    }
    this.money = EACH;
    // The recorded state of this server, and of its incoming channels.
    this.seen = ();
    this.under_way = 0;
    // The senders whose channels are still being recorded.
    this.waits_for = [];
    every(random(30, 70), "pay");
    if me == 1 {
        after(SNAPSHOT_AT, "picture");
    }
}

fn on_pay() {
    let amount = random(1, 10);
    if amount <= this.money {
        this.money -= amount;
        send(any(others), "money", #{ amount: amount });
    }
}

fn on_money(from, m) {
    this.money += m.amount;
    // It left before the sender recorded, and arrives after this server did.
    if from in this.waits_for {
        this.under_way += m.amount;
    }
}

fn on_picture() {
    if this.seen == () {
        this.record();
    }
}

// The marker-sending rule: record, then send a marker before any other message.
fn record() {
    this.seen = this.money;
    this.waits_for = others;
    say("{node} records its balance: {n}.", me, this.seen);
    send(others, "marker");
}

// The marker-receiving rule. The channel of the first marker is recorded empty.
fn on_marker(from, m) {
    if this.seen == () {
        this.record();
    }
    this.waits_for.retain(|sender| sender != from);
}

// For each server, even after it crashes: what it has recorded, and the money
// that it `sent` to and `received` from each server before it recorded.
fn remember(nodes) {
    this.parts = this.parts ?? servers.map(|| #{
        sent: servers.map(|| 0),
        received: servers.map(|| 0),
        is_complete: false,
    });
    let node = nodes.find(|| this.id == event.server);
    if node != () {
        this.parts[node.id - 1].observe(node);
    }
}

// Updates one of the `parts`, which is `this` here.
fn observe(node) {
    if this.seen == () {
        if event.kind == "message" && event.name == "money" {
            this.received[event.from - 1] += event.body.amount;
        }
        for message in event.sent {
            if message.name == "money" {
                this.sent[message.to - 1] += message.body.amount;
            }
        }
    }
    if node.seen != () {
        this.seen = node.seen;
        this.under_way = node.under_way;
        this.is_complete = node.waits_for.is_empty();
    }
}

fn total(amounts) {
    amounts.reduce(|sum, amount| sum + amount, 0)
}

// A complete snapshot counts all the money exactly once.
fn always_all_the_money(nodes) {
    if this.parts.all(|| this.is_complete) {
        let sum = total(this.parts.map(|| this.seen + this.under_way));
        if sum != EACH * servers.len() {
            fail("The snapshot counts {text} instead of {text}.",
                sum, EACH * servers.len());
        }
    }
}

// A server records the balance that it has at that moment, and keeps it.
fn always_true_balance(nodes) {
    let part = this.parts[event.server - 1];
    if part.seen == () {
        return;
    }
    let balance = EACH + total(part.received) - total(part.sent);
    if part.seen != balance {
        fail("{node} has recorded {text}, but its balance was {text}.",
            event.server, part.seen, balance);
    }
}

// Money that is received before the snapshot was also sent before it.
fn always_consistent_cut(nodes) {
    let to = event.server - 1;
    for (received, from) in this.parts[to].received {
        let sent = this.parts[from].sent[to];
        if received > sent {
            fail("In the snapshot, {node} got {n} from {node}, which sent {n}.",
                to + 1, received, from + 1, sent);
        }
    }
}

// Channels hold what was sent before the snapshot and received after it.
fn always_true_channels(nodes) {
    let to = event.server - 1;
    let part = this.parts[to];
    if !part.is_complete {
        return;
    }
    let sent = total(this.parts.map(|| this.sent[to]));
    let in_flight = sent - total(part.received);
    if part.under_way != in_flight {
        fail("{node} records {text} in its channels, but they held {text}.",
            event.server, part.under_way, in_flight);
    }
}

// Every server completes its part of the snapshot, unless one crashes.
fn finally_complete(nodes) {
    if now < SNAPSHOT_AT {
        return;
    }
    let i = this.parts.index_of(|| !this.is_complete);
    if i >= 0 {
        if nodes.len() < servers.len() {
            not_checked("A server is down.");
        }
        fail("{node} has not completed its part of the snapshot.", i + 1);
    }
}
