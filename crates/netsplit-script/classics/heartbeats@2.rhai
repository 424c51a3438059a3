// A failure detector: every server sends heartbeats, and suspects any server
// that has been silent for too long. A slow server and a crashed one look the
// same.

// The properties are those of Chandra and Toueg (1996). If delays are bounded
// and PATIENCE covers them, this is their perfect detector. If that is true
// only from some time on, it is their eventually perfect detector.
//
// Departures from the paper: its detector raises the timeout after each wrong
// suspicion, and so finds a bound that is not known in advance; here the
// timeout is fixed. Its servers never restart; here they may.

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "restart", "halt"];

// The time between heartbeats, in ms.
const EVERY = 50;
// The longest silence that raises no suspicion.
const PATIENCE = 200;
const SHOW = #{ arrows: "suspects", beside: "suspects" };

fn start() {
    this.suspects = [];
    // When each server was last heard. All start with the full timeout.
    this.heard = #{};
    for other in others {
        this.heard[other.to_string()] = now;
    }
    every(EVERY, "beat");
}

fn on_beat() {
    // Suspects get heartbeats too: the suspicion may be wrong, and mutual.
    send(others, "alive");
    for other in others {
        let silence = now - this.heard[other.to_string()];
        if silence > PATIENCE && !(other in this.suspects) {
            this.suspect(other);
        }
    }
}

fn suspect(other) {
    this.suspects.push(other);
    say(
        "{node} has heard nothing from {node} for {n} ms and suspects it.",
        me, other, PATIENCE
    );
}

fn on_alive(from, m) {
    this.heard[from.to_string()] = now;
    if from in this.suspects {
        this.suspects.retain(|other| other != from);
        say("{node} hears from {node} again and trusts it.", me, from);
    }
}

// Every server that has ever crashed, even if it has restarted since.
fn remember(nodes) {
    this.have_crashed = this.have_crashed ?? [];
    if event.kind == "crash" && !(event.server in this.have_crashed) {
        this.have_crashed.push(event.server);
    }
}

// No server is suspected before it crashes. A pause, a wall or a slow link
// violates this.
fn always_strong_accuracy(nodes) {
    for node in nodes {
        for suspect in node.suspects {
            if !(suspect in this.have_crashed) {
                fail("{node} suspects {node}, which is up.", node.id, suspect);
            }
        }
    }
}

// In the end, every running server suspects every crashed server.
fn finally_strong_completeness(nodes) {
    for down in crashed {
        for node in nodes {
            if !(down.id in node.suspects) {
                fail("{node} trusts {node}, which is down.", node.id, down.id);
            }
        }
    }
}

// In the end, no running server is suspected.
fn finally_only_crashed_servers_are_suspected(nodes) {
    let down = crashed.map(|| this.id);
    for node in nodes {
        for suspect in node.suspects {
            if !(suspect in down) {
                fail("{node} suspects {node}, which is up.", node.id, suspect);
            }
        }
    }
}
