//! Helps a teacher to find what the checks overlook: mutants of the solution, and fields without a declaration.

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_words::say;

use super::authoring::{BEGIN, END, text_and_checks};
use super::outline::{CONTRACT, Definition, Outline};
use super::tokens::{Token, tokens};
use super::{Exercise, ExerciseError};

/// More would take too long to try, and to read.
const MOST_MUTANTS: usize = 20;

/// A student's text that is probably wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mutant {
    /// How it differs from the solution.
    pub change: String,
    /// The text.
    pub text: String,
}

/// The solution as a student would hand it in.
pub fn students_part(solution: &str) -> Result<String, ExerciseError> {
    Ok(text_and_checks(solution)?.0)
}

/// The skeleton, and then the solution with one small change each, spread over the lines that are blanked out.
pub fn mutants(exercise: &Exercise, solution: &str) -> Result<Vec<Mutant>, ExerciseError> {
    let (text, _) = text_and_checks(solution)?;
    let tokens = tokens(&text)?;
    let is_blanked = |token: &Token<'_>| text[..token.at].rfind(BEGIN) > text[..token.at].rfind(END);
    let starts = (1..tokens.len()).filter(|index| is_blanked(&tokens[*index]));
    let all =
        Vec::from_iter(starts.flat_map(|index| mutants_at(&text, &tokens[index - 1], &tokens[index..])));
    let count = all.len().min(MOST_MUTANTS);
    let empty =
        Mutant { change: say!("the empty solution").to_owned(), text: exercise.skeleton().to_owned() };
    Ok([empty].into_iter().chain((0..count).map(|index| all[index * all.len() / count].clone())).collect())
}

/// Fixes the condition, or removes the statement, with which `rest` starts.
fn mutants_at(text: &str, previous: &Token<'_>, rest: &[Token<'_>]) -> Vec<Mutant> {
    let first = rest[0];
    let line = text[..first.at].matches('\n').count() + 1;
    let starts_block = |token: &Token<'_>| token.text == "{" && !text[..token.at].ends_with('#');
    let mut level = rest.iter().take_while(|it| it.depth >= first.depth).filter(|it| it.depth == first.depth);
    let Some(end) = level.find(|it| it.text == ";" || starts_block(it)) else { return Vec::new() };
    let code = Vec::from_iter(text[first.at..end.at].split_whitespace()).join(" ");
    let with = |range: Range<usize>, new| [&text[..range.start], new, &text[range.end..]].concat();
    let is_statement = [";", "{", "}"].contains(&previous.text) && end.text == ";" && first.depth > 0;
    // Without a declaration the script has an error, and a sentence changes nothing.
    let matters = !["let", "const", "say", "print"].contains(&first.text)
        && first.text.starts_with(char::is_alphabetic);
    if previous.text == "if" {
        let fixed = |value| Mutant {
            change: say!("line {line} with {value} instead of {code}", line, value, code = &code),
            text: with(first.at..end.at, value),
        };
        vec![fixed("true"), fixed("false")]
    } else if is_statement && matters {
        vec![Mutant {
            change: say!("line {line} without {code}", line, code),
            text: with(first.at..end.at, ""),
        }]
    } else {
        Vec::new()
    }
}

/// Advice on the fields that the properties read and the checks do not declare: a sentence and a line of code each.
pub fn missing_declarations(exercise: &Exercise, solution: &str) -> Result<Vec<[String; 2]>, ExerciseError> {
    let (text, _) = text_and_checks(solution)?;
    let (own, checks) = (Outline::of(&text)?, Outline::of(exercise.checks())?);
    let judging = checks.reached_from(Definition::judges);
    let (judges, handlers): (Vec<_>, Vec<_>) = checks.0.iter().partition(|it| judging.contains(&it.key()));
    let declarations = checks.0.iter().filter(|it| CONTRACT.contains(&it.name.text));
    let declared =
        BTreeSet::from_iter(declarations.flat_map(|it| &it.tokens).map(|it| it.text.trim_matches('"')));
    let undeclared = &BTreeSet::from_iter(judges.into_iter().flat_map(Definition::fields)) - &declared;
    let outputs = &undeclared & &own.0.iter().flat_map(Definition::fields_set).collect();
    let given = &(&undeclared - &outputs) & &handlers.into_iter().flat_map(Definition::fields_set).collect();

    let ([read_only, types], mut advice) = (CONTRACT, Vec::new());
    if !given.is_empty() {
        let sentence = say!(
            "A solution can overwrite fields that the checks set. If they are inputs, add this to the checks:"
        );
        advice.push([sentence.to_owned(), format!("const {read_only} = {:?};", Vec::from_iter(given))]);
    }
    if !outputs.is_empty() {
        let sentence = say!(
            "A value of the wrong type can slip through a comparison. Add this to the checks, with number, string, bool, list or map for each field, and a ? if it may be unset:"
        );
        let fields = Vec::from_iter(outputs.iter().map(|name| format!("{name}: \"number?\""))).join(", ");
        advice.push([sentence.to_owned(), format!("const {types} = #{{ {fields} }};")]);
    }
    Ok(advice)
}
