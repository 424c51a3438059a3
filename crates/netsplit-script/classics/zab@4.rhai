// Zab (Junqueira, Reed and Serafini 2011): ZooKeeper's atomic broadcast. A new
// leader proposes nothing until a majority has taken over its history. Reads
// are broadcast as well, so they are never stale; ZooKeeper itself answers
// them locally.

// Departures from the paper:
// - It leaves the election and snapshots open. Both follow ZooKeeper here.
// - It assumes FIFO channels that lose nothing. Here a follower that finds a
//   gap sends CEPOCH again, and an ACK or COMMIT covers all earlier zxids.
// - COMMIT also serves as COMMIT-LD, and a follower that joins late gets
//   NEWLEADER without NEWEPOCH.
// - NEWEPOCH and NEWLEADER go to all servers, not only to the quorum.

const LOCAL_READS = false;
const SNAPSHOT_EVERY = 10;
// Written in this order: a crash must not leave a new epoch with an old
// history. The paper calls `accepted_epoch` f.p and `epoch` f.a.
const ON_DISK = ["accepted_epoch", "snapshot", "history", "epoch"];
const SHOW = #{ inside: "epoch", beside: "zxids", quiet: ["ping", "ack"] };

fn first_boot() {
    this.epoch = 0;
    this.accepted_epoch = 0;
    // The zxids in the history, for display only.
    this.zxids = [];
    this.history = [];
    this.snapshot = #{ length: 0, zxid: 0, store: #{}, sessions: #{} };
}

fn start() {
    this.delivered = 0;
    this.state = this.snapshot;
    this.trim_history();
    this.on_election();
}

// A zxid has the epoch in its high 32 bits and a counter in the low ones.
fn epoch_of(zxid) { zxid >> 32 }
fn counter_of(zxid) { zxid & 0xffffffff }
fn label(zxid) { `${epoch_of(zxid)}.${counter_of(zxid)}` }

fn last_zxid() {
    if this.history.is_empty() { return this.snapshot.zxid; }
    this.history[-1].zxid
}

fn rank() {
    #{ epoch: this.epoch, zxid: this.last_zxid(), server: me }
}

fn is_later(a, b) {
    if a.epoch != b.epoch { return a.epoch > b.epoch; }
    if a.zxid != b.zxid { return a.zxid > b.zxid; }
    a.server > b.server
}

fn latest(ranks) {
    let best = ranks[0];
    for rank in ranks {
        if is_later(rank, best) { best = rank; }
    }
    best
}

// Election. It only has to be right eventually: safety does not depend on it.

fn on_election() {
    if this.role == "leader" {
        say("{node} no longer leads in epoch {n}.", me, this.epoch);
    }
    this.role = "voting";
    this.leader = ();
    this.ranks = #{};
    this.quorum = #{};
    this.waiting = #{};
    send(others, "candidacy", this.rank());
    this.on_rank(me, this.rank());
    after(random(250, 350), "election");
}

fn on_candidacy(from, m) {
    if this.role == "leader" { this.send_history(from); }
    if this.role != "voting" { return; }
    send(from, "rank", this.rank());
    this.on_rank(from, m);
}

fn on_rank(from, m) {
    if this.role != "voting" || `n${from}` in this.ranks { return; }
    this.ranks[`n${from}`] = m;
    // Wait a little, since a better candidate may still answer.
    if this.ranks.len() == majority { after(60, "vote"); }
}

fn on_vote() {
    if this.role != "voting" { return; }
    this.leader = latest(this.ranks.values()).server;
    this.send_cepoch(this.leader);
    after(random(250, 350), "election");
}

// Phase 1, discovery: find a new epoch and the latest history of a majority.

