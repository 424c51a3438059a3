//! Faults as entries of a fault schedule.

#[doc(hidden)]
pub mod crash_while_sending;
pub mod profile;
#[doc(hidden)]
pub mod types;
#[doc(hidden)]
pub mod whole_faults;
