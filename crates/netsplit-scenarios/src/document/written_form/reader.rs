//! A serde JSON deserializer whose errors are sentences that include the path: `clients[0].workload.gap must be …`.
//!
//! The path is built one segment at a time as the error propagates. `serde_path_to_error` also reports paths,
//! but it wraps every deserializer in another, which makes the code that the page loads a quarter larger.

use std::fmt;
use std::slice;

use serde::de::{
    self, Deserialize, DeserializeSeed, Deserializer, EnumAccess, Expected, IntoDeserializer, MapAccess,
    SeqAccess, Unexpected, VariantAccess, Visitor,
};
use serde::forward_to_deserialize_any;
use serde_json::{Value, map};

use crate::document::error::{OpenError, clip};

/// Deserializes a value from a document.
pub(crate) fn read<'de, T: Deserialize<'de>>(value: &'de Value) -> Result<T, OpenError> {
    T::deserialize(ValueReader(Some(value))).map_err(|ReadError(error)| given(*error, value))
}

/// Deserializes a struct that shares one JSON object with other structs. `beside` lists the other structs'
/// fields; if it is `None`, all unknown fields are ignored.
pub(crate) fn read_part<'de, T: Deserialize<'de>>(
    value: &'de Value,
    beside: Option<&'static [&'static str]>,
) -> Result<T, OpenError> {
    T::deserialize(FlattenedStruct { value, beside }).map_err(|ReadError(error)| given(*error, value))
}

/// An error being propagated. It is boxed because every deserializer passes it on.
#[derive(Debug)]
pub(crate) struct ReadError(Box<OpenError>);

impl ReadError {
    fn new(error: OpenError) -> Self {
        Self(Box::new(error))
    }

    /// An error that states what was expected at this position.
    #[cold]
    fn expected(allowed: String) -> Self {
        Self::new(OpenError::Bad { place: String::new(), allowed, given: String::new() })
    }

    /// Prepends `step`, the value's position within its parent, to the error's path.
    #[cold]
    fn within(self, step: &str, value: &Value) -> Self {
        let mut error = given(*self.0, value);
        let (OpenError::Bad { place, .. }
        | OpenError::Impossible { place, .. }
        | OpenError::UnknownField { place, .. }
        | OpenError::Missing(place)) = &mut error
        else {
            return Self::new(error);
        };
        let dot = if place.is_empty() || place.starts_with('[') { "" } else { "." };
        *place = [step, dot, place].concat();
        Self::new(error)
    }
}

/// Records the offending value in an error that does not have one yet.
fn given(mut error: OpenError, value: &Value) -> OpenError {
    if let OpenError::Bad { given, .. } = &mut error
        && given.is_empty()
    {
        *given = shown(value);
    }
    error
}

/// Formats a value for an error message.
fn shown(value: &Value) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::Bool(flag) => flag.to_string(),
        Value::Number(number) => clip(&number.to_string()),
        Value::String(text) => format!("“{}”", clip(text)),
        Value::Array(items) => format!("a list of {}", items.len()),
        Value::Object(fields) => match fields.keys().next() {
            Some(name) if fields.len() == 1 => format!("an object with {}", clip(name)),
            _ => format!("an object with {} fields", fields.len()),
        },
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for ReadError {}

impl de::Error for ReadError {
    fn custom<T: fmt::Display>(problem: T) -> Self {
        Self::new(OpenError::Impossible { place: String::new(), problem: problem.to_string() })
    }

    fn invalid_type(_: Unexpected<'_>, allowed: &dyn Expected) -> Self {
        let allowed = allowed.to_string();
        Self::expected(if allowed == "a boolean" { "true or false".to_owned() } else { allowed })
    }

    fn invalid_value(given: Unexpected<'_>, allowed: &dyn Expected) -> Self {
        Self::invalid_type(given, allowed)
    }

    fn invalid_length(_: usize, allowed: &dyn Expected) -> Self {
        Self::expected(allowed.to_string())
    }

    fn unknown_variant(_: &str, known: &'static [&'static str]) -> Self {
        no_choice(known)
    }
}

