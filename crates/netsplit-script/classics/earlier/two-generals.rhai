// The two generals (Akkoyunlu and others 1975, Gray 1978): they must attack
// together or not at all, and can only send messengers. However often they
// acknowledge each other, the last messenger may be lost.

// No protocol solves this if messages can be lost. This one is correct only if
// every messenger arrives before dawn. Further servers take no part.

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "halt", "duplication"];

const SHOW = #{ names: ["Alice", "Bob"] };

// The proposal, its acknowledgment, the acknowledgment of that, and so on.
const MESSENGERS = 4;
// The time that the generals allow for each messenger, in ms.
const TRIP = 50;

fn start() {
    if servers.len() < 2 {
        throw "This protocol needs at least 2 servers.";
    }
    if me > 2 {
        this.role = "bystander";
        return;
    }
    // The number of the latest messenger that has arrived here.
    this.heard = 0;
    this.role = "waiting";
    after(MESSENGERS * TRIP, "dawn");
    if me == 1 {
        say("{node} proposes to attack at dawn.", me);
        send(2, "propose", #{ number: 1 });
    }
}

fn on_propose(from, m) {
    this.acknowledge(from, m.number);
}

fn on_ack(from, m) {
    this.acknowledge(from, m.number);
}

fn acknowledge(from, number) {
    if number <= this.heard {
        return;
    }
    this.heard = number;
    if number < MESSENGERS {
        send(from, "ack", #{ number: number + 1 });
    }
}

fn on_dawn() {
    // Odd messengers go to Bob, and even ones to Alice.
    let gets_last = MESSENGERS % 2 != me % 2;
    let expected = if gets_last { MESSENGERS } else { MESSENGERS - 1 };
    if this.heard == expected {
        this.role = "attacking";
        say("{node} has received every expected messenger and attacks.", me);
    } else {
        this.role = "retreating";
        say("{node} is missing a messenger and retreats.", me);
    }
}

// Who has decided what, and which messengers have left but not arrived.
fn remember(nodes) {
    this.missing = this.missing ?? [];
    for message in event.sent {
        this.missing.push(message.body.number);
    }
    if event.kind == "message" {
        let number = event.body.number;
        this.missing.retain(|other| other != number);
    }
    for node in nodes {
        if node.role == "attacking" {
            this.attacker = node.id;
        } else if node.role == "retreating" && this.retreater == () {
            this.retreater = node.id;
            this.had_reason = !this.missing.is_empty() || !crashed.is_empty();
        }
    }
}

// No general attacks while the other retreats.
fn always_agreement(nodes) {
    if this.attacker != () && this.retreater != () {
        fail("{node} attacks alone: {node} retreats.",
            this.attacker, this.retreater);
    }
}

// A general retreats only if a messenger is missing or a server has crashed.
fn always_validity(nodes) {
    if this.retreater != () && !this.had_reason {
        fail("{node} retreats although every messenger has arrived.",
            this.retreater);
    }
}

// In the end, every running general has decided.
fn finally_decided(nodes) {
    for node in nodes {
        if node.role == "waiting" {
            fail("{node} is still waiting for a messenger.", node.id);
        }
    }
}
