// Broadcast (Hadzilacos and Toueg 1994): a server sends a
// message to all, and each holds it back until it may deliver it.

const ORDERS = ["best-effort", "reliable", "fifo", "causal", "total"];
const ORDER = "best-effort";
const ON_DISK = ["delivered", "ids", "counts", "holds_back", "senders", "pending"];
const SHOW = #{
    label: "delivered",
    beside: ["delivers", "holds_back"],
    carries: "text",
    vector: "vector",
    relays: "message",
};

fn first_boot() {
    // The words that it has delivered.
    this.delivered = [];
    // By sender, the numbers of the messages that it has received.
    this.ids = servers.map(|id| []);
    // How many messages of each sender it has delivered.
    this.counts = servers.map(|id| 0);
    // The messages that have to wait: their words, their senders
    // and their vectors as text. Flat lists are the fastest to copy.
    this.holds_back = [];
    this.senders = [];
    this.pending = [];
}

// For a total order, the first server sends all messages as its own.
fn sequencer() { 1 }

// The server sends this word to all servers.
fn act_broadcasts(word) {
    if word == () { throw "broadcast a word or a number"; }
    if ORDER == "total" && me != sequencer() {
        say("{text} goes to {node} first, which orders all messages.", word, sequencer());
        send(sequencer(), "forward", #{ text: word });
    } else {
        this.send_to_all(word);
    }
}

fn on_forward(from, m) { this.send_to_all(m.text); }

fn send_to_all(text) {
    let m = #{ text: text, sender: me, before: this.counts };
    if ORDER == "causal" {
        // Its vector time counts the message itself too.
        m.vector = this.counts;
        m.vector[me - 1] += 1;
    }
    this.accept(m, true);
}

fn on_message(from, m) {
    if number_of(m) in this.ids[m.sender - 1] { return; }
    // The ordered broadcasts are reliable too, so they relay.
    this.accept(m, ORDER != "best-effort");
}

fn number_of(m) { m.before[m.sender - 1] + 1 }

// Takes the first copy of a message.
fn accept(m, passes_on) {
    if passes_on { send(others, "message", m); }
    this.ids[m.sender - 1].push(number_of(m));
    this.delivers = [];
    if is_ready(m, this.counts) {
        this.deliver(m);
        if m.sender != me { this.deliver_pending(); }
    } else {
        this.holds_back.push(m.text);
        this.senders.push(m.sender);
        this.pending.push(m.before.reduce(|text, n| `${text} ${n}`, ""));
        say("{node} holds {text} back.", me, m.text);
    }
}

// Whether all that must come before a message has been delivered.
fn is_ready(m, counts) {
    let must_precede = switch ORDER {
        "fifo" | "total" => [m.sender],
        "causal" => servers,
        _ => [],
    };
    for id in must_precede {
        if counts[id - 1] < m.before[id - 1] { return false; }
    }
    true
}

// Each delivery can make an older pending message ready.
fn deliver_pending() {
    let place = 0;
    while place < this.holds_back.len() {
        let m = #{
            text: this.holds_back[place],
            sender: this.senders[place],
            before: this.pending[place].split().map(|n| parse_int(n)),
        };
        if is_ready(m, this.counts) {
            this.holds_back.remove(place);
            this.senders.remove(place);
            this.pending.remove(place);
            this.deliver(m);
            place = 0;
        } else {
            place += 1;
        }
    }
    let unsaid = this.delivers.len() - most_said();
    if unsaid > 0 { say("{node} delivers {n} more.", me, unsaid); }
}

fn most_said() { 19 }

fn deliver(m) {
    // For the property, a message that overtakes a cause, and one
    // that overtakes an earlier message of its sender.
    for id in servers {
        if this.counts[id - 1] >= m.before[id - 1] { continue; }
        this.before_its_cause = m.text;
        if id == m.sender { this.before_its_turn = m.text; }
    }
    // What it delivers in this step, for the diagram.
    this.delivers.push(m.text);
    this.delivered.push(m.text);
    this.counts[m.sender - 1] += 1;
    if this.delivers.len() <= most_said() {
        say("{node} delivers {text}.", me, m.text);
    }
}

// No server delivers a message before one that the chosen order
// puts first.
fn always_in_order(nodes) {
    if ORDER in ["best-effort", "reliable"] { return; }
    for node in nodes {
        let early =
            if ORDER == "causal" { node.before_its_cause } else { node.before_its_turn };
        if early != () {
            fail("{node} delivers {text} too early.", node.id, early);
        }
    }
}

// These are all the words that the server has delivered, in order.
fn expect_has(server, values) {
    let delivered = state_of(server).delivered ?? [];
    say("{node} has delivered {text}.", server, delivered);
    delivered == values
}
