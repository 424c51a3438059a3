//! Reads the parts of one form. Most attempts fail, so a [`Miss`] is not worded here.

use std::collections::BTreeSet;

use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::Reader;
use super::names::{NewRequest, is_name, is_word};
use super::words::Words;
use crate::document::written_form::cuts::links;
use crate::sequence::forms::{Form, Part, usual};
use crate::sequence::line::{Arguments, Nodes, Wanted, Written};

/// The longest time that all `wait` lines take together.
const LONGEST_WAIT: SimDuration = SimDuration::from_secs(120);
/// The furthest that a clock is behind or ahead.
const MOST_SKEW: SimDuration = SimDuration::from_secs(24 * 3_600);

/// Why a line does not have a form, at the word where reading has stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Miss {
    /// This part should come next.
    Part(Part),
    /// The line should end, or go on with one of these phrases.
    End(Vec<String>),
    /// Something else should come next, of which these are the choices.
    Expected(String, Vec<String>),
    /// The words have the form, but cannot be meant so.
    Problem(String),
}

pub(super) type Match<T = ()> = Result<T, Miss>;

/// What has been read of a line.
#[derive(Default)]
pub(super) struct Filled<'a> {
    pub(super) arguments: Arguments,
    /// Its key and its value get their numbers only once the whole line is known to be right.
    pub(super) request: Option<NewRequest<'a>>,
}

