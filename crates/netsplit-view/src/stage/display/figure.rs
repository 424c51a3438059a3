//! The figure's frame and heading, and the figure in words.

use netsplit_sim::describe::display::{Annotations, Figure, Presentation};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::words_place::Area;
use crate::svg::element::{Content, element};
use crate::svg::measure::{self, Weight};
use crate::tokens;

use super::chains::Chains;
use super::plot::Lines;
use super::{Plan, blocks};

/// The font size of everything but the heading, as in display.css.
pub(super) const LETTERS: f64 = tokens::NOTE;
/// How the name of a plotted field begins if it counts thousandths, since scripts have no fractions.
pub(super) const THOUSANDTHS: &str = "milli ";
const PADDING: f64 = 10.0;
const HEADING: f64 = 21.0;

/// The color of a server's line or blocks. Its name is always there too.
pub(super) fn tone(id: NodeId) -> &'static str {
    const TONES: [&str; 5] = ["tone-contend", "tone-lead", "tone-assent", "tone-client", "tone-plain"];
    TONES[usize::from(id.index()) % TONES.len()]
}

/// One line of text. `anchor` is `start`, `middle` or `end`.
pub(super) fn text(class: &'static str, at: Point, anchor: &'static str, words: String) -> Content {
    element!("text", "class" = class, "x" = at.x, "y" = at.y, "text-anchor" = anchor).words(words).into()
}

fn heading(figure: &Figure) -> String {
    match figure {
        Figure::Plot(name) => name.trim_prefix(THOUSANDTHS).to_owned(),
        Figure::Total(name) => say!("{name}, all servers together", name = name.replace('_', " ")),
        Figure::Clocks => say!("Clocks: difference from true time in ms").to_owned(),
        Figure::Blocks => say!("Chain of blocks").to_owned(),
    }
}

fn described(figure: &Figure, summary: &str) -> String {
    format!("{}. {summary}", heading(figure))
}

pub(super) fn sentence(run: &dyn Run) -> Option<String> {
    let presentation = run.display().presentation()?;
    let figure = presentation.figure.as_ref()?;
    let summary = match figure {
        Figure::Blocks => blocks::summary(&Chains::new(&run.display().annotations()), &presentation),
        _ => Lines::new(&run.display().plot(), run.now(), figure).summary(&presentation),
    };
    Some(described(figure, &summary))
}

pub(super) fn draw(
    run: &dyn Run,
    plan: &Plan,
    annotations: &Annotations,
    selected: Option<NodeId>,
) -> Content {
    let presentation: &Presentation = &plan.presentation;
    let (Some(area), Some(figure)) = (plan.figure, &presentation.figure) else { return Content::Nothing };
    let inner = Area {
        corner: area.corner + Point::new(PADDING, HEADING),
        width: area.width - 2.0 * PADDING,
        height: area.height - HEADING - 1.0,
    };
    let (content, summary) = if *figure == Figure::Blocks {
        let chains = Chains::new(annotations);
        (blocks::draw(&chains, presentation, inner, selected), blocks::summary(&chains, presentation))
    } else {
        let lines = Lines::new(&run.display().plot(), run.now(), figure);
        (lines.draw(presentation, inner, selected), lines.summary(presentation))
    };
    let Area { corner: Point { x, y }, width, height } = area;
    let frame = element!(
        "rect",
        "class" = "figure-frame",
        "x" = x,
        "y" = y,
        "width" = width,
        "height" = height,
        "rx" = "8"
    );
    let title = measure::clipped(&heading(figure), 11.5, Weight::Strong, inner.width);
    let title = text("figure-heading", area.corner + Point::new(PADDING, 15.0), "start", title);
    element!("g", "class" = "figure", "role" = "img", "aria-label" = described(figure, &summary))
        .with(vec![frame.into(), title, Content::List(content)])
        .into()
}
