// Bug: two writes at one server can get the same tag.

const ON_DISK = ["tag", "value", "boots"];
fn first_boot() { this.tag = [0, 0, 0]; this.value = (); this.boots = 0; }
fn start() { this.boots += 1; this.ops = #{}; this.next = 0; every(100, "retry"); }
fn newer(a, b) {
    for i in 0..3 { if a[i] != b[i] { return a[i] > b[i]; } }
    false
}
fn on_request(r) {
    this.next += 1;
    let id = this.boots * 100000 + this.next;
    this.ops[`${id}`] = #{ id: id, r: r, phase: 1, heard: [], tag: [0, 0, 0], value: (), age: 0 };
    send(servers, "get", #{ id: id });
}
fn on_retry() {
    for k in this.ops.keys() {
        this.ops[k].age += 1;
        let op = this.ops[k];
        if op.age > 30 { this.ops.remove(k); continue; }
        if op.age < 2 { continue; }
        if op.phase == 1 { send(servers, "get", #{ id: op.id }); }
        else { send(servers, "put", #{ id: op.id, tag: op.tag, value: op.value }); }
    }
}
fn on_get(from, m) { send(from, "got", #{ id: m.id, tag: this.tag, value: this.value }); }
fn on_got(from, m) {
    let op = this.ops[`${m.id}`];
    if op == () || op.phase != 1 || from in op.heard { return; }
    op.heard.push(from);
    if newer(m.tag, op.tag) { op.tag = m.tag; op.value = m.value; }
    if op.heard.len() >= majority {
        if op.r.op == "write" { op.tag = [op.tag[0] + 1, me, 0]; op.value = op.r.value; }
        op.phase = 2;
        op.heard = [];
        send(servers, "put", #{ id: op.id, tag: op.tag, value: op.value });
    }
    this.ops[`${m.id}`] = op;
}
fn on_put(from, m) {
    if newer(m.tag, this.tag) { this.tag = m.tag; this.value = m.value; }
    send(from, "done", #{ id: m.id });
}
fn on_done(from, m) {
    let op = this.ops[`${m.id}`];
    if op == () || op.phase != 2 || from in op.heard { return; }
    op.heard.push(from);
    this.ops[`${m.id}`] = op;
    if op.heard.len() >= majority { reply(op.r, op.value); this.ops.remove(`${m.id}`); }
}
