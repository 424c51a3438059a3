//! An exercise as a file and as a link.
//!
//! The link is that of an ordinary run, with the exercise as one more item. The page keeps that item while the
//! student edits the script, which makes every later link a solution.

use netsplit_protocols::script;
use netsplit_sim::bounded::{Whole, or_default, whole};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value, json};

use super::further::{Schedules, Size};
use super::{CODE, Exercise, ExerciseError, MOST_RUNS, program};
use crate::document::error::OpenError;
use crate::document::json;
use crate::document::run_record::RunRecord;
use crate::document::written_form::read;
use crate::edit::code;
use crate::link::fragment::Fragment;
use crate::link::unknown_items::EXERCISE;
use crate::link::{self, Position, codec};

/// The version of the format.
const VERSION: u64 = 1;
/// Maximum size of a document, in bytes.
const BYTES: usize = 256 * 1024;
const PLAIN: &str = "a document is a JSON object with strings as keys";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Document {
    /// The version.
    #[serde(deserialize_with = "whole::<0, VERSION, _, _>")]
    exercise: u64,
    task: String,
    #[serde(deserialize_with = "level", skip_serializing_if = "Option::is_none")]
    level: Option<u8>,
    #[serde(deserialize_with = "whole::<1, MOST_RUNS, _, _>")]
    runs: u64,
    #[serde(default, deserialize_with = "or_default", skip_serializing_if = "Vec::is_empty")]
    sizes: Vec<Size>,
    #[serde(default, deserialize_with = "or_default", skip_serializing_if = "Vec::is_empty")]
    exhaustive: Vec<Schedules>,
    skeleton: String,
    checks: String,
    /// A run without its script and without the fields that have their frozen defaults.
    scenario: Map<String, Value>,
}

fn level<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u8>, D::Error> {
    Whole { of: "", min: 0, max: u8::MAX.into() }.read_or_null(from)
}

/// Whether a document is meant to be an exercise rather than a run.
pub fn is_exercise(document: &str) -> bool {
    json::parse(document).is_ok_and(|document| document.get(EXERCISE).is_some())
}

impl Exercise {
    /// Reads and validates a document.
    pub fn from_json(text: &str) -> Result<Self, ExerciseError> {
        if text.len() > BYTES {
            return Err(OpenError::TooLarge(BYTES).into());
        }
        let document = json::parse(text)?;
        if document.get(EXERCISE).and_then(Value::as_u64).is_some_and(|version| version > VERSION) {
            return Err(ExerciseError::Newer);
        }
        let Document { task, level, runs, sizes, exhaustive, skeleton, checks, scenario, .. } =
            read(&document).map_err(|error| ExerciseError::Malformed(error.to_string()))?;
        let record = record_of(scenario, &program(&skeleton, &checks))?;
        let exercise = Self { task, level, runs, sizes, exhaustive, skeleton, checks, record }.validated()?;
        exercise.sizes.iter().try_for_each(|size| size.with_clients(&exercise.record).map(drop))?;
        Ok(exercise)
    }

    /// The pretty-printed document.
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(&self.document()).expect(PLAIN) + "\n"
    }

    /// The exercise among the [unknown items](Fragment::unknown) of a link, if there is one.
    pub fn in_items(items: &[(String, Option<String>)]) -> Option<Result<Self, ExerciseError>> {
        let packed = Fragment { unknown: items.to_vec(), ..Fragment::default() }.take_item(EXERCISE)?;
        Some(codec::decode(&packed).map_err(ExerciseError::from).and_then(|text| Self::from_json(&text)))
    }

    /// The link that opens the exercise with its skeleton.
    pub fn fragment(&self) -> Fragment {
        let packed = codec::encode(&serde_json::to_string(&self.document()).expect(PLAIN));
        link::share(&self.record, &Position::default(), &[(EXERCISE.to_owned(), Some(packed))])
    }

    /// The student's text in a solution link: what the editor showed, even if that was a draft with an error.
    pub fn text_in_link(&self, mut fragment: Fragment) -> Result<String, ExerciseError> {
        if let Some(draft) = fragment.take_draft() {
            return Ok(draft?);
        }
        let scenario = link::load(&fragment)?.record.scenario;
        let program = code::text(&scenario).ok_or(ExerciseError::NoScript)?;
        Ok(self.text_in(&program).to_owned())
    }

    fn document(&self) -> Document {
        let Self { task, level, runs, sizes, exhaustive, skeleton, checks, mut record } = self.clone();
        record.scenario.params.remove(CODE);
        let scenario = serde_json::from_str(&record.to_slim_json()).expect(PLAIN);
        Document { exercise: VERSION, task, level, runs, sizes, exhaustive, skeleton, checks, scenario }
    }
}

/// A scenario can be validated only with its script, whose messages and timers it may name.
fn record_of(mut scenario: Map<String, Value>, program: &str) -> Result<RunRecord, ExerciseError> {
    if scenario.get("protocol").and_then(Value::as_str) != Some(script::NAME) {
        return Err(ExerciseError::NoScript);
    }
    if let Value::Object(params) = scenario.entry("params").or_insert_with(|| json!({})) {
        params.insert(CODE.to_owned(), program.into());
    }
    Ok(RunRecord::from_json(&Value::Object(scenario).to_string())?)
}
