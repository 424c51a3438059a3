//! What to tell an author whose line does not suit a script, or probably does not mean what it says.

use netsplit_sim::describe::sequence_facts::{OwnLine, ParameterKind, Trial};
use netsplit_words::say;

use super::Reader;
use super::lines::DENIAL;
use super::names::is_name;
use super::words::Words;
use crate::sequence::code;
use crate::sequence::forms::Part;
use crate::sequence::line::Arguments;

impl Reader {
    /// A problem, with the actions or the expectations that the script does have.
    pub(super) fn with_own_lines(&self, problem: &str, is_expectation: bool) -> String {
        let forms = self
            .forms()
            .filter_map(|form| Some((form, form.own.filter(|own| own.is_expectation == is_expectation)?)));
        let mut lines = Vec::from_iter(forms.map(|(form, own)| {
            let mut parameters = own.parameters.iter().map(|name| format!("<{name}>"));
            let blank = |part: &Part| match part {
                Part::Subject => "<server>".to_owned(),
                Part::Is => "is".to_owned(),
                _ => parameters.next().unwrap_or_default(),
            };
            form.written(&Vec::from_iter(form.parts.iter().filter(|part| part.is_blank()).map(blank)))
        }));
        if is_expectation {
            lines.extend(
                ["expect <server> is <role>", "expect <server>'s <field> is <value>"].map(str::to_owned),
            );
        }
        match lines.is_empty() {
            true => say!("{problem}. To give it one, begin the name of a function with `act_`", problem),
            false => say!("{problem}. Its own lines are `{lines}`", problem, lines = lines.join("`, `")),
        }
    }

    /// `P1 votes no` or `A1 promises`: people write a line for what a handler does.
    pub(super) fn reaction(&self, line: &Words<'_>) -> Option<String> {
        let mut words = line.clone();
        words.eat(DENIAL);
        let facts = self.facts.sequences();
        facts.script.and(self.servers(&mut words).ok())?;
        let verb = words.peek()?.to_ascii_lowercase();
        let mut own = self.forms().filter_map(|form| form.own);
        let (kind, _) = facts.messages.iter().find(|(kind, _)| verb.strip_suffix('s') == Some(kind))?;
        let problem = say!(
            "servers send and handle “{kind}” by themselves; `reaching` says who hears of a line, and `receives` delivers a message late",
            kind
        );
        (!own.any(|own| own.name.starts_with(&verb))).then(|| self.with_own_lines(&problem, false))
    }

    /// `S1 prepares 1 to S2` with `reaching`, or `C1 acquires the lock` without its object.
    pub(super) fn without_extra_words(&self, text: &str) -> Option<String> {
        let lines = [
            text.rsplit_once(" to ").map(|(line, servers)| format!("{line}, reaching {servers}")),
            text.rsplit_once(" the ").map(|(line, _)| line.to_owned()),
        ];
        let is_own =
            |line: &String| self.form_of(&Words::new(0, line)).is_ok_and(|(form, _)| form.own.is_some());
        lines.into_iter().flatten().find(is_own)
    }

    /// A built-in system first checks the arguments of an action, so a trial at the start finds those out of range.
    pub(super) fn check_arguments(&self, action: &OwnLine, line: &Arguments) -> Result<(), String> {
        let script = self.run.checks().script().filter(|_| self.is_system && !line.words.is_empty());
        match script.map(|script| script.trial(action, line.server, &line.words)) {
            Some(Trial::Error(error)) => Err(code::thrown(&error)),
            _ => Ok(()),
        }
    }

    /// Registers the textbook's remedy, if a line may need it. Returns the numbers of both calls.
    pub(super) fn remedy(&mut self) -> Option<[u16; 2]> {
        let [action, remedy] = self.textbook.remedy?;
        // The author may have changed the script.
        let is_remedy =
            |own: &OwnLine| own.name == remedy && !own.is_expectation && own.parameters.is_empty();
        let is_needed = self.calls.iter().any(|call| call == action)
            && self.facts.sequences().script?.lines.iter().any(is_remedy);
        is_needed.then(|| [action, remedy].map(|call| self.number_of_call(call.to_owned())))
    }

    /// A word that nothing has used makes `expect x is not chosen` hold for ever.
    pub(super) fn doubt(&self, arguments: &Arguments) -> Option<String> {
        let own = arguments.own.filter(|own| own.is_expectation && !arguments.is_true)?;
        let is_used = |word: &String| {
            let mut earlier = self.calls.iter().flat_map(|call| call.split(' ').skip(1));
            let values = &self.glossary.names.values;
            !is_name(word)
                || self.node(word).is_some()
                || earlier.any(|it| it == word)
                || values.iter().any(|(_, it)| it == word)
        };
        let mut words = own.parameters.iter().zip(&arguments.words);
        let (_, word) =
            words.find(|(name, word)| own.kind_of(name) == ParameterKind::Word && !is_used(word))?;
        Some(say!("No line above uses “{word}”.", word))
    }
}
