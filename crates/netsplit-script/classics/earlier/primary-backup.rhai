// Primary-backup (Alsberg and Day 1976): the primary copies every write to its backups, and answers when all that are up have it. When the primary is silent, the next server takes over. Timeouts must never be wrong: behind a wall there are two primaries.

const SILENCE = 200;
const ON_DISK = ["view"];

fn start() {
    this.last = 0; this.store = #{}; this.served = #{};
    if this.view != () {
        say("{node} was down and has missed writes. It needs a copy before it can take over.", me);
        this.role = "new";
        return;
    }
    this.role = "backup";
    this.view = 0;
    this.on_silence();
}

// The servers take turns: n1 is the primary of view 1, n2 that of view 2.
fn primary() { (this.view - 1) % servers.len() + 1 }

fn on_silence() {
    this.view += 1;
    if this.primary() != me { after(SILENCE, "silence"); return; }
    say("{node} is the primary now.", me);
    this.role = "primary";
    this.waiting = [];
    this.has = servers.map(|server| 0);
    this.heard = servers.map(|server| now);
    every(50, "beat");
}

fn on_beat() {
    send(others, "copy", #{ view: this.view, last: this.last, store: this.store, served: this.served });
    this.answer();
}

fn on_request(r) {
    if this.role != "primary" { redirect(r, this.primary()); return; }
    let client = `c${r.client}`;
    if client in this.served && this.served[client] >= r.number { return; }
    this.served[client] = r.number;
    if r.op == "write" { this.store[r.key] = r.value; this.last += 1; }
    r.answer = this.store[r.key];
    r.last = this.last;
    this.waiting.push(r);
    if r.op == "write" { this.on_beat(); } else { this.answer(); }
}

// A backup that is silent counts as crashed, and nobody waits for it.
fn answer() {
    let everywhere = this.last;
    for server in others {
        if now - this.heard[server - 1] <= SILENCE { everywhere = min(everywhere, this.has[server - 1]); }
    }
    while this.waiting.len() > 0 && this.waiting[0].last <= everywhere {
        let r = this.waiting.shift();
        reply(r, r.answer);
    }
}

fn on_copy(from, m) {
    if m.view < this.view || m.view == this.view && m.last < this.last { return; }
    if this.role == "primary" {
        say("{node} follows {node}. What only {node} had written is lost.", me, from, me);
        stop("beat");
    }
    this.role = "backup";
    this.view = m.view;
    this.last = m.last;
    this.store = m.store; this.served = m.served;
    send(from, "has", #{ view: m.view, last: m.last });
    after(SILENCE, "silence");
}

fn on_has(from, m) {
    if this.role != "primary" || m.view != this.view { return; }
    this.has[from - 1] = max(this.has[from - 1], m.last);
    this.heard[from - 1] = now;
    this.answer();
}

// Each of them answers clients without the other.
fn never_two_primaries(nodes) {
    nodes.filter(|node| node.role == "primary").len() > 1
}
