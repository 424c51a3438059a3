//! Faults as entries of a fault schedule.

pub mod crash_while_sending;
pub mod profile;
pub mod types;
pub mod whole_faults;
