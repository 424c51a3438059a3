//! A script's properties over all servers: functions named `always_…`, `never_…`, `eventually_…` and
//! `finally_…`.

use std::rc::Rc;

use rhai::ScriptFnMetadata;

use crate::data::Data;
use crate::text::{comment_above, line_of};

pub(crate) const FINALLY: &str = "finally_";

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
    const NAMES: [(&str, Self); 4] = [
        ("always_", Self::Always),
        ("never_", Self::Never),
        ("eventually_", Self::Eventually),
        (FINALLY, Self::Eventually),
    ];

    /// What is expected of a function with this name, if it is named like a property.
    pub(crate) fn of(function: &str) -> Option<Self> {
        Self::NAMES.into_iter().find(|(prefix, _)| function.starts_with(prefix)).map(|(_, expected)| expected)
    }
}

impl Property {
    /// Whether it has to become true only once the faults have ended.
    pub fn waits_for_faults(&self) -> bool {
        self.function.starts_with(FINALLY)
    }

    /// The property that a function defines, if its name marks it as one.
    pub(crate) fn of(text: &str, function: &ScriptFnMetadata<'_>) -> Option<Self> {
        let expected = Expected::of(function.name).filter(|_| function.params.len() == 1)?;
        // Before a noun, "finally" reads as relief: "Finally no starvation".
        let words = match function.name.strip_prefix(FINALLY).filter(|rest| !rest.is_empty()) {
            Some(rest) => [rest, " in the end"].concat(),
            None => function.name.to_owned(),
        };
        let words = words.replace('_', " ");
        let title = words[..1].to_uppercase() + &words[1..];
        let meaning = comment_above(text, line_of(text, function.name));
        let meaning = if meaning.is_empty() { [&title, "."].concat() } else { meaning };
        Some(Self { function: function.name.to_owned(), title, meaning, expected })
    }
}

/// What properties can see after one event. It only refers to the data, since most events need little of it.
#[derive(Clone, Debug, Default)]
pub struct Scene {
    /// The state of each server; `None` while it is down.
    pub states: Vec<Option<Rc<Data>>>,
    /// The durable fields of each server, by their index in [`Names::on_disk`](crate::Names::on_disk).
    pub disks: Vec<Vec<(u8, Rc<Data>)>>,
    /// What has just happened.
    pub event: Rc<Data>,
    /// The true time, in milliseconds.
    pub now: i64,
}

impl Scene {
    /// The disks of all servers or only of the crashed ones, each with its `id`.
    pub(crate) fn disks(&self, names: &[String], only_crashed: bool) -> Data {
        let servers = (1..).zip(self.disks.iter().zip(&self.states));
        let disks =
            servers.filter(|(_, (_, state))| !only_crashed || state.is_none()).map(|(id, (fields, _))| {
                let mut disk = Data::map();
                fields
                    .iter()
                    .for_each(|(field, value)| disk.set(&names[usize::from(*field)], Data::clone(value)));
                disk.set("id", Data::from(id));
                disk
            });
        disks.collect()
    }
}

/// The result of evaluating a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The property has its expected value.
    Holds,
    /// It has the other value.
    Fails,
    /// It called `fail` with one of the script's sentences and the values for its placeholders.
    FailsWith(u16, [i64; 4]),
    /// It called `fail` with a computed string, given here as an argument for `{text}`.
    FailsWithText(u64),
    /// It called `not_checked` with a reason, given here as an argument for `{text}`.
    NotChecked(u64),
    /// The same for `not_yet`, which a later result makes up for.
    NotYet(u64),
}
