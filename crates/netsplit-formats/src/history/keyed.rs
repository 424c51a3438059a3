//! Finds an operation's key, which is in a `:key` field, in front of each value, or omitted.

use super::bad::{Reason, shown};
use super::function::Function;
use super::half::{Kind, RawRow, RowOrigin};
use crate::edn::{Datum, Form};

/// How a history names keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Keying {
    /// Keys are omitted: there is only one.
    One,
    /// In a separate field.
    Field,
    /// In front of the value: `[key value]`.
    Tuple,
}

impl Keying {
    /// Detects how these rows name keys. A two-element vector is a key and a value only if every invocation
    /// has one, because reads in unkeyed histories are invoked with nil.
    pub(super) fn of(halves: &[RawRow]) -> Self {
        let mut invocations = halves.iter().filter_map(invocation).peekable();
        if halves.iter().any(|half| half.key.is_some()) {
            return Self::Field;
        }
        match invocations.peek().is_some() && invocations.all(|(function, value)| is_tuple(function, value)) {
            true => Self::Tuple,
            false => Self::One,
        }
    }

    /// The key and the value of an invocation.
    pub(super) fn invoked(self, half: &RawRow) -> Result<(Option<&Datum>, &Datum), Reason> {
        match self {
            Self::One => Ok((None, &half.value)),
            Self::Field => Ok((Some(half.key.as_ref().ok_or(Reason::Lacks(":key"))?), &half.value)),
            Self::Tuple => {
                let (key, value) = tuple(&half.value).ok_or_else(|| Reason::NoKey(shown(&half.value)))?;
                Ok((Some(key), value))
            }
        }
    }

    /// The key and the value of a completion. If the key is omitted, the invocation's key applies.
    pub(super) fn completed(self, half: &RawRow) -> (Option<&Datum>, &Datum) {
        match self {
            Self::One => (None, &half.value),
            Self::Field => (half.key.as_ref(), &half.value),
            Self::Tuple => tuple(&half.value).map_or((None, &half.value), |(key, value)| (Some(key), value)),
        }
    }
}

fn invocation(half: &RawRow) -> Option<(Function, &Datum)> {
    match half.who {
        RowOrigin::Client { function, .. } if half.kind == Kind::Invoke => Some((function, &half.value)),
        _ => None,
    }
}

fn is_tuple(function: Function, value: &Datum) -> bool {
    match tuple(value) {
        // A compare-and-set in an unkeyed history is also a two-element vector.
        Some((_, inner)) => function != Function::Cas || tuple(inner).is_some(),
        None => false,
    }
}

fn tuple(value: &Datum) -> Option<(&Datum, &Datum)> {
    match &value.untagged().form {
        Form::Sequence(both) if both.len() == 2 => Some((&both[0], &both[1])),
        _ => None,
    }
}
