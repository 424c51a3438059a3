//! `ask`, both sweeps, *Answers* and the bands agree on the same runs.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::answers::{Answers, P99};
use netsplit_view::timeline::{Window, timeline};
use serde_json::Value;

use crate::shell::{file_with, netsplit};

/// A pause that a crash ends, lossy links, a slow disk, and a lost majority.
const DOCUMENT: &str = r#"{"nodes": 3, "until": "16s", "clients": [{}],
    "load": [{"client": "c1", "rate": 30, "start": "1s"}],
    "script": [
        {"at": 0, "do": {"set": {"capacity": {"workers": 1, "queue": 100, "time": {"constant": "200us"}}}}},
        {"at": "2s", "do": {"pause": "n2"}}, {"at": "3s", "do": {"crash": "n2"}}, {"at": "4s", "do": {"restart": "n2"}},
        {"at": "5s", "do": {"links": {"loss": 300000}}}, {"at": "6s", "do": {"links": {}}},
        {"at": "7s", "do": {"disk": {"node": "n1", "delay": {"constant": "40ms"}}}},
        {"at": "8s", "do": {"disk": {"node": "n1", "delay": null}}},
        {"at": "9s", "do": {"crash": "n1"}}, {"at": "9s", "do": {"crash": "n3"}},
        {"at": "11s", "do": {"restart": "n1"}}, {"at": "11s", "do": {"restart": "n3"}}]}"#;

fn run(seed: u64) -> Box<dyn Run> {
    let mut record = RunRecord::from_json(DOCUMENT).expect("it is valid");
    record.set_seed(seed);
    let mut run = open(&record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    run
}

/// The output of a command for seeds 0 and 1.
fn output(command: &str, options: &[&str]) -> String {
    let document = file_with("agreeing.json", DOCUMENT);
    let called = netsplit(&[&[command, &document, "--seeds", "0..2", "--until", "16s"], options].concat());
    assert_eq!(called.code, 0, "{called:?}");
    called.out
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("it is JSON")
}

#[test]
fn ask_both_sweeps_answers_and_the_bands_agree() {
    let (measures, file) = ("p99,outage,utilisation", file_with("agreeing.jsonl", ""));
    let asked = json(&output("ask", &["--of", "all", "--json"]));
    let varied = json(&output("sweep", &["--vary", "nodes=3", "--measure", measures, "--json"]));
    let outliers = output("sweep", &["--measure", measures, "--steps", "1000", "--out", &file]);
    let rows = Vec::from_iter(std::fs::read_to_string(&file).expect("it was written").lines().map(json));
    let of_seeds = |column: &str| [0, 1].map(|seed| rows[seed][column].as_f64().expect(column));

    for (name, column) in [("outage", "outage_s"), ("utilisation", "utilisation_share")] {
        let [one, other] = of_seeds(column);
        assert_ne!(one, other, "otherwise every median of {name} is the same");
        assert_eq!([asked[name].as_f64(), varied[column].as_f64()], [Some(one.min(other)); 2], "{name}");
    }

    let runs = [0, 1].map(run);
    let whole = "all.whole".parse().expect("a question");
    let [first, second] = runs.each_ref().map(|run| Answers::of(&**run).figures(&whole));
    let mut pooled = first.clone();
    pooled.merge(&second);
    let [first, second, pooled] =
        [first, second, pooled].map(|it| it.summary().percentile(P99).expect("answers").0 as f64 / 1e9);
    assert_eq!(of_seeds("p99_s"), [first, second]);
    assert_eq!([asked["p99"].as_f64(), varied["p99_s"].as_f64()], [Some(pooled); 2]);
    assert!(outliers.contains(&format!("p99 latency is {:.3} ms", first.max(second) * 1e3)), "{outliers}");

    let second = |seconds: u64| SimTime::from_millis(seconds * 1_000);
    let faults =
        [(2, 3), (3, 4), (5, 6), (7, 8), (9, 11), (9, 11)].map(|(from, to)| (second(from), Some(second(to))));
    let bands = timeline(&*runs[0], Window::whole(&*runs[0]), 10.0).bands;
    assert_eq!(Vec::from_iter(bands.iter().map(|band| (band.from, band.to))), faults);
    assert_eq!(
        Vec::from_iter(Answers::of(&*runs[0]).faults().iter().map(|fault| (fault.from, fault.to))),
        faults
    );
}

#[test]
fn a_fault_ends_when_all_of_its_values_are_set_back() {
    for (fault, later, ends) in [
        (r#""links": {"loss": 9}"#, r#""links": {"loss": 0}"#, true),
        (r#""links": {"loss": 9, "bandwidth": 99999}"#, r#""links": {"loss": 0}"#, false),
        (
            r#""disk": {"node": "n1", "delay": {"constant": "9ms"}}"#,
            r#""disk": {"node": "n1", "delay": {"constant": "2ms"}}"#,
            true,
        ),
    ] {
        let document =
            format!(r#"{{"script": [{{"at": 1, "do": {{{fault}}}}}, {{"at": 2, "do": {{{later}}}}}]}}"#);
        let run = open(&RunRecord::from_json(&document).expect("it is valid")).expect("it opens");
        let bands = timeline(&*run, Window::whole(&*run), 10.0).bands;
        assert_eq!(Vec::from_iter(bands.iter().map(|band| band.to)), [ends.then_some(SimTime(2))], "{fault}");
    }
}
