//! The search finds known bugs, and nothing else.

mod bugs;
mod classic_bugs;
mod find_figures;
mod find_nothing;
mod mutants;
