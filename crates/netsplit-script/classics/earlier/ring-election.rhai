// The ring election (Chang and Roberts 1979): every server sends its number round the ring. Only the highest one comes back to its sender.

fn start() {
    this.role = "asking";
    this.number = random(1, 999);
    this.leader = 0;
    after(random(1, 50), "begin");
}

fn next() {
    if me == servers.len() { 1 } else { me + 1 }
}

fn on_begin() {
    send(next(), "number", #{ number: this.number, of: me });
}

fn on_number(from, m) {
    if m.of == me {
        this.role = "leader";
        this.leader = me;
        say("{node}: its number, {n}, came back, so it is the highest.", me, this.number);
        send(next(), "elected", #{ leader: me });
    } else if m.number > this.number || m.number == this.number && m.of > me {
        this.role = "follower";
        send(next(), "number", m);
    } else {
        say("{node} drops the number of {node}: its own is higher.", me, m.of);
    }
}

fn on_elected(from, m) {
    if m.leader == me { return; }
    this.role = "follower";
    this.leader = m.leader;
    send(next(), "elected", m);
}

// Whoever leads has the highest number.
fn always_the_highest_leads(nodes) {
    let highest = nodes.reduce(|highest, node| max(highest, node.number), 0);
    nodes.all(|node| node.role != "leader" || node.number == highest)
}
