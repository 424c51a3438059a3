// Bug: a server that first gets a value from a relay does not watch whether that relay finishes.

fn start() {
    this.delivered = [];
    this.watch = #{};
    this.sent = #{};
    every(5, "tick");
}

fn broadcast(value) {
    this.delivered.push(value);
    this.spread(value, false);
}

// Send the value now, and "done" once it has arrived everywhere.
fn spread(value, relayed) {
    send(others, "value", #{ value: value, relayed: relayed });
    this.sent[value.to_string()] = #{ value: value, due: now + 30 };
}

// Without a "done", the servers take over one after the other.
fn on_value(from, m) {
    let key = m.value.to_string();
    let is_new = !(m.value in this.delivered);
    if is_new { this.delivered.push(m.value); }
    if (is_new && !m.relayed) || key in this.watch {
        this.watch[key] = #{ value: m.value, due: now + 100 * rank(from) };
    }
}

fn rank(sender) {
    (me - sender + servers.len()) % servers.len()
}

fn on_done(from, m) {
    if !(m.value in this.delivered) { this.delivered.push(m.value); }
    this.watch.remove(m.value.to_string());
}

fn on_tick() {
    for key in this.sent.keys() {
        if this.sent[key].due > now { continue; }
        let entry = this.sent.remove(key);
        send(others, "done", #{ value: entry.value });
    }
    for key in this.watch.keys() {
        if this.watch[key].due > now { continue; }
        let entry = this.watch.remove(key);
        this.spread(entry.value, true);
    }
}
