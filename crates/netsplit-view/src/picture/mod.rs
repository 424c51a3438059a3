//! Standalone images of a run at its cursor. Each is a single SVG without scripts or external resources, and
//! is byte-identical on the page, on the command line and in tests.
//!
//! | concept | module |
//! |---|---|
//! | colours of the page's tokens | [`ink`] |
//! | elements and escaping | [`markup`] |
//! | estimated text widths | [`measure`] |
//! | title, seed, time, digest and link | [`caption`] |
//! | the stage | `stage` |
//! | the space-time diagram, using the page's drawing code with an SVG pen | `diagram`, `pen` |
//! | elements shared with the page, styled by its style sheet | [`crate::drawing`], `written`, `style` |
//! | the client history and its verdict | `history`, `judged` |
//! | the metrics | `metrics` |
//! | the legend | `legend` |
//! | a sequence as a strip of panels | `strip` |
//! | a sequence or an explanation as its diagram | `sequence` |
//! | following the reader's dark mode | `colours` |
//!
//! ```
//! use netsplit_scenarios::{gallery, open::open};
//! use netsplit_view::stage::layout::StageSize;
//! use netsplit_view::picture::{Options, Subject, What, svg};
//!
//! let record = gallery::find(gallery::FIRST).expect("it is there").record().expect("it is sound");
//! let run = open(&record).expect("it opens");
//! let picture = svg(&Subject::new(&record, &*run), What::Stage, &Options::default());
//! assert!(picture.starts_with("<svg ") && picture.contains("n1"));
//! ```

pub mod caption;
mod colours;
mod diagram;
mod history;
mod legend;
pub mod markup;
mod metrics;
mod pen;
pub mod sequence;
mod stage;
pub mod strip;
mod style;
mod written;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use crate::geometry::Point;
use crate::spacetime::paging;
use crate::stage::layout::{Layout, StageSize};
use crate::stage::scene::{Scene, sketches_of};
use crate::timeline::Window;

pub use crate::svg::ink::{Role, Theme};
pub use crate::svg::{ink, measure};
pub use caption::Caption;
pub use colours::Colours;
use markup::{Markup, Tag, rect};

/// The usual width of a picture for a document, in pixels. It is 180 mm, which fits on A4 and on letter paper.
pub const PRINT_WIDTH: f64 = 680.0;

/// The subject of an image: a run with its cursor, the record it was created from, and the layout.
#[derive(Clone)]
pub struct Subject<'a> {
    /// The record, which is what a link to the run encodes.
    pub record: &'a RunRecord,
    /// The run, at the moment to show.
    pub run: &'a dyn Run,
    /// The positions of the participants.
    pub layout: Layout,
}

impl<'a> Subject<'a> {
    /// Creates a subject with the page's initial layout.
    pub fn new(record: &'a RunRecord, run: &'a dyn Run) -> Self {
        Self { record, run, layout: Layout::of(record) }
    }

    /// The visible time range: the requested one, or else the span that the page shows, ending at the cursor.
    fn window(&self, options: &Options) -> Window {
        let span = paging::span(self.record.scenario.speed, self.run.until(), false);
        let now = self.run.now();
        let from = SimTime(now.0.saturating_sub(span.0));
        options.window.unwrap_or(Window { from, to: now.max(from + SimDuration::from_millis(1)) })
    }

    /// The whole run up to the cursor, unless a time range was requested.
    fn whole(&self, options: &Options) -> Window {
        let whole = Window { from: SimTime::ZERO, to: self.run.now().max(SimTime(1_000_000)) };
        options.window.unwrap_or(whole)
    }

    /// The run's title, translated if it comes from the gallery.
    fn title(&self) -> &str {
        let title = &self.record.scenario.title;
        netsplit_words::found(title).unwrap_or(title)
    }

    /// The stage's scene in a box of this size.
    fn scene(&self, size: StageSize) -> Scene {
        let sketches = sketches_of(self.record, self.run);
        crate::stage::graph::fitted(self.run, Scene { layout: self.layout.clone(), sketches, size })
    }
}

