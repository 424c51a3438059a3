// A lock with a lease (Gray and Cheriton 1989): n1 grants the lock for a
// limited time, so that a holder that crashes cannot keep it. A holder that
// pauses can still write after its lease has ended, unless the storage n2
// refuses older fencing tokens.

// Departures from the paper:
// - Its leases protect cached files. Here a lease is an exclusive lock, which
//   is released early but never extended.
// - It has no fencing tokens. They are Chubby's sequencers (Burrows 2006).
// - Its server waits out the longest lease after a restart. Here the end of the
//   lease is on disk.
// - It shortens a lease by an allowance for clock error. Here clocks may differ
//   by a constant, but with drift two servers can hold the lock at once.

const FENCED = true;
const LOCK = 1;
const STORAGE = 2;
// The term of a lease, in ms.
const LEASE = 400;
// How many of its latest writes a server keeps in `written`.
const KEPT = 8;
const ON_DISK = ["token", "lease_ends", "written"];
const SHOW = #{ inside: "token", beside: "written" };

fn first_boot() {
    // The latest token that this server has granted, stored or received.
    this.token = 0;
    // When that lease ends, by this server's clock.
    this.lease_ends = 0;
    this.written = [];
}

fn start() {
    if servers.len() < 3 {
        throw "this protocol needs at least 3 servers";
    }
    if me == LOCK {
        this.role = "lock";
    } else if me == STORAGE {
        this.role = "storage";
    } else {
        this.role = "idle";
        after(random(50, 250), "ask");
    }
}

// The lock keeps no queue, so a server asks until it gets a lease.
fn on_ask() {
    this.role = "waiting";
    send(LOCK, "acquire", #{ asked: now });
    after(150, "ask");
}

fn on_acquire(from, m) {
    if now < this.lease_ends {
        return;
    }
    // Every lease has a higher token than the one before.
    this.token += 1;
    this.lease_ends = now + LEASE;
    say("{node} gets the lock with token {n}.", from, this.token);
    send(from, "granted", #{ token: this.token, asked: m.asked });
}

fn on_granted(from, m) {
    if m.token <= this.token {
        return;
    }
    this.role = "holder";
    this.token = m.token;
    // Counted from the request, the lease ends here before it ends at the lock.
    this.lease_ends = m.asked + LEASE;
    stop("ask");
    after(100, "finish");
}

fn on_finish() {
    after(random(250, 450), "ask");
    if now >= this.lease_ends {
        this.role = "idle";
        say(
            "{node} does not write: its lease with token {n} is over.",
            me, this.token
        );
        return;
    }
    say(
        "{node} still has the lock with token {n}, so it writes.",
        me, this.token
    );
    // The message leaves once this is on disk. A pause can come between the
    // check above and that moment.
    this.record(this.token);
    send(STORAGE, "write", #{ token: this.token });
}

fn record(token) {
    this.written.push(token);
    if this.written.len() > KEPT {
        this.written.remove(0);
    }
}

fn on_write(from, m) {
    if FENCED && m.token < this.token {
        say(
            "{node} refuses {node}'s write with token {n}: it has seen {n}.",
            me, from, m.token, this.token
        );
        return;
    }
    this.token = m.token;
    this.record(m.token);
    send(from, "stored", m);
}

fn on_stored(from, m) {
    // A late answer says nothing about the current lease.
    if this.role == "holder" && m.token == this.token {
        this.role = "idle";
    }
    send(LOCK, "release", m);
}

fn on_release(from, m) {
    // A late release must not end the next holder's lease.
    if m.token == this.token {
        this.lease_ends = now;
    }
}

fn remember(nodes) {
    if this.ahead == () {
        // How far each server's clock is ahead of the true time.
        this.ahead = #{};
        this.last_grant = 0;
        this.last_write = 0;
        this.acknowledged = 0;
    }
    for message in event.sent {
        if message.name == "acquire" {
            this.ahead[event.server.to_string()] = message.body.asked - now;
        } else if message.name == "granted" {
            this.last_grant = now;
        }
    }
    if event.name == "stored" && event.body.token > this.acknowledged {
        this.acknowledged = event.body.token;
        this.last_write = now;
    }
}

// Whether a server holds a lease that has not ended by its own clock.
fn holds(node, ahead) {
    node.role == "holder" && now + ahead[node.id.to_string()] < node.lease_ends
}

// A write of an earlier lease lands after one of a later lease.
fn never_an_earlier_lease_after_a_later_one(nodes) {
    for node in nodes {
        if node.id != STORAGE || node.written.len() < 2 {
            continue;
        }
        let before = node.written[-2];
        let last = node.written[-1];
        if last < before {
            fail(
                "{node} stored a write with token {n} after one with {n}.",
                node.id, last, before
            );
        }
    }
}

// At most one server holds a lease that has not ended by its own clock.
fn always_mutual_exclusion(nodes) {
    let holders = [];
    for node in nodes {
        if holds(node, this.ahead) {
            holders.push(node.id);
        }
    }
    if holders.len() > 1 {
        fail("{node} and {node} both hold the lock.", holders[0], holders[1]);
    }
}

// No two servers get the same token, even across crashes.
fn always_unique_tokens(nodes) {
    let owners = #{};
    for node in nodes + crashed {
        if node.id == LOCK || node.id == STORAGE || (node.token ?? 0) == 0 {
            continue;
        }
        let owner = owners[node.token.to_string()];
        if owner != () {
            fail(
                "{node} and {node} both got token {n}.",
                owner, node.id, node.token
            );
        }
        owners[node.token.to_string()] = node.id;
    }
}

// The storage never forgets the latest write that it has acknowledged.
fn always_durable_writes(nodes) {
    for node in nodes {
        if node.id != STORAGE {
            continue;
        }
        let latest = node.written.reduce(|most, token| max(most, token), 0);
        if latest < this.acknowledged {
            fail(
                "{node} has lost the write with token {n}.",
                node.id, this.acknowledged
            );
        }
    }
}

// While the lock's server is up and others wait, it keeps granting leases, even
// if a holder has crashed.
fn finally_the_lock_is_granted(nodes) {
    if !nodes.some(|| this.id == LOCK) {
        not_checked("The server of the lock is down.");
    }
    let waiting = nodes.filter(|| this.role == "waiting");
    let stalled = now - this.last_grant > 3 * LEASE;
    if stalled && !waiting.is_empty() {
        fail("{node} waits, but no lease is granted.", waiting[0].id);
    }
}

// The storage keeps acknowledging writes, with the tokens of new leases.
fn finally_writes_are_stored(nodes) {
    if nodes.len() < 3 || crashed.some(|| this.id in [LOCK, STORAGE]) {
        not_checked("The lock, the storage or every writer is down.");
    }
    if now - this.last_write > 3 * LEASE {
        fail("No write with a token above {n} is acknowledged.",
            this.acknowledged);
    }
}
