// Chain replication (van Renesse and Schneider 2004): clients write at the head of a chain of servers and read at its tail, so they see only what every server of the chain has. n1 is the master and must be reliable: it takes crashed servers out of the chain, and adds them at its end when they are back.

// A server that the master takes for crashed must have stopped. So a server that hears nothing from the master answers nobody.
const FAIL_STOP = true;
const SILENCE = 300;
const ON_DISK = ["last", "acked", "store", "writes", "epoch", "chain", "role"];

fn start() {
    if this.role == () {
        this.last = 0; this.acked = 0; this.store = #{}; this.writes = #{};
        this.epoch = 1; this.chain = servers.filter(|server| server > 1);
        this.role = if me == 1 { "master" } else if me == 2 { "head" }
            else if me == servers.len() { "tail" } else { "middle" };
    }
    if me > 1 { this.heard = 0; every(100, "beat"); return; }
    this.alive = servers.map(|server| #{ at: now, epoch: -1 }); every(50, "check");
}

fn on_request(r) {
    let asked = if this.role == "new" { 1 } else if r.op == "write" { this.chain[0] } else { this.chain[-1] };
    if asked != me { redirect(r, asked); return; }
    if FAIL_STOP && now - this.heard > SILENCE { return; }
    if r.op == "read" { reply(r, this.store[r.key]); return; }
    let client = `c${r.client}`;
    if client in this.writes && this.writes[client].number >= r.number { return; }
    this.last += 1;
    r.place = this.last;
    this.writes[client] = r;
    this.store[r.key] = r.value;
    this.pass_on();
}

// The tail answers. Every other server passes on what it has, again and again until the tail has acknowledged it.
fn pass_on() {
    let place = this.chain.index_of(me);
    this.role = if place == 0 { "head" } else if me == this.chain[-1] { "tail" } else { "middle" };
    if me != this.chain[-1] {
        let all = #{ epoch: this.epoch, last: this.last, acked: this.acked, store: this.store, writes: this.writes };
        send(this.chain[place + 1], "update", all);
        after(200, "no_ack");
        return;
    }
    for write in this.writes.values() {
        if write.place > this.acked { reply(write, write.value); }
    }
    this.on_ack(me, #{ epoch: this.epoch, last: this.last });
}
fn on_no_ack() { this.pass_on(); }

fn on_update(from, m) {
    if m.epoch != this.epoch || m.last < this.last { return; }
    if m.last == this.acked && this.role != "new" { this.on_ack(me, m); return; }
    this.last = m.last;
    this.acked = max(this.acked, m.acked);
    this.store = m.store; this.writes = m.writes;
    this.pass_on();
}

fn on_ack(from, m) {
    if m.epoch != this.epoch { return; }
    this.acked = max(this.acked, m.last);
    if this.acked == this.last { stop("no_ack"); }
    let place = this.chain.index_of(me);
    if place > 0 { send(this.chain[place - 1], "ack", #{ epoch: this.epoch, last: m.last }); }
}

// Epoch 0 says that it has no copy yet.
fn on_beat() {
    send(1, "alive", #{ at: now, epoch: if this.role == "new" { 0 } else { this.epoch } });
}

fn on_alive(from, m) {
    this.alive[from - 1] = #{ at: now, epoch: m.epoch };
    send(from, "chain", #{ epoch: this.epoch, chain: this.chain, at: m.at });
}

fn on_check() {
    let alive = this.alive; let epoch = this.epoch;
    let chain = this.chain;
    let silent = chain.find(|server| now - alive[server - 1].at > SILENCE);
    let back = others.find(|server| !chain.contains(server) && alive[server - 1].epoch == 0);
    // Another server must have everything that the silent one has.
    if silent != () && chain.some(|server| server != silent && alive[server - 1].epoch == epoch) {
        say("{node} hears nothing from {node} any more and takes it out of the chain.", me, silent);
        this.chain.retain(|server| server != silent);
        this.alive[silent - 1].epoch = -1;
    } else if back != () {
        say("{node} is back and follows {node} at the end of the chain.", back, chain[-1]);
        this.chain.push(back);
    } else { return; }
    this.epoch += 1;
    send(others, "chain", #{ epoch: this.epoch, chain: this.chain, at: 0 });
}

fn on_chain(from, m) {
    this.heard = max(this.heard, m.at);
    if m.epoch <= this.epoch { return; }
    this.epoch = m.epoch;
    this.chain = m.chain;
    if !m.chain.contains(me) { this.role = "new"; this.last = 0; stop("no_ack"); }
    if this.role == "new" { return; }
    if this.acked < this.last { say("{node} goes on with write {n}, which is not acknowledged yet.", me, this.last); }
    this.pass_on();
}

// Whatever was acknowledged is on every server of the chain.
fn never_missing_on_a_server(nodes) {
    for one in 0..nodes.len() {
        if nodes[one].role == "master" || nodes[one].role == "new" { continue; }
        for other in 0..nodes.len() {
            if nodes[one].last < nodes[other].acked && nodes[one].epoch == nodes[other].epoch { return true; }
        }
    }
    false
}
