//! What a message looks like, and the way that it takes.

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::cards::tick;
use super::cast::Cast;
use super::layout::{Area, Layout, NAME, SMALL, strong_width};
use super::paint::{BAD, CARD, INK, Paint, SOFT, Type};
use super::state::{Ending, State, Tile};
use crate::diagram::servers::is_script;
use crate::diagram::wording;
use crate::geometry::Point;
use crate::picture::markup::{Markup, circle, path};
use crate::stage::held_values::ValueColours;
use crate::tape::Flight;
use crate::tape::snapshots::Content;

const HEIGHT: f64 = 22.0;
const WIDEST: f64 = 84.0;
/// A curve is flown along so many straight pieces.
const PIECES: u32 = 12;

/// The look of a message.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    Value(Tile),
    Words(String),
    Yes,
    No,
    Dot,
}

impl Token {
    pub(super) fn of(run: &dyn Run, sent: &Flight, content: &Content, colours: &ValueColours) -> Self {
        let rows = if sent.from().is_client() { run.history() } else { &[] };
        let request = rows.iter().rfind(|row| row.client == sent.from() && row.invoked.step <= sent.sent);
        let facts = run.facts();
        let is_vote_request = facts.sequences().consensus.is_some_and(|it| it.vote_request == sent.kind);
        match (request.map(|row| row.operation), content.label.clone()) {
            (Some(read), _) if read.is_read() => Self::Words("?".to_owned()),
            (Some(write), _) => Self::Value(Tile::of_operation(run, &write, colours)),
            (_, MessageLabel::No) => Self::No,
            (_, MessageLabel::Yes | MessageLabel::Acknowledgement) => Self::Yes,
            (None, _) if is_script(run) => Self::Words(wording::label(run, sent, content)),
            _ if is_vote_request => Self::Words(say!("vote?").to_owned()),
            (_, MessageLabel::Carries(label, Some(value))) => {
                Self::Value(Tile::coloured(label, value, colours))
            }
            (_, MessageLabel::Carries(label, None) | MessageLabel::Content(label)) => Self::Words(label),
            (_, MessageLabel::Kind | MessageLabel::Background) => Self::Dot,
        }
    }

    /// That of the message with which a request has ended.
    pub(super) fn of_answer(run: &dyn Run, row: &OpRow, colours: &ValueColours) -> Self {
        match Ending::of(run, row) {
            Ending::Done | Ending::Lost => Self::Yes,
            Ending::Refused => Self::No,
            Ending::Waits | Ending::NoAnswer => Self::Words("?".to_owned()),
            Ending::Read | Ending::Stale | Ending::Older | Ending::Inconsistent => {
                Tile::of_request(run, row, colours).map_or(Self::Dot, Self::Value)
            }
        }
    }

    /// Draws it around the origin.
    pub(super) fn draw(&self, paint: Paint, markup: &mut Markup) {
        let area = |words: &str, size| {
            Area::new(0.0, 0.0, (strong_width(words, size) + 12.0).clamp(HEIGHT, WIDEST), HEIGHT)
        };
        match self {
            Self::Value(tile) => {
                let area = area(&tile.label, NAME);
                markup.leaf(paint.block(
                    Area { width: area.width + 3.0, height: HEIGHT + 3.0, ..area },
                    5.5,
                    CARD,
                ));
                paint.tile(markup, area, tile, NAME);
            }
            Self::Words(words) => {
                let area = area(words, SMALL);
                markup.leaf(paint.framed(area, HEIGHT / 2.0, [CARD, SOFT], 1.2));
                paint.label(
                    markup,
                    Area { width: area.width - 8.0, ..area },
                    words,
                    Type::strong(SMALL, INK),
                );
            }
            Self::Yes => tick(paint, markup, Point::default(), 8.0),
            Self::No => {
                markup.leaf(circle(8.0).fill(&paint.colour(BAD)));
                markup.leaf(path("M-3-3l6 6m0-6l-6 6").line(&paint.colour(CARD), 1.8).round());
            }
            Self::Dot => markup.leaf(circle(5.0).fill(&paint.colour(SOFT))),
        }
    }
}

/// The points of a link, from its sender to its receiver. A client that the figure leaves out has none.
pub(super) fn route(cast: &Cast, layout: &Layout, link: Link) -> Option<Vec<Point>> {
    let Link { from, to } = link;
    if to.is_client() || !from.is_client() && to < from {
        return route(cast, layout, link.reversed()).map(|points| points.into_iter().rev().collect());
    }
    let top = |server: NodeId| Point::new(layout.card(server).centre.x, layout.card_top());
    if from.is_client() {
        let x = layout.people[cast.person_of(from)?];
        return Some(vec![Point::new(x, layout.feet), Point::new(x, layout.results), top(to)]);
    }
    let [left, right] = [from, to].map(|server| layout.card(server));
    if to.index() == from.index() + 1 {
        // A message leaves a card, and enters the next, beside what they hold.
        let inset = Point::new(left.width / 2.0 - 6.0, 0.0);
        return Some(vec![left.centre + inset, right.centre - inset]);
    }
    let inset = Point::new(left.width / 4.0, 0.0);
    let [start, end] = [top(from) + inset, top(to) - inset];
    let rise = 14.0 + 4.0 * f64::from(to.index() - from.index());
    let point = |share: f64| start.towards(end, share) - Point::new(0.0, 4.0 * rise * share * (1.0 - share));
    Some((0..=PIECES).map(|piece| point(f64::from(piece) / f64::from(PIECES))).collect())
}

/// The part of a route before the wall that stops its message. A link that is cut by itself ends in its middle.
pub(super) fn up_to_wall(points: &[Point], layout: &Layout, state: &State) -> Vec<Point> {
    const CLEARANCE: f64 = 16.0;
    let [start, end] = [points[0].x, points[points.len() - 1].x];
    let walls = (0..layout.gaps.len()).filter(|gap| state.has_wall(*gap)).map(|gap| layout.gaps[gap]);
    let ahead = walls.filter(|x| (start.min(end)..start.max(end)).contains(x)).map(|x| (x - start).abs());
    let reach = (ahead.reduce(f64::min).unwrap_or((end - start).abs() / 2.0) - CLEARANCE).max(1.0);
    let covered = |point: &Point| (point.x - start).abs();
    let count = points.iter().take_while(|point| covered(point) < reach).count();
    let Some(next) = points.get(count) else { return vec![points[0], points[0].towards(points[1], 0.5)] };
    let last = points[count - 1];
    let stop = last.towards(*next, (reach - covered(&last)) / (covered(next) - covered(&last)));
    [&points[..count], &[stop]].concat()
}
