//! Finds what would let a student's text change the meaning of the checks.
//!
//! Both parts are one script, in which a function hides the built-in function of the same name, and a hook that
//! the script calls itself is no longer a hook. Values are no danger: properties see copies of plain data.

use netsplit_words::say;

use super::ExerciseError;
use super::outline::{DECLARATIONS, Definition, Kind, Outline, REMEMBER};
use super::tokens::Token;

/// Functions that run without being named: for `in`, and for templates.
const IMPLICIT: [&str; 2] = ["contains", "to_string"];
/// The prefix that the compiler gives to calls of most built-in functions.
const METERED: &str = "metered_";
/// `Fn` refers to a function by a string, and `exit` also ends the checks' handler that called the student's code.
const FORBIDDEN: [&str; 3] = [REMEMBER, "Fn", "exit"];

/// Describes the first interference of the text with the checks, starting with its line and column.
pub(super) fn find(text: &str, skeleton: &str, checks: &str) -> Option<String> {
    check(text, skeleton, checks).err().map(|error| error.to_string())
}

fn check(text: &str, skeleton: &str, checks: &str) -> Result<(), ExerciseError> {
    let (own, skeleton, checks) = (Outline::of(text)?, Outline::of(skeleton)?, Outline::of(checks)?);
    let reserved = reserved_definition(&own, &skeleton, &checks)
        .or_else(|| reserved_mention(&own, &checks))
        .or_else(|| reserved_timer(&own, &skeleton, &checks));
    reserved.map_or(Ok(()), |Token { text: name, at, .. }| {
        Err(ExerciseError::at(text, at, &say!("{name} is reserved for the checks", name)))
    })
}

/// The student may define a name that the checks use only if it is a function of the skeleton that their
/// handlers call, and their properties do not.
fn reserved_definition<'a>(
    own: &Outline<'a>,
    skeleton: &Outline<'_>,
    checks: &Outline<'_>,
) -> Option<Token<'a>> {
    let used = checks.reached_from(|_| true);
    let used_to_judge = checks.reached_from(|it| it.judges() || it.kind == Kind::Constant);
    let is_reserved = |definition: &&Definition<'a>| {
        let (kind, name) = definition.key();
        let is_asked_for =
            kind == Kind::Function && skeleton.defines(name) && !used_to_judge.contains(&(kind, name));
        checks.defines(name)
            || used.contains(&(kind, name)) && !is_asked_for
            || DECLARATIONS.contains(&name)
            || IMPLICIT.contains(&name)
            || name.starts_with(METERED)
    };
    own.0.iter().find(is_reserved).map(|definition| definition.name)
}

fn reserved_mention<'a>(own: &Outline<'a>, checks: &Outline<'_>) -> Option<Token<'a>> {
    let hooks = checks.0.iter().filter(|it| it.judges() || it.name.text == "first_boot");
    let hooks = Vec::from_iter(hooks.filter(|it| it.kind == Kind::Function).map(|it| it.name.text));
    let mut words = own.0.iter().flat_map(Definition::mentions).map(|(_, word)| word);
    words.find(|word| FORBIDDEN.contains(&word.text) || hooks.contains(&word.text))
}

/// A timer that feeds the protocol must not be stopped or postponed, unless the skeleton names it too.
fn reserved_timer<'a>(own: &Outline<'a>, skeleton: &Outline<'_>, checks: &Outline<'_>) -> Option<Token<'a>> {
    let timers = checks.0.iter().filter_map(Definition::timer).map(|timer| ["\"", timer, "\""].concat());
    let timers = Vec::from_iter(timers.filter(|timer| skeleton.tokens().all(|token| token.text != timer)));
    own.tokens().find(|token| timers.iter().any(|timer| token.text == timer)).copied()
}
