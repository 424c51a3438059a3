//! What happens before something is opened: decoding its text, finding its link, loading its code, and
//! warning of what is doubtful in it.

pub mod links_in_text;
pub mod needs;

pub use crate::encoding::text;
pub use crate::warnings;

/// Whether a file is meant as a sequence. A note that begins with “Raft” and has a link is not, and neither is a history
/// with such a title.
pub fn is_sequence_file(name: &str, text: &str) -> bool {
    let says_something = |line: &&str| !line.is_empty() && !line.starts_with(['#', '/', ';']);
    let below_title =
        text.lines().map(|line| line.trim().trim_prefix('[').trim_start()).filter(says_something).nth(1);
    let has_rows = below_title.is_some_and(|line| line.starts_with('{'));
    name.to_ascii_lowercase().ends_with(".netsplit")
        || crate::sequence::is_sequence(text) && !has_rows && links_in_text::first_link(text).is_none()
}
