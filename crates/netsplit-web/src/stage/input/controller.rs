//! Translates gestures, clicks and keys into messages or changes to the stage's interaction state.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenarios::document::run_record::Entry;
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::id::{MessageId, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimDuration;
use netsplit_view::geometry::Point;
use netsplit_view::panels::menu::{Action, Menu};
use netsplit_view::stage::retiming::retiming;
use netsplit_view::stage::scene::Scene;
use netsplit_view::stage::{StagePicture, wall};
use netsplit_words::say;
use yew::prelude::{NodeRef, UseReducerHandle};

use super::gesture::{Command, Edit, Gesture, Pen, PressTarget, Preview};
use super::grip_name::GripName;
use super::hand::{Grab, Hand, HandChange, Open};
use super::tool_click::{self, ClickAction};
use super::wall_sketch::sketch_of;
use crate::stage::dom;
use crate::stage::draw::brush::Brush;
use crate::state::model::MenuAction;
use crate::state::model::sequence::{OpenSequence, SequenceChange};
use crate::state::msg::{Dialog, Msg, Panel, Selection, SystemPart, Tool};
use crate::state::session::ScriptEdit;
use crate::state::stage_contract::{AppHandle, Side};
use netsplit_view::stage::board::Board;

/// Everything that an event on the stage may need.
#[derive(Clone)]
pub struct StageController {
    /// The model and its messages.
    pub app: AppHandle,
    /// Which run the stage shows.
    pub side: Side,
    /// The selected tool.
    pub tool: Tool,
    /// Whether the page is inside another, which a swipe should scroll.
    pub is_framed: bool,
    /// Maps stage coordinates to pixels.
    pub board: Board,
    /// The scene from which the view model was built.
    pub scene: Rc<Scene>,
    /// The view model.
    pub picture: Rc<StagePicture>,
    /// The remaining interaction state.
    pub hand: UseReducerHandle<Hand>,
    /// The gesture in progress.
    pub gesture: Rc<RefCell<Gesture>>,
    /// The messages as they were last drawn.
    pub brush: Rc<RefCell<Brush>>,
    /// The stage's element.
    pub root: NodeRef,
}

impl StageController {
    /// Makes this stage's run the active one, and sends a message about it.
    pub fn send(&self, msg: Msg) {
        if self.app.read(|model| model.sides().in_hand()) != self.side {
            self.app.send(Msg::TakeUp(self.side));
        }
        self.app.send(msg);
    }

    /// The lines of the active walls in pixels, except for one that is being moved.
    pub fn wall_lines(&self, lifted: Option<WallId>) -> Vec<Vec<Point>> {
        let standing = self.picture.walls.iter().filter(|wall| Some(wall.id) != lifted);
        let drawn = standing.filter(|wall| !wall.path.is_empty());
        drawn.map(|wall| wall.path.iter().map(|&at| self.board.to_px(at)).collect()).collect()
    }

    /// The item under a pixel: the one that its element names, or else a message on the canvas.
    pub fn grip(&self, name: Option<GripName>, at: Point) -> PressTarget {
        match name {
            Some(GripName::Node(id)) => PressTarget::Node(id),
            Some(GripName::Wall(id)) => PressTarget::Wall(id),
            Some(GripName::Palette(way)) => PressTarget::Palette(way),
            Some(GripName::Handle(wall, _)) => PressTarget::Handle { wall, pivot: self.middle(wall) },
            Some(GripName::Message(id)) => PressTarget::Message(id),
            Some(GripName::Link(link)) => match self.message_at(at) {
                PressTarget::Ground => PressTarget::Link(link),
                message => message,
            },
            None => self.message_at(at),
        }
    }

    fn message_at(&self, at: Point) -> PressTarget {
        let found = self.brush.borrow().message_at(at - self.board.origin);
        tool_click::grip_of_message(self.tool, found)
    }

    /// The pen for a stroke that starts on `grip`. During playback, strokes ignore messages.
    pub fn pen(&self, grip: PressTarget) -> Pen {
        match (grip, tool_click::pen(self.tool)) {
            (PressTarget::Message(_), Pen::OnGround(way))
                if self.app.read(|model| model.playback().playing()) =>
            {
                Pen::Anywhere(way)
            }
            (_, pen) => pen,
        }
    }

    /// Whether a finger that comes down on this item is left to the browser, to scroll the page around the frame.
    pub(crate) fn scrolls_from(&self, grip: Option<GripName>) -> bool {
        let is_draggable = !matches!(grip, None | Some(GripName::Link(_) | GripName::Message(_)));
        self.is_framed && self.tool == Tool::Hand && !is_draggable
    }

    fn middle(&self, wall: WallId) -> Point {
        let sketch = self.scene.sketches.get(&wall);
        self.board.to_px(sketch.map_or(netsplit_view::geometry::MIDDLE, wall::middle))
    }

    /// Shows what the gesture would do now.
    pub(crate) fn show_preview(&self) {
        let off = |preview: &Preview| matches!(preview, Preview::Wall { edit: Edit::New { .. }, off: true });
        // The area beside this stage may be the other stage, which shows the same wall.
        let comparing = self.app.read(|model| model.sides().versus().is_some());
        let preview = self.gesture.borrow().preview().filter(|preview| !(comparing && off(preview)));
        if matches!(preview, Some(Preview::Wall { .. })) {
            self.hand.dispatch(HandChange::Invited);
        }
        self.hand.dispatch(HandChange::Preview(preview));
    }

    /// Ends the gesture and runs its command.
    pub fn finish(&self) {
        let command = self.gesture.borrow_mut().release();
        self.hand.dispatch(HandChange::Preview(None));
        match command {
            Some(Command::Click(PressTarget::Palette(_), _)) | None => {}
            Some(Command::Click(grip, at)) => self.click(grip, at),
            Some(Command::LongPress(grip, at)) => {
                if let Some(selection) = grip.selection() {
                    self.menu(selection, at);
                }
            }
            Some(Command::Edit(edit)) => self.edit(&edit),
            Some(Command::Remove(wall)) => self.intervene(Intervention::RemoveWall(wall), None),
            Some(Command::MoveNode(node, at)) => {
                self.send(Msg::MoveNode(node, self.board.to_stage(at), self.board.size));
            }
            Some(Command::Retime(id, at)) => self.retime(id, at),
        }
    }

    /// Reschedules a message to arrive as if it were at this pixel now.
    fn retime(&self, id: MessageId, at: Point) {
        let to = self.board.to_stage(at);
        let found = self.app.read(|model| retiming(model.sides().side(self.side).run(), &self.scene, id, to));
        match found {
            Some(found) => {
                self.intervene(Intervention::Retime(id, found.at), None);
                self.app.send(Msg::Announce(say!("It {arrives}.", arrives = found.label)));
            }
            None => self.app.send(Msg::Announce(say!("That message is already lost.").to_owned())),
        }
    }

    /// Cancels the gesture.
    pub fn interrupt(&self) {
        self.gesture.borrow_mut().cancel();
        self.hand.dispatch(HandChange::Preview(None));
    }

    /// Handles a click, or Enter on the focused item.
    pub fn click(&self, grip: PressTarget, at: Point) {
        if self.app.read(|model| model.sequence().and_then(OpenSequence::choosing).is_some()) {
            // A click that misses a server must not end the choice.
            if let PressTarget::Node(id) = grip {
                self.send(Msg::Sequence(SequenceChange::Choose(id)));
            }
            return;
        }
        let action = self.app.read(|model| {
            let session = model.sides().side(self.side);
            tool_click::action(self.tool, grip, self.hand.first, model.sides().free_wall(), session.run())
        });
        match action {
            ClickAction::Menu(selection) => self.menu(selection, at),
            ClickAction::Deselect => self.send(Msg::Select(None)),
            ClickAction::SwapSide(node) => self.swap_side(node),
            ClickAction::First(node) => {
                self.hand.dispatch(HandChange::First(Some(node)));
                self.app.send(Msg::Announce(say!("From {node}: choose the other end.", node)));
            }
            ClickAction::Do(done) => {
                self.hand.dispatch(HandChange::First(None));
                done.into_iter().for_each(|what| self.intervene(what, None));
            }
            ClickAction::Request(id) => {
                let (client, via) = if id.is_client() { (Some(id), None) } else { (None, Some(id)) };
                self.open(Open::RequestForm { client, via }, at);
            }
        }
    }

    fn swap_side(&self, node: NodeId) {
        let side = if self.hand.side_a.contains(&node) { "B" } else { "A" };
        self.hand.dispatch(HandChange::SwapSide(node));
        self.app.send(Msg::Announce(say!("{node} on side {side}.", node, side)));
    }

    /// Selects an item and opens its menu.
    pub fn menu(&self, selection: Selection, at: Point) {
        self.send(Msg::Select(Some(selection)));
        // Open beside the node rather than at the pointer, so that the node stays visible.
        let at = match selection {
            Selection::Node(id) => self.pixel(GripName::Node(id)),
            _ => at,
        };
        self.open(Open::Menu(selection), at);
    }

    fn open(&self, open: Open, at: Point) {
        self.hand.dispatch(HandChange::Open(Some((open, at))));
    }

    /// Creates or moves a wall; a new wall that would cut nothing is not created.
    pub fn edit(&self, edit: &Edit) {
        let (wall, standing) = match edit {
            Edit::New { .. } => (self.app.read(|model| model.sides().free_wall()), None),
            Edit::Reshape { wall, .. } => (*wall, self.scene.sketches.get(wall)),
        };
        let Some(sketch) = sketch_of(edit, &self.board, &self.scene.layout, standing) else { return };
        let cuts = wall::cuts(&sketch, &self.scene.layout, self.scene.layout.topology());
        if cuts.is_empty() && matches!(edit, Edit::New { .. }) {
            self.app.send(Msg::WallCutsNothing);
            return;
        }
        self.intervene(Intervention::SetWall(wall, cuts), Some(sketch));
        self.send(Msg::Select(Some(Selection::Wall(wall))));
        if self.tool != Tool::Hand {
            self.app.send(Msg::Tool(Tool::Hand));
        }
    }

    /// Creates the wall between the clicked nodes and the others.
    pub(crate) fn raise_sides(&self) {
        let topology = self.scene.layout.topology();
        let group = |id: &NodeId| usize::from(!self.hand.side_a.contains(&self.scene.layout.drawn_as(*id)));
        let mut groups = std::collections::BTreeMap::new();
        groups.extend(topology.everyone().map(|id| (id, group(&id))));
        let made = netsplit_view::stage::groups::sketch_for_groups(&groups, &self.scene.layout);
        let wall = self.app.read(|model| model.sides().free_wall());
        self.intervene(Intervention::SetWall(wall, made.cuts), made.sketch);
        self.app.send(Msg::Tool(Tool::Hand));
        self.send(Msg::Select(Some(Selection::Wall(wall))));
    }

    /// Applies an intervention.
    pub fn intervene(&self, what: Intervention, sketch: Option<Sketch>) {
        self.hand.dispatch(HandChange::Invited);
        self.send(Msg::Intervene { what, sketch });
    }

    /// The menu for an item. Locked actions show the reason.
    pub(crate) fn menu_of(&self, selection: Selection) -> Option<Menu<MenuAction>> {
        self.app.read(|model| model.menu(self.side, &self.scene, selection))
    }

    /// Runs a menu item's action.
    pub fn act(&self, action: MenuAction, at: Point) {
        // The keyboard goes on from the same place, unless the action opens something that takes the focus.
        self.close(true);
        match action {
            MenuAction::Write(offer) => self.send(Msg::Sequence(SequenceChange::Offer(offer))),
            MenuAction::View(action) => self.act_on_view(action, at),
            MenuAction::CrashWhileSending(server) => self.send(Msg::CrashWhileSending(server)),
            MenuAction::Explain(client) => self.send(Msg::ExplainResult(client)),
            MenuAction::AddSpares => self.send(Msg::set_up(|record| record.add_spares(2))),
        }
    }

    fn act_on_view(&self, action: Action, at: Point) {
        match action {
            Action::Intervene { what, sketch } => self.intervene(what, sketch),
            Action::EditLink(link) => self.open(Open::LinkForm(link), at),
            Action::EditClock(node) => self.open(Open::ClockForm(node), at),
            Action::Retime(id) => self.open(Open::RetimeForm(id), at),
            Action::Request { client, via } => self.open(Open::RequestForm { client, via }, at),
            Action::EditWall(wall) => {
                self.send(Msg::OpenDialog(Dialog::Partition(Some(wall))));
            }
            Action::EditLinksOf(wall) => {
                self.send(Msg::OpenDialog(Dialog::System(SystemPart::Links(Some(wall)))));
            }
            Action::PauseFor(node, length) => self.pause_for(node, length),
            Action::Inspect(selection) => self.inspect(selection),
            Action::Grab(selection) => self.grab(selection),
        }
    }

    fn pause_for(&self, node: NodeId, length: SimDuration) {
        let now = self.app.read(|model| model.sides().side(self.side).run().now());
        let pause = Entry { rank: u32::MAX, ..Entry::new(now, Intervention::Pause(node)) };
        self.send(Msg::Edit(ScriptEdit::Add(vec![
            pause,
            Entry::new(now + length, Intervention::Resume(node)),
        ])));
    }

    fn inspect(&self, selection: Selection) {
        self.send(Msg::Select(Some(selection)));
        // The panel message toggles, so it would close an inspector that is already shown.
        if self.app.read(|model| model.ui().shown_beside()) != Some(Panel::Inspector) {
            self.send(Msg::Panel(Panel::Inspector));
        }
    }

    /// Closes the menu or form; `back` returns focus to the item that it was opened from.
    pub fn close(&self, back: bool) {
        let selection = match self.hand.open {
            Some((Open::Menu(selection), _)) => Some(selection),
            Some((Open::LinkForm(link), _)) => Some(Selection::Link(link)),
            Some((Open::ClockForm(node), _)) => Some(Selection::Node(node)),
            Some((Open::RetimeForm(id), _)) => Some(Selection::Message(id)),
            Some((Open::RequestForm { client, via }, _)) => client.or(via).map(Selection::Node),
            None => None,
        };
        self.hand.dispatch(HandChange::Open(None));
        if let Some(grip) = selection.filter(|_| back).and_then(grip_of) {
            dom::focus(&self.root, grip);
        }
    }

    /// Grabs an item to move it with the keyboard.
    pub(crate) fn grab(&self, selection: Selection) {
        let (grab, told) = match selection {
            Selection::Wall(wall) if self.scene.sketches.contains_key(&wall) => {
                let (by, angle, about) = (Point::default(), 0.0, self.middle(wall));
                let told = say!(
                    "Wall grabbed. Arrows move it, R and brackets turn it, Enter drops it, Escape puts it back."
                );
                (Grab::Wall { wall, about, by, angle }, told.to_owned())
            }
            Selection::Node(node) => {
                let from = self.scene.layout.at(node);
                (Grab::Node { node, from }, say!("{node} grabbed. Arrows move it, Enter drops it.", node))
            }
            Selection::Wall(_)
            | Selection::Link(_)
            | Selection::Message(_)
            | Selection::Event(_)
            | Selection::Operation(_) => return,
        };
        self.hand.dispatch(HandChange::Grab(Some(grab)));
        self.app.send(Msg::Announce(told));
        if let Some(grip) = grip_of(selection) {
            dom::focus(&self.root, grip);
        }
    }
}

/// The element that represents a selection; an event has none on the stage.
fn grip_of(selection: Selection) -> Option<GripName> {
    Some(match selection {
        Selection::Node(id) => GripName::Node(id),
        Selection::Link(link) => GripName::Link(if link.to < link.from { link.reversed() } else { link }),
        Selection::Message(id) => GripName::Message(id),
        Selection::Wall(id) => GripName::Wall(id),
        Selection::Event(_) | Selection::Operation(_) => return None,
    })
}
