// Paxos (Lamport 2001): a majority of the servers chooses one of the values
// that n1 and n2 propose. After that no other value can be chosen, even if
// servers crash or are cut off.

// This follows "Paxos Made Simple". Every server is an acceptor and a learner,
// and a proposer is the distinguished learner of its own ballot. A ballot is
// what the paper calls a proposal number. There are two departures:
// - No distinguished proposer is elected. Proposers back off at random.
// - A learner that missed the result asks the other learners for it.

const VALUES = #{ n1: "X", n2: "Y" };
// How many servers must promise, and how many must accept. Every quorum of
// phase 1 must intersect every quorum of phase 2.
const PHASE_1 = "majority";
const PHASE_2 = "majority";
const BACK_OFF = true;
// Both phases must fit into this many milliseconds.
const TIMEOUT = 300;
const ON_DISK = ["value", "promised", "accepted", "has_learned"];
const SHOW = #{ inside: "value", beside: "promised" };

fn first_boot() {
    // What it proposes or last accepted. Final once it has learned.
    this.value = VALUES[`n${me}`];
    this.promised = 0;
    // The accepted proposal with the highest ballot.
    this.accepted = ();
    this.has_learned = false;
}

fn start() {
    this.role = if this.has_learned { "knows" } else { "acceptor" };
    if this.has_learned { return; }
    if is_proposer(me) {
        after(100 * me, "propose");
    } else {
        every(1000, "ask_around");
    }
}

fn is_proposer(server) {
    `n${server}` in VALUES
}

fn size(quorum) {
    if quorum == "majority" { majority } else { quorum }
}

// A round, then the server's number: no two proposers share a ballot.
fn ballot_above(ballot) {
    let base = max(10, servers.len());
    base * (ballot / base + 1) + me
}

