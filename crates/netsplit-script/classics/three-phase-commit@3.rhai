// Three-phase commit (Skeen 1981): n1 tells all servers that all can commit
// before any of them commits, so a backup coordinator can finish the
// transaction if n1 crashes. It needs timeouts that are never wrong: behind a
// wall, some servers commit and others abort.

// Departures from the paper:
// - Transactions run one at a time, and n1 always votes yes. The log is
//   truncated to the latest transaction and the latest commit.
// - The paper assumes that crashes are reported reliably, and leaves the
//   election open. Here timeouts detect crashes, and n2, n3 and so on each get
//   a turn as the backup coordinator.
// - A server that restarts undecided asks the others. If all of them have
//   restarted undecided too, it aborts.
// The paper's states w and p are the roles "prepared" ("waiting" at n1) and
// "pre-committed".

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "restart", "halt"];

// In ms. It must exceed a round trip, including the disk writes.
const TIMEOUT = 90;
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
    // The servers whose response this one waits for.
    this.missing = [];
    if me == COORDINATOR { every(600, "begin"); }
    if this.role == "waiting" {
        // It has sent no pre-commit, so no server can have committed.
        this.announce("abort");
    } else if this.role != "idle" {
        // Its state may be out of date, so it must not act on it.
        this.role = "locked";
        this.missing = others;
        this.on_ask_again();
    }
}

fn on_begin() {
    if this.role != "idle" { return; }
    this.enter(this.number + 1);
    this.role = "waiting";
    say("{node} asks whether everybody can commit transaction {n}.",
        me, this.number);
    send(others, "prepare", #{ number: this.number });
    this.wait_for(others);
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
        // Each earlier coordinator has finished or crashed by then.
        after((2 * me - 1) * TIMEOUT, "take_over");
    } else {
        this.decide("abort");
    }
}

fn on_vote(from, m) {
    if this.role != "waiting" || m.number != this.number { return; }
    if m.yes {
        this.heard_from(from);
    } else {
        this.announce("abort");
    }
}

fn wait_for(participants) {
    this.missing = participants;
    after(TIMEOUT, "timeout");
    if this.missing.is_empty() { this.next_phase(); }
}

fn heard_from(server) {
    if !(server in this.missing) { return; }
    this.missing.retain(|other| other != server);
    if this.missing.is_empty() { this.next_phase(); }
}

// A silent server has crashed. Without its vote the transaction aborts, but its
// acknowledgement is not needed: it will ask when it restarts.
fn on_timeout() {
    if this.role == "waiting" {
        this.announce("abort");
    } else {
        this.next_phase();
    }
}

fn next_phase() {
    switch this.role {
        "waiting" => this.pre_commit(others),
        "pre-committed" => this.announce("commit"),
        "prepared" | "locked" => this.announce("abort"),
    }
}

fn pre_commit(participants) {
    this.role = "pre-committed";
    say("{node} tells everybody that all can commit transaction {n}.",
        me, this.number);
    send(participants, "pre_commit", #{ number: this.number });
    this.wait_for(participants);
}

fn on_pre_commit(from, m) {
    if !this.takes_part(m.number) { return; }
    this.role = "pre-committed";
    send(from, "acknowledge", m);
}

// It has voted yes, and has neither decided nor restarted since.
fn takes_part(number) {
    number == this.number && this.role in ["prepared", "pre-committed"]
}

fn on_acknowledge(from, m) {
    if this.takes_part(m.number) { this.heard_from(from); }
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
    stop("take_over");
    this.missing = [];
}

// The termination protocol. The backup decides by its own state: commit if it
// is pre-committed, otherwise abort. It first moves the others to that state,
// so that the next backup decides the same if this one crashes.
fn on_take_over() {
    say("{node} takes over transaction {n} as the backup coordinator.",
        me, this.number);
    // The servers before it have had their turn.
    let successors = others.filter(|server| server > me);
    if this.role == "pre-committed" {
        this.pre_commit(successors);
    } else {
        send(successors, "fall_back", #{ number: this.number });
        this.wait_for(successors);
    }
}

fn on_fall_back(from, m) {
    if !this.takes_part(m.number) { return; }
    this.role = "prepared";
    send(from, "acknowledge", m);
}

// The recovery protocol, for a server that has restarted undecided.
fn on_ask_again() {
    say("{node} is still locked by transaction {n}, and asks what was decided.",
        me, this.number);
    send(others, "ask", #{ number: this.number });
    after(200, "ask_again");
}

fn on_ask(from, m) {
    // A later commit had the sender's vote, so this question is out of date.
    if m.number < this.committed { return; }
    if m.number > this.number && this.role == "idle" {
        // It has not voted, so it is free to abort.
        this.enter(m.number);
        this.decide("abort");
    }
    if m.number < this.number || this.role == "idle" {
        let commits = m.number == this.committed;
        let decision = if commits { "commit" } else { "abort" };
        send(from, "decision", #{ number: m.number, decision: decision });
    } else if m.number == this.number && this.role == "locked" {
        send(from, "undecided", m);
    }
}

// If all servers are locked, none has decided, so it is safe to abort.
fn on_undecided(from, m) {
    if m.number == this.number && this.role == "locked" {
        this.heard_from(from);
    }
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
    let timed_out = event.name == "take_over"
        || event.name == "timeout" && this.lacks_a_yes();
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

// Every running server reaches a decision. Only one that has restarted may have
// to wait for a crashed server.
fn finally_nobody_is_locked(nodes) {
    for node in nodes {
        let may_wait = node.role == "locked" && !crashed.is_empty();
        if node.role != "idle" && !may_wait {
            fail("{node} has not decided transaction {n}.",
                node.id, node.number);
        }
    }
    if nodes.some(|| this.role == "locked") {
        not_checked("A restarted server waits for one that is down.");
    }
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
