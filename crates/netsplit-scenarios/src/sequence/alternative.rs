//! What a screen reader says in place of a sequence's picture.

use super::Draft;

/// The file's own description has all of a longer figure.
const LONGEST_ALTERNATIVE: usize = 600;

impl Draft {
    /// The alternative text of its picture: the title, and the lines that say what happens.
    pub fn alternative(&self) -> String {
        // The captions of a question are its tasks, and that of a figure with offers is a part of its picture.
        let offers = self.offers().first_line;
        let is_remark = |line: &str| line.starts_with(['"', '“']) && !self.is_question() && offers.is_none();
        let says_something = |line: &&str| !line.is_empty() && !is_remark(line) && !line.starts_with("show ");
        let end = offers.or(self.code_line()).map_or(usize::MAX, |line| line - 1);
        let text = self.text_without_comments();
        let lines = Vec::from_iter(text.lines().take(end).map(str::trim).filter(says_something)).join("; ");
        let all = self
            .title()
            .filter(|_| !self.is_question())
            .map_or(lines.clone(), |title| format!("{title}: {lines}"));
        match all.char_indices().nth(LONGEST_ALTERNATIVE) {
            Some((end, _)) => [&all[..end], "…"].concat(),
            None => all,
        }
    }
}
