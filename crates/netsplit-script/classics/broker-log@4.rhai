// The replicated log of a broker (Kafka, Wang and others 2015): the leader
// takes records, and the other brokers copy them. A record is committed when
// all brokers in sync have it, not when all brokers have it. n1 is the
// controller, which must be reliable: it knows who is in sync, and makes one
// of them the leader.

// Departures from Kafka:
// - Records are on disk before they count; Kafka relies on the page cache.
// - Followers poll, where Kafka holds a fetch until there are new records.
// - A follower whose log diverges gets the leader's whole log. Kafka truncates
//   it to the end of the last common leader epoch.
// - There is one partition, for the key x. A read returns its last record,
//   once that is committed. Producers are not idempotent.

// What a search for failures may assume.
const CONSISTENCY = "none";

// When a producer is answered: 0 at once, 1 when the leader has its record,
// -1 when all brokers in sync have it.
const ACKS = -1;
// min.insync.replicas: with fewer brokers in sync nothing is committed, and
// writes with ACKS = -1 are refused.
const MIN_INSYNC = 1;
// Whether a broker that is out of date may lead if nobody else is in sync.
const UNCLEAN = false;
const SILENCE = 300;
// Committed records that are retained, and the most that a log may hold.
const RETENTION = 10;
const CAPACITY = 200;
const CONTROLLER = 1;
const ON_DISK = ["partition", "proposal", "log"];
const SHOW = #{ beside: "values", quiet: ["alive", "metadata", "fetch"] };

fn first_boot() {
    this.watermark = 0;
    // The values in the log, for display only.
    this.values = [];
    this.log = [];
    // `epoch` counts leaders, and `version` counts all changes.
    this.partition = #{
        version: 1,
        epoch: 1,
        leader: 2,
        in_sync: servers.filter(|server| server != CONTROLLER),
    };
    this.proposal = #{ version: 0, in_sync: [] };
}

fn start() {
    if servers.len() < 2 { throw "this protocol needs at least 2 servers"; }
    if me == CONTROLLER { return this.start_controller(); }
    // Only the controller can say who leads now.
    this.role = "follower";
    this.watermark = 0;
    this.waiting = #{};
    this.trim_log();
    this.on_beat();
    every(100, "beat");
}

// The controller.

fn start_controller() {
    this.role = "controller";
    this.heard = servers.map(|server| now);
    every(100, "tell");
    after(SILENCE, "silence");
}

fn on_tell() {
    send(others, "metadata", this.partition);
}

fn on_alive(from, proposal) {
    this.heard[from - 1] = now;
    if from != this.partition.leader { return; }
    after(SILENCE, "silence");
    // A proposal that is based on older metadata may be wrong by now.
    if proposal.version == this.partition.version {
        this.publish(proposal.in_sync);
    }
}

fn on_silence() {
    after(100, "silence");
    let old = this.partition.leader;
    let heard = this.heard;
    let live = others.filter(|server| now - heard[server - 1] < SILENCE);
    let in_sync = this.partition.in_sync.filter(|server| server != old);
    let leader = in_sync.find(|server| server in live);
    if leader == () && UNCLEAN {
        leader = live.find(|server| server != old);
        in_sync = [leader];
    }
    if leader == () { return; }
    say("{node} hears nothing from {node} and makes {node} the leader.",
        me, old, leader);
    this.partition.epoch += 1;
    this.partition.leader = leader;
    this.publish(in_sync);
    after(SILENCE, "silence");
}

fn publish(in_sync) {
    this.partition.version += 1;
    this.partition.in_sync = in_sync;
    say("The number of brokers in sync is {n} now.", in_sync.len());
    this.on_tell();
}

// Every broker. A record has an offset, a leader epoch and a value.

fn on_metadata(from, m) {
    if m.version < this.partition.version { return; }
    let was_leading = this.role == "leader" && m.epoch == this.partition.epoch;
    this.partition = m;
    if m.leader != me {
        this.role = if me in m.in_sync { "in_sync" } else { "follower" };
        this.waiting = #{};
        return;
    }
    if !was_leading { this.become_leader(); }
    this.commit();
}

fn on_beat() {
    if this.role == "leader" {
        this.drop_laggards();
    } else if this.partition.leader != me {
        this.fetch();
    }
    send(CONTROLLER, "alive", this.proposal);
}

fn end_offset() {
    if this.log.is_empty() { 0 } else { this.log[-1].offset + 1 }
}

fn record_at(log, offset) {
    if log.is_empty() || offset < log[0].offset { return; }
    log.get(offset - log[0].offset)
}

fn trim_log() {
    let first = this.watermark - RETENTION;
    this.log.retain(|| this.offset >= first);
    this.values = this.log.map(|| this.value);
}

