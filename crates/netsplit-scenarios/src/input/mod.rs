//! What happens before something is opened: decoding its text, finding its link, loading its code, and
//! warning of what is doubtful in it.

pub mod links_in_text;
#[doc(hidden)]
pub mod needs;
pub mod text;
#[doc(hidden)]
pub mod warnings;
