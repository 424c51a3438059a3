// SWIM (Das, Gupta and Motivala 2002): in each period, every member pings one
// other, and asks for help if no ack comes. A silent member is suspected, and
// removed unless it objects in time. Updates travel on the pings and acks.

// Departures from the paper: no member joins, so one that has been removed
// stays out, even if it restarts. The suspicion timeout is fixed; it should
// grow with the logarithm of the group's size.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "halt", "pause", "wall", "loss", "duplication", "reordering",
    "delay", "timer"
];
const LIVE_DESPITE = ["crash", "halt", "duplication"];

const SHOW = #{
    layout: "ring", arrows: ["suspects", "removed"],
    beside: ["suspects", "removed"], quiet: ["ping", "ack"],
};

// In ms. After the timeout, a period has room for two more round trips.
const PERIOD = 160;
const TIMEOUT = 60;
const SUSPICION = 1500;
// How many members are asked to ping a silent one.
const K = 3;
// A member passes each update on LAMBDA * log2(n) times.
const LAMBDA = 3;
const UPDATES_PER_MESSAGE = 6;
// Section 4.3. If false, each target is drawn at random, as in section 3.1.
const ROUND_ROBIN = true;

fn start() {
    this.incarnation = 0;
    this.removed = [];
    this.suspects = [];
    // The latest update about each member. Without one, it counts as alive.
    this.view = #{};
    // When each suspect's time is up.
    this.deadlines = #{};
    // The updates still to be passed on, each with how often it has been sent.
    this.buffer = [];
    // The members still to be pinged in this pass.
    this.targets = [];
    this.period = 0;
    // The probe that has not been acknowledged yet, if any.
    this.probe = ();
    every(PERIOD, "period");
}

// Failure detection (section 3.1).

fn on_period() {
    if this.probe != () {
        this.declare(this.probe.target, "suspect");
    }
    for member in this.suspects {
        if now >= this.deadlines[`${member}`] {
            this.declare(member, "confirm");
        }
    }
    this.period += 1;
    this.probe = ();
    if this.targets.is_empty() || !ROUND_ROBIN {
        this.targets = this.members();
        this.targets.shuffle();
    }
    let target = this.targets.pop();
    if target != () {
        this.probe = #{ origin: me, target: target, period: this.period };
        this.transmit(target, "ping", this.probe);
        after(TIMEOUT, "timeout");
    }
}

fn on_timeout() {
    if this.probe == () {
        return;
    }
    let helpers = this.members();
    let target = this.probe.target;
    helpers.retain(|| this != target);
    helpers.shuffle();
    helpers.truncate(K);
    for helper in helpers {
        this.transmit(helper, "ping_req", this.probe);
    }
}

fn on_ping_req(from, m) {
    this.merge(m.updates);
    this.transmit(m.probe.target, "ping", m.probe);
}

fn on_ping(from, m) {
    this.merge(m.updates);
    this.transmit(from, "ack", m.probe);
}

fn on_ack(from, m) {
    this.merge(m.updates);
    if m.probe.origin != me {
        this.transmit(m.probe.origin, "ack", m.probe);
    } else if m.probe == this.probe {
        this.probe = ();
        stop("timeout");
    }
}

fn members() {
    let members = others;
    for member in this.removed {
        members.remove(members.index_of(member));
    }
    members
}

// Suspicion (section 4.2).

fn latest(member) {
    this.view[`${member}`]
        ?? #{ member: member, status: "alive", incarnation: 0 }
}

fn declare(member, status) {
    let update = this.latest(member);
    update.status = status;
    this.merge([update]);
}

fn overrides(update, old) {
    if old.status == "confirm" {
        return false;
    }
    switch update.status {
        "alive" => update.incarnation > old.incarnation,
        "suspect" => update.incarnation > old.incarnation
            || update.incarnation == old.incarnation && old.status == "alive",
        "confirm" => true,
    }
}

fn merge(updates) {
    for update in updates {
        if update.member == me {
            this.refute(update);
        } else if overrides(update, this.latest(update.member)) {
            this.adopt(update);
        }
    }
}

// Only a member itself may raise its incarnation number.
fn refute(update) {
    if update.status == "suspect" && update.incarnation >= this.incarnation {
        this.incarnation = update.incarnation + 1;
        say("{node} refutes the suspicion with incarnation {n}.",
            me, this.incarnation);
        this.spread(
            #{ member: me, status: "alive", incarnation: this.incarnation }
        );
    }
}

fn adopt(update) {
    let member = update.member;
    this.view[`${member}`] = update;
    this.suspects.retain(|| this != member);
    if update.status == "suspect" {
        this.suspects.push(member);
        this.deadlines[`${member}`] = now + SUSPICION;
        say("{node} now suspects {node}.", me, member);
    } else if update.status == "confirm" {
        this.removed.push(member);
        this.targets.retain(|| this != member);
        say("{node} removes {node} from the group.", me, member);
    } else {
        say("{node} learns that {node} is alive.", me, member);
    }
    this.spread(update);
}

