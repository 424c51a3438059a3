// Two-phase commit (Gray 1978): n1 asks everybody whether they can commit, and tells them what was decided. Whoever has said yes must wait for that, locked, even if n1 crashes.

const ON_DISK = ["number", "role", "decided"];

fn start() {
    if this.role == () { this.role = "idle"; this.number = 0; this.decided = []; }
    this.yes = [];
    if me == 1 { every(600, "begin"); }
    if this.role == "prepared" { after(200, "ask_again"); }
}

fn on_begin() {
    if this.role == "waiting" { this.decide(false); return; }
    this.number += 1;
    this.yes = [me];
    this.role = "waiting";
    send(others, "prepare", #{ number: this.number });
    say("{node} asks whether everybody can commit transaction {n}.", me, this.number);
}

fn on_prepare(from, m) {
    // Whoever has promised something keeps it, and answers nothing twice.
    if this.role != "idle" || m.number <= this.number { return; }
    // One in eight cannot.
    let can = random(1, 8) > 1;
    this.number = m.number;
    this.role = if can { "prepared" } else { "idle" };
    send(from, "vote", #{ number: m.number, yes: can });
    if can { after(200, "ask_again"); }
}

fn on_vote(from, m) {
    if this.role != "waiting" || m.number != this.number { return; }
    if !m.yes { this.decide(false); return; }
    if !this.yes.contains(from) { this.yes.push(from); }
    if this.yes.len() == servers.len() { this.decide(true); }
}

fn decide(commits) {
    this.role = "idle";
    this.decided.push(commits);
    if commits { say("{node}: everybody can, so transaction {n} commits.", me, this.number); }
    else { say("{node}: not everybody can, so transaction {n} aborts.", me, this.number); }
    send(others, "decision", #{ number: this.number, commits: commits });
}

fn on_decision(from, m) {
    while this.decided.len() < m.number { this.decided.push(()); }
    if this.decided[m.number - 1] == () { this.decided[m.number - 1] = m.commits; }
    if m.number == this.number { this.role = "idle"; stop("ask_again"); }
}

// It has promised, so it may not decide alone.
fn on_ask_again() {
    if this.role != "prepared" { return; }
    say("{node} is still locked by transaction {n}, and asks what was decided.", me, this.number);
    send(1, "ask", #{ number: this.number });
    after(200, "ask_again");
}

fn on_ask(from, m) {
    if m.number <= this.decided.len() {
        send(from, "decision", #{ number: m.number, commits: this.decided[m.number - 1] });
    }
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
