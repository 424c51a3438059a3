// Lamport's clock (1978): every event ticks. A message carries the time of its sender, and whoever receives it jumps past it.

fn start() {
    this.clock = 0;
    this.heard = 0;
    every(random(80, 160), "work");
}

fn on_work() {
    this.clock += 1;
    send(any(others), "note", #{ clock: this.clock });
}

fn on_note(from, m) {
    this.heard = m.clock;
    this.clock = max(this.clock, m.clock) + 1;
    say("{node} hears from {node} that it is {n} there, and goes on from {n}.", me, from, m.clock, this.clock);
}

// What was sent before it was received has the lower number.
fn always_past_what_was_heard(nodes) {
    nodes.all(|node| node.clock == 0 || node.clock > node.heard)
}