/// The kind of image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum What {
    /// Nodes, links, walls and messages in flight.
    #[default]
    Stage,
    /// Lanes, messages as arrows, and faults over their duration.
    Diagram,
    /// The client history as intervals, with the verdict.
    History,
    /// Latency, throughput, availability, staleness, cost.
    Metrics,
}

/// Rendering options.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    /// The colour theme.
    pub theme: Theme,
    /// The size in pixels, excluding the caption.
    pub size: StageSize,
    /// Whether to draw text around the edge: the headline, the claims and the legend.
    pub words: bool,
    /// The time range of the diagram and the history; defaults to the time leading up to the cursor.
    pub window: Option<Window>,
    /// The caption under the image.
    pub caption: Option<Caption>,
}

impl Default for Options {
    /// An image at print size, without a caption.
    fn default() -> Self {
        Self { theme: Theme::Light, size: StageSize::default(), words: true, window: None, caption: None }
    }
}

impl Options {
    /// The usual options for an image with this link. A history has the width of a page, and keeps its link to itself.
    pub fn for_documents(what: What, link: String) -> Self {
        let usual = Self::default();
        match what {
            What::History => Self {
                size: StageSize { width: PRINT_WIDTH, ..usual.size },
                caption: Some(Caption::unseen(link)),
                ..usual
            },
            _ => Self { caption: Some(Caption::new(link)), ..usual },
        }
    }

    /// A small image without surrounding text, for a gallery.
    pub fn thumbnail(theme: Theme) -> Self {
        let size = StageSize { width: 480.0, height: 270.0 };
        Self { theme, size, words: false, window: None, caption: None }
    }
}

/// Renders the image. Nothing after the run's cursor, and nothing not yet computed, is drawn.
pub fn svg(subject: &Subject<'_>, what: What, options: &Options) -> String {
    let history = (what == What::History).then(|| history::Drawn::of(subject, options));
    let size = match (what, &history) {
        (_, Some(history)) => history.size(options),
        (What::Diagram, _) => diagram::size(subject, options),
        (What::Metrics, _) => metrics::size(options),
        (What::Stage | What::History, None) => options.size,
    };
    let mut markup = Markup::default();
    let written = options.caption.as_ref().filter(|caption| caption.written);
    let below = if written.is_some() { caption::HEIGHT } else { 0.0 };
    markup.group(root(size.width, size.height + below), |markup| {
        markup.words(Tag::new("title"), subject.title());
        caption::metadata(markup, subject, options);
        if let Some(history) = &history {
            markup.words(Tag::new("desc"), &history.description());
        }
        let ground = rect(Point::default(), size.width, size.height);
        markup.leaf(ground.fill(options.theme.colour(Role::Stage)));
        // A nested `svg` element clips its content to its edges.
        let inner = Tag::new("svg").num("width", size.width).num("height", size.height);
        markup.group(inner, |markup| match (what, &history) {
            (_, Some(history)) => history.draw(markup, options),
            (What::Diagram, _) => diagram::draw(markup, subject, options, size),
            (What::Metrics, _) => metrics::draw(markup, subject, options),
            (What::Stage | What::History, None) => stage::draw(markup, subject, options),
        });
        if let Some(words) = written {
            caption::draw(markup, subject, options.theme, size, words);
        }
    });
    markup.finish()
}

fn root(width: f64, height: f64) -> Tag {
    scaled_root(StageSize { width, height }, 1.0)
}

fn scaled_root(StageSize { width, height }: StageSize, scale: f64) -> Tag {
    let view =
        ["0 0 ", &crate::svg::path_data::num(width), " ", &crate::svg::path_data::num(height)].concat();
    let tag = Tag::new("svg").set("xmlns", "http://www.w3.org/2000/svg");
    let tag = tag.num("width", width * scale).num("height", height * scale).set("viewBox", &view);
    tag.set("role", "img").set("font-family", measure::IN_FILES)
}
