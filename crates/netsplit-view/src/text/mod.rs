//! A run in words: its events, interventions and conditions.

pub mod condition_text;
pub mod election;
pub mod ending;
pub mod fault_rules;
pub mod intervention_text;
pub mod lab_note;
pub(crate) mod leadership;
pub(crate) mod model_conflicts;
pub mod narrator;
pub(crate) mod outage;
pub(crate) mod refusal;
pub mod script;
pub mod sentence;
pub mod source_link;
pub mod wall_effect;
