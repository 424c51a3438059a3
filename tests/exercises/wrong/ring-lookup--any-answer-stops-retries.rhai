// Bug: any answer stops the one retry timer, even while another lookup is still open.

fn begin() {
    this.open = [];
}

fn lookup(key) {
    if !(key in this.open) { this.open.push(key); }
    this.ask(key);
    every(300, "retry");
}

fn ask(key) {
    send(this.successor, "find", #{ key: key, origin: me, previous: this.position });
}

fn on_retry() {
    for key in this.open { this.ask(key); }
}

// A server owns the keys after its predecessor, up to its own position.
fn on_find(from, m) {
    if (this.position - m.key + 20) % 20 < (this.position - m.previous + 20) % 20 {
        send(m.origin, "found", #{ key: m.key });
    } else {
        send(this.successor, "find", #{ key: m.key, origin: m.origin, previous: this.position });
    }
}

fn on_found(from, m) {
    this.owners[m.key.to_string()] = from;
    let i = this.open.index_of(m.key);
    if i < 0 { return; }
    this.open.remove(i);
    stop("retry");
}