// A follower. Its fetch also acknowledges all records before `offset`.

fn position() {
    #{ offset: this.end_offset(), last_epoch: this.log.get(-1)?.epoch }
}

fn fetch() {
    send(this.partition.leader, "fetch", #{
        epoch: this.partition.epoch,
        position: this.position(),
        watermark: this.watermark,
    });
}

fn on_records(from, m) {
    if m.epoch != this.partition.epoch { return; }
    if m.position != this.position() { return; }
    if m.diverged { this.log = []; }
    this.log += m.records;
    this.watermark = min(m.watermark, this.end_offset());
    this.trim_log();
    if !m.records.is_empty() { this.fetch(); }
}

// The leader.

fn become_leader() {
    this.role = "leader";
    this.waiting = #{};
    // An earlier leader may have committed anything up to here.
    this.inherited = this.end_offset();
    this.replicas = #{};
    for server in others {
        if server == CONTROLLER { continue; }
        this.replicas[`n${server}`] = #{
            offset: 0,
            caught_up: now,
            last_fetch: #{ at: now, end: this.inherited },
        };
    }
}

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    if r.key != "x" { return refuse(r); }
    let is_write = r.op == "write";
    if is_write && ACKS == 0 {
        // The producer does not even learn that it asked the wrong broker.
        if this.role == "leader" && this.has_room() { this.append(r.value); }
        return reply(r, r.value);
    }
    if this.role != "leader" { return redirect(r, this.partition.leader); }
    if is_write {
        let is_too_few = this.partition.in_sync.len() < MIN_INSYNC;
        if ACKS == -1 && is_too_few { return refuse(r); }
        if !this.has_room() { return refuse(r); }
        this.append(r.value);
        if ACKS == 1 { return reply(r, r.value); }
    }
    r.value = this.log.get(-1)?.value;
    r.needs = this.end_offset();
    this.waiting[`c${r.client}`] = r;
    this.commit();
}

fn has_room() {
    this.log.len() < CAPACITY
}

fn append(value) {
    this.log.push(#{
        offset: this.end_offset(),
        epoch: this.partition.epoch,
        value: value,
    });
    this.commit();
}

fn on_fetch(from, m) {
    if this.role != "leader" || m.epoch != this.partition.epoch { return; }
    let offset = m.position.offset;
    let diverged = !this.continues(m.position);
    if !diverged { this.track(from, offset); }
    let records = this.log.filter(|| diverged || this.offset >= offset);
    if !diverged && records == [] && m.watermark == this.watermark { return; }
    send(from, "records", #{
        epoch: m.epoch,
        position: m.position,
        diverged: diverged,
        records: records,
        watermark: this.watermark,
    });
}

// Two logs with the same epoch at an offset are equal up to that offset.
fn continues(position) {
    if position.offset == 0 { return (this.log.get(0)?.offset ?? 0) == 0; }
    record_at(this.log, position.offset - 1)?.epoch == position.last_epoch
}

fn track(follower, offset) {
    let replica = this.replicas[`n${follower}`];
    // Under load it is enough to have all that was there at the last fetch.
    if offset >= this.end_offset() {
        replica.caught_up = now;
    } else if offset >= replica.last_fetch.end {
        replica.caught_up = replica.last_fetch.at;
    }
    replica.offset = max(replica.offset, offset);
    replica.last_fetch = #{ at: now, end: this.end_offset() };
    this.replicas[`n${follower}`] = replica;
    let has_all = offset >= max(this.watermark, this.inherited);
    if has_all && !(follower in this.partition.in_sync) {
        this.replicas[`n${follower}`].caught_up = now;
        this.propose(this.partition.in_sync + [follower]);
    }
    this.commit();
}

fn drop_laggards() {
    let replicas = this.replicas;
    let in_sync = this.partition.in_sync.filter(|server| {
        server == me || now - replicas[`n${server}`].caught_up <= SILENCE
    });
    if in_sync != this.partition.in_sync { this.propose(in_sync); }
}

// Only the controller changes who is in sync. The next heartbeat asks it to.
fn propose(in_sync) {
    if this.proposal.version == this.partition.version { return; }
    this.proposal = #{ version: this.partition.version, in_sync: in_sync };
}

// The high watermark: all brokers in sync have the log up to here.
fn commit() {
    let required = this.partition.in_sync;
    // The controller may already have accepted the proposal.
    if this.proposal.version == this.partition.version {
        required += this.proposal.in_sync;
    }
    let high = this.end_offset();
    for server in required {
        if server == me { continue; }
        high = min(high, this.replicas[`n${server}`].offset);
    }
    // Before the watermark moves, so that what it passes stays visible.
    this.trim_log();
    if this.partition.in_sync.len() >= MIN_INSYNC {
        this.watermark = max(this.watermark, high);
    }
    for client in this.waiting.keys() {
        if this.waiting[client].needs > this.watermark { continue; }
        let r = this.waiting.remove(client);
        reply(r, r.value);
    }
}

