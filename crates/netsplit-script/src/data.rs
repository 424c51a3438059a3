//! The values in server state and messages: numbers, strings, booleans, and lists and maps of these.

use std::collections::BTreeSet;
use std::fmt;
use std::mem::size_of;
use std::rc::Rc;

use netsplit_sim::encode::{Digest, Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_words::say;
use rhai::{Array, Dynamic, DynamicReadLock, ImmutableString, Map};

/// A plain value. It contains no functions and no shared references, so copies are independent and equal
/// values have equal digests. A clone shares the value until one of the two is changed.
#[derive(Clone, Debug, Default)]
pub struct Data(Rc<Dynamic>);

/// Maximum size of a value, in bytes. Strings count by their length, everything else as eight bytes.
pub(crate) const MOST: usize = 65_536;

impl Data {
    /// An empty map, which is a server's initial state.
    pub fn map() -> Self {
        Self::plain(Map::new().into())
    }

    /// Wraps a script value. Returns an error message if the value is not plain data or is too large.
    pub fn new(mut value: Dynamic) -> Result<Self, String> {
        make_plain(&mut value).map(|()| Self::plain(value))
    }

    /// Wraps a value that is known to be plain.
    pub(crate) fn plain(value: Dynamic) -> Self {
        Self(Rc::new(value))
    }

    /// Whether the two are clones of one value.
    pub(crate) fn is(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// A digest of all that a script can tell about these fields of a map; `None` stands for the whole value.
    pub(crate) fn digest_of(&self, fields: Option<&BTreeSet<String>>) -> Digest {
        let mut out = Encoder::default();
        self.0.is_map().encode(&mut out);
        match (fields, self.0.read_lock::<Map>()) {
            (Some(fields), Some(map)) => {
                for name in fields {
                    encode(map.get(name.as_str()).unwrap_or(&Dynamic::UNIT), true, &mut out);
                }
            }
            _ => encode(&self.0, true, &mut out),
        }
        out.finish()
    }

    /// Borrows the underlying Rhai value.
    pub fn value(&self) -> &Dynamic {
        &self.0
    }

    /// Unwraps the Rhai value, to pass it to a script.
    pub(crate) fn into_value(self) -> Dynamic {
        Rc::unwrap_or_clone(self.0)
    }

    /// The value of this key in a map.
    pub fn get(&self, name: &str) -> Option<Self> {
        self.0.as_map_ref().ok()?.get(name).cloned().map(Self::plain)
    }

    /// Whether a map has this value under this key.
    pub fn has(&self, name: &str, value: &Self) -> bool {
        self.0.as_map_ref().is_ok_and(|map| map.get(name).is_some_and(|held| equal(held, &value.0)))
    }

    /// Sets the value of this key in a map.
    pub fn set(&mut self, name: &str, value: Self) {
        if let Ok(mut map) = Rc::make_mut(&mut self.0).as_map_mut() {
            map.insert(name.into(), value.into_value());
        }
    }

    /// The keys of a map, in order.
    pub fn names(&self) -> Vec<String> {
        self.0.as_map_ref().map_or_else(|_| Vec::new(), |map| map.keys().map(ToString::to_string).collect())
    }

    /// The items of a list.
    pub fn items(&self) -> Option<Vec<Self>> {
        self.0.as_array_ref().ok().map(|items| items.iter().cloned().map(Self::plain).collect())
    }

    /// The value as a string, if it is one.
    pub fn text(&self) -> Option<String> {
        self.0.as_immutable_string_ref().ok().map(|text| text.to_string())
    }

    /// The approximate size on the wire in bytes, which is the same on every machine.
    pub fn size(&self) -> usize {
        size(&self.0)
    }

    /// Whether it is a list or a map.
    pub fn is_large(&self) -> bool {
        self.0.is_array() || self.0.is_map()
    }
}

impl From<i64> for Data {
    fn from(number: i64) -> Self {
        Self::plain(number.into())
    }
}

impl From<String> for Data {
    fn from(text: String) -> Self {
        Self::plain(text.into())
    }
}

impl FromIterator<Data> for Data {
    /// Collects the items into a list.
    fn from_iter<T: IntoIterator<Item = Self>>(items: T) -> Self {
        Self::plain(Dynamic::from_array(items.into_iter().map(Self::into_value).collect()))
    }
}

fn size(value: &Dynamic) -> usize {
    if value.is_int() {
        8
    } else if let Some(text) = value.read_lock::<ImmutableString>() {
        text.len()
    } else if let Some(items) = value.read_lock::<Array>() {
        8 + items.iter().map(size).sum::<usize>()
    } else if let Some(map) = value.read_lock::<Map>() {
        8 + map.iter().map(|(name, item)| name.len() + size(item)).sum::<usize>()
    } else {
        8
    }
}

/// Turns a script's value into plain data, or says why that is impossible.
pub(crate) fn make_plain(value: &mut Dynamic) -> Result<(), String> {
    if flatten(value)? > MOST {
        return Err(say!("this value exceeds {most} bytes", most = MOST));
    }
    Ok(())
}

/// Replaces shared values and constants with owned copies, and returns the approximate size in bytes.
fn flatten(value: &mut Dynamic) -> Result<usize, String> {
    if value.is_shared() {
        *value = std::mem::take(value).flatten();
    }
    if value.is_read_only() {
        *value = value.clone();
    }
    if value.is_unit() || value.is_bool() || value.is_int() || value.is_char() {
        return Ok(8);
    }
    if let Some(text) = value.read_lock::<ImmutableString>() {
        return Ok(text.len());
    }
    let mut size = 8;
    if let Some(mut items) = value.write_lock::<Array>() {
        for item in items.iter_mut() {
            size += flatten(item)?;
        }
        return Ok(size);
    }
    if let Ok(mut map) = value.as_map_mut() {
        for (name, item) in map.iter_mut() {
            size += name.len() + flatten(item)?;
        }
        return Ok(size);
    }
    let kind = if value.is_fnptr() { say!("a function") } else { value.type_name() };
    Err(say!("a server can store and send numbers, strings, lists and maps, but not {kind}", kind))
}

/// Each type of value has a numeric tag, which is part of the digest.
impl Encode for Data {
    fn encode(&self, out: &mut Encoder) {
        encode(&self.0, false, out);
    }
}

/// The tags that a script can set on values are no part of a run's digest.
pub(crate) fn encode(value: &Dynamic, with_tags: bool, out: &mut Encoder) {
    if with_tags && value.tag() != 0 {
        (7u8, i64::from(value.tag())).encode(out);
    }
    // A conversion that fails builds the name of the type, which is slower than asking first.
    if value.is_int()
        && let Ok(number) = value.as_int()
    {
        1u8.encode(out);
        number.encode(out);
    } else if value.is_bool()
        && let Ok(truth) = value.as_bool()
    {
        2u8.encode(out);
        truth.encode(out);
    } else if value.is_char()
        && let Ok(letter) = value.as_char()
    {
        3u8.encode(out);
        u32::from(letter).encode(out);
    } else if value.is_string()
        && let Ok(text) = value.as_immutable_string_ref()
    {
        4u8.encode(out);
        encode_text(&text, out);
    } else if value.is_array()
        && let Ok(items) = value.as_array_ref()
    {
        5u8.encode(out);
        (items.len() as u64).encode(out);
        items.iter().for_each(|item| encode(item, with_tags, out));
    } else if value.is_map()
        && let Ok(map) = value.as_map_ref()
    {
        6u8.encode(out);
        (map.len() as u64).encode(out);
        for (name, item) in map.iter() {
            encode_text(name, out);
            encode(item, with_tags, out);
        }
    } else {
        0u8.encode(out);
    }
}

fn encode_text(text: &str, out: &mut Encoder) {
    (text.len() as u64).encode(out);
    out.bytes(text.as_bytes());
}

impl Footprint for Data {
    fn heap(&self, _other: Option<&Self>) -> usize {
        2 * size_of::<usize>() + size_of::<Dynamic>() + heap(&self.0)
    }
}

fn heap(value: &Dynamic) -> usize {
    if let Some(text) = value.read_lock::<ImmutableString>() {
        text.len()
    } else if let Some(items) = value.read_lock::<Array>() {
        items.iter().map(|item| size_of::<Dynamic>() + heap(item)).sum()
    } else if let Some(map) = value.read_lock::<Map>() {
        map.iter().map(|(name, item)| 2 * size_of::<Dynamic>() + name.len() + heap(item)).sum()
    } else {
        0
    }
}

impl PartialEq for Data {
    fn eq(&self, other: &Self) -> bool {
        self.is(other) || equal(&self.0, &other.0)
    }
}

/// Whether two plain values are indistinguishable to a script. Rhai lets a script set a tag on any value.
pub(crate) fn equal(one: &Dynamic, other: &Dynamic) -> bool {
    if one.tag() != other.tag() {
        false
    } else if one.is_int() {
        one.as_int() == other.as_int()
    } else if one.is_string()
        && let Some((one, other)) = both::<ImmutableString>(one, other)
    {
        one.ptr_eq(&other) || *one == *other
    } else if one.is_array()
        && let Some((one, other)) = both::<Array>(one, other)
    {
        one.len() == other.len() && one.iter().zip(other.iter()).all(|(one, other)| equal(one, other))
    } else if let Some((one, other)) = both::<Map>(one, other) {
        one.len() == other.len()
            && one.iter().zip(other.iter()).all(|(one, other)| one.0 == other.0 && equal(one.1, other.1))
    } else {
        one.type_id() == other.type_id()
            && one.as_bool() == other.as_bool()
            && one.as_char() == other.as_char()
    }
}

fn both<'a, T: Clone + 'static>(
    one: &'a Dynamic,
    other: &'a Dynamic,
) -> Option<(DynamicReadLock<'a, T>, DynamicReadLock<'a, T>)> {
    Some((one.read_lock()?, other.read_lock()?))
}

/// Formats the value for display: `[1, 2]`, `term 3, vote 2`.
impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        show(&self.0, f)
    }
}

