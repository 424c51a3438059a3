// Gossip (Demers and others 1987): a server that learns of an update sends it
// to random others, until K of them have replied that they already knew it.
// Most servers receive the update, but not necessarily all.

// This is rumor mongering (section 1.4) with push, feedback and a counter. The
// paper adds anti-entropy to reach the remaining servers; that is left out.
// Two rules are added: a restarted server spreads all its updates again, and a
// write is stamped later than the value it replaces, even if the clock is slow.

// What a search for failures may assume.
const CONSISTENCY = "none";

const INTERVAL = 50;
const K = 2;
const ON_DISK = ["store"];
const SHOW = #{ inside: [], quiet: "known" };

fn first_boot() {
    this.store = #{};
}

fn start() {
    // The hot rumors: for each key, how many servers already knew its update.
    this.news = #{};
    // The latest request of each client, to ignore duplicates.
    this.served = #{};
    this.role = "susceptible";
    // The crash may have come before any other server was told.
    for key in this.store.keys() {
        this.spread(key);
    }
}

// The server's number breaks ties, so that all servers choose the same update.
fn is_newer(one, other) {
    other == () || one.at > other.at || one.at == other.at && one.by > other.by
}

fn on_request(r) {
    if r.op != "read" && r.op != "write" { return refuse(r); }
    let client = r.client.to_string();
    if client in this.served && this.served[client] >= r.number {
        return;
    }
    this.served[client] = r.number;
    if r.op == "write" {
        let held = this.store[r.key];
        let at = if held == () { now } else { max(now, held.at + 1) };
        this.store[r.key] = #{ value: r.value, at: at, by: me };
        this.spread(r.key);
    }
    reply(r, this.store[r.key]?.value);
}

fn spread(key) {
    if others.is_empty() {
        this.role = "removed";
        return;
    }
    if this.news.is_empty() {
        after(INTERVAL, "tell");
    }
    this.news[key] = 0;
    this.role = "infective";
}

fn on_tell() {
    let to = any(others);
    if this.news.is_empty() {
        return;
    }
    for key in this.news.keys() {
        send(to, "news", #{ key: key, update: this.store[key] });
    }
    after(INTERVAL, "tell");
}

fn on_news(from, m) {
    if is_newer(m.update, this.store[m.key]) {
        say("{node} learns of an update from {node} and will spread it.",
            me, from);
        this.store[m.key] = m.update;
        this.spread(m.key);
    } else {
        send(from, "known", m);
    }
}

fn on_known(from, m) {
    // Feedback on an older update says nothing about the current one.
    if !(m.key in this.news) || m.update != this.store[m.key] {
        return;
    }
    this.news[m.key] += 1;
    if this.news[m.key] >= K {
        say("{node} stops spreading an update: {node} already knew it.",
            me, from);
        this.news.remove(m.key);
    }
    if this.news.is_empty() {
        this.role = "removed";
    }
}

// How many servers an update reaches is a matter of chance, so no property
// promises that. These hold in every run.

// `step` has the state of the current server before and after the event.
fn remember(nodes) {
    this.latest = this.latest ?? servers.map(|| ());
    this.step = ();
    let node = nodes.find(|| this.id == event.server);
    if node == () || event.kind == "none" {
        return;
    }
    let state = #{ store: node.store, news: node.news };
    // A crash may undo changes that were not yet on disk.
    if event.kind != "start" {
        this.step = #{ before: this.latest[node.id - 1], after: state };
    }
    this.latest[node.id - 1] = state;
    if is_write() {
        this.written_at = now;
    }
}

fn is_write() {
    event.kind == "request" && event.body.op == "write"
}

fn is_message(name) {
    event.kind == "message" && event.name == name
}

// The properties have their own order, in case `is_newer` is wrong.
fn is_behind(held, update) {
    if held == () || held.at != update.at {
        return held == () || held.at < update.at;
    }
    held.by < update.by
}

// A server keeps the newest update that it has held or received for a key.
fn always_newest_stays(nodes) {
    if !is_write() && !is_message("news") {
        return;
    }
    let key = event.body.key;
    let held = this.step.after.store[key];
    for update in [this.step.before.store[key], event.body.update] {
        if update != () && is_behind(held, update) {
            fail("{node} prefers an older update of {text} to {value}.",
                event.server, key, update.value);
        }
    }
}

// Only a write creates an update. Servers pass it on unchanged.
fn always_written_by_a_client(nodes) {
    if this.step == () {
        return;
    }
    let expected = this.step.before.store;
    let store = this.step.after.store;
    if is_write() || is_message("news") {
        let m = event.body;
        let held = store[m.key];
        if held != () && (held == m.update || held.value == m.value) {
            expected[m.key] = held;
        }
    }
    if store != expected {
        fail("{node} holds an update that no client wrote.", event.server);
    }
    for message in event.sent {
        let m = message.body;
        if message.name == "news" && m.update != store[m.key] {
            fail("{node} sends an update that no client wrote.", event.server);
        }
    }
}

// A server spreads an update until K replies say that it was already known.
fn always_spread_until_known(nodes) {
    if this.step == () || servers.len() == 1 {
        return;
    }
    let before = this.step.before;
    let after = this.step.after;
    let key = event.body?.key;
    let is_new = key != () && after.store[key] != before.store[key];
    if is_new && after.news[key] != 0 {
        fail("{node} stops spreading {text} too early.", event.server, key);
    }
    for key in before.news.keys() {
        let count = before.news[key];
        if is_message("known") && event.body.update == before.store[key] {
            count += 1;
        }
        if count < K && !(key in after.news) {
            fail("{node} stops spreading {text} too early.", event.server, key);
        }
    }
}

// Rumors can only settle if writes pause and there are servers left to reply.
fn can_settle(nodes) {
    if this.written_at == () || servers.len() == 1 {
        return false;
    }
    if now - this.written_at <= 500 {
        not_checked("Clients are still writing.");
    }
    if nodes.len() < majority {
        not_checked("Too few servers are running.");
    }
    true
}

// Once writes stop, every update reaches a second server or is replaced.
fn finally_passed_on(nodes) {
    if !this.can_settle(nodes) {
        return;
    }
    for key in nodes.reduce(|all, node| all + node.store, #{}).keys() {
        let updates = disks.map(|| this.store?[key]).filter(|| this != ());
        for node in nodes {
            let update = node.store[key];
            if update != () && count_current(updates, update) < 2 {
                fail("Only {node} holds {value} for {text}.",
                    node.id, update.value, key);
            }
        }
    }
}

// How many of the `updates` are at least as new as this one, up to two.
fn count_current(updates, update) {
    let count = 0;
    for held in updates {
        if !is_behind(held, update) {
            count += 1;
        }
        if count == 2 {
            break;
        }
    }
    count
}

// Once writes stop, every rumor dies out.
fn finally_quiet(nodes) {
    if this.can_settle(nodes) {
        let node = nodes.find(|| !this.news.is_empty());
        if node != () {
            fail("{node} still spreads {text}.", node.id, node.news.keys());
        }
    }
}
