//! Translation of whole messages into the user's language.
//!
//! The English message is written in the code and serves as the key for its translations:
//!
//! ```
//! use netsplit_words::say;
//!
//! let button: &'static str = say!("Play");
//! let side: String = say!("{n} of {all}: cannot commit", n = 2, all = 5);
//! let found = say!("{count, plural, one {# event} other {# events}}", count = 1);
//! assert_eq!((button, &*side, &*found), ("Play", "2 of 5: cannot commit", "1 event"));
//! ```
//!
//! English needs no table. Any other language is a [`Table`] that maps hashes to messages. It is generated at
//! build time from `lang/<code>/*.toml` by [`source`], fetched on demand, and activated by [`speak`] before
//! the first render. A string in a `const` table is marked with [`word!`] and translated with [`told`] where
//! it is shown.
//!
//! | file | contents |
//! |---|---|
//! | `template.rs` | messages with arguments, plurals and choices |
//! | `check.rs` | compile-time checks of a message's arguments |
//! | `table.rs` | the translations for one language |
//! | `language.rs` | plural rules and number separators, one row per language |
//! | `pseudo.rs` | pseudo-languages derived from the English keys, for tests |
//! | `source.rs` | compiling translation files into a table |

#![warn(missing_docs)]

mod check;
mod language;
mod pseudo;
pub mod source;
mod table;
pub mod template;

use std::fmt::Display;

#[doc(hidden)]
pub use check::{names_what_it_gets, takes_nothing};
pub use language::Language;
pub use pseudo::Pseudo;
pub use table::{Table, TableError, hash, in_english, language, speak, tongue, within};

/// Translates a message into the user's language. Takes the whole English message, then its named arguments.
///
/// Returns a `&'static str` without arguments and a `String` with them. An argument can be anything that
/// implements `Display`, and `n` alone is short for `n = n`. The names are checked at compile time.
///
/// Arguments are formatted as by `{:#}`, for which a type may give its name for people instead of its id.
#[macro_export]
macro_rules! say {
    ($text:literal $(,)?) => {{
        const { $crate::takes_nothing($text) };
        $crate::told($text)
    }};
    ($text:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        const { $crate::names_what_it_gets($text, &[$(stringify!($name)),+]) };
        $crate::filled($text, &[$((stringify!($name), &$crate::argument!($name $(= $value)?))),+])
    }};
}

/// A number with the current language's thousands separator.
#[doc(hidden)]
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(language().group);
        }
        text.push(digit);
    }
    text
}

/// Marks a string in a `const` table for translation. Evaluates to the English text; pass it to [`told`]
/// where it is shown.
#[macro_export]
macro_rules! word {
    ($text:literal $(,)?) => {
        $text
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! argument {
    ($name:ident) => {
        $name
    };
    ($name:ident = $value:expr) => {
        $value
    };
}

/// Translates a string marked with [`word!`], falling back to English if there is no translation.
pub fn told(english: &'static str) -> &'static str {
    found(english).unwrap_or(english)
}

/// Translates a string from a document or a table. Returns `None` if the language is English or there is no
/// translation.
pub fn found(english: &str) -> Option<&'static str> {
    table::lookup(english)
}

/// Implements [`say!`]: translates the message and substitutes its arguments.
pub fn filled(english: &'static str, arguments: &[(&str, &dyn Display)]) -> String {
    let mut text = String::new();
    template::fill(told(english), arguments, &mut |piece| text.push_str(piece.text));
    text
}
