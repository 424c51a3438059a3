// Bug: a value is relayed at most twice, so it can be lost if the sender and
// both relays crash.

fn start() {
    this.delivered = [];
    this.open = [];
    this.closing = [];
    this.closed = [];
    every(10, "tick");
}

fn broadcast(value) {
    this.delivered.push(value);
    this.spread(value, 0);
}

fn spread(value, hop) {
    send(others, "data", #{ value: value, hop: hop });
    this.closing.push(#{ value: value, at: now + 30 });
}

fn on_data(from, m) {
    if m.value in this.delivered { return; }
    this.delivered.push(m.value);
    if m.hop >= 2 { return; }
    if m.value !in this.closed {
        this.open.push(#{ value: m.value, at: now + 80, hop: m.hop });
    }
}

fn on_done(from, m) {
    this.closed.push(m.value);
    let keep = [];
    for o in this.open { if o.value != m.value { keep.push(o); } }
    this.open = keep;
}

fn on_tick() {
    if !this.closing.is_empty() {
        let keep = [];
        for c in this.closing {
            if c.at > now { keep.push(c); continue; }
            send(others, "done", #{ value: c.value });
        }
        this.closing = keep;
    }
    // Each server takes over in its own time slot.
    let has_turn = (now / 100) % servers.len() == me - 1 && now % 100 < 20;
    if has_turn && !this.open.is_empty() {
        let keep = [];
        let open = this.open;
        for o in open {
            if o.at > now { keep.push(o); continue; }
            this.spread(o.value, o.hop + 1);
        }
        this.open = keep;
    }
}
