//! Elements of a drawing.

use std::borrow::Cow;

use netsplit_sim::describe::Tone;

use super::path_data::num;

/// A string that is usually a literal.
pub type Text = Cow<'static, str>;

/// An element with its attributes and content.
#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    /// The tag name.
    pub name: &'static str,
    /// The attribute names. A given call site always passes the same names.
    pub names: &'static [&'static str],
    /// The attribute values; an attribute whose value is `None` is omitted.
    pub values: Vec<Option<Text>>,
    /// Distinguishes the element from its siblings in a dynamic list.
    pub key: Option<u64>,
    /// The children.
    pub content: Vec<Content>,
}

/// A child of an element.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// A nested element.
    Element(Box<Element>),
    /// A text node.
    Words(Text),
    /// A list whose items may be added and removed.
    List(Vec<Self>),
    /// A placeholder for an absent child, so that its siblings keep their positions.
    Nothing,
}

/// Creates an element from its name and its attributes, in output order.
macro_rules! element {
    ($name:literal) => {
        $crate::svg::element::Element::new($name, &[])
    };
    ($name:literal, $($attribute:literal = $value:expr),+ $(,)?) => {{
        let mut element = $crate::svg::element::Element::new($name, &[$($attribute),+]);
        $($crate::svg::element::Value::put($value, &mut element);)+
        element
    }};
}
pub(crate) use element;

impl Element {
    /// Creates an empty element whose attribute values are not set yet.
    pub fn new(name: &'static str, names: &'static [&'static str]) -> Box<Self> {
        Box::new(Self {
            name,
            names,
            values: Vec::with_capacity(names.len()),
            key: None,
            content: Vec::new(),
        })
    }

    /// Sets the children.
    #[must_use]
    pub fn with(mut self: Box<Self>, content: Vec<Content>) -> Box<Self> {
        self.content = content;
        self
    }

    /// Sets the text content.
    #[must_use]
    pub fn words(self: Box<Self>, words: impl Into<Text>) -> Box<Self> {
        self.with(vec![Content::Words(words.into())])
    }

    /// Sets the key, for use in a dynamic list.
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

/// A value for an attribute. The methods are never inlined, because they have many call sites in the page's
/// initial download, which must stay small.
pub trait Value {
    /// Appends `self` as the value of the next attribute.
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

/// A number, rounded to one decimal place.
impl Value for f64 {
    #[inline(never)]
    fn put(self, element: &mut Element) {
        num(self).put(element);
    }
}

/// `None` omits the attribute.
impl<T: Value> Value for Option<T> {
    fn put(self, element: &mut Element) {
        match self {
            Some(value) => value.put(element),
            None => element.values.push(None),
        }
    }
}

/// A class list; `None` entries are skipped.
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

/// The class that sets the colour of a role.
pub const fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Lead => "tone-lead",
        Tone::Contend => "tone-contend",
        Tone::Assent => "tone-assent",
        Tone::Client => "tone-client",
        Tone::Plain => "tone-plain",
        Tone::Info => "tone-info",
    }
}
