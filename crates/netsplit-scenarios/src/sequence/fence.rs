//! The language that makes a Markdown fence a figure.

/// What follows the backticks.
pub const LANGUAGE: &str = "netsplit";

/// Whether an author who gives a fence this language, in lower case, has meant a figure.
pub fn is_meant(language: &str) -> bool {
    language.contains(LANGUAGE)
        || language.len() <= LANGUAGE.len() + 2 && strsim::osa_distance(language, LANGUAGE) <= 2
}
