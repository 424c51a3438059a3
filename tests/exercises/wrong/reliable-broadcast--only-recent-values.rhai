// Bug: gossip carries only the last 12 values, so a server that missed more never catches up.

fn start() {
    this.delivered = [];
    every(100, "gossip");
}

fn deliver(value) {
    if !(value in this.delivered) { this.delivered.push(value); }
}

fn broadcast(value) {
    this.deliver(value);
    send(others, "values", #{ values: [value] });
}

// Keep the messages small: older values have been repeated often enough.
fn on_gossip() {
    if this.delivered.is_empty() { return; }
    let first = max(0, this.delivered.len() - 12);
    send(others, "values", #{ values: this.delivered.extract(first) });
}

fn on_values(from, m) {
    for value in m.values { this.deliver(value); }
}
