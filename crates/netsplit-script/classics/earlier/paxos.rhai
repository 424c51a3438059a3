// Paxos (Lamport 2001): a majority of the servers chooses one of the values that n1 and n2 propose. After that no other value can be chosen, whoever crashes or is cut off.

const VALUES = #{ n1: "X", n2: "Y" };
// How many servers must promise, and how many must accept. Any two such groups must have a server in common.
const PHASE_1 = "majority";
const PHASE_2 = "majority";
const BACK_OFF = true;
const ON_DISK = ["value", "promised", "accepted", "role"];

fn start() {
    if this.promised == () {
        this.value = VALUES[`n${me}`];
        this.promised = 0;
        this.accepted = #{};
    }
    this.quorum = size(PHASE_2);
    if this.role == "knows" { return; }
    this.role = "acceptor";
    if is_proposer() { after(100 * me, "propose"); } else { every(1000, "ask_around"); }
}

fn is_proposer() { `n${me}` in VALUES }
fn size(quorum) { if quorum == "majority" { majority } else { quorum } }

// Phase 1, proposer: asks for promises. It is an acceptor as well, and is the first to promise.
fn on_propose() {
    // The round, then the number of the server: no two proposers use the same ballot.
    this.promised = 10 * (this.promised / 10 + 1) + me;
    this.promises = #{};
    this.promises[`n${me}`] = this.accepted;
    this.role = "asking";
    say("{node} asks for promises for ballot {n}.", me, this.promised);
    send(others, "prepare", #{ ballot: this.promised });
    after(300, "propose");
}

// Phase 1, acceptor: promises to accept nothing below this ballot, and tells what it has accepted so far.
fn on_prepare(from, m) {
    if m.ballot <= this.promised { send(from, "reject", #{ ballot: this.promised }); return; }
    this.promised = m.ballot;
    send(from, "promise", #{ ballot: m.ballot, accepted: this.accepted });
    // A proposer gives up its own ballot by this, and tries again with a higher one.
    if is_proposer() && this.role != "knows" {
        this.role = "acceptor";
        after(if BACK_OFF { random(200, 400) } else { 5 }, "propose");
    }
}

// The next ballot must be higher than this.
fn on_reject(from, m) { this.promised = max(this.promised, m.ballot); }

// Phase 2, proposer: a value may be chosen already. If so, it is the one with the highest ballot in the promises.
fn on_promise(from, m) {
    if this.role != "asking" || m.ballot != this.promised { return; }
    this.promises[`n${from}`] = m.accepted;
    if this.promises.len() < size(PHASE_1) { return; }
    let highest = 0;
    for accepted in this.promises.values() {
        for ballot in accepted.keys() {
            if parse_int(ballot) > highest { highest = parse_int(ballot); this.value = accepted[ballot]; }
        }
    }
    if highest == 0 { say("{node} is free to propose its own value in ballot {n}.", me, this.promised); }
    else { say("{node} must propose the value of ballot {n}, which may be chosen already.", me, highest); }
    this.role = "prepared";
    this.accepted_by = [me];
    send(others, "accept", #{ ballot: this.promised, value: this.value });
}

// Phase 2, acceptor: accepts the value, unless it has promised a higher ballot.
fn on_accept(from, m) {
    if m.ballot < this.promised { return; }
    this.promised = m.ballot;
    this.accepted[`${m.ballot}`] = m.value;
    if this.role != "knows" { this.value = m.value; }
    send(from, "accepted", m);
}

// The proposer is the last to accept. Then it knows that the value is chosen, and tells everybody.
fn on_accepted(from, m) {
    if this.role != "prepared" || m.ballot != this.promised { return; }
    if !this.accepted_by.contains(from) { this.accepted_by.push(from); }
    if this.accepted_by.len() < this.quorum { return; }
    this.accepted[`${m.ballot}`] = m.value;
    say("{node} hears that enough servers have accepted ballot {n}: its value is chosen.", me, m.ballot);
    send(others, "chosen", #{ value: m.value });
    this.on_chosen(me, m);
}

fn on_chosen(from, m) {
    this.value = m.value;
    this.role = "knows";
    stop("propose");
    stop("ask_around");
}

fn on_ask_around() { send(any(others), "ask"); }
fn on_ask(from, m) { if this.role == "knows" { send(from, "chosen", #{ value: this.value }); } }

// Two values are chosen: each was accepted by enough servers in one ballot.
fn never_two_values_chosen(nodes) {
    let chosen = #{};
    for node in nodes {
        for ballot in node.accepted.keys() {
            let by = nodes.filter(|other| ballot in other.accepted).len();
            if by >= node.quorum { chosen[`${node.accepted[ballot]}`] = true; }
        }
    }
    chosen.len() > 1
}
