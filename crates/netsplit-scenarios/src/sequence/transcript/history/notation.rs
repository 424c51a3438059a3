//! Reads one operation, in any of the ways in which people print it.

use netsplit_words::say;

use super::{Action, NIL};
use crate::document::error::clip;
use crate::registry::sequence_names::is_mark;
use crate::sequence::read::words::QUOTES;

/// What can stand between an operation and its result. Of two that begin alike, the longer one is first.
const ARROWS: [&str; 10] = ["returns", "==", "=>", "->", ":=", "⇒", "→", "⟹", "=", ":"];
/// The most characters of a key or a value.
const LONGEST: usize = 24;

/// An operation as it was written, or why it cannot be read.
pub(super) type Parsed<T = Written> = Result<T, String>;

pub(super) struct Written {
    pub(super) key: String,
    pub(super) action: Action,
    /// Whether it says how it has ended.
    pub(super) has_result: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Write,
    Read,
    Append,
    CompareAndSet,
}

/// The unread part of a bar or a row.
#[derive(Clone, Copy)]
pub(super) struct Scanner<'a> {
    pub(super) rest: &'a str,
    /// Whether the history has an operation such as `Ax`, after which `Rxy` reads the string `xy`.
    pub(super) is_one_string: bool,
}

/// Whether a text has an operation such as `Ax`.
pub(super) fn has_short_append(text: &str) -> bool {
    text.match_indices('A').any(|(place, _)| {
        let (before, after) = (&text[..place], &text[place + 1..]);
        let rest = after.trim_start_matches(char::is_alphanumeric);
        let is_value = before.ends_with(char::is_alphanumeric)
            || before.trim_end().ends_with(['=', '>', '→', '⇒', ':', '(', '"']);
        !is_value
            && !before.ends_with(')')
            && rest.len() < after.len()
            && !rest.trim_start().starts_with(['(', ')', '.'])
    })
}

/// A value as it is compared and shown.
pub(super) fn value(word: &str) -> String {
    let word = word.trim().trim_matches(QUOTES).trim_matches(['\'', '‘', '’']);
    let is_empty = ["", NIL, "null", "none", "⊥"].iter().any(|nothing| nothing.eq_ignore_ascii_case(word));
    if is_empty { NIL } else { word }.to_owned()
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || is_mark(letter)
}

fn is_number(word: &str) -> bool {
    word.parse::<i64>().is_ok()
}

impl<'a> Scanner<'a> {
    /// Reads the operation that comes next.
    pub(super) fn operation(&mut self) -> Parsed {
        let whole = self.rest;
        let name = self.take_while(|letter| is_in_word(letter) || "_.".contains(letter));
        let read = match self.after_opening() {
            Some(rest) => {
                self.rest = rest;
                self.call(name)
            }
            None if ["read", "write", "get", "put"].contains(&&*name.to_ascii_lowercase()) => {
                self.with_arguments(name, "")
            }
            None => self.short(name),
        };
        let found = || clip(whole[..whole.len() - self.rest.len()].trim());
        let written = read.map_err(|problem| match found() {
            found if found.is_empty() => say!("“{found}” {problem}", found = clip(whole), problem),
            found => say!("“{found}” {problem}", found, problem),
        })?;
        let parts = match &written.action {
            Action::Write(value) | Action::Append(value) | Action::Read(value) => [value, value],
            Action::CompareAndSet { expected, new, .. } => [expected, new],
            Action::Asks | Action::Waits => [&written.key; 2],
        };
        if parts.into_iter().chain([&written.key]).any(|part| part.chars().count() > LONGEST) {
            return Err(say!("a key or a value has at most {most} characters", most = LONGEST));
        }
        Ok(written)
    }

