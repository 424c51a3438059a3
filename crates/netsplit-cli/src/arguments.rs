//! Command-line arguments, parsed and validated before anything runs.

mod ask;
mod check;
mod check_solution;
mod export;
mod fault;
mod find;
mod judge;
mod pbs;
mod picture;
mod queues;
mod review;
mod seeds;
mod set;
mod sites;
mod sweep;
mod system;

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use clap_complete::Shell;
use netsplit_sim::time::SimTime;

use crate::duration;
pub use ask::AskArguments;
pub(crate) use check::ALL;
pub use check::CheckArguments;
pub use check_solution::{LessonArguments, SolutionArguments, TotalsFormat};
pub use export::{ExportArguments, Format};
pub(crate) use fault::PHASE;
pub use find::FindArguments;
pub use pbs::PbsArguments;
pub(crate) use picture::Kind;
pub use picture::PictureArguments;
pub use queues::QueuesArguments;
pub use review::{Demand, ReviewArguments};
pub use seeds::SeedArguments;
pub use set::SetArguments;
pub use sites::SitesArguments;
pub use sweep::{SweepArguments, SweepCommand};
pub use system::SystemArguments;

/// Simulates distributed systems deterministically: the same runs as the web page, in a terminal.
#[derive(Debug, Parser)]
#[command(name = "netsplit", version, after_long_help = HELP)]
pub struct Arguments {
    /// The command to run.
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands of `netsplit`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Run a link, a file or a gallery scenario, and report the result
    #[command(after_long_help = RUN_HELP)]
    Run(RunArguments),
    /// Replay a recorded trace and show the first difference
    #[command(after_long_help = REPLAY_HELP)]
    Replay {
        /// A trace written by `netsplit run --trace`
        trace: PathBuf,
    },
    /// Check the consistency of a client history from Jepsen, another tool or a run
    #[command(after_long_help = check::HELP)]
    Check(CheckArguments),
    /// Play the sequences in the netsplit fences of Markdown files, and report those that fail
    #[command(after_long_help = FIGURES_HELP)]
    CheckFigures {
        /// Markdown files (- for standard input), or sequences that end in .netsplit
        #[arg(value_name = "FILE", required = true)]
        files: Vec<PathBuf>,
    },
    /// Check a lesson of your own: its steps, predictions and goals
    #[command(after_long_help = check_solution::LESSON_HELP)]
    CheckLesson(LessonArguments),
    /// Check whether links meet lesson goals, or grade solutions to an exercise
    #[command(after_long_help = check_solution::HELP)]
    CheckSolution(SolutionArguments),
    /// Export a run or a history for another tool
    #[command(after_long_help = export::HELP)]
    Export(ExportArguments),
    /// Draw a moment of a run, or a whole sequence, as a standalone SVG
    #[command(after_long_help = picture::HELP)]
    Picture(PictureArguments),
    /// Run a scenario with many seeds, or over the values of a variable, on all cores
    #[command(after_long_help = sweep::HELP)]
    Sweep(Box<SweepArguments>),
    /// Search for a run that breaks a protocol, and shrink it to the faults that matter
    #[command(after_long_help = find::HELP)]
    Find(FindArguments),
    /// Report what happens to reads and writes before, during and after a fault, by region or client
    #[command(after_long_help = ask::HELP)]
    Ask(Box<AskArguments>),
    /// Find what takes a service map down, and how many instances it needs
    #[command(after_long_help = review::HELP)]
    Review(ReviewArguments),
    /// Find whether etcd or Cassandra survives the loss of a data centre
    #[command(after_long_help = sites::HELP)]
    Sites(SitesArguments),
    /// Measure queueing at a server and compare it with the formulas
    #[command(after_long_help = queues::HELP)]
    Queues(QueuesArguments),
    /// Print who is served at each pair of Cassandra's consistency levels, and whether a read can be stale
    #[command(after_long_help = LEVELS_HELP)]
    Levels,
    /// Measure how soon a read sees a write with partial quorums
    #[command(after_long_help = pbs::HELP)]
    Pbs(PbsArguments),
    /// Create your own protocol: a commented script to run and edit
    #[command(after_long_help = NEW_HELP)]
    New {
        /// The file name; .rhai is appended
        name: String,
    },
    /// List the gallery scenarios
    Gallery,
    /// Print shell completions
    #[command(after_long_help = COMPLETIONS_HELP)]
    Completions {
        /// The shell to print completions for
        shell: Shell,
    },
    /// Print the manual page of the program or of one command
    #[command(after_long_help = MAN_HELP)]
    Man {
        /// The command to print the manual page for
        command: Option<String>,
    },
}

