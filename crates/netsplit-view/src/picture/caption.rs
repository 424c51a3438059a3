//! An image's caption and machine-readable metadata, which make the image evidence of a run.

use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::layout::StageSize;
use crate::svg::path_data::num;

use super::markup::{Anchor, Markup, Tag, path, rect, text};
use super::{Options, Role, Subject, Theme};
use crate::svg::measure::{self, Weight};

/// The caption's content besides title, seed, time and digest, which come from the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The URL that opens the run at this moment.
    pub link: String,
    /// Whether the caption is drawn under the image, or only stored in the metadata.
    pub written: bool,
}

impl Caption {
    /// Creates a visible caption.
    pub fn new(link: String) -> Self {
        Self { link, written: true }
    }

    /// Creates a metadata-only caption.
    pub fn unseen(link: String) -> Self {
        Self { link, written: false }
    }
}

/// The height of a caption.
pub(super) const HEIGHT: f64 = 80.0;

/// The XML namespace of the metadata.
pub const NAMESPACE: &str = "urn:netsplit:run";

/// Writes the metadata that lets the page reopen the run when the image is dropped on it.
pub(super) fn metadata(markup: &mut Markup, subject: &Subject<'_>, options: &Options) {
    let Some(caption) = &options.caption else { return };
    let run = Tag::new("run").set("xmlns", NAMESPACE).set("link", &caption.link);
    let run = run.set("seed", &subject.record.scenario.seed.to_string());
    let run = run.set("nanoseconds", &subject.run.now().0.to_string());
    let run = run.set("step", &subject.run.step().0.to_string());
    let run = run.set("digest", &subject.run.digest().to_string());
    markup.group(Tag::new("metadata"), |markup| markup.leaf(run));
}

/// Extracts the link from an SVG image's metadata, if it has one.
pub fn link_in(svg: &str) -> Option<String> {
    let (_, run) = svg.split_once(&["<run xmlns=\"", NAMESPACE, "\" link=\""].concat())?;
    let (link, _) = run.split_once('"')?;
    Some(link.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&"))
}

/// Draws three lines: the title, the moment shown, and the link.
pub(super) fn draw(
    markup: &mut Markup,
    subject: &Subject<'_>,
    theme: Theme,
    size: StageSize,
    caption: &Caption,
) {
    const MARGIN: f64 = 18.0;
    let StageSize { width, height } = size;
    let (ink, soft) = (theme.colour(Role::Ink), theme.colour(Role::Soft));
    let room = width - 2.0 * MARGIN;
    let at = |y: f64| Point::new(MARGIN, height + y);
    let ground = rect(Point::new(0.0, height), width, HEIGHT);
    markup.leaf(ground.fill(theme.colour(Role::Panel)));
    let edge = ["M0 ", &num(height + 0.5), "h", &num(width)].concat();
    markup.leaf(path(&edge).line(theme.colour(Role::Line), 1.0));
    let mut line = |y: f64, colour: &str, size: f64, weight: Weight, words: &str| {
        let words = measure::clipped(words, size, weight, room);
        markup.words(text(at(y), Anchor::Start).font(size, weight).fill(colour), &words);
    };
    line(26.0, ink, 15.0, Weight::Strong, subject.title());
    line(46.0, soft, 13.0, Weight::Plain, &when(subject));
    line(66.0, soft, 11.5, Weight::Mono, &caption.link);
}

fn when(subject: &Subject<'_>) -> String {
    let run = subject.run;
    say!(
        "{protocol} · seed {seed} · {time}, after step {step} · digest {digest}",
        protocol = run.about().title,
        seed = subject.record.scenario.seed,
        time = run.now(),
        step = run.step().0,
        digest = run.digest()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_comes_back_out_of_its_metadata() {
        let link = "https://example.org/a?b=1&c=\"<x>\"#s=z1.ab.cd&amp;=1";
        let mut markup = Markup::default();
        markup.leaf(Tag::new("run").set("xmlns", NAMESPACE).set("link", link));
        assert_eq!(link_in(&markup.finish()).as_deref(), Some(link));
        assert_eq!(link_in("<svg><metadata/></svg>"), None);
    }
}