    /// What follows an opening parenthesis, if one comes next. Some books write `w[x]`, but a number in brackets is a time.
    fn after_opening(&self) -> Option<&'a str> {
        let next = self.rest.trim_start_matches(' ');
        next.strip_prefix('(').or(next.strip_prefix('[').filter(|rest| !rest.starts_with(char::is_numeric)))
    }

    fn take_while(&mut self, is_wanted: impl Fn(char) -> bool) -> &'a str {
        let (taken, rest) =
            self.rest.split_at(self.rest.find(|letter| !is_wanted(letter)).unwrap_or(self.rest.len()));
        self.rest = rest;
        taken
    }

    /// A word, a number, a `?` or a text in quotes.
    fn word(&mut self) -> Option<&'a str> {
        let whole = self.rest;
        if let Some((_, rest)) = whole.strip_prefix(QUOTES).and_then(|rest| rest.split_once(QUOTES)) {
            self.rest = rest;
        } else {
            let signed =
                whole.strip_prefix('-').filter(|rest| rest.starts_with(|first: char| first.is_ascii_digit()));
            self.rest = signed.unwrap_or(whole);
            self.take_while(|letter| is_in_word(letter) || "_?⊥'".contains(letter));
        }
        Some(&whole[..whole.len() - self.rest.len()]).filter(|word| !word.is_empty())
    }

    /// What follows an arrow.
    fn result(&mut self) -> Option<&'a str> {
        let rest = ARROWS.iter().find_map(|arrow| self.rest.trim_start().strip_prefix(arrow))?;
        let mut ahead = Self { rest: rest.trim_start(), ..*self };
        ahead.word().inspect(|_| *self = ahead)
    }

    /// The same after an operation that is whole without it. An arrow may then lead to the next operation instead.
    fn optional_result(&mut self) -> Option<&'a str> {
        let next = ARROWS.iter().find_map(|arrow| self.rest.trim_start().strip_prefix(arrow))?;
        if (Self { rest: next.trim_start(), ..*self }).begins_operation() { None } else { self.result() }
    }

    /// Whether an operation comes next, judged by its first word alone.
    fn begins_operation(mut self) -> bool {
        let name = self.take_while(|letter| is_in_word(letter) || "_.?".contains(letter));
        !name.is_empty() && self.after_opening().is_some()
            || name.starts_with(['W', 'R', 'A']) && (name.len() > 1 || self.is_one_string)
    }

    /// A word that follows without an arrow. After a space, it must not begin the next operation.
    fn suffix(&mut self) -> Option<&'a str> {
        let mut ahead = Self { rest: self.rest.trim_start_matches(' '), ..*self };
        let is_operation = ahead.rest.len() < self.rest.len() && ahead.begins_operation();
        ahead.word().filter(|_| !is_operation && !ahead.rest.starts_with('(')).inspect(|_| *self = ahead)
    }

    /// `W(x)1`, `put(x, 1) => ok` or `x.read() -> 1`, after the opening parenthesis.
    fn call(&mut self, name: &'a str) -> Parsed {
        let inside = self.take_while(|letter| !")]".contains(letter));
        self.rest = self.rest.get(1..).ok_or(say!("has no closing parenthesis"))?;
        self.with_arguments(name, inside)
    }

    /// An operation with this name and this text between its parentheses, whose result may follow.
    fn with_arguments(&mut self, name: &'a str, inside: &'a str) -> Parsed {
        let (object, name) =
            name.rsplit_once('.').map_or((None, name), |(object, name)| (Some(object), name));
        // Some books write the number of the process after the letter.
        let verb =
            match &*name.trim_end_matches(|last: char| last.is_numeric() || last == '_').to_ascii_lowercase()
            {
                "w" | "write" | "put" | "set" => Verb::Write,
                "r" | "read" | "get" => Verb::Read,
                "a" | "append" => Verb::Append,
                "cas" => Verb::CompareAndSet,
                _ => return Err(unknown()),
            };
        let inside = inside.split([',', '=', '→', '←']).map(|part| part.trim().trim_end_matches(':'));
        let mut arguments = Vec::from_iter(object.into_iter().chain(inside.filter(|part| !part.is_empty())));
        // After a read without a value, `Ann` is its value, but `Wy1` is the next operation.
        let next = self.rest.trim_start_matches(|letter: char| !letter.is_alphanumeric());
        let word =
            next.split(|letter: char| !letter.is_alphanumeric() && letter != '(').next().unwrap_or_default();
        let is_followed = word.contains('(')
            || word.len() > 2 && word.starts_with(['W', 'R']) && word.ends_with(char::is_numeric);
        let is_whole = arguments.len() > 1 || verb != Verb::Read || is_followed;
        let after = if is_whole { self.optional_result() } else { self.result() }.or_else(|| self.suffix());
        match verb {
            Verb::CompareAndSet => compare_and_set(&arguments, after),
            Verb::Read => {
                arguments.extend(after);
                read(&arguments, after.is_some(), self.is_one_string)
            }
            Verb::Write | Verb::Append => {
                let result = match after {
                    Some(word) if arguments.len() < 2 && !is_success(word) => {
                        arguments.push(word);
                        self.optional_result()
                    }
                    result => result,
                };
                // `W(x)` has probably lost its value, but `write(a)` has no key.
                if name.len() > 2 && arguments.len() == 1 {
                    arguments.insert(0, "");
                }
                write(verb, &arguments, result)
            }
        }
    }

    /// `Wx1`, `Rx?`, `Rx=1`, `Ax` or `Ryxb`.
    fn short(&mut self, name: &'a str) -> Parsed {
        let (verb, body) = match name.split_at_checked(1) {
            Some(("W", body)) => (Verb::Write, body),
            Some(("R", body)) => (Verb::Read, body),
            Some(("A", body)) if !body.is_empty() => (Verb::Append, body),
            _ => return Err(unknown()),
        };
        let mut arguments = Vec::from_iter(Some(body).filter(|body| !body.is_empty()));
        // A question mark or a sign ends the key.
        let attached = self.word();
        let mut result = self.optional_result();
        match verb {
            Verb::Write if self.is_one_string => {
                return Err(say!("cannot stand beside `Ax`, which appends to a single string; write `put(x,1)` and `append(x,2)`").to_owned());
            }
            _ if attached == Some("?") && body.ends_with(char::is_numeric) => {
                return Err(say!("mixes a value with `?`").to_owned());
            }
            Verb::Append => return write(verb, &arguments, result),
            _ if self.is_one_string => {
                arguments.extend(attached.or(result));
                return read(if arguments.is_empty() { &[""] } else { &arguments }, false, true);
            }
            _ => {}
        }
        match attached.or_else(|| result.take_if(|word| verb == Verb::Read || !is_success(word))) {
            Some(value) => arguments.push(value),
            None => arguments = key_and_value(body, verb)?,
        }
        if verb == Verb::Read { read(&arguments, false, false) } else { write(verb, &arguments, result) }
    }
}

