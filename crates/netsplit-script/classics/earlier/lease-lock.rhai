// A lock with a lease (Gray and Cheriton 1989): n1 lends the lock for a limited time, so that nobody who crashes keeps it. A holder that pauses can still write when its time is over, unless the storage n2 refuses older fencing tokens.

const FENCED = true;
const LOCK = 1;
const STORAGE = 2;
const LEASE = 400;
const ON_DISK = ["token", "lease_ends", "written"];

fn start() {
    if this.token == () { this.token = 0; this.lease_ends = 0; this.written = []; }
    this.role = if me == LOCK { "lock" } else if me == STORAGE { "storage" } else { "idle" };
    if this.role == "idle" { after(random(50, 250), "ask"); }
}

fn on_ask() {
    this.role = "waiting";
    send(LOCK, "acquire", #{ asked: now });
    after(150, "ask");
}

// Every lease has a higher token than the one before.
fn on_acquire(from, m) {
    if now < this.lease_ends { return; }
    this.token += 1;
    this.lease_ends = now + LEASE;
    say("{node} gets the lock with token {n}.", from, this.token);
    send(from, "granted", #{ token: this.token, asked: m.asked });
}

fn on_granted(from, m) {
    if m.token <= this.token { return; }
    this.role = "holder";
    this.token = m.token;
    // Counted from the question on, the lease ends here before it ends at n1.
    this.lease_ends = m.asked + LEASE;
    stop("ask");
    after(100, "finish");
}

fn on_finish() {
    after(random(250, 450), "ask");
    if now >= this.lease_ends {
        this.role = "idle";
        say("{node} does not write: its lease with token {n} is over.", me, this.token);
        return;
    }
    say("{node} still has the lock with token {n}, so it writes.", me, this.token);
    // The message leaves once this is on the disk. A pause can come between the check and that moment.
    this.written.push(this.token);
    send(STORAGE, "write", #{ token: this.token });
}

fn on_write(from, m) {
    if FENCED && m.token < this.token {
        say("{node} refuses what {node} writes with token {n}, since it has seen {n}.", me, from, m.token, this.token);
        return;
    }
    this.token = m.token;
    this.written.push(m.token);
    send(from, "stored", m);
}

fn on_stored(from, m) {
    if this.role == "holder" { this.role = "idle"; }
    send(LOCK, "release", m);
}

fn on_release(from, m) {
    if m.token == this.token { this.lease_ends = now; }
}

// A write of an earlier lease lands after one of a later lease.
fn never_an_earlier_lease_after_a_later_one(nodes) {
    nodes.some(|node| {
        let sorted = node.written;
        sorted.sort();
        sorted != node.written
    })
}
