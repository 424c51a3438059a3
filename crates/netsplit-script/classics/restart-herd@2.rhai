// A herd of restarting tasks: a model of Google Cloud's outage in June 2025.
// Each task must read its policies from the database n1 before it can serve.
// The database also works on reads whose tasks have already timed out.

// The report names the herd and the missing randomized exponential backoff.
// The queue, the timeout and all numbers are this model's own.
const BACKOFF = false;
const DATABASE = 1;
// The time for one read, and how long a task waits for it, in ms.
const READ = 50;
const TIMEOUT = 250;
// The most reads that the database holds. It drops further ones.
const QUEUE = 20;
const LONGEST_WAIT = 2000;
const ON_DISK = ["has_run"];
const SHOW = #{
    layout: "tree", children: 11,
    inside: "attempt", beside: "queue", trouble: "starting",
};

fn first_boot() {
    this.has_run = false;
}

fn start() {
    if me == DATABASE {
        this.role = "database";
        this.queue = [];
        this.attempts = [];
        return;
    }
    this.role = "starting";
    this.attempt = 0;
    this.longest_wait = TIMEOUT;
    // The first rollout starts one task after the other.
    after(if this.has_run { 1 } else { 2 * READ * me }, "ask");
    this.has_run = true;
}

fn on_ask() {
    this.attempt += 1;
    this.waiting = true;
    send(DATABASE, "read", #{ attempt: this.attempt });
    after(TIMEOUT, "timeout");
}

fn on_timeout() {
    this.waiting = false;
    this.longest_wait = min(2 * this.longest_wait, LONGEST_WAIT);
    after(if BACKOFF { random(1, this.longest_wait) } else { 1 }, "ask");
}

fn on_read(from, m) {
    if this.queue.is_empty() {
        after(READ, "done");
    }
    if this.queue.len() < QUEUE {
        this.queue.push(from);
        this.attempts.push(m.attempt);
    }
}

fn on_done() {
    send(this.queue.shift(), "policies", #{ attempt: this.attempts.shift() });
    if !this.queue.is_empty() {
        after(READ, "done");
    }
}

fn on_policies(from, m) {
    if this.waiting == true && m.attempt == this.attempt {
        stop("timeout");
        this.role = "serving";
    } else {
        say("{node} gets an answer after its timeout.", me);
    }
}

// While the database is up, every running task gets its policies.
fn finally_all_tasks_serve(nodes) {
    let task = nodes.find(|| this.id != DATABASE && this.role != "serving");
    if task == () {
        return;
    }
    if !nodes.some(|| this.id == DATABASE) {
        not_checked("The database is down.");
    }
    fail("{node} still cannot serve.", task.id);
}
