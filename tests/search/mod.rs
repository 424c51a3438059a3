//! The search finds known bugs, and nothing else.

mod bugs;
mod causes;
mod classic_bugs;
mod differential;
mod discard_explanations;
mod exhaustive;
pub(crate) mod explanations;
mod find_figures;
mod find_nothing;
mod mechanisms;
mod mutants;
mod script_explanations;
mod state_counts;
mod student_bugs;
