//! `cargo xtask test`: runs setup, then each step until the first failure, then prints a summary.
//! CONTRIBUTING.md describes the tiers.

mod browser;
mod counts;
mod lints;
mod native;
pub(crate) mod quick;
mod slow_stories;
pub(crate) mod steps;
mod trunk_commands;

use std::env;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use crate::background::Background;
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{shell, stories};
use counts::Counts;
use steps::Step;

/// The setting that scales all seed loops (see the crate `netsplit-seeds`), and its value for the full counts.
const FULL_SEEDS: (&str, &str) = ("NETSPLIT_SEEDS", "1000");

/// The context passed to every step.
#[derive(Clone, Copy)]
struct Suite<'a> {
    workspace: &'a Workspace,
    is_long: bool,
}

impl Suite<'_> {
    /// Sets this tier's seed counts on a test command, unless the user has overridden them.
    fn with_seeds(self, mut command: Command) -> Command {
        let (variable, full) = FULL_SEEDS;
        if self.is_long && env::var_os(variable).is_none() {
            command.env(variable, full);
        }
        command
    }

    fn cargo(self, words: &str) -> Result<Command> {
        Ok(self.with_seeds(shell::cargo(self.workspace, words)?))
    }
}

/// The result of one step.
struct Outcome {
    step: Step,
    counts: Option<Counts>,
    time: Duration,
    /// Whether its time overlaps that of the steps before it.
    ran_in_background: bool,
}

pub(crate) fn run(workspace: &Workspace, steps: &[Step], is_long: bool) -> Result<()> {
    let start = Instant::now();
    headline("Set-up");
    setup::ensure(workspace, &needs(steps), Report::MissingOnly)?;
    let set_up = start.elapsed();
    let suite = Suite { workspace, is_long };
    let mut started: Vec<(Step, Background)> = Vec::new();
    let mut outcomes = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let is_due = |later: &Step| steps.contains(later) && started.iter().all(|(it, _)| it != later);
        if let Some(later) = step.runs_beside(is_long).filter(is_due) {
            started.push((later, start_early(suite, later)?));
        }
        headline(&format!("{} of {}: {} (`{}`)", index + 1, steps.len(), step.headline(), step.name()));
        // The last minutes of the page's build leave a core idle.
        if *step == Step::Page && steps.contains(&Step::EndToEnd) {
            stories::compile(workspace)?;
        }
        let outcome = match started.iter().position(|(later, _)| later == step) {
            Some(place) => finish_early(*step, started.remove(place).1),
            None => timed(*step, suite),
        };
        let outcome = outcome.with_context(|| how_to_rerun(suite, &steps[index..]))?;
        println!("passed in {}", readable(outcome.time));
        outcomes.push(outcome);
    }
    headline("Summary");
    println!("{}", summary(set_up, &outcomes, start.elapsed()));
    Ok(())
}

/// Starts the tests inside a browser, the tables, or else another instance of this program to build the page.
fn start_early(suite: Suite<'_>, step: Step) -> Result<Background> {
    let log = suite.workspace.cargo_target().join(format!("{}.log", step.name()));
    let mut command = match step {
        Step::Wasm => browser::chromium_command(suite)?,
        Step::Tables => native::tables_on_one_core(suite)?,
        _ => {
            let program = env::current_exe().context("could not find this program's executable")?;
            let mut command = shell::command(suite.workspace, &program.to_string_lossy())?;
            command.args(["build", "--release"]);
            command
        }
    };
    Background::start(&mut command, log)
}

/// Waits for a step that [`start_early`] has started.
fn finish_early(step: Step, program: Background) -> Result<Outcome> {
    let finished = program.finish()?;
    let counts = (step != Step::Page).then(|| counts::of_run(&finished.output)).transpose()?;
    Ok(Outcome { step, counts, time: finished.time, ran_in_background: true })
}

