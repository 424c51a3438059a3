// A lock with a lease (Kleppmann, "Designing Data-Intensive
// Applications", 2017, chapter 8): the first server grants the
// lock for a limited time, and the second is the storage.

// Whether the storage refuses a token older than one it has seen.
const FENCED = true;
// The length of a lease, in ms.
const LEASE = 500;
const FIRST_TOKEN = 1;
const ON_DISK = ["token", "holder", "value", "clock_offset"];
const SHOW = #{
    inside: "token",
    beside: ["holder", "value"],
    arrows: "holder",
    carries: ["token", "value"],
    bar: #{ lease: "holder" },
};

fn lock() { 1 }
fn storage() { 2 }
// The longest lease, in ms.
fn longest() { 60_000 }

// The last token that this server has granted, stored or received.
fn first_boot() { this.token = (); }

fn start() {
    if servers.len() < 3 {
        throw "name the lock, the storage, and at least one more server";
    }
    if LEASE !in 1..=longest() { throw "a lease lasts from 1ms to 60s"; }
    if FIRST_TOKEN !in 0..=1_000_000_000_000_000 {
        throw "the first token is a whole number from 0 to 10^15";
    }
    if me == lock() {
        this.role = "lock";
        // It does not know how much of the lease has passed.
        if this.holder != () { this.start_lease(); }
    } else if me == storage() {
        this.role = "storage";
    } else {
        this.role = if this.token == () { "idle" } else { "holder" };
    }
}

fn only_with_token() {
    if this.role != "holder" {
        impossible("{node} has not acquired the lock, and has no token to send.", me);
    }
}

// The server asks for the lock, and gets a lease with a token.
fn act_acquires() {
    if me == lock() || me == storage() {
        impossible("{node} serves the others. Only the servers after the second acquire the lock.", me);
    }
    inspect(|memory| {
        let holder = state_of(lock()).holder;
        if holder != () {
            impossible("{node} holds the lock, until it releases it or its lease runs out.", holder);
        }
    });
    send(lock(), "acquire");
}

fn on_acquire(from, m) {
    if this.holder != () {
        say("{node} holds the lock by now, so {node} gets no lease.", this.holder, from);
        return;
    }
    this.token = (this.token ?? (FIRST_TOKEN - 1)) + 1;
    this.holder = from;
    this.start_lease();
    send(from, "grant", #{ token: this.token });
}

fn clock() { now + (this.clock_offset ?? 0) }

// The lease ends at a time on the lock's own clock.
fn start_lease() {
    this.lease_ends = this.clock() + LEASE;
    after(LEASE, "lease");
}

fn on_grant(from, m) {
    this.role = "holder";
    this.token = max(this.token ?? 0, m.token);
    say("{node} gets the token {n}.", me, m.token);
}

fn on_lease() {
    say("The lease of {node} runs out.", this.holder);
    this.holder = ();
}

// The server's clock jumps. If it is the lock's, a lease ends
// earlier or later.
fn act_clock_is(clock_offset) {
    this.clock_offset = clock_offset;
    if me != lock() {
        say("Nothing changes: only {node} reads its clock.", lock());
    } else if this.holder == () {
        say("Nothing changes: no lease is running.");
    } else if this.lease_ends > this.clock() {
        let left = this.lease_ends - this.clock();
        if left > longest() {
            impossible("The lease would last for more than a minute, which this lock does not allow.");
        }
        after(left, "lease");
        say("By this clock, the lease of {node} has {n} ms left.", this.holder, left);
    } else {
        stop("lease");
        this.on_lease();
    }
}

// The server sends a value to the storage, without checking its
// lease.
fn act_writes(value) {
    this.only_with_token();
    // The time tells the answers to different writes apart.
    this.write = #{ sent: now, is_stored: false };
    send(storage(), "write", #{ token: this.token, value: value, sent: now });
}

// The server writes to the storage, without checking its lease.
fn act_writes() { this.act_writes(()); }

fn on_write(from, m) {
    let is_stale = FENCED && m.token < (this.token ?? 0);
    this.has_refused = is_stale;
    if is_stale {
        say("{node} has seen the token {n}, and refuses {n}.", me, this.token, m.token);
    } else {
        this.token = m.token;
        this.value = m.value;
        say("{node} takes the write with the token {n}.", me, m.token);
    }
    send(from, "ack", #{ ok: !is_stale, sent: m.sent });
}

fn on_ack(from, m) {
    if this.write?.sent == m.sent { this.write.is_stored = m.ok; }
}

// The server gives the lock back.
fn act_releases() {
    this.only_with_token();
    send(lock(), "release", #{ token: this.token });
    this.role = "idle";
    this.token = ();
}

fn on_release(from, m) {
    if m.token == this.token {
        this.holder = ();
        stop("lease");
    }
}

// The highest token that the storage has had, and the last write.
fn remember(nodes) {
    for node in nodes {
        if node.id == storage() {
            this.highest = max(this.highest ?? 0, node.token ?? 0);
        }
        if (node.write?.sent ?? -1) >= (this.write?.sent ?? 0) {
            this.write = node.write;
        }
    }
}

// The storage never takes a write of an earlier holder after one
// of a later holder.
fn always_in_order(nodes) {
    for node in nodes {
        if node.id == storage() && (node.token ?? this.highest) < this.highest {
            fail("{node} has gone back from the token {n} to {n}.", node.id, this.highest, node.token);
        }
    }
}

// The storage has taken the write that was sent last, and its
// sender knows that.
fn expect_the_write_is_answered() {
    if this.write?.is_stored == true {
        say("The write that was sent last is acknowledged.");
        return true;
    }
    say("The write that was sent last is refused, or has no answer.");
    false
}

// The storage has refused the write that reached it last.
fn expect_the_write_is_refused() {
    state_of(storage()).has_refused == true
}

// This is the value of the last write that the server has taken.
fn expect_has(server, value) {
    let stored = state_of(server).value;
    say("{node} has {text}.", server, stored ?? "nothing");
    stored == value
}
