//! The scripts that a sequence can name: the six systems in `sequences/systems/`, and the classics.

use netsplit_parts::{AnyPart, LazyPart, Missing, lazy};
use netsplit_protocols::script;
pub(crate) use netsplit_protocols::script::{NAME as PROTOCOL, error_in, place_in};
use netsplit_words::say;

use super::Texts;

/// The parameter that holds a script.
pub(crate) const CODE: &str = "code";
/// The file extension of a script.
pub(crate) const ENDING: &str = ".rhai";

macro_rules! systems {
    ($($name:literal),*) => { &[$(($name, include_str!(concat!("../../sequences/systems/", $name, ".rhai")))),*] };
}

/// Links name a system instead of containing it, so every released line must stay readable, and keep its result unless
/// that was wrong.
pub(crate) static SYSTEMS: LazyPart<&[(&str, &str)]> = lazy!(
    systems in classics: &'static [(&'static str, &'static str)] =
        systems!("paxos", "two-phase-commit", "leader-follower", "lease-lock", "broadcast", "snapshot")
);

/// What a student must be told about a system, if an exam question hides its outcomes.
pub(crate) fn premise(name: &str) -> Option<&'static str> {
    match name {
        "two-phase-commit" => Some(say!("participants vote yes unless a line says otherwise")),
        "lease-lock" => Some(say!("the lease is in milliseconds")),
        _ => None,
    }
}

pub(crate) fn texts() -> Option<Texts> {
    super::find(script::NAME)?.texts
}

/// The code of a system, or of a classic with its revision.
pub(crate) fn code_of(name: &str) -> Option<String> {
    if !name.contains('@') {
        return SYSTEMS.get().ok()?.iter().find(|(own, _)| *own == name).map(|(_, code)| (*code).to_owned());
    }
    let code = (texts()?.text_of)(file_of(name));
    (code != file_of(name)).then(|| code.into_owned())
}

/// What must be loaded for [`code_of`], once the interpreter is.
pub(crate) fn missing(name: &str) -> Option<Missing> {
    match name {
        PROTOCOL => None,
        _ if name.contains('@') => (texts()?.part_of)(file_of(name))?.missing(),
        _ => SYSTEMS.missing(),
    }
}

/// The first revision of a classic has no number in its name.
fn file_of(name: &str) -> &str {
    name.trim_suffix("@1")
}