fn unknown() -> String {
    say!("is no operation. A row looks like `C1: |--Wx1--| |--get(x) -> ?--|` or `C1: W(x)1 R(x)1`")
        .to_owned()
}

fn is_success(word: &str) -> bool {
    ["ok", "true", "success", "ack"].iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// Divides `x1`, `xa` or `xnil`. Other letters could be divided in several ways.
fn key_and_value(body: &str, verb: Verb) -> Parsed<Vec<&str>> {
    let letters = body.trim_end_matches(|last: char| last.is_ascii_digit());
    let after_first = body.chars().next().map_or(0, char::len_utf8);
    let (key, value) = match body.chars().count() {
        _ if letters.len() < body.len() && letters.chars().all(char::is_alphabetic) => {
            body.split_at(letters.len())
        }
        _ if body[after_first..].eq_ignore_ascii_case(NIL) => body.split_at(after_first),
        2 => body.split_at(after_first),
        0 | 1 => return if verb == Verb::Read { Ok(vec![body]) } else { Err(lacks_value()) },
        _ => {
            return Err(say!("can be divided into a key and a value in several ways; put the key in parentheses, as in `W(x)1`").to_owned());
        }
    };
    Ok(if key.is_empty() { vec![value] } else { vec![key, value] })
}

fn lacks_value() -> String {
    say!("needs a key and a value, as in `W(x)1`").to_owned()
}

fn key(word: &str) -> String {
    word.trim().trim_matches(QUOTES).trim_matches('\'').to_owned()
}

fn write(verb: Verb, arguments: &[&str], result: Option<&str>) -> Parsed {
    if result.is_some_and(|word| !is_success(word)) {
        return Err(say!(
            "can only end in `ok`; if its outcome is unknown, leave out the right end of its bar"
        )
        .to_owned());
    }
    let (key, value) = match arguments {
        [.., last] if last.contains('?') => {
            return Err(say!("writes `?`, which only a read can return").to_owned());
        }
        [only] if verb == Verb::Append || is_number(only) => (String::new(), value(only)),
        [name, word] => (key(name), value(word)),
        _ => return Err(lacks_value()),
    };
    let action = if verb == Verb::Append { Action::Append(value) } else { Action::Write(value) };
    Ok(Written { key, action, has_result: result.is_some() })
}

/// A single argument is the value if it follows the parentheses, is a number, or is read from a single string.
fn read(arguments: &[&str], ends_in_value: bool, is_one_string: bool) -> Parsed {
    let (key, word) = match arguments {
        [] => (String::new(), None),
        [only] if ends_in_value || is_one_string || is_number(only) || only.contains('?') => {
            (String::new(), Some(only))
        }
        [only] => (key(only), None),
        [name, word] => (key(name), Some(word)),
        _ => return Err(say!("has more than a key and a value").to_owned()),
    };
    let action = match word {
        None => Action::Waits,
        Some(word) if word.starts_with('?') => Action::Asks,
        Some(word)
            if is_success(word) && *word != "true" || ["timeout", "error", "failed"].contains(word) =>
        {
            return Err(say!(
                "ends in no value; give the value that it reads, or leave out a read that has failed"
            )
            .to_owned());
        }
        Some(word) if word.contains('?') => return Err(say!("mixes a value with `?`").to_owned()),
        Some(word) => Action::Read(value(word)),
    };
    Ok(Written { key, has_result: word.is_some(), action })
}

fn compare_and_set(arguments: &[&str], result: Option<&str>) -> Parsed {
    let is_failure =
        |word: &str| ["error", "false", "fail", "failed"].iter().any(|it| it.eq_ignore_ascii_case(word));
    let (name, expected, new) = match arguments {
        [expected, new] => ("", expected, new),
        [name, expected, new] => (*name, expected, new),
        _ => {
            return Err(
                say!("needs a key, the expected value and the new one, as in `cas(x,1,2) => ok`").to_owned()
            );
        }
    };
    if result.is_some_and(|word| !is_success(word) && !is_failure(word))
        || [expected, new].iter().any(|it| it.contains('?'))
    {
        return Err(say!("must have two values, and end in `=> ok` or `=> false`").to_owned());
    }
    let has_failed = result.is_some_and(is_failure);
    let action = Action::CompareAndSet { expected: value(expected), new: value(new), has_failed };
    Ok(Written { key: key(name), action, has_result: result.is_some() })
}
