//! Compiles the translation files, one per module of the program, into a table. The build and the test for
//! missing translations both read the files through this module.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use toml::de::DeTable;

use crate::template::{braced, forms_of, quoted};
use crate::{Language, hash};

/// The translations for one language, keyed by the English text.
#[derive(Debug, Default)]
pub struct Dictionary {
    pairs: BTreeMap<String, Translation>,
}

/// A translation and its source location.
#[derive(Debug)]
struct Translation {
    text: String,
    place: Place,
}

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The file's name.
    pub file: String,
    /// The line number, starting at 1.
    pub line: usize,
}

/// An error in the translation files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SourceError {
    /// A line is not `"English" = "translation"`, or repeats a key of its file.
    Line(Place),
    /// The same message has a different translation elsewhere.
    Twice(Place, Place),
    /// The arguments, choices or forms differ from those of the English message.
    Shape(Place, String),
    /// Two English messages have the same hash, so one must be changed slightly.
    Collision(String, String),
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

impl fmt::Display for SourceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(place) => write!(f, "{place} is not: \"English\" = \"translation\""),
            Self::Twice(place, other) => {
                write!(f, "{place} and {other} translate the same string differently; remove one")
            }
            Self::Shape(place, why) => write!(f, "{place}: {why}"),
            Self::Collision(one, other) => {
                write!(f, "{one:?} and {other:?} have the same hash; change a letter in one of them")
            }
        }
    }
}

impl std::error::Error for SourceError {}

impl Dictionary {
    /// Adds the pairs from a file. The same pair may appear in several files, because modules are independent.
    pub fn add(&mut self, file: &str, text: &str) -> Result<(), SourceError> {
        let place = |offset: usize| Place {
            file: file.to_owned(),
            line: 1 + text.bytes().take(offset).filter(|byte| *byte == b'\n').count(),
        };
        let pairs = DeTable::parse(text)
            .map_err(|error| SourceError::Line(place(error.span().map_or(0, |span| span.start))))?;
        for (english, translated) in pairs.get_ref() {
            let place = place(english.span().start);
            let Some(translated) = translated.get_ref().as_str() else {
                return Err(SourceError::Line(place));
            };
            self.add_pair(english.get_ref().to_string(), translated.to_owned(), place)?;
        }
        Ok(())
    }

    fn add_pair(&mut self, english: String, text: String, place: Place) -> Result<(), SourceError> {
        same_shape(&english, &text).map_err(|why| SourceError::Shape(place.clone(), why))?;
        match self.pairs.entry(english) {
            Entry::Occupied(known) if known.get().text != text => {
                Err(SourceError::Twice(place, known.get().place.clone()))
            }
            Entry::Occupied(_) => Ok(()),
            Entry::Vacant(free) => {
                free.insert(Translation { text, place });
                Ok(())
            }
        }
    }

    /// Returns every English message with the location of its translation.
    pub fn texts(&self) -> impl Iterator<Item = (&str, &Place)> {
        self.pairs.iter().map(|(english, translation)| (english.as_str(), &translation.place))
    }

    /// Returns whether a message has a translation.
    pub fn has(&self, english: &str) -> bool {
        self.pairs.contains_key(english)
    }

    /// Generates the table that [`Table::parse`](crate::Table::parse) reads.
    pub fn table(&self, language: Language) -> Result<String, SourceError> {
        let mut rows: BTreeMap<u32, (&str, &str)> = BTreeMap::new();
        for (english, translation) in &self.pairs {
            if let Some((other, _)) = rows.insert(hash(english), (english, &translation.text)) {
                return Err(SourceError::Collision(english.clone(), other.to_owned()));
            }
        }
        let mut table = format!("{}\n", language.code);
        for (hash, (_, text)) in rows {
            table.push_str(&format!("{hash:08x}{}\n", text.replace('\n', "\u{b}")));
        }
        Ok(table)
    }
}

/// Returns a line for a translation file, with the translation left empty.
pub fn missing_line(english: &str) -> String {
    toml::Table::from_iter([(english.to_owned(), "".into())]).to_string().trim_end().to_owned()
}

/// Checks that a translation has the same arguments, choices and forms as the English message.
fn same_shape(english: &str, translated: &str) -> Result<(), String> {
    if translated.trim().is_empty() && !english.trim().is_empty() {
        return Err("the translation is empty".to_owned());
    }
    let (wanted, found) = (shape(english)?, shape(translated)?);
    if let Some(missing) = wanted.difference(&found).next() {
        return Err(format!("the translation is missing {{{missing}}}"));
    }
    match found.difference(&wanted).next() {
        Some(extra) => Err(format!("the translation has {{{extra}}}, which is not in the English")),
        None => Ok(()),
    }
}

