//! The panels available beside and below the stage.

use netsplit_words::word;

use crate::state::msg::Panel;

/// The set of available panels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Panels {
    /// All of them.
    #[default]
    All,
    /// Only these, possibly none.
    Only(Vec<Panel>),
}

/// Every panel with its name in the URL.
pub const PANELS: [(&str, Panel); 14] = [
    ("spacetime", Panel::Spacetime),
    ("log", Panel::Log),
    ("traces", Panel::Traces),
    ("history", Panel::History),
    ("metrics", Panel::Metrics),
    ("answers", Panel::Answers),
    ("events", Panel::Events),
    ("lesson", Panel::Lesson),
    ("inspector", Panel::Inspector),
    ("why", Panel::Why),
    ("settings", Panel::Settings),
    ("script", Panel::Script),
    ("code", Panel::Code),
    ("find", Panel::Find),
];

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
        let named = |name: &str| PANELS.iter().find(|(known, _)| *known == name).map(|(_, panel)| *panel);
        text.split(',').map(named).collect::<Option<_>>().map(Self::Only)
    }

    /// This set with one panel added or removed.
    pub fn with(self, one: Panel, is_there: bool) -> Self {
        if is_there == self.has(one) {
            return self;
        }
        let there = |panel: &Panel| if *panel == one { is_there } else { self.has(*panel) };
        Self::Only(PANELS.iter().map(|(_, panel)| *panel).filter(there).collect())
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

    /// The panels in `all` that are available.
    pub fn of(&self, all: &[Panel]) -> Vec<Panel> {
        all.iter().copied().filter(|panel| self.has(*panel)).collect()
    }

    /// `wanted` if it is available, otherwise the first panel in the same area of the page.
    pub fn first_like(&self, wanted: Panel) -> Option<Panel> {
        match self {
            Self::All => Some(wanted),
            Self::Only(some) if some.contains(&wanted) => Some(wanted),
            Self::Only(some) => some.iter().copied().find(|panel| is_below(*panel) == is_below(wanted)),
        }
    }
}

/// Returns whether a panel belongs in the drawer.
pub const fn is_below(panel: Panel) -> bool {
    matches!(
        panel,
        Panel::Spacetime
            | Panel::Log
            | Panel::Traces
            | Panel::History
            | Panel::Metrics
            | Panel::Answers
            | Panel::Events
    )
}
