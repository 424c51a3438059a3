//! The integration tests of the formats, as one program.

mod exports;
mod histories;
