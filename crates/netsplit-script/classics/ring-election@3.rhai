// The ring election (Chang and Roberts 1979): every server sends its number
// around the ring, and drops numbers lower than its own. Only the highest
// number returns to its sender.

// This is the paper's basic algorithm, in which every server takes the
// initiative. Departures from it:
// - Numbers are random, so that the seed decides their order on the ring. The
//   paper's numbers are unique; here the higher server wins a tie.
// - The winner announces itself in one more round, as in most textbooks.
//
// As in the paper, nothing is sent twice and the ring is never repaired: after
// a crash or a lost message, the election may never end.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss",
    "delay", "reordering", "timer",
];
const LIVE_DESPITE = ["pause", "delay", "reordering"];

// A server keeps its number for life.
const ON_DISK = ["number"];
const SHOW = #{ layout: "ring", inside: "number", carries: "number" };

fn first_boot() {
    this.number = random(1, 999);
}

fn start() {
    this.role = "asking";
    this.leader = 0;
    after(random(1, 50), "begin");
}

fn next() {
    me % servers.len() + 1
}

// Whether one candidate, a number and the server it is `of`, beats another.
fn beats(one, other) {
    if one.number == other.number {
        return one.of > other.of;
    }
    one.number > other.number
}

fn candidate() {
    #{ number: this.number, of: me }
}

fn on_begin() {
    if others.is_empty() {
        this.win();
    } else {
        send(next(), "number", this.candidate());
    }
}

fn on_number(from, m) {
    if m.of == me {
        this.win();
    } else if beats(m, this.candidate()) {
        this.role = "follower";
        send(next(), "number", m);
    } else {
        say("{node} drops the number of {node}: its own is higher.", me, m.of);
    }
}

// Every other server has passed this number on, so none has a higher one.
fn win() {
    this.role = "leader";
    this.leader = me;
    say(
        "{node}: its number, {n}, came back, so it is the highest.",
        me, this.number
    );
    if !others.is_empty() {
        send(next(), "elected", #{ leader: me });
    }
}

fn on_elected(from, m) {
    if m.leader == me {
        return;
    }
    this.role = "follower";
    this.leader = m.leader;
    send(next(), "elected", m);
}

// Tracks the messages, and whether the paper's assumptions still hold: no
// server crashes, and no message arrives twice.
fn remember(nodes) {
    if this.sent == () {
        this.sent = 0;
        this.begun = 0;
        this.in_flight = [];
        this.faulty = false;
    }
    if event.kind == "crash" {
        this.faulty = true;
    }
    if this.faulty {
        return;
    }
    if event.kind == "timer" {
        this.begun += 1;
    }
    if event.kind == "message" {
        let arrived = #{ to: event.server, name: event.name, body: event.body };
        let index = this.in_flight.index_of(arrived);
        if index < 0 {
            this.faulty = true;
            return;
        }
        this.in_flight.remove(index);
    }
    this.sent += event.sent.len();
    this.in_flight += event.sent;
}

// Only the server with the highest number leads or is followed, even if that
// server has crashed.
fn always_the_highest_leads(nodes) {
    let highest = #{ number: 0, id: 0 };
    for node in nodes + crashed {
        let number = node.number ?? 0;
        let wins_tie = number == highest.number && node.id > highest.id;
        if number > highest.number || wins_tie {
            highest = #{ number: number, id: node.id };
        }
    }
    for node in nodes {
        let leader = if node.role == "leader" { node.id } else { node.leader };
        if leader != 0 && leader != highest.id {
            fail(
                "{node} takes {node} for the leader, but {node} is highest.",
                node.id, leader, highest.id
            );
        }
    }
}

// Without crashes or duplicates, n servers send at most n(n+1)/2 numbers, the
// paper's worst case, and n announcements.
fn always_within_the_message_bound(nodes) {
    let n = servers.len();
    let bound = n * (n + 1) / 2 + n;
    if this.sent > bound {
        fail("{n} messages were sent, but {n} are enough.", this.sent, bound);
    }
    if this.faulty {
        not_checked("A server has crashed, or a message has arrived twice.");
    }
}

// Without crashes or duplicates, every server knows the leader once all have
// begun and all messages have arrived.
fn finally_all_know_the_leader(nodes) {
    let node = nodes.find(|| this.leader == 0);
    if node == () {
        return;
    }
    if this.faulty {
        not_checked("A server has crashed, or a message has arrived twice.");
    }
    if this.begun < servers.len() || this.in_flight != [] {
        not_checked("The election is still running, or a message is lost.");
    }
    fail("The election is over, but {node} knows no leader.", node.id);
}
