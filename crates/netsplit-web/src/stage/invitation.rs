//! Shown once, on an untouched page: a wall that invites the user to drag it onto the cluster.

use netsplit_view::stage::board::Board;
use netsplit_view::stage::layout::Layout;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::input::gesture::WallDirection;
use super::input::grip_name::GripName;

/// A corner on the left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Corner {
    Upper,
    Lower,
}

/// The corner area that the invitation needs, in pixels, including a node's radius.
const ROOM: (f64, f64) = (190.0, 200.0);

/// A corner without nodes; `None` if the stage is crowded.
pub fn free_corner(layout: &Layout, board: &Board) -> Option<Corner> {
    let width = ROOM.0.min(board.element.width * 0.4);
    let places = layout.topology().everyone().map(|id| board.to_px(layout.at(id)));
    let reserved = layout.reserved().iter().map(|area| board.origin + area.corner);
    let beside = places.chain(reserved).filter(|at| at.x < width).collect::<Vec<_>>();
    if beside.iter().all(|at| at.y > ROOM.1) {
        Some(Corner::Upper)
    } else if beside.iter().all(|at| at.y < board.element.height - ROOM.1) {
        Some(Corner::Lower)
    } else {
        None
    }
}

/// The invitation.
pub fn invitation(corner: Corner) -> Html {
    let is_low = (corner == Corner::Lower).then_some("is-low");
    html! {
        <div class={classes!("invitation", is_low)} data-grip={GripName::Palette(WallDirection::Both).to_string()}>
            <svg width="16" height="56" viewBox="0 0 16 56" aria-hidden="true">
                <path class="wall-hatch" d="M2 9 9 2M2 19 14 7M2 29 14 17M2 39 14 27M2 49 14 37M6 54 14 46" />
                <path class="wall-frame" d="M1.5 1.5h13v53h-13Z" fill="none" />
            </svg>
            <p>{ say!("Drag this wall onto the cluster") }</p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::id::{NodeId, Topology};

    use super::{Board, Corner, Layout, free_corner};

    fn corner(servers: u16, homes: &[u16]) -> Option<Corner> {
        let homes: Vec<_> = homes.iter().map(|home| Some(NodeId::server(*home))).collect();
        let layout = Layout::new(Topology { servers, clients: homes.len() as u16 }, &homes);
        free_corner(&layout, &Board::new(1_044.0, 536.0))
    }

    #[test]
    fn it_stands_where_no_node_does() {
        assert_eq!(corner(5, &[4, 2]), Some(Corner::Upper), "as on the bare page");
        assert_eq!(corner(12, &[0, 4]), Some(Corner::Lower), "the first client is above");
        assert_eq!(corner(12, &[0, 7, 8, 9, 10, 11]), None);
    }
}
