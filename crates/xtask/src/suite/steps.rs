//! The steps of `cargo xtask test`: the name, prerequisites and action of each.

use anyhow::{Context, Result, ensure};

use super::counts::Counts;
use super::{Suite, browser, lints, native, trunk_commands};
use crate::bundle::{self, Build};
use crate::setup::Need;
use crate::{etcd, npm_tools, size};

/// One step of the suite.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Step {
    Format,
    Scripts,
    Clippy,
    Native,
    Searches,
    Tools,
    Doc,
    Wasm,
    Page,
    Size,
    EndToEnd,
    Firefox,
    WebKit,
    Tables,
    Etcd,
    Courses,
    Dialects,
    Trunk,
}

/// How much is tested. Each tier includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tier {
    /// For a newcomer, and for every commit. It builds no page.
    Default,
    /// What must pass before a change lands.
    All,
    /// Full seed counts, other browsers, and checks that need further tools.
    Long,
}

/// The steps in their order, each with the first tier that has it.
const STEPS: [(Step, Tier); 18] = [
    (Step::Native, Tier::Default),
    (Step::Wasm, Tier::Default),
    (Step::Format, Tier::All),
    (Step::Scripts, Tier::All),
    (Step::Clippy, Tier::All),
    (Step::Doc, Tier::All),
    (Step::Searches, Tier::All),
    (Step::Tools, Tier::All),
    (Step::Page, Tier::All),
    (Step::Size, Tier::All),
    (Step::EndToEnd, Tier::All),
    (Step::Firefox, Tier::Long),
    (Step::WebKit, Tier::Long),
    (Step::Tables, Tier::Long),
    (Step::Etcd, Tier::Long),
    (Step::Courses, Tier::Long),
    (Step::Dialects, Tier::Long),
    (Step::Trunk, Tier::Long),
];

/// The name for all steps that `--all` adds to the default tier.
const REST: &str = "rest";

/// Returns the names of a tier's steps from this one on.
pub(crate) fn names_from(first: &str, tier: Tier) -> Result<Vec<String>> {
    let all = Vec::from_iter(select(&[], tier)?.into_iter().map(|step| step.name().to_owned()));
    let start = all.iter().position(|name| name == first).with_context(|| {
        format!(
            "this tier has no step `{first}`; its steps are {}, and --all and --long add more",
            all.join(", ")
        )
    })?;
    Ok(all[start..].to_vec())
}

/// Returns the named steps in suite order, or the whole tier if there are no names. A step that checks the
/// page in dist/ pulls in the step that builds it, so that a stale page is never tested.
pub(crate) fn select(names: &[String], tier: Tier) -> Result<Vec<Step>> {
    let known = STEPS.map(|(step, _)| step.name());
    for name in names {
        ensure!(
            name == REST || known.contains(&name.as_str()),
            "test has no step `{name}`; its steps are {}, and `{REST}` names those that --all adds",
            known.join(", ")
        );
    }
    let is_wanted = |step: Step, first: Tier| match names {
        [] => first <= tier,
        _ => names.iter().any(|name| name == step.name() || (name == REST && first == Tier::All)),
    };
    let wants_page = STEPS.into_iter().any(|(step, first)| is_wanted(step, first) && step.checks_page());
    let wanted = STEPS
        .into_iter()
        .filter(|&(step, first)| is_wanted(step, first) || (step == Step::Page && wants_page));
    Ok(wanted.map(|(step, _)| step).collect())
}

