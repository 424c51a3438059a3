// Ben-Or's consensus (1983): servers agree on 0 or 1 however long messages take, if fewer than half of them crash, because whoever hears of no majority tosses a coin. Without it, an adversary in place of the network can keep the vote open for ever (Fischer, Lynch and Paterson 1985): what it marks as late really takes longer.

const COIN = true;
const ADVERSARY = true;
const FIRST_VOTES = [0, 0, 0, 1, 1];
const ON_DISK = ["role"];

fn start() {
    this.vote = FIRST_VOTES[(me - 1) % FIRST_VOTES.len()];
    this.round = 1;
    this.votes = [];
    this.heard = [];
    // After a crash it no longer knows what it has said, so it stays out.
    if this.role != () { this.role = "out"; return; }
    this.role = "voting";
    this.tell("report", this.vote);
}

fn tell(step, vote) {
    this.step = step;
    let m = #{ round: this.round, step: step, vote: vote };
    for other in others {
        if ADVERSARY && is_late(m, other) { send(other, "late", m); }
        else if step == "report" { send(other, "report", m); }
        else { send(other, "proposal", m); }
    }
    m.from = me;
    this.heard.push(m);
    after(500, "silence");
}

// In time, only n1 hears that a majority votes 0, and only a bare majority hears that n1 proposes it.
fn is_late(m, to) {
    if m.step == "report" { return me == 1 || (to == 1 && m.vote == 1); }
    if to > majority { me == 1 } else { me > majority }
}

fn on_report(from, m) { this.hear(from, m); }
fn on_proposal(from, m) { this.hear(from, m); }
fn on_late(from, m) {
    if this.role == "done" { send(from, "decision", #{ vote: this.vote }); } else { this.hear(from, m); }
}

fn hear(from, m) {
    m.from = from;
    if this.role != "voting" || m.round < this.round || this.heard.contains(m) { return; }
    this.heard.push(m);
    while this.has_enough_votes() {
        if this.step == "report" { this.count_reports(); } else { this.count_proposals(); }
    }
}

// Nobody waits for more than a majority in a step, since all others may have crashed.
fn has_enough_votes() {
    let round = this.round;
    let step = this.step;
    this.votes = this.heard.filter(|m| m.round == round && m.step == step).map(|m| m.vote);
    this.votes.truncate(majority);
    this.votes.len() == majority
}

fn count_reports() {
    let vote = this.votes[0];
    if this.votes.some(|other| other != vote) { this.tell("proposal", "?"); return; }
    say("{node} hears a majority for {n} in round {n}, and proposes it.", me, vote, this.round);
    this.tell("proposal", vote);
}

fn count_proposals() {
    let proposed = this.votes.filter(|vote| vote != "?");
    let may_crash = servers.len() - majority;
    if proposed.len() > 0 { this.vote = proposed[0]; }
    else if !COIN { this.vote = 1; }
    else {
        this.vote = random(0, 1);
        say("{node} hears of no majority in round {n}, and its coin shows {n}.", me, this.round, this.vote);
    }
    if proposed.len() > may_crash { this.decide(); return; }
    this.round += 1;
    let round = this.round;
    this.heard.retain(|m| m.round >= round - 1);
    this.tell("report", this.vote);
}

fn decide() {
    this.role = "done";
    this.heard = [];
    stop("silence");
    say("{node} decides {n} in round {n}.", me, this.vote, this.round);
    send(others, "decision", #{ vote: this.vote });
}

fn on_decision(from, m) { if this.role == "voting" { this.vote = m.vote; this.decide(); } }

// A wall loses messages, which the paper rules out. So whoever waits for long repeats what it has said.
fn on_silence() {
    for said in this.heard.filter(|said| said.from == me) { send(others, "late", said); }
    after(500, "silence");
}

// Two servers decide differently.
fn never_two_decisions(nodes) {
    let decided = nodes.map(|| if this.role == "done" { this.vote });
    decided.contains(0) && decided.contains(1)
}

// What is decided was the first vote of some server.
fn always_a_first_vote(nodes) {
    nodes.all(|| this.role != "done" || this.vote in FIRST_VOTES)
}