/// An enum must be an object with a single field, whose name selects the variant.
fn no_choice(known: &[&str]) -> ReadError {
    ReadError::expected(format!("an object with one field, one of {}", known.join(", ")))
}

/// A deserializer for one value, which may be missing.
#[derive(Clone, Copy)]
struct ValueReader<'de>(Option<&'de Value>);

impl<'de> ValueReader<'de> {
    fn value(self) -> Result<&'de Value, ReadError> {
        self.0.ok_or_else(|| ReadError::new(OpenError::Missing(String::new())))
    }

    /// Adds this value, and `step`, its position within its parent, to an error.
    #[cold]
    fn wrong(self, step: &str, wrong: ReadError) -> ReadError {
        wrong.within(step, self.0.unwrap_or(&Value::Null))
    }
}

fn number<'de, V: Visitor<'de>>(number: &serde_json::Number, visitor: V) -> Result<V::Value, ReadError> {
    match (number.as_u64(), number.as_i64()) {
        (Some(number), _) => visitor.visit_u64(number),
        (None, Some(number)) => visitor.visit_i64(number),
        (None, None) => visitor.visit_f64(number.as_f64().unwrap_or(f64::NAN)),
    }
}

/// Deserializes a list, requiring the visitor to consume all items.
fn items<'de, V: Visitor<'de>>(items: &'de [Value], visitor: V) -> Result<V::Value, ReadError> {
    let mut rest = Items { items: items.iter(), next: 0 };
    let read = visitor.visit_seq(&mut rest)?;
    match rest.items.len() {
        0 => Ok(read),
        _ => Err(ReadError::expected(format!("a list of {}", rest.next))),
    }
}

fn not_this<'de, V: Visitor<'de>>(visitor: &V) -> ReadError {
    de::Error::invalid_type(Unexpected::Other(""), visitor)
}

impl<'de> Deserializer<'de> for ValueReader<'de> {
    type Error = ReadError;

    /// Used for values that can have several types.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::Null => visitor.visit_unit(),
            Value::Bool(on) => visitor.visit_bool(*on),
            Value::Number(given) => number(given, visitor),
            Value::String(text) => visitor.visit_borrowed_str(text),
            Value::Array(list) => items(list, visitor),
            Value::Object(object) => visitor.visit_map(Entries { fields: object.iter(), next: None }),
        }
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::Number(given) => number(given, visitor),
            _ => Err(not_this(&visitor)),
        }
    }

    fn deserialize_i64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.deserialize_u64(visitor)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::Bool(on) => visitor.visit_bool(*on),
            _ => Err(not_this(&visitor)),
        }
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::String(text) => visitor.visit_borrowed_str(text),
            _ => Err(not_this(&visitor)),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.deserialize_str(visitor)
    }

    /// A missing value is treated as null.
    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.0 {
            None | Some(Value::Null) => visitor.visit_none(),
            Some(_) => visitor.visit_some(self),
        }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::Array(list) => items(list, visitor),
            _ => Err(not_this(&visitor)),
        }
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, ReadError> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: usize,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        self.deserialize_seq(visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::Object(object) => visitor.visit_map(Entries { fields: object.iter(), next: None }),
            _ => Err(ReadError::expected("an object".to_owned())),
        }
    }

    /// Fields are visited in declaration order, as a sequence: serde generates a quarter less code for that
    /// than for fields in arbitrary order.
    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        visitor.visit_seq(Fields { of: fields(self.value()?, known, &[])?, names: known.iter() })
    }

    /// A bare string stands for the variant `text`, if the enum has one, because most prose is plain text.
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        match self.value()? {
            Value::String(_) => visitor.visit_enum(Choice { name: "text", of: self }),
            Value::Object(fields) if fields.len() == 1 => {
                let (name, value) = fields.iter().next().expect("it has one field");
                visitor.visit_enum(Choice { name, of: ValueReader(Some(value)) })
            }
            _ => Err(no_choice(known)),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        visitor.visit_newtype_struct(self)
    }

    forward_to_deserialize_any! {
        i8 i16 i32 i128 u8 u16 u32 u128 f32 f64 char bytes byte_buf unit unit_struct identifier ignored_any
    }
}

