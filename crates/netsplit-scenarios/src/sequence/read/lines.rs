//! Finds the form of a line, or else words the mistake of the forms that have read furthest.

use netsplit_words::say;

use super::Reader;
use super::blanks::{Filled, Miss, keyword};
use super::names::is_name;
use super::words::{Read, Words};
use crate::registry::presets;
use crate::registry::sequence_names::is_keyword;
use crate::sequence::forms::{Form, Kind, Needs, Part};
use crate::sequence::line::{Action, Line, Task};
use crate::sequence::{Correction, Mistake};

/// What begins a line that is only tried.
pub(super) const DENIAL: &str = "impossible :";

/// Why a line has no form.
#[derive(Default)]
pub(super) struct Misses {
    /// The furthest word that any form has reached.
    pub(super) position: usize,
    /// Why each of those has stopped there.
    pub(super) reasons: Vec<Miss>,
}

impl Misses {
    fn add(&mut self, position: usize, miss: Miss) {
        if position > self.position {
            *self = Self { position, reasons: Vec::new() };
        }
        if position == self.position && !self.reasons.contains(&miss) {
            self.reasons.push(miss);
        }
    }

    pub(super) fn problem(&self) -> Option<&String> {
        self.reasons
            .iter()
            .find_map(|miss| if let Miss::Problem(problem) = miss { Some(problem) } else { None })
    }
}

impl Reader {
    pub(super) fn line(&mut self, words: &Words<'_>) -> Read<Line> {
        let (form, Filled { mut arguments, request }) = match self.form_of(words) {
            Ok(found) => found,
            Err(misses) => return Err(self.mistake(words, &misses, &|correction| correction)),
        };
        if let Some(request) = request {
            arguments.operation = self.glossary.operation(request);
        }
        if let Some(own) = arguments.own.filter(|own| !own.is_expectation) {
            self.check_arguments(own, &arguments).map_err(|problem| words.mistake(&problem))?;
            arguments.choice =
                self.number_of_call([std::slice::from_ref(&own.name), &arguments.words].concat().join(" "));
        }
        self.warnings.extend(self.doubt(&arguments).map(|doubt| (words.number, doubt)));
        self.waited = self.waited + arguments.time;
        let is_denied = words.clone().eat(DENIAL);
        Ok(Line {
            task: self.task(form, &arguments, is_denied).map(Task::Sentence),
            number: words.number,
            end: words.number,
            text: words.text.to_owned(),
            caption: None,
            is_denied,
            action: Action::Form(form, arguments),
        })
    }

    pub(super) fn number_of_call(&mut self, call: String) -> u16 {
        let number = self.calls.iter().position(|known| *known == call).unwrap_or(self.calls.len());
        if number == self.calls.len() {
            self.calls.push(call);
        }
        number as u16
    }

