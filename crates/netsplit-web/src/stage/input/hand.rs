//! The stage's state between two user events: presentation only, not part of the run.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::id::{Link, MessageId, NodeId, WallId};
use netsplit_view::geometry::Point;
use yew::prelude::Reducible;

use super::gesture::{Edit, Preview};
use super::grip_name::{GripName, Stop};
use super::roving::Arrow;
use crate::state::msg::Selection;

/// The state of the user's interaction with the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Hand {
    /// The preview of the gesture in progress.
    pub preview: Option<Preview>,
    /// The nodes put on side A by clicks with the wall tool; all others are on side B.
    pub side_a: BTreeSet<NodeId>,
    /// The first of two nodes that name a link.
    pub first: Option<NodeId>,
    /// The open menu or form, and its position in pixels.
    pub open: Option<(Open, Point)>,
    /// The item grabbed with the keyboard.
    pub grabbed: Option<Grab>,
    /// For each tab stop, the element that receives focus on Tab.
    pub stops: [Option<GripName>; 3],
    /// Whether the user has acted on the invitation.
    pub invited: bool,
}

/// A menu or form.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Open {
    /// The menu for an item.
    Menu(Selection),
    /// How a link behaves.
    LinkForm(Link),
    /// A clock's offset and drift.
    ClockForm(NodeId),
    /// When a message arrives.
    RetimeForm(MessageId),
    /// An operation by this client, sent through this server.
    RequestForm {
        /// The client, if specified.
        client: Option<NodeId>,
        /// The server that receives the request, if specified.
        via: Option<NodeId>,
    },
}

/// An item grabbed with the keyboard.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Grab {
    /// A wall, and its movement so far.
    Wall {
        /// Identifies the wall.
        wall: WallId,
        /// Its centre of rotation, in pixels.
        about: Point,
        /// How far it was moved, in pixels.
        by: Point,
        /// How far it was turned, in radians, clockwise.
        angle: f64,
    },
    /// A node and its original position, as a stage point.
    Node {
        /// Identifies the node.
        node: NodeId,
        /// The position to restore on cancel.
        from: Point,
    },
}

/// Distance that one key press moves the grabbed item.
const STEP: f64 = 16.0;
/// The distance with Shift held.
const FINE: f64 = 4.0;
/// Angle by which one key press rotates a wall, in radians: a twelfth of half a turn.
const TURN: f64 = std::f64::consts::PI / 12.0;

impl Grab {
    /// One step of an arrow key.
    pub fn step(arrow: Arrow, fine: bool) -> Point {
        let (x, y) = arrow.unit();
        Point::new(x, y) * if fine { FINE } else { STEP }
    }

    /// A wall moved by one arrow key.
    pub fn moved(self, arrow: Arrow, fine: bool) -> Self {
        match self {
            Self::Wall { wall, about, by, angle } => {
                Self::Wall { wall, about, by: by + Self::step(arrow, fine), angle }
            }
            Self::Node { .. } => self,
        }
    }

    /// A wall rotated by one key press, clockwise or counterclockwise.
    pub fn turned(self, clockwise: bool, fine: bool) -> Self {
        let turn = if fine { TURN / 5.0 } else { TURN } * if clockwise { 1.0 } else { -1.0 };
        match self {
            Self::Wall { wall, about, by, angle } => Self::Wall { wall, about, by, angle: angle + turn },
            Self::Node { .. } => self,
        }
    }

    /// The edit that results from dropping a wall; `None` if it has not moved.
    pub fn edit(self) -> Option<Edit> {
        match self {
            Self::Wall { wall, about, by, angle } if by != Point::default() || angle != 0.0 => {
                Some(Edit::Reshape { wall, about, angle, by })
            }
            _ => None,
        }
    }
}

/// A change to the interaction state.
#[derive(Clone, Debug, PartialEq)]
pub enum HandChange {
    /// A gesture continues or ends.
    Preview(Option<Preview>),
    /// A node switches sides of the wall that is being defined by clicks.
    SwapSide(NodeId),
    /// The first of two nodes is chosen or cleared.
    First(Option<NodeId>),
    /// Opens a menu or form, or closes it.
    Open(Option<(Open, Point)>),
    /// An item is grabbed with the keyboard, or released.
    Grab(Option<Grab>),
    /// The focus has moved to this item.
    Focus(Stop, GripName),
    /// The user has acted on the invitation.
    Invited,
    /// The tool has changed: unfinished input for the previous tool is discarded.
    Tool,
}

impl Reducible for Hand {
    type Action = HandChange;

    fn reduce(self: Rc<Self>, change: HandChange) -> Rc<Self> {
        let mut next = (*self).clone();
        match change {
            HandChange::Preview(preview) => next.preview = preview,
            HandChange::SwapSide(node) => {
                if !next.side_a.remove(&node) {
                    next.side_a.insert(node);
                }
            }
            HandChange::First(first) => next.first = first,
            HandChange::Open(open) => next.open = open,
            HandChange::Grab(grabbed) => next.grabbed = grabbed,
            HandChange::Focus(stop, grip) => next.stops[stop as usize] = Some(grip),
            HandChange::Invited => next.invited = true,
            HandChange::Tool => {
                next.side_a.clear();
                next.first = None;
            }
        }
        if next == *self { self } else { Rc::new(next) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(changes: impl IntoIterator<Item = HandChange>) -> Rc<Hand> {
        changes.into_iter().fold(Rc::default(), Hand::reduce)
    }

    fn grabbed_wall() -> Grab {
        Grab::Wall { wall: WallId(1), about: Point::new(50.0, 50.0), by: Point::default(), angle: 0.0 }
    }

    #[test]
    fn a_second_click_takes_a_node_back_from_side_a() {
        let node = NodeId::server(3);
        assert_eq!(after([HandChange::SwapSide(node)]).side_a, BTreeSet::from([node]));
        assert!(after([HandChange::SwapSide(node), HandChange::SwapSide(node)]).side_a.is_empty());
    }

    #[test]
    fn another_tool_forgets_what_was_begun() {
        let begun = [
            HandChange::SwapSide(NodeId::server(0)),
            HandChange::First(Some(NodeId::server(1))),
            HandChange::Tool,
        ];
        assert_eq!(*after(begun), Hand::default());
    }

    #[test]
    fn nothing_new_renders_nothing() {
        let hand = after([HandChange::Invited]);
        assert!(Rc::ptr_eq(&hand, &hand.clone().reduce(HandChange::Invited)));
    }

    #[test]
    fn keys_move_and_turn_a_grabbed_wall_and_add_up() {
        let held = grabbed_wall().moved(Arrow::Right, false).moved(Arrow::Down, true).turned(true, false);
        let Some(Edit::Reshape { by, angle, .. }) = held.edit() else { panic!("it moved") };
        assert_eq!(by, Point::new(STEP, FINE));
        assert!((angle - TURN).abs() < 1e-12);
    }

    #[test]
    fn a_wall_let_go_where_it_was_is_no_intervention() {
        assert_eq!(grabbed_wall().edit(), None);
    }
}
