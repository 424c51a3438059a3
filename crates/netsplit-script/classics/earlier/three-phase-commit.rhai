// Three-phase commit (Skeen 1981): n1 asks everybody whether they can commit, and tells them that all can before anybody commits, so that they can decide alone if n1 crashes. It needs timeouts that are never wrong: behind a wall some commit and others abort.

const ON_DISK = ["number", "role", "decided"];

fn start() {
    if this.role == () { this.role = "idle"; this.number = 0; this.decided = []; }
    this.yes = [];
    if me == 1 { every(600, "begin"); }
    // It may have missed something while it was down, so it may not decide alone any more.
    if this.role != "idle" && this.role != "waiting" { this.role = "locked"; after(200, "ask_again"); }
}

fn on_begin() {
    if this.role == "waiting" { this.decide(false); return; }
    if this.role == "locked" { return; }
    this.number += 1;
    this.yes = [me];
    this.role = "waiting";
    send(others, "prepare", #{ number: this.number });
    say("{node} asks whether everybody can commit transaction {n}.", me, this.number);
    after(100, "silence");
}

fn on_prepare(from, m) {
    if this.role != "idle" || m.number <= this.number { return; }
    // One in eight cannot.
    let can = random(1, 8) > 1;
    this.number = m.number;
    this.role = if can { "prepared" } else { "idle" };
    send(from, "vote", #{ number: m.number, yes: can });
    if can { after(200, "ask_again"); after(300, "silence"); }
}

fn on_vote(from, m) {
    if this.role != "waiting" || m.number != this.number { return; }
    if !m.yes { this.decide(false); return; }
    if !this.yes.contains(from) { this.yes.push(from); }
    if this.yes.len() < servers.len() { return; }
    this.yes = [me];
    this.role = "pre-committed";
    send(others, "pre_commit", #{ number: this.number });
    say("{node} tells everybody that all can commit transaction {n}.", me, this.number);
    after(100, "silence");
}

fn on_pre_commit(from, m) {
    if this.role != "prepared" || m.number != this.number { return; }
    this.role = "pre-committed";
    send(from, "acknowledge", #{ number: m.number });
    after(200, "ask_again"); after(300, "silence");
}

fn on_acknowledge(from, m) {
    if this.role != "pre-committed" || m.number != this.number { return; }
    if !this.yes.contains(from) { this.yes.push(from); }
    if this.yes.len() == servers.len() { this.decide(true); }
}

fn decide(commits) {
    this.role = "idle";
    this.decided.push(commits);
    stop("silence"); stop("ask_again");
    if commits { say("{node}: everybody can, so transaction {n} commits.", me, this.number); }
    else { say("{node}: not everybody can, so transaction {n} aborts.", me, this.number); }
    send(others, "decision", #{ number: this.number, commits: commits });
}

fn on_decision(from, m) {
    while this.decided.len() < m.number { this.decided.push(()); }
    if this.decided[m.number - 1] == () { this.decided[m.number - 1] = m.commits; }
    if m.number == this.number { this.role = "idle"; stop("silence"); stop("ask_again"); }
}

// Nobody commits before all are pre-committed, so whoever is not can abort.
fn on_silence() {
    let commits = this.role == "pre-committed";
    if me == 1 { this.decide(commits); return; }
    if commits { say("{node} hears no more from n1, but knows that all can, and commits transaction {n} alone.", me, this.number); }
    else { say("{node} hears no more from n1 and aborts transaction {n} alone.", me, this.number); }
    this.on_decision(me, #{ number: this.number, commits: commits });
}

fn on_ask_again() {
    say("{node} is still locked by transaction {n}, and asks what was decided.", me, this.number);
    send(others, "ask", #{ number: this.number });
    after(200, "ask_again");
}

fn on_ask(from, m) {
    let commits = this.decided.get(m.number - 1);
    if commits != () { send(from, "decision", #{ number: m.number, commits: commits }); }
    else if this.role == "pre-committed" && m.number == this.number { send(from, "pre_commit", m); }
}

// One commits where another aborts.
fn never_decided_differently(nodes) {
    let first = [];
    for node in nodes {
        first.pad(node.decided.len(), ());
        for (commits, number) in node.decided {
            if first[number] == () { first[number] = commits; }
            else if commits != () && commits != first[number] { return true; }
        }
    }
    false
}

// Somebody stays locked.
fn eventually_nobody_is_locked(nodes) { nodes.all(|node| node.role == "idle") }
