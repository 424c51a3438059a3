// The replicated log of a broker (Kafka, Wang and others 2015): the leader takes records, and the other brokers copy them. A record is committed when all brokers in sync have it, not when all brokers have it. n1 is the controller, which must be reliable: it knows who is in sync, and makes one of them the leader.

// When a producer is answered: 0 at once, 1 when the leader has its record, -1 when all brokers in sync have it.
const ACKS = -1;
// Whether a broker that is out of date may lead if nobody else is in sync.
const UNCLEAN = false;
const SILENCE = 300;
const ON_DISK = ["watermark", "log", "told", "in_sync", "epoch", "leader"];

fn start() {
    if this.log == () {
        this.watermark = 0; this.log = [];
        this.epoch = 1; this.leader = 2; this.in_sync = servers.filter(|server| server > 1);
    }
    if me == 1 { this.role = "controller"; every(100, "tell"); after(SILENCE, "silence"); return; }
    // The controller has to say who leads now.
    this.role = "follower"; this.epoch = 0; this.leader = 1; this.copied = 0; this.waiting = [];
    every(100, "beat");
}

fn on_tell() { send(others, "metadata", #{ epoch: this.epoch, leader: this.leader, in_sync: this.in_sync }); }

fn on_alive(from, m) {
    if m.epoch != this.epoch { return; }
    after(SILENCE, "silence");
    if m.in_sync != this.in_sync { this.begin_epoch(from, m.in_sync); }
}

fn on_silence() {
    let old = this.leader;
    let next = this.in_sync.filter(|server| server != old);
    if UNCLEAN && next.len() == 0 { next = [any(others.filter(|server| server != old))]; }
    after(SILENCE, "silence");
    if next.len() == 0 { return; }
    say("{node} hears nothing from {node} and makes {node} the leader.", me, old, next[0]);
    this.begin_epoch(next[0], next);
}

fn begin_epoch(leader, in_sync) {
    this.epoch += 1; this.leader = leader; this.in_sync = in_sync;
    say("The number of brokers in sync is {n} now.", in_sync.len());
    this.on_tell();
}

fn on_metadata(from, m) {
    if m.epoch <= this.epoch { return; }
    this.epoch = m.epoch; this.leader = m.leader; this.in_sync = m.in_sync;
    this.role = if me == m.leader { "leader" } else if m.in_sync.contains(me) { "in_sync" } else { "follower" };
    if me != m.leader { this.waiting = []; }
    this.copied = 0; this.has = servers.map(|server| 0); this.heard = servers.map(|server| now);
    this.on_beat();
}

// The leader says who is in sync. The others ask it for the records that they do not have.
fn on_beat() {
    if this.role == "leader" {
        let heard = this.heard;
        let in_sync = this.in_sync.filter(|server| server == me || now - heard[server - 1] <= SILENCE);
        send(1, "alive", #{ epoch: this.epoch, in_sync: in_sync });
    } else {
        send(this.leader, "fetch", #{ epoch: this.epoch, has: this.copied, watermark: this.watermark });
    }
}

fn on_fetch(from, m) {
    if this.role != "leader" || m.epoch != this.epoch { return; }
    this.heard[from - 1] = now; this.has[from - 1] = m.has;
    if m.has == this.log.len() && !this.in_sync.contains(from) { this.in_sync.push(from); }
    this.commit();
    if m.has == this.log.len() && m.watermark == this.watermark { return; }
    let records = this.log.extract(m.has);
    send(from, "records", #{ epoch: this.epoch, after: m.has, records: records, watermark: this.watermark });
}

fn on_records(from, m) {
    if m.epoch != this.epoch || m.after != this.copied { return; }
    this.log = this.log.extract(0, m.after) + m.records;
    this.copied = this.log.len();
    this.watermark = m.watermark;
    if m.records.len() > 0 { this.on_beat(); }
}

fn on_request(r) {
    // The log is a single partition, for a single key.
    if r.key != "x" { refuse(r); return; }
    if ACKS == 0 && r.op == "write" { this.told = r.value; reply(r, r.value); }
    if this.role != "leader" { redirect(r, this.leader); return; }
    if r.op == "write" { this.log.push(r.value); }
    if this.log.len() > 0 { r.value = this.log[-1]; }
    r.place = if ACKS == 1 && r.op == "write" { 0 } else { this.log.len() };
    this.waiting.push(r);
    this.commit();
}

// The high watermark: all in sync have the log up to here.
fn commit() {
    let high = this.log.len();
    for server in this.in_sync { if server != me { high = min(high, this.has[server - 1]); } }
    high = max(high, this.watermark);
    this.watermark = high;
    for r in this.waiting { if r.place <= high { this.told = r.value; reply(r, r.value); } }
    this.waiting.retain(|r| r.place > high);
}

// What a client was told is in the log of the leader.
fn always_in_the_log_of_the_leader(nodes) {
    let leader = nodes.find_map(|| if this.id == 1 { this.leader });
    let log = nodes.find_map(|| if this.id == leader { this.log });
    log == () || nodes.all(|| this.told == () || this.told in log)
}
