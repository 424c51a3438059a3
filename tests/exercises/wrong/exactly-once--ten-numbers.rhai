// Bug: there are only ten sequence numbers, so the eleventh value is never delivered.

fn start() {
    this.delivered = [];
    this.unconfirmed = [];
    this.confirmed = 0;
}

fn submit(value) {
    this.unconfirmed.push(value);
    if this.unconfirmed.len() == 1 { this.transmit(); }
}

fn transmit() {
    if this.unconfirmed.is_empty() { return; }
    send(2, "data", #{ index: this.confirmed % 10, value: this.unconfirmed[0] });
    after(150, "resend");
}

fn on_resend() {
    this.transmit();
}

fn on_data(from, m) {
    if m.index == this.delivered.len() { this.delivered.push(m.value); }
    send(from, "ack", #{ index: m.index });
}

fn on_ack(from, m) {
    if m.index != this.confirmed { return; }
    this.unconfirmed.shift();
    this.confirmed += 1;
    this.transmit();
}
