// A snapshot (Chandy and Lamport 1985): servers record their
// balances and the money between them, while payments go on.

// Whether no message overtakes another on its channel.
const ORDERED_CHANNELS = true;
const ON_DISK = [
    "balance", "initial", "has_traded",
    "recorded", "in_channels", "in_transit", "listening",
];
const SHOW = #{
    inside: "balance",
    beside: ["recorded", "in_transit"],
    cut: "recorded",
};

fn first_boot() {
    this.initial = 100;
    this.balance = this.initial;
    this.has_traded = false;
    this.recorded = ();
    // By sender, the money that it has recorded on each channel,
    // and its sum once there is a snapshot.
    this.in_channels = servers.map(|id| 0);
    this.in_transit = ();
    // The senders whose markers it still waits for.
    this.listening = [];
}

// The server sends money to another one.
fn act_pays(amount, server) {
    if type_of(amount) != "i64" || amount < 1 || server == me {
        throw "a payment is a positive whole number, and goes to another server";
    }
    if amount > this.balance {
        impossible("{node} has only {n}.", me, this.balance);
    }
    this.balance -= amount;
    this.has_traded = true;
    send(server, "payment", amount);
}

fn on_payment(from, amount) {
    this.balance += amount;
    this.has_traded = true;
    if from in this.listening {
        this.in_channels[from - 1] += amount;
        this.in_transit += amount;
        say("{node} records {n} on its channel from {node}.", me, amount, from);
    }
}

// The server records its balance, and sends a marker on each channel.
fn act_starts_a_snapshot() {
    if this.recorded != () {
        impossible("{node} has recorded its balance already, and there is only one snapshot.", me);
    }
    this.record();
}

fn record() {
    this.recorded = this.balance;
    this.in_transit = 0;
    this.listening = others;
    say("{node} records the balance {n}.", me, this.balance);
    send(others, "marker");
}

fn on_marker(from, m) {
    if this.recorded == () { this.record(); }
    this.listening.retain(|id| id != from);
    if this.listening == [] {
        say("{node} has all markers, and {n} in transit.", me, this.in_transit);
    }
}

// The server begins with this much money, in place of 100.
fn act_starts_with(amount) {
    if type_of(amount) != "i64" || amount !in 0..=100_000_000_000_000_000 {
        throw "a balance is a whole number from 0 to 10^17";
    }
    if this.has_traded || this.recorded != () {
        impossible("{node} has already used its balance.", me);
    }
    this.initial = amount;
    this.balance = amount;
}

// A complete snapshot adds up to all the money.
fn always_adds_up(nodes) {
    let all = nodes + crashed;
    if all.some(|it| it.recorded == () || it.listening != []) {
        not_yet("The snapshot is incomplete, so nothing was checked.");
    }
    let sum = 0;
    let money = 0;
    for node in all {
        sum += node.recorded + node.in_transit;
        money += node.initial;
    }
    if sum != money {
        fail("The snapshot adds up to {n}, and not to {n}.", sum, money);
    }
}

// The server has recorded this balance.
fn expect_records(server, amount) {
    let recorded = state_of(server).recorded;
    if recorded == () {
        say("{node} has recorded nothing.", server);
    } else {
        say("{node} has recorded the balance {n}.", server, recorded);
    }
    recorded == amount
}

// The server has recorded this much money on its channel from
// another one.
fn expect_records(server, amount, from_server) {
    let state = state_of(server);
    if state.recorded == () {
        say("{node} has recorded nothing.", server);
        return amount == ();
    }
    let recorded = state.in_channels[from_server - 1];
    if from_server in state.listening {
        say("{node} still waits for the marker of {node}.", server, from_server);
        return false;
    }
    say("{node} has recorded {n} from {node}.", server, recorded, from_server);
    recorded == (amount ?? 0)
}

// This is the server's balance now.
fn expect_has(server, amount) {
    say("{node} has {n}.", server, state_of(server).balance ?? 0);
    state_of(server).balance == amount
}
