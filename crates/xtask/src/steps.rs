//! The steps of `cargo xtask test`: what each is called, what it needs and what it runs.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::bundle::{self, Build};
use crate::cargo_tools::TEST_RUNNER;
use crate::counts::{self, Counts};
use crate::rust::WASM_TARGET;
use crate::setup::Need;
use crate::workspace::Workspace;
use crate::{courses, debian, npm_tools, shell, size};

/// The crate with tests that run inside a browser; it has a webdriver.json beside its Cargo.toml.
const BROWSER_CRATE: &str = "netsplit-web";
/// Stands in each file with such tests. The others need not be built for a browser.
const RUNS_IN_BROWSER: &str = "wasm_bindgen_test_configure!(run_in_browser)";

/// Every package but this program. Tested together with them, its libraries would get their features too, and be built
/// a second time.
pub(crate) const PRODUCT: &str = "--workspace --exclude xtask";

/// The stories that are told in Firefox as well: one for each thing that people do most.
const IN_FIREFOX: [&str; 10] = [
    "both_runs::one_wall_drawn_by_pointer_parts_cp_and_ap_and_a_link_carries_both_with_their_verdicts",
    "cap_lab::the_same_wall_makes_the_available_design_answer_wrongly_and_healing_takes_nothing_back",
    "embed::a_host_moves_its_labs_and_is_answered_with_the_same_id",
    "gallery::a_scenario_is_found_by_keyboard_and_back_returns_to_the_one_before",
    "lesson::a_goal_met_by_a_wall_drawn_by_hand_is_proved_in_the_terminal",
    "partition::a_drawn_wall_stops_the_minority_and_its_link_replays_everything",
    "partition::the_same_partition_is_made_by_stroke_by_keyboard_and_by_clicks",
    "time::a_moment_is_the_same_after_any_wandering",
    "time_machine::cutting_the_leader_off_in_the_past_keeps_both_futures_and_a_link_to_the_pair_shows_both",
    "words::a_german_page_shows_the_same_run_with_german_words_and_marks",
];

/// One step of the suite.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Step {
    Format,
    Clippy,
    Scripts,
    Native,
    Doc,
    Page,
    Wasm,
    Size,
    EndToEnd,
    Firefox,
}

/// In an order that finds cheap mistakes first.
pub(crate) const ALL: [Step; 10] = [
    Step::Format,
    Step::Clippy,
    Step::Scripts,
    Step::Native,
    Step::Doc,
    Step::Page,
    Step::Wasm,
    Step::Size,
    Step::EndToEnd,
    Step::Firefox,
];

/// The steps with these names, in the suite's order; no name means all. What judges the page in dist/ brings
/// the step that builds it, so that no result is about yesterday's page.
pub(crate) fn select(names: &[String]) -> Result<Vec<Step>> {
    for name in names {
        ensure!(
            ALL.iter().any(|step| step.name() == name),
            "test has no step `{name}`; its steps are {}",
            ALL.map(Step::name).join(", ")
        );
    }
    let is_named = |step: Step| names.is_empty() || names.iter().any(|name| name == step.name());
    let wants_page = ALL.iter().any(|step| is_named(*step) && step.judges_page());
    Ok(ALL.into_iter().filter(|step| is_named(*step) || (*step == Step::Page && wants_page)).collect())
}

