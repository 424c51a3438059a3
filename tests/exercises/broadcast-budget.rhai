// Broadcast on a budget: survive crashing senders without having every server
// repeat every value.
//
// During the first two seconds, the checks call broadcast(value) at any server
// with distinct numbers from clients. A server delivers a value by appending it
// to this.delivered, and never takes one back. It delivers only values that
// were broadcast, and each only once. The order does not matter.
//
// With n servers, all of them together may at no time have sent more than 2n
// messages for each value broadcast so far. After one crash the budget is 4n
// for each value, after two it is 6n, and so on. Answers to clients are free.
//
// There are three to seven servers. Timers are exact, and messages arrive
// within 25 ms. But all servers except one may crash, and never come back. A
// crash can lose any of the messages that the server still has under way. Three
// seconds after the last crash and the last broadcast, every running server
// must have delivered each value that a running server has broadcast or
// delivered.
//
// In Events, the values 1 to 26 of clients appear as the letters A to Z.

fn start() {
    this.delivered = [];
    // BEGIN SOLUTION
    // What this server has to do for which value, and when.
    this.duties = [];
    // END SOLUTION
}

fn broadcast(value) {
    // BEGIN SOLUTION
    this.delivered.push(value);
    this.spread(value);
    // END SOLUTION
}

// Your handlers for messages and timers go here.
// BEGIN SOLUTION
// A sender that outlives its messages knows that they have arrived, and says
// so. If it does not, the receivers take over, one after the other.
const FLIGHT = 30;
const TURN = 200;

fn spread(value) {
    send(others, "value", value);
    this.schedule("confirm", value, FLIGHT);
}

fn on_value(from, value) {
    if value in this.delivered { return; }
    this.delivered.push(value);
    this.schedule("take over", value, time_to_own_turn());
}

// The turns follow the clock. Counted from the arrival of a value, those of
// servers that heard it from different senders could coincide.
fn time_to_own_turn() {
    let round = TURN * servers.len();
    let earliest = now + 2 * FLIGHT;
    2 * FLIGHT + (TURN * me + round - earliest % round) % round
}

fn on_done(from, value) {
    this.duties.retain(|duty| duty.value != value || duty.task == "confirm");
}

fn schedule(task, value, delay) {
    this.duties.push(#{ task: task, value: value, at: now + delay });
    this.duties.sort(|one, other| one.at - other.at);
    this.set_alarm();
}

fn set_alarm() {
    if this.duties.is_empty() { return; }
    after(max(1, this.duties[0].at - now), "alarm");
}

fn on_alarm() {
    for duty in this.duties.drain(|duty| duty.at <= now) {
        if duty.task == "confirm" {
            send(others, "done", duty.value);
        } else {
            this.spread(duty.value);
        }
    }
    this.set_alarm();
}
// END SOLUTION

// CHECKS

const SAFE_DESPITE = ["crash"];
const LIVE_DESPITE = SAFE_DESPITE;
const FINALLY_WITHIN = 3000;
const FINALLY_FROM = 2000;
const MODEL = "register";
const CONSISTENCY = "none";
const FIELD_TYPES = #{ delivered: "list" };

fn on_request(r) {
    if r.op != "write" || now >= 2000 {
        refuse(r);
        return;
    }
    reply(r, r.value);
    this.broadcast(r.value);
}

// `before` and `added` are about the server of the event: what it had
// delivered, and what it has just appended. `origins` has the server that
// broadcast each of `values`.
fn remember(nodes) {
    if this.values == () {
        this.values = [];
        this.origins = [];
        this.outputs = servers.map(|| []);
        this.messages = 0;
    }
    this.messages += event.sent.len();
    let server = event.server;
    if event.kind == "request" && !event.replies.is_empty() {
        this.values.push(event.body.value);
        this.origins.push(server);
    }
    this.before = this.outputs[server - 1];
    if event.kind != "crash" && event.kind != "none" {
        this.outputs[server - 1] = nodes.find(|| this.id == server).delivered;
    }
    this.added = this.outputs[server - 1].extract(this.before.len());
    if !this.added.is_empty() || event.kind in ["request", "crash"] {
        this.gap = this.missing_delivery(nodes.map(|| this.id));
    }
}

// A running server and a value that it has yet to deliver, if there are any.
fn missing_delivery(running) {
    let outputs = this.outputs;
    for (value, i) in this.values {
        let lacking = running.filter(|id| value !in outputs[id - 1]);
        if lacking.is_empty() { continue; }
        if this.origins[i] in running || lacking.len() < running.len() {
            return #{ server: lacking[0], value: value };
        }
    }
}

// A server delivers only values that were broadcast, and each at most once.
fn always_integrity(nodes) {
    let earlier = this.before;
    for value in this.added {
        if value !in this.values {
            fail("{node} delivers {text}, which was not broadcast.",
                event.server, value);
        }
        if value in earlier {
            fail("{node} delivers {text} again.", event.server, value);
        }
        earlier.push(value);
    }
}

// A server changes or takes back what it has delivered.
fn never_taken_back(nodes) {
    this.outputs[event.server - 1] != this.before + this.added
}

// Every running server delivers each value that a running server has broadcast
// or delivered.
fn finally_delivered_everywhere(nodes) {
    if this.gap != () {
        fail("{node} has not delivered {text}.",
            this.gap.server, this.gap.value);
    }
}

// The n servers send at most 2n messages for each value, and as many again for
// each crash.
fn always_within_budget(nodes) {
    let crashes = servers.len() - nodes.len();
    let budget = 2 * servers.len() * this.values.len() * (1 + crashes);
    if this.messages > budget {
        fail("The servers have sent {n} messages, and the budget is {n}.",
            this.messages, budget);
    }
}
