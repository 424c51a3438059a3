//! Reports a script's errors, warnings and printed lines, as a compiler does.

use std::io::Write;

use anyhow::Result;
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::edit::code;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;

/// Maximum number of printed lines that are shown.
const PRINTED: usize = 200;

/// Writes what a script printed up to the cursor, then its warnings and its error.
pub(crate) fn report(scenario: &Scenario, run: &dyn Run, err: &mut dyn Write) -> Result<()> {
    let Some(text) = code::text(scenario) else { return Ok(()) };
    if text.contains("print") || text.contains("debug") {
        printed(run, err)?;
    }
    warnings(scenario, err)?;
    if let Some(error) = code::stopped(run) {
        writeln!(err, "error: {}", with_source(&error, &text))?;
    }
    Ok(())
}

/// Writes the warnings about a script.
pub(crate) fn warnings(scenario: &Scenario, err: &mut dyn Write) -> Result<()> {
    let Some(text) = code::text(scenario) else { return Ok(()) };
    for warning in code::warnings(scenario) {
        writeln!(err, "warning: {}", with_source(&warning, &text))?;
    }
    Ok(())
}

/// Writes what is doubtful in a file that has been opened.
pub(crate) fn remarks(remarks: &[String], err: &mut dyn Write) -> Result<()> {
    Ok(remarks.iter().try_for_each(|remark| writeln!(err, "netsplit: {}", visible(remark)))?)
}

/// Replays the run, since a long one no longer has the notes of its first events.
fn printed(run: &dyn Run, err: &mut dyn Write) -> Result<()> {
    let (mut again, mut shown) = (run.fork(), 0);
    for step in (0..=run.step().0).map(Step) {
        again.seek_step(step)?;
        for line in code::printed(&*again, step) {
            if shown == PRINTED {
                return Ok(writeln!(
                    err,
                    "netsplit: only the first {PRINTED} printed lines are shown; --trace has all"
                )?);
            }
            writeln!(err, "{} {}", again.now(), visible(&line))?;
            shown += 1;
        }
    }
    Ok(())
}

/// Appends the line that a message points to, with a caret under its column.
pub(crate) fn with_source(message: &str, text: &str) -> String {
    let quoted = code::place_in(message).and_then(|(line, column)| {
        let source = visible(text.lines().nth(line.checked_sub(1)?)?);
        let margin = " ".repeat(line.to_string().len());
        Some(format!("\n {line} | {source}\n {margin} | {:>column$}", "^"))
    });
    [visible(message), quoted.unwrap_or_default()].concat()
}

/// A link's script must not send control sequences to the terminal. A tab becomes one column, as in positions.
pub(crate) fn visible(text: &str) -> String {
    text.replace(char::is_control, " ")
}
