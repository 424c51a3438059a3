// A snapshot of a running system (Chandy and Lamport 1985): servers send each other money all the time. Markers part what belongs into the picture from what comes later, so that nothing is missing in it and nothing is there twice.

const EACH = 100;

fn start() {
    this.money = EACH;
    this.seen = ();
    this.under_way = 0;
    this.waits_for = [];
    every(random(30, 70), "pay");
    if me == 1 { after(500, "picture"); }
}

fn on_pay() {
    let amount = random(1, 10);
    if amount > this.money { return; }
    this.money -= amount;
    send(any(others), "money", #{ amount: amount });
}

fn on_money(from, m) {
    this.money += m.amount;
    // It was under way when the picture was taken.
    if this.waits_for.contains(from) { this.under_way += m.amount; }
}

fn on_picture() {
    this.record(0);
}

// Writes down what it has, and says so on every link before anything else.
fn record(marked_by) {
    this.seen = this.money;
    this.waits_for = others.filter(|other| other != marked_by);
    say("{node} writes down what it has: {n}.", me, this.money);
    send(others, "marker");
}

fn on_marker(from, m) {
    if this.seen == () { this.record(from); }
    else { this.waits_for.retain(|other| other != from); }
}

// Once the picture is complete, all the money is in it, once.
fn always_all_the_money(nodes) {
    let sum = 0;
    for node in nodes {
        if node.seen == () || node.waits_for.len() > 0 { return true; }
        sum += node.seen + node.under_way;
    }
    sum == EACH * nodes.len()
}