/// Collects the items that a message has in braces: arguments, and the forms of choices.
fn shape(text: &str) -> Result<BTreeSet<String>, String> {
    let mut found = BTreeSet::new();
    collect(text, &mut found)?;
    Ok(found)
}

fn collect(mut rest: &str, found: &mut BTreeSet<String>) -> Result<(), String> {
    while let Some(at) = rest.find(['{', '}', '\'']) {
        let special = &rest[at..];
        if quoted(special).is_some() {
            rest = &special[3..];
        } else if special.starts_with('{') {
            let (inside, after) = braced(special);
            if special.len() != inside.len() + after.len() + 2 {
                return Err("a brace is not closed".to_owned());
            }
            collect_argument(inside, found)?;
            rest = after;
        } else if special.starts_with('}') {
            return Err("a closing brace is unmatched".to_owned());
        } else {
            rest = &special[1..];
        }
    }
    Ok(())
}

fn collect_argument(inside: &str, found: &mut BTreeSet<String>) -> Result<(), String> {
    let Some((name, choice)) = inside.split_once(',') else {
        // `{2 node}` is the second value of a rule that has `{node}` twice, and `{n|reply|replies}` is a number.
        let form = inside.split('|').next().unwrap_or_default();
        found
            .insert(form.trim_start_matches(|place: char| place.is_ascii_digit() || place == ' ').to_owned());
        return Ok(());
    };
    let (kind, forms) = choice.split_once(',').unwrap_or((choice, ""));
    let kind = kind.trim();
    if !matches!(kind, "plural" | "select") {
        return Err(format!("{kind:?} is neither plural nor select"));
    }
    let mut keys = BTreeSet::new();
    for (key, words) in forms_of(forms) {
        keys.insert(key);
        found.insert(format!("{name}, {kind}, {key}"));
        collect(words, found)?;
    }
    if !keys.contains("other") {
        return Err(format!("the choice on {name} has no `other` form"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Table, say, within};

    fn read(text: &str) -> Result<Dictionary, SourceError> {
        let mut dictionary = Dictionary::default();
        dictionary.add("view.toml", text).map(|()| dictionary)
    }

    #[test]
    fn what_translators_write_is_what_readers_see() {
        let dictionary =
            read("# buttons\n\"Play\" = \"Abspielen\"\n\"Stop\" = \"Halt\"\n").expect("two pairs");
        let table = dictionary.table(Language::GERMAN).expect("no collision");
        let table = Table::parse(&table).expect("a table in order");
        assert_eq!(within(table, || [say!("Play"), say!("Stop")]), ["Abspielen", "Halt"]);
    }

    #[test]
    fn a_translation_with_other_arguments_is_refused() {
        let refused = |text| read(text).expect_err("the shapes differ").to_string();
        assert_eq!(
            refused(r#""{n} of {all}" = "{n} von allen""#),
            "view.toml:1: the translation is missing {all}"
        );
        let plural = r#""{n, plural, one {#} other {# s}}" = "{n, plural, other {# en}}""#;
        assert_eq!(refused(plural), "view.toml:1: the translation is missing {n, plural, one}");
        assert_eq!(refused(r#""{n}" = "{n""#), "view.toml:1: a brace is not closed");
    }

    #[test]
    fn a_message_may_be_in_two_files_only_with_the_same_translation() {
        let mut dictionary = read(r#""a" = "b""#).expect("one pair");
        assert_eq!(dictionary.add("same.toml", r#""a" = "b""#), Ok(()));
        let Err(SourceError::Twice(second, first)) = dictionary.add("other.toml", "\n\"a\" = \"c\"") else {
            panic!("the translations differ");
        };
        assert_eq!([first.to_string(), second.to_string()], ["view.toml:1", "other.toml:2"]);
    }

    #[test]
    fn anything_but_a_new_pair_of_strings_is_refused_with_its_line() {
        for line in [r#""a" = "#, r#""a" "b""#, r#""a" = 1"#, "[section]", r#""first" = "again""#] {
            let refused = read(&format!("\"first\" = \"erste\"\n{line}\n")).expect_err(line);
            assert_eq!(refused, SourceError::Line(Place { file: "view.toml".to_owned(), line: 2 }), "{line}");
        }
    }

    #[test]
    fn the_line_for_a_missing_message_can_be_completed() {
        let english = "say \"no\"\n";
        let line = missing_line(english).replace(r#"= """#, r#"= "nein""#);
        assert!(read(&line).expect("one pair").has(english), "{line}");
    }
}
