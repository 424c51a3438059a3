//! The form in which the browser or a host keeps a student's work.

use std::collections::BTreeMap;

use netsplit_scenarios::link::codec;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::super::Solution;
use super::work::Work;

const VERSION: u64 = 1;

/// Work on lessons, or on an exercise.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct StoredWork {
    /// The version of the form.
    work: u64,
    /// By lesson and student.
    pub(super) lessons: BTreeMap<String, Work>,
    /// The latest draft of the student's part of an exercise. It is not written if it is the solution.
    pub(super) code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) solution: Option<Solution>,
    /// In a file: the fragment that opens the lesson or the exercise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) link: Option<String>,
}

/// Why stored work cannot be read.
pub(super) enum Unreadable {
    /// It must not be overwritten.
    Newer,
    Damaged,
}

impl StoredWork {
    pub(super) fn new(lessons: impl IntoIterator<Item = (String, Work)>) -> Self {
        Self { work: VERSION, lessons: lessons.into_iter().collect(), ..Self::default() }
    }

    pub(super) fn with_exercise(self, draft: Option<String>, solution: Option<&Solution>) -> Self {
        let code = draft.filter(|draft| solution.is_none_or(|it| it.code != *draft));
        Self { code, solution: solution.cloned(), ..self }
    }

    pub(super) fn with_link(self, link: String) -> Self {
        Self { link: Some(link), ..self }
    }

    pub(super) fn from_json(json: &str) -> Result<Self, Unreadable> {
        let value: Value = serde_json::from_str(json).or(Err(Unreadable::Damaged))?;
        if value["work"].as_u64() > Some(VERSION) {
            return Err(Unreadable::Newer);
        }
        let stored: Self = serde_json::from_value(value).or(Err(Unreadable::Damaged))?;
        let code = stored.code.or_else(|| Some(stored.solution.as_ref()?.code.clone()));
        Ok(Self { code, ..stored })
    }

    pub(super) fn to_json(&self) -> String {
        json!(self).to_string()
    }

    pub(super) fn unpack(packed: &str) -> Result<Self, Unreadable> {
        Self::from_json(&codec::decode(packed).or(Err(Unreadable::Damaged))?)
    }

    /// Compresses the work into at most `room` characters, if that is possible. Free text is left out first, and
    /// then the links of goals, since the score needs neither. Also returns the keys of what was left out.
    pub(super) fn pack(mut self, room: usize) -> Option<(String, Vec<String>)> {
        let mut left_out = Vec::new();
        loop {
            let packed = codec::encode(&self.to_json());
            if packed.len() <= room {
                return Some((packed, left_out));
            }
            // Unfinished attempts earn nothing, and the teacher never sees them.
            if self.lessons.values_mut().any(|work| !std::mem::take(&mut work.runs).is_empty()) {
                continue;
            }
            let answers = self.lessons.values_mut().flat_map(|work| &mut work.answers);
            left_out.push(clear_longest(answers).or_else(|| {
                let proofs = self.lessons.values_mut().flat_map(|work| &mut work.proofs);
                clear_longest(proofs.map(|(goal, proof)| (goal, &mut proof.link)))
            })?);
        }
    }
}

fn clear_longest<'a>(texts: impl Iterator<Item = (&'a String, &'a mut String)>) -> Option<String> {
    let (key, text) = texts.filter(|(_, text)| !text.is_empty()).max_by_key(|(_, text)| text.len())?;
    text.clear();
    Some(key.clone())
}