/// The items of a list.
struct Items<'de> {
    items: slice::Iter<'de, Value>,
    next: usize,
}

impl<'de> SeqAccess<'de> for &mut Items<'de> {
    type Error = ReadError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, ReadError> {
        let Some(value) = self.items.next() else { return Ok(None) };
        let (index, at) = (self.next, ValueReader(Some(value)));
        self.next += 1;
        seed.deserialize(at).map(Some).map_err(|wrong| at.wrong(&format!("[{index}]"), wrong))
    }
}

/// Returns the value as an object, rejecting unknown fields.
fn fields<'de>(value: &'de Value, known: &[&str], beside: &[&str]) -> Result<&'de Object, ReadError> {
    let names = || [known, beside].concat().join(", ");
    let Value::Object(object) = value else {
        return Err(ReadError::expected(format!("an object with {}", names())));
    };
    let is_known = |name: &str| known.contains(&name) || beside.contains(&name);
    match object.keys().find(|name| !is_known(name)) {
        None => Ok(object),
        Some(name) => Err(ReadError::new(OpenError::UnknownField {
            place: String::new(),
            name: clip(name),
            known: names(),
        })),
    }
}

/// A deserializer for a struct that shares one object with others.
struct FlattenedStruct<'de> {
    value: &'de Value,
    beside: Option<&'static [&'static str]>,
}

impl<'de> Deserializer<'de> for FlattenedStruct<'de> {
    type Error = ReadError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        Err(not_this(&visitor))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        let of = match (self.beside, self.value) {
            (None, Value::Object(object)) => object,
            (beside, value) => fields(value, known, beside.unwrap_or_default())?,
        };
        visitor.visit_seq(Fields { of, names: known.iter() })
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
}

type Object = map::Map<String, Value>;

/// The fields of a struct, in declaration order.
struct Fields<'de> {
    of: &'de Object,
    names: slice::Iter<'static, &'static str>,
}

impl<'de> Fields<'de> {
    /// Not inlined, since every field of every struct is read through it.
    #[inline(never)]
    fn next(&mut self) -> Option<(&'static str, ValueReader<'de>)> {
        self.names.next().map(|name| (*name, ValueReader(self.of.get(*name))))
    }
}

impl<'de> SeqAccess<'de> for Fields<'de> {
    type Error = ReadError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, ReadError> {
        let Some((name, at)) = self.next() else { return Ok(None) };
        seed.deserialize(at).map(Some).map_err(|wrong| at.wrong(name, wrong))
    }
}

/// The entries of an object with arbitrary keys.
struct Entries<'de> {
    fields: map::Iter<'de>,
    next: Option<(&'de str, &'de Value)>,
}

impl<'de> MapAccess<'de> for Entries<'de> {
    type Error = ReadError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, ReadError> {
        self.next = self.fields.next().map(|(name, value)| (name.as_str(), value));
        self.next.map(|(name, _)| seed.deserialize(name.into_deserializer())).transpose()
    }

    fn next_value_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<T::Value, ReadError> {
        let (name, value) = self.next.take().expect("a value is read after its name");
        let at = ValueReader(Some(value));
        seed.deserialize(at).map_err(|wrong| at.wrong(name, wrong))
    }
}

/// An enum variant, selected by name.
struct Choice<'de> {
    name: &'de str,
    of: ValueReader<'de>,
}

impl<'de> EnumAccess<'de> for Choice<'de> {
    type Error = ReadError;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Self), ReadError> {
        Ok((seed.deserialize(self.name.into_deserializer())?, self))
    }
}

impl<'de> VariantAccess<'de> for Choice<'de> {
    type Error = ReadError;

    fn unit_variant(self) -> Result<(), ReadError> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, ReadError> {
        seed.deserialize(self.of).map_err(|wrong| self.of.wrong(self.name, wrong))
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, ReadError> {
        self.of.deserialize_seq(visitor).map_err(|wrong| self.of.wrong(self.name, wrong))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        let read = self.of.deserialize_struct("", known, visitor);
        read.map_err(|wrong| self.of.wrong(self.name, wrong))
    }
}
