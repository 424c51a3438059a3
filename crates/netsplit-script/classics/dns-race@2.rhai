// A race between DNS updaters: a model of DynamoDB's outage in October 2025.
// n1 makes numbered plans, and the DNS record at n2 names one of them. The
// other servers are enactors: each checks once that the latest plan is newer
// than the record, applies it, and then deletes much older plans.

// The real system has many records, and the report does not say how the race
// was fixed. This fix repeats the check as part of the write.
const CHECK_ON_WRITE = false;
const PLANNER = 1;
const DNS = 2;
// The time between plans, in ms.
const PACE = 100;
// A cleanup deletes the plans that are at least this much older.
const MUCH_OLDER = 3;
const ON_DISK = ["plan", "deleted_up_to"];
// The fault that a search tries. Only with the fix is it tolerated.
const SAFE_DESPITE = ["pause"];
const SHOW = #{ inside: "plan", trouble: "empty" };

fn first_boot() {
    // The latest plan that this server has made or applied.
    this.plan = 1;
    this.deleted_up_to = 0;
}

fn start() {
    if servers.len() < 4 {
        throw "this protocol needs at least 4 servers";
    }
    if me == PLANNER {
        this.role = "planner";
        every(PACE, "plan");
    } else if me == DNS {
        this.role = if this.is_empty_record() { "empty" } else { "dns" };
    } else {
        this.role = "enactor";
    }
}

fn is_empty_record() {
    this.plan <= this.deleted_up_to
}

// The enactors take turns, so that normally they do not meet.
fn on_plan() {
    this.plan += 1;
    let enactor = DNS + 1 + this.plan % (servers.len() - 2);
    send(enactor, "new_plan", #{ plan: this.plan });
}

fn on_new_plan(from, m) {
    send(DNS, "check", m);
}

fn on_check(from, m) {
    if m.plan > this.plan {
        send(from, "is_newer", m);
    }
}

// If this enactor is delayed, the result of the check is out of date.
fn on_is_newer(from, m) {
    this.plan = m.plan;
    send(DNS, "apply", m);
}

fn on_apply(from, m) {
    // A deleted plan cannot be applied. As in the outage, no update repairs an
    // empty record.
    if m.plan <= this.deleted_up_to || this.is_empty_record() {
        return;
    }
    if m.plan < this.plan {
        if CHECK_ON_WRITE {
            say("{node} rejects the old plan {n}.", me, m.plan);
            return;
        }
        say("Plan {n} overwrites the newer plan {n}.", m.plan, this.plan);
    }
    this.plan = m.plan;
    send(from, "applied", m);
}

fn on_applied(from, m) {
    send(DNS, "clean_up", #{ up_to: m.plan - MUCH_OLDER });
}

fn on_clean_up(from, m) {
    this.deleted_up_to = max(this.deleted_up_to, m.up_to);
    if this.is_empty_record() {
        this.role = "empty";
    }
}

// The DNS record names a plan that has been deleted, so it has no addresses.
fn never_an_empty_record(nodes) {
    for node in nodes {
        if node.id == DNS && node.plan <= node.deleted_up_to {
            fail("The active plan {n} has been deleted.", node.plan);
        }
    }
}

// When the record last changed.
fn remember(nodes) {
    let plan = nodes.find(|| this.id == DNS)?.plan;
    if plan != this.plan {
        this.plan = plan;
        this.changed_at = now;
    }
}

// While all servers are up, new plans keep reaching the DNS record.
fn finally_up_to_date(nodes) {
    if now - (this.changed_at ?? 0) <= 20 * PACE {
        return;
    }
    if nodes.len() < servers.len() {
        not_checked("A server is down.");
    }
    fail("The record is stuck at plan {n}.", this.plan);
}
