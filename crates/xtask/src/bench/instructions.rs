//! Instructions per event of the command line, as callgrind counts them. Unlike times, they hardly vary with the machine.

use anyhow::{Context, Result};
use serde_json::json;

use super::Rows;
use crate::shell;
use crate::workspace::Workspace;

/// The files in `tests/bench/workloads`, and how long each runs.
const WORKLOADS: [(&str, &str); 3] = [("raft", "30s"), ("quorum", "3s"), ("map", "2s")];
/// A run of this length counts the start of the program, which is subtracted.
const NO_TIME: &str = "1ms";

pub(super) fn measure(workspace: &Workspace, rows: &Rows) -> Result<()> {
    shell::find(workspace, "valgrind").context("counting instructions needs valgrind: please install it")?;
    shell::run(&mut shell::cargo(workspace, "build --release --package netsplit-cli")?)?;
    for (name, until) in WORKLOADS {
        let (all, events) = count(workspace, name, until)?;
        let (at_start, _) = count(workspace, name, NO_TIME)?;
        let (what, each) = (format!("instructions per event: {name}"), (all - at_start) / events);
        let row = json!({ "what": what, "where": "native", "unit": "instructions", "values": [each] });
        rows.add(&format!("{row}\n"))?;
    }
    Ok(())
}

/// The instructions and the steps of one run.
fn count(workspace: &Workspace, name: &str, until: &str) -> Result<(f64, f64)> {
    let mut command = shell::command(workspace, "valgrind")?;
    command
        .args(["--tool=callgrind", &format!("--callgrind-out-file=target/bench/{name}-{until}.callgrind")]);
    command.arg(workspace.cargo_target().join("release/netsplit"));
    command.args(["run", &format!("tests/bench/workloads/{name}.json"), "--until", until]);
    let output = shell::run_and_keep_both_outputs(&mut command)?;
    let number =
        |label| number_after(&output, label).with_context(|| format!("the run of {name} has no `{label}`"));
    Ok((number("Collected : ")?, number(", step ")?))
}

fn number_after(text: &str, label: &str) -> Option<f64> {
    text.split_once(label)?.1.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}
