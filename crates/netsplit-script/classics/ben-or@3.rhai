// Ben-Or's consensus (1983): servers agree on 0 or 1 however long messages
// take, if fewer than half of them crash, because a server that sees no
// majority tosses a coin. Without the coin, an adversary that delays messages
// can keep the vote open forever (Fischer, Lynch and Paterson 1985).

// This is the paper's protocol for crashes, with N servers of which t may
// crash. A report is its message (1, r, v), and a proposal is (2, r, v, D) or
// (2, r, ?). The departures:
// - A server that decides tells the others and stops. In the paper it goes on.
// - The paper loses no messages. Here a server that waits too long repeats its
//   messages, or joins a later round.
// - The paper has no restarts. Here an undecided server that restarts stays
//   out, because it no longer knows what it has sent.
// The adversary sends a message as "late", a kind that the scenario delays.

// What a search for failures may assume.
const LIVE_DESPITE = [
    "crash", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer",
];

const COIN = true;
const ADVERSARY = true;
const FIRST_VOTES = [0, 0, 0, 1, 1];
const TIMEOUT = 500;
const ON_DISK = ["starts", "decision"];
const SHOW = #{ inside: "vote", beside: "round", quiet: "late" };

fn first_boot() {
    this.starts = 0;
    this.decision = ();
}

fn start() {
    this.vote = first_vote(me);
    this.round = 1;
    this.heard = [];
    this.starts += 1;
    if this.decision != () {
        this.vote = this.decision.vote;
        this.role = "done";
    } else if this.starts > 1 {
        this.role = "out";
    } else {
        this.role = "voting";
        this.begin_round(1);
        this.advance();
    }
}

fn first_vote(server) {
    FIRST_VOTES[(server - 1) % FIRST_VOTES.len()]
}

// Step 1.
fn begin_round(round) {
    this.round = round;
    this.heard.retain(|m| m.round >= round);
    this.broadcast("report", this.vote);
}

fn broadcast(step, vote) {
    this.step = step;
    let m = #{ round: this.round, step: step, vote: vote };
    for other in others {
        if ADVERSARY && is_late(m, other) {
            send(other, "late", m);
        } else if step == "report" {
            send(other, "report", m);
        } else {
            send(other, "proposal", m);
        }
    }
    m.from = me;
    this.heard.push(m);
    after(TIMEOUT, "silence");
}

// The adversary lets only n1 see a majority for 0 in time, and only a bare
// majority see that n1 proposes it.
fn is_late(m, to) {
    if m.step == "report" { return me == 1 || (to == 1 && m.vote == 1); }
    if to > majority { me == 1 } else { me > majority }
}

fn on_report(from, m) {
    this.hear(from, m);
}

fn on_proposal(from, m) {
    this.hear(from, m);
}

fn on_late(from, m) {
    // The sender may have missed the decision.
    if this.role == "done" { send(from, "decision", this.decision); }
    this.hear(from, m);
}

fn hear(from, m) {
    if this.role != "voting" || m.round < this.round { return; }
    m.from = from;
    if m in this.heard { return; }
    this.heard.push(m);
    this.advance();
}

// A step waits for N - t messages, a majority: all others may have crashed.
fn advance() {
    while this.role == "voting" {
        let votes = this.votes_of_step();
        if votes.len() < majority { return; }
        votes.truncate(majority);
        if this.step == "report" {
            this.count_reports(votes);
        } else {
            this.count_proposals(votes);
        }
    }
}

fn votes_of_step() {
    let votes = [];
    for m in this.heard {
        if m.round == this.round && m.step == this.step { votes.push(m.vote); }
    }
    votes
}

// Step 2. A proposal needs more than N / 2 reports, so a round cannot have
// proposals for both values.
fn count_reports(votes) {
    for value in [0, 1] {
        let count = votes.filter(|vote| vote == value).len();
        if 2 * count > servers.len() {
            say("{node} sees a majority for {n} in round {n} and proposes it.",
                me, value, this.round);
            this.broadcast("proposal", value);
            return;
        }
    }
    this.broadcast("proposal", "?");
}