/// Arguments of `netsplit run`.
#[derive(Args, Debug)]
pub struct RunArguments {
    /// A link or its part after the #, a scenario file or Mermaid flowchart (- for standard input), or a name such as raft/minority-leader
    pub what: String,
    /// Override the scenario's seed; the run then continues to its end, ignoring the link's position
    #[arg(long, value_name = "NUMBER")]
    pub seed: Option<u64>,
    /// Run up to this virtual time, such as 1.5s, 300ms or 2m; a time after the scenario's end extends the run
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
    /// Override the scenario's number of servers
    #[arg(long, value_name = "NUMBER")]
    pub nodes: Option<u16>,
    /// Run again whenever the file is saved, until you press Ctrl+C
    #[arg(long)]
    pub watch: bool,
    /// Print only the digest
    #[arg(long)]
    pub digest: bool,
    /// Print the summary as one line of JSON
    #[arg(long, conflicts_with = "digest")]
    pub json: bool,
    /// Write the trace as JSON lines, one event per line
    #[arg(long, value_name = "FILE")]
    pub trace: Option<PathBuf>,
    /// Write a log with vector clocks, for ShiViz
    #[arg(long, value_name = "FILE")]
    pub shiviz: Option<PathBuf>,
    /// Write a sequence diagram, for Mermaid
    #[arg(long, value_name = "FILE")]
    pub mermaid: Option<PathBuf>,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE", conflicts_with = "watch")]
    pub out: Option<PathBuf>,
}

const HELP: &str = "\
Examples:
  netsplit gallery
  netsplit run raft/minority-leader
  netsplit run 'https://example.org/netsplit/#scenario=raft/minority-leader@1&seed=7&step=120' --digest
  netsplit run my-scenario.json --seed 8 --trace trace.jsonl
  netsplit new my-protocol
  netsplit find my-protocol.rhai --time 30s
  netsplit replay trace.jsonl
  netsplit check history.edn --model cas-register
  netsplit picture raft/minority-leader --out stage.svg

Exit codes:
  0  success
  1  a protocol property was violated, expected or not; or a history is inconsistent, and that
     was not expected; or `find` found a run; or a requirement of `ask` is not met
  2  bad usage: an invalid option, link, file, history or name
  3  the run did not finish (a livelock, too many events), a search was inconclusive, or an
     expectation was not met
  4  a replay differs from its trace, or from what the author of the link saw";

const RUN_HELP: &str = "\
A link runs up to the moment it points to, and the digest is the one that the page shows there.
Anything else runs to the end, and the scenario's expectations are checked.

The summary says whether the run is right, whether it serves its clients, and what was not checked.
An inconsistent history or a lost write fails the command, unless the scenario expects it. To fail
on an unserved client, add an expectation, use `netsplit ask --require`, or read --json.

Examples:
  netsplit run raft/figure-8-overwritten
  netsplit run '#scenario=raft/minority-leader&step=120' --digest
  netsplit run raft/minority-leader --seed 3 --until 2.5s --mermaid diagram.mmd
  netsplit run my-protocol.rhai --nodes 5 --watch
  netsplit run register/cp-minority --json
  netsplit run raft/playground --set preset=etcd-3.6 --until 10s
  netsplit run shop.mmd --until 30s
  curl -s https://example.org/scenario.json | netsplit run - --shiviz log.txt

Exit codes: 0 success, 1 property violated, history inconsistent or write lost, 2 bad usage, 3 run did
not finish, history not fully checked or expectation not met, 4 run differs from what the author of
the link saw.";

const FIGURES_HELP: &str = "\
Each failure is printed as file:line. A violated property fails unless a line expects it, as in
`expect election-safety is violated`. A stale or inconsistent read fails unless a line expects its
result, as in `expect the read returns A`.

Example:
  netsplit check-figures notes.md

Exit codes: 0 all figures hold, 1 unexpected violation, 2 mistake in a sequence, unreadable file, or a
figure that cannot be checked, 3 a line does not hold, or there is no figure.
Of several failures, the lowest code counts.";

const NEW_HELP: &str = "\
Examples:
  netsplit new my-protocol && netsplit run my-protocol.rhai --nodes 5 --watch
  netsplit sweep my-protocol.rhai --seeds 1..100
  netsplit find my-protocol.rhai";

const REPLAY_HELP: &str = "\
Every event is compared, then the digest. Event descriptions are not part of a run: changed wording is
reported, but does not count as a difference.

Example:
  netsplit run raft/minority-leader --trace trace.jsonl && netsplit replay trace.jsonl

Exit codes: 0 same run, 2 not a trace, 3 the run did not finish, 4 the replay differs.";

const COMPLETIONS_HELP: &str = "\
Examples:
  netsplit completions bash > ~/.local/share/bash-completion/completions/netsplit
  netsplit completions zsh > ~/.zfunc/_netsplit
  netsplit completions fish > ~/.config/fish/completions/netsplit.fish";

const MAN_HELP: &str = "\
Examples:
  netsplit man | man -l -
  netsplit man run > ~/.local/share/man/man1/netsplit-run.1";

const LEVELS_HELP: &str = "\
For two and three regions with three replicas each. Every cell is derived from the levels' arithmetic, and compared
with runs that divide the replicas in every possible way.

Examples:
  netsplit levels

Exit codes: 0 success, 2 bad usage, 3 the runs contradict the arithmetic.";
