// Primary-backup (Alsberg and Day 1976): the primary copies every write to its
// backups, and replies once all running backups have it. If the primary is
// silent, the next server takes over. Timeouts must never be wrong: a wall
// results in two primaries.

// The paper passes a write along a line of hosts and replies once two have it.
// Here the primary sends to all backups and waits for all, so that any number
// may crash. It sends its whole state, which also serves as a heartbeat and
// brings a restarted server up to date. The state is only in memory: if all
// servers crash, the service ends.

// What a search for failures may assume.
const SAFE_DESPITE = ["crash", "restart", "halt"];

const BEAT = 50;
// Must exceed BEAT by several message delays.
const SILENCE = 200;
const ON_DISK = ["view"];

fn first_boot() {
    this.view = 1;
    this.role = "backup";
}

fn start() {
    this.store = #{};
    // The number of writes in `store`, and the latest request of each client.
    this.last = 0;
    this.served = #{};
    // The view whose primary this server expects to hear from. It is not
    // `view`, the source of `store`, which decides whether a copy is newer.
    this.turn = this.view;
    if this.role == () {
        this.role = "new";
        say("{node} has lost its state and needs a copy from the primary.", me);
    } else {
        this.await_primary();
    }
}

// The servers take turns: n1 is the primary of view 1, n2 that of view 2.
fn primary_of(view) {
    (view - 1) % servers.len() + 1
}

fn await_primary() {
    if primary_of(this.turn) == me {
        this.take_over();
    } else {
        after(SILENCE, "silence");
    }
}

fn on_silence() {
    this.turn += 1;
    this.await_primary();
}

fn take_over() {
    say("{node} is the primary now.", me);
    this.role = "primary";
    this.view = this.turn;
    this.waiting = [];
    // For each server: how many writes it has confirmed, and when it last did.
    this.has = servers.map(|| 0);
    this.heard = servers.map(|| now);
    every(BEAT, "beat");
    // The next server's timeout is already running.
    if this.view > 1 {
        this.send_copy();
    }
}

// A silent backup counts as crashed, and the primary no longer waits for it.
fn backups() {
    let heard = this.heard;
    others.filter(|server| now - heard[server - 1] <= SILENCE)
}

fn send_copy() {
    send(others, "copy", #{
        view: this.view,
        last: this.last,
        store: this.store,
        served: this.served,
        backups: this.backups(),
    });
}

fn on_beat() {
    this.send_copy();
    this.answer();
}

fn on_request(r) {
    if this.role == "primary" {
        this.serve(r);
    } else if primary_of(this.turn) == me {
        refuse(r);
    } else {
        redirect(r, primary_of(this.turn));
    }
}

