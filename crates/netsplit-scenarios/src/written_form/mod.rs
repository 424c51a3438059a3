//! The parts of the document format that serde's derives on the types cannot express.

pub(crate) mod cuts;
mod intervention;
mod param_times;
mod reader;

pub(crate) use intervention::{WrittenEntry, WrittenIntervention};
pub(crate) use param_times::resolve_param_times;
pub(crate) use reader::{read, read_part};
