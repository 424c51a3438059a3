// The Byzantine generals (Lamport, Shostak and Pease 1982): n1 orders the others to attack or to retreat, and a traitor may tell each of them something else. All who are loyal obey the same order despite M traitors, if there are at least 3 M + 1 generals and no message is lost.

const M = 1;
const TRAITORS = [3];

fn start() {
    this.order = "?";
    this.role = if me in TRAITORS { "traitor" } else if me == 1 { "commander" } else { "waiting" };
    after(2000 - now % 2000, "begin");
}

fn on_begin() {
    after(2000 - now % 2000, "begin");
    // Whoever was paused comes too late for this order.
    if now % 2000 > 100 { return; }
    this.number = now / 2000;
    this.heard = #{};
    if me == 1 {
        this.order = any(["attack", "retreat"]);
        if this.order == "attack" { say("{node} wants an attack.", me); } else { say("{node} wants a retreat.", me); }
        this.tell(this.order, []);
    } else if this.role != "traitor" {
        this.order = "?";
        this.role = "waiting";
        // Messages take far less, so what is missing then was never sent.
        after(500, "decide");
    }
}

// Tells an order to all who have not passed it on already.
fn tell(order, through) {
    if this.role == "traitor" { say("{node} is a traitor and tells each of the others what it likes.", me); }
    let m = #{ number: this.number, through: through };
    for other in others.filter(|other| !(other in through)) {
        if this.role == "traitor" { order = any(["attack", "retreat"]); }
        if order == "attack" { send(other, "attack", m); } else { send(other, "retreat", m); }
    }
}

fn on_attack(from, m) { this.hear("attack", from, m); }
fn on_retreat(from, m) { this.hear("retreat", from, m); }

fn hear(order, from, m) {
    let through = m.through + [from];
    if m.number != this.number || `${through}` in this.heard { return; }
    this.heard[`${through}`] = order;
    if through.len() <= M { this.tell(order, through); }
}

fn on_decide() {
    this.order = this.order_through([1]);
    this.role = "done";
    if this.order == "attack" { say("{node} attacks.", me); } else { say("{node} retreats.", me); }
}

// The order that came through these generals. The last of them may have lied, so it is what most have heard from it. A tie means retreat.
fn order_through(through) {
    let told = this.heard[`${through}`] ?? "retreat";
    if through.len() > M { return told; }
    let orders = [told];
    for other in others.filter(|other| !(other in through)) { orders.push(this.order_through(through + [other])); }
    let attacks = orders.filter(|order| order == "attack").len();
    if 2 * attacks > orders.len() { "attack" } else { "retreat" }
}

// Two loyal lieutenants obey different orders.
fn never_divided(nodes) {
    let done = nodes.filter(|node| node.role == "done");
    for one in done {
        for other in done {
            if one.number == other.number && one.order != other.order { return true; }
        }
    }
    false
}

// A loyal lieutenant does not obey the loyal commander.
fn never_disobeyed(nodes) {
    for commander in nodes.filter(|node| node.role == "commander") {
        for other in nodes.filter(|node| node.role == "done") {
            if commander.number == other.number && commander.order != other.order { return true; }
        }
    }
    false
}
