//! Programming exercises: a task, a skeleton, and checks that the student cannot edit.
//!
//! The program that runs is the student's text followed by the checks, so the student's line numbers are true.
//!
//! | concept | file |
//! |---|---|
//! | the exercise, and the program for a student's text | here |
//! | its file and its link | `document.rs` |
//! | other sizes of cluster, and exhaustive searches | `further.rs` |
//! | making one from a working solution | `authoring.rs` |
//! | mutants of the solution, and undeclared fields | `weaknesses.rs` |
//! | what a student's text must leave alone | `interference.rs` |
//! | the seed that grades a solution | `seed.rs` |
//! | what a text defines and mentions | `outline.rs`, `tokens.rs` |
//! | the exercises that come with Netsplit | [`shipped`] |

mod authoring;
mod document;
mod error;
pub mod further;
mod interference;
mod outline;
mod seed;
pub mod shipped;
mod tokens;
pub mod weaknesses;

use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::edit::code;
use crate::open;

use crate::registry::source;
pub use authoring::blank_out;
pub use document::is_exercise;
pub use error::ExerciseError;
use further::{Schedules, Size};
use outline::Outline;
pub use seed::bare_solution;

/// Maximum number of runs in which a solution must hold. The minimum is one.
pub const MOST_RUNS: u64 = 100_000;
/// Maximum length of a task, in characters.
const LONGEST_TASK: usize = 4_000;
/// The line with which the checks begin.
const CHECKS: &str = "// CHECKS";
/// The parameter of a scenario that holds its script.
const CODE: &str = "code";

/// A valid exercise. It does not contain a solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    task: String,
    level: Option<u8>,
    runs: u64,
    sizes: Vec<Size>,
    exhaustive: Vec<Schedules>,
    skeleton: String,
    checks: String,
    /// The scenario, whose script is the skeleton followed by the checks.
    record: RunRecord,
}

impl Exercise {
    /// The title.
    pub fn title(&self) -> &str {
        &self.record.scenario.title
    }

    /// What the student is asked to do.
    pub fn task(&self) -> &str {
        &self.task
    }

    /// The text with which the student starts.
    pub fn skeleton(&self) -> &str {
        &self.skeleton
    }

    /// The teacher's part of the program.
    pub fn checks(&self) -> &str {
        &self.checks
    }

    /// The number of runs in which a solution must hold.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The other sizes of cluster on which it must hold.
    pub fn sizes(&self) -> &[Size] {
        &self.sizes
    }

    /// The exhaustive searches that must find nothing.
    pub fn exhaustive(&self) -> &[Schedules] {
        &self.exhaustive
    }

    /// Whether the checks answer the clients, and not the student's code.
    pub fn answers_requests(&self) -> bool {
        Outline::of(&self.checks).is_ok_and(|checks| checks.defines("on_request"))
    }

    /// The warnings about the constants of its checks. Others would be about what the skeleton leaves out.
    pub fn warnings(&self) -> Vec<String> {
        let program = self.program(&self.skeleton);
        let line_of = |warning: &str| program.lines().nth(code::place_in(warning)?.0.checked_sub(1)?);
        let mut warnings = code::warnings(&self.record.scenario);
        warnings
            .retain(|warning| line_of(warning).is_some_and(|line| line.trim_start().starts_with("const ")));
        warnings
    }

    /// The same exercise at this position in a course.
    pub fn at_level(self, level: u8) -> Self {
        Self { level: Some(level), ..self }
    }

    /// The program for a student's text.
    pub fn program(&self, text: &str) -> String {
        program(text, &self.checks)
    }

    /// The student's text in a program, which may have been written against other checks than these.
    pub fn text_in<'a>(&self, program: &'a str) -> &'a str {
        let text = program.strip_suffix(self.checks.as_str()).or_else(|| Some(split_at_checks(program)?.0));
        text.map_or(program, |text| text.trim_suffix('\n'))
    }

    /// The exercise's scenario with a student's text, unless that has an error or interferes with the checks.
    pub fn record_with(&self, text: &str) -> Result<RunRecord, ExerciseError> {
        let program = self.program(text);
        let text = self.text_in(&program);
        let error = code::compile_error(&self.record.scenario, &program);
        let interference = || interference::find(text, &self.skeleton, &self.checks);
        // The compiler blames the checks for a bracket that the student left open, or a name that both define.
        let is_in_text =
            |error: &String| code::place_in(error).is_none_or(|(line, _)| line <= text.lines().count());
        if let Some(problem) = error.clone().filter(is_in_text).or_else(interference).or(error) {
            return Err(ExerciseError::Script(problem));
        }
        let mut record = self.record.clone();
        record.scenario.set_param(CODE, ParamValue::Name(program));
        // Constants are defined in order, so a script that ends early would lose those of the checks.
        let is_defined = |name: &str| source::constant(&record.scenario, name).is_some();
        if !Outline::of(&self.checks)?.constants().all(is_defined) {
            return Err(ExerciseError::EndsEarly);
        }
        open::check(&record)?;
        Ok(record)
    }

    /// Completes the record with the skeleton, and checks what every exercise must satisfy.
    fn validated(self) -> Result<Self, ExerciseError> {
        if !(1..=MOST_RUNS).contains(&self.runs) {
            return Err(ExerciseError::Runs);
        }
        if !(1..=LONGEST_TASK).contains(&self.task.chars().count()) {
            return Err(ExerciseError::Task);
        }
        if self.sizes.len().max(self.exhaustive.len()) > further::MOST {
            return Err(ExerciseError::Malformed(say!(
                "sizes and exhaustive have at most {most} entries each",
                most = further::MOST
            )));
        }
        if !Outline::of(&self.checks)?.has_liveness_property() {
            return Err(ExerciseError::NoLiveness);
        }
        let record = self.record_with(&self.skeleton);
        Ok(Self { record: record.map_err(|error| ExerciseError::Skeleton(error.to_string()))?, ..self })
    }
}

/// Rhai sometimes takes a lone carriage return for the end of a line, and nothing else here does.
fn program(text: &str, checks: &str) -> String {
    [&text.replace("\r\n", "\n").replace('\r', "\n"), "\n", checks].concat()
}

/// The text before the line that starts the checks, and the rest.
fn split_at_checks(script: &str) -> Option<(&str, &str)> {
    let before: usize =
        script.split_inclusive('\n').take_while(|line| line.trim() != CHECKS).map(str::len).sum();
    (before < script.len()).then(|| script.split_at(before))
}

/// Whether a scenario runs a script that has the checks of an exercise.
fn has_checks(scenario: &Scenario) -> bool {
    code::text(scenario).is_some_and(|text| text.lines().any(|line| line.trim() == CHECKS))
}

/// The time that an exercise's checks allow after the last fault, and the earliest moment from which it counts.
pub fn deadline(scenario: &Scenario) -> Option<(SimDuration, SimTime)> {
    let millis = |name| source::constant(scenario, name)?.first()?.parse::<u32>().ok().map(u64::from);
    let [within, from] = outline::DEADLINE.map(millis);
    let within = within.filter(|_| has_checks(scenario))?;
    Some((SimDuration::from_millis(within), SimTime::from_millis(from.unwrap_or_default())))
}
