//! The stage as a standalone image, with the same content and positions as on the page.

mod dot;
mod wall;
mod words;

use netsplit_sim::id::Link;
use netsplit_sim::run::Run;

use crate::drawing::{client, link, load, node, region, store, wall as drawn_wall};
use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::flights::{Flights, Motion};
use crate::stage::layout::{Sizes, StageSize};
use crate::stage::link_picture::LinkPicture;
use crate::stage::node_labels::NodeLabels;
use crate::stage::node_picture::{ClientPicture, NodePicture};
use crate::stage::overlap::Overlap;
use crate::stage::scene::Scene;
use crate::stage::wall_lines::{WallLines, wall_lines};
use crate::stage::wall_picture::WallPicture;
use crate::stage::words_place::WordsPlace;
use crate::stage::{self, StagePicture, display, graph, wall_form};
use crate::svg::element::{Content, element, tone_class};
use crate::svg::path_data::translate;

use super::markup::Markup;
use super::written::Writer;
use super::{Options, Subject, Theme};

/// The context for drawing every part of the stage.
struct DrawContext {
    theme: Theme,
    board: Board,
    sizes: Sizes,
    scene: Scene,
    picture: StagePicture,
    labels: NodeLabels,
    overlap: Overlap,
    /// Whether there is room for text: servers' stored data, client operations and claims.
    words: bool,
}

/// Draws the stage.
pub(super) fn draw(markup: &mut Markup, subject: &Subject<'_>, options: &Options) {
    let ground = ground(subject, options);
    let drawing = graph::drawing(subject.run, &ground.scene, &ground.board);
    let is_small = drawing.is_some() || ground.sizes.is_tight();
    let writer = Writer::new(options.theme, if is_small { "stage-svg has-graph" } else { "stage-svg" });
    let mut write = |content: Content| {
        if let Content::Element(element) = content {
            writer.write(markup, &element);
        }
    };
    if let Some(regions) = ground.scene.layout.regions() {
        write(region::areas(regions, &ground.board, options.words));
    }
    ground.overlap.bands(&ground.scene.layout, &ground.board).into_iter().for_each(&mut write);
    let (outer, inner): (Vec<&LinkPicture>, Vec<&LinkPicture>) = ground
        .picture
        .links
        .iter()
        .partition(|link| ground.scene.layout.is_implied(Link::new(link.a, link.b)));
    // An arrow, a ring or a tree stands for the links that have no fault.
    outer
        .into_iter()
        .filter(|link| link::state(link) != [None, None])
        .for_each(|link| write(ground.link(link)));
    let (cards, standby) = drawing.map_or((Content::Nothing, Vec::new()), |all| (all.content, all.standby));
    write(cards);
    let (lines, texts) = display::drawing(subject.run, &ground.scene, &ground.board, None)
        .map_or((Content::Nothing, Content::Nothing), |all| (all.lines, all.words));
    write(lines);
    inner.into_iter().for_each(|link| write(ground.link(link)));
    let bars = wall_form::bars(subject.run, &ground.scene, &ground.board);
    ground.picture.walls.iter().for_each(|wall| write(ground.wall(wall, bars.get(&wall.id))));
    write(texts);
    ground
        .picture
        .nodes
        .iter()
        .for_each(|node| write(ground.node(node, subject.run, standby.contains(&node.id))));
    ground.picture.clients.iter().for_each(|client| write(ground.client(client)));
    load::queues(subject.run, &ground.scene.layout, &ground.board).into_iter().for_each(&mut write);
    let mut place = options.words.then(|| words_place(&ground));
    for (side, at) in place.iter().flat_map(|place| ground.picture.sides.iter().zip(&place.sides)) {
        at.iter().for_each(|at| write(drawn_wall::side(side, *at, &ground.board).into()));
    }
    dots(markup, subject, &ground);
    if let Some(place) = &mut place {
        wall::labels(markup, &ground, place);
        words::rows(markup, &ground);
        words::head(markup, &ground, subject);
        words::legend(markup, &ground, subject.run);
    }
}

impl DrawContext {
    /// Returns the text content if there is room for it.
    fn words(&self, words: Content) -> Content {
        if self.words { words } else { Content::Nothing }
    }

