// Bug: the leader commits the median length, which among four servers only two may have.

fn begin() {
    if me != 1 { return; }
    this.lengths = #{};
    for peer in others { this.lengths[peer.to_string()] = 0; }
    every(100, "sync");
}

// Runs at n1.
fn appended() {
    this.on_sync();
}

fn on_sync() {
    for peer in others {
        let first = this.lengths[peer.to_string()];
        send(peer, "entries", #{
            first: first, entries: this.log.extract(first), committed: this.committed,
        });
    }
}

fn on_entries(from, m) {
    for (entry, i) in m.entries {
        if m.first + i == this.log.len() { this.log.push(entry); }
    }
    this.committed = max(this.committed, min(m.committed, this.log.len()));
    send(from, "ack", #{ length: this.log.len() });
}

fn on_ack(from, m) {
    let key = from.to_string();
    this.lengths[key] = max(this.lengths[key], m.length);
    let lengths = this.lengths.values();
    lengths.push(this.log.len());
    lengths.sort();
    this.committed = max(this.committed, lengths[lengths.len() / 2]);
}
