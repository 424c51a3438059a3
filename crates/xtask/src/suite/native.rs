//! The tests that need no browser.

use std::process::Command;

use anyhow::Result;

use super::counts::{self, Counts};
use super::{Suite, lints};
use crate::setup::{self, Need, Report};
use crate::{courses, python, release_tools, shell};

/// The packages that are built alone.
pub(super) const TOOLS: [&str; 2] = ["xtask", release_tools::PACKAGE];

/// Parts of the names of the tests that try thousands of runs or inputs. The default tier keeps the random fault
/// schedules of the protocols that are written in Rust.
const SEARCHES: [&str; 26] = [
    "claims::models::",
    "claims::scripts::",
    "fuzz::",
    "no_text_takes_the_page_with_it",
    "queueing::tests::a_simulated_server",
    "review_claims::",
    "reviewing::",
    "runs::availability::",
    "runs::etcd::the_model_has",
    "runs::etcd::without_one",
    "runs::travel::",
    "search::classic_bugs::",
    "search::differential::",
    "search::explanations::",
    "search::find_",
    "search::mutants::",
    "search::student_bugs::",
    "sequence_models::",
    "sequences::log_model::",
    "sequences::random::",
    "sites_arithmetic::",
    "sites_relations::",
    "teaching::exercises::",
    "teaching::fooling::",
    "teaching::incidents::",
    "theory::",
];

const TABLES: &str = "test --features netsplit-tests/long --test tables";

/// The Cargo arguments that select the workspace's default members.
pub(super) const PRODUCT: &str = "";

/// Runs the unit and integration tests of the packages that these Cargo arguments select, except for the slow searches.
pub(super) fn without_searches(suite: Suite<'_>, selection: &str) -> Result<Counts> {
    filtered(suite, selection, SEARCHES.map(|name| ["--skip", name]).as_flattened())
}

/// Runs exactly the tests that [`without_searches`] leaves out.
pub(super) fn searches(suite: Suite<'_>) -> Result<Counts> {
    filtered(suite, PRODUCT, &SEARCHES)
}

fn filtered(suite: Suite<'_>, selection: &str, filters: &[&str]) -> Result<Counts> {
    // nextest reports ignored and filtered tests as one number, so an ignored one would go unnoticed.
    counts::run(runner(suite, selection)?.args(["--", "--include-ignored"]).args(filters))
        .map(|counts| Counts { ignored: 0, ..counts })
}

/// Tests each tool alone. If tested with the product, their dependencies would get its features too and be built a
/// second time.
pub(super) fn tools(suite: Suite<'_>) -> Result<Counts> {
    let mut counts = Counts::default();
    for tool in TOOLS {
        counts += filtered(suite, &format!("--package {tool}"), &[])?;
    }
    Ok(counts)
}

/// nextest keeps all cores busy across test binaries.
fn runner(suite: Suite<'_>, selection: &str) -> Result<Command> {
    if shell::probe(&mut shell::cargo(suite.workspace, "nextest --version")?).is_some() {
        let profile = if suite.is_long { "long" } else { "default" };
        return suite.cargo(&format!("nextest run {selection} --tests --profile {profile}"));
    }
    let mut command = suite.cargo(&format!("test {selection} --tests"))?;
    // rayon's threads print into the captured output of the test that started them, so the message of a later test's
    // failed assertion would be lost. nextest gives each test its own process.
    command.env("RUST_TEST_NOCAPTURE", "1");
    Ok(command)
}

/// Builds the API documentation, where a broken link is an error, and runs its examples.
pub(super) fn documentation(suite: Suite<'_>) -> Result<Counts> {
    // Selecting the examples enables the dependencies of tests, whose features clippy has checked the libraries with.
    let words = format!("doc --workspace --lib --bins --examples --no-deps {}", lints::HIDDEN_TESTS);
    let mut doc = suite.cargo(&words)?;
    shell::run(doc.env("RUSTDOCFLAGS", "-D warnings"))?;
    counts::run(&mut suite.cargo("test --doc")?)
}

pub(super) fn tables(suite: Suite<'_>) -> Result<Counts> {
    counts::run(&mut suite.cargo(TABLES)?)
}

/// The same tests, for running beside a step that needs the other core.
pub(super) fn tables_on_one_core(suite: Suite<'_>) -> Result<Command> {
    let mut command = suite.cargo(TABLES)?;
    command.envs([("RUST_TEST_THREADS", "1"), ("RAYON_NUM_THREADS", "1")]);
    Ok(command)
}

/// Compares the fences that Netsplit finds with those of the parsers that build the course samples.
pub(super) fn dialects(suite: Suite<'_>) -> Result<Counts> {
    setup::ensure(suite.workspace, &[Need::CoursePackages, Need::Pandoc], Report::MissingOnly)?;
    let mut test = suite.cargo("test --features netsplit-tests/long --test dialects -- --show-output")?;
    test.env("NETSPLIT_PYTHON", python::program(suite.workspace, "python"));
    counts::run(test.env("NETSPLIT_COURSES", courses::folder(suite.workspace)))
}