fn send_cepoch(leader) {
    send(leader, "cepoch", #{ epoch: this.accepted_epoch });
}

fn on_cepoch(from, m) {
    if this.role == "leader" {
        // That server can never follow this epoch, so a later one is needed.
        if m.epoch > this.epoch { return this.on_election(); }
        return this.send_history(from);
    }
    if this.role != "voting" { return; }
    this.quorum[`n${from}`] = m.epoch;
    if this.leader == me && this.quorum.len() >= majority {
        this.propose_epoch();
    }
}

fn propose_epoch() {
    for epoch in this.quorum.values() {
        this.accepted_epoch = max(this.accepted_epoch, epoch);
    }
    this.accepted_epoch += 1;
    this.role = "candidate";
    this.quorum = #{};
    say("{node} proposes epoch {n}.", me, this.accepted_epoch);
    send(others, "new_epoch", #{ epoch: this.accepted_epoch });
    after(500, "election");
    this.on_ack_e(me, this.promise());
}

// A server promises each epoch once, so an epoch has at most one leader.
fn on_new_epoch(from, m) {
    if m.epoch <= this.accepted_epoch { return; }
    this.accepted_epoch = m.epoch;
    this.follow(from);
    send(from, "ack_e", this.promise());
}

fn promise() {
    #{
        epoch: this.accepted_epoch,
        rank: this.rank(),
        snapshot: this.snapshot,
        history: this.history,
    }
}

fn follow(leader) {
    this.role = "follower";
    this.leader = leader;
    after(random(250, 350), "election");
}

fn on_ack_e(from, m) {
    if this.role != "candidate" || m.epoch != this.accepted_epoch { return; }
    if this.epoch == m.epoch { return; }
    if from == me || is_later(m.rank, this.best.rank) { this.best = m; }
    this.quorum[`n${from}`] = true;
    if this.quorum.len() >= majority { this.synchronize(); }
}

// Phase 2, synchronization: a majority takes over that history.

fn synchronize() {
    this.adopt(this.best);
    this.best = ();
    this.acks = #{};
    this.quorum = #{};
    this.send_history(others);
    send(me, "ack_ld", this.progress());
}

fn send_history(to) {
    send(to, "new_leader", #{
        epoch: this.epoch,
        zxid: this.last_zxid(),
        snapshot: this.snapshot,
        history: this.history,
    });
}

fn on_new_leader(from, m) {
    if m.epoch < this.accepted_epoch { return; }
    this.accepted_epoch = m.epoch;
    // A late copy of this message must not undo what was acknowledged since.
    if m.epoch > this.epoch || m.zxid > this.last_zxid() {
        this.adopt(m);
        say("{node} takes over the history of {node}.", me, from);
    }
    this.follow(from);
    send(from, "ack_ld", this.progress());
}

fn adopt(m) {
    if m.snapshot.zxid > this.snapshot.zxid { this.snapshot = m.snapshot; }
    this.history = m.history;
    this.epoch = m.epoch;
    this.trim_history();
}

fn progress() {
    #{ epoch: this.epoch, zxid: this.last_zxid() }
}

fn on_ack_ld(from, m) {
    if this.role == "leader" { return this.on_ack(from, m); }
    if this.role != "candidate" || m.epoch != this.accepted_epoch { return; }
    this.acks[`n${from}`] = m.zxid;
    if this.acks.len() < majority { return; }
    this.role = "leader";
    say("{node} leads in epoch {n}: a majority has its history.", me, m.epoch);
    this.deliver(this.last_zxid());
    after(1000, "election");
    this.on_beat();
}

// Phase 3, broadcast: what a majority has on disk is committed, in order.

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    if LOCAL_READS && r.op == "read" && this.role != "voting" {
        return reply(r, this.state.store[r.key]);
    }
    this.waiting[`c${r.client}`] = r;
    this.serve_clients();
    if this.role == "follower" { send(this.leader, "forwarded", r); }
    this.on_forwarded(me, r);
}

fn on_forwarded(from, r) {
    if this.role != "leader" || this.is_duplicate(r) { return; }
    let previous = this.last_zxid();
    let zxid = max(previous, this.epoch << 32) + 1;
    let transaction = #{ zxid: zxid, request: r };
    this.append(transaction);
    send(others, "propose", #{
        epoch: this.epoch,
        previous: previous,
        transaction: transaction,
    });
    // As a message, so that it counts only once it is on disk.
    send(me, "ack", this.progress());
}

fn is_duplicate(r) {
    let session = this.state.sessions[`c${r.client}`];
    if session != () && session.number >= r.number { return true; }
    this.history.some(|| {
        this.request.client == r.client && this.request.number >= r.number
    })
}

fn append(transaction) {
    this.history.push(transaction);
    this.zxids.push(label(transaction.zxid));
}

fn follows(epoch) {
    if this.role != "follower" { return false; }
    this.epoch == epoch && this.accepted_epoch == epoch
}

