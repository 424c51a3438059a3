// Bug: send times are kept in eight reused slots, so a very late answer meets a newer time.

fn begin() {
    this.asked = [];
    this.asked.pad(8, ());
    this.slot = 0;
    every(100, "poll");
}

fn on_poll() {
    this.slot = (this.slot + 1) % 8;
    this.asked[this.slot] = now;
    send(1, "ask", #{ slot: this.slot });
}

fn on_time(from, m) {
    let sent = this.asked[m.echo.slot];
    if sent == () { return; }
    this.asked[m.echo.slot] = ();
    let trip = now - sent;
    let error = trip / 2 + 2;
    if this.offset == () || error < this.error {
        this.offset = m.time - (sent + trip / 2);
        this.error = error;
    }
}
