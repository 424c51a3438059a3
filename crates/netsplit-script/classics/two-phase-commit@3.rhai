// Two-phase commit (Gray 1978): n1 asks all servers whether they can commit,
// and tells them its decision. A server that has voted yes stays locked until
// it learns the decision, even if n1 crashes.

// Departures from the paper:
// - Transactions run one at a time, and the coordinator always votes yes.
// - Decisions are not acknowledged. A participant that misses one asks for it.
// - The log is truncated to the latest transaction and the latest commit. For
//   any other transaction the answer is abort, as in "presumed abort" (Mohan,
//   Lindsay and Obermarck 1986).

// How long the coordinator waits for the votes, in ms.
const TIMEOUT = 300;
const COORDINATOR = 1;
const ON_DISK = ["number", "role", "decision", "committed"];
const SHOW = #{ inside: "decision" };

fn first_boot() {
    this.role = "idle";
    // The latest transaction that this server took part in, and its outcome.
    this.number = 0;
    this.decision = ();
    // The latest transaction that this server committed.
    this.committed = 0;
}

fn start() {
    if me == COORDINATOR { every(600, "begin"); }
    // The votes were lost in the crash, and no server can have committed.
    if this.role == "waiting" { this.announce("abort"); }
    if this.role == "prepared" { this.on_ask_again(); }
}

