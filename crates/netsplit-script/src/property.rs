//! A script's properties over all servers: functions named `always_…`, `never_…` and `eventually_…`.

use rhai::ScriptFnMetadata;

use crate::text::{comment, line_of};

/// A function over the states of all servers, with its expected result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    /// The function's name.
    pub function: String,
    /// The display name: `Never two leaders`.
    pub title: String,
    /// The comment above the function.
    pub meaning: String,
    /// The expected result.
    pub expected: Expected,
}

/// The expected result of a property's function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// True after every event.
    Always,
    /// False after every event.
    Never,
    /// True repeatedly: it may be false, but not for long.
    Eventually,
}

impl Expected {
    const NAMES: [(&str, Self); 3] =
        [("always_", Self::Always), ("never_", Self::Never), ("eventually_", Self::Eventually)];
}

impl Property {
    /// The property that a function defines, if its name marks it as one.
    pub(crate) fn of(text: &str, function: &ScriptFnMetadata<'_>) -> Option<Self> {
        let named = Expected::NAMES.into_iter().find(|(begins, _)| function.name.starts_with(begins));
        let (_, expected) = named.filter(|_| function.params.len() == 1)?;
        let words = function.name.replace('_', " ");
        let title = words[..1].to_uppercase() + &words[1..];
        let lines: Vec<&str> = text.lines().take(line_of(text, function.name)).collect();
        let above: Vec<&str> =
            lines.into_iter().rev().take_while(|line| line.trim().starts_with("//")).collect();
        let meaning = comment(above.into_iter().rev());
        let meaning = if meaning.is_empty() { [&title, "."].concat() } else { meaning };
        Some(Self { function: function.name.to_owned(), title, meaning, expected })
    }
}