fn show(value: &Dynamic, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let comma = |place: usize| if place == 0 { "" } else { ", " };
    if let Ok(items) = value.as_array_ref() {
        f.write_str("[")?;
        for (place, item) in items.iter().enumerate() {
            f.write_str(comma(place))?;
            show(item, f)?;
        }
        return f.write_str("]");
    }
    if let Ok(map) = value.as_map_ref()
        && !map.is_empty()
    {
        for (place, (name, item)) in map.iter().enumerate() {
            write!(f, "{}{name} ", comma(place))?;
            show(item, f)?;
        }
        return Ok(());
    }
    if value.is_unit() || value.is_map() { f.write_str("–") } else { write!(f, "{value}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn data(text: &str) -> Result<Data, String> {
        Data::new(rhai::Engine::new().eval(text).expect("it is a value"))
    }

    #[test]
    fn plain_data_is_shown_as_people_write_it_and_equal_data_has_equal_digests() {
        let one = data(r#"#{ b: [1, 2], a: "x", c: () }"#).expect("plain");
        let other = data(r#"#{ c: (), a: "x", b: [1, 2] }"#).expect("plain");
        assert_eq!(one.to_string(), "a x, b [1, 2], c –");
        assert_eq!(one, other);
        assert_ne!(one, data(r#"#{ a: "x", b: [12], c: () }"#).expect("plain"));
    }

    #[test]
    fn values_are_equal_only_if_nothing_tells_them_apart() {
        let texts = [
            "()",
            "0",
            "1",
            "let x = 1; x.tag = 2; x",
            "true",
            "false",
            "'a'",
            "'b'",
            "`a`",
            "`b`",
            "[]",
            "[0]",
            "[1]",
            "[0, 1]",
            "#{}",
            "#{ a: 0 }",
            "#{ a: 1 }",
            "#{ b: 0 }",
            "#{ a: 0, b: 0 }",
        ];
        for one in texts {
            for other in texts {
                assert_eq!(data(one) == data(other), one == other, "{one} and {other}");
            }
        }
    }

    #[test]
    fn functions_and_heaps_of_data_are_refused() {
        let refused = data("[|x| x + 1]").expect_err("a function is no data");
        assert!(refused.ends_with("but not a function"), "{refused}");
        let much = data(r#"let a = []; for i in 0..9000 { a.push(i); } a"#).expect_err("too much");
        assert!(much.contains("65536"), "{much}");
    }

    #[test]
    fn what_a_closure_shares_becomes_a_copy() {
        let kept = data("let a = [1]; let f = || a.len(); let b = #{ a: a }; a.push(2); b").expect("plain");
        assert_eq!(kept.to_string(), "a [1]");
    }
}
