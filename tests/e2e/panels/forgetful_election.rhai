// An election that forgets its vote in a crash.
const ON_DISK = ["term"];

fn start() {
    if this.term == () { this.term = 0; }
    if this.voted == () { this.voted = 0; }
    this.votes = [];
    this.role = "follower";
    after(random(150, 300), "election");
}

fn adopt(term) {
    if term <= this.term { return; }
    this.term = term;
    this.voted = 0;
    this.role = "follower";
}

fn on_election() {
    after(random(150, 300), "election");
    if this.role == "leader" { return; }
    this.term += 1;
    this.role = "candidate";
    this.voted = me;
    this.votes = [me];
    send(others, "ask", #{ term: this.term });
}

fn on_ask(from, m) {
    if from == me {
        this.role = "confused";
    }
    this.adopt(m.term);
    if m.term < this.term || (this.voted != 0 && this.voted != from) { return; }
    this.voted = from;
    send(from, "vote", #{ term: this.term });
    after(random(150, 300), "election");
}

fn on_vote(from, m) {
    if this.role != "candidate" || m.term != this.term { return; }
    if !this.votes.contains(from) { this.votes.push(from); }
    if this.votes.len() >= majority { this.role = "leader"; }
}

fn never_two_leaders_in_a_term(nodes) {
    let terms = nodes.filter(|n| n.role == "leader").map(|n| n.term);
    let leaders = terms.len();
    terms.sort();
    terms.dedup();
    terms.len() < leaders
}
