//! One row of the result table, before aggregation.

use serde_json::{Value, json};

/// A metric that was measured one or more times.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The metric's name, which is the same natively and in a browser.
    pub what: String,
    /// The unit of the values.
    pub unit: &'static str,
    /// One value per sample.
    pub values: Vec<f64>,
}

impl Row {
    /// Creates a row.
    pub fn new(what: impl Into<String>, unit: &'static str, values: Vec<f64>) -> Self {
        Self { what: what.into(), unit, values }
    }

    /// Serialises the row for xtask; `place` is where it was measured.
    pub fn written(&self, place: &str) -> Value {
        json!({ "what": self.what, "where": place, "unit": self.unit, "values": self.values })
    }
}
