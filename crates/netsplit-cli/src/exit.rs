//! Exit statuses and error reporting.

use std::error::Error;
use std::io::{self, ErrorKind, Write};
use std::process::ExitCode;

use netsplit_checkers::evidence::Judgement;
use netsplit_formats::ExportError;
use netsplit_formats::trace::TraceError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::warnings;
use netsplit_sim::run::Stopped;

/// The exit status of a command. The numbers are part of the public interface.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// Success.
    Fine = 0,
    /// A protocol property or a consistency claim was violated.
    Violated = 1,
    /// The arguments or the input are invalid.
    BadUsage = 2,
    /// The run did not finish or did not meet its expectations, or ignored a setting, or a check reached no verdict.
    NotAsExpected = 3,
    /// A replay differs from the recorded run.
    Differs = 4,
}

impl Exit {
    /// The exit status for a verdict.
    pub(crate) fn of(judgement: Judgement) -> Self {
        Self::of_result(judgement == Judgement::Fail, judgement.is_pass())
    }

    /// Combines two statuses. A violation takes precedence.
    pub(crate) fn with(self, other: Self) -> Self {
        match (self, other) {
            (Self::Violated, _) | (_, Self::Violated) => Self::Violated,
            (Self::Fine, other) => other,
            (this, _) => this,
        }
    }

    /// No verdict is a success if its run has ignored a setting. Opening the run has named that setting.
    pub(crate) fn of_settings(record: &RunRecord) -> Self {
        Self::of_result(false, warnings::ignored(record).is_empty())
    }

    /// No verdict is a success if there is a doubt about its design. Reports the doubt if it changes the status.
    pub(crate) fn unless(self, doubt: Option<&str>, err: &mut dyn Write) -> io::Result<Self> {
        let Some(doubt) = doubt.filter(|_| self == Self::Fine) else { return Ok(self) };
        writeln!(err, "netsplit: {doubt}")?;
        Ok(Self::NotAsExpected)
    }

    /// The one rule that turns a result into an exit status. A failure stands even if something else is undecided.
    pub(crate) fn of_result(has_failed: bool, is_decided: bool) -> Self {
        match (has_failed, is_decided) {
            (true, _) => Self::Violated,
            (false, true) => Self::Fine,
            (false, false) => Self::NotAsExpected,
        }
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

/// Prints an error, if there is one, with its chain of causes.
pub(crate) fn report(done: anyhow::Result<Exit>, err: &mut dyn Write) -> Exit {
    match done {
        Ok(exit) => exit,
        // The reader closed the pipe, as `head` does.
        Err(error) if is_closed(&error) => Exit::Fine,
        Err(error) => {
            // A failure to write the error cannot be reported anywhere.
            let _ = writeln!(err, "netsplit: {error:#}");
            of_error(&error)
        }
    }
}

fn is_closed(error: &anyhow::Error) -> bool {
    let mut causes = error.chain().filter_map(|cause| cause.downcast_ref::<io::Error>());
    causes.any(|cause| cause.kind() == ErrorKind::BrokenPipe)
}

fn of_error(error: &anyhow::Error) -> Exit {
    match error.chain().find_map(stopped) {
        // A link that points beyond the end of its run.
        None | Some(Stopped::NoSuchStep { .. }) => Exit::BadUsage,
        Some(_) => Exit::NotAsExpected,
    }
}

/// The reason why a run stopped, if this error is one.
fn stopped<'a>(cause: &'a (dyn Error + 'static)) -> Option<&'a Stopped> {
    if let Some(ExportError::Stopped(reason)) = cause.downcast_ref() {
        return Some(reason);
    }
    if let Some(TraceError::Stopped(reason)) = cause.downcast_ref() {
        return Some(reason);
    }
    cause.downcast_ref()
}

/// Prints a clap error. Requested help counts as success, and anything else as a usage error.
pub(crate) fn refused(refused: &clap::Error, out: &mut dyn Write, err: &mut dyn Write) -> Exit {
    let text = refused.render();
    if refused.use_stderr() {
        let _ = write!(err, "{text}");
        Exit::BadUsage
    } else {
        let _ = write!(out, "{text}");
        Exit::Fine
    }
}
