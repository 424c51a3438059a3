// A failure detector: every server says again and again that it is alive, and whoever has been silent for too long is suspected. A slow server and a dead one look the same.

const EVERY = 50;
const PATIENCE = 200;

fn start() {
    this.suspects = [];
    this.heard = #{};
    for other in others { this.heard[`n${other}`] = now; }
    every(EVERY, "beat");
}

fn on_beat() {
    send(others, "alive");
    for other in others {
        let silent = now - this.heard[`n${other}`] > PATIENCE;
        if silent && !this.suspects.contains(other) {
            this.suspects.push(other);
            say("{node} has heard nothing from {node} for {n} ms and suspects it.", me, other, PATIENCE);
        }
    }
}

fn on_alive(from, m) {
    this.heard[`n${from}`] = now;
    if this.suspects.contains(from) {
        this.suspects.retain(|other| other != from);
        say("{node} hears from {node} again: it was wrong to suspect it.", me, from);
    }
}
