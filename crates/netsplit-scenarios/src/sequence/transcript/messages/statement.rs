//! Reads the lines that say what happens.

use std::collections::BTreeSet;

use netsplit_sim::id::{Link, NodeId};
use netsplit_words::say;

use super::{Clocks, ProcessId};
use crate::document::error::clip;
use crate::sequence::read::names::position;
use crate::sequence::read::words::{QUOTES, Read, Words};

/// The most characters of a label or of an event's name. A longer one would not fit between two lanes.
const LONGEST: usize = 40;
pub(super) const VERBS: [&str; 6] = ["does", "sends", "broadcasts", "receives", "crashes", "restarts"];
pub(super) const CLOCKS: [(&str, Clocks); 3] =
    [("none", Clocks::None), ("lamport", Clocks::Lamport), ("vector", Clocks::Vector)];
/// The words with which a line can begin, apart from the name of a process.
pub(super) const OPENINGS: [&str; 6] = ["is", "which", "expect", "cut", "heal", "set"];

pub(super) enum Statement<'a> {
    Clocks(Clocks),
    Does(ProcessId, Heading<'a>),
    Sends(Sending<'a>),
    Receives(Receiving<'a>),
    Crashes(Vec<ProcessId>),
    Restarts(Vec<ProcessId>),
    Cut(BTreeSet<Link>),
    Heal,
}

/// What an author writes beside an event.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Heading<'a> {
    /// A word that no other event has.
    pub(super) name: Option<&'a str>,
    /// Any text in quotes.
    pub(super) note: Option<&'a str>,
}

pub(super) struct Sending<'a> {
    pub(super) from: ProcessId,
    pub(super) label: &'a str,
    pub(super) to: Vec<ProcessId>,
    /// The receivers whose copies are not lost.
    pub(super) reaching: Vec<ProcessId>,
    pub(super) is_broadcast: bool,
    pub(super) heading: Heading<'a>,
}

pub(super) struct Receiving<'a> {
    pub(super) at: ProcessId,
    /// An empty one fits any message.
    pub(super) label: &'a str,
    pub(super) from: Option<ProcessId>,
    pub(super) heading: Heading<'a>,
}

pub(super) fn link(from: ProcessId, to: ProcessId) -> Link {
    Link::new(NodeId::server(from as u16), NodeId::server(to as u16))
}

/// Reads the words of a line, given the names of the processes.
#[derive(Clone, Copy)]
pub(super) struct Grammar<'n>(pub(super) &'n [String]);

impl Grammar<'_> {
    /// A line that is no question and no expectation.
    pub(super) fn statement<'a>(self, mut words: Words<'a>) -> Read<Statement<'a>> {
        let words = &mut words;
        let statement = if words.eat("set") {
            words.expect("clocks/clock")?;
            words.expect("=")?;
            Statement::Clocks(words.choose(say!("a value"), &CLOCKS)?)
        } else if words.eat("cut") {
            Statement::Cut(self.sides(words)?)
        } else if words.eat("heal") {
            Statement::Heal
        } else {
            self.of_processes(words)?
        };
        words.end().map(|()| statement)
    }

    fn of_processes<'a>(self, words: &mut Words<'a>) -> Read<Statement<'a>> {
        let subjects = self.list(words);
        let Some(&subject) = subjects.first() else {
            let choices = Vec::from_iter(self.0.iter().map(String::as_str).chain(OPENINGS));
            return Err(words.expected(say!("a process, a question or `expect`"), &choices));
        };
        if words.eat("crashes/crash") {
            Ok(Statement::Crashes(subjects))
        } else if words.eat("restarts/restart") {
            Ok(Statement::Restarts(subjects))
        } else if subjects.len() > 1 {
            Err(words.mistake(say!("an event belongs to one process; give each a line of its own")))
        } else if words.eat("does") {
            let heading = heading(words)?;
            match words.peek() {
                Some(_) => {
                    Err(words
                        .mistake(say!("an event’s name is one word; put several words in quotes, and give each event a line of its own")))
                }
                None => Ok(Statement::Does(subject, heading)),
            }
        } else if words.eat("sends") {
            self.sending(subject, false, words)
        } else if words.eat("broadcasts") {
            self.sending(subject, true, words)
        } else if words.eat("receives/delivers") {
            self.receiving(subject, words)
        } else {
            let arrow = || Some(words.correction(vec![from_arrow(words.text)?]));
            let respelled = words.respelled(&VERBS).map(|line| words.correction(vec![line]));
            Err(words.expected_offering(say!("what the process does"), &VERBS, respelled.or_else(arrow)))
        }
    }

    fn sending<'a>(self, from: ProcessId, is_broadcast: bool, words: &mut Words<'a>) -> Read<Statement<'a>> {
        let label = label(words, &["to", "reaching", "as"])?;
        let mut heading = named(words)?;
        let to = if is_broadcast {
            if words.clone().eat("to") {
                return Err(
                    words.mistake(say!("a broadcast goes to all; to choose the receivers, write `sends`"))
                );
            }
            (0..self.0.len()).collect()
        } else {
            words.expect("to")?;
            self.some(words)?
        };
        let mut reaching = to.clone();
        loop {
            if words.eat("reaching") {
                reaching = if words.eat("nobody") { Vec::new() } else { self.some(words)? };
                if let Some(other) = reaching.iter().find(|process| !to.contains(process)) {
                    let name = &self.0[*other];
                    return Err(words
                        .mistake(&say!("the message is not sent to {name}, so it cannot reach it", name)));
                }
                reaching.extend(is_broadcast.then_some(from));
            } else if heading == Heading::default() && words.clone().eat("as") {
                heading = named(words)?;
            } else {
                return Ok(Statement::Sends(Sending { from, label, to, reaching, is_broadcast, heading }));
            }
        }
    }

    fn receiving<'a>(self, at: ProcessId, words: &mut Words<'a>) -> Read<Statement<'a>> {
        let label = label(words, &["from", "as"])?;
        let from = words.eat("from").then(|| self.process(words)).transpose()?;
        if label.is_empty() && from.is_none() {
            return Err(words.expected(say!("the label of a message"), &[]));
        }
        Ok(Statement::Receives(Receiving { at, label, from, heading: named(words)? }))
    }

    /// `A | B, C`, or `A > B` for one direction.
    fn sides(self, words: &mut Words<'_>) -> Read<BTreeSet<Link>> {
        let mut earlier = self.some(words)?;
        let mut links = BTreeSet::new();
        while links.is_empty() || words.peek().is_some() {
            let is_one_way = words.eat(">");
            if !is_one_way {
                words.expect("|")?;
            }
            let side = self.some(words)?;
            if let Some(twice) = side.iter().find(|process| earlier.contains(process)) {
                return Err(words.mistake(&say!("“{name}” is listed twice", name = self.0[*twice])));
            }
            for (&from, &to) in earlier.iter().flat_map(|from| side.iter().map(move |to| (from, to))) {
                links.insert(link(from, to));
                links.extend((!is_one_way).then(|| link(to, from)));
            }
            earlier.extend(side);
        }
        Ok(links)
    }

    pub(super) fn find(self, words: &mut Words<'_>) -> Option<ProcessId> {
        words.take(|word| position(self.0, word).map(usize::from))
    }

    pub(super) fn process(self, words: &mut Words<'_>) -> Read<ProcessId> {
        let names = || Vec::from_iter(self.0.iter().map(String::as_str));
        self.find(words).ok_or_else(|| words.expected(say!("a process"), &names()))
    }

    /// Any number of different processes. One that is called like the word that could follow them must come first.
    fn list(self, words: &mut Words<'_>) -> Vec<ProcessId> {
        let mut all = Vec::new();
        let is_grammar = |words: &Words<'_>| VERBS.iter().chain(&["as"]).any(|word| words.clone().eat(word));
        while let Some(process) = (all.is_empty() || !is_grammar(words)).then(|| self.find(words)).flatten() {
            if !all.contains(&process) {
                all.push(process);
            }
        }
        all
    }

    fn some(self, words: &mut Words<'_>) -> Read<Vec<ProcessId>> {
        self.process(&mut words.clone()).map(|_| self.list(words))
    }
}

