//! Solving an exercise: the editor holds the student's text, and the script that runs ends with the checks.

use netsplit_parts::Missing;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, ExerciseError};
use netsplit_scenarios::lesson::naming::key_of;
use serde::{Deserialize, Serialize};

use super::{Effects, Model, Sides};
use crate::state::msg::Origin;
use crate::state::stage_contract::Side;

/// What a host calls an exercise. Other checks make another exercise.
pub fn exercise_key(exercise: &Exercise) -> String {
    key_of(&[exercise.title(), exercise.checks()])
}

/// Code that has passed the checks of an exercise. Only other code that passes them takes its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Solution {
    /// The [`exercise_key`].
    pub exercise: String,
    /// The student's part of the script.
    pub code: String,
}

impl Sides {
    /// The exercise that is being solved.
    pub fn exercise(&self) -> Option<&Exercise> {
        self.linked_exercise()?.as_ref().ok()
    }

    /// The exercise in the link that was opened, or why it cannot be read.
    pub fn linked_exercise(&self) -> Option<&Result<Exercise, ExerciseError>> {
        // Reading an exercise needs the interpreter, which is certain to be loaded only while a script runs.
        code::param(self.active.scenario())?;
        self.side(Side::First).exercise()
    }

    /// The script that runs for a text in the editor.
    pub(super) fn program_of(&self, text: &str) -> String {
        self.exercise().map_or_else(|| text.to_owned(), |exercise| exercise.program(text))
    }

    /// Why a text in the editor cannot run.
    pub(super) fn mistake_in(&self, text: &str) -> Option<String> {
        let refused = self.exercise().and_then(|exercise| exercise.record_with(text).err());
        refused
            .map(|error| error.to_string())
            .or_else(|| code::mistake(self.active.record(), &self.program_of(text)))
    }
}

impl Model {
    /// The latest solution of the open exercise.
    pub(crate) fn solution(&self) -> Option<&Solution> {
        let key = exercise_key(self.sides.exercise()?);
        self.solutions.iter().rfind(|solution| solution.exercise == key)
    }

    /// Opens the file of an exercise as its link.
    pub(crate) fn open_exercise(&mut self, document: &str) -> Result<Effects, Missing> {
        match Exercise::from_json(document) {
            Ok(exercise) => self.open(&exercise.fragment().to_string(), Origin::Inside),
            Err(error) => Ok(self.ui.refuse(&error.to_string())),
        }
    }
}
