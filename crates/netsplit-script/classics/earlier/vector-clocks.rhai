// The vector clock (Fidge 1988, Mattern 1989): every server counts its own events and remembers how many it has heard of from each other one.

fn start() {
    this.clock = [];
    for server in servers { this.clock.push(0); }
    every(random(80, 160), "work");
}

fn tick() {
    this.clock[me - 1] += 1;
}

fn on_work() {
    this.tick();
    send(any(others), "note", #{ clock: this.clock });
}

fn on_note(from, m) {
    for server in servers {
        this.clock[server - 1] = max(this.clock[server - 1], m.clock[server - 1]);
    }
    this.tick();
    say("{node} knows of {n} events at {node} now.", me, this.clock[from - 1], from);
}

// Nobody has heard of more events at a server than there were.
fn never_ahead_of_its_source(nodes) {
    for node in nodes {
        for other in nodes {
            if node.clock[other.id - 1] > other.clock[other.id - 1] { return true; }
        }
    }
    false
}
