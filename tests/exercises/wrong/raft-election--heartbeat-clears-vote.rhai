// Bug: a heartbeat clears the vote, so a server can vote again in the same term.

const ON_DISK = ["term", "voted_for"];

fn first_boot() {
    this.term = 0;
    this.voted_for = ();
}

fn start() {
    this.role = "follower";
    this.leader = ();
    wait_for_leader();
}

fn wait_for_leader() {
    after(random(200, 400), "election");
}

fn see_term(term) {
    if term <= this.term { return; }
    if this.role == "leader" {
        stop("heartbeat");
        wait_for_leader();
    }
    this.term = term;
    this.voted_for = ();
    this.role = "follower";
    this.leader = ();
}

fn on_election() {
    this.term += 1;
    this.role = "candidate";
    this.leader = ();
    this.voted_for = me;
    this.votes = [me];
    send(others, "request_vote", #{ term: this.term });
    wait_for_leader();
}

fn on_request_vote(from, m) {
    this.see_term(m.term);
    if m.term < this.term || (this.voted_for != () && this.voted_for != from) { return; }
    this.voted_for = from;
    wait_for_leader();
    send(from, "vote", #{ term: this.term });
}

fn on_vote(from, m) {
    if this.role != "candidate" || m.term != this.term || from in this.votes { return; }
    this.votes.push(from);
    if this.votes.len() < majority { return; }
    this.role = "leader";
    this.leader = me;
    stop("election");
    every(50, "heartbeat");
    this.on_heartbeat();
}

fn on_heartbeat() {
    send(others, "alive", #{ term: this.term });
}

fn on_alive(from, m) {
    this.see_term(m.term);
    if m.term < this.term { return; }
    this.role = "follower";
    this.leader = from;
    // The election is over.
    this.voted_for = ();
    wait_for_leader();
}
