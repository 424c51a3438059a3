//! Every picture is well-formed, and needs nothing from elsewhere.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::Run;
use netsplit_view::picture::{Caption, Options, Subject, Theme, What, svg};

pub(crate) const ALL: [What; 4] = [What::Stage, What::Diagram, What::History, What::Metrics];

pub(crate) fn check(name: &str, record: &RunRecord, run: &dyn Run, theme: Theme) {
    let subject = Subject::new(record, run);
    for what in ALL {
        stands_alone(&svg(&subject, what, &captioned(theme)), &format!("{name}: {what:?}"));
    }
    stands_alone(&svg(&subject, What::Stage, &Options::thumbnail(Theme::Dark)), name);
}

pub(crate) fn captioned(theme: Theme) -> Options {
    let link = "https://example.org/#scenario=a/b&step=3".to_owned();
    Options { theme, caption: Some(Caption::new(link)), ..Options::default() }
}

/// Asserts that the image is well-formed and has no script, style sheet, names, URLs or invalid numbers.
pub(crate) fn stands_alone(picture: &str, name: &str) {
    let document = roxmltree::Document::parse(picture).unwrap_or_else(|error| panic!("{name}: {error}"));
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        let tag = node.tag_name();
        assert!(!["script", "style", "image", "use", "a"].contains(&tag.name()), "{name}: {tag:?}");
        for attribute in node.attributes() {
            let (key, value) = (attribute.name(), attribute.value());
            assert!(!["id", "href", "style", "class"].contains(&key), "{name}: {key}={value}");
            assert!(!value.contains("url(") && !value.contains("NaN"), "{name}: {key}={value}");
        }
    }
}