impl Step {
    /// The word after `--only`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Step::Format => "format",
            Step::Clippy => "clippy",
            Step::Scripts => "scripts",
            Step::Native => "native",
            Step::Doc => "doc",
            Step::Wasm => "wasm",
            Step::Page => "page",
            Step::EndToEnd => "e2e",
            Step::Firefox => "firefox",
            Step::Size => "size",
        }
    }

    pub(crate) fn headline(self) -> &'static str {
        match self {
            Step::Format => "Formatting",
            Step::Clippy => "Lints, natively and for wasm",
            Step::Scripts => "Lints and types of the page's scripts",
            Step::Native => "Native tests",
            Step::Doc => "Documentation examples",
            Step::Wasm => "Tests inside a browser",
            Step::Page => "Release build of the page",
            Step::EndToEnd => "End to end, on the release page",
            Step::Firefox => "The same page in Firefox",
            Step::Size => "Size budget",
        }
    }

    /// On two cores: in a fresh clone, and once everything was built.
    pub(crate) fn usual_minutes(self) -> (u32, u32) {
        match self {
            Step::Format | Step::Scripts | Step::Size => (1, 1),
            Step::Clippy => (4, 1),
            Step::Native => (24, 14),
            Step::Doc => (1, 1),
            Step::Wasm => (4, 2),
            Step::Page => (3, 2),
            Step::EndToEnd => (11, 10),
            Step::Firefox => (2, 2),
        }
    }

    pub(crate) fn needs(self) -> &'static [Need] {
        match self {
            Step::Format => &[Need::Rustfmt],
            Step::Clippy => &[Need::Clippy, Need::WasmTarget],
            Step::Scripts => &[Need::NpmPackages],
            Step::Native | Step::Doc | Step::Size => &[],
            Step::Wasm => &[Need::WasmTarget, Need::WasmBindgen, Need::Browser],
            // With all that makes it lighter, since the page that is tested and weighed is the one that is published.
            Step::Page => &[Need::WasmTarget, Need::NpmPackages, Need::Browser],
            Step::Firefox => &[Need::WasmTarget, Need::WasmBindgen, Need::Firefox, Need::Geckodriver],
            Step::EndToEnd => &[Need::Browser, Need::NpmPackages, Need::PythonPackages],
        }
    }

    fn judges_page(self) -> bool {
        matches!(self, Step::EndToEnd | Step::Firefox | Step::Size)
    }

    /// A later step that runs beside this one's tests, with the arguments that make this program do it. Both have long
    /// stretches that use one core.
    pub(crate) fn companion(self) -> Option<(Step, &'static [&'static str])> {
        match self {
            Step::Native => Some((Step::Page, &["build", "--release"])),
            Step::Wasm => Some((Step::Size, &["size"])),
            _ => None,
        }
    }

    /// Builds the tests of a step with a companion, which takes all cores, and runs none.
    pub(crate) fn build(self, workspace: &Workspace) -> Result<()> {
        match self {
            Step::Native => {
                native_tests().iter().try_for_each(|words| cargo(workspace, &format!("{words} --no-run")))
            }
            Step::Wasm => {
                shell::run(browser_test(workspace, &files_with_browser_tests(workspace)?)?.arg("--no-run"))
            }
            _ => Ok(()),
        }
    }

    /// The tests that ran, or `None` for a step that checks something else.
    pub(crate) fn run(self, workspace: &Workspace) -> Result<Option<Counts>> {
        match self {
            Step::Format => cargo(workspace, "fmt --all --check").map(|()| None),
            Step::Clippy => clippy(workspace).map(|()| None),
            Step::Scripts => npm_tools::check_scripts(workspace).map(|()| None),
            Step::Native => native(workspace).map(Some),
            Step::Doc => documentation(workspace).map(Some),
            Step::Wasm => in_browser(workspace).map(Some),
            Step::Page => bundle::build(workspace, Build::Release).map(|()| None),
            Step::EndToEnd => end_to_end(workspace).map(Some),
            Step::Firefox => in_firefox(workspace),
            Step::Size => size::print_and_check(workspace).map(|()| None),
        }
    }
}

/// The end-to-end tests and the measurements are behind features; a browser crate holds code that only its wasm build sees,
/// so it is linted twice.
fn clippy(workspace: &Workspace) -> Result<()> {
    cargo(
        workspace,
        "clippy --workspace --all-targets --features netsplit-tests/bench,netsplit-tests/e2e -- -D warnings",
    )?;
    let target = format!("--package {BROWSER_CRATE} --target {WASM_TARGET}");
    cargo(workspace, &format!("clippy {target} --all-targets -- -D warnings"))
}

fn native_tests() -> [String; 2] {
    [format!("test {PRODUCT} --lib --bins --tests"), "test --package xtask".to_owned()]
}

fn native(workspace: &Workspace) -> Result<Counts> {
    let mut counts = Counts::default();
    for words in native_tests() {
        counts += count(&mut cargo_command(workspace, &words)?)?;
    }
    Ok(counts)
}

/// Apart from the other tests, so that the summary can tell the two kinds from each other.
fn documentation(workspace: &Workspace) -> Result<Counts> {
    let mut test = cargo_command(workspace, &format!("test {PRODUCT} --doc"))?;
    let output = shell::run_and_keep_output(&mut test)?;
    Ok(counts::of_output(&output))
}

/// What `wasm-pack test` does, without wasm-pack, which takes minutes to install.
fn in_browser(workspace: &Workspace) -> Result<Counts> {
    let driver = debian::chromedriver(workspace)?;
    let mut test = browser_test(workspace, &files_with_browser_tests(workspace)?)?;
    count(test.env("CHROMEDRIVER", driver).env_remove("GECKODRIVER"))
}

fn files_with_browser_tests(workspace: &Workspace) -> Result<Vec<String>> {
    let folder = workspace.path(&format!("crates/{BROWSER_CRATE}/tests"));
    let mut names = Vec::new();
    for entry in fs::read_dir(&folder).with_context(|| format!("could not list {}", folder.display()))? {
        let path = entry?.path();
        if path.is_dir() {
            continue;
        }
        let text = fs::read_to_string(&path).with_context(|| format!("could not read {}", path.display()))?;
        if text.contains(RUNS_IN_BROWSER) {
            names.extend(path.file_stem().map(|name| name.to_string_lossy().into_owned()));
        }
    }
    Ok(names)
}

