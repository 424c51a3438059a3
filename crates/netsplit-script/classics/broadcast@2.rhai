// Broadcast (Hadzilacos and Toueg 1994): a server receives a message, but
// delivers it to the application only when the chosen order allows. The cells
// below a server show what it has delivered.

// Each kind of broadcast here adds one guarantee to the one before:
// - best-effort: all servers deliver a message, unless its sender crashes.
// - reliable: if one running server delivers it, all of them do.
// - fifo: the messages of one sender are delivered in the order of sending.
// - causal: a message comes after all that its sender had delivered by then.
// - total: all servers deliver in the same order.
//
// Departures from the paper:
// - Causal order uses vector clocks (Birman, Schiper and Stephenson 1991).
// - Total order is its causal atomic broadcast; total order alone implies
//   neither FIFO nor causal order. It relies on one sequencer, and stops if
//   that crashes. To survive the crash is as hard as consensus: see Zab.
// As in the paper, links lose nothing and crashed servers stay down.

const KINDS = ["best-effort", "reliable", "fifo", "causal", "total"];
// The kind that the servers run.
const ORDER = "causal";
// The kind that the properties demand. Try a stronger one.
const SPEC = ORDER;
// How often the conversation below takes place.
const ROUNDS = 2;

const ALICE = 1;
const BOB = 2;
const CAROL = 3;
const SHOW = #{
    names: ["Alice", "Bob", "Carol", "Dave"],
    label: "delivered", beside: "held",
};

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss", "duplication", "delay", "reordering",
    "timer", "clock",
];
const LIVE_DESPITE = if ORDER == "total" {
    ["pause", "duplication", "delay", "reordering", "timer", "clock"]
} else {
    ["crash", "pause", "duplication", "delay", "reordering", "timer", "clock"]
};

fn start() {
    if ORDER !in KINDS || SPEC !in KINDS {
        throw `ORDER and SPEC must each be one of ${KINDS}`;
    }
    this.sent = 0;
    this.delivered = [];
    // The texts that may not be delivered yet, and their messages.
    this.held = [];
    this.buffer = #{};
    // How many messages of each server were delivered: a vector clock.
    this.clock = servers.map(|| 0);
    this.role = "member";
    if is_sequencer() {
        this.role = "sequencer";
    }
    if me == ALICE {
        after(100, "ask");
    } else if me == CAROL {
        after(100, "remark");
    }
}

fn is_sequencer() {
    ORDER == "total" && me == servers[-1]
}

fn broadcast() {
    this.sent += 1;
    let text = text_of(me, this.sent);
    let m = #{ text: text, sender: me, number: this.sent, clock: this.clock };
    say("{node} broadcasts {text}.", me, text);
    if ORDER == "total" {
        send(servers[-1], "submit", m);
    } else {
        this.on_message(me, m);
    }
}

fn on_submit(from, m) {
    this.on_message(from, m);
}

fn on_message(from, m) {
    if m.text in this.delivered || m.text in this.held {
        return;
    }
    // Eager reliable broadcast: the sender may have crashed halfway through,
    // so every server sends the message too. That makes n(n - 1) in all.
    let relays = ORDER != "best-effort";
    if (from == me || relays) && !is_sequencer() {
        send(others, "message", m);
    }
    this.held.push(m.text);
    this.buffer[m.text] = m;
    // Each delivery may release another message.
    while this.deliver_one() {}
    if m.text in this.held {
        say("{node} holds {text} back.", me, m.text);
    }
}

fn deliver_one() {
    for text in this.held {
        let m = this.buffer[text];
        if this.may_deliver(m) {
            this.deliver(m);
            return true;
        }
    }
    false
}

fn may_deliver(m) {
    let is_next = m.number == this.clock[m.sender - 1] + 1;
    if ORDER == "fifo" {
        is_next
    } else if ORDER == "causal" || is_sequencer() {
        is_next && covers(this.clock, m.clock)
    } else if ORDER == "total" {
        m.position == this.delivered.len() + 1
    } else {
        true
    }
}

fn covers(clock, other) {
    servers.all(|id| clock[id - 1] >= other[id - 1])
}

fn deliver(m) {
    this.held.remove(this.held.index_of(m.text));
    this.buffer.remove(m.text);
    this.delivered.push(m.text);
    this.clock[m.sender - 1] += 1;
    say("{node} delivers {text}.", me, m.text);
    // The sequencer's own order becomes everybody's.
    if is_sequencer() {
        m.position = this.delivered.len();
        send(others, "message", m);
    }
    if me == BOB && m.sender == ALICE && m.number % 2 == 1 {
        after(1, "reply");
    }
}

