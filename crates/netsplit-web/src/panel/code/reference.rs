//! The language reference, with a running example for each topic, and the editor's completions.

use netsplit_words::{say, told, word};
use serde_json::{Value, json};
use yew::prelude::{Html, html};

use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// A group of names that are used in the same way.
struct Use {
    /// The names that the editor offers as completions.
    names: &'static [&'static str],
    example: &'static str,
    meaning: &'static str,
}

/// A topic of the reference.
struct Topic {
    title: &'static str,
    /// A complete script.
    example: &'static str,
    uses: &'static [Use],
}

const TOPICS: [Topic; 5] = [
    Topic {
        title: word!("Messages and timers"),
        example: include_str!("examples/messages.rhai"),
        uses: MESSAGES,
    },
    Topic {
        title: word!("Values and functions"),
        example: include_str!("examples/values.rhai"),
        uses: VALUES,
    },
    Topic {
        title: word!("Crashes and restarts"),
        example: include_str!("examples/restarts.rhai"),
        uses: RESTARTS,
    },
    Topic { title: word!("Clients"), example: include_str!("examples/clients.rhai"), uses: CLIENTS },
    Topic { title: word!("Properties"), example: include_str!("examples/properties.rhai"), uses: PROPERTIES },
];

const MESSAGES: &[Use] = &[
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
        names: &["any", "random", "shuffle"],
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
];

const VALUES: &[Use] = &[
    Use {
        names: &[],
        example: "7 / 2 == 3",
        meaning: word!("All numbers are integers, and division drops the remainder."),
    },
    Use {
        names: &[],
        example: "this.x == (), this.x ?? 0",
        meaning: word!("A field that was never set is (). ?? replaces () with a default."),
    },
    Use {
        names: &["keys", "to_string"],
        example: "let m = #{ a: 1 }; m.a, m[\"a\"], m.keys()",
        meaning: word!("A map. Its keys are strings: for a number n, write m[n.to_string()]."),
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
        names: &["retain"],
        example: "list.retain(|x| x != 7), list.remove(0)",
        meaning: word!("Removes by value, and by position."),
    },
    Use {
        names: &[],
        example: "let copy = this.list;",
        meaning: word!(
            "Assigning or passing a list or a map copies it. To change the state, call this.list.push(7) directly."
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
    Use {
        names: &["print"],
        example: "print(`${me} has ${this.n}`)",
        meaning: word!("Shows a value in Events."),
    },
];

const RESTARTS: &[Use] = &[
    Use {
        names: &["ON_DISK"],
        example: "const ON_DISK = [\"n\"];",
        meaning: word!("Lists what survives a crash."),
    },
    Use {
        names: &["first_boot"],
        example: "fn first_boot() { this.n = 0; }",
        meaning: word!(
            "Runs before start if the disk is empty. start also runs after a restart, so set the fields on disk here."
        ),
    },
];

const CLIENTS: &[Use] = &[
    Use {
        names: &["on_request"],
        example: "fn on_request(r) { … }",
        meaning: word!("Runs when a client request arrives; r.op, r.key and r.value describe it."),
    },
    Use {
        names: &[],
        example: "r.op == \"read\", r.op == \"write\"",
        meaning: word!(
            "The operations of a register. A cas-register also has \"cas\", with r.expected; a counter has \"read\" and \"add\"."
        ),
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
];

const PROPERTIES: &[Use] = &[
    Use {
        names: &["always_"],
        example: "fn always_one(nodes) { … }",
        meaning: word!("True as long as all is well. Checked after every event."),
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
        names: &["finally_"],
        example: "fn finally_done(nodes) { … }",
        meaning: word!("Must be true 5 seconds after the faults have ended."),
    },
    Use {
        names: &["eventually_"],
        example: "fn eventually_one(nodes) { … }",
        meaning: word!("Must keep becoming true: it may be false for at most 5 seconds."),
    },
    Use {
        names: &["fail"],
        example: "fail(\"{node} has {text}.\", n.id, n.x)",
        meaning: word!("Ends a property as violated, and says why."),
    },
    Use {
        names: &["not_checked"],
        example: "not_checked(\"Too many crashes.\")",
        meaning: word!("Ends a property without a result, and says why. It then gets no tick."),
    },
    Use {
        names: &["not_yet"],
        example: "not_yet(\"No round has ended.\")",
        meaning: word!("Says why a property has nothing to check yet. It gets its tick once it has held."),
    },
    Use {
        names: &["disks", "crashed"],
        example: "disks, crashed",
        meaning: word!("In a property: the disks of all servers, and of the crashed ones."),
    },
    Use {
        names: &["remember", "event"],
        example: "fn remember(nodes) { this.last = event; }",
        meaning: word!(
            "Runs after every event. Properties can read what it stores in this. event has kind, server, name, body and sent."
        ),
    },
];

/// Renders the reference. Running an example is an edit like any other, so Undo restores the user's script.
pub(super) fn topics(app: &AppHandle) -> Html {
    let item = |one: &Use| {
        html! { <><dt><code translate="no">{ one.example }</code></dt><dd>{ told(one.meaning) }</dd></> }
    };
    let topic = |topic: &Topic| {
        html! {
            <>
                <h4>{ told(topic.title) }</h4>
                <dl>{ for topic.uses.iter().map(item) }</dl>
                <pre translate="no">{ topic.example }</pre>
                { button(ButtonStyle::Framed, say!("Run this example"), app.sends(Msg::Code(topic.example.to_owned()))) }
            </>
        }
    };
    TOPICS.iter().map(topic).collect()
}

/// The same list in the editor's completion format.
pub(super) fn completions() -> String {
    let offer = |one: &'static Use| {
        one.names
            .iter()
            .map(|name| json!({ "label": name, "info": format!("{}\n{}", one.example, told(one.meaning)) }))
    };
    Value::from_iter(TOPICS.iter().flat_map(|topic| topic.uses).flat_map(offer)).to_string()
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::document::run_record::RunRecord;
    use netsplit_scenarios::edit::code;
    use netsplit_scenarios::open::open;

    use super::TOPICS;

    #[test]
    fn every_example_runs_without_a_warning_or_a_violation() {
        for topic in TOPICS {
            let record = RunRecord::from_json(&code::document(topic.example, 5)).expect(topic.title);
            let mut run = open(&record).expect(topic.title);
            run.seek(run.until()).expect(topic.title);
            assert_eq!(
                (code::warnings(&record.scenario), run.violations()),
                (Vec::new(), &[][..]),
                "{}",
                topic.title
            );
        }
    }
}