/// The line for `A -> B: m1`, as other tools write it.
fn from_arrow(line: &str) -> Option<String> {
    let (from, rest) = line.split_once(['-', '→'])?;
    let (to, label) = rest.trim_start_matches(['-', '>']).split_once(':')?;
    let quote = if label.trim().contains(' ') { "\"" } else { "" };
    Some(format!("{} sends {quote}{}{quote} to {}", from.trim(), label.trim(), to.trim()))
}

/// The text between quotes, or else all up to one of these words. It may be empty.
pub(super) fn label<'a>(words: &mut Words<'a>, ends: &[&str]) -> Read<&'a str> {
    let unread = words.unread();
    let label = if let Some(quoted) = unread.strip_prefix(QUOTES) {
        let unclosed = || words.mistake(say!("the label has no closing quote"));
        let (label, _) = quoted.split_once(QUOTES).ok_or_else(unclosed)?;
        let mut rest = quoted[label.len()..].chars();
        rest.next();
        words.skip_to(rest.as_str());
        label.trim()
    } else {
        let is_end = |word: &str| ends.iter().any(|end| end.eq_ignore_ascii_case(word));
        while words.take(|word| (!is_end(word)).then_some(())).is_some() {}
        let label = unread[..unread.len() - words.unread().len()].trim_end().trim_end_matches(',');
        // “m1 except C” must not pass for a label, but `put(x, 1)` may.
        let outside = [label.split('(').next(), label.rsplit(')').next().filter(|_| label.contains('('))];
        if outside
            .into_iter()
            .flatten()
            .any(|part| part.contains(|letter: char| letter == ',' || letter.is_whitespace()))
        {
            return Err(words.mistake(&say!(
                "“{label}” is more than one word; if it is one label, put it in quotes. Each message has a line of its own, and `reaching B` lets only B get it",
                label = clip(label)
            )));
        }
        label
    };
    short(words, label)
}

fn named<'a>(words: &mut Words<'a>) -> Read<Heading<'a>> {
    if words.eat("as") { heading(words) } else { Ok(Heading::default()) }
}

/// `a`, `"x = 5"` or `"x = 5" as a`.
fn heading<'a>(words: &mut Words<'a>) -> Read<Heading<'a>> {
    if !words.unread().starts_with(QUOTES) {
        return Ok(Heading { name: Some(event_name(words)?), note: None });
    }
    let note = label(words, &[])?;
    if note.is_empty() {
        return Err(words.mistake(say!("there is nothing between the quotes")));
    }
    Ok(Heading { name: words.eat("as").then(|| event_name(words)).transpose()?, note: Some(note) })
}

fn event_name<'a>(words: &mut Words<'a>) -> Read<&'a str> {
    let name = words.take(|word| (word.starts_with(char::is_alphanumeric)).then_some(word));
    short(words, name.ok_or_else(|| words.expected(say!("a word that names the event"), &[]))?)
}

fn short<'a>(words: &Words<'_>, text: &'a str) -> Read<&'a str> {
    if text.chars().count() > LONGEST {
        return Err(words.mistake(&say!("a label or a name has at most {most} characters", most = LONGEST)));
    }
    Ok(text)
}