// The conversation: Alice asks A1 and adds A2. Bob replies to A1 with B1.
// Meanwhile Carol says C1, which is unrelated. Each timer is one broadcast.

fn text_of(sender, number) {
    ["A", "B", "C"][sender - 1] + number
}

fn on_ask() {
    this.broadcast();
    after(2, "add");
}

fn on_add() {
    this.broadcast();
    if this.sent < 2 * ROUNDS {
        after(400, "ask");
    }
}

fn on_reply() {
    this.broadcast();
}

fn on_remark() {
    this.broadcast();
    if this.sent < ROUNDS {
        after(400, "remark");
    }
}

// The properties see only broadcasts and deliveries, not clocks or positions.

// `said` and `logs` have what each server has broadcast and delivered. `past`
// has, for each message, what its sender had broadcast and delivered before.
fn remember(nodes) {
    if this.past == () {
        this.past = #{};
        this.said = servers.map(|| []);
        this.logs = servers.map(|| []);
    }
    // The places in the current server's log that this event has filled.
    this.fresh = [];
    if event.kind == "crash" {
        this.find_gaps(nodes.map(|| this.id));
    }
    if event.kind != "timer" && event.kind != "message" {
        return;
    }
    let i = event.server - 1;
    if event.kind == "timer" {
        let text = text_of(event.server, this.said[i].len() + 1);
        this.past[text] = #{ own: this.said[i], delivered: this.logs[i] };
        this.said[i].push(text);
    }
    let log = nodes.find(|| this.id == event.server).delivered;
    for place in this.logs[i].len()..log.len() {
        this.fresh.push(place);
    }
    if event.kind == "timer" || log != this.logs[i] {
        this.logs[i] = log;
        this.find_gaps(nodes.map(|| this.id));
    }
}

// Looks for a message that a running server lacks, among those that running
// servers have broadcast and among those that they have delivered.
fn find_gaps(running) {
    this.validity_gap = gap(running, this.said, this.logs);
    this.agreement_gap = gap(running, this.logs, this.logs);
}

fn gap(running, owed, logs) {
    let texts = [];
    for id in running {
        texts += owed[id - 1];
    }
    texts.sort();
    texts.dedup();
    for id in running {
        for text in texts {
            if text !in logs[id - 1] {
                return #{ server: id, text: text };
            }
        }
    }
}

fn demands(kind) {
    KINDS.index_of(SPEC) >= KINDS.index_of(kind)
}

// A server delivers only messages that were broadcast, and each at most once.
fn always_integrity(nodes) {
    for place in this.fresh {
        let log = this.logs[event.server - 1];
        if log[place] !in this.past || log.index_of(log[place]) < place {
            fail("{node} delivers {text} more often than it was broadcast.",
                event.server, log[place]);
        }
    }
}

// Deliveries are in the order that SPEC demands, if any: FIFO, causal or total.
fn always_in_the_specified_order(nodes) {
    for place in this.fresh {
        let log = this.logs[event.server - 1];
        let text = log[place];
        let before = log.extract(0, place);
        let skipped = this.past[text]?.own?.find(|| this !in before);
        if demands("fifo") && skipped != () {
            fail("Not FIFO: {node} delivers {text} before {text}.",
                event.server, text, skipped);
        }
        let cause = this.past[text]?.delivered?.find(|| this !in before);
        if demands("causal") && cause != () {
            fail("Not causal: {node} delivers {text} before {text}.",
                event.server, text, cause);
        }
        for (other, i) in this.logs {
            if demands("total") && place < other.len() && other[place] != text {
                fail(
                    "Not total: {node} has {text} where {node} has {text}.",
                    event.server, text, i + 1, other[place]
                );
            }
        }
    }
}

// Every running server delivers what a running server has broadcast.
fn finally_validity(nodes) {
    if this.past.is_empty() && nodes.some(|| this.id == ALICE) {
        fail("{node} has not broadcast anything.", ALICE);
    }
    let gap = this.validity_gap;
    if gap != () {
        fail("{node} has not delivered {text}.", gap.server, gap.text);
    }
}

// Unless SPEC is best-effort, all running servers deliver the same messages.
fn finally_agreement(nodes) {
    let gap = this.agreement_gap;
    if gap != () && demands("reliable") {
        fail("{node} has not delivered {text}.", gap.server, gap.text);
    }
}
