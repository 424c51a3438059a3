// Ping: n1 pings the others every 200 ms.
fn start() {
    this.pongs = 0;
    if me == 1 { every(200, "tick"); }
}
fn on_tick() {
    send(others, "ping", #{ at: now });
}
fn on_ping(from, m) {
    send(from, "pong", m);
}
fn on_pong(from, m) {
    this.pongs += 1;
    say("That took {n} ms.", now - m.at);
}
