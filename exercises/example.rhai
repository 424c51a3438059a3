// Spread the word: at first only n1 knows the news. Make every server set
// this.knows to true, although messages may be lost.

fn start() {
    this.knows = me == 1;
    // BEGIN SOLUTION
    every(500, "tell");
    // END SOLUTION
}

// BEGIN SOLUTION
fn on_tell() { if me == 1 { send(others, "news"); } }
fn on_news(from, m) { this.knows = true; }
// END SOLUTION

// CHECKS
const SAFE_DESPITE = ["loss", "wall"];

// The servers that n1's messages have reached.
fn remember(nodes) {
    this.reached = this.reached ?? [1];
    if event.kind == "message" && event.from in this.reached && !(event.server in this.reached) {
        this.reached.push(event.server);
    }
}

// A server knows the news only if it has been told.
fn always_told(nodes) {
    for node in nodes {
        if node.knows && !(node.id in this.reached) { fail("Nobody has told {node}.", node.id); }
    }
}

// Every server knows the news.
fn finally_all_know(nodes) { nodes.all(|node| node.knows) }