// Phase 1a. The proposer is the first to promise. That puts the ballot on its
// disk, so it never uses the ballot again.
fn on_propose() {
    let ballot = ballot_above(this.promised);
    this.promised = ballot;
    this.promises = #{};
    this.role = "asking";
    say("{node} asks for promises for ballot {n}.", me, ballot);
    send(others, "prepare", #{ ballot: ballot });
    after(TIMEOUT, "propose");
    this.on_promise(me, #{ ballot: ballot, accepted: this.accepted });
}

// Phase 1b. The acceptor promises to accept nothing below this ballot.
fn on_prepare(from, m) {
    if m.ballot <= this.promised {
        send(from, "reject", #{ ballot: this.promised });
        return;
    }
    this.promised = m.ballot;
    send(from, "promise", #{ ballot: m.ballot, accepted: this.accepted });
    if is_proposer(me) && !this.has_learned { this.abandon_ballot(); }
}

fn abandon_ballot() {
    this.role = "acceptor";
    let delay = if BACK_OFF { random(200, 400) } else { 5 };
    after(delay, "propose");
}

// A rejection only saves time: the next ballot will be high enough.
fn on_reject(from, m) {
    this.promised = max(this.promised, m.ballot);
}

fn on_promise(from, m) {
    if this.role != "asking" || m.ballot != this.promised { return; }
    this.promises[`n${from}`] = m.accepted;
    if this.promises.len() >= size(PHASE_1) { this.propose_value(m.ballot); }
}

// Phase 2a. If a value is already chosen, it is that of the highest proposal
// in the promises.
fn propose_value(ballot) {
    let highest = highest_proposal(this.promises.values());
    if highest == () {
        say("{node} is free to propose its own value in ballot {n}.",
            me, ballot);
    } else {
        this.value = highest.value;
        say("{node} must propose the value of ballot {n}, which may be chosen.",
            me, highest.ballot);
    }
    this.role = "prepared";
    this.accepted_by = [];
    let proposal = #{ ballot: ballot, value: this.value };
    send(others, "accept", proposal);
    this.complete_quorum(proposal);
}

fn highest_proposal(proposals) {
    let highest = ();
    for proposal in proposals {
        if proposal == () { continue; }
        if highest == () || proposal.ballot > highest.ballot {
            highest = proposal;
        }
    }
    highest
}

// The paper allows any order. Here the proposer's own acceptor goes last, so
// a ballot that all others refuse leaves no accepted value behind.
fn complete_quorum(proposal) {
    if this.accepted_by.len() == size(PHASE_2) - 1 {
        this.on_accept(me, proposal);
    }
}

// Phase 2b. The acceptor accepts, unless it has promised a higher ballot.
fn on_accept(from, m) {
    if m.ballot < this.promised { return; }
    this.promised = m.ballot;
    this.accepted = m;
    if !this.has_learned { this.value = m.value; }
    send(from, "accepted", m);
}

fn on_accepted(from, m) {
    if this.role != "prepared" || m.ballot != this.promised { return; }
    if from in this.accepted_by { return; }
    this.accepted_by.push(from);
    if this.accepted_by.len() < size(PHASE_2) {
        this.complete_quorum(m);
        return;
    }
    say("{node} learns that the value of ballot {n} is chosen.", me, m.ballot);
    send(others, "chosen", #{ value: m.value });
    this.on_chosen(me, m);
}

fn on_chosen(from, m) {
    this.value = m.value;
    this.has_learned = true;
    this.role = "knows";
    stop("propose");
    stop("ask_around");
}

fn on_ask_around() {
    send(others, "ask");
}

fn on_ask(from, m) {
    if this.has_learned { send(from, "chosen", #{ value: this.value }); }
}

// An acceptance counts once a crash cannot undo it: it is on disk, or its
// message has arrived. It still counts after a later one has replaced it.
fn remember(nodes) {
    if this.chosen == () {
        this.chosen = [];
        this.tallies = [];
    }
    for disk in disks {
        if disk.accepted != () { this.tally(disk.id, disk.accepted); }
    }
    if event.kind == "message" && event.name == "accepted" {
        this.tally(event.from, event.body);
    }
}

fn tally(acceptor, proposal) {
    let i = this.tallies.index_of(|tally| tally.proposal == proposal);
    if i < 0 {
        // Newest first, and bounded in case a duel never ends.
        i = 0;
        this.tallies.insert(i, #{ proposal: proposal, by: [] });
        this.tallies.truncate(100);
    }
    if acceptor in this.tallies[i].by { return; }
    this.tallies[i].by.push(acceptor);
    if this.tallies[i].by.len() == size(PHASE_2) {
        if proposal.value !in this.chosen { this.chosen.push(proposal.value); }
    }
}

// Two values are chosen: each was accepted by enough servers in one ballot.
fn never_two_values_chosen(nodes) {
    if this.chosen.len() > 1 {
        fail("Both {text} and {text} are chosen.",
            this.chosen[0], this.chosen[1]);
    }
}

// Only a value that has been proposed is chosen.
fn always_validity(nodes) {
    for value in this.chosen {
        if !servers.some(|id| is_proposer(id) && VALUES[`n${id}`] == value) {
            fail("{text} is chosen, but no server proposed it.", value);
        }
    }
}

// A server learns a value only if it has been chosen.
fn always_learned_only_if_chosen(nodes) {
    for node in nodes {
        if node.has_learned && node.value !in this.chosen {
            fail("{node} has learned {text}, which is not chosen.",
                node.id, node.value);
        }
    }
}

// Every running server learns a value, if a proposer and a quorum are running
// and messages arrive in time.
fn finally_termination(nodes) {
    let node = nodes.find(|| !this.has_learned);
    if node == () && !this.chosen.is_empty() {
        return;
    }
    if nodes.len() < max(size(PHASE_1), size(PHASE_2)) {
        not_checked("Too few servers are running.");
    }
    if !nodes.some(|| is_proposer(this.id)) {
        not_checked("No proposer is running.");
    }
    if node != () {
        fail("{node} has not learned a value.", node.id);
    }
}
