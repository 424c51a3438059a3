//! Converts the elements shared by exported images and the page into Yew nodes.

use std::borrow::Cow;

use netsplit_view::drawing::{Content, Element};
use yew::virtual_dom::{AttributeOrProperty, Attributes, VTag};
use yew::{AttrValue, Html};

/// The nodes for this content.
pub fn drawn(content: Vec<Content>) -> Html {
    content.into_iter().map(part).collect()
}

/// The nodes for one item of content.
pub fn part(content: Content) -> Html {
    match content {
        Content::Element(element) => tag(*element).into(),
        Content::Words(words) => Html::from(value(words)),
        Content::List(list) => drawn(list),
        Content::Nothing => Html::default(),
    }
}

fn tag(element: Element) -> VTag {
    let Element { name, names, values, key, content } = element;
    let attribute = |text| AttributeOrProperty::Attribute(value(text));
    let mut tag = VTag::new(name);
    tag.attributes = Attributes::Dynamic {
        keys: names,
        values: values.into_iter().map(|value| value.map(attribute)).collect(),
    };
    tag.key = key.map(Into::into);
    tag.add_child(drawn(content));
    tag
}

fn value(text: Cow<'static, str>) -> AttrValue {
    match text {
        Cow::Borrowed(text) => AttrValue::Static(text),
        Cow::Owned(text) => AttrValue::from(text),
    }
}
