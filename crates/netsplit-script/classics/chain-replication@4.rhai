// Chain replication (van Renesse and Schneider 2004): clients write at the
// head of a chain of servers and read at its tail, so they see only what every
// server of the chain has. n1 is the master and must be reliable: it takes
// crashed servers out of the chain, and adds them at its end when they are
// back.

// Departures from the paper:
// - It assumes fail-stop servers. Here leases and numbered configurations
//   (epochs) make a server harmless once the master takes it for crashed.
// - It assumes reliable FIFO links. Here a server passes on its whole Sent
//   list until the tail acknowledges it, which also repairs a broken chain.
// - Replicas are on disk, so a server that restarts quickly keeps its place.
// - A new tail gets its copy in one message, and queries wait until then.
// - The master is one server; the paper replicates it with Paxos.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall",
    "loss", "duplication", "delay", "reordering",
];

// A server that the master takes for crashed must have stopped. So a server
// that hears nothing from the master answers nobody.
const FAIL_STOP = true;
const SILENCE = 300;
// The most updates that may wait for the tail.
const WINDOW = 100;
const MASTER = 1;
// Each is one field, so that a crash cannot leave half of it written.
const ON_DISK = ["replica", "config"];
const SHOW = #{ inside: "last", quiet: ["alive", "chain"] };

fn first_boot() {
    // The number of updates applied, for display only.
    this.last = 0;
    let chain = servers.filter(|server| server != MASTER);
    this.config = #{ epoch: 1, chain: chain };
    // The paper's Hist is reduced to its length `last` and its result `store`.
    // `clients` has the number of each client's last update.
    this.replica = #{ last: 0, store: #{}, sent: [], clients: #{} };
}

fn start() {
    if servers.len() < 2 { throw "this protocol needs at least 2 servers"; }
    if me == MASTER { return this.start_master(); }
    this.lease_until = 0;
    this.take_place();
    this.on_beat();
    every(100, "beat");
}

// The servers of the chain. One without a copy has () as its replica.

fn predecessor() {
    let place = this.config.chain.index_of(me);
    if place > 0 { this.config.chain[place - 1] }
}

fn successor() {
    this.config.chain.get(this.config.chain.index_of(me) + 1)
}

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    let chain = this.config.chain;
    let server = if r.op == "write" { chain[0] } else { chain[-1] };
    if server != me { return redirect(r, server); }
    if this.replica == () { return; }
    if FAIL_STOP && now >= this.lease_until { return; }
    if r.op == "read" { return reply(r, this.replica.store[r.key]); }
    if r.number <= (this.replica.clients[`c${r.client}`] ?? -1) { return; }
    if this.replica.sent.len() >= WINDOW { return refuse(r); }
    r.sequence = this.replica.last + 1;
    this.apply(r);
    this.pass_on();
}

fn apply(update) {
    this.replica.last = update.sequence;
    this.replica.store[update.key] = update.value;
    this.replica.clients[`c${update.client}`] = update.number;
    this.replica.sent.push(update);
}

