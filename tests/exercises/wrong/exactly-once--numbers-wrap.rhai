// Bug: sequence numbers wrap at 8 with a window of 4, which is safe only without reordering.

fn start() {
    this.delivered = [];
    this.queue = [];
    this.base = 0;
    this.buffer = #{};
    if me == 1 { every(100, "resend"); }
}

// Runs at n1.
fn submit(value) {
    this.queue.push(#{ value: value, acked: false });
    let i = this.queue.len() - 1;
    if i < this.base + 4 { this.transmit(i); }
}

fn transmit(i) {
    send(2, "data", #{ seq: i % 8, value: this.queue[i].value });
}

fn window_end() {
    min(this.base + 4, this.queue.len())
}

fn on_resend() {
    for i in this.base..this.window_end() {
        if !this.queue[i].acked { this.transmit(i); }
    }
}

fn on_ack(from, m) {
    let end = this.window_end();
    for i in this.base..end {
        if i % 8 == m.seq { this.queue[i].acked = true; }
    }
    while this.base < end && this.queue[this.base].acked { this.base += 1; }
    for i in end..this.window_end() { this.transmit(i); }
}

fn on_data(from, m) {
    send(from, "ack", #{ seq: m.seq });
    let ahead = (m.seq - this.delivered.len() % 8 + 8) % 8;
    if ahead >= 4 { return; }
    this.buffer[m.seq.to_string()] = m.value;
    loop {
        let key = (this.delivered.len() % 8).to_string();
        if !(key in this.buffer) { break; }
        this.delivered.push(this.buffer.remove(key));
    }
}
