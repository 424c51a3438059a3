//! The tests that need a browser: those that run inside it, and the end-to-end tests that drive it.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::counts::{self, Counts};
use super::{Suite, slow_stories};
use crate::{browsers, courses, shell, stories};

/// The end-to-end tests that also run in Firefox and WebKit: one for each of the most common activities.
const MAIN_STORIES: [&str; 4] = [
    "sharing::embed::a_host_moves_its_labs_and_is_answered_with_the_same_id",
    "teaching::lesson::a_goal_met_by_a_wall_drawn_by_hand_is_proved_in_the_terminal",
    "stage::partition::a_drawn_wall_stops_the_minority_and_its_link_replays_everything",
    "stage::time::a_moment_is_the_same_after_any_wandering",
];
/// The long tier adds these. Each of their pages needs its own browser, which is slow to start.
const MORE_IF_LONG: [&str; 7] = [
    "stage::typing::after_each_of_many_edits_the_text_is_what_was_typed_and_undo_leads_back_to_the_first",
    "stage::both_runs::one_wall_drawn_by_pointer_parts_cp_and_ap_and_a_link_carries_both_with_their_verdicts",
    "stage::cap_lab::the_same_wall_makes_the_available_design_answer_wrongly_and_healing_takes_nothing_back",
    "teaching::gallery::a_scenario_is_found_by_keyboard_and_back_returns_to_the_one_before",
    "stage::partition::the_same_partition_is_made_by_stroke_by_keyboard_and_by_clicks",
    "stage::time_machine::cutting_the_leader_off_in_the_past_keeps_both_futures_and_a_link_to_the_pair_shows_both",
    "appearance::words::a_german_page_shows_the_same_run_with_german_words_and_marks",
];

pub(super) fn in_chromium(suite: Suite<'_>) -> Result<Counts> {
    counts::run(&mut chromium_command(suite)?)
}

pub(super) fn chromium_command(suite: Suite<'_>) -> Result<Command> {
    wasm_pack(suite, ["--chrome", "--chromedriver"], &browsers::chromedriver(suite.workspace)?, &[])
}

pub(super) fn end_to_end(suite: Suite<'_>) -> Result<Counts> {
    let mut stories = suite.with_seeds(stories::command(suite.workspace, &suite.workspace.dist(), &[])?);
    if !suite.is_long {
        stories.args(slow_stories::ONLY_IF_LONG.map(|name| ["--skip", name]).as_flattened());
    }
    counts::run(&mut stories)
}

/// Checks the golden digests, then runs the most important end-to-end tests.
pub(super) fn in_firefox(suite: Suite<'_>) -> Result<Option<Counts>> {
    let workspace = suite.workspace;
    let Some(driver) = shell::find(workspace, "geckodriver").filter(|_| browsers::has_firefox(workspace))
    else {
        println!("Firefox is not installed, so its tests are skipped");
        return Ok(None);
    };
    let mut counts =
        counts::run(&mut wasm_pack(suite, ["--firefox", "--geckodriver"], &driver, &["golden::"])?)?;
    let mut stories = stories::command(workspace, &workspace.dist(), &[])?;
    stories.arg("--exact").args(MAIN_STORIES).env("GECKODRIVER", &driver);
    if suite.is_long {
        stories.args(MORE_IF_LONG);
    }
    counts += counts::run(&mut stories)?;
    Ok(Some(counts))
}

/// Runs the most important end-to-end tests in Safari's engine.
pub(super) fn in_webkit(suite: Suite<'_>) -> Result<Option<Counts>> {
    let workspace = suite.workspace;
    let Some(driver) = browsers::webkit_driver(workspace) else {
        println!("WebKitGTK is not installed, so its tests are skipped");
        return Ok(None);
    };
    let mut stories = stories::command(workspace, &workspace.dist(), &[])?;
    // The windows share one display, with its focus and its clipboard.
    stories.args(["--test-threads=1", "--exact"]).args(MAIN_STORIES).args(MORE_IF_LONG);
    // WebKitGTK has no headless mode.
    let mut on_display = shell::command(workspace, "xvfb-run")?;
    on_display.args(["--auto-servernum", "--server-args=-screen 0 1920x1200x24"]);
    on_display.arg(stories.get_program()).args(stories.get_args());
    on_display.envs(stories.get_envs().filter_map(|(name, value)| Some((name, value?))));
    // After each compilation, JavaScriptCore on Linux interrupts the main thread with a signal, which can corrupt a
    // running module. Its interpreter sends none.
    on_display.envs([("JSC_useBBQJIT", "0"), ("JSC_useOMGJIT", "0")]);
    counts::run(on_display.env("WEBKITDRIVER", driver)).map(Some)
}

pub(super) fn courses(suite: Suite<'_>) -> Result<Counts> {
    let workspace = suite.workspace;
    courses::build(workspace)?;
    let mut stories = stories::command(workspace, &workspace.dist(), &["long"])?;
    counts::run(stories.arg("courses::").env("NETSPLIT_COURSES", courses::folder(workspace)))
}

/// The command that runs the page's own tests whose names contain a filter, or all of them, inside a browser.
fn wasm_pack(
    suite: Suite<'_>,
    [browser, driver_option]: [&str; 2],
    driver: &Path,
    filters: &[&str],
) -> Result<Command> {
    let mut test = suite.with_seeds(shell::command(suite.workspace, "wasm-pack")?);
    // Setup has already installed its tools, so wasm-pack need not download any.
    test.args(["test", "--headless", "--mode", "no-install", browser, driver_option]).arg(driver);
    test.args(["crates/netsplit-web", "--test", "browser"]);
    // These tests spend their time in runs, not in opening or checking them. With a sample of the scenarios, even the
    // runs take longer to optimise than to play.
    let around_runs = ["netsplit-checkers", "netsplit-explore", "netsplit-formats", "netsplit-scenarios"];
    let in_runs = ["netsplit-protocols", "netsplit-script", "netsplit-sim", "rhai"];
    for package in around_runs.iter().chain(in_runs.iter().filter(|_| !suite.is_long)) {
        test.arg(format!("--config=profile.dev.package.{package}.opt-level=0"));
    }
    // The names of functions would be over half of the module. A panic names its line without them.
    test.arg("--config=profile.dev.package.netsplit-web.strip=true");
    // The test runner uses the first driver that it finds in the environment.
    test.env_remove("CHROMEDRIVER").env_remove("GECKODRIVER");
    test.arg("--").args(filters);
    Ok(test)
}