fn on_begin() {
    if this.role != "idle" { return; }
    this.enter(this.number + 1);
    this.role = "waiting";
    say("{node} asks whether everybody can commit transaction {n}.",
        me, this.number);
    send(others, "prepare", #{ number: this.number });
    this.missing = others;
    after(TIMEOUT, "timeout");
    this.commit_if_unanimous();
}

fn enter(number) {
    this.number = number;
    this.decision = ();
}

fn on_prepare(from, m) {
    // A locked server takes on no other transaction, and none votes twice.
    if this.role != "idle" || m.number <= this.number { return; }
    this.enter(m.number);
    // One vote in eight is a no.
    let yes = random(1, 8) > 1;
    send(from, "vote", #{ number: m.number, yes: yes });
    if yes {
        this.role = "prepared";
        after(200, "ask_again");
    } else {
        this.decide("abort");
    }
}

fn on_vote(from, m) {
    if this.role != "waiting" || m.number != this.number { return; }
    if m.yes {
        this.missing.retain(|server| server != from);
        this.commit_if_unanimous();
    } else {
        this.announce("abort");
    }
}

fn commit_if_unanimous() {
    if this.missing.is_empty() { this.announce("commit"); }
}

// A missing vote counts as a no.
fn on_timeout() {
    this.announce("abort");
}

fn announce(decision) {
    this.decide(decision);
    if decision == "commit" {
        say("{node} decides that transaction {n} commits.", me, this.number);
    } else {
        say("{node} decides that transaction {n} aborts.", me, this.number);
    }
    // The messages leave only once the decision is on disk.
    send(others, "decision", #{ number: this.number, decision: decision });
}

fn on_decision(from, m) {
    if m.number == this.number && this.role != "idle" {
        this.decide(m.decision);
    }
}

fn decide(decision) {
    this.role = "idle";
    this.decision = decision;
    if decision == "commit" { this.committed = this.number; }
    stop("timeout");
    stop("ask_again");
}

// After a yes, either outcome is possible, so a participant can only ask.
fn on_ask_again() {
    say("{node} is still locked by transaction {n}, and asks what was decided.",
        me, this.number);
    send(COORDINATOR, "ask", #{ number: this.number });
    after(200, "ask_again");
}

fn on_ask(from, m) {
    if m.number == this.number && this.role == "waiting" { return; }
    // A later commit had the sender's vote, so this question is out of date.
    if m.number < this.committed { return; }
    let decision = if m.number == this.committed { "commit" } else { "abort" };
    send(from, "decision", #{ number: m.number, decision: decision });
}

// The properties read the disks: they include crashed servers, and a decision
// counts only once a crash cannot undo it.
fn remember(nodes) {
    if this.commit == () {
        this.commit = #{ number: 0, server: COORDINATOR };
        this.first_decisions = #{};
        this.voted_yes = #{};
        this.latest = 0;
        this.may_abort = 0;
        this.counted_at = 0;
    }
    for disk in disks {
        if disk.decision != () { this.remember_decision(disk); }
    }
    if event.kind == "message" && event.name == "vote" {
        this.remember_vote(event.from, event.body);
        if this.was_waiting && nodes[0].role != "waiting" {
            this.counted_at = now;
        }
    }
    this.was_waiting = !nodes.is_empty() && nodes[0].role == "waiting";
    for node in nodes {
        this.latest = max(this.latest, node.number);
    }
    let timed_out = event.name == "timeout" && this.lacks_a_yes();
    if timed_out || event.kind == "crash" { this.may_abort = this.latest; }
}

fn lacks_a_yes() {
    let latest = this.latest;
    this.voted_yes.values().filter(|| this == latest).len() < servers.len() - 1
}

fn remember_decision(disk) {
    let key = disk.id.to_string();
    if this.first_decisions[key]?.number != disk.number {
        this.first_decisions[key] = disk;
    }
    if disk.committed > this.commit.number {
        this.commit = #{ number: disk.committed, server: disk.id };
    }
}

fn remember_vote(from, vote) {
    let key = from.to_string();
    if vote.yes {
        this.voted_yes[key] = max(this.voted_yes[key] ?? 0, vote.number);
    } else {
        this.may_abort = max(this.may_abort, vote.number);
    }
}

// One server commits a transaction that another aborts or abandons, even if
// either has crashed since.
fn never_decided_differently(nodes) {
    let number = this.commit.number;
    for disk in disks {
        if (disk.committed ?? 0) >= number { continue; }
        let aborted = disk.number == number && disk.role == "idle";
        if aborted || disk.number > number {
            fail("{node} committed transaction {n}, but {node} aborted it.",
                this.commit.server, number, disk.id);
        }
    }
    false
}

// No server reverses its decision.
fn always_decisions_are_final(nodes) {
    for disk in disks {
        let first = this.first_decisions[disk.id.to_string()];
        if first == () || first.number != disk.number { continue; }
        if first.decision != disk.decision {
            fail("{node} reversed its decision on transaction {n}.",
                disk.id, disk.number);
        }
    }
}

// A transaction commits only if every participant has voted yes.
fn always_unanimous(nodes) {
    for server in servers {
        let voted_yes = this.voted_yes[server.to_string()] ?? 0;
        if server != COORDINATOR && voted_yes < this.commit.number {
            fail("{node} committed transaction {n} without a yes from {node}.",
                this.commit.server, this.commit.number, server);
        }
    }
}

// The coordinator aborts only after a no, a late message or a crash.
fn always_aborts_for_a_reason(nodes) {
    let disk = disks[COORDINATOR - 1];
    if disk.decision == "abort" && disk.number > this.may_abort {
        fail("{node} aborted transaction {n}, although nothing had failed.",
            disk.id, disk.number);
    }
}

// Every running server reaches a decision, unless the coordinator is down.
fn finally_nobody_is_locked(nodes) {
    let node = nodes.find(|| this.role != "idle");
    if node == () {
        return;
    }
    if crashed.some(|| this.id == COORDINATOR) {
        not_checked("The coordinator is down, so servers may stay locked.");
    }
    fail("{node} has not decided transaction {n}.", node.id, node.number);
}

// While all servers are up, transactions keep being decided by their votes, and
// not by timeouts.
fn finally_votes_decide(nodes) {
    if nodes.len() < servers.len() {
        not_checked("A server is down.");
    }
    if servers.len() > 1 && now - this.counted_at > 2000 {
        fail("No transaction gets its votes, so none can commit.");
    }
}
