//! Finds sequences outside the figures of a document: in indented code, or in another tool's markup.
//!
//! They are no figures, so they are copied as they are. In an exam, that would hand out their answers.

use netsplit_scenarios::sequence::{self, Draft};

use super::{Figures, Remark};

const STRAY: &str = "this looks like a sequence, but is no figure, so students would see its answers; make it a \
                     fence in the language `netsplit`, remove it, or reword it";
/// The system and its settings are followed by a line of the sequence within so many lines.
const LONGEST_HEAD: usize = 20;
/// The number of words in `expect the cut after a1, b2, c3 is not consistent`.
const LONGEST_ANSWER: usize = 10;

impl Figures {
    /// Adds an error for each stretch of the document that looks like a sequence and is no figure.
    pub(crate) fn refuse_strays(&mut self, markdown: &str) {
        let mut lines = Vec::from_iter(markdown.lines());
        self.fences.iter().for_each(|fence| lines[fence.lines.clone()].fill(""));
        let is_stray = |it: &usize| states_answer(bare(lines[*it])) || begins_sequence(&lines[*it..]);
        let mut start = 0;
        while let Some(position) = (start..lines.len()).find(is_stray) {
            start = position + lines[position..].iter().take_while(|line| !line.trim().is_empty()).count();
            let stretch = position.saturating_sub(1)..=start;
            if !self.remarks.iter().any(|it| it.is_unchecked && stretch.contains(&it.line)) {
                self.remarks.push(Remark { line: position + 1, text: STRAY, is_unchecked: true });
            }
        }
    }
}

/// Whether a line is an `expect` or `impossible:` line. Prose that wraps at such a word is longer, or has punctuation.
fn states_answer(line: &str) -> bool {
    ["expect ", "impossible:"].iter().any(|start| line.starts_with(start))
        && line.split_whitespace().count() <= LONGEST_ANSWER
        && !line.ends_with(['.', ',', '?', '!', ':'])
}

/// Whether the first line names a system, and a line of that system follows. A sentence may begin with “Raft” too.
fn begins_sequence(lines: &[&str]) -> bool {
    let first = bare(lines[0]);
    if !sequence::is_sequence(first) && !sequence::is_transcript(first) {
        return false;
    }
    let text = Vec::from_iter(lines.iter().take(LONGEST_HEAD).map(|line| bare(line))).join("\n");
    Draft::new(&text).is_ok_and(|draft| draft.has_system() && !draft.steps().is_empty())
}

/// A line without the markers of quotes, and without the tags around it.
fn bare(line: &str) -> &str {
    let line = line.trim_start_matches([' ', '\t', '>']);
    let line = line.split("</").next().unwrap_or(line);
    let after_tags = line.rsplit_once('>').filter(|_| line.starts_with('<'));
    after_tags.map_or(line, |(_, rest)| rest).trim()
}
