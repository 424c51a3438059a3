// Bug: old heartbeats are dropped by their number, but a restarted server counts from 0 again.

fn begin() {
    this.suspects = [];
    this.number = 0;
    this.peers = #{};
    for peer in others { this.peers[peer.to_string()] = #{ number: 0, at: now }; }
    every(100, "tick");
}

fn on_tick() {
    this.number += 1;
    send(others, "beat", #{ number: this.number });
    let silent = [];
    for peer in others {
        if now - this.peers[peer.to_string()].at > 400 { silent.push(peer); }
    }
    this.suspects = silent;
}

// A duplicate or an overtaken heartbeat is no sign of life.
fn on_beat(from, m) {
    let key = from.to_string();
    if m.number > this.peers[key].number { this.peers[key] = #{ number: m.number, at: now }; }
}