fn serve(r) {
    let client = r.client.to_string();
    let latest = this.served[client] ?? -1;
    if r.number < latest {
        return;
    }
    this.served[client] = r.number;
    // A repeated write gets its reply again, but is applied only once.
    if r.op == "write" && r.number > latest {
        this.store[r.key] = r.value;
        this.last += 1;
        this.send_copy();
    }
    // Reads wait too: a value that only the primary has can still be lost.
    let value = if r.op == "write" { r.value } else { this.store[r.key] };
    this.waiting.push(#{ request: r, value: value, last: this.last });
    this.answer();
}

fn answer() {
    if this.waiting.is_empty() {
        return;
    }
    let everywhere = this.last;
    for server in this.backups() {
        everywhere = min(everywhere, this.has[server - 1]);
    }
    while !this.waiting.is_empty() && this.waiting[0].last <= everywhere {
        let ready = this.waiting.shift();
        reply(ready.request, ready.value);
    }
}

fn on_copy(from, m) {
    if m.view < this.view || m.view == this.view && m.last < this.last {
        return;
    }
    if this.role == "primary" {
        say("{node} follows {node}. Writes that only {node} had are lost.",
            me, from, me);
        stop("beat");
    }
    this.view = m.view;
    this.turn = m.view;
    this.last = m.last;
    this.store = m.store;
    this.served = m.served;
    send(from, "has", #{ view: m.view, last: m.last });
    // Until the primary waits for it, a restarted server can miss writes.
    if this.role != "new" || me in m.backups {
        this.role = "backup";
        after(SILENCE, "silence");
    }
}

fn on_has(from, m) {
    if this.role == "primary" && m.view == this.view {
        this.has[from - 1] = max(this.has[from - 1], m.last);
        this.heard[from - 1] = now;
        this.answer();
    }
}

// `writes` has, for each key, the writes whose values are still valid, oldest
// first. Once a client has seen a write, it `is_seen`, and older ones are gone.
fn remember(nodes) {
    this.writes = this.writes ?? #{};
    this.requests = this.requests ?? #{};
    this.stale = ();
    if event.kind == "request" {
        this.note_request(event.body, nodes.find(|| this.id == event.server));
    }
    for response in event.replies {
        this.note_reply(response);
    }
}

fn note_request(r, node) {
    let client = r.client.to_string();
    let is_first = r.number > (this.requests[client]?.number ?? -1);
    if is_first {
        this.requests[client] = r;
    }
    let is_write = r.op == "write" && node.role == "primary";
    // A repeated write counts only if this is when it takes effect.
    if is_write && (is_first || node.store[r.key] == r.value) {
        let write = #{ client: r.client, number: r.number, value: r.value };
        this.writes[r.key] = (this.writes[r.key] ?? []) + [write];
    }
}

fn note_reply(response) {
    let r = this.requests[response.client.to_string()];
    // The client has given up on this request and sent another.
    if r?.number != response.number {
        return;
    }
    let writes = this.writes[r.key] ?? [];
    let i = if r.op == "write" {
        writes.index_of(|| this.client == r.client && this.number == r.number)
    } else {
        writes.index_of(|| this.value == response.value)
    };
    if i >= 0 {
        writes[i].is_seen = true;
        this.writes[r.key] = writes.extract(i);
    } else if r.op == "read" && !is_valid(response.value, writes) {
        this.stale = #{ key: r.key, value: response.value };
    }
}

fn is_valid(value, writes) {
    if value == () {
        return writes.is_empty() || writes[0].is_seen != true;
    }
    writes.some(|| this.value == value)
}

// At most one server acts as the primary.
fn never_two_primaries(nodes) {
    let primaries = nodes.filter(|| this.role == "primary");
    if primaries.len() > 1 {
        fail("{node} and {node} are both primaries.",
            primaries[0].id, primaries[1].id);
    }
}

// Every server that may take over has what clients have seen, or a later write.
fn always_replicated(nodes) {
    for node in nodes {
        // Only a reply can make the state of another server outdated.
        let is_affected = node.id == event.server || !event.replies.is_empty();
        if !is_affected || node.role == "new" {
            continue;
        }
        for key in this.writes.keys() {
            if !is_valid(node.store[key], this.writes[key]) {
                fail("{node} has neither {value} nor a later value for {text}.",
                    node.id, this.writes[key][0].value, key);
            }
        }
    }
}

// A read returns the latest write that a client has seen, or a later one.
fn never_stale_read(nodes) {
    if this.stale == () {
        return;
    }
    if this.stale.value == () {
        fail("{node} returns no value for {text}, although it was written.",
            event.server, this.stale.key);
    }
    fail("{node} returns the stale value {value} for {text}.",
        event.server, this.stale.value, this.stale.key);
}

// While a backup is running, some server becomes the primary.
fn finally_a_primary(nodes) {
    if nodes.all(|| this.role == "new") {
        not_checked("No running server has the state.");
    }
    let backup = nodes.find(|| this.role == "backup");
    if backup != () && !nodes.some(|| this.role == "primary") {
        fail("{node} is a backup, but there is no primary.", backup.id);
    }
}

// A primary keeps replying while requests are waiting.
fn finally_answered(nodes) {
    let node = nodes.find(|| this.role == "primary" && this.waiting.len() > 0);
    if node != () && event.replies.is_empty() {
        fail("{node} does not reply to its waiting requests.", node.id);
    }
}