fn timed(step: Step, suite: Suite<'_>) -> Result<Outcome> {
    let start = Instant::now();
    let counts = step.run(suite)?;
    Ok(Outcome { step, counts, time: start.elapsed(), ran_in_background: false })
}

/// What to do after the first of these steps has failed.
fn how_to_rerun(suite: Suite<'_>, left: &[Step]) -> String {
    let names = Vec::from_iter(left.iter().map(|step| step.name()));
    let command = if suite.is_long { "cargo xtask test --long" } else { "cargo xtask test" };
    let (failed, rest) = (names[0], names.join(","));
    format!(
        "the step `{failed}` failed; `{command} --only {failed}` repeats it, and `--only {rest}` resumes this run"
    )
}

fn needs(steps: &[Step]) -> Vec<Need> {
    let wanted = |need: &Need| steps.iter().any(|step| step.needs().contains(need));
    setup::EVERYTHING.into_iter().filter(wanted).collect()
}

fn headline(text: &str) {
    println!("\n==== {text}");
}

fn summary(set_up: Duration, outcomes: &[Outcome], time: Duration) -> String {
    let mut rows = vec![columns("step", "passed", "ignored", "time"), row("Set-up", None, set_up)];
    let mut total = Counts::default();
    for outcome in outcomes {
        total += outcome.counts.unwrap_or_default();
        let remark = if outcome.ran_in_background { ", beside earlier steps" } else { "" };
        rows.push(row(outcome.step.headline(), outcome.counts, outcome.time) + remark);
    }
    rows.push(row("together", Some(total), time));
    rows.join("\n")
}

fn row(name: &str, counts: Option<Counts>, time: Duration) -> String {
    let passed = counts.map_or_else(|| "ok".to_owned(), |counts| counts.passed.to_string());
    let ignored = counts.map_or_else(String::new, |counts| counts.ignored.to_string());
    columns(name, &passed, &ignored, &readable(time))
}

fn columns(name: &str, passed: &str, ignored: &str, time: &str) -> String {
    format!("{name:<40} {passed:>7} {ignored:>8} {time:>12}")
}

fn readable(time: Duration) -> String {
    let seconds = time.as_secs();
    match seconds / 60 {
        0 => format!("{:.1} s", time.as_secs_f64()),
        minutes => format!("{minutes} min {:02} s", seconds % 60),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::{Counts, Outcome, Step, needs, readable, summary};
    use crate::setup::Need;

    #[test]
    fn summary_adds_the_tests_of_all_steps() {
        let time = Duration::from_secs(2);
        let counts = |passed, ignored| Some(Counts { passed, ignored });
        let outcomes = [
            Outcome { step: Step::Format, counts: None, time, ran_in_background: false },
            Outcome { step: Step::Native, counts: counts(40, 1), time, ran_in_background: false },
            Outcome { step: Step::Wasm, counts: counts(5, 0), time, ran_in_background: true },
        ];
        let text = summary(time, &outcomes, Duration::from_secs(61));
        let last: Vec<_> = text.lines().last().unwrap().split_whitespace().collect();
        assert_eq!(last, ["together", "45", "1", "1", "min", "01", "s"]);
        assert!(text.lines().any(|line| line.starts_with("Formatting") && line.contains("ok")));
        let overlapping =
            Vec::from_iter(text.lines().filter(|line| line.ends_with("2.0 s, beside earlier steps")));
        assert!(matches!(overlapping[..], [line] if line.starts_with("Tests inside a browser")), "{text}");
    }

    #[test]
    fn a_step_without_a_browser_asks_for_none() {
        assert_eq!(needs(&[Step::Format]), [Need::Rustfmt]);
        assert!(needs(&[Step::Format, Step::Wasm]).contains(&Need::Browser));
    }

    #[test]
    fn time_reads_in_seconds_below_a_minute() {
        assert_eq!(readable(Duration::from_millis(1_250)), "1.2 s");
        assert_eq!(readable(Duration::from_secs(125)), "2 min 05 s");
    }
}
