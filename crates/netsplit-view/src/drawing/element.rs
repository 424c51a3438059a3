//! Elements of a drawing.

use std::borrow::Cow;

use crate::path_data::num;

/// A text that mostly stands in the code.
pub type Text = Cow<'static, str>;

/// An element with its attributes and what is in it.
#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    /// Its name.
    pub name: &'static str,
    /// The names of its attributes. One place in the code always gives the same ones.
    pub names: &'static [&'static str],
    /// Their values; an attribute without one is not there.
    pub values: Vec<Option<Text>>,
    /// What tells it from its neighbours, where some come and go.
    pub key: Option<u64>,
    /// What is in it.
    pub content: Vec<Content>,
}

/// What can be in an element.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// Another one.
    Element(Box<Element>),
    /// A text.
    Words(Text),
    /// Several, among which some may come and go.
    List(Vec<Self>),
    /// Keeps the place of something that is not there now, so that its neighbours stay the same.
    Nothing,
}

/// An element: its name, then its attributes in the order in which they are written.
macro_rules! element {
    ($name:literal) => {
        $crate::drawing::Element::new($name, &[])
    };
    ($name:literal, $($attribute:literal = $value:expr),+ $(,)?) => {{
        let mut element = $crate::drawing::Element::new($name, &[$($attribute),+]);
        $($crate::drawing::element::Value::put($value, &mut element);)+
        element
    }};
}
pub(crate) use element;

impl Element {
    /// An empty element, whose attributes still need their values.
    pub fn new(name: &'static str, names: &'static [&'static str]) -> Box<Self> {
        Box::new(Self {
            name,
            names,
            values: Vec::with_capacity(names.len()),
            key: None,
            content: Vec::new(),
        })
    }

    /// With this in it.
    #[must_use]
    pub fn with(mut self: Box<Self>, content: Vec<Content>) -> Box<Self> {
        self.content = content;
        self
    }

    /// With this text in it.
    #[must_use]
    pub fn words(self: Box<Self>, words: impl Into<Text>) -> Box<Self> {
        self.with(vec![Content::Words(words.into())])
    }

    /// One of several that come and go.
    #[must_use]
    pub fn keyed(mut self: Box<Self>, key: u64) -> Box<Self> {
        self.key = Some(key);
        self
    }

    /// The value of an attribute.
    pub fn get(&self, name: &str) -> Option<&str> {
        let place = self.names.iter().position(|known| *known == name)?;
        self.values.get(place)?.as_deref()
    }
}

impl From<Box<Element>> for Content {
    fn from(element: Box<Element>) -> Self {
        Self::Element(element)
    }
}

impl From<Option<Box<Element>>> for Content {
    fn from(element: Option<Box<Element>>) -> Self {
        element.map_or(Self::Nothing, Self::Element)
    }
}

/// What can be the value of an attribute. The functions are never inlined, since what a page needs first calls them in
/// many places and has to be small.
pub trait Value {
    /// Becomes the value of the next attribute.
    fn put(self, element: &mut Element);
}

impl Value for &'static str {
    #[inline(never)]
    fn put(self, element: &mut Element) {
        element.values.push(Some(Cow::Borrowed(self)));
    }
}

impl Value for String {
    #[inline(never)]
    fn put(self, element: &mut Element) {
        element.values.push(Some(Cow::Owned(self)));
    }
}

/// A number, to a tenth.
impl Value for f64 {
    #[inline(never)]
    fn put(self, element: &mut Element) {
        num(self).put(element);
    }
}

/// Without a value the attribute is not there.
impl<T: Value> Value for Option<T> {
    fn put(self, element: &mut Element) {
        match self {
            Some(value) => value.put(element),
            None => element.values.push(None),
        }
    }
}

/// Classes: those that are there.
impl<const N: usize> Value for [Option<&'static str>; N] {
    fn put(self, element: &mut Element) {
        put_classes(&self, element);
    }
}

fn put_classes(classes: &[Option<&'static str>], element: &mut Element) {
    let mut all = String::new();
    for class in classes.iter().flatten() {
        all.push_str(if all.is_empty() { "" } else { " " });
        all.push_str(class);
    }
    element.values.push((!all.is_empty()).then_some(Cow::Owned(all)));
}