/// Runs tests inside the browser whose driver is named.
fn browser_test(workspace: &Workspace, files: &[String]) -> Result<Command> {
    let words = format!("test --package {BROWSER_CRATE} --target {WASM_TARGET}");
    let mut test = cargo_command(workspace, &words)?;
    test.args(files.iter().flat_map(|name| ["--test", name]));
    // These tests spend their time in runs, not in opening or judging them.
    test.args(["netsplit-checkers", "netsplit-scenarios"].map(unoptimised));
    test.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", TEST_RUNNER);
    // Where a line of Rust lies is of no use in a browser, and makes the module three times as large.
    test.env("CARGO_PROFILE_DEV_DEBUG", "false");
    // Seconds; the runner gives up after twenty unless told.
    test.env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    Ok(test)
}

fn end_to_end(workspace: &Workspace) -> Result<Counts> {
    courses::build(workspace)?;
    let mut test = stories(workspace)?;
    test.env("NETSPLIT_COURSES", courses::folder(workspace));
    test.env("NETSPLIT_AXE", workspace.path("node_modules/axe-core/axe.min.js"));
    test.env("CHROMEDRIVER", debian::chromedriver(workspace)?).env_remove("GECKODRIVER");
    count(&mut test)
}

/// The digests of the golden list, then the stories that people tell most.
fn in_firefox(workspace: &Workspace) -> Result<Option<Counts>> {
    let driver = shell::find(workspace, "geckodriver").filter(|_| debian::has_firefox(workspace));
    let Some(driver) = driver else {
        println!("there is no Firefox on PATH, so nothing runs in it");
        return Ok(None);
    };
    let mut digests = browser_test(workspace, &["golden".to_owned()])?;
    let mut counts = count(digests.env_remove("CHROMEDRIVER").env("GECKODRIVER", &driver))?;
    let mut told = stories(workspace)?;
    counts += count(told.args(["--", "--exact"]).args(IN_FIREFOX).env("GECKODRIVER", &driver))?;
    Ok(Some(counts))
}

/// The end-to-end tests, as part of the workspace, so that they share what the native tests have built.
fn stories(workspace: &Workspace) -> Result<Command> {
    let words = format!("test {PRODUCT} --features netsplit-tests/e2e --test e2e");
    let mut test = cargo_command(workspace, &words)?;
    // They wait for a browser, and to optimise them takes minutes.
    test.arg(unoptimised("netsplit-tests"));
    test.env("NETSPLIT_DIST", workspace.dist());
    Ok(test)
}

fn unoptimised(package: &str) -> String {
    format!("--config=profile.dev.package.{package}.opt-level=0")
}

/// Runs tests and counts them. No test at all proves nothing, and usually means a misspelt target.
fn count(command: &mut Command) -> Result<Counts> {
    let counts = counts::of_output(&shell::run_and_keep_output(command)?);
    ensure!(counts.passed > 0, "this step ran no test at all");
    Ok(counts)
}

fn cargo(workspace: &Workspace, words: &str) -> Result<()> {
    shell::run(&mut cargo_command(workspace, words)?)
}

fn cargo_command(workspace: &Workspace, words: &str) -> Result<Command> {
    let mut command = shell::command(workspace, "cargo")?;
    command.args(words.split(' '));
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::{ALL, Step, select};

    fn selected(names: &[&str]) -> Vec<Step> {
        let names: Vec<_> = names.iter().map(|name| (*name).to_owned()).collect();
        select(&names).unwrap()
    }

    #[test]
    fn no_name_selects_every_step() {
        assert_eq!(selected(&[]), ALL);
    }

    #[test]
    fn names_select_in_the_order_of_the_suite() {
        assert_eq!(selected(&["wasm", "format"]), [Step::Format, Step::Wasm]);
    }

    #[test]
    fn judging_the_page_builds_it_first() {
        assert_eq!(selected(&["size"]), [Step::Page, Step::Size]);
        assert_eq!(selected(&["native"]), [Step::Native]);
    }

    #[test]
    fn a_companion_comes_after_its_step_and_begins_after_the_page_that_it_judges() {
        let place = |step| ALL.iter().position(|other| *other == step).unwrap();
        for step in ALL {
            let Some((companion, _)) = step.companion() else { continue };
            assert!(place(step) < place(companion), "{companion:?}");
            assert!(!companion.judges_page() || place(Step::Page) < place(step), "{companion:?}");
        }
    }

    #[test]
    fn an_unknown_step_is_refused_by_name() {
        let sentence = select(&["speed".to_owned()]).unwrap_err().to_string();
        assert!(sentence.contains("`speed`") && sentence.contains("format"));
    }
}
