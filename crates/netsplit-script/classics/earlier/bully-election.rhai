// The bully election (Garcia-Molina 1982): the server with the highest number that is up becomes the leader. It needs timeouts that are never wrong: behind a wall there are two.

const ANSWERS_WITHIN = 100;
const BEATS = 60;

fn start() {
    this.role = "follower";
    this.leader = 0;
    this.elect();
}

// Asks everyone with a higher number. Nobody there means that this server leads.
fn elect() {
    this.role = "candidate";
    send(others.filter(|other| other > me), "election");
    after(ANSWERS_WITHIN, "no_answer");
}

fn on_election(from, m) {
    send(from, "alive");
    if this.role == "follower" { this.elect(); }
}

fn on_alive(from, m) {
    this.role = "follower";
    stop("no_answer");
    after(3 * ANSWERS_WITHIN, "silence");
}

fn on_no_answer() {
    this.role = "leader";
    this.leader = me;
    stop("silence");
    say("{node} has heard from nobody with a higher number, and leads.", me);
    every(BEATS, "beat");
    send(others, "leads");
}

fn on_beat() {
    if this.role == "leader" { send(others, "leads"); }
}

fn on_leads(from, m) {
    if from < me {
        if this.role != "candidate" { this.elect(); }
        return;
    }
    if this.leader != from { say("{node} follows {node}.", me, from); }
    this.role = "follower";
    this.leader = from;
    stop("no_answer");
    after(3 * BEATS, "silence");
}

fn on_silence() {
    say("{node} hears nothing from {node} any more and calls an election.", me, max(this.leader, 1));
    this.elect();
}

// Two leaders could decide different things.
fn never_two_leaders(nodes) {
    nodes.filter(|node| node.role == "leader").len() > 1
}
