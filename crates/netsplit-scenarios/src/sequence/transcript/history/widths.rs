//! How many columns a character takes. Columns are time, but not every character has a certain width.

use crate::registry::sequence_names::is_mark;

/// A way to count the columns of a row.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Widths {
    /// Every character takes one column. Verdicts and pictures use this.
    Counted,
    /// As an editor shows them: a combining mark takes none, and an East Asian letter takes two.
    Displayed,
    /// As they were before autocorrect, which has made a long dash of so many hyphens.
    Uncorrected(u64),
}

impl Widths {
    /// What an author may have meant instead. Word processors replace `--` by either dash, and TeX replaces `---`.
    pub(super) const OTHERS: [Self; 3] = [Self::Displayed, Self::Uncorrected(2), Self::Uncorrected(3)];

    pub(super) fn of(self, letter: char) -> u64 {
        match (self, letter) {
            (Self::Displayed, _) if is_mark(letter) || is_vowel_sign(letter) => 0,
            (Self::Displayed, '\u{1100}'..='\u{115f}' | '\u{2e80}'..) | (Self::Uncorrected(_), '–') => 2,
            (Self::Uncorrected(hyphens), '—') => hyphens,
            (Self::Uncorrected(_), '…') => 3,
            _ => 1,
        }
    }
}

/// The scripts from Devanagari to Malayalam have their signs at the same places of their blocks.
fn is_vowel_sign(letter: char) -> bool {
    matches!(letter, '\u{900}'..='\u{d7f}') && matches!(u32::from(letter) % 0x80, 0..=3 | 0x3e..=0x4c)
}
