//! Bounded deserializers for serde attributes: integers, times, strings, lists and names from a fixed set.
//!
//! Each `expecting` text is shown to the user on invalid input, so it states in full what is allowed.

use std::fmt;
use std::marker::PhantomData;

use serde::de::{Deserialize, Deserializer, Error, SeqAccess, Unexpected, Visitor};

use crate::limits;
use crate::time::{SimDuration, allowed_times};

/// An inclusive range of integers.
#[derive(Clone, Copy, Debug)]
pub struct Whole {
    /// The unit with a trailing space, such as `of bytes `; empty for plain numbers.
    pub of: &'static str,
    /// The minimum.
    pub min: u64,
    /// The maximum.
    pub max: u64,
}

impl Whole {
    /// Reads an integer in this range.
    pub fn read<'de, T: TryFrom<u64>, D: Deserializer<'de>>(self, from: D) -> Result<T, D::Error> {
        self.fit(from.deserialize_u64(self)?)
    }

    /// Reads an integer in this range, or null.
    pub fn read_or_null<'de, T: TryFrom<u64>, D: Deserializer<'de>>(
        self,
        from: D,
    ) -> Result<Option<T>, D::Error> {
        from.deserialize_option(OrNull(self))?.map(|number| self.fit(number)).transpose()
    }

    fn fit<T: TryFrom<u64>, E: Error>(self, number: u64) -> Result<T, E> {
        T::try_from(number).map_err(|_| E::invalid_value(Unexpected::Unsigned(number), &self))
    }

    fn holds(self, number: u64) -> bool {
        (self.min..=self.max).contains(&number)
    }
}

impl Visitor<'_> for Whole {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a whole number {}from {} to {}", self.of, self.min, self.max)
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<u64, E> {
        if self.holds(number) {
            Ok(number)
        } else {
            Err(E::invalid_value(Unexpected::Unsigned(number), &self))
        }
    }
}

/// Wraps a visitor to also accept null.
struct OrNull<V>(V);

impl<'de, V: Visitor<'de>> Visitor<'de> for OrNull<V> {
    type Value = Option<V::Value>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(f)
    }

    fn visit_none<E: Error>(self) -> Result<Self::Value, E> {
        Ok(None)
    }

    fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        from.deserialize_i64(self.0).map(Some)
    }
}

/// Reads an integer from `MIN` to `MAX`.
pub fn whole<'de, const MIN: u64, const MAX: u64, T, D>(from: D) -> Result<T, D::Error>
where
    T: TryFrom<u64>,
    D: Deserializer<'de>,
{
    Whole { of: "", min: MIN, max: MAX }.read(from)
}

/// Reads parts per million.
pub fn ppm<'de, D: Deserializer<'de>>(from: D) -> Result<u32, D::Error> {
    Whole { of: "of parts per million ", min: 0, max: limits::PPM }.read(from)
}

/// Reads thousandths, from `MIN` to `MAX`.
pub fn thousandths<'de, const MIN: u64, const MAX: u64, D>(from: D) -> Result<u32, D::Error>
where
    D: Deserializer<'de>,
{
    Whole { of: "of thousandths ", min: MIN, max: MAX }.read(from)
}

/// Reads an integer from `-MOST` to `MOST`.
pub fn signed<'de, const MOST: i64, T, D>(from: D) -> Result<T, D::Error>
where
    T: TryFrom<i64>,
    D: Deserializer<'de>,
{
    let signed = Signed(MOST);
    let number = from.deserialize_i64(signed)?;
    T::try_from(number).map_err(|_| D::Error::invalid_value(Unexpected::Signed(number), &signed))
}

/// Reads an integer from `-MOST` to `MOST`, or null.
pub(crate) fn signed_or_null<'de, const MOST: i64, D>(from: D) -> Result<Option<i64>, D::Error>
where
    D: Deserializer<'de>,
{
    from.deserialize_option(OrNull(Signed(MOST)))
}

/// A visitor for bounded signed integers.
#[derive(Clone, Copy)]
struct Signed(i64);

impl Visitor<'_> for Signed {
    type Value = i64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a whole number from -{0} to {0}", self.0)
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<i64, E> {
        let Self(most) = self;
        if (-most..=most).contains(&number) {
            Ok(number)
        } else {
            Err(E::invalid_value(Unexpected::Signed(number), &self))
        }
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<i64, E> {
        self.visit_i64(i64::try_from(number).unwrap_or(i64::MAX))
    }
}

/// Reads a time, either in nanoseconds or as a string such as `1.5s`.
pub fn nanoseconds<'de, const MIN: u64, const MAX: u64, D>(from: D) -> Result<u64, D::Error>
where
    D: Deserializer<'de>,
{
    from.deserialize_any(Nanoseconds(Whole { of: "", min: MIN, max: MAX }))
}

