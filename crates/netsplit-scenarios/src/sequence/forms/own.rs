//! The forms of the lines that a script defines, made from the names and the parameters of its functions.

use std::cell::RefCell;

use netsplit_sim::describe::sequence_facts::{OwnLine, ParameterKind};

use super::common::EXPECTATION;
use super::{ANSWERED, CLOCK_OFFSET, Clauses, Form, Part};

thread_local! {
    /// Forms live as long as the description of their script, which is for ever, so each is made only once.
    static KNOWN: RefCell<Vec<(&'static [OwnLine], &'static [Form])>> = RefCell::default();
}

pub(super) fn forms(lines: &'static [OwnLine]) -> &'static [Form] {
    KNOWN.with_borrow_mut(|known| {
        if let Some((_, forms)) = known.iter().find(|(own, _)| *own == lines) {
            return *forms;
        }
        let forms: &[Form] = Vec::from_iter(lines.iter().map(form)).leak();
        known.push((lines, forms));
        forms
    })
}

fn form(line: &'static OwnLine) -> Form {
    let words = Vec::from_iter(line.name.split('_').filter(|word| !word.is_empty()));
    let parts = if line.is_expectation { expectation(line, &words) } else { action(line, &words) };
    let own = Form { parts: parts.leak(), help: &line.help, own: Some(line), ..Form::PLAIN };
    if line.is_expectation {
        Form { kind: EXPECTATION.kind, play: |player, line| player.expect_own(line), ..own }
    } else {
        Form { clauses: Clauses::Hearers, play: |player, line| player.run_action(line), ..own }
    }
}

/// `Ann offers 4 to Ben`.
fn action(line: &'static OwnLine, words: &[&str]) -> Vec<Part> {
    let without_to = words.strip_suffix(&["to"]).filter(|rest| !rest.is_empty());
    let mut parts = Vec::from_iter([Part::Subject].into_iter().chain(phrase(without_to.unwrap_or(words))));
    for (place, parameter) in line.parameters.iter().enumerate() {
        let says_to = if place == 0 { without_to.is_some() } else { parameter == "server" };
        parts.push(if says_to { Part::To } else { Part::Optional("to") });
        parts.extend(argument(line, parameter));
    }
    parts
}

/// `expect X is chosen`.
fn expectation(line: &'static OwnLine, words: &[&str]) -> Vec<Part> {
    let mut parts = vec![Part::Phrase("expect")];
    parts.extend(line.parameters.first().into_iter().flat_map(|first| argument(line, first)));
    match words.iter().position(|word| *word == "is").filter(|place| words.get(place + 1) != Some(&"not")) {
        Some(place) => parts.extend(
            [phrase(&words[..place]), Some(Part::Is), phrase(&words[place + 1..])].into_iter().flatten(),
        ),
        None => parts.extend(phrase(words)),
    }
    parts.extend(line.parameters.iter().skip(1).flat_map(|parameter| argument(line, parameter)));
    parts
}

fn phrase(words: &[&str]) -> Option<Part> {
    match words {
        [] => None,
        ["answered"] => Some(Part::Phrase(ANSWERED)),
        _ => Some(Part::Phrase(words.join(" ").leak())),
    }
}

/// A parameter such as `from_server` brings its first word.
fn argument(line: &OwnLine, parameter: &str) -> impl Iterator<Item = Part> {
    let before = parameter.strip_suffix("_server").filter(|word| !word.is_empty() && !word.contains('_'));
    let blank = match line.kind_of(parameter) {
        ParameterKind::Server => Part::OwnServer,
        ParameterKind::Word if parameter == CLOCK_OFFSET => Part::ClockOffset,
        ParameterKind::Word => Part::OwnWord,
        ParameterKind::Words => Part::OwnWords,
    };
    phrase(before.as_slice()).into_iter().chain([blank])
}
