//! The steps of `cargo xtask test`: the name, prerequisites and action of each.

use anyhow::{Result, ensure};

use super::counts::Counts;
use super::{Suite, browser, lints, native, semver, trunk_commands};
use crate::bundle::{self, Build};
use crate::setup::Need;
use crate::{npm_tools, size};

/// One step of the suite.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Step {
    Format,
    Scripts,
    Clippy,
    Native,
    Doc,
    Wasm,
    Page,
    Size,
    EndToEnd,
    Firefox,
    WebKit,
    Tables,
    Courses,
    Trunk,
    Semver,
}

/// The default tier, in an order that finds cheap errors first. The tests inside a browser use one core, so they
/// run while the page is still being built.
const DEFAULT: [Step; 9] = [
    Step::Format,
    Step::Scripts,
    Step::Clippy,
    Step::Wasm,
    Step::Native,
    Step::Doc,
    Step::Page,
    Step::Size,
    Step::EndToEnd,
];

/// The steps that the long tier adds.
const LONG: [Step; 6] = [Step::Firefox, Step::WebKit, Step::Tables, Step::Courses, Step::Trunk, Step::Semver];

/// Returns the named steps in suite order, or the whole tier if there are no names. A step that checks the
/// page in dist/ pulls in the step that builds it, so that a stale page is never tested.
pub(crate) fn select(names: &[String], is_long: bool) -> Result<Vec<Step>> {
    let all = [&DEFAULT[..], &LONG].concat();
    for name in names {
        ensure!(
            all.iter().any(|step| step.name() == name),
            "test has no step `{name}`; its steps are {}",
            all.iter().map(|step| step.name()).collect::<Vec<_>>().join(", ")
        );
    }
    let is_wanted = |step: &Step| match names {
        [] => is_long || DEFAULT.contains(step),
        _ => names.iter().any(|name| name == step.name()),
    };
    let wants_page = all.iter().any(|step| is_wanted(step) && step.checks_page());
    Ok(all.into_iter().filter(|step| is_wanted(step) || (*step == Step::Page && wants_page)).collect())
}

impl Step {
    /// The name used with `--only`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Step::Format => "format",
            Step::Scripts => "scripts",
            Step::Clippy => "clippy",
            Step::Native => "native",
            Step::Doc => "doc",
            Step::Wasm => "wasm",
            Step::Page => "page",
            Step::Size => "size",
            Step::EndToEnd => "e2e",
            Step::Firefox => "firefox",
            Step::WebKit => "webkit",
            Step::Tables => "tables",
            Step::Courses => "courses",
            Step::Trunk => "trunk",
            Step::Semver => "semver",
        }
    }

    pub(super) fn headline(self) -> &'static str {
        match self {
            Step::Format => "Formatting",
            Step::Scripts => "Lints and type checks of scripts",
            Step::Clippy => "Lints, native and wasm",
            Step::Native => "Native tests",
            Step::Doc => "Documentation examples",
            Step::Wasm => "Tests inside a browser",
            Step::Page => "Release build of the page",
            Step::Size => "Size budget",
            Step::EndToEnd => "End to end, on the release page",
            Step::Firefox => "The same page in Firefox",
            Step::WebKit => "The same page in WebKit",
            Step::Tables => "Statistical tables from papers",
            Step::Courses => "Sample course material",
            Step::Trunk => "The page as Trunk builds it",
            Step::Semver => "Public API against the release",
        }
    }

    pub(super) fn needs(self) -> &'static [Need] {
        match self {
            Step::Format => &[Need::Rustfmt],
            Step::Scripts => &[Need::NpmPackages],
            Step::Clippy => &[Need::Clippy, Need::WasmTarget],
            Step::Native | Step::Doc | Step::Size | Step::Tables => &[],
            Step::Wasm => &[Need::WasmTarget, Need::WasmBindgen, Need::WasmPack, Need::Browser],
            // Include the optimisation tools, since the page that is tested and measured is the one that gets
            // published.
            Step::Page => &[Need::WasmTarget, Need::NpmPackages],
            Step::EndToEnd => &[Need::NpmPackages, Need::Browser],
            Step::Firefox => &[Need::WasmBindgen, Need::WasmPack, Need::Firefox, Need::Geckodriver],
            Step::WebKit => &[Need::Browser, Need::WebKit],
            Step::Courses => &[Need::PythonPackages],
            Step::Trunk => {
                &[Need::WasmTarget, Need::WasmBindgen, Need::Trunk, Need::NpmPackages, Need::Browser]
            }
            Step::Semver => &[Need::SemverChecks],
        }
    }

    fn checks_page(self) -> bool {
        matches!(self, Step::Size | Step::EndToEnd | Step::Firefox | Step::WebKit | Step::Courses)
    }

    /// Linking and wasm-opt occupy one core for minutes, so the page is built concurrently with these steps.
    /// The script check is excluded because it rewrites one of the page's files.
    pub(super) fn runs_beside_page(self) -> bool {
        matches!(self, Step::Clippy | Step::Native | Step::Doc | Step::Wasm)
    }

    /// Runs the step and returns its test counts, or `None` for a step that checks something else.
    pub(super) fn run(self, suite: Suite<'_>) -> Result<Option<Counts>> {
        let workspace = suite.workspace;
        match self {
            Step::Format => lints::format(workspace).map(|()| None),
            Step::Scripts => npm_tools::check_scripts(workspace).map(|()| None),
            Step::Clippy => lints::clippy(workspace).map(|()| None),
            Step::Native => native::all(suite).map(Some),
            Step::Doc => native::documentation(suite).map(Some),
            Step::Wasm => browser::in_chromium(suite).map(Some),
            Step::Page => bundle::build(workspace, Build::Release).map(|()| None),
            Step::Size => size::check_budgets(workspace).map(|()| None),
            Step::EndToEnd => browser::end_to_end(suite).map(Some),
            Step::Firefox => browser::in_firefox(suite),
            Step::WebKit => browser::in_webkit(suite),
            Step::Tables => native::tables(suite).map(Some),
            Step::Courses => browser::courses(suite).map(Some),
            Step::Trunk => trunk_commands::check(suite).map(Some),
            Step::Semver => semver::check(workspace).map(|()| None),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{DEFAULT, LONG, Step, select};

    fn selected(names: &[&str], is_long: bool) -> Vec<Step> {
        let names: Vec<_> = names.iter().map(|name| (*name).to_owned()).collect();
        select(&names, is_long).unwrap()
    }

    #[test]
    fn no_name_selects_every_step_of_the_tier() {
        assert_eq!(selected(&[], false), DEFAULT);
        assert_eq!(selected(&[], true), [&DEFAULT[..], &LONG].concat());
    }

    #[test]
    fn names_select_from_both_tiers_in_the_order_of_the_suite() {
        assert_eq!(selected(&["semver", "wasm", "format"], false), [Step::Format, Step::Wasm, Step::Semver]);
    }

    #[test]
    fn checking_the_page_builds_it_first() {
        assert_eq!(selected(&["size"], false), [Step::Page, Step::Size]);
        assert_eq!(selected(&["native"], true), [Step::Native]);
    }

    #[test]
    fn the_page_is_started_only_by_steps_that_come_before_it() {
        let mut from_page_on = selected(&[], true).into_iter().skip_while(|step| *step != Step::Page);
        assert!(!from_page_on.any(Step::runs_beside_page));
    }

    #[test]
    fn an_unknown_step_is_refused_by_name() {
        let sentence = select(&["speed".to_owned()], false).unwrap_err().to_string();
        assert!(sentence.contains("`speed`") && sentence.contains("format"));
    }
}
