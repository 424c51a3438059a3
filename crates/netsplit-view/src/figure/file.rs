//! A figure as a file, which needs no script: a picture that stands still, or one that loops through its story.

use netsplit_scenarios::sequence::link;

use super::frame::{INDENT, SENTENCE};
use super::layout::{Area, Layout, WIDTHS};
use super::motion::{self, Clock};
use super::paint::{BAD, GROUND, INK, Paint};
use super::shapes::Layer;
use super::{Figure, Outcome};
use crate::geometry::Point;
use crate::picture::caption::NAMESPACE;
use crate::picture::markup::{Anchor, Markup, Tag, text};
use crate::svg::ink::Theme;
use crate::svg::measure::{self, Weight};
use crate::svg::path_data::num;

const WIDTH: f64 = WIDTHS[WIDTHS.len() - 1];
/// How long a loop stays at its end, in milliseconds.
const HOLD: u32 = 1_500;
/// A viewer that ignores the style sheet shows the motion.
const FOLLOWS_READER: &str = "@media (prefers-reduced-motion: reduce) { .netsplit-moving { display: none } .netsplit-still { display: inline } }";

impl Figure<'_> {
    /// The figure as it opens, with its buttons. `page` is the address for its link, and may be empty.
    pub fn still_file(&self, theme: Theme, page: Option<&str>) -> String {
        let (layout, paint) = (self.layout(WIDTH), Paint::Of(theme));
        let mut shapes = self.shapes(&layout, paint, self.state(), &self.controls_in(&layout));
        shapes.push(sentence(self.outcome(), layout.height + self.foot(WIDTH) / 2.0, paint));
        self.file(paint, self.height(WIDTH), 1.0, page, |markup| motion::still(markup, &shapes))
    }

    /// The lines that move, in a loop. A reader who asks for less motion sees the end.
    pub fn movie_file(&self, theme: Theme, width: Option<f64>, page: Option<&str>) -> String {
        let (layout, paint, film) =
            (Layout::of(&self.cast, None, WIDTH), Paint::Of(theme), &self.replay.film);
        let shapes = |state| self.shapes(&layout, paint, state, &[]);
        let cues = film.cues.iter().map(|(_, cue)| cue).chain([self.outcome()]);
        let foot = 18.0 + SENTENCE[1] * cues.map(|cue| lines(cue).len()).fold(1, usize::max) as f64;
        let said = |cue| sentence(cue, layout.height + foot / 2.0 - 2.0, paint);
        let clock = Clock { duration: film.duration + HOLD, is_loop: true };
        let mut at_rest = shapes(self.state());
        at_rest.push(said(self.outcome()));
        self.file(paint, layout.height + foot, width.map_or(1.0, |width| width / WIDTH), page, |markup| {
            if film.duration == 0 {
                return motion::still(markup, &at_rest);
            }
            markup.words(Tag::new("style"), FOLLOWS_READER);
            markup.group(Tag::new("g").set("class", "netsplit-moving"), |markup| {
                clock.shapes(
                    markup,
                    &Vec::from_iter(film.states.iter().map(|(at, state)| (*at, shapes(state)))),
                );
                clock.shapes(
                    markup,
                    &Vec::from_iter(film.cues.iter().map(|(at, cue)| (*at, vec![said(cue)]))),
                );
                clock.flights(markup, film, &self.cast, &layout, paint);
            });
            let still = Tag::new("g").set("class", "netsplit-still").set("display", "none");
            markup.group(still, |markup| motion::still(markup, &at_rest));
        })
    }

    /// Adds to the file of any picture of this figure what `embed.js` needs to show the figure itself at once.
    pub fn packed_into(&self, file: &str, original: &str) -> String {
        let mut figure = self.json();
        figure["original"] = original.into();
        let mut markup = Markup::default();
        let tag = Tag::new("figure").set("xmlns", NAMESPACE);
        markup.group(Tag::new("metadata"), |markup| markup.words(tag, &figure.to_string()));
        let (start, end) = file.split_at(file.rfind("</svg>").unwrap_or(file.len()));
        [start, &markup.finish(), end].concat()
    }

    fn file(
        &self,
        paint: Paint,
        height: f64,
        scale: f64,
        page: Option<&str>,
        draw: impl FnOnce(&mut Markup),
    ) -> String {
        let root = Tag::new("svg").set("xmlns", "http://www.w3.org/2000/svg");
        let root = root.num("width", WIDTH * scale).num("height", height * scale);
        let root = root.set("viewBox", &format!("0 0 {} {}", num(WIDTH), num(height)));
        let story = self.replay.film.cues.iter().map(|(_, cue)| cue.text.clone());
        let mut description = Vec::from_iter(story.chain([self.outcome().text.clone(), self.description()]));
        description.dedup();
        let mut markup = Markup::default();
        markup.group(root.set("role", "img").set("font-family", measure::IN_FILES), |markup| {
            let settings = self.draft.settings().join(" · ");
            markup.words(Tag::new("title"), self.draft.title().unwrap_or(&settings));
            if let Some(page) = page {
                let link = [page, &link::fragment(&self.draft.text_without_comments(), None)].concat();
                let run = Tag::new("run").set("xmlns", NAMESPACE).set("link", &link);
                markup.group(Tag::new("metadata"), |markup| markup.leaf(run));
            }
            markup.words(Tag::new("desc"), &description.join("\n"));
            markup.leaf(paint.block(Area::new(WIDTH / 2.0, height / 2.0, WIDTH, height), 12.0, GROUND));
            draw(markup);
        });
        markup.finish()
    }
}

fn weight(outcome: &Outcome) -> Weight {
    if outcome.is_alarm { Weight::Strong } else { Weight::Plain }
}

fn lines(outcome: &Outcome) -> Vec<String> {
    measure::lines(&outcome.text, WIDTH - 2.0 * INDENT, &|it| {
        measure::width(it, SENTENCE[0], weight(outcome))
    })
}

/// Its lines, around this height.
fn sentence(outcome: &Outcome, middle: f64, paint: Paint) -> (Layer, Markup) {
    let colour = paint.colour(if outcome.is_alarm { BAD } else { INK });
    let mut markup = Markup::default();
    let lines = lines(outcome);
    let top = middle - SENTENCE[1] * lines.len() as f64 / 2.0;
    for (line, number) in lines.iter().zip(1..) {
        let at = Point::new(INDENT, top - 4.0 + SENTENCE[1] * f64::from(number));
        markup.words(text(at, Anchor::Start).font(SENTENCE[0], weight(outcome)).fill(&colour), line);
    }
    (Layer::Marks, markup)
}