// The tail answers. Every other server passes on what is not acknowledged.
fn pass_on() {
    this.last = this.replica.last;
    let sent = this.replica.sent;
    if this.successor() == () {
        for update in sent { reply(update, update.value); }
        this.acknowledge(this.replica.last);
    } else if !sent.is_empty() {
        let epoch = this.config.epoch;
        send(this.successor(), "update", #{ epoch: epoch, updates: sent });
        after(200, "no_ack");
    }
}

fn on_no_ack() {
    if this.replica != () { this.pass_on(); }
}

fn is_current(m) {
    m.epoch == this.config.epoch && this.replica != ()
}

fn on_update(from, m) {
    if !this.is_current(m) { return; }
    for update in m.updates {
        if update.sequence == this.replica.last + 1 { this.apply(update); }
    }
    // The predecessor may have missed an acknowledgement.
    if this.successor() != () && m.updates[0].sequence <= acked(this.replica) {
        this.acknowledge(acked(this.replica));
    }
    this.pass_on();
}

// The tail has all updates up to this one.
fn acked(replica) {
    replica.last - replica.sent.len()
}

fn on_ack(from, m) {
    if this.is_current(m) { this.acknowledge(m.sequence); }
}

fn acknowledge(sequence) {
    this.replica.sent.retain(|| this.sequence > sequence);
    if this.replica.sent.is_empty() { stop("no_ack"); }
    if this.predecessor() == () { return; }
    let epoch = this.config.epoch;
    send(this.predecessor(), "ack", #{ epoch: epoch, sequence: sequence });
}

// Changes of the chain.

fn on_beat() {
    send(MASTER, "alive", #{
        at: now,
        epoch: this.config.epoch,
        has_copy: this.replica != (),
    });
    if this.replica == () { this.ask_for_copy(); }
}

fn on_chain(from, m) {
    // The lease runs from the heartbeat's departure, so it ends before the
    // master gives up on this server.
    if m.at != () { this.lease_until = max(this.lease_until, m.at + SILENCE); }
    if m.config.epoch <= this.config.epoch { return; }
    this.config = m.config;
    // It may have updates that the chain has dropped.
    if !(me in m.config.chain) { this.replica = (); }
    if this.replica != () && !this.replica.sent.is_empty() {
        say("{node} goes on with write {n}, which is not acknowledged yet.",
            me, this.replica.last);
    }
    this.take_place();
}

fn take_place() {
    if this.replica == () {
        this.role = "new";
        this.last = 0;
        return this.ask_for_copy();
    }
    this.role = if this.predecessor() == () {
        "head"
    } else if this.successor() == () {
        "tail"
    } else {
        "middle"
    };
    this.pass_on();
}

fn ask_for_copy() {
    if this.predecessor() == () { return; }
    send(this.predecessor(), "join", #{ epoch: this.config.epoch });
}

// In this epoch the old tail no longer answers, so its copy misses nothing.
fn on_join(from, m) {
    if !this.is_current(m) { return; }
    send(from, "copy", #{ epoch: m.epoch, replica: this.replica });
}

fn on_copy(from, m) {
    if m.epoch != this.config.epoch || this.replica != () { return; }
    this.replica = m.replica;
    this.take_place();
}

// The master. `reports` has each server's last heartbeat.

fn start_master() {
    this.role = "master";
    this.reports = #{};
    for server in others { this.reports[`n${server}`] = #{ at: now }; }
    every(50, "check");
}

fn on_alive(from, m) {
    send(from, "chain", #{ config: this.config, at: m.at });
    m.at = now;
    this.reports[`n${from}`] = m;
}

fn on_check() {
    let chain = this.config.chain;
    let silent = ();
    let back = ();
    let copies = 0;
    for server in others {
        let report = this.reports[`n${server}`];
        if now - report.at > SILENCE {
            if server in chain { silent = server; }
        } else if report.epoch == this.config.epoch {
            if !(server in chain) { back = server; }
            if report.has_copy { copies += 1; }
        }
    }
    // The last copy must stay in the chain, and only the tail may lack one.
    if silent != () && copies > 0 {
        say("{node} hears nothing from {node} and takes it out of the chain.",
            me, silent);
        this.publish(chain.filter(|server| server != silent));
    } else if back != () && copies == chain.len() {
        say("{node} is back and follows {node} at the end of the chain.",
            back, chain[-1]);
        this.publish(chain + [back]);
    }
}

fn publish(chain) {
    this.config = #{ epoch: this.config.epoch + 1, chain: chain };
    send(others, "chain", #{ config: this.config });
}

// The specification. `copies` has the replicas on the disks of the master's
// chain, from head to tail, including those of crashed servers.

fn remember(nodes) {
    let stored = disks;
    this.chain = stored[MASTER - 1].config?.chain ?? [];
    this.acked = this.acked ?? 0;
    this.copies = [];
    for disk in stored {
        if disk.replica == () { continue; }
        this.acked = max(this.acked, acked(disk.replica));
    }
    for id in this.chain {
        let replica = stored[id - 1].replica;
        if replica == () { continue; }
        replica.id = id;
        replica.acked = acked(replica);
        replica.remove("sent");
        this.copies.push(replica);
    }
    // Under load someone always lags, so the goal moves only once it is met.
    if this.behind == () { this.due = this.copies.get(0)?.last ?? 0; }
    this.due = min(this.due, this.copies.get(0)?.last ?? 0);
    let due = this.due;
    this.behind = this.copies.find(|| this.acked < due)?.id;
}

// Whatever was acknowledged is on every server of the chain.
fn never_missing_on_a_server(nodes) {
    if this.acked > 0 && this.copies.is_empty() {
        fail("No server of the chain has update {n}.", this.acked);
    }
    for copy in this.copies {
        if copy.last >= this.acked { continue; }
        fail("Update {n} was acknowledged, but {node} lacks it.",
            this.acked, copy.id);
    }
}

// Each server's history is a prefix of its predecessor's.
fn always_update_propagation(nodes) {
    for place in 1..this.copies.len() {
        let before = this.copies[place - 1];
        let copy = this.copies[place];
        if copy.last < before.last { continue; }
        if copy.last == before.last && copy.store == before.store { continue; }
        fail("{node} has an update that its predecessor {node} lacks.",
            copy.id, before.id);
    }
}

// A client is told only what every server of the chain has.
fn always_replicated_before_reply(nodes) {
    if event.replies.is_empty() { return; }
    let id = event.server;
    let replica = nodes.find(|| this.id == id).replica;
    for copy in this.copies {
        if copy.id == id || copy.last >= replica.last { continue; }
        fail("{node} answers a client before {node} has update {n}.",
            id, copy.id, replica.last);
    }
}

// A query sees every update that was acknowledged.
fn always_fresh_queries(nodes) {
    if event.replies.is_empty() || event.kind != "request" { return; }
    if event.body.op != "read" { return; }
    let id = event.server;
    if nodes.find(|| this.id == id).replica.last < this.acked {
        fail("{node} answers a query without update {n}.", id, this.acked);
    }
}

// While the master and a copy are up, the chain heals and updates complete.
fn finally_repaired(nodes) {
    let up = nodes.map(|| this.id);
    let holders = this.copies.map(|| this.id);
    if !(MASTER in up) || !holders.some(|server| server in up) {
        not_checked("The master or a running server with a copy is missing.");
    }
    for server in servers {
        if server == MASTER { continue; }
        if server in up && !(server in holders) {
            fail("{node} is up, but has no place in the chain.", server);
        }
        if !(server in up) && server in this.chain {
            fail("{node} has crashed, but is still in the chain.", server);
        }
    }
    if this.behind != () {
        fail("{node} gets no acknowledgement for update {n}.",
            this.behind, this.due);
    }
}