impl Reader {
    /// Reads all parts of a form, but not its clauses.
    pub(super) fn parts<'a>(&self, form: &Form, words: &mut Words<'a>) -> Match<Filled<'a>> {
        let mut filled = Filled::default();
        filled.arguments.own = form.own;
        for (place, part) in form.parts.iter().enumerate() {
            // A list of servers is read even where one is wanted, so that the mistake can say so.
            if place == 0 && *part == Part::Subject {
                self.part(Part::Subject, &mut words.clone(), &mut filled)?;
                self.part(Part::Servers, words, &mut filled)?;
            } else {
                self.part(*part, words, &mut filled)?;
            }
        }
        if form.parts.first() == Some(&Part::Subject) && filled.arguments.servers.len() > 1 {
            let problem = say!("“{phrase}” takes one server; write a line for each", phrase = keyword(form));
            return Err(Miss::Problem(problem));
        }
        Ok(filled)
    }

    fn part<'a>(&self, part: Part, words: &mut Words<'a>, filled: &mut Filled<'a>) -> Match {
        let Filled { arguments: it, request } = filled;
        let miss = || Miss::Part(part);
        let glossary = &self.glossary;
        match part {
            Part::Phrase(phrases) => words.eat(phrases).then_some(()).ok_or_else(miss)?,
            Part::Optional(word) => _ = words.eat(word),
            Part::Is => it.is_true = words.eat("is").then(|| !words.eat("not")).ok_or_else(miss)?,
            Part::Subject => it.server = words.take(|word| glossary.find_server(word)).ok_or_else(miss)?,
            Part::Servers => it.servers = self.servers(words)?,
            Part::Receiver => it.receiver = words.take(|word| glossary.find_server(word)).ok_or_else(miss)?,
            Part::Client => it.client = Some(words.take(|word| glossary.find_client(word)).ok_or_else(miss)?),
            Part::NewValue => {
                let key = key_before_value(words).ok_or_else(miss)?;
                let value = words.take(|word| is_word(word).then_some(word)).ok_or_else(miss)?;
                *request = Some(NewRequest::Write(key, value));
            }
            Part::KeyToRead => *request = Some(NewRequest::Read(self.key(words)?)),
            Part::KeyToDelete => *request = Some(NewRequest::Delete(self.key(words)?)),
            Part::Value => it.values = vec![self.written(words)?],
            Part::Values => it.values = self.values(words)?,
            Part::Index => {
                it.index = words.take(|word| word.parse().ok().filter(|it| *it > 0)).ok_or_else(miss)?;
            }
            Part::Time => it.time = self.time(words)?,
            Part::ClockOffset => {
                it.clock_offset = clock_offset(words)?;
                it.words.push((it.clock_offset / 1_000_000).to_string());
            }
            Part::Sides => it.links = self.cut(words)?,
            Part::To => _ = words.eat("to"),
            Part::Role => it.words.push(
                self.about.roles[usize::from(words.find(&self.choices(part)).ok_or_else(miss)?)]
                    .name
                    .to_owned(),
            ),
            Part::OwnServer => {
                it.words.push(
                    glossary.names.node(words.take(|word| glossary.find_server(word)).ok_or_else(miss)?),
                );
            }
            Part::OwnWord => it.words.push(own_word(words).ok_or_else(miss)?.to_owned()),
            Part::OwnWords => it.words.push(own_words(words).ok_or_else(miss)?),
            Part::Carried => it.wanted = self.wanted(words).ok_or_else(miss)?,
            Part::Sender => {
                it.wanted.sender = Some(words.take(|word| glossary.find_server(word)).ok_or_else(miss)?);
            }
            Part::Timer | Part::Message | Part::Order | Part::Property | Part::Field => {
                it.choice = words.find(&self.choices(part)).ok_or_else(miss)?;
            }
        }
        Ok(())
    }

    /// The protocol's names for a blank, with their numbers.
    pub(super) fn choices(&self, part: Part) -> Vec<(&'static str, u16)> {
        let facts = self.facts.sequences();
        match part {
            Part::Timer => facts.timers.iter().map(|(name, timer)| (*name, timer.0.into())).collect(),
            Part::Message | Part::Carried => {
                facts.messages.iter().map(|(name, kind)| (*name, (*kind).into())).collect()
            }
            Part::Order => self.about.orders.iter().map(|order| order.name).zip(0..).collect(),
            Part::Property => {
                let names = self.about.properties.iter().map(|it| it.name).zip(0..);
                let short = |(name, number): (&'static str, u16)| {
                    Some((name.strip_prefix("always-").or(name.strip_prefix("never-"))?, number))
                };
                names.clone().chain(names.filter_map(short).filter(|_| facts.script.is_some())).collect()
            }
            Part::Field => facts.script.iter().flat_map(|script| script.fields).copied().zip(0..).collect(),
            // The first role is that of clients, and the last that of a server which has set none.
            Part::Role => self
                .about
                .roles
                .iter()
                .map(|it| it.name)
                .zip(0..)
                .take(self.about.roles.len() - 1)
                .skip(1)
                .collect(),
            _ => Vec::new(),
        }
    }

    /// What can stand in a part, as far as that can be listed.
    pub(super) fn vocabulary(&self, part: Part) -> Vec<String> {
        let names = &self.glossary.names;
        let values = || names.values.iter().map(|(_, word)| word.clone());
        match part {
            Part::Phrase(phrases) => vec![usual(phrases).to_owned()],
            Part::Is => vec!["is".to_owned(), "is not".to_owned()],
            Part::Subject | Part::Servers | Part::Receiver | Part::OwnServer | Part::Sender => {
                names.servers.clone()
            }
            Part::To => vec!["to".to_owned()],
            Part::Client => names.clients.clone(),
            Part::Sides => [&names.servers[..], &names.clients].concat(),
            Part::Value => values().collect(),
            Part::Values => values().chain(["nothing".to_owned()]).collect(),
            _ => self.choices(part).into_iter().map(|(name, _)| name.to_owned()).collect(),
        }
    }

    /// `prepare`, `m1` or `prepare 2`.
    fn wanted(&self, words: &mut Words<'_>) -> Option<Wanted> {
        // Otherwise the first word of any line would pass for one that a message carries.
        let may_be_word = words.has("from") || words.has_read("receives");
        let kind = words.find(&self.choices(Part::Carried));
        let word =
            words.take(|word| (is_word(word) && (may_be_word || kind.is_some())).then(|| word.to_owned()));
        (kind.is_some() || word.is_some()).then_some(Wanted { sender: None, kind, word })
    }

    /// One server or more.
    pub(super) fn servers(&self, words: &mut Words<'_>) -> Match<Nodes> {
        let servers =
            Nodes::from_iter(std::iter::from_fn(|| words.take(|word| self.glossary.find_server(word))));
        if servers.is_empty() { Err(Miss::Part(Part::Servers)) } else { Ok(servers) }
    }

    fn key<'a>(&self, words: &mut Words<'a>) -> Match<Option<&'a str>> {
        let name = words.take(|word| is_name(word).then_some(word));
        match name.filter(|name| self.glossary.is_only_a_value(name)) {
            Some(value) => Err(Miss::Problem(say!(
                "“{value}” is a value, not a key; leave it out, and add the line `expect the \
                 read returns {value}`",
                value
            ))),
            None => Ok(name),
        }
    }

    /// `A` or `x=7`, as an earlier line has written it. A misspelt value would be “not committed” for ever.
    fn written(&self, words: &mut Words<'_>) -> Match<Written> {
        let unknown = |name| Miss::Problem(say!("no earlier line writes the key “{name}”", name));
        let key = key_before_value(words).ok_or(Miss::Part(Part::Value))?;
        let key = key.map(|name| self.glossary.find_key(name).ok_or_else(|| unknown(name))).transpose()?;
        words.take(|word| self.glossary.find_written(key, word)).ok_or(Miss::Part(Part::Value))
    }

    fn values(&self, words: &mut Words<'_>) -> Match<Vec<Written>> {
        if words.eat("nothing") {
            return Ok(Vec::new());
        }
        let mut values = vec![self.written(words)?];
        while words.peek().is_some() {
            values.push(self.written(words)?);
        }
        Ok(values)
    }

    fn time(&self, words: &mut Words<'_>) -> Match<SimDuration> {
        let time =
            duration(words.rest()).filter(|time| *time > SimDuration::ZERO).ok_or(Miss::Part(Part::Time))?;
        while words.take(Some).is_some() {}
        if self.waited + time > LONGEST_WAIT {
            return Err(Miss::Problem(say!(
                "a sequence waits for at most {most} in all; `set` shorter timeouts instead",
                most = LONGEST_WAIT
            )));
        }
        Ok(time)
    }

    fn cut(&self, words: &mut Words<'_>) -> Match<BTreeSet<Link>> {
        let mut earlier = self.side(words, &Nodes::new())?;
        if words.eat(">") {
            return Ok(links(&earlier, &self.side(words, &earlier)?).collect());
        }
        if words.peek() != Some("|") {
            return Err(Miss::Expected(
                say!("a server, or `|` or `>` and the other side").to_owned(),
                Vec::new(),
            ));
        }
        let mut cuts = BTreeSet::new();
        while words.eat("|") {
            let side = self.side(words, &earlier)?;
            cuts.extend(links(&earlier, &side).flat_map(|link| [link, link.reversed()]));
            earlier.extend(side);
        }
        Ok(cuts)
    }

    fn side(&self, words: &mut Words<'_>, others: &Nodes) -> Match<Nodes> {
        let side = Nodes::from_iter(std::iter::from_fn(|| words.take(|word| self.node(word))));
        if let Some(name) = words.peek().filter(|word| is_name(word)) {
            let what = say!("a server, or a client that has a line such as `{name} reads at …`", name);
            return Err(Miss::Expected(what, self.vocabulary(Part::Sides)));
        }
        match side.intersection(others).next() {
            Some(twice) => Err(Miss::Problem(say!(
                "“{name}” can be on only one side",
                name = self.glossary.names.node(*twice)
            ))),
            None if side.is_empty() => Err(Miss::Part(Part::Sides)),
            None => Ok(side),
        }
    }

    pub(super) fn node(&self, word: &str) -> Option<NodeId> {
        self.glossary.find_server(word).or_else(|| self.glossary.find_client(word))
    }
}