fn on_propose(from, m) {
    if !this.follows(m.epoch) { return; }
    if m.previous > this.last_zxid() { return this.send_cepoch(from); }
    if m.previous == this.last_zxid() { this.append(m.transaction); }
    send(from, "ack", this.progress());
}

fn on_ack(from, m) {
    if this.role != "leader" || m.epoch != this.epoch { return; }
    this.heard_from(from);
    this.acks[`n${from}`] = max(this.acks[`n${from}`] ?? 0, m.zxid);
    let zxids = this.acks.values();
    zxids.sort();
    let zxid = zxids[-majority];
    if zxid <= this.state.zxid { return; }
    say("{node} commits {n}.{n}.", me, epoch_of(zxid), counter_of(zxid));
    this.deliver(zxid);
    send(others, "commit", #{ epoch: this.epoch, zxid: zxid });
}

fn on_commit(from, m) {
    if this.follows(m.epoch) { this.deliver(m.zxid); }
}

// Heartbeats: a leader steps down after a second without a majority.

fn heard_from(server) {
    this.quorum[`n${server}`] = true;
    if this.quorum.len() < majority { return; }
    this.quorum = #{};
    after(1000, "election");
}

fn on_beat() {
    if this.role != "leader" { return; }
    send(others, "ping", #{
        epoch: this.epoch,
        zxid: this.last_zxid(),
        committed: this.state.zxid,
    });
    this.heard_from(me);
    // The leader's own acknowledgement can be lost like any other.
    if this.state.zxid < this.last_zxid() { send(me, "ack", this.progress()); }
    for r in this.waiting.values() { this.on_forwarded(me, r); }
    after(100, "beat");
}

fn on_ping(from, m) {
    if !this.follows(m.epoch) || m.zxid > this.last_zxid() {
        // A follower of a later epoch has no use for this leader.
        if m.epoch < this.accepted_epoch && this.role != "voting" { return; }
        return this.send_cepoch(from);
    }
    this.follow(from);
    this.deliver(m.committed);
    send(from, "ack", this.progress());
    for r in this.waiting.values() { send(from, "forwarded", r); }
}

// The replicated state. `sessions` has each client's last request and result.

fn deliver(zxid) {
    if this.delivered - this.snapshot.length >= SNAPSHOT_EVERY {
        this.snapshot = this.state;
        this.trim_history();
    }
    for transaction in this.history {
        if transaction.zxid > zxid { break; }
        if transaction.zxid > this.state.zxid { this.apply(transaction); }
    }
    this.serve_clients();
}

fn apply(transaction) {
    let r = transaction.request;
    if r.op == "write" { this.state.store[r.key] = r.value; }
    let session = #{ number: r.number, value: this.state.store[r.key] };
    this.state.sessions[`c${r.client}`] = session;
    this.state.zxid = transaction.zxid;
    this.state.length += 1;
    this.delivered = this.state.length;
}

fn serve_clients() {
    for client in this.waiting.keys() {
        let session = this.state.sessions[client];
        if session?.number == this.waiting[client].number {
            reply(this.waiting.remove(client), session.value);
        }
    }
}

// The snapshot replaces the transactions that it covers.
fn trim_history() {
    let covered = this.snapshot.zxid;
    if covered > this.state.zxid { this.state = this.snapshot; }
    this.delivered = this.state.length;
    this.history.retain(|| this.zxid > covered);
    this.zxids = this.history.map(|| label(this.zxid));
}

// The specification. `order` has the last zxids that any server delivered,
// and `fresh` has what this event delivered.

fn remember(nodes) {
    if this.order == () {
        this = #{ order: [], length: 0, due: 0, epoch: 0 };
        this.seen = servers.map(|server| 0);
        this.requested = #{};
        this.executed = #{};
    }
    this.fresh = [];
    if event.kind == "request" {
        let client = `c${event.body.client}`;
        let before = this.requested[client] ?? -1;
        this.requested[client] = max(before, event.body.number);
    }
    let id = event.server;
    let node = nodes.find(|| this.id == id);
    if node != () { this.observe(node); }
    // Under load someone always lags, so the goal moves only once it is met.
    if this.caught_up == true { this.due = this.length; }
    let due = this.due;
    this.caught_up = nodes.all(|| this.delivered >= due);
}