/// A visitor for durations.
struct Nanoseconds(Whole);

impl Visitor<'_> for Nanoseconds {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&allowed_times(self.0.min as i64, self.0.max as i64))
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<u64, E> {
        if self.0.holds(number) {
            Ok(number)
        } else {
            Err(E::invalid_value(Unexpected::Unsigned(number), &self))
        }
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<u64, E> {
        match text.parse() {
            Ok(SimDuration(nanos)) if self.0.holds(nanos) => Ok(nanos),
            _ => Err(E::invalid_value(Unexpected::Str(text), &self)),
        }
    }
}

/// Reads a time from `-MOST` to `MOST`, either in nanoseconds or as a string such as `-1.5s`.
pub fn signed_nanoseconds<'de, const MOST: i64, D>(from: D) -> Result<i64, D::Error>
where
    D: Deserializer<'de>,
{
    from.deserialize_any(SignedNanoseconds(Signed(MOST)))
}

/// A visitor for durations that may be negative.
struct SignedNanoseconds(Signed);

impl Visitor<'_> for SignedNanoseconds {
    type Value = i64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(Signed(most)) = self;
        f.write_str(&allowed_times(-most, *most))
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<i64, E> {
        self.0.visit_i64(number).map_err(|_: E| E::invalid_value(Unexpected::Signed(number), &self))
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<i64, E> {
        self.0.visit_u64(number).map_err(|_: E| E::invalid_value(Unexpected::Unsigned(number), &self))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<i64, E> {
        let (sign, magnitude) = match text.strip_prefix('-') {
            Some(magnitude) => (-1, magnitude),
            None => (1, text.trim_prefix('+')),
        };
        let invalid = || E::invalid_value(Unexpected::Str(text), &self);
        let duration = magnitude.parse::<SimDuration>().map_err(|_| invalid())?;
        self.0.visit_u64(duration.0).map(|nanos| sign * nanos).map_err(|_: E| invalid())
    }
}

/// Reads a value, using the default if it is null or missing.
pub fn or_default<'de, T: Default + Deserialize<'de>, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    Option::deserialize(from).map(Option::unwrap_or_default)
}

/// Reads a string of at most `MOST` characters.
pub fn text<'de, const MOST: usize, D: Deserializer<'de>>(from: D) -> Result<String, D::Error> {
    from.deserialize_str(Text(MOST))
}

struct Text(usize);

impl Visitor<'_> for Text {
    type Value = String;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a string of at most {} characters", self.0)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<String, E> {
        if text.chars().count() <= self.0 {
            Ok(text.to_owned())
        } else {
            Err(E::invalid_value(Unexpected::Str(text), &self))
        }
    }
}

/// Reads a list or set of at most `MOST` items.
pub fn list<'de, const MOST: usize, C, D>(from: D) -> Result<C, D::Error>
where
    C: Default + Extend<C::Item> + IntoIterator<Item: Deserialize<'de>>,
    D: Deserializer<'de>,
{
    from.deserialize_seq(List { most: MOST, kind: PhantomData })
}

struct List<C> {
    most: usize,
    kind: PhantomData<C>,
}

impl<'de, C> Visitor<'de> for List<C>
where
    C: Default + Extend<C::Item> + IntoIterator<Item: Deserialize<'de>>,
{
    type Value = C;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a list of at most {}", self.most)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<C, A::Error> {
        let (mut list, mut count) = (C::default(), 0);
        while let Some(item) = items.next_element()? {
            count += 1;
            if count > self.most {
                return Err(A::Error::invalid_length(count, &self));
            }
            list.extend([item]);
        }
        Ok(list)
    }
}

/// Reads a name from a fixed set.
pub fn one_of<'de, T: Clone, D: Deserializer<'de>>(
    from: D,
    names: &[(&'static str, T)],
) -> Result<T, D::Error> {
    let known: Vec<&str> = names.iter().map(|(name, _)| *name).collect();
    let allowed = ["one of ", &known.join(", ")].concat();
    parsed(from, &allowed, |text| {
        names.iter().find(|(name, _)| *name == text).map(|(_, value)| value.clone())
    })
}

/// Reads a string with its own syntax, such as `n1` or `n1>n2`.
pub fn parsed<'de, T, D: Deserializer<'de>>(
    from: D,
    allowed: &str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<T, D::Error> {
    from.deserialize_str(Parsed { allowed, parse })
}

struct Parsed<'a, F> {
    allowed: &'a str,
    parse: F,
}

impl<T, F: Fn(&str) -> Option<T>> Visitor<'_> for Parsed<'_, F> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.allowed)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<T, E> {
        (self.parse)(text).ok_or_else(|| E::invalid_value(Unexpected::Str(text), &self))
    }
}
