// A causal store (after COPS, Lloyd and others 2011): every server answers its
// clients at once and tells the others later. A server holds a write back until
// it shows all that the writer could have seen, so a reply never appears before
// its question.

// Departures from the paper:
// - One server stands for a whole data center. There are no get transactions.
// - Its clients track their dependencies key by key. Here a write depends on
//   all that its server has applied, which fits in one vector.
// - Its queues are unbounded. Here a server refuses writes while BACKLOG of
//   its own have not reached everybody.
// - It resolves conflicts by last-writer-wins ("causal+"). Here that is an
//   option: the checker tests causal memory (Ahamad and others 1995), which
//   last-writer-wins can violate. Without it, concurrent writes to one key can
//   leave the servers with different values.

const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer", "clock",
];
const LIVE_DESPITE = SAFE_DESPITE;
const CONSISTENCY = "causal";

// Without the check, the store is only eventually consistent.
const CHECK_DEPENDENCIES = true;
const LAST_WRITER_WINS = !CHECK_DEPENDENCIES;
// How the values A, B, C, … appear on the stage.
const POSTS = ["Pizza?", "Yes!", "Tea?", "Cake?", "No.", "When?", "Now!"];
const BACKLOG = 100;
// How many writes of one server another holds back, or is sent again at once.
const WINDOW = 8;
const RESEND = 300;
const ON_DISK = ["clock", "applied", "store", "posts", "outbox", "served"];
const SHOW = #{
    names: ["Alice", "Bob", "Carol"],
    label: "posts", inside: [], values: POSTS, quiet: "confirm",
};

fn first_boot() {
    // A Lamport clock, for the versions of writes.
    this.clock = 0;
    // How many writes of each server this one has applied.
    this.applied = servers.map(|| 0);
    this.store = #{};
    // The latest writes, in the order in which they appeared here.
    this.posts = [];
    // Own writes that some server has not confirmed.
    this.outbox = [];
    // The number of each client's latest request.
    this.served = #{};
}

fn start() {
    this.role = "replica";
    // Writes that wait for their dependencies.
    this.held = [];
    // How many of this server's writes each server has applied.
    this.confirmed = servers.map(|| 0);
    every(RESEND, "resend");
}

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    // As in the paper, a client stays with one server: c1 with n1, c2 with n2,
    // and so on. Another server may lack what the client has already seen.
    let home = (r.client - 1) % servers.len() + 1;
    if home != me {
        redirect(r, home);
        return;
    }
    // A duplicate or a late request must not overwrite a newer value.
    let client = r.client.to_string();
    let is_new = r.number > (this.served[client] ?? 0);
    if !is_new {
        return;
    }
    this.served[client] = r.number;
    if r.op == "read" {
        reply(r, this.store[r.key]?.value);
    } else if this.outbox.len() >= BACKLOG {
        refuse(r);
    } else {
        this.put(r.key, r.value);
        reply(r, r.value);
    }
}

fn put(key, value) {
    let write = #{
        key: key, value: value, by: me, number: this.applied[me - 1] + 1,
        time: this.clock + 1, deps: this.applied,
    };
    this.apply(write);
    if !others.is_empty() {
        this.outbox.push(write);
        send(others, "put_after", write);
    }
}

