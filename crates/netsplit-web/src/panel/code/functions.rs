//! The API available to scripts besides the language itself: a reference list, and the editor's completions.

use netsplit_words::{told, word};
use serde_json::{Value, json};
use yew::prelude::{Html, html};

/// A group of names that are used in the same way.
struct Use {
    /// The names that the editor offers as completions.
    names: &'static [&'static str],
    example: &'static str,
    meaning: &'static str,
}

const USES: [Use; 22] = [
    Use {
        names: &["start"],
        example: "fn start() { this.n = 0; }",
        meaning: word!("Runs when a server starts. Its state is stored in this."),
    },
    Use {
        names: &["send"],
        example: "send(2, \"hello\", #{ n: 1 })",
        meaning: word!("Sends a message to n2, or to a list of servers."),
    },
    Use {
        names: &["on_"],
        example: "fn on_hello(from, m) { … }",
        meaning: word!("Runs when that message arrives; m is its payload."),
    },
    Use {
        names: &["after", "every", "stop"],
        example: "after(100, \"retry\"), stop(\"retry\")",
        meaning: word!(
            "Starts a 100 ms timer (restarting it if it is running), or stops it. every(100, \"retry\") starts a \
             repeating timer."
        ),
    },
    Use { names: &[], example: "fn on_retry() { … }", meaning: word!("Runs when that timer fires.") },
    Use {
        names: &["me", "others", "servers"],
        example: "me, others, servers",
        meaning: word!("This server's number, a list of the others, and a list of all servers."),
    },
    Use {
        names: &["now", "majority"],
        example: "now, majority",
        meaning: word!("This server's clock in ms, and how many servers make a majority."),
    },
    Use {
        names: &["any", "random"],
        example: "any(others), random(1, 6)",
        meaning: word!("A random list element and a random number. The seed determines both."),
    },
    Use {
        names: &["this.role"],
        example: "this.role = \"leader\"",
        meaning: word!("The server's role, which gives it a shape and a colour."),
    },
    Use {
        names: &["say"],
        example: "say(\"{node} has {n}.\", me, 3)",
        meaning: word!("Reports what happened, above the stage and in Events."),
    },
    Use {
        names: &["ON_DISK"],
        example: "const ON_DISK = [\"n\"];",
        meaning: word!("Lists what survives a crash."),
    },
    Use {
        names: &["on_request"],
        example: "fn on_request(r) { … }",
        meaning: word!("Runs when a client request arrives; r.op, r.key and r.value describe it."),
    },
    Use {
        names: &["reply", "redirect", "refuse"],
        example: "reply(r, 7), redirect(r, 1)",
        meaning: word!("Answers a client, or redirects it to another server. refuse(r) rejects it."),
    },
    Use {
        names: &["MODEL"],
        example: "const MODEL = \"counter\";",
        meaning: word!(
            "The data type that clients use: a register (the default), a cas-register or a counter."
        ),
    },
    Use {
        names: &["never_"],
        example: "fn never_two(nodes) { … }",
        meaning: word!(
            "True when something is wrong. Checked after every event. nodes holds the state of each running \
             server, with its number as id."
        ),
    },
    Use {
        names: &["always_"],
        example: "fn always_one(nodes) { … }",
        meaning: word!("True as long as all is well. Checked after every event."),
    },
    Use {
        names: &["eventually_"],
        example: "fn eventually_one(nodes) { … }",
        meaning: word!("Must keep becoming true: it may be false for at most 5 seconds."),
    },
    Use {
        names: &[],
        example: "if a > 1 && b != 2 { … } else { … }",
        meaning: word!("Runs one block or the other. || is “or”, ! is “not”."),
    },
    Use {
        names: &["let"],
        example: "let n = 0; for s in others { n += s; }",
        meaning: word!("Declares a variable and loops over a list. 5 % 3 is the remainder: 2."),
    },
    Use {
        names: &["len", "push", "contains"],
        example: "list.len(), list.push(7), list[0]",
        meaning: word!(
            "Gets the length, appends an element, gets the first one. list.contains(7) checks whether 7 is in the list."
        ),
    },
    Use {
        names: &["filter", "map", "some", "all"],
        example: "nodes.filter(|n| n.id > 2).len()",
        meaning: word!(
            "Counts the elements that match. some checks whether any match, all whether every one does."
        ),
    },
    Use {
        names: &[],
        example: "fn grow() { this.n += 1; }  this.grow();",
        meaning: word!("A function of your own, and how to call it if it uses this."),
    },
];

/// Renders the reference list.
pub(super) fn list() -> Html {
    let item = |one: &Use| {
        html! { <><dt><code translate="no">{ one.example }</code></dt><dd>{ told(one.meaning) }</dd></> }
    };
    html! { <dl>{ for USES.iter().map(item) }</dl> }
}

/// The same list in the editor's completion format.
pub(super) fn completions() -> String {
    let offer = |one: &'static Use| {
        one.names
            .iter()
            .map(|name| json!({ "label": name, "info": format!("{}\n{}", one.example, told(one.meaning)) }))
    };
    Value::from_iter(USES.iter().flat_map(offer)).to_string()
}
