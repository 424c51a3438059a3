// MapReduce (Dean and Ghemawat 2004): the master n1 hands map and reduce tasks
// to workers, which count words. Tasks are deterministic, so the master can run
// them again when a worker dies or is slow, and the result stays the same.

// Departures from the paper:
// - There is no file system. Every worker can read the input, and the master
//   stores the output.
// - Reduce tasks are handed out only while all map tasks are complete.
// - Backup tasks start as soon as a phase has no idle task left.
// - A master that restarts learns from its workers which tasks are finished.
//   In the paper the job is aborted, and the client may retry it.

const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer", "power-loss", "disk-loss", "clock",
];
const SHOW = #{
    names: ["Master"], layout: "tree", children: 11,
    beside: "input", plot: "progress",
    inside: "task", quiet: ["ping", "status"],
};

const MASTER = 1;
// The input of each map task.
const SPLITS = #{
    m1: "to be", m2: "or not", m3: "to be", m4: "to do",
    m5: "is to be", m6: "to be is", m7: "to do", m8: "do be do",
};
const REDUCES = ["r1", "r2"];
// Whether the last tasks of a phase also run on a second worker (section 3.6).
const BACKUP = true;
// The server that needs ten times as long for a task, or 0 for none.
const SLOW = 0;
// The time for a task, and the time between two pings, in ms.
const WORK = 80;
const PING = 100;
// A worker that misses this many pings counts as failed.
const MISSED = 2;
// The paper assumes this. If false, the job must finish even without a master.
const MASTER_SURVIVES = true;

fn start() {
    if servers.len() < 2 {
        throw "this protocol needs at least 2 servers";
    }
    if me == MASTER {
        this.start_job();
        return;
    }
    this.role = "idle";
    this.task = "";
    this.finished = [];
    // The output of each finished task. It is local, and lost in a crash.
    this.output = #{};
    // For each reduce task, the pairs that it has fetched from each map task.
    this.fetched = #{};
}

// The user's two functions (section 2.1).
fn map_words(text) {
    text.split(" ").map(|word| [word, 1])
}

fn reduce_counts(pairs) {
    let counts = #{};
    for pair in pairs {
        counts[pair[0]] = (counts[pair[0]] ?? 0) + pair[1];
    }
    counts
}

// All pairs with the same word go to the same reduce task.
fn partition(word) {
    REDUCES[word[0].to_int() % REDUCES.len()]
}

// The master.

