//! The overlays above the drawing: wall labels, the menu, and small forms.

use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_view::geometry::Point;
use netsplit_view::stage::wall_picture::WallPicture;
use netsplit_view::stage::{retiming, wall};
use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use super::forms::clock_form::ClockEntry;
use super::forms::link_form::LinkEntry;
use super::forms::request_form::{RequestEntry, RequestOptions};
use super::forms::retime_form::RetimeEntry;
use super::forms::{Entry, Form};
use super::input::controller::StageController;
use super::input::hand::Open;
use super::look::GesturePreview;
use super::menu_view::MenuView;
use super::wall_label::{self, LabelAction, LabelProps, wall_label};
use crate::state::by_hand;
use crate::state::model::{Model, usual_items};
use crate::state::msg::Selection;
use crate::state::options::Lock;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::stage::words_place::WordsPlace;

/// The labels of all active walls, except one that is being moved.
pub fn labels(controller: &StageController, content: &StageContent, look: &GesturePreview) -> Html {
    if controller.picture.walls.is_empty() {
        return Html::default();
    }
    let walls = controller.wall_lines(look.lifted);
    let mut place =
        WordsPlace::around(&content.labels, &controller.picture, &content.sides, &walls, &controller.board);
    let standing = controller.picture.walls.iter().filter(|wall| look.lifted != Some(wall.id));
    standing.map(|wall| label(controller, wall, &mut place)).collect()
}

fn label(controller: &StageController, picture: &WallPicture, place: &mut WordsPlace<'_>) -> Html {
    let sketch = controller.scene.sketches.get(&picture.id);
    let flips = sketch.is_some_and(|sketch| sketch.one_way);
    let is_evident = !flips && !picture.stale && !picture.path.is_empty();
    let layout = controller.app.read(Model::layout);
    let is_coarse = layout.is_coarse;
    let text = if picture.cuts == 0 {
        picture.label.clone()
    } else if is_evident || controller.board.is_low() || (is_coarse && layout.rows.is_narrow) {
        String::new()
    } else if picture.stale {
        say!("cut: {wall}", wall = picture.name)
    } else {
        picture.label.clone()
    };
    let (width, height) = wall_label::size(&text, flips, is_coarse);
    let at = if is_coarse && text.is_empty() {
        picture.button_place(&controller.scene.layout, &controller.board, (width, height))
    } else {
        place.label(&picture.label_anchors(&controller.board), width, height)
    };
    let on_action = {
        let controller = controller.clone();
        Callback::from(move |(wall, action)| do_label(&controller, wall, action, at))
    };
    let locked = controller.app.read(|model| model.closed(Lock::Faults));
    wall_label(&LabelProps {
        id: picture.id,
        text,
        name: picture.name.clone(),
        flips,
        is_coarse,
        locked,
        at,
        on_action,
    })
}

fn do_label(controller: &StageController, id: WallId, action: LabelAction, at: Point) {
    match (action, controller.scene.sketches.get(&id)) {
        (LabelAction::Remove, _) => controller.intervene(Intervention::RemoveWall(id), None),
        (LabelAction::More, _) => controller.menu(Selection::Wall(id), at + Point::new(0.0, 34.0)),
        (LabelAction::Flip, Some(sketch)) => {
            let flipped = wall::flipped(sketch);
            let cuts = wall::cuts(&flipped, &controller.scene.layout, controller.scene.layout.topology());
            controller.intervene(Intervention::SetWall(id, cuts), Some(flipped));
        }
        (LabelAction::Flip, None) => {}
    }
}

/// The menu or form that is open.
pub fn opened(controller: &StageController) -> Html {
    let Some((open, at)) = controller.hand.open else { return Html::default() };
    let on_close = {
        let controller = controller.clone();
        Callback::from(move |back| controller.close(back))
    };
    let on_do = {
        let controller = controller.clone();
        Callback::from(move |done: Vec<Intervention>| {
            done.into_iter().for_each(|what| controller.intervene(what, None));
            controller.close(true);
        })
    };
    let entry = match open {
        Open::Menu(selection) => return opened_menu(controller, selection, at, on_close),
        form => controller.app.read(|model| entry(form, model.sides().side(controller.side).run())),
    };
    let app = controller.app.clone();
    entry.map_or_else(Html::default, |entry| html! { <Form {app} {entry} {at} {on_do} {on_close} /> })
}

/// The initial input of a form.
fn entry(open: Open, run: &dyn Run) -> Option<Entry> {
    match open {
        Open::Menu(_) => None,
        Open::LinkForm(link) => Some(Entry::Link(LinkEntry::new(link, run.link_model(link).clone()))),
        Open::ClockForm(node) => Some(Entry::Clock(ClockEntry::new(node, run.clock(node).1))),
        Open::RetimeForm(id) => Some(Entry::Retime(RetimeEntry::new(id, retiming::arrival(run, id)?))),
        Open::RequestForm { client, via } => {
            let fresh = by_hand::fresh_value(run);
            Some(Entry::Request(RequestEntry::new(RequestOptions::of(run), fresh, client, via)))
        }
    }
}

fn opened_menu(
    controller: &StageController,
    selection: Selection,
    at: Point,
    on_close: Callback<bool>,
) -> Html {
    let Some(menu) = controller.menu_of(selection) else { return Html::default() };
    let on_choose = {
        let controller = controller.clone();
        Callback::from(move |action| controller.act(action, at))
    };
    let layout = controller.app.read(Model::layout);
    let is_short = matches!(selection, Selection::Node(_)) && (layout.is_coarse || layout.rows.is_narrow);
    let usual = usual_items(&menu).filter(|_| is_short);
    html! { <MenuView key={menu.title.clone()} menu={menu.clone()} {usual} {at} {on_choose} {on_close} /> }
}
