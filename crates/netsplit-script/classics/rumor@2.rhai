// Rumor spreading (Demers and others 1987): n1 knows a rumor, and in each round
// a server calls one other at random. With push, those who know it tell it.
// With pull, those who do not know it ask. The plot shows how many know it.

// Push reaches all n servers in about log2(n) + ln(n) rounds (Pittel 1987): it
// starts fast, but the last few are hard to hit. Pull may start slowly but ends
// fast, and push-pull has the best of both.
//
// The paper's servers compare whole databases; here there is only one update.
// Calls that cannot spread it are left out. For servers that lose interest
// through feedback, see the gossip script.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss", "duplication", "reordering",
    "delay", "timer"
];

const SHOW = #{ total: "knows" };

// "push", "pull" or "push-pull".
const MODE = "push";
// A server stops pushing after this many calls. 0 means never.
const MAX_PUSHES = 0;
// In ms. A round has room for a question and its answer.
const ROUND = 60;
const ON_DISK = ["knows"];

fn first_boot() {
    this.knows = if me == 1 { 1 } else { 0 };
}

fn start() {
    if this.knows == 1 {
        this.role = "informed";
    } else {
        this.role = "susceptible";
    }
    // What a server learns in one round, it passes on from the next.
    this.spreads = false;
    this.pushes = 0;
    if !others.is_empty() {
        every(ROUND, "round");
    }
}

fn on_round() {
    this.spreads = this.knows == 1;
    let is_tired = MAX_PUSHES > 0 && this.pushes >= MAX_PUSHES;
    if this.spreads && MODE != "pull" && !is_tired {
        this.pushes += 1;
        send(any(others), "rumor");
    }
    if !this.spreads && MODE != "push" {
        send(any(others), "ask");
    }
}

fn on_ask(from, m) {
    if this.spreads {
        send(from, "rumor");
    }
}

fn on_rumor(from, m) {
    if this.knows == 0 {
        this.knows = 1;
        this.role = "informed";
        say("{node} hears the rumor from {node}.", me, from);
    }
}

// Who has been told, and one running server that has and one that has not.
fn remember(nodes) {
    this.told = this.told ?? [1];
    let id = event.server;
    let is_news = event.name == "rumor" && !(id in this.told);
    if is_news {
        this.told.push(id);
    }
    // Searching only after a change keeps large groups cheap.
    if is_news || event.kind == "start" || event.kind == "crash" {
        this.informed = nodes.find(|| this.knows == 1)?.id;
        this.uninformed = nodes.find(|| this.knows == 0)?.id;
    }
}

// Only a server that has been told the rumor passes it on.
fn always_told_first(nodes) {
    for message in event.sent {
        if message.name == "rumor" && !(event.server in this.told) {
            fail("{node} tells a rumor that it has not heard.", event.server);
        }
    }
}

// A server that has been told the rumor still knows it after a restart.
fn always_remembered(nodes) {
    if event.kind == "start" && event.server in this.told {
        let id = event.server;
        if nodes.find(|| this.id == id).knows != 1 {
            fail("{node} has forgotten the rumor.", id);
        }
    }
}

// A server makes at most one call in a round.
fn always_one_call(nodes) {
    if event.kind == "timer" && event.sent.len() > 1 {
        fail("{node} makes {n} calls in one round.",
            event.server, event.sent.len());
    }
}

// In the end, if one running server knows the rumor, all of them do.
fn finally_known_to_all(nodes) {
    if this.informed == () {
        not_checked("No running server knows the rumor.");
    }
    if this.uninformed != () {
        fail("{node} knows the rumor, but {node} has not heard it.",
            this.informed, this.uninformed);
    }
}