    fn link(&self, picture: &LinkPicture) -> Content {
        let (a, b) = (self.board.to_px(picture.from), self.board.to_px(picture.to));
        let [cut, changed] = link::state(picture);
        let content = vec![Content::List(link::line(picture, a, b)), self.words(link::note(picture, a, b))];
        element!("g", "class" = [Some("link"), cut, changed]).with(content).into()
    }

    fn wall(&self, picture: &WallPicture, bars: Option<&Vec<WallLines>>) -> Content {
        let pieces = match (bars, self.scene.sketches.get(&picture.id)) {
            (Some(bars), _) => bars.clone(),
            (None, Some(sketch)) => vec![wall_lines(sketch, &self.scene.layout, &self.board)],
            (None, None) => return Content::Nothing,
        };
        let piece = |lines: &WallLines| {
            let body = drawn_wall::body(lines, self.board.element);
            [drawn_wall::tint(lines), Content::List(body), Content::List(drawn_wall::arrows(lines))]
        };
        element!("g", "class" = "wall").with(pieces.iter().flat_map(piece).collect()).into()
    }

    fn node(&self, picture: &NodePicture, run: &dyn Run, is_standby: bool) -> Content {
        let sizes = &self.sizes;
        let left = picture.timer.map_or(0.0, |timer| timer.left(run.now()));
        let door = self.picture.walls.iter().any(|wall| wall.doors.contains(&picture.id));
        let content = vec![
            Content::List(node::face(picture, sizes)),
            Content::List(node::round(picture, sizes, left, door)),
            self.labels
                .of(picture.id)
                .map_or(Content::Nothing, |label| store::store_at(&picture.store, label.offset, sizes.cell)),
        ];
        let class = [
            Some("node"),
            Some(tone_class(picture.role.tone)),
            node::state(picture.status),
            node::liar(picture),
            is_standby.then_some("is-standby"),
        ];
        element!("g", "class" = class, "transform" = translate(self.board.to_px(picture.at)))
            .with(content)
            .into()
    }

    fn client(&self, picture: &ClientPicture) -> Content {
        let at = self.board.to_px(picture.at);
        let words = self.labels.of(picture.id).map_or(Content::Nothing, client::results);
        let is_group = self.scene.layout.is_group(picture.id);
        let stack = if is_group { client::stack(&self.sizes) } else { Content::Nothing };
        let class = [Some("node"), Some("client"), Some(tone_class(picture.role.tone))];
        element!("g", "class" = class, "transform" = translate(at))
            .with(vec![stack, Content::List(client::face(picture, &self.sizes)), words])
            .into()
    }
}

fn words_place(ground: &DrawContext) -> WordsPlace<'_> {
    let drawn = ground.picture.walls.iter().filter(|wall| !wall.path.is_empty());
    let lines: Vec<Vec<Point>> =
        drawn.map(|wall| wall.path.iter().map(|&at| ground.board.to_px(at)).collect()).collect();
    WordsPlace::around(&ground.labels, &ground.picture, &ground.picture.sides, &lines, &ground.board)
}

fn ground(subject: &Subject<'_>, options: &Options) -> DrawContext {
    let StageSize { width, height } = options.size;
    let board = if options.words { Board::new(width, height) } else { bare(options.size) };
    let scene = subject.scene(board.size);
    let sizes = scene.layout.sizes(board.size);
    let mut picture = stage::stage(subject.run, &scene);
    let overlap = Overlap::of(subject.run, &subject.record.scenario);
    overlap.label(&mut picture);
    let labels = if options.words {
        NodeLabels::new(subject.run, &picture, &scene.layout, &board)
    } else {
        NodeLabels::default()
    };
    DrawContext { theme: options.theme, board, sizes, scene, picture, labels, overlap, words: options.words }
}

/// A board that gives the system all the space, for images without text around the edge.
fn bare(size: StageSize) -> Board {
    let edge = size.height / 30.0;
    let inner = StageSize { height: size.height - 2.0 * edge, ..size };
    Board { element: size, origin: Point::new(0.0, edge), size: inner }
}

fn dots(markup: &mut Markup, subject: &Subject<'_>, ground: &DrawContext) {
    let (run, scene) = (subject.run, &ground.scene);
    let mut dots = Vec::new();
    Flights::new(run, scene).dots(run, scene, run.now(), Motion::Glide, &mut dots);
    dots.iter()
        .filter(|dot| dot.fade > 0.0)
        .for_each(|dot| dot::draw(markup, ground, dot, dot.word(run, scene)));
}