    /// A line whose `#` touches a word, as it is meant: `S1 writes C#` has a value, and `S1 crashes# why` a comment.
    pub(super) fn disambiguated<'a>(&self, cut: Words<'a>) -> Words<'a> {
        let Some(whole) = cut.uncut() else { return cut };
        let ends_in_value = |form: &Form| {
            let mut words = cut.clone();
            words.eat(DENIAL);
            form.parts.last().is_some_and(|part| part.is_value())
                && self.parts(form, &mut words).is_ok()
                && words.peek().is_none()
        };
        let is_comment =
            self.form_of(&whole).is_err() && self.form_of(&cut).is_ok_and(|(form, _)| !ends_in_value(form));
        if is_comment { cut } else { whole }
    }

    /// The first form that reads the whole line.
    pub(super) fn form_of<'a>(&self, line: &Words<'a>) -> Result<(&'static Form, Filled<'a>), Misses> {
        let mut words = line.clone();
        let is_denied = words.eat(DENIAL);
        let start = words.position;
        let mut misses = Misses::default();
        let mut unavailable = Vec::new();
        for &(form, protocol) in &self.all_forms {
            words.position = start;
            let parts = self.parts(form, &mut words);
            if let Some(problem) = (words.position > start).then(|| self.unmet(form, protocol)).flatten() {
                unavailable.push((words.position, parts.is_ok(), problem));
                continue;
            }
            let filled = parts.and_then(|mut filled| {
                self.clauses(form.clauses, &mut words, &mut filled.arguments).map(|()| filled)
            });
            match filled {
                Ok(_) if is_denied && form.kind.is_inquiry() => {
                    let problem =
                        say!("“impossible” takes something that happens, not a question or an expectation");
                    misses.add(words.position, Miss::Problem(problem.to_owned()));
                }
                Ok(filled) => return Ok((form, filled)),
                Err(miss) if words.position > start || self.has_form(form, protocol) => {
                    misses.add(words.position, miss);
                }
                Err(_) => {}
            }
        }
        // A form that cannot be used here explains the mistake only if it fits better than all others.
        for (position, is_whole, problem) in unavailable {
            if position > misses.position || is_whole {
                misses.add(position, Miss::Problem(problem));
            }
        }
        Err(misses)
    }

    /// The forms of this system.
    pub(super) fn forms(&self) -> impl Iterator<Item = &'static Form> {
        self.all_forms
            .iter()
            .copied()
            .filter(|(form, protocol)| self.has_form(form, *protocol))
            .map(|(form, _)| form)
    }

    fn has_form(&self, form: &Form, protocol: Option<&str>) -> bool {
        let facts = self.facts.sequences();
        let has_clients = !self.about.functions.is_empty();
        protocol.is_none_or(|protocol| protocol == self.textbook.protocol)
            && match form.needs {
                Needs::Leader => facts.consensus.is_some(),
                Needs::Leaders => {
                    facts.consensus.is_some() || facts.script.is_some() && self.facts.has_leaders()
                }
                Needs::Clients | Needs::EarlierRead | Needs::EarlierWrite => has_clients,
                Needs::Contents => facts.script.is_none() || self.facts.shows_replicas(),
                Needs::Timers => !facts.timers.is_empty(),
                Needs::Deletes => self.facts.has_deletes(),
                Needs::Orders => !self.about.orders.is_empty(),
                Needs::Clocks(clocks) => facts.clocks == clocks && !self.has_own_clock_line(),
                Needs::PlainLogs => self.unmet_assumption.is_none(),
                Needs::Nothing => true,
            }
    }

    fn has_own_clock_line(&self) -> bool {
        self.all_forms.iter().any(|(form, _)| form.own.is_some() && form.parts.contains(&Part::ClockOffset))
    }

    /// Why a form cannot be used in the next line, if it cannot.
    fn unmet(&self, form: &Form, protocol: Option<&str>) -> Option<String> {
        let (system, phrase) = (self.textbook.name, keyword(form));
        Some(match form.needs {
            Needs::Clocks(_) => return None,
            _ if self.facts.sequences().script.is_some() && !self.has_form(form, protocol) => {
                self.with_own_lines(say!("this script has no such line"), form.kind.is_inquiry())
            }
            Needs::PlainLogs => self.against_plain_logs()?,
            Needs::EarlierRead if !self.has_request(true) => {
                say!("“the read” is that of an earlier line, and no earlier line reads").to_owned()
            }
            Needs::EarlierWrite if !self.has_request(false) => {
                say!("“the write” is that of an earlier line, and no earlier line writes").to_owned()
            }
            _ if self.has_form(form, protocol) => return None,
            Needs::Leader | Needs::Leaders => say!(
                "`{system}` has no leader and no log, and so no use for “{phrase}”; any server can write and read",
                phrase,
                system
            ),
            Needs::Deletes => say!(
                "with these settings, `{system}` has no use for “deletes”; write a value such as `deleted`",
                system
            ),
            Needs::Orders => say!("`{system}` has no operator, and so no use for “order”", system),
            _ => say!("`{system}` has no use for “{phrase}”", system, phrase),
        })
    }

    fn has_request(&self, is_read: bool) -> bool {
        let played = self.lines.iter().filter(|line| !line.is_denied);
        played.filter_map(|line| line.of_kind(Kind::Request)).any(|it| it.operation.is_read() == is_read)
    }

    /// `as_written` adapts a correction to the text, of which the line may be only a part.
    pub(super) fn mistake(
        &mut self,
        line: &Words<'_>,
        misses: &Misses,
        as_written: &dyn Fn(Correction) -> Correction,
    ) -> Mistake {
        let keyword = self.keyword_as_value(line, misses);
        let reaction = || self.reaction(line).filter(|_| keyword.is_none());
        if let Some(problem) = self.misplaced(line).or_else(reaction) {
            return line.mistake(&problem);
        }
        // The corrector would take a `#` in a value for a comment, and so accept anything after it.
        let correction =
            super::correction::of(self, line).filter(|_| !line.text.contains('#')).map(as_written);
        if let Some(problem) = keyword.as_ref().or(misses.problem()) {
            return correction.into_iter().fold(line.mistake(problem), Mistake::offering);
        }
        if let Some(problem) = self.unknown_server(line, misses, correction.is_some()) {
            return correction.into_iter().fold(line.mistake(&problem), Mistake::offering);
        }
        let mut words = line.clone();
        words.eat(DENIAL);
        let is_at_start = words.position == misses.position;
        let is_expectation = words.has("expect");
        let is_at_verb = misses.position == words.position + 1 + usize::from(is_expectation)
            || is_expectation && misses.reasons == [Miss::Part(Part::Is)];
        words.position = misses.position;
        if self.facts.sequences().script.is_some()
            && correction.is_none()
            && is_at_verb
            && words.peek().is_some()
        {
            return line.mistake(&self.with_own_lines(say!("this script has no such line"), is_expectation));
        }
        let what = match &misses.reasons[..] {
            _ if is_at_start => say!("a server, a client with `at` and a server, or a keyword").to_owned(),
            [only] => description(only),
            several if several.contains(&Miss::Part(Part::Value)) => {
                say!("a keyword, a name, or a value that an earlier line writes").to_owned()
            }
            _ => say!("a word that can follow here").to_owned(),
        };
        let choices = self.choices_after(misses);
        words.expected_offering(&what, &Vec::from_iter(choices.iter().map(String::as_str)), correction)
    }

    /// The problem of a line that would be right if its value or its key were no keyword.
    fn keyword_as_value(&self, line: &Words<'_>, misses: &Misses) -> Option<String> {
        let mut words = line.clone();
        words.position = misses.position;
        let word = words.peek().filter(|word| is_keyword(word))?;
        let other = [word, "1"].concat();
        self.form_of(&Words::new(line.number, &words.with_next(&other)?)).is_ok().then(|| {
            say!(
                "“{word}” is a keyword, and cannot be a value or a key; choose another word, such as “{other}”",
                word,
                other
            )
        })
    }

    /// The problem of a line that would be right with a server in place of a name. If the line can also be corrected
    /// in another way, the name must look like a server's.
    fn unknown_server(&self, line: &Words<'_>, misses: &Misses, has_correction: bool) -> Option<String> {
        let mut words = line.clone();
        words.position = misses.position;
        let name = words.peek().filter(|word| is_name(word) && self.node(word).is_none())?;
        if has_correction && name.len() > 1 && !name.ends_with(char::is_numeric) {
            return None;
        }
        // A side of a cut may be meant as a client, which its own problem says.
        let is_explained = misses.reasons.iter().any(|miss| matches!(miss, Miss::Expected(..)));
        let servers = &self.glossary.names.servers;
        let fits = |server: &String| {
            words
                .with_next(server)
                .is_some_and(|text| self.form_of(&self.disambiguated(Words::new(line.number, &text))).is_ok())
        };
        (!is_explained && servers.iter().any(fits)).then(|| {
            say!(
                "there is no server “{name}”; the first line names {servers}",
                name,
                servers = servers.join(", ")
            )
        })
    }

    /// All that could come where reading has stopped.
    pub(super) fn choices_after(&self, misses: &Misses) -> Vec<String> {
        let mut all = Vec::new();
        for miss in &misses.reasons {
            let choices = match miss {
                Miss::Part(part) => self.vocabulary(*part),
                Miss::End(choices) | Miss::Expected(_, choices) => choices.clone(),
                Miss::Problem(_) => Vec::new(),
            };
            all.extend(Vec::from_iter(choices.into_iter().filter(|choice| !all.contains(choice))));
        }
        all
    }

    /// What is wrong with a line that belongs elsewhere.
    fn misplaced(&self, line: &Words<'_>) -> Option<String> {
        let mut words = line.clone();
        words.eat(DENIAL);
        let is_client = |name| self.glossary.find_client(name).is_some();
        let problem = if matches!(words.rest(), [name, "gives", "up"] if !is_client(name)) {
            say!(
                "only a client with a request in its name can give up; write one first, as in `Alice writes A at S1`"
            )
        } else if words.eat("flaw")
            || words.eat("set")
                && (self.facts.sequences().script.is_some() || words.find(&self.parameters()).is_some())
        {
            say!("“set” and “flaw” apply to the whole sequence; move this line below the first")
        } else if let ([only], Some("S1" | "S2" | "S3")) = (&self.glossary.names.servers[..], line.peek())
            && !only.ends_with(char::is_numeric)
        {
            return Some(say!(
                "the first line names only the server “{only}”; if that line is a title, put `#` before it, and name \
                 the system in the next, as in `raft 3`",
                only
            ));
        } else {
            return None;
        };
        Some(problem.to_owned())
    }

    fn parameters(&self) -> Vec<(&'static str, ())> {
        let shorthands = [presets::PARAMETER, presets::ELECTION_TIMEOUT];
        self.about.params.iter().map(|param| param.name).chain(shorthands).map(|name| (name, ())).collect()
    }
}

