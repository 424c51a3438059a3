// Single-decree Paxos: every server is proposer, acceptor and learner.
// Each proposes its own number, and retries with a higher ballot until it knows the decision.
const ON_DISK = ["round", "promised", "accepted_ballot", "accepted_value", "decision"];

fn start() {
    this.round = this.round ?? 0;
    this.promised = this.promised ?? 0;
    this.accepted_ballot = this.accepted_ballot ?? 0;
    this.phase = "idle";
    this.ballot = 0;
    this.promises = [];
    this.acks = [];
    if this.decision == () { after(random(50, 300), "retry"); }
}

fn on_retry() {
    this.round = max(this.round, this.promised / 100) + 1;
    this.ballot = this.round * 100 + me;
    this.phase = "prepare";
    this.promises = [];
    this.acks = [];
    this.highest = 0;
    this.proposal = me;
    send(servers, "prepare", #{ ballot: this.ballot });
    after(random(200, 400), "retry");
}

fn on_prepare(from, m) {
    if m.ballot <= this.promised { return; }
    this.promised = m.ballot;
    send(from, "promise", #{ ballot: m.ballot, accepted_ballot: this.accepted_ballot, value: this.accepted_value });
}

fn on_promise(from, m) {
    if this.phase != "prepare" || m.ballot != this.ballot { return; }
    if !(from in this.promises) { this.promises.push(from); }
    if m.accepted_ballot > this.highest { this.highest = m.accepted_ballot; this.proposal = m.value; }
    if this.promises.len() >= majority {
        this.phase = "accept";
        send(servers, "accept", #{ ballot: this.ballot, value: this.proposal });
    }
}

fn on_accept(from, m) {
    if m.ballot < this.promised { return; }
    this.promised = m.ballot;
    this.accepted_ballot = m.ballot;
    this.accepted_value = m.value;
    send(from, "accepted", #{ ballot: m.ballot });
}

fn on_accepted(from, m) {
    if this.phase != "accept" || m.ballot != this.ballot { return; }
    if !(from in this.acks) { this.acks.push(from); }
    if this.acks.len() >= majority {
        this.learn(this.proposal);
        send(others, "decided", #{ value: this.proposal });
    }
}

fn on_decided(from, m) { this.learn(m.value); }

fn learn(value) {
    this.decision = value;
    this.phase = "idle";
    stop("retry");
    say("{node} decides {n}.", me, value);
}

// Every value that any server has ever decided.
fn remember(nodes) {
    this.decided = this.decided ?? [];
    for node in nodes {
        if node.decision != () && !(node.decision in this.decided) { this.decided.push(node.decision); }
    }
}

// All servers decide the same, even those that crash later.
fn always_agreement(nodes) {
    if this.decided.len() > 1 { fail("The decisions are {text}.", this.decided); }
}

// Only a proposed value is decided.
fn always_validity(nodes) {
    for value in this.decided { if !(value in servers) { fail("Nobody proposed {text}.", value); } }
}
