// Bug: a duplicated vote is counted twice.

const ON_DISK = ["term", "voted"];
fn first_boot() { this.term = 0; this.voted = (); }
fn start() {
    this.role = "follower";
    this.votes = [];
    after(random(150, 300), "timeout");
    every(50, "beat");
}
fn see(term) {
    if term > this.term { this.term = term; this.voted = (); this.role = "follower"; }
}
fn on_timeout() {
    after(random(150, 300), "timeout");
    if this.role == "leader" { return; }
    this.term += 1;
    this.role = "candidate";
    this.voted = me;
    this.votes = [me];
    send(others, "ask", #{ term: this.term });
}
fn on_ask(from, m) {
    this.see(m.term);
    if m.term == this.term && this.voted == () {
        this.voted = from;
        after(random(150, 300), "timeout");
        send(from, "vote", #{ term: this.term });
    }
}
fn on_vote(from, m) {
    this.see(m.term);
    if this.role != "candidate" || m.term != this.term { return; }
    this.votes.push(from);
    if this.votes.len() >= majority { this.role = "leader"; this.on_beat(); }
}
fn on_beat() { if this.role == "leader" { send(others, "alive", #{ term: this.term }); } }
fn on_alive(from, m) {
    this.see(m.term);
    if m.term == this.term { this.role = "follower"; after(random(150, 300), "timeout"); }
}
