//! What can follow in a line that is being typed. Each phrase of the language is tried on the reader itself, so the
//! grammar is not written down a second time.

use netsplit_sim::describe::ParamKind;

use super::actions::{OPENINGS, verbs};
use super::names::is_name;
use super::system::System;
use super::words::{self, Read, Words};
use super::{Reader, read_system};
use crate::registry::presets;
use crate::registry::textbooks::TEXTBOOKS;

/// The phrases that are in no table of the reader.
const PHRASES: &str = "by/to/at/reaching/reaches/nobody/unanswered/answered by/in term/up to entry/of/be lost?/|/>/1s/has/nothing/leads/\
    does not lead/is committed/is not committed/the read returns/the read is answered/the read is not answered/\
    the write is answered/the write is not answered/gives up";
/// Where the reader takes this word, it would take any other as a new key or value.
const UNUSED_NAME: &str = "unused-name";
/// A longer line is a caption or a comment.
const LONGEST_LINE: usize = 300;

/// The ways in which a line can go on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// The end of the line that each phrase replaces.
    pub typed: String,
    /// The phrases.
    pub phrases: Vec<String>,
}

/// What can follow at the end of the line with this number. Nothing can below a mistake.
pub fn completions(text: &str, number: usize) -> Completions {
    let line = text.lines().nth(number.saturating_sub(1)).unwrap_or_default();
    if line.len() > LONGEST_LINE || line.contains('#') || Words::new(number, line).caption() != Ok(None) {
        return Completions::default();
    }
    if words::lines(text).next().is_none_or(|first| first.number >= number) {
        let systems = TEXTBOOKS.map(|textbook| format!("{} 3", textbook.name));
        return complete(line, &systems, |before, _| before.is_empty());
    }
    Context::above(text, number).map_or_else(
        |_mistake| Completions::default(),
        |mut context| complete(line, &context.phrases(), |before, phrase| context.takes(before, phrase)),
    )
}

/// The phrases that begin with as many of the line's last words as possible, and can follow the others.
fn complete(line: &str, all: &[String], mut takes: impl FnMut(&str, &str) -> bool) -> Completions {
    let starts = [0].into_iter().chain(line.match_indices([' ', ',']).map(|(at, _)| at + 1));
    let mut found = starts.map(|start| {
        let (before, typed) = line.split_at(start);
        let begun = all.iter().filter(|phrase| phrase.to_lowercase().starts_with(&typed.to_lowercase()));
        let phrases = begun.filter(|phrase| takes(before, phrase)).cloned().collect();
        Completions { typed: typed.to_owned(), phrases }
    });
    found.find(|found| !found.phrases.is_empty()).unwrap_or_default()
}

/// What has been read above a line.
struct Context {
    system: System,
    reader: Reader,
}

impl Context {
    fn above(text: &str, number: usize) -> Read<Self> {
        let (system, above) = read_system(words::lines(text).take_while(|words| words.number < number))?;
        let (_, mut reader) = Reader::new(&system, &Vec::from_iter(words::lines(text)))?;
        above.into_iter().try_for_each(|words| reader.add(words))?;
        Ok(Self { system, reader })
    }

    fn phrases(&self) -> Vec<String> {
        let Reader { about, facts, glossary, .. } = &self.reader;
        let (names, facts) = (&glossary.names, facts.sequences());
        let mut all = Vec::from_iter(verbs().map(str::to_owned));
        all.extend(facts.timers.iter().map(|(name, _)| format!("{name} timer fires")));
        all.extend(names.servers.iter().chain(&names.clients).cloned());
        all.extend(OPENINGS.into_iter().chain(PHRASES.split('/')).map(str::to_owned));
        for (_, value) in &names.values {
            all.extend(["", " is committed", " is not committed"].map(|rest| [value, rest].concat()));
        }
        all.extend(self.settings());
        all.extend(facts.messages.iter().map(|(name, _)| format!("{name} from")));
        all.extend(about.orders.iter().map(|order| order.name.to_owned()));
        all.extend(about.properties.iter().map(|property| format!("{} is violated", property.name)));
        all
    }

    fn settings(&self) -> Vec<String> {
        let flaws = self.system.about.flaws.iter().map(|flaw| flaw.name);
        let mut all = Vec::from_iter(["set", "flaw"].into_iter().chain(flaws).map(str::to_owned));
        let known = presets::all_names(self.system.textbook.protocol);
        all.extend(known.iter().map(|name| format!("{}={name}", presets::PARAMETER)));
        for param in self.system.about.params.iter().filter(|param| param.name != presets::PARAMETER) {
            let values = match &param.kind {
                ParamKind::Choice { options } => options.iter().map(|(option, _)| *option).collect(),
                ParamKind::Switch { .. } => vec!["true", "false"],
                _ => vec![""],
            };
            all.extend(values.iter().map(|value| format!("{}={value}", param.name)));
        }
        all
    }

    fn takes(&mut self, before: &str, phrase: &str) -> bool {
        let is_repeated = phrase != "|" && Words::new(1, before).has(phrase);
        let first = phrase.split([' ', '=']).next().unwrap_or_default();
        let may_be_new =
            is_name(first) || first.starts_with(char::is_numeric) || before.trim_end().ends_with('=');
        !is_repeated && self.can_begin(before, phrase) && !(may_be_new && self.can_begin(before, UNUSED_NAME))
    }

    /// Whether a line can begin with these two parts.
    fn can_begin(&mut self, before: &str, phrase: &str) -> bool {
        let line = [before, phrase].concat();
        let words = Words::new(1, &line);
        let read = if self.reader.lines.is_empty() && words.clone().eat("set/flaw") {
            self.system.clone().extend(words).map(drop)
        } else {
            let kept = (self.reader.glossary.clone(), self.reader.waited);
            let read = self.reader.line(words).map(drop);
            (self.reader.glossary, self.reader.waited) = kept;
            read
        };
        read.err().is_none_or(|mistake| mistake.is_unfinished)
    }
}
