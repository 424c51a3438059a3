//! The seed that grades a solution. It follows from the code, so the same solution always gets the same mark, and
//! no student can fit a solution to runs that are known beforehand.

use netsplit_sim::encode::Digest;

use super::tokens::tokens;
use super::{Exercise, split_at_checks};

/// Seeds stay below this, so that they are easy to type.
const SEEDS: u64 = 1_000_000_000_000;

impl Exercise {
    /// The seed of the search that grades a student's text. Comments, spacing and the wording of the task do not
    /// change it.
    pub fn seed_for(&self, text: &str) -> u64 {
        let program = self.program(text);
        let settings = format!("{} {}", self.runs, self.record.scenario.nodes);
        Digest::of_bytes([settings, bare(&program)].join("\n").as_bytes()).0 % SEEDS
    }
}

/// The student's part of a program, in a form that is equal for solutions that differ only in comments and spacing.
pub fn bare_solution(program: &str) -> String {
    bare(split_at_checks(program).map_or(program, |(text, _)| text))
}

/// The tokens, with one space between them. Code that cannot be split cannot run either, and stays as it is.
fn bare(code: &str) -> String {
    match tokens(code) {
        Ok(tokens) => Vec::from_iter(tokens.iter().map(|token| token.text)).join(" "),
        Err(_) => code.to_owned(),
    }
}
