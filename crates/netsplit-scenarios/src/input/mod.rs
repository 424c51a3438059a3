//! What happens before something is opened: decoding its text, finding its link, and loading its code.

pub mod links_in_text;
#[doc(hidden)]
pub mod needs;
pub mod text;