// Dissemination (section 4.1).

fn spread(update) {
    let member = update.member;
    this.buffer.retain(|| this.update.member != member);
    this.buffer.push(#{ update: update, sent: 0 });
}

// Every message carries the updates that have been sent least often.
fn transmit(to, name, probe) {
    let m = #{ probe: probe, updates: [] };
    if !this.buffer.is_empty() {
        this.buffer.sort(|one, other| one.sent - other.sent);
        for i in 0..min(this.buffer.len(), UPDATES_PER_MESSAGE) {
            m.updates.push(this.buffer[i].update);
            this.buffer[i].sent += 1;
        }
        let limit = LAMBDA * log2(servers.len());
        this.buffer.retain(|| this.sent < limit);
    }
    switch name {
        "ping" => send(to, "ping", m),
        "ping_req" => send(to, "ping_req", m),
        "ack" => send(to, "ack", m),
    }
}

// Rounded up.
fn log2(n) {
    if n <= 1 { 0 } else { 1 + log2((n + 1) / 2) }
}

// To stay cheap in large groups, the properties inspect a member only when it
// receives updates, and the whole group only once in a period.
fn remember(nodes) {
    this.receiver = ();
    this.incarnations = this.incarnations ?? servers.map(|| 0);
    if event.kind == "start" && event.server == 1 {
        this.view_after = #{};
    }
    if event.kind == "message" && !event.body.updates.is_empty() {
        let id = event.server;
        let node = nodes.find(|| this.id == id);
        this.receiver = #{ view: node.view, incarnation: node.incarnation };
        this.has_refuted = node.incarnation > this.incarnations[id - 1];
        this.incarnations[id - 1] = node.incarnation;
        // Only n1's earlier view is kept: all would not fit into the memory.
        if id == 1 {
            this.view_before = this.view_after ?? #{};
            this.view_after = node.view;
        }
    }
    if now < (this.next_survey ?? 0) {
        return;
    }
    this.next_survey = now + PERIOD;
    this.overlooked = ();
    this.wronged = ();
    this.doubted = ();
    let down = crashed.map(|| this.id);
    for node in nodes {
        for member in node.removed {
            if !(member in down) {
                this.wronged = [node.id, member];
            }
        }
        for member in node.suspects {
            if !(member in down) {
                this.doubted = [node.id, member];
            }
        }
        for member in down {
            if !(member in node.removed) {
                this.overlooked = [node.id, member];
            }
        }
    }
}

// The properties have their own order, in case `overrides` is wrong.
fn rank(update) {
    switch update?.status {
        "alive" => 2 * update.incarnation,
        "suspect" => 2 * update.incarnation + 1,
        "confirm" => 1_000_000_000,
        _ => 0,
    }
}

// A member keeps the newest update that it has received about each other one.
fn always_newest_update_stays(nodes) {
    if this.receiver == () {
        return;
    }
    let id = event.server;
    let updates = event.body.updates;
    if id == 1 {
        updates += this.view_before.values();
    }
    for update in updates {
        let held = this.receiver.view[`${update.member}`];
        if update.member != id && rank(held) < rank(update) {
            fail("{node} prefers an older update about {node}.",
                id, update.member);
        }
    }
}

// A member that learns that it is suspected moves to a higher incarnation, and
// says so in its answer if there is room.
fn always_suspicion_refuted(nodes) {
    if this.receiver == () {
        return;
    }
    for update in event.body.updates {
        if update.member == event.server && update.status == "suspect"
            && update.incarnation >= this.receiver.incarnation
        {
            fail("{node} does not refute a suspicion.", event.server);
        }
    }
    if this.has_refuted && !event.sent.is_empty() {
        let told = event.sent[0].body.updates.map(|| this.member);
        if event.server !in told && told.len() < UPDATES_PER_MESSAGE {
            fail("{node} does not tell anybody that it is alive.",
                event.server);
        }
    }
}

// In the end, every running member has removed every crashed member.
fn finally_complete(nodes) {
    if this.overlooked != () {
        fail("{node} has not removed {node}, which is down.",
            this.overlooked[0], this.overlooked[1]);
    }
}

// In the end, only crashed members have been removed. A long pause or a wall
// violates this.
fn finally_accurate(nodes) {
    if this.wronged != () {
        fail("{node} has removed {node}, which is up.",
            this.wronged[0], this.wronged[1]);
    }
}

// In the end, no running server is suspected.
fn finally_only_crashed_servers_are_suspected(nodes) {
    if this.doubted != () {
        fail("{node} suspects {node}, which is up.",
            this.doubted[0], this.doubted[1]);
    }
}
