//! Writes a loose line in one form, by filling that form's blanks with what the line names.

use netsplit_sim::id::NodeId;

use super::Reader;
use super::audience::UNANSWERED;
use super::loose_line::{CueMatch, LooseLine};
use super::words::{Words, folded};
use crate::sequence::forms::{Clauses, Form, Kind, Part};
use crate::sequence::line::Action;

/// One attempt.
pub(super) struct Guess<'a> {
    reader: &'a Reader,
    line: &'a LooseLine<'a>,
    form: &'static Form,
    cue: CueMatch,
    /// The servers that the line is about, and the others that it names.
    subjects: Vec<NodeId>,
    others: Vec<NodeId>,
    /// Whether the line says that this cannot happen.
    pub(super) is_denied: bool,
}

impl<'a> Guess<'a> {
    /// `None` unless the line has one of the form's cues, or if the form would say the opposite of the line.
    pub(super) fn of(reader: &'a Reader, line: &'a LooseLine<'a>, form: &'static Form) -> Option<Self> {
        let cue = line.find(form.cues).filter(|_| !line.is_inquiry || form.kind.is_inquiry())?;
        // What a script does is said by its own lines. Such a line is no expectation in other words, and no restart.
        let is_of_own_line = form.kind.is_inquiry() && !line.is_inquiry || line.has("step down/resign");
        if reader.facts.sequences().script.is_some() && is_of_own_line {
            return None;
        }
        let mut guess =
            Self { reader, line, form, cue, subjects: Vec::new(), others: line.servers(), is_denied: false };
        guess.subjects = guess.subjects();
        guess.others.retain(|id| !guess.subjects.contains(id));
        match line.negation() {
            Some(place) if !cue.is_negative && !form.parts.contains(&Part::Is) => guess.negated_at(place),
            _ => Some(guess),
        }
    }

    /// A negation leaves out the servers after it, or denies an election. No other form can say it.
    fn negated_at(mut self, place: usize) -> Option<Self> {
        if place < self.cue.start {
            self.is_denied = true;
            return (self.form.clauses == Clauses::Voters && !self.cue.is_passive).then_some(self);
        }
        let left_out = Vec::from_iter(self.line.words[place..].iter().filter_map(|word| word.server));
        self.others.retain(|id| !left_out.contains(id));
        if self.others.is_empty() {
            self.others = self.reader.all_servers();
            self.others.retain(|id| !left_out.contains(id) && !self.subjects.contains(id));
        }
        let can_say =
            self.form.clauses.reaching().is_some() && !left_out.is_empty() && !self.others.is_empty();
        can_say.then_some(self)
    }

    /// How well the form fits: by its cue, and then by how many of its blanks the line names.
    pub(super) fn fit(&self) -> (usize, usize) {
        (self.cue.letters, self.form.parts.iter().filter(|part| self.named(**part).is_some()).count())
    }

    /// The form for each subject, unless it has a blank that cannot be filled.
    pub(super) fn lines(&self) -> Option<Vec<String>> {
        if self.form.parts.contains(&Part::NewValue) && self.line.values_after(self.cue.start) > 1 {
            return None;
        }
        if !self.form.parts.contains(&Part::Subject) {
            return Some(vec![self.line_about(None)?]);
        }
        let lines = self.subjects.iter().map(|id| self.line_about(Some(*id))).collect::<Option<Vec<_>>>()?;
        (!lines.is_empty()).then_some(lines)
    }

    fn line_about(&self, subject: Option<NodeId>) -> Option<String> {
        let blank = |part: &Part| match part {
            Part::Subject => Some(self.reader.list(subject.as_slice())),
            _ => self.named(*part).or_else(|| self.usual(*part)),
        };
        let blanks =
            self.form.parts.iter().filter(|part| part.is_blank()).map(blank).collect::<Option<Vec<_>>>()?;
        let mut line = self.form.written(&blanks);
        if let ([Part::Servers, Part::Phrase(verbs)], [_, _, ..]) = (self.form.parts, &self.subjects[..]) {
            // The second phrase of a fault is its plural.
            line = format!("{} {}", blanks[0], verbs.split('/').nth(1)?);
        }
        if self.form.clauses.reaching().is_some() && !self.others.is_empty() {
            line = format!("{line}{} {}", self.form.clauses.opening(), self.reader.list(&self.others));
        }
        if let Some(epoch) =
            self.line.number_after("term/ballot").filter(|_| self.form.clauses == Clauses::Voters)
        {
            line = format!("{line} in term {epoch}");
        }
        if self.form.clauses != Clauses::None && self.line.has("unanswered/no answer/no reply/without answer")
        {
            line = format!("{line}, {UNANSWERED}");
        }
        Some(line)
    }

    fn subjects(&self) -> Vec<NodeId> {
        let words = &self.line.words;
        let skipped = if self.cue.is_passive { self.cue.start } else { 0 };
        let first = (skipped..words.len()).find(|place| words[*place].server.is_some());
        let is_receiver = |place: usize| {
            self.form.clauses == Clauses::Followers
                && place > 0
                && ["to", "on"].contains(&words[place - 1].text)
        };
        match first.filter(|place| !is_receiver(*place)) {
            Some(first) => {
                let list =
                    words[first..].iter().take_while(|it| it.server.is_some() || it.lowercase == "and");
                let takes_several = first < self.cue.start || self.form.parts.contains(&Part::Servers);
                list.filter_map(|word| word.server).take(if takes_several { usize::MAX } else { 1 }).collect()
            }
            None if self.line.has("followers/others") && self.form.parts.contains(&Part::Servers) => {
                let leader = self.reader.last_elected();
                self.reader.all_servers().into_iter().filter(|id| *id != leader).collect()
            }
            None if self.line.has("leader/primary") => vec![self.reader.last_elected()],
            None if self.form.clauses == Clauses::None && self.line.has("all/every") => {
                self.reader.all_servers()
            }
            // A fault or an election is never guessed for a server that nobody has named.
            None if self.form.kind == Kind::Request
                || self.form.kind.is_inquiry()
                || self.form.clauses == Clauses::Followers
                || self.form.parts.contains(&Part::Timer) =>
            {
                vec![self.reader.last_elected()]
            }
            None => Vec::new(),
        }
    }

