//! Runs one scenario over the values of one or two variables, with several seeds for each point.
//!
//! | concept | module |
//! |---|---|
//! | what can be varied, and over what range | `variable` |
//! | how a value changes a record | `edit` |
//! | the syntax of values | [`values`] |
//! | the points, seeds and length of the runs | `plan` |
//! | one run, and a whole study, in slices | `underway` |
//! | all measures of a point, over its seeds | `results` |
//!
//! A variable's values are whole numbers, as in documents: nanoseconds, thousandths of a request a second, parts per
//! million or counts. The results do not depend on the order of the runs.

mod edit;
mod error;
mod plan;
mod results;
mod underway;
pub mod values;
mod variable;

pub use error::BadStudy;
pub use plan::{Axis, Plan};
pub use results::{Results, column, has_range};
pub use underway::{Sample, Study, Trial};
pub use variable::Variable;

#[cfg(test)]
mod tests;
