//! `cargo xtask compare-etcd`: runs scenario files in the simulator and on real etcd, and prints both outcomes.

mod comparison;
mod real;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use clap::Parser;
use rayon::prelude::{ParallelBridge, ParallelIterator};

use comparison::outcome::{Figure, Outcome};
use comparison::table::Table;
use comparison::{RUNS, Recording, Situation};
use real::{Plan, network};

/// The real runs of a situation whose outcome does not depend on chance.
const FEW_RUNS: u64 = 3;
const HISTORIES: &str = "target/compare-etcd";

/// Runs scenario files in the simulator and on real etcd. Exits with 1 if the two differ.
#[derive(Parser)]
#[command(bin_name = "cargo xtask compare-etcd")]
struct Arguments {
    /// Scenario files, or names of those in tests/etcd/situations [default: all of those]
    files: Vec<PathBuf>,
    /// The etcd program [default: that of Debian's etcd-server]
    #[arg(long, value_name = "PATH")]
    etcd: Option<PathBuf>,
    /// The real runs of each situation [default: 20 where an election decides, and otherwise 3]
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=100))]
    runs: Option<u64>,
    /// The clusters that run at once, if they have namespaces
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u8).range(1..=16))]
    jobs: u8,
    /// Change a parameter of the model only
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Use the recorded outcomes instead of starting etcd
    #[arg(long, conflicts_with_all = ["etcd", "runs"])]
    recorded: bool,
    /// Replace the recorded outcomes of these situations
    #[arg(long, conflicts_with = "recorded")]
    record: bool,
    /// Make one real run with this seed, and print its outcome as JSON
    #[arg(long, hide = true)]
    one: Option<u64>,
}

fn main() -> ExitCode {
    run(&Arguments::parse()).unwrap_or_else(|error| {
        eprintln!("compare-etcd: {error:#}");
        ExitCode::from(2)
    })
}

fn run(arguments: &Arguments) -> Result<ExitCode> {
    // Cargo starts a test in the folder of its package.
    env::set_current_dir(comparison::file("../.."))?;
    let situations = match &arguments.files[..] {
        [] => Situation::all(),
        files => files.iter().map(|file| situation(file)).collect(),
    };
    if let Some((seed, etcd)) = arguments.one.zip(arguments.etcd.as_ref()) {
        let (situation, plan) = (&situations[0], Plan::new(situations[0].record(seed, &[])?)?);
        let stem = format!("{HISTORIES}/{}-{seed}", situation.name());
        let observed = real::observe(&plan, etcd, Path::new(&stem))?;
        fs::write(stem + ".edn", observed.history())?;
        println!("{}", serde_json::to_string(&observed.outcome(&plan.scenario, situation.figure)?)?);
        return Ok(ExitCode::SUCCESS);
    }
    // A wrong file or name must not cost the real runs.
    for situation in &situations {
        Plan::new(situation.record(0, &arguments.set)?).with_context(|| situation.name())?;
    }
    let recording = if arguments.recorded { Recording::stored()? } else { record(&situations, arguments)? };
    let table = Table::new(&situations, &recording, &arguments.set)?;
    print!("{}", table.text);
    if arguments.record {
        let mut stored = Recording::stored()?;
        let is_whole = stored.runs.keys().all(|name| recording.runs.contains_key(name));
        ensure!(is_whole || stored.version == recording.version, "record all situations for another version");
        stored.version = recording.version;
        stored.runs.extend(recording.runs);
        fs::write(comparison::file(Recording::FILE), serde_json::to_string_pretty(&stored)? + "\n")?;
    }
    Ok(if table.differences.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn situation(file: &Path) -> Situation {
    let is_meant =
        |it: &Situation| *file == *it.name() || file.canonicalize().ok() == it.path.canonicalize().ok();
    Situation::all()
        .into_iter()
        .find(is_meant)
        .unwrap_or(Situation { path: file.to_owned(), figure: Figure::Failover })
}

fn record(situations: &[Situation], arguments: &Arguments) -> Result<Recording> {
    let etcd = arguments.etcd.clone().map_or_else(|| real::from_debian(Path::new(HISTORIES)), Ok)?;
    let banner = real::output(Command::new(&etcd).arg("--version"))?;
    let version =
        banner.lines().find_map(|line| line.strip_prefix("etcd Version: ")).context("that is not etcd")?;
    let can_isolate = network::can_isolate();
    let mut runs = Vec::new();
    for situation in situations {
        let usual = if situation.figure == Figure::Failover { RUNS } else { FEW_RUNS };
        match Plan::new(situation.record(0, &[])?)?.lacks(can_isolate) {
            Some(what) => eprintln!("{} is skipped: it needs {what}", situation.name()),
            None => runs.extend((0..arguments.runs.unwrap_or(usual)).map(|seed| (situation, seed))),
        }
    }
    let one = |(situation, seed): (&Situation, u64)| -> Result<_> {
        let mut command = if can_isolate {
            network::isolated(env::current_exe()?)
        } else {
            Command::new(env::current_exe()?)
        };
        command.arg(&situation.path).arg("--etcd").arg(&etcd).arg(format!("--one={seed}"));
        let outcome: Outcome = serde_json::from_str(&real::output(&mut command)?)?;
        eprintln!("{} {seed}: {}", situation.name(), outcome.0);
        Ok((situation.name(), outcome))
    };
    // On the loopback interface, clusters could take each other's ports.
    let pool = rayon::ThreadPoolBuilder::new()
        .num_threads(if can_isolate { arguments.jobs.into() } else { 1 })
        .build()?;
    let mut recording = Recording { version: version.to_owned(), runs: Default::default() };
    for (name, outcome) in
        pool.install(|| runs.into_iter().par_bridge().map(one).collect::<Result<Vec<_>>>())?
    {
        recording.runs.entry(name).or_default().push(outcome);
    }
    eprintln!(
        "The real clients' histories are in {}; each opens on the page.",
        env::current_dir()?.join(HISTORIES).display()
    );
    Ok(recording)
}