impl Step {
    /// The name used with `--only`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Step::Format => "format",
            Step::Scripts => "scripts",
            Step::Clippy => "clippy",
            Step::Native => "native",
            Step::Searches => "searches",
            Step::Tools => "tools",
            Step::Doc => "doc",
            Step::Wasm => "wasm",
            Step::Page => "page",
            Step::Size => "size",
            Step::EndToEnd => "e2e",
            Step::Firefox => "firefox",
            Step::WebKit => "webkit",
            Step::Tables => "tables",
            Step::Etcd => "etcd",
            Step::Courses => "courses",
            Step::Dialects => "dialects",
            Step::Trunk => "trunk",
        }
    }

    pub(super) fn headline(self) -> &'static str {
        match self {
            Step::Format => "Formatting",
            Step::Scripts => "Lints, type checks and tests of scripts",
            Step::Clippy => "Lints, native and wasm",
            Step::Native => "Native tests",
            Step::Searches => "Slow native searches",
            Step::Tools => "Tests of the build tools",
            Step::Doc => "API documentation and its examples",
            Step::Wasm => "Tests inside a browser",
            Step::Page => "Release build of the page",
            Step::Size => "Size budget",
            Step::EndToEnd => "End to end, on the release page",
            Step::Firefox => "The same page in Firefox",
            Step::WebKit => "The same page in WebKit",
            Step::Tables => "Statistical tables from papers",
            Step::Etcd => "The model beside real etcd",
            Step::Courses => "Sample course material",
            Step::Dialects => "Fences beside Pandoc, MyST and MDX",
            Step::Trunk => "The page as Trunk builds it",
        }
    }

    pub(super) fn needs(self) -> &'static [Need] {
        match self {
            Step::Format => &[Need::Rustfmt],
            Step::Scripts => &[Need::NpmPackages],
            Step::Clippy => &[Need::Clippy, Need::WasmTarget],
            Step::Native
            | Step::Searches
            | Step::Tools
            | Step::Doc
            | Step::Size
            | Step::Tables
            | Step::Etcd => &[],
            Step::Wasm => &[Need::WasmTarget, Need::WasmBindgen, Need::WasmPack, Need::Browser],
            // Include the optimisation tools, since the page that is tested and measured is the one that gets
            // published.
            Step::Page => &[Need::WasmTarget, Need::NpmPackages, Need::MdBook],
            Step::EndToEnd => &[Need::NpmPackages, Need::Browser],
            Step::Firefox => &[Need::WasmBindgen, Need::WasmPack, Need::Firefox, Need::Geckodriver],
            Step::WebKit => &[Need::Browser, Need::WebKit],
            Step::Courses | Step::Dialects => &[Need::PythonPackages],
            Step::Trunk => {
                &[Need::WasmTarget, Need::WasmBindgen, Need::Trunk, Need::NpmPackages, Need::Browser]
            }
        }
    }

    fn checks_page(self) -> bool {
        matches!(self, Step::Size | Step::EndToEnd | Step::Firefox | Step::WebKit | Step::Courses)
    }

    /// The later step that starts in the background with this one, because on its own it would leave a core idle.
    pub(super) fn runs_beside(self, is_long: bool) -> Option<Step> {
        match self {
            // A browser runs its tests on one core. With all seeds, they need that core to end within their timeout.
            Step::Native if !is_long => Some(Step::Wasm),
            Step::Wasm if is_long => Some(Step::Tables),
            // Linking the page takes minutes on one core. The script check rewrites one of the page's files.
            Step::Clippy | Step::Doc | Step::Searches | Step::Tools => Some(Step::Page),
            _ => None,
        }
    }

    /// Runs the step and returns its test counts, or `None` for a step that checks something else.
    pub(super) fn run(self, suite: Suite<'_>) -> Result<Option<Counts>> {
        let workspace = suite.workspace;
        match self {
            Step::Format => lints::format(workspace).map(|()| None),
            Step::Scripts => npm_tools::check_scripts(workspace).map(|()| None),
            Step::Clippy => lints::clippy(workspace, suite.is_long).map(|()| None),
            Step::Native => native::without_searches(suite, native::PRODUCT).map(Some),
            Step::Searches => native::searches(suite).map(Some),
            Step::Tools => native::tools(suite).map(Some),
            Step::Doc => native::documentation(suite).map(Some),
            Step::Wasm => browser::in_chromium(suite).map(Some),
            Step::Page => bundle::build(workspace, Build::Release).map(|()| None),
            Step::Size => size::check_budgets(workspace).map(|()| None),
            Step::EndToEnd => browser::end_to_end(suite).map(Some),
            Step::Firefox => browser::in_firefox(suite),
            Step::WebKit => browser::in_webkit(suite),
            Step::Tables => native::tables(suite).map(Some),
            Step::Etcd => etcd::compare(workspace, &[]).map(|()| None),
            Step::Courses => browser::courses(suite).map(Some),
            Step::Dialects => native::dialects(suite).map(Some),
            Step::Trunk => trunk_commands::check(suite).map(Some),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Step, Tier, select};

    fn selected(names: &[&str], tier: Tier) -> Vec<Step> {
        let names: Vec<_> = names.iter().map(|name| (*name).to_owned()).collect();
        select(&names, tier).unwrap()
    }

    #[test]
    fn the_default_tier_and_the_rest_are_all_steps() {
        let in_ci = [selected(&[], Tier::Default), selected(&["rest"], Tier::Default)];
        assert_eq!(in_ci.concat(), selected(&[], Tier::All));
    }

    #[test]
    fn the_jobs_on_github_share_all_steps_of_ci() {
        let workflow = include_str!("../../../../.github/workflows/pages.yml");
        let jobs = workflow.lines().filter_map(|line| line.trim().strip_prefix("steps: "));
        let names = Vec::from_iter(jobs.flat_map(|steps| steps.split(',')));
        let wanted = [selected(&[], Tier::All), vec![Step::Firefox]].concat();
        assert_eq!(selected(&names, Tier::Default), wanted);
    }

    #[test]
    fn names_select_from_all_tiers_in_the_order_of_the_suite() {
        assert_eq!(
            selected(&["trunk", "wasm", "format"], Tier::Default),
            [Step::Wasm, Step::Format, Step::Trunk]
        );
    }

    #[test]
    fn checking_the_page_builds_it_first() {
        assert_eq!(selected(&["size"], Tier::Default), [Step::Page, Step::Size]);
        assert_eq!(selected(&["native"], Tier::Long), [Step::Native]);
    }

    #[test]
    fn a_step_is_started_early_only_by_steps_that_come_before_it() {
        let steps = selected(&[], Tier::Long);
        for (position, step) in steps.iter().enumerate() {
            let mut early = [false, true].into_iter().filter_map(|is_long| step.runs_beside(is_long));
            assert!(early.all(|later| steps[position + 1..].contains(&later)));
        }
    }

    #[test]
    fn an_unknown_step_is_refused_by_name() {
        let sentence = select(&["speed".to_owned()], Tier::Default).unwrap_err().to_string();
        assert!(sentence.contains("`speed`") && sentence.contains("format"));
    }
}