// The specification. `told` has the last record that each server told a
// client about. It is `pending` while the reply waits for the disk.

fn remember(nodes) {
    if this.told == () { this = #{ told: #{}, pending: #{}, due: 0 }; }
    let id = event.server;
    let node = nodes.find(|| this.id == id);
    let logs = disks.map(|| this.log ?? []);
    let partition = disks[CONTROLLER - 1].partition;
    this.partition = partition;
    this.conflict = ();
    if partition == () { return; }
    for answer in event.replies {
        if answer.value != () { this.note_reply(node, answer.value); }
    }
    for key in this.pending.keys() {
        let entry = this.pending[key];
        if keeps(logs[entry.by - 1], entry.record) {
            this.told[key] = this.pending.remove(key);
        }
    }
    if node == () { this.pending.remove(`n${id}`); }
    this.count_copies(logs);
    if node != () && node.role != "leader" && id != CONTROLLER {
        let record = record_at(node.log, node.watermark - 1);
        if record != () && !keeps(logs[partition.leader - 1], record) {
            this.conflict = record;
        }
    }
    this.move_goal(nodes, logs[partition.leader - 1]);
}

fn note_reply(node, value) {
    let record = node.log.filter(|| this.value == value).pop();
    let entry = #{ by: node.id, record: record };
    if record == () {
        entry.record = #{ offset: 1 << 62, value: value };
        this.told[`n${node.id}`] = entry;
    } else {
        this.pending[`n${node.id}`] = entry;
    }
}

// Whether a log has a record, or has deleted it because of its age.
fn keeps(log, record) {
    if log.is_empty() { return false; }
    record.offset < log[0].offset || record_at(log, record.offset) == record
}

fn count_copies(logs) {
    for key in this.told.keys() {
        let record = this.told[key].record;
        let holders = [];
        for server in servers {
            if keeps(logs[server - 1], record) { holders.push(server); }
        }
        this.told[key].holders = holders;
    }
}

// Under load someone always lags, so the goal moves only once it is met.
fn move_goal(nodes, log) {
    let end = (log.get(-1)?.offset ?? -1) + 1;
    if this.behind == () || end < this.due { this.due = end; }
    let due = this.due;
    this.behind = nodes.find_map(|| {
        if this.id != CONTROLLER && this.watermark < due { this.id }
    });
}

// What a client was told is in the log of the leader.
fn always_in_the_log_of_the_leader(nodes) {
    for entry in this.told.values() {
        if this.partition.leader in entry.holders { continue; }
        fail("{node} acknowledged {value}, but the leader {node} lacks it.",
            entry.by, entry.record.value, this.partition.leader);
    }
}

// With ACKS = -1, every broker in sync has what a client was told.
fn always_on_every_broker_in_sync(nodes) {
    if ACKS != -1 { return; }
    for entry in this.told.values() {
        for server in this.partition.in_sync {
            if server in entry.holders { continue; }
            fail("{node} acknowledged {value}, but {node}, in sync, lacks it.",
                entry.by, entry.record.value, server);
        }
    }
}

// With ACKS = -1, at least MIN_INSYNC brokers have what a client was told.
fn always_enough_copies(nodes) {
    if ACKS != -1 { return; }
    for entry in this.told.values() {
        if entry.holders.len() >= MIN_INSYNC { continue; }
        fail("{node} acknowledged {value}, but the number of copies is {n}.",
            entry.by, entry.record.value, entry.holders.len());
    }
}

// Below its high watermark, a follower has the same records as the leader.
fn always_one_committed_log(nodes) {
    if this.conflict == () { return; }
    fail("{node} has committed {value}, but the leader {node} lacks it.",
        event.server, this.conflict.value, this.partition.leader);
}

// While the controller and a broker in sync are up, all brokers catch up.
fn finally_in_sync(nodes) {
    if this.partition == () { return; }
    let up = nodes.map(|| this.id);
    let in_sync = this.partition.in_sync;
    if !(CONTROLLER in up) || !in_sync.some(|server| server in up) {
        not_checked("The controller is down, or every broker in sync is.");
    }
    if this.partition.leader !in up {
        fail("{node} is down, but still the leader.", this.partition.leader);
    }
    let late = up.find(|server| server != CONTROLLER && !(server in in_sync));
    if up.len() - 1 >= MIN_INSYNC { late = late ?? this.behind; }
    if late != () { fail("{node} does not catch up.", late); }
    if this.behind != () {
        not_checked("Too few servers are running.");
    }
}