/// What should have come, as a name that can stand alone.
fn description(miss: &Miss) -> String {
    let name = match miss {
        Miss::Expected(what, _) | Miss::Problem(what) => what,
        Miss::End(_) => say!("the end of the line"),
        Miss::Part(Part::Phrase(_) | Part::Optional(_) | Part::Is | Part::To) => {
            say!("a word that can follow here")
        }
        Miss::Part(Part::Subject | Part::Servers | Part::Receiver | Part::OwnServer | Part::Sender) => {
            say!("a server")
        }
        Miss::Part(Part::Client | Part::Sides) => say!("a server or a client"),
        Miss::Part(Part::NewValue | Part::KeyToRead | Part::KeyToDelete) => {
            say!("a value of one short word, such as A or x=7")
        }
        Miss::Part(Part::Value | Part::Values) => say!("a value that an earlier line writes"),
        Miss::Part(Part::Index) => say!("an index, from 1"),
        Miss::Part(Part::Time) => say!("a time with its unit, such as 1.5s or 300ms"),
        Miss::Part(Part::ClockOffset) => say!("how wrong the clock is, such as “5s behind” or “300ms ahead”"),
        Miss::Part(Part::Timer) => say!("a timer"),
        Miss::Part(Part::Message) => say!("a kind of message"),
        Miss::Part(Part::Field) => say!("a field"),
        Miss::Part(Part::Role) => say!("a role"),
        Miss::Part(Part::OwnWord | Part::OwnWords) => say!("a number or a short word"),
        Miss::Part(Part::Carried) => say!("a kind of message, or a word that one carries"),
        Miss::Part(Part::Order) => say!("an order"),
        Miss::Part(Part::Property) => say!("a property"),
    };
    name.to_owned()
}
