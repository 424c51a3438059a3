//! Reads, writes and edits a scenario's [`Extension`].

use netsplit_sim::extension::{Embedded, Extension};
use serde_json::Value;

use super::error::OpenError;
use super::run_record::RunRecord;
use super::written_form::read_part;
use crate::document::Scenario;

impl Scenario {
    /// Drops its moments, which describe one run.
    pub fn forget_moments(&mut self) {
        match &mut self.extension.sequence {
            Some(sequence) if sequence.moments.is_empty() => {}
            Some(sequence) => {
                sequence.moments.clear();
                sequence.commits = None;
            }
            None => self.extension.moments.clear(),
        }
    }

    /// Whether the two are equal apart from their moments, which a changed fault schedule removes.
    pub fn is_same_experiment(&self, other: &Self) -> bool {
        let plain = |scenario: &Self| {
            let mut plain = scenario.clone();
            plain.forget_moments();
            plain
        };
        self == other || plain(self) == plain(other)
    }

    /// Fails if an edit has exceeded a limit, so that no run starts whose link would not open.
    pub(crate) fn check_extension_limits(&self) -> Result<(), OpenError> {
        read_part::<Extension>(&self.extension_fields(), None).map(drop)
    }

    /// Takes the extension from the fields of a document.
    pub(crate) fn read_extension(&mut self, document: &Value) -> Result<(), OpenError> {
        self.extension = read_part(document, None)?;
        self.extension.map =
            document.get("map").filter(|map| !map.is_null()).map(|map| Embedded::new(&map.to_string()));
        Ok(())
    }

    /// Adds the extension to the fields of a document.
    pub(crate) fn write_extension(&self, document: &mut Value) {
        if let (Value::Object(all), Value::Object(fields)) = (&mut *document, self.extension_fields()) {
            all.extend(fields);
        }
        if let Some(map) = &self.extension.map {
            // Text that is no JSON stays text, which validation reports.
            document["map"] = serde_json::from_str(map.json()).unwrap_or_else(|_| map.json().into());
        }
    }

    fn extension_fields(&self) -> Value {
        serde_json::to_value(&self.extension).expect("its keys are strings")
    }
}

impl RunRecord {
    /// Edits the extension. Any change clears the expectations.
    pub fn change_extension(&mut self, change: impl FnOnce(&mut Extension)) {
        let before = self.scenario.extension.clone();
        change(&mut self.scenario.extension);
        if self.scenario.extension != before {
            self.forget_claims();
        }
    }
}
