//! Calls every function that a script can use with awkward arguments. No call may panic, hang or exhaust the
//! memory, and each must give the same result on every machine: the page's browser tests include this file.

use netsplit_scenarios::code;
use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::encode::Digest;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};

/// Each function with the number of its parameters. netsplit-script checks that the list is complete.
const FUNCTIONS: &str = include_str!("../../netsplit-script/functions.txt");
/// Operators and other syntax, with `A`, `B` and `C` for the arguments.
const SYNTAX: &str =
    "a + B;a - B;a * B;a / B;a % B;a ** B;a << B;a >> B;a == B;a < B;B in a;a += B;a[B];a[B] = C;-a;`${a}`";

const RECEIVERS: [&str; 6] =
    ["[3, 1, 2]", "[[1], (), \"x\"]", "\"héllo wörld\"", "#{ a: 1 }", "blob(9, 1)", "7"];
const POSITIONS: [&str; 12] = [
    "0",
    "2",
    "-1",
    "5000000000",
    "-5000000000",
    "4294967297",
    "MAX",
    "MIN",
    "0..MAX",
    "MIN..=MAX",
    "3..1",
    "1..=4294967297",
];
const OTHERS: [&str; 9] =
    ["\"\"", "\"l\"", "'l'", "()", "true", "[]", "|x| true", "|x, y| random(-1, 1)", "|x| x.y.z"];

/// One call per server, since an error stops the server.
const SERVERS: usize = 100;
/// The argument lists tried per parameter of a function.
const TRIALS: usize = 12;
/// The digest of all results and error messages.
const RESULTS: &str = "0000000000000000";

fn calls() -> Vec<String> {
    let mut draw = Draw::keyed(1, Stream::Node(NodeId::server(0)), Purpose::Protocol(0), 0);
    let mut argument = |place: usize| {
        let values = [&RECEIVERS[..], &POSITIONS, &OTHERS];
        // Mostly the types that functions take, or nearly every call would be a type error.
        let likely = if place == 0 { [0, 0, 0, 0, 1, 2] } else { [1, 1, 1, 1, 2, 2] };
        let values = values[likely[draw.below(6) as usize]];
        values[draw.below(values.len() as u64) as usize]
    };
    let mut calls = Vec::new();
    for (name, parameters) in FUNCTIONS.lines().filter_map(|line| line.split_once(' ')) {
        let parameters: usize = parameters.parse().expect("a number");
        // These take the name of a message, a timer or a sentence, which must be a literal.
        let trials =
            if ["send", "after", "every", "say", "fail"].contains(&name) { 0 } else { TRIALS * parameters };
        for _ in 0..trials {
            let rest: String = (1..parameters).map(|place| format!(", {}", argument(place))).collect();
            calls.push(format!("let a = {}; this.r = [{name}(a{rest}), a]", argument(0)));
        }
    }
    for syntax in SYNTAX.split(';').flat_map(|syntax| [syntax; 4 * TRIALS]) {
        let call = syntax.replace('C', "c").replace('B', "b");
        calls.push(format!(
            "let a = {}; let b = {}; let c = {}; this.r = {{ {call} }}",
            argument(0),
            argument(1),
            argument(2)
        ));
    }
    calls
}

/// The outcome of each call: the state that it leaves, or its error.
fn outcomes(calls: &[String]) -> Vec<String> {
    let cases: String = (1..).zip(calls).map(|(me, call)| format!("{me} => {{ {call}; }}\n")).collect();
    let text =
        format!("const MAX = {}; const MIN = -MAX - 1; fn start() {{ switch me {{\n{cases}}} }}", i64::MAX);
    let record = RunRecord::from_json(&code::document(&text, calls.len() as u16));
    let run = open(&record.unwrap_or_else(|error| panic!("{error} in {text}"))).expect("it opens");
    let outcome = |(index, call)| format!("{call}: {:?}", run.node(NodeId::server(index)));
    (0..).zip(calls).map(outcome).collect()
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn every_function_survives_awkward_arguments_with_the_same_result_everywhere() {
    let mut all = Vec::new();
    let bytes = peak_memory(|| all = calls().chunks(SERVERS).flat_map(outcomes).collect());
    assert!(bytes < 256 << 20, "the calls take {bytes} bytes");
    let succeeded = all.iter().filter(|outcome| !outcome.contains("mistake")).count();
    assert!(succeeded > all.len() / 10, "only {succeeded} of {} calls reach their function", all.len());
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
