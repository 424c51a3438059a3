//! The integration tests of the formats, built as one binary.

mod exports;
mod histories;
