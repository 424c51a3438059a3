//! A run in words: its events, interventions and conditions.

pub mod condition_text;
#[doc(hidden)]
pub mod election;
#[doc(hidden)]
pub mod fault_rules;
pub mod intervention_text;
#[doc(hidden)]
pub mod lab_note;
pub(crate) mod leadership;
pub(crate) mod model_conflicts;
#[doc(hidden)]
pub mod narrator;
pub(crate) mod outage;
pub(crate) mod refusal;
pub mod script;
pub mod sentence;
#[doc(hidden)]
pub mod source_link;
#[doc(hidden)]
pub mod wall_effect;
