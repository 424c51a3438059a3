// A leader and its followers (Kleppmann, "Designing
// Data-Intensive Applications", 2017, chapter 5): one server
// takes the writes, and the others copy its log.

// How many followers must have a write before it is answered.
const SYNC = 0;
const ON_DISK = ["leader", "log", "keys", "values", "data"];
const SHOW = #{
    store: "data",
    writes: ["keys", "values"],
    beside: "leader",
    arrows: "leader",
    carries: "count",
    discarded: "discarded",
};

fn first_boot() {
    this.leader = 1;
    // The id, the key and the value of each write, in order.
    this.log = [];
    this.keys = [];
    this.values = [];
    this.data = #{};
}

fn start() {
    if SYNC < 0 || SYNC > others.len() {
        throw "sync must be from 0 to the number of followers";
    }
    this.follow(this.leader);
}

fn follow(leader) {
    this.leader = leader;
    this.role = if leader == me { "leader" } else { "follower" };
    // As a leader: how many writes each server has acknowledged,
    // and the places in the log whose clients wait for that.
    this.acknowledged = servers.map(|id| 0);
    this.waiting = [];
    // As a follower: the writes that have come too early, each
    // under the id of the write before it.
    this.early = #{};
    this.joining = ();
}

fn only_leader() {
    if this.leader != me {
        impossible("{node} follows {node}, and only a leader takes or sends writes.", me, this.leader);
    }
}

fn last_id() { this.log.get(-1) ?? 0 }

// A write as a message, which also names the write before it.
fn write_at(place) {
    #{
        id: this.log[place],
        after: if place == 0 { 0 } else { this.log[place - 1] },
        key: this.keys[place],
        value: this.values[place],
    }
}

fn apply(write) {
    if write.after != this.last_id() { this.out_of_order = write.value; }
    this.log.push(write.id);
    this.keys.push(write.key);
    this.values.push(write.value);
    this.data[write.key] = write.value;
}

// A write's id identifies its request. There are under 100 clients.
fn id_of(r) { r.number * 100 + r.client }
fn request_of(id) { #{ client: id % 100, number: id / 100 } }

fn on_request(r) {
    if r.op == "read" { return reply(r, this.data[r.key]); }
    this.only_leader();
    let write = #{ id: id_of(r), after: this.last_id(), key: r.key, value: r.value };
    this.waiting.push(this.log.len());
    this.apply(write);
    this.answer();
    send(others, "write", write);
}

fn answer() {
    while this.waiting.len() > 0 {
        let place = this.waiting[0];
        if this.acknowledged.filter(|n| n > place).len() < SYNC { return; }
        reply(request_of(this.log[place]), this.values[place]);
        this.waiting.shift();
    }
}

fn on_write(from, m) { this.take(from, [m]); }

fn on_backlog(from, m) { this.take(from, m.writes); }

fn take(from, writes) {
    if from != this.leader {
        say("{node} does not follow {node}, and ignores its write.", me, from);
        return;
    }
    let held = ();
    for write in writes {
        if write.after == this.last_id() {
            this.apply(write);
            this.apply_early();
        } else if write.id !in this.log {
            this.early[`${write.after}`] = write;
            held = write.value;
        }
    }
    if held != () {
        say("{node} holds {value} back, because it lacks an earlier write.", me, held);
    }
    this.acknowledge();
}

fn apply_early() {
    loop {
        let last = this.last_id();
        let write = this.early.remove(`${last}`);
        if write == () { return; }
        this.apply(write);
    }
}

fn acknowledge() {
    send(this.leader, "ack", #{ count: this.log.len(), id: this.last_id() });
}

fn on_ack(from, m) {
    if this.leader != me || this.log.get(m.count - 1) != m.id { return; }
    this.acknowledged[from - 1] = max(this.acknowledged[from - 1], m.count);
    this.answer();
}

// The leader sends the writes that this server has not
// acknowledged.
fn act_replicates_to(server) {
    if server == me { throw "a leader replicates to another server"; }
    this.only_leader();
    let writes = [];
    for place in this.acknowledged[server - 1]..this.log.len() {
        writes.push(this.write_at(place));
    }
    // A handler cannot send hundreds of messages.
    if writes.len() * others.len() > 400 {
        send(server, "backlog", #{ count: writes.len(), writes: writes });
    } else {
        for write in writes { send(server, "write", write); }
    }
}

// The leader sends each server the writes that it has not
// acknowledged.
fn act_replicates() {
    for server in others { this.act_replicates_to(server); }
}

// The server leads from now on. Nobody is told.
fn act_is_promoted() {
    if this.leader != me { this.follow(me); }
}

// The server follows this leader, and discards the writes that
// the leader lacks.
fn act_follows(server) {
    if server == me { throw "a server follows another one"; }
    inspect(|memory| {
        if state_of(server).leader != server {
            impossible("{node} does not lead. Promote it first.", server);
        }
    });
    this.joining = server;
    this.discarded = [];
    send(server, "follow");
}

fn on_follow(from, m) {
    if this.leader != me { return; }
    this.acknowledged[from - 1] = 0;
    send(from, "log", #{ count: this.log.len(), ids: this.log });
}

fn on_log(from, m) {
    if this.joining != from { return; }
    this.data = #{};
    let kept = 0;
    for place in 0..this.log.len() {
        if this.log[place] == m.ids.get(place) {
            this.data[this.keys[place]] = this.values[place];
            kept += 1;
        } else {
            this.discarded.push(#{ key: this.keys[place], value: this.values[place] });
            say("{node} discards {value}, which {node} lacks.", me, this.values[place], from);
        }
    }
    this.log.truncate(kept);
    this.keys.truncate(kept);
    this.values.truncate(kept);
    this.follow(from);
    this.acknowledge();
}

// Each server has applied writes in their leader's order.
fn always_in_order(nodes) {
    for node in nodes {
        if node.out_of_order != () {
            fail("{node} has applied {value} out of order.", node.id, node.out_of_order);
        }
    }
}