fn on_put_after(from, write) {
    let ahead = write.number - this.applied[from - 1];
    if ahead <= 0 {
        send(from, "confirm", #{ count: this.applied[from - 1] });
    } else if ahead <= WINDOW && !(write in this.held) {
        this.held.push(write);
        if !is_ready(write, this.applied) {
            say("{node} holds “{text}” back: an earlier write is missing.",
                me, post(write));
        }
        this.apply_ready();
    }
}

// Each server's writes are applied in their order, and after their
// dependencies (the paper's dep_check).
fn is_ready(write, applied) {
    let is_next = write.number == applied[write.by - 1] + 1;
    is_next && (!CHECK_DEPENDENCIES || covers(applied, write.deps))
}

fn covers(applied, deps) {
    deps.all(|count, i| applied[i] >= count)
}

// One write may release others that have waited for it.
fn apply_ready() {
    loop {
        let applied = this.applied;
        let i = this.held.index_of(|write| is_ready(write, applied));
        if i < 0 {
            break;
        }
        let write = this.held.remove(i);
        this.apply(write);
        send(write.by, "confirm", #{ count: write.number });
    }
    if this.held.is_empty() {
        this.role = "replica";
    } else {
        this.role = "waiting";
    }
}

fn apply(write) {
    this.applied[write.by - 1] = write.number;
    this.clock = max(this.clock, write.time);
    if !LAST_WRITER_WINS || is_newer(write, this.store[write.key]) {
        this.store[write.key] =
            #{ value: write.value, time: write.time, by: write.by };
    }
    this.posts.push(post(write));
    this.posts.chop(4);
    say("{node} shows “{text}”.", me, post(write));
}

fn is_newer(write, old) {
    old == () || write.time > old.time
        || write.time == old.time && write.by > old.by
}

fn post(write) {
    let has_text = write.value >= 1 && write.value <= POSTS.len();
    if has_text { POSTS[write.value - 1] } else { write.value.to_string() }
}

fn on_confirm(from, m) {
    // A server that is catching up now has room for more writes.
    let sent = this.confirmed[from - 1] + WINDOW;
    let room = m.count + WINDOW;
    for write in this.outbox.filter(|| this.number in (sent + 1)..=room) {
        send(from, "put_after", write);
    }
    this.confirmed[from - 1] = max(this.confirmed[from - 1], m.count);
    let everywhere = this.applied[me - 1];
    for server in others {
        everywhere = min(everywhere, this.confirmed[server - 1]);
    }
    this.outbox.retain(|| this.number > everywhere);
}

fn on_resend() {
    for server in others {
        let confirmed = this.confirmed[server - 1];
        let missing = this.outbox.filter(|| this.number > confirmed);
        for write in missing.extract(0, WINDOW) {
            send(server, "put_after", write);
        }
    }
}

// The properties keep their own record of what each write may depend on.
// `writes` has the oldest 200 of those that some server still lacks.
fn remember(nodes) {
    if this.writes == () {
        this.writes = [];
        this.shown = servers.map(|| servers.map(|| 0));
        this.sessions = #{};
        this.progress_at = 0;
    }
    this.step = ();
    if event.kind != "request" && event.name != "put_after" {
        return;
    }
    let i = event.server - 1;
    let after = nodes.find(|| this.id == event.server).applied;
    this.step = #{ before: this.shown[i], after: after };
    this.shown[i] = after;
    if event.kind == "request" {
        this.remember_request(event.body, this.step.before, after);
    }
    while !this.writes.is_empty() {
        let oldest = this.writes[0];
        if !this.shown.all(|| this[oldest.by - 1] >= oldest.number) {
            break;
        }
        this.writes.shift();
        this.progress_at = now;
    }
}

fn remember_request(r, before, after) {
    let client = r.client.to_string();
    let session = this.sessions[client] ?? #{ seen: before, wrote: 0 };
    this.step.session = session;
    if after != before {
        session.wrote = r.number;
        if this.writes.len() < 200 {
            this.writes.push(#{
                by: event.server, number: after[event.server - 1],
                text: post(r), causes: before,
            });
        }
    }
    if !event.replies.is_empty() {
        session.seen = after;
        this.sessions[client] = session;
    }
}

// A server shows a write only after all that its writer could have seen.
fn always_causes_first(nodes) {
    if this.step == () || this.step.before == this.step.after {
        return;
    }
    let before = this.step.before;
    let after = this.step.after;
    let missing = this.writes.filter(|| this.number > before[this.by - 1]);
    for write in missing.filter(|| this.number <= after[this.by - 1]) {
        let cause = missing.find(|| this.number > after[this.by - 1]
            && this.number <= write.causes[this.by - 1]);
        if cause != () {
            fail("{node} shows “{text}” before “{text}”, on which it depends.",
                event.server, write.text, cause.text);
        }
    }
    if this.writes.len() == 200 {
        not_checked("Too many writes are in flight to track them all.");
    }
}

// A client is answered only by a server that has all that the client has seen.
fn always_session_order(nodes) {
    if event.kind != "request" || event.replies.is_empty() {
        return;
    }
    let after = this.step.after;
    if this.step.session.seen.some(|count, i| count > after[i]) {
        fail("{node} answers a client that has seen writes that it lacks.",
            event.server);
    }
}

// A request that arrives twice is applied only once.
fn always_applied_once(nodes) {
    let has_written = event.kind == "request"
        && this.step.after != this.step.before;
    if has_written && event.body.number <= this.step.session.wrote {
        fail("{node} applies an old request again.", event.server);
    }
}

// While all servers are up, every write reaches all of them.
fn finally_shown_everywhere(nodes) {
    // Busy clients always have some write in flight, so progress is enough.
    if this.writes.is_empty() || now - this.progress_at < 500 {
        return;
    }
    let write = this.writes[0];
    let node = nodes.find(|| this.applied[write.by - 1] < write.number);
    if nodes.len() < servers.len() {
        not_checked("A server is down.");
    }
    if node != () {
        fail("{node} still does not show “{text}”.", node.id, write.text);
    }
}

// With last-writer-wins, servers with the same writes hold the same values.
fn always_convergent(nodes) {
    if !LAST_WRITER_WINS || this.step == () {
        return;
    }
    let node = nodes.find(|| this.id == event.server);
    let other = nodes.find(|| this.applied == node.applied
        && this.store != node.store);
    if other != () {
        fail("{node} and {node} have the same writes, but different values.",
            node.id, other.id);
    }
}
