//! Why an exercise cannot be made or read, or a solution is refused.

use netsplit_words::say;
use thiserror::Error;

use super::authoring::{BEGIN, END};
use super::{LONGEST_TASK, MOST_RUNS};
use crate::document::error::{LinkError, OpenError};

/// Why an exercise cannot be made or read, or a solution is refused.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ExerciseError {
    /// The link is damaged.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The document or its scenario is invalid.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The document has other fields than an exercise.
    #[error("{}", say!("this is not a valid exercise: {problem}", problem = _0))]
    Malformed(String),
    /// The document is of a later version.
    #[error("{}", say!("this exercise was made by a newer version of Netsplit"))]
    Newer,
    /// The run is of a built-in protocol.
    #[error("{}", say!("this run has no script"))]
    NoScript,
    /// The task is empty or too long.
    #[error("{}", say!("the script must begin with a comment of at most {most} characters that states the task", most = LONGEST_TASK))]
    Task,
    /// The number of runs is out of range.
    #[error("{}", say!("an exercise has 1 to {most} runs", most = MOST_RUNS))]
    Runs,
    /// The skeleton would be the solution.
    #[error("{}", say!("nothing is blanked out: put the solution between the lines {begin} and {end}", begin = BEGIN, end = END))]
    NothingBlanked,
    /// The marker on this line has no partner.
    #[error("{}", say!("the marker in line {line} is unbalanced: {begin} and {end} must alternate", line = _0, begin = BEGIN, end = END))]
    Unbalanced(usize),
    /// The checks would reveal a part of the solution.
    #[error("{}", say!("the checks and the functions that they need cannot be blanked out"))]
    BlankInChecks,
    /// A solution that does nothing would pass.
    #[error("{}", say!("the checks need a property whose name starts with finally_ or eventually_, or a solution that does nothing would pass"))]
    NoLiveness,
    /// The teacher's solution has this error, or would count as interfering with the checks.
    #[error("{}", say!("this solution would be refused: {problem}", problem = _0))]
    Solution(String),
    /// The skeleton has this error.
    #[error("{}", say!("the skeleton cannot run: {problem}", problem = _0))]
    Skeleton(String),
    /// The script has this error, or interferes with the checks. The text starts with the line and column.
    #[error("{0}")]
    Script(String),
    /// A constant's value stops the script.
    #[error("{}", say!("the script ends before the constants of the checks are defined"))]
    EndsEarly,
}

impl ExerciseError {
    /// An error at this byte of a script, in the form of the compiler's errors.
    pub(super) fn at(script: &str, byte: usize, what: &str) -> Self {
        let before = &script[..byte];
        let line = before.matches('\n').count() + 1;
        let column = before.chars().rev().take_while(|letter| *letter != '\n').count() + 1;
        Self::Script(say!("line {line}, column {column}: {what}", line, column, what))
    }
}
