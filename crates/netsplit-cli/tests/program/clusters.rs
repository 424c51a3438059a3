//! Runs the Slurm job script from CLUSTERS.md in a shell, as an array task would.

use std::process::Command;

const GUIDE: &str = include_str!("../../CLUSTERS.md");
/// A stub for the program that prints its arguments.
const PROGRAM: &str = "netsplit() { echo \"$*\"; }\n";

/// The job script of the guide.
fn script() -> &'static str {
    let blocks = GUIDE.split("```sh\n").skip(1).filter_map(|block| block.split("```").next());
    blocks.into_iter().find(|block| block.contains("#SBATCH")).expect("the guide has a job script")
}

/// The arguments that array task `task` passes when `submitted` tasks were submitted.
fn called(task: &str, submitted: &str) -> String {
    let mut shell = Command::new("sh");
    shell.args(["-euc", &[PROGRAM, script()].concat()]);
    shell.env("SLURM_ARRAY_TASK_ID", task).env("SLURM_ARRAY_TASK_COUNT", submitted);
    let output = shell.env("SLURM_CPUS_PER_TASK", "8").output().expect("there is a shell");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).expect("it prints UTF-8")
}

#[test]
fn a_task_that_is_run_again_alone_does_the_same_shard() {
    let among_all = called("17", "64");
    assert!(among_all.contains("--shard 17/64 --out part-17.csv"), "{among_all}");
    assert_eq!(called("17", "1"), among_all);
}

#[test]
fn there_are_as_many_shards_as_tasks() {
    let last = script().split_once("--array=0-").and_then(|(_, rest)| rest.lines().next());
    let last: u32 = last.and_then(|last| last.parse().ok()).expect("the tasks are numbered from 0");
    assert!(called("0", "1").contains(&format!("--shard 0/{} ", last + 1)));
}
