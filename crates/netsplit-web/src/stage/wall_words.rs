//! Places the words that come with walls: what each side can do, and each wall's label. Finding free places is the
//! slowest step of drawing, and most events move nothing, so the result is kept until its input changes.

use std::rc::Rc;

use netsplit_sim::id::WallId;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::drawing::{Content, wall as drawing};
use netsplit_view::geometry::Point;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::scene::Scene;
use netsplit_view::stage::wall_picture::{SideLabel, WallPicture};
use netsplit_view::stage::words_place::{Obstacles, WordsPlace};
use netsplit_words::say;
use yew::prelude::{hook, use_memo};

use super::input::controller::StageController;
use super::look::GesturePreview;
use super::wall_label;
use crate::state::layout::Layout;

/// The words, in their places.
#[derive(Default)]
pub struct WallWords {
    /// What each side can do: for the wall in progress if there is one, otherwise for the standing walls.
    pub sides: Vec<Content>,
    /// The labels of the standing walls, except one that is being moved.
    pub labels: Vec<PlacedLabel>,
}

/// The label of a wall.
pub struct PlacedLabel {
    /// Identifies the wall.
    pub id: WallId,
    /// `n1, n2 | n3, n4, n5`.
    pub name: String,
    /// Empty if the label has only its buttons.
    pub text: String,
    /// Whether the wall is one-way, and so can be flipped.
    pub flips: bool,
    /// The upper left corner.
    pub at: Point,
}

/// Everything that the places depend on.
#[derive(PartialEq)]
struct Input {
    obstacles: Obstacles,
    walls: Vec<WallPicture>,
    lines: Vec<Vec<Point>>,
    sides: Vec<SideLabel>,
    /// The line and the sides of the wall in progress.
    preview: Option<(Vec<Point>, Vec<SideLabel>)>,
    scene: Rc<Scene>,
    board: Board,
    is_coarse: bool,
    is_narrow: bool,
}

/// The words of a stage.
#[hook]
pub(crate) fn use_wall_words(
    controller: &StageController,
    content: &StageContent,
    look: &GesturePreview,
    layout: &Layout,
) -> Rc<WallWords> {
    let has_words = !content.picture.walls.is_empty() || look.ghost.is_some();
    let input = has_words.then(|| Input {
        obstacles: Obstacles::of(&content.labels, &content.picture, &controller.board),
        walls: content.picture.walls.iter().filter(|wall| look.lifted != Some(wall.id)).cloned().collect(),
        lines: controller.wall_lines(look.lifted),
        sides: content.sides.clone(),
        preview: look.ghost.as_ref().map(|(lines, ..)| (lines.line.clone(), look.sides.clone())),
        scene: controller.scene.clone(),
        board: controller.board,
        is_coarse: layout.is_coarse,
        is_narrow: layout.rows.is_narrow,
    });
    use_memo(input, |input| input.as_ref().map(Input::placed).unwrap_or_default())
}

impl Input {
    fn placed(&self) -> WallWords {
        let place_sides = |sides, lines: &[Vec<Point>]| {
            WordsPlace::avoiding(self.obstacles.clone(), sides, lines, &self.board)
        };
        // The labels keep their places while another wall is drawn.
        let mut place = place_sides(&self.sides, &self.lines);
        let sides = match &self.preview {
            Some((line, sides)) => {
                drawing::sides(&place_sides(sides, &[&self.lines[..], std::slice::from_ref(line)].concat()))
            }
            None => drawing::sides(&place),
        };
        WallWords { sides, labels: self.walls.iter().map(|wall| self.label(wall, &mut place)).collect() }
    }

    fn label(&self, picture: &WallPicture, place: &mut WordsPlace<'_>) -> PlacedLabel {
        let flips = self.scene.sketches.get(&picture.id).is_some_and(|sketch| sketch.one_way);
        let is_evident = !flips && !picture.stale && !picture.path.is_empty();
        let text = if picture.cuts == 0 {
            picture.label.clone()
        } else if is_evident || self.board.is_low() || (self.is_coarse && self.is_narrow) {
            String::new()
        } else if picture.stale {
            say!("cut: {wall}", wall = picture.name)
        } else {
            picture.label.clone()
        };
        let (width, height) = wall_label::size(&text, flips, self.is_coarse);
        let at = if self.is_coarse && text.is_empty() {
            picture.button_place(&self.scene.layout, &self.board, (width, height))
        } else {
            place.label(&picture.label_anchors(&self.board), width, height)
        };
        PlacedLabel { id: picture.id, name: picture.name.clone(), text, flips, at }
    }
}
