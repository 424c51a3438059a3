// Two-phase commit (Bernstein, Hadzilacos and Goodman 1987,
// §7.4): all servers commit a transaction, or none does.

// Whether a prepared participant must wait for the decision.
const BLOCK = true;
const ON_DISK = ["role", "will_vote_no", "has_voted_yes", "has_begun"];
const SHOW = #{ inside: "will_vote_no", carries: "outcome" };

fn first_boot() { this.role = "working"; }

// The first server coordinates. It forgets the votes in a crash.
fn start() {
    this.in_favour = [];
    if this.has_begun == true && !this.is_decided() {
        this.role = "aborted";
        say("{node} finds no decision on its disk, and decides to abort.", me);
    }
}

fn coordinates(server) { server == 1 }

fn is_decided() { this.role in ["committed", "aborted"] }

fn outcome() {
    if this.role == "committed" { "commit" } else { "abort" }
}

fn only_coordinator() {
    if !coordinates(me) {
        impossible("{node} is a participant, and only the coordinator does that.", me);
    }
}

fn only_participant() {
    if coordinates(me) {
        impossible("{node} is the coordinator, and only a participant does that.", me);
    }
}

// The coordinator asks all participants for their votes.
fn act_prepares() {
    only_coordinator();
    this.has_begun = true;
    send(others, "prepare");
}

// The participant cannot do its part of the transaction.
fn act_will_vote_no() {
    only_participant();
    if this.has_voted_yes == true {
        impossible("{node} has voted yes, and cannot take that back.", me);
    }
    this.will_vote_no = true;
}

fn on_prepare(from, m) {
    if this.role == "working" && this.will_vote_no == true {
        this.role = "aborted";
        say("{node} votes no, and aborts.", me);
    } else if this.role == "working" {
        this.role = "prepared";
        this.has_voted_yes = true;
        say("{node} votes yes, and is prepared.", me);
    }
    send(from, "vote", #{ yes: this.role != "aborted" });
}

fn on_vote(from, m) {
    if m.yes && from !in this.in_favour {
        this.in_favour.push(from);
    }
    // Like a commit, this is announced by a line, or on request.
    if !m.yes && !this.is_decided() {
        this.role = "aborted";
        say("{node} gets a no from {node}, and decides to abort.", me, from);
    }
}

// The coordinator decides to commit, and tells all participants.
fn act_commits() {
    only_coordinator();
    if this.role == "aborted" {
        impossible("{node} has aborted, and a decision is final.", me);
    }
    for server in others {
        if this.role == "working" && server !in this.in_favour {
            impossible("{node} has no yes from {node}, and a commit needs one from all.", me, server);
        }
    }
    this.role = "committed";
    send(others, "decision", #{ outcome: "commit" });
}

// The coordinator aborts and tells all participants, or a
// participant aborts alone.
fn act_aborts() {
    if this.role == "committed" {
        impossible("{node} has committed, and a decision is final.", me);
    }
    if this.role == "prepared" && BLOCK {
        impossible("{node} has voted yes, so the coordinator may have committed. It must wait for the decision.", me);
    }
    this.role = "aborted";
    if coordinates(me) {
        send(others, "decision", #{ outcome: "abort" });
    }
}

fn on_decision(from, m) {
    if !this.is_decided() && m.outcome == "commit" {
        this.role = "committed";
        say("{node} commits.", me);
    } else if !this.is_decided() {
        this.role = "aborted";
        say("{node} aborts.", me);
    }
    if coordinates(from) { send(from, "ack"); }
}

fn on_ack(from, m) {}

// A participant asks another server for the decision.
fn act_asks(server) {
    if server == me { throw "a participant asks another server"; }
    only_participant();
    send(server, "question");
}

// The cooperative termination protocol.
fn on_question(from, m) {
    if this.role == "working" && !coordinates(me) {
        this.role = "aborted";
        say("{node} has not voted, so it can abort.", me);
    }
    if this.is_decided() {
        send(from, "decision", #{ outcome: this.outcome() });
    } else {
        say("{node} knows of no decision, so {node} must wait.", me, from);
    }
}

// A server that has ever committed, and one that has aborted.
fn remember(nodes) {
    for node in nodes {
        if node.role == "committed" { this.committer = node.id; }
        if node.role == "aborted" { this.aborter = node.id; }
    }
}

// No two servers ever decide differently.
fn always_agreement(nodes) {
    if this.committer != () && this.aborter != () {
        fail("{node} has committed, and {node} has aborted.", this.committer, this.aborter);
    }
}
