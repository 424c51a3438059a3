// Mutual exclusion with a coordinator: n1 lets one server at a time into the
// critical section, and queues the others. An entry takes three messages:
// acquire, grant and release.

// This is the textbook's central server algorithm. It has no timeouts, so a
// crash of the coordinator or of the holder blocks everybody. The lock with a
// lease survives the holder's crash.

const COORDINATOR = 1;
// How long a server stays in the critical section, in ms.
const WORK = 40;
// The longest time until it wants to enter again, in ms.
const REST = 400;

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss", "delay", "reordering", "timer", "clock",
];
const LIVE_DESPITE = ["pause", "delay", "reordering", "timer", "clock"];
const SHOW = #{ beside: "queue" };

fn start() {
    if servers.len() < 2 {
        throw "this protocol needs at least 2 servers";
    }
    if me == COORDINATOR {
        this.role = "coordinator";
        // The first server has the grant, and the others wait for it.
        this.queue = [];
    } else {
        this.entries = 0;
        this.rest();
    }
}

fn rest() {
    this.role = "idle";
    after(random(1, REST), "want");
}

fn on_want() {
    this.role = "waiting";
    send(COORDINATOR, "acquire", #{});
}

fn on_acquire(from, m) {
    this.queue.push(from);
    if this.queue.len() == 1 {
        send(from, "grant", #{});
    }
}

fn on_grant(from, m) {
    say("{node} enters the critical section.", me);
    this.role = "holder";
    this.entries += 1;
    after(WORK, "leave");
}

fn on_leave() {
    send(COORDINATOR, "release", #{});
    this.rest();
}

fn on_release(from, m) {
    this.queue.remove(0);
    if !this.queue.is_empty() {
        send(this.queue[0], "grant", #{});
    }
}

// `asked` has the servers whose request has arrived, but is not yet granted.
fn remember(nodes) {
    this.watch(nodes);
    this.was_used = this.was_used == true || nodes.some(|| this.entries > 0);
    this.asked = this.asked ?? [];
    if event.kind == "message" && event.name == "acquire" {
        this.asked.push(event.from);
    }
    for message in event.sent {
        if message.name == "grant" && message.to != this.asked.shift() {
            this.favored = message.to;
        }
    }
}

// The coordinator grants requests in the order in which they arrive.
fn always_first_come_first_served(nodes) {
    if this.favored != () {
        fail("{node} is served out of turn.", this.favored);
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
