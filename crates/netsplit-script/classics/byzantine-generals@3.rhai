// The Byzantine generals (Lamport, Shostak and Pease 1982): n1 orders the
// others to attack or to retreat, and a traitor may tell each of them something
// else. All who are loyal obey the same order despite M traitors, if there are
// at least 3 M + 1 generals and no message is lost.

// This is the oral message algorithm OM(M). A general that crashes, or whose
// messages are lost or late, counts as a traitor. The departures:
// - The recursion is unrolled: a message lists the generals that it came
//   through, and the majorities are taken at the end.
// - A lieutenant that receives no order does not pass on "retreat". The result
//   is the same, because the others read its silence as "retreat".
// - Traitors lie at random. The paper also allows them to collude.
// - The algorithm runs again in every period, so clocks must be synchronized.

// What a search for failures may assume.
const SAFE_DESPITE = [];

const M = 1;
const TRAITORS = [3];
const COMMANDER = 1;
const ORDERS = ["attack", "retreat"];
// In milliseconds. M + 1 messages in a row must arrive before the deadline.
const PERIOD = 2000;
const DEADLINE = 500;
const SHOW = #{ inside: "order", beside: [] };

fn start() {
    this.order = "?";
    if me in TRAITORS {
        this.role = "traitor";
    } else if me == COMMANDER {
        this.role = "commander";
    } else {
        this.role = "waiting";
    }
    await_next_period();
}

fn await_next_period() {
    after(PERIOD - now % PERIOD, "begin");
}

fn on_begin() {
    await_next_period();
    // A general that was paused is too late for this order.
    if now % PERIOD > 100 { return; }
    this.number = now / PERIOD;
    this.heard = #{};
    if me == COMMANDER {
        this.command();
    } else if this.role != "traitor" {
        this.order = "?";
        this.role = "waiting";
        after(DEADLINE, "decide");
    }
}

// Step 1. The commander sends its order to every lieutenant.
fn command() {
    this.order = any(ORDERS);
    if this.order == "attack" {
        say("{node} wants an attack.", me);
    } else {
        say("{node} wants a retreat.", me);
    }
    this.tell(this.order, []);
}

// Sends an order to the generals that it has not come through.
fn tell(order, through) {
    if this.role == "traitor" {
        say("{node} is a traitor and tells each of the others what it likes.",
            me);
    }
    let m = #{ number: this.number, through: through };
    for other in others_except(through) {
        let told = if this.role == "traitor" { any(ORDERS) } else { order };
        if told == "attack" {
            send(other, "attack", m);
        } else {
            send(other, "retreat", m);
        }
    }
}

fn others_except(generals) {
    others.filter(|other| other !in generals)
}

fn on_attack(from, m) {
    this.hear("attack", from, m);
}

fn on_retreat(from, m) {
    this.hear("retreat", from, m);
}

// Step 2. The lieutenant is the commander of the next level of the recursion.
fn hear(order, from, m) {
    // The receiver adds the sender, so a traitor cannot pose as another (A2).
    let through = m.through + [from];
    if m.number != this.number || `${through}` in this.heard { return; }
    this.heard[`${through}`] = order;
    if through.len() <= M { this.tell(order, through); }
}

// The deadline is how a lieutenant detects that a message is missing (A3).
fn on_decide() {
    this.order = this.order_through([COMMANDER]);
    this.role = "done";
    if this.order == "attack" {
        say("{node} attacks.", me);
    } else {
        say("{node} retreats.", me);
    }
}

// Step 3. The last of these generals may have lied, so its order is taken to
// be the majority of what it told this lieutenant and each of the others.
fn order_through(through) {
    let received = this.heard[`${through}`] ?? "retreat";
    if through.len() > M { return received; }
    let orders = [received];
    for other in others_except(through) {
        orders.push(this.order_through(through + [other]));
    }
    majority_of(orders)
}

// A tie means retreat.
fn majority_of(orders) {
    let attacks = orders.filter(|order| order == "attack").len();
    if 2 * attacks > orders.len() { "attack" } else { "retreat" }
}

// The loyal commander's order, and the latest decision of each lieutenant,
// which outlives a crash. The properties check a decision when it is made.
fn remember(nodes) {
    this.decisions = this.decisions ?? #{};
    this.latest = ();
    if event.kind == "crash" && event.server == COMMANDER {
        // It may have reached only some lieutenants, as a traitor would.
        this.command = ();
    }
    for node in nodes {
        if node.id != event.server { continue; }
        let current = #{ id: node.id, number: node.number, order: node.order };
        if node.role == "commander" { this.command = current; }
        if node.role == "done" && this.decisions[`n${node.id}`] != current {
            this.previous = this.decisions[`n${node.id}`];
            this.latest = current;
            this.decisions[`n${node.id}`] = current;
        }
    }
}

fn conflict(one, other) {
    other != () && one.number == other.number && one.order != other.order
}

// Two loyal lieutenants obey different orders. The paper's condition IC1 rules
// this out.
fn never_divided(nodes) {
    if this.latest == () { return; }
    for other in this.decisions.values() {
        if conflict(this.latest, other) {
            fail("{node} decides to {text}, but {node} has decided to {text}.",
                this.latest.id, this.latest.order, other.id, other.order);
        }
    }
}

// A loyal lieutenant does not obey the loyal commander. The paper's condition
// IC2 rules this out.
fn never_disobeyed(nodes) {
    if this.latest != () && conflict(this.latest, this.command) {
        fail("{node} decides to {text}, but the loyal {node} said {text}.",
            this.latest.id, this.latest.order, COMMANDER, this.command.order);
    }
}

// A loyal lieutenant never changes its decision about an order.
fn always_integrity(nodes) {
    if this.latest != () && conflict(this.latest, this.previous) {
        fail("{node} has changed its decision from {text} to {text}.",
            this.latest.id, this.previous.order, this.latest.order);
    }
}

// Every loyal lieutenant decides, even if no order arrives.
fn finally_termination(nodes) {
    if now < PERIOD {
        return;
    }
    for node in nodes {
        let is_loyal_lieutenant = node.id != COMMANDER && node.id !in TRAITORS;
        if is_loyal_lieutenant && node.role != "done" {
            fail("{node} is still waiting for an order.", node.id);
        }
    }
}
