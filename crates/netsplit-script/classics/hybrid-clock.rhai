// The hybrid logical clock (Kulkarni and others 2014): a timestamp is the
// highest clock reading that a server has heard of, and a counter that breaks
// ties. It stays close to physical time, and a cause still has a lower
// timestamp than its effect, even if a clock is set back.

// The names are the paper's: pt is the physical time, l the highest reading and
// c the counter. `advance` is both rules of its Figure 5 in one. Its defenses
// against clocks that are far ahead are left out. It has no restarts: here a
// server that restarts forgets l and c.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "pause", "wall", "loss",
    "duplication", "delay", "reordering", "timer", "clock",
];
const SHOW = #{ clock: "ahead", inside: "stamp", carries: "l" };

// If false, l is just the physical time.
const HYBRID = true;

fn start() {
    // l and c in one, for display only.
    this.stamp = `${now}+0`;
    this.pt = now;
    this.l = now;
    this.c = 0;
    // How far l is ahead of this server's own clock.
    this.ahead = 0;
    every(random(80, 160), "work");
}

fn timestamp() { #{ l: this.l, c: this.c } }

// Gives an event a timestamp above those of its direct causes.
fn advance(causes) {
    this.pt = now;
    this.l = this.pt;
    if HYBRID {
        for cause in causes { this.l = max(this.l, cause.l); }
    }
    this.c = 0;
    for cause in causes {
        if cause.l == this.l { this.c = max(this.c, cause.c + 1); }
    }
    this.stamp = `${this.l}+${this.c}`;
    this.ahead = this.l - this.pt;
}

fn on_work() {
    this.advance([this.timestamp()]);
    if !others.is_empty() { send(any(others), "note", this.timestamp()); }
}

fn on_note(from, m) {
    this.advance([this.timestamp(), m]);
    say("{node} receives {text} when its clock reads {text}, and is at {text}.",
        me, written(m), now, this.stamp);
}

fn written(timestamp) { `${timestamp.l}+${timestamp.c}` }

// An event has at most two direct causes: the previous event at its server,
// and the sending of the message that it receives. "Happened before" is
// transitive, so it is enough to compare it with these.

// `step` has the current event and its causes; `highest` is the highest
// reading of any physical clock so far.
fn remember(nodes) {
    this.latest = this.latest ?? nodes.map(|node| #{ l: node.l, c: node.c });
    for pt in nodes.map(|| this.pt) {
        this.highest = max(this.highest ?? pt, pt);
    }
    this.step = ();
    if event.kind != "timer" && event.kind != "message" { return; }
    let node = nodes.find(|| this.id == event.server);
    let causes = [this.latest[node.id - 1]];
    if event.kind == "message" { causes.push(event.body); }
    this.step = #{ pt: node.pt, l: node.l, c: node.c, causes: causes };
    this.latest[node.id - 1] = #{ l: node.l, c: node.c };
}

// If a happened before b, then a has the lower timestamp.
fn always_later_than_its_causes(nodes) {
    let step = this.step;
    for cause in step?.causes ?? [] {
        if step.l < cause.l || (step.l == cause.l && step.c <= cause.c) {
            fail("{node} has an event at {text} with a cause at {text}.",
                event.server, written(step), written(cause));
        }
    }
}

// A timestamp lies between the server's own clock and the highest reading of
// any clock.
fn always_close_to_physical_time(nodes) {
    let step = this.step;
    if step != () && (step.l < step.pt || step.l > this.highest) {
        fail("{node} has l = {text}, which is not between {text} and {text}.",
            event.server, step.l, step.pt, this.highest);
    }
}

// The counter only breaks ties: it is 0 if l is higher than in all causes.
fn never_counting_without_a_tie(nodes) {
    let step = this.step;
    if step == () || step.c == 0 { return; }
    for cause in step.causes {
        if cause.l >= step.l { return; }
    }
    fail("{node} counts on to {text}, although l has advanced.",
        event.server, written(step));
}
