// A store: n1 serves all clients.
fn start() {
    this.store = #{};
}
fn on_request(r) {
    if me != 1 {
        redirect(r, 1);
        return;
    }
    if r.op == "write" {
        this.store[r.key] = r.value;
    }
    reply(r, this.store[r.key]);
}
