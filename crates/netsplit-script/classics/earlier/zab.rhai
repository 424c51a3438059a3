// Zab (Junqueira, Reed and Serafini 2011): ZooKeeper's atomic broadcast. A new leader proposes nothing until a majority has taken over its history. Reads are broadcast as well, so they are never stale; ZooKeeper itself answers them locally.

const LOCAL_READS = false;
const ON_DISK = ["epoch", "accepted_epoch", "history"];

fn start() {
    if this.epoch == () { this.epoch = 0; this.accepted_epoch = 0; this.history = []; }
    this.delivered = 0;
    this.store = #{};
    this.on_election();
}
fn state() { #{ accepted_epoch: this.accepted_epoch, epoch: this.epoch, length: this.history.len() } }
fn rank(state, server) { (state.epoch * 10000 + state.length) * 100 + server }

// Election: servers vote for those with a later history: of a later epoch, or with a higher zxid in it, so longer. The number of the server decides a tie.
fn on_election() {
    if this.role == "leader" { say("{node} no longer leads in epoch {n}.", me, this.epoch); }
    this.role = "voting";
    this.leader = me;
    this.acks = #{};
    this.waiting = #{};
    send(others, "candidacy", this.state());
    after(random(250, 350), "election");
}
fn on_candidacy(from, m) {
    if this.role == "leader" && m.accepted_epoch > this.epoch { this.on_election(); }
    if this.role == "leader" { send(from, "new_leader", #{ epoch: this.epoch, history: this.history }); }
    if this.role == "voting" && rank(m, from) < rank(this.state(), me) { send(from, "candidacy", this.state()); }
    else if this.role == "voting" { this.leader = from; send(from, "vote", this.state()); }
}

// Discovery: the new epoch is later than any that a majority has accepted. Whoever accepts it takes nothing from earlier leaders any more.
fn on_vote(from, m) {
    if this.role != "voting" || this.leader != me { return; }
    this.accepted_epoch = max(this.accepted_epoch, m.accepted_epoch);
    this.acks[`n${from}`] = m;
    if this.acks.len() + 1 < majority { return; }
    this.role = "candidate";
    this.accepted_epoch += 1;
    this.acks = #{};
    say("{node} has the latest history of a majority, and proposes epoch {n}.", me, this.accepted_epoch);
    send(others, "new_epoch", #{ epoch: this.accepted_epoch });
    after(500, "election");
}
fn on_new_epoch(from, m) { if m.epoch > this.accepted_epoch { this.accepted_epoch = m.epoch; this.follow(from); } }
fn follow(leader) {
    this.role = "follower";
    this.leader = leader;
    send(leader, "ack", this.state());
    after(random(250, 350), "election");
}

// Synchronisation: once a majority has accepted the epoch, followers take over the leader's history.
fn on_ack(from, m) {
    if this.role == "voting" || m.accepted_epoch != this.accepted_epoch { return; }
    if rank(m, 0) <= rank(this.state(), 0) { this.acks[`n${from}`] = m; }
    if m.epoch == this.accepted_epoch { this.commit(m); return; }
    if this.epoch == this.accepted_epoch || this.acks.len() + 1 < majority { return; }
    this.epoch = this.accepted_epoch;
    this.inherited = this.history.len();
    send(others, "new_leader", #{ epoch: this.epoch, history: this.history });
}
fn on_new_leader(from, m) {
    if m.epoch < this.accepted_epoch { return; }
    if m.epoch > this.epoch || m.history.len() > this.history.len() { this.epoch = m.epoch; this.history = m.history; }
    this.accepted_epoch = m.epoch;
    say("{node} takes over the history of {node}.", me, from);
    this.follow(from);
    for r in this.waiting.values() { send(from, "forwarded", r); }
}

// Broadcast: what a majority has is committed, in the order of zxids. Whoever misses a proposal has to ask for the history again.
fn on_request(r) {
    if LOCAL_READS && r.op == "read" && this.role != "voting" { reply(r, this.store[r.key]); return; }
    if this.role == "follower" { send(this.leader, "forwarded", r); return; }
    let request = `c${r.client}#${r.number}`;
    if this.history.some(|known| known.contains(request + " ")) { return; }
    this.waiting[request] = r;
    if this.role != "leader" { return; }
    let transaction = `${this.epoch}.${this.history.len() - this.inherited + 1} ${request} ${r.key} ${r.value}`;
    send(others, "propose", #{ after: this.state(), transaction: transaction });
    this.history.push(transaction);
}
fn on_forwarded(from, r) { this.on_request(r); }
fn on_propose(from, m) { if m.after == this.state() { this.history.push(m.transaction); this.follow(from); } }
fn commit(m) {
    let have = this.acks.values().filter(|ack| ack.epoch == m.epoch && ack.length >= m.length);
    if have.len() + 1 < majority { return; }
    after(1000, "election");
    if this.role == "leader" && m.length <= this.delivered { return; }
    if this.role == "leader" { say("{node} commits {n}.{n}.", me, this.epoch, m.length - this.inherited); }
    else { say("{node} leads in epoch {n}: a majority has its history.", me, this.epoch); }
    this.role = "leader";
    this.deliver(m.length);
    this.on_beat();
}
fn on_beat() {
    if this.role != "leader" { return; }
    this.acks = #{};
    for r in this.waiting.values() { this.on_request(r); }
    send(others, "commit", #{ after: this.state(), length: this.delivered });
    after(100, "beat");
}
fn on_commit(from, m) { if m.after == this.state() { this.deliver(m.length); this.follow(from); } }
fn deliver(length) {
    while this.delivered < length {
        let part = this.history[this.delivered].split(" ");
        this.delivered += 1;
        if part[3] != "" { this.store[part[2]] = parse_int(part[3]); }
        if part[1] in this.waiting { reply(this.waiting.remove(part[1]), this.store[part[2]]); }
    }
}

// Servers deliver the same transactions in the same order.
fn always_one_order(nodes) {
    let orders = nodes.map(|| this.history.extract(0, this.delivered));
    let most = [];
    for one in orders { if one.len() > most.len() { most = one; } }
    orders.all(|| this == most.extract(0, this.len()))
}