// Step 3. If more than t servers propose a value, every server that ends this
// round sees at least one of them and adopts it. So it is safe to decide.
fn count_proposals(votes) {
    let proposed = votes.filter(|vote| vote != "?");
    let t = servers.len() - majority;
    this.vote = if proposed.is_empty() { this.toss() } else { proposed[0] };
    if proposed.len() > t {
        this.decide(#{ vote: this.vote, round: this.round });
    } else {
        this.begin_round(this.round + 1);
    }
}

fn toss() {
    if !COIN { return 1; }
    let coin = random(0, 1);
    say("{node} hears of no majority in round {n}, and its coin shows {n}.",
        me, this.round, coin);
    coin
}

fn decide(decision) {
    this.decision = decision;
    this.vote = decision.vote;
    this.role = "done";
    this.heard = [];
    stop("silence");
    say("{node} decides {n} in round {n}.", me, this.vote, this.round);
    send(others, "decision", decision);
}

fn on_decision(from, m) {
    if this.role == "voting" { this.decide(m); }
}

fn on_silence() {
    after(TIMEOUT, "silence");
    let latest = this.latest_report();
    if latest.round > this.round {
        // Safe, because another server began that round with this vote.
        this.vote = latest.vote;
        this.begin_round(latest.round);
        this.advance();
        return;
    }
    for m in this.heard {
        if m.from == me { send(others, "late", m); }
    }
}

fn latest_report() {
    let latest = #{ round: 0 };
    for m in this.heard {
        if m.step == "report" && m.round > latest.round { latest = m; }
    }
    latest
}

// The first decision of every server, and when the latest round began.
fn remember(nodes) {
    if this.decisions == () {
        this.decisions = #{};
        this.round = 0;
        this.round_began = 0;
    }
    for disk in disks {
        if disk.decision != () && `n${disk.id}` !in this.decisions {
            this.decisions[`n${disk.id}`] = disk.decision + #{ id: disk.id };
        }
    }
    for node in nodes {
        if node.round > this.round {
            this.round = node.round;
            this.round_began = now;
        }
    }
}

// Two servers decide differently.
fn never_two_decisions(nodes) {
    let decisions = this.decisions.values();
    for other in decisions {
        if other.vote != decisions[0].vote {
            fail("{node} has decided {text}, but {node} has decided {text}.",
                decisions[0].id, decisions[0].vote, other.id, other.vote);
        }
    }
}

// What is decided was the first vote of some server.
fn always_a_first_vote(nodes) {
    for decision in this.decisions.values() {
        if !servers.some(|id| first_vote(id) == decision.vote) {
            fail("{node} has decided {text}, which was no server's first vote.",
                decision.id, decision.vote);
        }
    }
}

// A server never changes or forgets its decision.
fn always_integrity(nodes) {
    if this.decisions.is_empty() { return; }
    for node in nodes {
        let first = this.decisions[`n${node.id}`];
        if first != () && node.decision?.vote != first.vote {
            fail("{node} has withdrawn its decision for {text}.",
                node.id, first.vote);
        }
    }
}

// Once a value is decided in a round, it is the only vote in later rounds.
fn always_locked_after_a_decision(nodes) {
    for decision in this.decisions.values() {
        if this.round <= decision.round { continue; }
        for node in nodes {
            if node.round > decision.round && node.vote != decision.vote {
                fail("{node} votes {text} after {node} has decided {text}.",
                    node.id, node.vote, decision.id, decision.vote);
            }
        }
    }
}

// If all first votes are the same, one round is enough.
fn always_one_round_if_unanimous(nodes) {
    if this.round > 1 && servers.all(|id| first_vote(id) == first_vote(1)) {
        fail("All first votes are {text}, but round 2 has begun.",
            first_vote(1));
    }
}

// Every server that takes part decides, if a majority takes part. The coin has
// no deadline, so there is no verdict on new rounds until bad luck is
// implausible.
fn finally_termination(nodes) {
    let node = nodes.find(|| this.role != "out" && this.decision == ());
    if node == () && !this.decisions.is_empty() {
        return;
    }
    if nodes.filter(|| this.role != "out").len() < majority {
        not_checked("Fewer than a majority take part.");
    }
    // The coins of a round settle the vote with probability 1 / 2^N or more.
    let enough_rounds = 20 * 2 ** min(servers.len(), 30);
    let is_advancing = now - this.round_began < 2 * TIMEOUT;
    if COIN && is_advancing && this.round < enough_rounds {
        not_checked("The coin may still settle the vote.");
    }
    if node != () {
        fail("{node} is still undecided in round {n}.",
            node.id, node.round ?? 1);
    }
}
