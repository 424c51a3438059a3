//! A line as a list of words, with a cursor.

use netsplit_words::say;

use crate::document::error::clip;
use crate::registry::sequence_names::is_mark;
use crate::registry::textbooks::without_bullet;
use crate::sequence::{Correction, Mistake};

pub(in crate::sequence) const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];
const SYMBOLS: [char; 4] = ['=', '|', '>', ':'];
/// A word that differs in more letters than this is another word, and no typing error.
const MOST_SLIPS: usize = 3;

pub(in crate::sequence) type Read<T> = Result<T, Mistake>;

#[derive(Clone)]
pub(in crate::sequence) struct Words<'a> {
    pub(in crate::sequence) number: usize,
    /// The line without its bullet, comment and full stop.
    pub(in crate::sequence) text: &'a str,
    /// A spreadsheet ends a row of empty cells so.
    pub(in crate::sequence) ends_in_tab: bool,
    /// Whether it begins with a quoted cell of a CSV file, and so is no caption.
    is_csv: bool,
    /// The line with its comment and where that begins, if it touches the word before it.
    attached_comment: Option<(&'a str, usize)>,
    words: Vec<&'a str>,
    /// How many words have been read.
    pub(in crate::sequence) position: usize,
}

/// The lines that say something.
pub(in crate::sequence) fn lines(text: &str) -> impl Iterator<Item = Words<'_>> {
    let all = (1..).zip(text.lines()).map(|(number, line)| Words::new(number, line));
    all.filter(|line| !line.text.is_empty() && !line.text.starts_with("```"))
}

fn begins_with_quoted_cell(line: &str) -> bool {
    let after = line.strip_prefix('"').and_then(|rest| rest.split_once('"')?.1.strip_prefix([',', ';']));
    after.is_some_and(|next| next.starts_with(|first: char| "\",;".contains(first) || first.is_ascii_digit()))
}

/// The first `#` that is neither in a caption nor in a quoted label.
fn start_of_comment(line: &str) -> Option<usize> {
    let mut read = line.rfind(QUOTES).filter(|_| line.starts_with(QUOTES)).unwrap_or(0);
    loop {
        let (before, after) = line[read..].split_once('#')?;
        let is_in_label = before.split(QUOTES).count() % 2 == 0
            && before.rsplit_once(QUOTES).is_some_and(|(outside, _)| outside.ends_with(char::is_whitespace));
        match after.split_once(QUOTES).filter(|_| is_in_label) {
            Some((_, rest)) => read = line.len() - rest.len(),
            None => return Some(read + before.len()),
        }
    }
}

/// Commas and “and” only separate, and a symbol is a word of its own.
fn split(text: &str) -> Vec<&str> {
    let pieces = text.split(|letter: char| letter.is_whitespace() || letter == ',');
    let pieces = pieces.flat_map(|piece| piece.split_inclusive(SYMBOLS));
    let words = pieces.flat_map(|piece| <[_; 2]>::from(piece.split_at(piece.find(SYMBOLS).unwrap_or(0))));
    let words = words
        .map(|word| ["'s", "’s", "'S", "’S"].iter().find_map(|end| word.strip_suffix(end)).unwrap_or(word));
    words.filter(|word| !word.is_empty() && !word.eq_ignore_ascii_case("and")).collect()
}

/// The letters of a name without case, spaces and hyphens, in which people differ.
pub(in crate::sequence) fn letters(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|letter| !" -_".contains(*letter)).flat_map(char::to_lowercase)
}

pub(in crate::sequence) fn folded(name: &str) -> String {
    letters(name).collect()
}

impl<'a> Words<'a> {
    pub(in crate::sequence) fn new(number: usize, line: &'a str) -> Self {
        let ends_in_tab = line.ends_with('\t');
        let line = without_bullet(line);
        let end = start_of_comment(line).unwrap_or(line.len());
        let is_attached = end < line.len() && line[..end].ends_with(char::is_alphanumeric);
        Self {
            ends_in_tab,
            is_csv: begins_with_quoted_cell(line),
            attached_comment: is_attached.then_some((line, end)),
            ..Self::whole(number, &line[..end])
        }
    }