fn observe(node) {
    if node.role == "leader" && node.epoch > this.epoch {
        this.epoch = node.epoch;
        this.primary = node.id;
    }
    this.leading = if node.role == "leader" {
        #{ id: node.id, epoch: node.epoch, delivered: node.delivered }
    };
    let first = node.snapshot.length;
    for place in max(first, this.seen[node.id - 1])..node.delivered {
        let delivery = node.history[place - first];
        if place == this.length { delivery += this.extend_order(delivery); }
        delivery.expected = this.zxid_at(place) ?? delivery.zxid;
        this.fresh.push(delivery);
    }
    this.seen[node.id - 1] = node.delivered;
}

// Records a first delivery, and returns what preceded it.
fn extend_order(transaction) {
    let client = `c${transaction.request.client}`;
    let before = #{
        previous: this.zxid_at(this.length - 1) ?? 0,
        executed: this.executed[client] ?? -1,
    };
    this.executed[client] = transaction.request.number;
    this.order.push(transaction.zxid);
    this.order.chop(100);
    this.length += 1;
    before
}

fn zxid_at(place) {
    let index = place - this.length + this.order.len();
    if index >= 0 { this.order.get(index) }
}

// Servers deliver the same transactions in the same order.
fn always_one_order(nodes) {
    for delivery in this.fresh {
        if delivery.zxid == delivery.expected { continue; }
        fail("{node} delivers {text} where {text} was delivered before.",
            event.server, label(delivery.zxid), label(delivery.expected));
    }
}

// Only requests of clients are delivered, and each at most once.
fn always_integrity(nodes) {
    for delivery in this.fresh {
        let r = delivery.request;
        let is_known = r.number <= (this.requested[`c${r.client}`] ?? -1);
        if is_known && r.number > (delivery.executed ?? -1) { continue; }
        fail("{node} delivers {text}, which is not a new client request.",
            event.server, label(delivery.zxid));
    }
}

// Epochs are delivered in order, and each one without gaps.
fn always_primary_order(nodes) {
    for delivery in this.fresh {
        let zxid = delivery.zxid;
        let previous = delivery.previous;
        if previous == () || zxid == previous + 1 { continue; }
        if zxid > previous && counter_of(zxid) == 1 { continue; }
        fail("{node} delivers {text} directly after {text}.",
            event.server, label(zxid), label(previous));
    }
}

// A leader has delivered all that is ever delivered from earlier epochs.
fn always_primary_integrity(nodes) {
    let node = this.leading;
    if node == () { return; }
    let next = this.zxid_at(node.delivered);
    if next != () && epoch_of(next) < node.epoch {
        fail("{node} leads in epoch {n} without having delivered {text}.",
            node.id, node.epoch, label(next));
    }
}

// An epoch has at most one leader.
fn always_one_leader_per_epoch(nodes) {
    let node = this.leading;
    if node?.epoch == this.epoch && node.id != this.primary {
        fail("{node} and {node} have both led in epoch {n}.",
            this.primary, node.id, this.epoch);
    }
}

// A transaction is delivered only when a majority has it on disk.
fn always_durable(nodes) {
    for delivery in this.fresh {
        if delivery.previous == () { continue; }
        let zxid = delivery.zxid;
        let copies = 0;
        for disk in disks {
            let history = disk.history ?? [];
            let is_covered = (disk.snapshot?.zxid ?? 0) >= zxid;
            if is_covered || history.some(|| this.zxid == zxid) { copies += 1; }
        }
        if copies < majority {
            fail("{node} delivers {text} before a majority has it on disk.",
                event.server, label(zxid));
        }
    }
}

// While a majority is up, there is a leader.
fn finally_a_leader(nodes) {
    if nodes.len() < majority {
        not_checked("Too few servers are running.");
    }
    // The first election is not due at once.
    if now < 1000 { return true; }
    nodes.some(|| this.role == "leader")
}

// While a majority is up, every server delivers what any server delivered.
fn finally_delivered_everywhere(nodes) {
    if this.caught_up {
        return;
    }
    if nodes.len() < majority {
        not_checked("Too few servers are running.");
    }
    let due = this.due;
    let node = nodes.find(|| this.delivered < due);
    fail("{node} has delivered only {n} of {n} transactions.",
        node.id, node.delivered, due);
}
