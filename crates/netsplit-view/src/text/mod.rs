//! A run in words: its events, interventions, conditions and verdicts.

pub mod condition_text;
#[doc(hidden)]
pub mod fault_rules;
pub mod first_look;
pub mod fitting;
pub mod intervention_text;
#[doc(hidden)]
pub mod lab_note;
mod model_conflicts;
#[doc(hidden)]
pub mod narrator;
pub(crate) mod outage;
pub mod outcome;
pub(crate) mod refusal;
pub mod script;
pub mod sentence;
#[doc(hidden)]
pub mod source_link;
pub mod verdict;
#[doc(hidden)]
pub mod wall_effect;
