//! What can be a name or a value in a sequence. Recognising its first line needs this, but no player.

pub(crate) const LONGEST_NAME: usize = 24;
const KEYWORDS: &str = "answered are at by crash crashes cut deletes expect flaw from has heal impossible in is leads nobody \
    not nothing order pauses reaches reaching reads replicates restarts resumes set stands the timer to unanswered wait \
    who with writes";

/// Only a value, such as `C#`, can contain `#`.
pub(crate) fn is_word(word: &str) -> bool {
    word.chars().count() <= LONGEST_NAME
        && word.chars().all(|letter| letter.is_alphanumeric() || "_-.#".contains(letter) || is_mark(letter))
        && !is_keyword(word)
}

pub(crate) fn is_keyword(word: &str) -> bool {
    KEYWORDS.split(' ').any(|keyword| keyword.eq_ignore_ascii_case(word))
}

pub(crate) fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && !word.contains('#') && is_word(word)
}

/// Whether a character can be part of a word without being a letter, such as an accent, a virama or a joiner.
pub(crate) fn is_mark(letter: char) -> bool {
    // Unicode's own table would add 4 kB to the page. These are the combining blocks, and those of the scripts from
    // Hebrew to Myanmar, of Khmer and of kana.
    let is_in_word = matches!(letter,
        '\u{300}'..='\u{36f}' | '\u{483}'..='\u{489}' | '\u{591}'..='\u{109f}' | '\u{17b4}'..='\u{17d3}'
        | '\u{1ab0}'..='\u{1aff}' | '\u{1dc0}'..='\u{1dff}' | '\u{200c}'..='\u{200d}' | '\u{3099}'..='\u{309a}');
    is_in_word && !letter.is_alphanumeric()
}
