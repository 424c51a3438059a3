// Mutual exclusion on a token ring (Le Lann 1977): one token travels around the
// ring, and only the server that has it may enter the critical section. The
// token keeps moving even if nobody wants it.

// The paper also elects a server to replace a lost token. That is left out, so
// any crash stops the ring. A timeout alone cannot do it: a token that is only
// slow would then exist twice.

// How long a server stays in the critical section, in ms.
const WORK = 40;
// The longest time until it wants to enter again, in ms.
const REST = 400;
const ON_DISK = ["boots"];
const SHOW = #{ layout: "ring", arrows: ["successor"], inside: [] };

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "delay", "reordering",
    "timer", "clock",
];
const LIVE_DESPITE = ["pause", "delay", "reordering", "timer", "clock"];

fn start() {
    this.entries = 0;
    this.successor = me % servers.len() + 1;
    // n1 creates the token, but not again after a restart.
    if me == 1 && this.boots == 0 {
        this.pass_token();
    }
    this.boots += 1;
    this.rest();
}

fn first_boot() {
    this.boots = 0;
}

fn rest() {
    this.role = "idle";
    after(random(1, REST), "want");
}

fn on_want() {
    this.role = "waiting";
}

fn pass_token() {
    send(this.successor, "token", #{});
}

fn on_token(from, m) {
    if this.role == "waiting" {
        say("{node} enters the critical section.", me);
        this.role = "holder";
        this.entries += 1;
        after(WORK, "leave");
    } else {
        this.pass_token();
    }
}

fn on_leave() {
    this.pass_token();
    this.rest();
}

// `in_flight` counts the tokens that were sent and have not arrived.
fn remember(nodes) {
    this.watch(nodes);
    this.was_used = this.was_used == true || nodes.some(|| this.entries > 0);
    this.in_flight = (this.in_flight ?? 0) + event.sent.len();
    if event.kind == "message" {
        this.in_flight -= 1;
    }
}

// There is at most one token, at a server or between two.
fn always_at_most_one_token(nodes) {
    let tokens = this.in_flight + nodes.filter(|| this.role == "holder").len();
    if tokens > 1 {
        fail("There are {n} tokens.", tokens);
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
