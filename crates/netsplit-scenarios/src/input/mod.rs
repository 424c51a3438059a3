//! What happens before something is opened: decoding its text, finding its link, loading its code, and
//! warning of what is doubtful in it.

pub mod links_in_text;
pub mod needs;

pub use crate::encoding::text;
pub use crate::warnings;

/// Whether a file is meant as a sequence. A note that begins with “Raft” and has a link is not.
pub fn is_sequence_file(name: &str, text: &str) -> bool {
    name.to_ascii_lowercase().ends_with(".netsplit")
        || crate::sequence::is_sequence(text) && links_in_text::first_link(text).is_none()
}
