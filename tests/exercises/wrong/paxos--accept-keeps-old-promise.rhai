// Bug: accepting does not raise the promise, so a late lower ballot overwrites a chosen value.

const ON_DISK = ["decision", "round", "promised", "accepted"];

fn first_boot() {
    this.decision = ();
    this.round = 0;
    this.promised = 0;
    this.accepted = ();
}

fn start() {
    every(200, "announce");
}

fn on_announce() {
    if this.decision != () { send(others, "decided", #{ value: this.decision }); }
}

fn on_decided(from, m) {
    if this.decision == () { this.decision = m.value; }
}

fn propose(value) {
    if this.wish != () { return; }
    this.wish = value;
    this.on_retry();
}

fn on_retry() {
    if this.decision != () { return; }
    this.round += 1;
    this.ballot = this.round * 10 + me;
    this.promises = [];
    this.accepts = [];
    this.best = ();
    this.proposal = ();
    send(servers, "prepare", #{ ballot: this.ballot, round: this.round });
    after(random(150, 400), "retry");
}

fn on_prepare(from, m) {
    this.round = max(this.round, m.round);
    if m.ballot < this.promised {
        send(from, "reject", #{ round: this.round });
        return;
    }
    this.promised = m.ballot;
    send(from, "promise", #{ ballot: m.ballot, accepted: this.accepted });
}

fn on_reject(from, m) {
    this.round = max(this.round, m.round);
}

fn on_promise(from, m) {
    if m.ballot != this.ballot || this.proposal != () || from in this.promises { return; }
    this.promises.push(from);
    if m.accepted != () && (this.best == () || m.accepted.ballot > this.best.ballot) {
        this.best = m.accepted;
    }
    if this.promises.len() < majority { return; }
    this.proposal = if this.best == () { this.wish } else { this.best.value };
    send(servers, "accept", #{ ballot: this.ballot, value: this.proposal });
}

fn on_accept(from, m) {
    if m.ballot < this.promised { return; }
    this.accepted = #{ ballot: m.ballot, value: m.value };
    send(from, "accepted", #{ ballot: m.ballot });
}

fn on_accepted(from, m) {
    if m.ballot != this.ballot || from in this.accepts { return; }
    this.accepts.push(from);
    if this.accepts.len() < majority || this.decision != () { return; }
    this.decision = this.proposal;
    this.on_announce();
}
