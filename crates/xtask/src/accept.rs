//! `cargo xtask accept`: regenerates the expected files after a new protocol, a new scenario or a behaviour change.

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

/// Each output, the environment variable that enables it, and the tests that write it, in dependency order.
const ACCEPTED: [(&str, &str, &str); 8] = [
    ("Frozen defaults of new protocols", "UPDATE_DEFAULTS", "test --test documents documents::"),
    ("The gallery's files", "UPDATE_GALLERY", "test --test scenarios gallery::tests::"),
    ("Golden digests", "UPDATE_GOLDEN", "test --test cross_crate golden::every_scenario"),
    ("Summaries", "UPDATE_EXPECT", "test --test cross_crate gallery::"),
    ("Exercises", "UPDATE_GOLDEN", "test --test cross_crate exercises::the_files"),
    ("Protocol pages", "UPDATE_EXPECT", "test --test cross_crate protocol_pages::"),
    ("The forms of sequences", "UPDATE_EXPECT", "test --test cross_crate sequence_forms::"),
    ("Snapshots", "UPDATE_EXPECT", "test --lib --test view"),
];

pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    for (what, variable, words) in ACCEPTED {
        println!("\n==== {what}");
        shell::run(shell::cargo(workspace, words)?.env(variable, "1"))?;
    }
    println!(
        "\nRead `git diff` before you commit: if a digest has changed, existing links to that run now open a \
         different run."
    );
    Ok(())
}
