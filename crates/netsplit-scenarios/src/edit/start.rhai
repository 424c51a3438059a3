// My protocol: servers elect the one that claims to lead first.

// Runs when a server starts, also after a crash. Its state is in `this`.
fn start() {
    this.role = "follower";
    this.leader = 0;
    after(random(100, 300), "claim");
}

// Runs when the timer "claim" fires. `me` is this server's number.
fn on_claim() {
    if this.leader != 0 { return; }
    this.role = "leader";
    this.leader = me;
    say("{node} knows of no leader, and leads.", me);
    send(others, "leads", #{ since: now });
}

// Runs when the message "leads" arrives; `m` is its body.
fn on_leads(from, m) {
    this.role = "follower";
    this.leader = from;
}

// Two servers may claim at almost the same time. How would you fix that?
fn never_two_leaders(nodes) {
    let leaders = nodes.filter(|node| node.role == "leader");
    if leaders.len() > 1 {
        fail("{node} and {node} both lead.", leaders[0].id, leaders[1].id);
    }
}

// Once the faults have ended, some server leads.
fn finally_a_leader(nodes) {
    nodes.some(|node| node.role == "leader")
}
