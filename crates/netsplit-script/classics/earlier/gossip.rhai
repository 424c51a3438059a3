// Gossip (Demers and others 1987): a server that heard something new tells random others, until it has met enough who knew it.

const INTERVAL = 50;
const K = 2;
const ON_DISK = ["store"];

fn start() {
    if this.store == () { this.store = #{}; }
    this.news = #{};
    this.served = #{};
    this.role = if this.store.len() > 0 { "removed" } else { "susceptible" };
}

fn is_newer(one, other) {
    if one.at != other.at { one.at > other.at } else { one.by > other.by }
}

fn on_request(r) {
    let client = `c${r.client}`;
    if client in this.served && this.served[client] >= r.number { return; }
    this.served[client] = r.number;
    if r.op == "write" { this.learn(r.key, #{ value: r.value, at: now, by: me }); }
    let held = this.store[r.key];
    reply(r, if held == () { () } else { held.value });
}

fn learn(key, update) {
    this.store[key] = update;
    if this.news.len() == 0 { after(INTERVAL, "tell"); }
    this.news[key] = 0;
    this.role = "infective";
}

fn on_tell() {
    let to = any(others);
    if this.news.len() == 0 { return; }
    for key in this.news.keys() {
        send(to, "news", #{ key: key, update: this.store[key] });
    }
    after(INTERVAL, "tell");
}

fn on_news(from, m) {
    let held = this.store[m.key];
    if held != () && !is_newer(m.update, held) {
        send(from, "known", m);
    } else {
        say("{node} learns something new from {node}, and will tell others.", me, from);
        this.learn(m.key, m.update);
    }
}

fn on_known(from, m) {
    if !(m.key in this.news) || is_newer(this.store[m.key], m.update) { return; }
    this.news[m.key] += 1;
    if this.news[m.key] < K { return; }
    this.news.remove(m.key);
    say("{node} stops telling: {node} knew it already.", me, from);
    if this.news.len() == 0 { this.role = "removed"; }
}
