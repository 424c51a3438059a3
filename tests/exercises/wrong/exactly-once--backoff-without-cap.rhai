// Bug: the retransmission timeout doubles without a limit, so it outlasts a long wall.

fn start() {
    this.delivered = [];
    this.values = [];
    this.acked = 0;
    this.timeout = 100;
}

// Runs at n1.
fn submit(value) {
    this.values.push(value);
    this.transmit();
    if this.values.len() == this.acked + 1 { after(this.timeout, "resend"); }
}

fn transmit() {
    send(2, "data", #{ first: this.acked, values: this.values.extract(this.acked) });
}

fn on_resend() {
    if this.acked == this.values.len() { return; }
    this.transmit();
    this.timeout *= 2;
    after(this.timeout, "resend");
}

fn on_data(from, m) {
    for (value, i) in m.values {
        if m.first + i == this.delivered.len() { this.delivered.push(value); }
    }
    send(from, "ack", #{ count: this.delivered.len() });
}

fn on_ack(from, m) {
    if m.count <= this.acked { return; }
    this.acked = m.count;
    this.timeout = 100;
    after(this.timeout, "resend");
}
