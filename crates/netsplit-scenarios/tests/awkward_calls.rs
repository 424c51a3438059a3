//! Calls every function that a script can use with awkward arguments. No call may panic, hang or exhaust the
//! memory, and each must give the same result on every machine: the page's browser tests include this file.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::open::open;
use netsplit_sim::encode::Digest;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};

/// Each function with the types of its parameters. netsplit-script checks that the list is complete.
const FUNCTIONS: &str = include_str!("../../netsplit-script/functions.txt");
/// Operators, which take two numbers and then any two values.
const OPERATORS: [&str; 13] = ["+", "-", "*", "/", "%", "**", "<<", ">>", "==", "<", "in", "+=", "<<="];
/// Indexing, with the types of the value, of an index and of an item.
const INDEXED: [[&str; 3]; 8] = [
    ["list", "number", "any"],
    ["map", "string", "any"],
    ["blob", "number", "number"],
    ["string", "number", "char"],
    ["string", "slice", "string"],
    ["number", "number", "any"],
    ["number", "range", "number"],
    ["number", "range=", "number"],
];

/// Awkward values of each type.
const VALUES: [(&str, &[&str]); 11] = [
    ("number", &["0", "2", "-1", "64", "5000000000", "-5000000000", "4294967297", "MAX", "MIN"]),
    ("string", &["\"\"", "\"l\"", "\"héllo wörld\"", "\"12\""]),
    ("char", &["'l'", "'é'"]),
    ("list", &["[]", "[3, 1, 2]", "[[1], (), \"x\"]"]),
    ("map", &["#{}", "#{ l: 1, b: [2] }"]),
    ("blob", &["blob()", "blob(9, 200)"]),
    ("closure", &["|x| true", "|x, y| random(-1, 1)", "|x| x.y.z", "|| this"]),
    ("range", &["0..MAX", "MIN..MAX", "3..1", "-2..2", "4294967297..4294967299"]),
    ("range=", &["0..=MAX", "MIN..=MAX", "3..=1", "-2..=2", "1..=4294967297"]),
    // Rhai's evaluator casts these bounds to `usize` where no function can intervene, so the manual limits them.
    ("slice", &["0..MAX", "3..1", "-2..2", "0..=2147483646", "3..=1", "-2..=2"]),
    ("bool", &["true", "()"]),
];

/// One call per server, since an error stops the server.
const SERVERS: usize = 100;
/// The argument lists tried per parameter.
const TRIALS: usize = 8;
/// The digest of all results and error messages.
const RESULTS: &str = "412a037d56c4a65d";

/// Each piece of code to try, with the types of its variables `a`, `b`, ….
fn templates() -> Vec<(String, Vec<&'static str>)> {
    let mut templates = Vec::new();
    for line in FUNCTIONS.lines() {
        let (name, types) = line.split_once(' ').unwrap_or((line, ""));
        let types = Vec::from_iter(types.split_whitespace());
        // These take the name of a message, a timer or a sentence, which must be a literal.
        if !["send", "after", "every", "say"].contains(&name) {
            templates.push((format!("{name}({})", VARIABLES[..types.len()].join(", ")), types));
        }
    }
    for operator in OPERATORS {
        templates
            .extend([["number"; 2], ["any"; 2]].map(|types| (format!("a {operator} b"), types.to_vec())));
    }
    for types in INDEXED {
        templates.extend(["a[b]", "a[b] = c"].map(|code| (code.to_owned(), types.to_vec())));
    }
    templates
}

const VARIABLES: [&str; 5] = ["a", "b", "c", "d", "e"];

fn calls() -> Vec<String> {
    let mut draw = Draw::keyed(1, Stream::Node(NodeId::server(0)), Purpose::Protocol(0), 0);
    let mut define = |(name, kind): (&&str, &&str)| {
        let any = &VALUES[draw.below(VALUES.len() as u64) as usize];
        let (_, values) = VALUES.iter().find(|(known, _)| known == kind).unwrap_or(any);
        format!("let {name} = {}; ", values[draw.below(values.len() as u64) as usize])
    };
    let mut calls = BTreeSet::new();
    for (code, types) in templates() {
        for _ in 0..TRIALS * types.len() {
            let variables: String = VARIABLES.iter().zip(&types).map(&mut define).collect();
            calls.insert(format!("{variables}let result = {{ {code} }}; this.shown = `${{result}} ${{a}}`"));
        }
    }
    calls.into_iter().collect()
}

/// The outcome of each call: the state that it leaves, or its error.
fn outcomes(calls: &[String]) -> Vec<String> {
    let cases: String = (1..).zip(calls).map(|(me, call)| format!("{me} => {{ {call}; }}\n")).collect();
    let text =
        format!("const MAX = {}; const MIN = -MAX - 1; fn start() {{ switch me {{\n{cases}}} }}", i64::MAX);
    let record = RunRecord::from_json(&code::document(&text, calls.len() as u16));
    let run = open(&record.unwrap_or_else(|error| panic!("{error} in {text}"))).expect("it opens");
    let outcome = |(index, call)| format!("{call}: {:?}", run.node(NodeId::server(index)).fields);
    (0..).zip(calls).map(outcome).collect()
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn every_function_survives_awkward_arguments_with_the_same_result_everywhere() {
    let mut all = Vec::new();
    let bytes = peak_memory(|| all = calls().chunks(SERVERS).flat_map(outcomes).collect());
    assert!(bytes < 256 << 20, "the calls take {bytes} bytes");
    let succeeded = all.iter().filter(|outcome| !outcome.contains("mistake")).count();
    assert!(succeeded > all.len() / 2, "only {succeeded} of {} calls reach their function", all.len());
    let digest = Digest::of_bytes(all.concat().as_bytes()).to_string();
    // To find the call that differs, compare this output between the two machines.
    assert_eq!(digest, RESULTS, "\n{}", all.join("\n"));
}

#[cfg(not(target_arch = "wasm32"))]
fn peak_memory(work: impl FnOnce()) -> u64 {
    allocation_counter::measure(work).bytes_max
}

#[cfg(target_arch = "wasm32")]
fn peak_memory(work: impl FnOnce()) -> u64 {
    let before = std::arch::wasm32::memory_size(0);
    work();
    (std::arch::wasm32::memory_size(0) - before) as u64 * 65_536
}
