//! Words the task that a question sets in the place of an `expect` or `impossible:` line.

use netsplit_words::say;

use super::Reader;
use crate::sequence::forms::{Clauses, Form, Part, Topic};
use crate::sequence::line::Arguments;

/// What stands for a value that students must find.
const GAP: &str = "___";

impl Reader {
    pub(super) fn task(&self, form: &Form, arguments: &Arguments, is_denied: bool) -> Option<String> {
        if is_denied {
            return Some(self.task_of_attempt(form, arguments));
        }
        if form.own.is_some() {
            return form.kind.is_inquiry().then(|| task_of_script(form, arguments));
        }
        form.task.map(|task| task(&self.topic(form, arguments)))
    }

    /// It does not quote the line, because a line that is asked about in this way is always impossible.
    fn task_of_attempt(&self, form: &Form, arguments: &Arguments) -> String {
        let server = self.glossary.names.node(arguments.server);
        if form.clauses == Clauses::Voters {
            say!("Who can be elected now?").to_owned()
        } else if form.own.is_some() && form.parts.iter().any(|part| part.is_value()) {
            say!(
                "What can fill the gap, if the next line is “{line}”?",
                line = with_gaps(form, arguments, &server)
            )
        } else if form.parts.contains(&Part::Subject) {
            say!("What can {server} do next, and what can it not do?", server)
        } else {
            say!("What can happen next, and what cannot?").to_owned()
        }
    }

    fn topic(&self, form: &Form, arguments: &Arguments) -> Topic {
        let names = &self.glossary.names;
        let of_part = |part: &Part| match part {
            Part::Value => {
                let written = arguments.values.first()?;
                let key = written.key.map(|key| format!("{}=", names.keys[key as usize]));
                Some(key.unwrap_or_default() + names.value(written.value).as_str())
            }
            Part::Index => Some(arguments.index.to_string()),
            Part::Property | Part::Field => {
                let mut choices = self.choices(*part).into_iter();
                choices.rfind(|(_, number)| *number == arguments.choice).map(|(name, _)| name.to_owned())
            }
            _ => None,
        };
        Topic {
            server: names.node(arguments.server),
            item: form.parts.iter().find_map(of_part).unwrap_or_default(),
        }
    }
}

/// Nothing says what a script's own expectation means, so the task is its line with gaps for the values.
fn task_of_script(form: &Form, arguments: &Arguments) -> String {
    let line = with_gaps(form, arguments, "");
    let claim = line.trim_start_matches("expect ");
    if form.parts.iter().any(|part| part.is_value()) {
        say!("What fills the gap in “{claim}”?", claim)
    } else {
        say!("Is “{claim}” true or false?", claim)
    }
}

/// A line that a script defines, affirmed and without its values.
fn with_gaps(form: &Form, arguments: &Arguments, subject: &str) -> String {
    let mut words = arguments.words.iter().map(String::as_str);
    let blank = |part: &Part| match part {
        Part::Subject => subject,
        Part::Is => "is",
        _ => words.next().filter(|_| *part == Part::OwnServer).unwrap_or(GAP),
    };
    form.written(&Vec::from_iter(form.parts.iter().filter(|part| part.is_blank()).map(blank)))
}