fn start_job() {
    this.role = "coordinator";
    this.progress = 0;
    this.completed = [];
    // The output of each completed reduce task.
    this.files = #{};
    this.workers = others.map(|id| #{ id: id, missed: 0, holds: [] });
    every(PING, "tick");
    send(others, "ping", #{});
}

// Section 3.3: the task of a failed worker becomes idle again. So do its
// completed map tasks, because their output is on that worker.
fn on_tick() {
    for i in 0..this.workers.len() {
        if this.workers[i].missed == MISSED {
            say("{node} counts as failed. Map tasks lost with it: {text}.",
                this.workers[i].id, this.workers[i].holds);
            this.workers[i].task = ();
            this.workers[i].holds = [];
        }
        this.workers[i].missed += 1;
    }
    this.count_completed();
    send(others, "ping", #{});
}

fn on_status(from, m) {
    if this.role == "done" {
        return;
    }
    let i = others.index_of(from);
    this.workers[i].missed = 0;
    this.workers[i].holds = m.maps;
    // If a reduce task ran twice, one file replaces the other.
    this.files += m.files;
    this.count_completed();
    if this.files.len() == REDUCES.len() {
        this.finish_job();
    } else if !m.busy {
        this.assign(i);
    }
}

fn count_completed() {
    this.completed = this.locations().keys() + this.files.keys();
    this.progress = this.completed.len();
}

// For each completed map task, a worker that holds its output.
fn locations() {
    let locations = #{};
    for worker in this.workers {
        for task in worker.holds {
            locations[task] = worker.id;
        }
    }
    locations
}

fn assign(i) {
    let completed = this.completed;
    let open = SPLITS.keys().filter(|task| !(task in completed));
    if open.is_empty() {
        open = REDUCES.filter(|task| !(task in completed));
    }
    let to = this.workers[i].id;
    // A worker that already has an open task is reminded of it.
    if !(this.workers[i].task in open) {
        this.workers[i].task = this.choose(open, to);
    }
    let task = this.workers[i].task;
    if task in REDUCES {
        send(to, "reduce", #{ task: task, locations: this.locations() });
    } else if task != () {
        send(to, "map", #{ task: task });
    }
}

// An idle task if there is one, or else a backup of a task that runs only once.
fn choose(open, to) {
    let running = this.workers.map(|| this.task);
    let idle = open.find(|task| !(task in running));
    if idle != () || !BACKUP {
        return idle;
    }
    for task in open {
        if running.filter(|| this == task).len() == 1 {
            say("{node} gets a backup of the task {text}.", to, task);
            return task;
        }
    }
}

fn finish_job() {
    this.role = "done";
    this.result = this.files.values().reduce(|all, file| all + file, #{});
    stop("tick");
    say("The job is done: {text}.", this.result);
}

// The workers.

fn on_ping(from, m) {
    this.report();
}

fn report() {
    let status = #{ busy: this.role == "working", maps: [], files: #{} };
    for task in this.finished {
        if task in REDUCES {
            status.files[task] = this.output[task];
        } else {
            status.maps.push(task);
        }
    }
    send(MASTER, "status", status);
}

fn is_free_for(task) {
    this.role != "working" && !(task in this.finished)
}

fn on_map(from, m) {
    if this.is_free_for(m.task) {
        this.task = m.task;
        this.input = SPLITS[m.task];
        this.work();
    }
}

// A reduce task first fetches its part of the output of every map task.
fn on_reduce(from, m) {
    if !this.is_free_for(m.task) {
        return;
    }
    this.role = "waiting";
    this.task = m.task;
    this.fetched[m.task] = this.fetched[m.task] ?? #{};
    for source in m.locations.keys() {
        send(m.locations[source], "fetch", #{ source: source, task: m.task });
    }
}

fn on_fetch(from, m) {
    if m.source in this.output {
        let pairs = this.output[m.source];
        m.pairs = pairs.filter(|pair| partition(pair[0]) == m.task);
        send(from, "pairs", m);
    }
}

fn on_pairs(from, m) {
    if this.role != "waiting" || m.task != this.task {
        return;
    }
    this.fetched[m.task][m.source] = m.pairs;
    if this.fetched[m.task].len() == SPLITS.len() {
        this.work();
    }
}

fn work() {
    this.role = "working";
    after(if me == SLOW { 10 * WORK } else { WORK }, "finish");
}

fn on_finish() {
    this.output[this.task] = if this.task in REDUCES {
        let parts = this.fetched[this.task].values();
        reduce_counts(parts.reduce(|all, pairs| all + pairs, []))
    } else {
        map_words(this.input)
    };
    say("{node} finishes the task {text}.", me, this.task);
    this.finished.push(this.task);
    this.role = "idle";
    this.task = "";
    this.input = ();
    this.report();
}

// The result is that of counting the words on one machine, whatever has failed.
fn always_same_result(nodes) {
    if event.server != MASTER || !nodes.some(|| this.role == "done") {
        return;
    }
    let words = [];
    for text in SPLITS.values() {
        words += text.split(" ");
    }
    let result = nodes[0].result;
    for word in words + result.keys() {
        let count = words.filter(|| this == word).len();
        if result[word] != count {
            fail("The job counts “{text}” {n} times instead of {n}.",
                word, result[word] ?? 0, count);
        }
    }
}

// The job finishes if at least one worker is running. If MASTER_SURVIVES is
// true, it need not finish while the master is down.
fn finally_done(nodes) {
    if !nodes.some(|| this.id == MASTER) {
        if !MASTER_SURVIVES {
            fail("The master is down, so nobody hands out tasks.");
        }
        not_checked("The master is down.");
    } else if nodes[0].role != "done" {
        if nodes.len() == 1 {
            not_checked("Too few servers are running.");
        }
        fail("The job has completed only {n} tasks.", nodes[0].progress);
    }
}