    /// What the line says for a blank.
    fn named(&self, part: Part) -> Option<String> {
        let (line, glossary) = (self.line, &self.reader.glossary);
        let texts = || line.words.iter().filter(|word| word.server.is_none()).map(|word| word.text);
        let written = || texts().filter(|word| glossary.find_written(None, word).is_some());
        match part {
            Part::Servers => (!self.subjects.is_empty()).then(|| self.reader.list(&self.subjects)),
            Part::Receiver if self.form.parts[0] == Part::Receiver => {
                self.subjects.first().map(|id| glossary.names.node(*id))
            }
            Part::Sender if self.form.parts[0] != Part::Receiver => {
                self.subjects.first().map(|id| glossary.names.node(*id))
            }
            Part::Receiver => self.others.first().map(|id| glossary.names.node(*id)),
            Part::Client => texts().find(|word| glossary.find_client(word).is_some()).map(str::to_owned),
            Part::NewValue => line.new_value(self.cue.start).filter(|word| !glossary.is_only_a_value(word)),
            Part::KeyToRead | Part::KeyToDelete => line.key().map(str::to_owned),
            Part::Value => written().next_back().map(str::to_owned),
            Part::Values if line.has("nothing/empty") => Some("nothing".to_owned()),
            Part::Values => Some(Vec::from_iter(written()).join(" ")).filter(|values| !values.is_empty()),
            Part::Index => line.number_after("entry/index/slot").map(str::to_owned),
            Part::Time => line.time(),
            Part::Sides => self.sides(),
            Part::Sender => self.others.last().map(|id| glossary.names.node(*id)),
            Part::OwnServer | Part::OwnWord | Part::OwnWords | Part::ClockOffset => None,
            Part::Carried => self.named(Part::Message).or_else(|| line.new_value(self.cue.start)),
            Part::Timer | Part::Message | Part::Order | Part::Property | Part::Field | Part::Role => {
                let names = self.reader.choices(part).into_iter().map(|(name, _)| name);
                let is_named = |name: &&str| {
                    line.has(name) || folded(&String::from_iter(texts())).contains(&folded(name))
                };
                names.filter(is_named).max_by_key(|name| name.len()).map(str::to_owned)
            }
            Part::Phrase(_) | Part::Optional(_) | Part::Is | Part::To | Part::Subject => None,
        }
    }

    /// What a blank probably holds if the line does not say.
    fn usual(&self, part: Part) -> Option<String> {
        let names = &self.reader.glossary.names;
        let text = match part {
            Part::Is if self.line.negation().is_some() || self.line.has("fail") => "is not",
            Part::Is => "is",
            Part::KeyToRead | Part::KeyToDelete => "",
            Part::Time => "1s",
            Part::NewValue => {
                let mut letters = ('A'..='Z').map(String::from);
                let unused = letters
                    .find(|it| !self.reader.glossary.is_only_a_value(it) && self.reader.node(it).is_none());
                return self.line.new_value(self.cue.start).or(unused);
            }
            Part::Value | Part::Values if self.form.kind.is_inquiry() => &names.values.last()?.1,
            Part::Timer if self.line.has("sync/gossip") => "anti-entropy",
            _ => return None,
        };
        Some(text.to_owned())
    }

    fn sides(&self) -> Option<String> {
        let (line, reader) = (self.line, self.reader);
        let sides = match &line.sides()[..] {
            [] => vec![Some(self.subjects.clone()).filter(|servers| !servers.is_empty())?],
            [pair] if pair.len() == 2 && line.has("between/link/reach/talk/see/hear/each other") => {
                vec![vec![pair[0]], vec![pair[1]]]
            }
            sides => sides.to_vec(),
        };
        let mut lists = Vec::from_iter(sides.iter().map(|side| reader.list(side)));
        if let [only] = &sides[..] {
            lists.push(
                reader
                    .list(&Vec::from_iter(reader.all_servers().into_iter().filter(|id| !only.contains(id)))),
            );
        }
        let points_back = line.words.iter().any(|word| word.text == "<");
        let is_one_way = lists.len() == 2 && line.has(">/from to/one way/one-way") && !points_back;
        Some(lists.join(if is_one_way { " > " } else { " | " }))
    }
}

impl Reader {
    pub(super) fn all_servers(&self) -> Vec<NodeId> {
        (0..self.glossary.names.servers.len() as u16).map(NodeId::server).collect()
    }

    pub(super) fn list(&self, servers: &[NodeId]) -> String {
        Vec::from_iter(servers.iter().map(|id| self.glossary.names.node(*id))).join(", ")
    }

    pub(super) fn can_read(&self, line: &str) -> bool {
        self.form_of(&Words::new(0, line)).is_ok()
    }

    /// The server that the latest line about an election names, or else the first.
    fn last_elected(&self) -> NodeId {
        let elected =
            self.lines.iter().rev().filter(|line| !line.is_denied).find_map(|line| match &line.action {
                Action::Form(form, arguments) if form.clauses == Clauses::Voters => Some(arguments.server),
                _ => None,
            });
        elected.unwrap_or(NodeId::server(0))
    }
}
