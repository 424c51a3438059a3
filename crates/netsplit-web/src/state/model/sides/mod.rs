//! The runs that the page shows: one, or two side by side.

pub(crate) mod both_runs;
mod variants;
pub(crate) mod versus;

use netsplit_scenarios::link::Position;

use super::Versus;
use crate::state::session::{Act, Session, side_by_side};
use crate::state::stage_contract::Side;

/// The active run, and the one that it is compared with.
pub struct Sides {
    pub(super) active: Session,
    pub(super) versus: Option<Versus>,
    /// The current user action.
    pub(super) act: Act,
}

impl Sides {
    /// The comparison state, while two runs are compared.
    pub fn versus(&self) -> Option<&Versus> {
        self.versus.as_ref()
    }

    /// The side of the active run, which the panels show.
    pub(crate) fn in_hand(&self) -> Side {
        self.versus.as_ref().map_or(Side::First, |versus| versus.side.other())
    }

    /// The run on this side; there is always a first one.
    pub fn side(&self, side: Side) -> &Session {
        match &self.versus {
            Some(versus) if versus.side == side => &versus.session,
            _ => &self.active,
        }
    }

    /// The names of the two runs, in order.
    pub fn names(&self) -> [String; 2] {
        side_by_side(self.side(Side::First), self.side(Side::Second))
    }

    /// The name of the run on one side.
    pub fn name(&self, side: Side) -> String {
        let [first, second] = self.names();
        if side == Side::First { first } else { second }
    }

    /// The cursor position in the first run, which is where links point.
    pub fn position(&self) -> Position {
        self.side(Side::First).position()
    }
}
