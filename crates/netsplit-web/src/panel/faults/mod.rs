//! The Faults panel: the fault schedule and its forms.

mod fault_rules;
mod line_form;
mod more_faults;
mod random_faults;
pub(super) mod script;
mod what_form;
mod what_typed;
