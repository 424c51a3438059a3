//! Runs one scenario over the values of one or two variables, with several seeds for each point.
//!
//! | concept | module |
//! |---|---|
//! | what can be varied, and over what range | `variable`; in a service map, `settings` |
//! | how a value changes a record | `edit` |
//! | the syntax of values | [`values`] |
//! | the points, seeds and length of the runs | `plan` |
//! | one measure at all points | `results` |
//!
//! A variable's values are whole numbers, as in documents: nanoseconds, thousandths of a request a second, parts per
//! million or counts. The results do not depend on the order of the runs.

mod edit;
mod error;
mod plan;
mod results;
mod settings;
pub mod values;
mod variable;

pub use error::BadStudy;
pub use plan::{Axis, Plan};
pub use results::column;
pub use variable::Variable;

#[cfg(test)]
mod tests;
