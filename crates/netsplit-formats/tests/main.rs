//! The integration tests of the formats, built as one binary.

mod any_run;
mod exports;
mod histories;
