//! The panels available beside and below the stage.

use netsplit_words::word;

use crate::state::panel::{Dock, Panel};

/// The set of available panels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Panels {
    /// All of them.
    #[default]
    All,
    /// Only these, possibly none.
    Only(Vec<Panel>),
}

/// Describes the values allowed in the URL.
pub(super) const ALLOWED: &str = word!("all, none, or a comma-separated list of panels, such as log,events");

impl Panels {
    /// No panel.
    pub const NONE: Self = Self::Only(Vec::new());

    /// Parses `log,events`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        match text {
            "all" => return Some(Self::All),
            "none" => return Some(Self::NONE),
            _ => {}
        }
        text.split(',').map(Panel::named).collect::<Option<_>>().map(Self::Only)
    }

    /// This set with one panel added or removed.
    pub fn with(self, one: Panel, is_there: bool) -> Self {
        if is_there == self.has(one) {
            return self;
        }
        let there = |panel: &Panel| if *panel == one { is_there } else { self.has(*panel) };
        Self::Only(Panel::ALL.iter().copied().filter(there).collect())
    }

    /// Returns whether a panel is available.
    pub fn has(&self, panel: Panel) -> bool {
        match self {
            Self::All => true,
            Self::Only(some) => some.contains(&panel),
        }
    }

    /// The first panel that the URL names, if any.
    pub fn first(&self) -> Option<Panel> {
        match self {
            Self::All => None,
            Self::Only(some) => some.first().copied(),
        }
    }

    /// The available panels, in the order of the tabs.
    pub fn tabs(&self) -> impl Iterator<Item = Panel> {
        Panel::in_tab_order().filter(|panel| self.has(*panel))
    }

    /// Those of one area.
    pub(crate) fn tabs_in(&self, area: Dock) -> Vec<Panel> {
        self.tabs().filter(|panel| panel.area() == area).collect()
    }

    /// `wanted` if it is available, otherwise the first panel in the same area of the page.
    pub(crate) fn first_like(&self, wanted: Panel) -> Option<Panel> {
        match self {
            Self::All => Some(wanted),
            Self::Only(some) if some.contains(&wanted) => Some(wanted),
            Self::Only(some) => some.iter().copied().find(|panel| panel.area() == wanted.area()),
        }
    }
}