    fn whole(number: usize, line: &'a str) -> Self {
        let text = line.trim_end().trim_end_matches(['.', ';']);
        let words = split(text.trim_end_matches('?'));
        Self { number, text, ends_in_tab: false, is_csv: false, attached_comment: None, words, position: 0 }
    }

    /// If its comment touches a word, the line in which only a `#` after a space begins one.
    pub(in crate::sequence) fn uncut(&self) -> Option<Self> {
        let (line, _) = self.attached_comment?;
        let mut marks = line.match_indices('#').map(|(place, _)| place);
        let end = marks.find(|place| line[..*place].ends_with(char::is_whitespace)).unwrap_or(line.len());
        Some(Self::whole(self.number, &line[..end]))
    }

    /// In `S1 crashes#2`, the author may have meant no comment.
    pub(in crate::sequence) fn warning(&self) -> Option<String> {
        let (line, start) = self.attached_comment?;
        Some(say!(
            "In line {line}, “#” begins a comment, so “{comment}” is ignored. To mean that, put a space before it.",
            line = self.number,
            comment = clip(&line[start..])
        ))
    }

    /// The text between the quotes, if the line begins with one.
    pub(in crate::sequence) fn caption(&self) -> Read<Option<&'a str>> {
        let Some(rest) = self.text.strip_prefix(QUOTES).filter(|_| !self.is_csv) else { return Ok(None) };
        let caption = rest.strip_suffix(QUOTES).map(str::trim).filter(|caption| !caption.is_empty());
        caption
            .map(Some)
            .ok_or_else(|| self.mistake(say!("a caption is a text between two quotes, on a line of its own")))
    }

    /// The line of which these are the words, up to its comment.
    pub(in crate::sequence) fn without_comment<'line>(&self, line: &'line str) -> &'line str {
        let end = self.text.as_ptr().addr() - line.as_ptr().addr() + self.text.len();
        line[end..].find('#').map_or(line, |comment| line[..end + comment].trim_end())
    }

    /// Moves the cursor to where this end of the line begins.
    pub(in crate::sequence) fn skip_to(&mut self, rest: &str) {
        self.position = split(&self.text[..self.text.len() - rest.len()]).len().min(self.words.len());
    }

    pub(in crate::sequence) fn rest(&self) -> &[&'a str] {
        &self.words[self.position..]
    }

    /// The text from the next word on.
    pub(in crate::sequence) fn unread(&self) -> &'a str {
        self.peek().map_or("", |word| &self.text[self.start_of(word)..])
    }

    /// Each word is a part of the text.
    fn start_of(&self, word: &str) -> usize {
        word.as_ptr().addr() - self.text.as_ptr().addr()
    }

    pub(in crate::sequence) fn peek(&self) -> Option<&'a str> {
        self.rest().first().copied()
    }

    /// Takes the next word if the function can read it.
    pub(in crate::sequence) fn take<T>(&mut self, read: impl FnOnce(&'a str) -> Option<T>) -> Option<T> {
        read(self.peek()?).inspect(|_| self.position += 1)
    }

    /// Takes the longest of these phrases that comes next. Slashes separate them.
    pub(in crate::sequence) fn eat(&mut self, phrases: &str) -> bool {
        let is_next = |phrase: &&str| {
            let mut rest = self.rest().iter();
            phrase.split(' ').all(|wanted| rest.next().is_some_and(|word| word.eq_ignore_ascii_case(wanted)))
        };
        let length =
            phrases.split('/').filter(is_next).map(|phrase| phrase.split(' ').count()).max().unwrap_or(0);
        self.position += length;
        length > 0
    }

    pub(in crate::sequence) fn expect(&mut self, phrases: &str) -> Read<()> {
        let usual = phrases.split('/').next().unwrap_or_default();
        if self.eat(phrases) { Ok(()) } else { Err(self.expected(&format!("`{usual}`"), &[])) }
    }

    /// Fails unless the line ends here.
    pub(in crate::sequence) fn end(&self) -> Read<()> {
        self.peek().map_or(Ok(()), |_| Err(self.expected(say!("the end of the line"), &[])))
    }

    /// Takes the longest name of a table that comes next.
    pub(in crate::sequence) fn find<T: Copy>(&mut self, table: &[(&str, T)]) -> Option<T> {
        const LONGEST: usize = 5;
        for length in (1..=self.rest().len().min(LONGEST)).rev() {
            let written = || self.rest()[..length].iter().flat_map(|word| letters(word));
            if let Some((_, value)) = table.iter().find(|(name, _)| letters(name).eq(written())) {
                self.position += length;
                return Some(*value);
            }
        }
        None
    }

    /// The same, where nothing else may come next.
    pub(in crate::sequence) fn choose<T: Copy>(&mut self, what: &str, table: &[(&str, T)]) -> Read<T> {
        self.find(table)
            .ok_or_else(|| self.expected(what, &Vec::from_iter(table.iter().map(|(name, _)| *name))))
    }

    pub(in crate::sequence) fn has(&self, word: &str) -> bool {
        self.rest().iter().any(|own| own.eq_ignore_ascii_case(word))
    }

    pub(in crate::sequence) fn has_read(&self, word: &str) -> bool {
        self.words[..self.position].iter().any(|own| own.eq_ignore_ascii_case(word))
    }

    pub(in crate::sequence) fn mistake(&self, problem: &str) -> Mistake {
        Mistake::new(self.number, problem.to_owned())
    }

    pub(in crate::sequence) fn correction(&self, new: Vec<String>) -> Correction {
        Correction { line: self.number, old: self.text.to_owned(), new }
    }

    /// The mistake that something else should come next. It offers the line with the nearest of the choices.
    pub(in crate::sequence) fn expected(&self, what: &str, choices: &[&str]) -> Mistake {
        self.expected_offering(what, choices, self.respelled(choices).map(|line| self.correction(vec![line])))
    }

    /// The same with another correction. Without one, it lists the choices. `what` is already translated, and must be a
    /// name that can stand alone.
    pub(in crate::sequence) fn expected_offering(
        &self,
        what: &str,
        choices: &[&str],
        correction: Option<Correction>,
    ) -> Mistake {
        let mut problem = match self.peek() {
            Some(word) => say!("expected {what}, but found “{word}”", what, word = clip(word)),
            None => say!("expected {what}, but the line ends", what),
        };
        if let Some(unseen) = self.unseen_difference(choices) {
            let code = format!("U+{:04X}", u32::from(unseen));
            problem = say!(
                "{problem}, which differs in the invisible or combining character {code}",
                problem,
                code
            );
        }
        let mistake = match correction {
            Some(correction) => self.mistake(&problem).offering(correction),
            None if choices.is_empty() => self.mistake(&problem),
            None => self.mistake(&say!(
                "{problem}. Write one of: {choices}",
                problem,
                choices = choices.join(", ")
            )),
        };
        mistake.unfinished_if(self.peek().is_none())
    }

    /// The line with the nearest of these choices in place of its next words.
    pub(in crate::sequence) fn respelled(&self, choices: &[&str]) -> Option<String> {
        self.with_next(self.nearest(choices)?)
    }

    /// The line with this phrase in place of as many of its next words.
    pub(in crate::sequence) fn with_next(&self, phrase: &str) -> Option<String> {
        let replaced = &self.rest()[..phrase.split(' ').count().min(self.rest().len())];
        let (first, last) = (replaced.first()?, replaced.last()?);
        Some(
            [&self.text[..self.start_of(first)], phrase, &self.text[self.start_of(last) + last.len()..]]
                .concat(),
        )
    }

    fn nearest<'c>(&self, choices: &[&'c str]) -> Option<&'c str> {
        let distance = |choice: &str| {
            let written = String::from_iter(self.rest().iter().take(choice.split(' ').count()).copied());
            strsim::osa_distance(&folded(&clip(&written)), &folded(choice))
        };
        choices
            .iter()
            .copied()
            .filter(|choice| distance(choice) <= (choice.len() / 3).min(MOST_SLIPS))
            .min_by_key(|choice| distance(choice))
    }

    /// A character that is no letter of its own, and that only one of the next word and its nearest choice has.
    fn unseen_difference(&self, choices: &[&str]) -> Option<char> {
        let (word, nearest) = (self.peek()?, self.nearest(choices)?);
        let mut letters = word.chars().chain(nearest.chars());
        letters.find(|it| is_mark(*it) && word.contains(*it) != nearest.contains(*it))
    }
}
