//! The text around the edge of the stage: the headline, the verdicts and the legend.

use netsplit_sim::describe::Paper;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::drawing::node::role_sign;
use crate::geometry::Point;
use crate::stage::LegendKind;
use crate::stage::board;
use crate::stage::faces::unnamed_kinds;
use crate::stage::node_picture::StorePicture;
use crate::summary::{Finding, Status, Summary};
use crate::text::sentence;

use super::super::markup::{Anchor, Markup, rect, text};
use super::super::{Role, Subject, legend};
use super::DrawContext;
use crate::svg::measure::{self, Weight};

/// Clears the rows above and below the drawing, which walls would run through.
pub(super) fn rows(markup: &mut Markup, ground: &DrawContext) {
    let size = ground.board.element;
    let (head, foot) = board::rows(size);
    for (top, height) in [(0.0, head), (size.height - foot, foot)] {
        markup.leaf(rect(Point::new(0.0, top), size.width, height).fill(ground.theme.colour(Role::Stage)));
    }
}

/// Draws the legend for the roles that have appeared up to the cursor, and for the messages that show only a letter.
pub(super) fn legend(markup: &mut Markup, ground: &DrawContext, run: &dyn Run) {
    let at = Point::new(18.0, ground.board.element.height - 18.0);
    let cells =
        ground.content.picture.nodes.iter().any(|node| matches!(node.store, StorePicture::Log { .. }));
    let arcs = ground.content.picture.nodes.iter().any(|node| node.timer.is_some());
    let kinds = unnamed_kinds(run, &ground.scene);
    let lettered =
        Vec::from_iter(kinds.iter().filter_map(|kind| run.about().messages.get(usize::from(*kind))));
    let mut items = legend::seen(run);
    items.retain(|item| item.kind == LegendKind::Role || lettered.iter().any(|kind| kind.short == item.text));
    for item in items.iter_mut().filter(|item| item.kind == LegendKind::Role) {
        item.letter = role_sign(item.letter);
    }
    let beside = legend::draw(markup, ground.theme, at, &items);
    legend::minor(markup, ground.theme, beside, cells, arcs);
}

/// Draws the headline and the verdicts.
pub(super) fn head(markup: &mut Markup, ground: &DrawContext, subject: &Subject<'_>) {
    let summary = Summary::of(subject.run, subject.record);
    let right = ground.board.element.width - 14.0;
    let (mut left, mut room) = (right, right * 0.62);
    if let Some(availability) = &summary.availability {
        let width = card(markup, ground, &availability.verdict, left, room * 0.45) + GAP;
        (left, room) = (left - width, room - width);
    }
    left -= card(markup, ground, &summary.correctness.verdict, left, room);
    if let Some(caveats) = &summary.caveats {
        let line = text(Point::new(right, TOP + CARD + 14.0), Anchor::End).font(DETAIL, Weight::Plain);
        let words = measure::clipped(&caveats.verdict.line(), DETAIL, Weight::Plain, right - left);
        markup.words(line.fill(ground.theme.colour(Role::Soft)), &words);
    }
    say(markup, ground, subject.run, left - 34.0);
}

fn say(markup: &mut Markup, ground: &DrawContext, run: &dyn Run, room: f64) {
    let theme = ground.theme;
    let headline = sentence::headline(run);
    let mut lines = run.extension().sequence.iter().flat_map(|sequence| &sequence.moments);
    let (words, aside) = match &headline {
        _ if let Some(line) = lines.rfind(|line| line.at <= run.now()) => (line.says.as_str(), String::new()),
        Some(headline) => {
            let when = headline.at.to_string();
            let (section, _) = Paper::cite(run.papers(), headline.section);
            let parts = [headline.detail.as_str(), section.as_str(), when.as_str()];
            let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            (headline.text.as_str(), parts.join(" · "))
        }
        None => (say!("No notable event yet."), String::new()),
    };
    let large = if ground.board.element.width > 800.0 { 16.0 } else { 14.0 };
    let lines = measure::wrapped(words, large, room, 2);
    let aside = measure::wrapped(&aside, 13.0, room, 3 - lines.len());
    let mut y = 5.0;
    for (line, size, colour) in lines
        .iter()
        .map(|line| (line, large, Role::Ink))
        .chain(aside.iter().map(|line| (line, 13.0, Role::Soft)))
    {
        y += size * 1.3;
        let tag = text(Point::new(18.0, y - size * 0.3), Anchor::Start).font(size, Weight::Plain);
        markup.words(tag.fill(theme.colour(colour)), line);
    }
}

/// The top and the height of a verdict's card, and the gap between two.
const TOP: f64 = 6.0;
const CARD: f64 = 42.0;
const GAP: f64 = 8.0;
/// The font sizes of its two lines.
const TITLE: f64 = 13.5;
const DETAIL: f64 = 12.0;

/// Draws a verdict that ends at `right`, and returns its width.
fn card(markup: &mut Markup, ground: &DrawContext, verdict: &Finding, right: f64, room: f64) -> f64 {
    const PADDING: f64 = 10.0;
    let (ink, edge) = match verdict.status {
        Status::Ok => (Role::OkText, Role::Line),
        Status::Failed => (Role::BadText, Role::Bad),
        Status::Degraded => (Role::Ink, Role::Lead),
        _ => (Role::Soft, Role::Line),
    };
    let title = format!("{} {}", verdict.status.sign(), verdict.title);
    let lines = [
        (&title, TITLE, Weight::Strong, ink, 18.0),
        (&verdict.detail, DETAIL, Weight::Plain, Role::Ink, 34.0),
    ];
    let widest =
        lines.iter().map(|(line, size, weight, ..)| measure::width(line, *size, *weight)).fold(0.0, f64::max);
    let inner = widest.ceil().min(room - 2.0 * PADDING);
    let (theme, width) = (ground.theme, inner + 2.0 * PADDING);
    let frame = rect(Point::new(right - width, TOP), width, CARD).set("rx", "8");
    markup.leaf(frame.fill(theme.colour(Role::Panel)).stroke(theme.colour(edge), 1.0));
    for (line, size, weight, colour, y) in lines.into_iter().filter(|(line, ..)| !line.is_empty()) {
        let words = measure::clipped(line, size, weight, inner);
        let tag = text(Point::new(right - width + PADDING, TOP + y), Anchor::Start).font(size, weight);
        markup.words_within(tag.fill(theme.colour(colour)), &words, measure::width(&words, size, weight));
    }
    width
}