/// The phrase by which a message names a form: its last one before any preposition.
pub(super) fn keyword(form: &Form) -> &'static str {
    let phrases =
        form.parts.iter().filter_map(|part| if let Part::Phrase(it) = part { Some(usual(it)) } else { None });
    phrases.rev().find(|phrase| *phrase != "at").unwrap_or_default()
}

/// `1.5s` or `2 seconds`.
fn duration(words: &[&str]) -> Option<SimDuration> {
    // A comma is no decimal point, and must not turn 1,5s into 15s.
    let has_one_number = !words.iter().skip(1).any(|word| word.starts_with(char::is_numeric));
    let written = words.concat().to_ascii_lowercase().replace("seconds", "s").replace("second", "s");
    written.parse().ok().filter(|_| has_one_number)
}

/// `5s behind`, as the nanoseconds by which a clock is ahead.
fn clock_offset(words: &mut Words<'_>) -> Match<i64> {
    if words.eat("right") {
        return Ok(0);
    }
    let is_direction = |word: &&str| ["behind", "ahead"].iter().any(|it| word.eq_ignore_ascii_case(it));
    let length = words.rest().iter().position(is_direction).ok_or(Miss::Part(Part::ClockOffset))?;
    let time = duration(&words.rest()[..length]).ok_or(Miss::Part(Part::ClockOffset))?;
    if time > MOST_SKEW {
        return Err(Miss::Problem(say!("a clock is at most a day behind or ahead").to_owned()));
    }
    let sign = if words.rest()[length].eq_ignore_ascii_case("ahead") { 1 } else { -1 };
    words.position += length + 1;
    Ok(sign * time.0.cast_signed())
}

/// The key in `x=7`, if one comes next. `None` if that is no name.
fn key_before_value<'a>(words: &mut Words<'a>) -> Option<Option<&'a str>> {
    if words.rest().get(1) != Some(&"=") {
        return Some(None);
    }
    let key = words.take(|word| is_name(word).then_some(word))?;
    words.eat("=").then_some(Some(key))
}

/// An argument for a script's function.
fn own_word<'a>(words: &mut Words<'a>) -> Option<&'a str> {
    if words.eat("nothing") { Some("nothing") } else { words.take(|word| is_word(word).then_some(word)) }
}

/// The rest of a line as a list, with spaces between its items. It may be in brackets or quotes, as scripts write it.
fn own_words(words: &mut Words<'_>) -> Option<String> {
    words.peek()?;
    words.eat("nothing");
    let items = std::iter::from_fn(|| words.take(|word| Some(word.trim_matches(['[', ']', '"']))));
    Some(Vec::from_iter(items.filter(|item| !item.is_empty())).join(" "))
}
