//! The table of panels. A new one needs a row here, and its drawing function in `parts.rs` and `panel::view_of`.

use netsplit_words::{told, word};

/// Where a panel stands if the window has room for two areas. Otherwise, all share one sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dock {
    /// Below the stage.
    Drawer,
    /// Beside the stage.
    Side,
}

/// When a closed sheet, which has room for few tabs, offers a panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Offered {
    /// Always, and before all others, because it is the reader's task.
    First,
    Always,
    /// Under a load, where rates say more than single operations.
    WithLoad,
    WithoutLoad,
    Never,
}

struct Row {
    name: &'static str,
    title: &'static str,
    area: Dock,
    offered: Offered,
}

macro_rules! panels {
    ($($(#[$doc:meta])* $panel:ident: $name:literal, $title:expr, $area:ident, $offered:ident;)*) => {
        /// A panel shown in the drawer, side panel or sheet.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Panel { $($(#[$doc])* $panel),* }

        impl Panel {
            /// Every panel, in the order in which a URL lists them.
            pub const ALL: &[Self] = &[$(Self::$panel),*];
        }

        static ROWS: &[Row] =
            &[$(Row { name: $name, title: $title, area: Dock::$area, offered: Offered::$offered }),*];
    };
}

panels! {
    /// What happened, by time and participant.
    Spacetime: "spacetime", word!("Space-time"), Drawer, WithoutLoad;
    /// Entries aligned by index across nodes.
    Log: "log", word!("Log / store"), Drawer, Never;
    /// The calls that one request caused. It replaces the log in a service map.
    Traces: "traces", word!("Traces"), Drawer, WithLoad;
    /// Client requests and responses, as intervals.
    History: "history", word!("History"), Drawer, WithoutLoad;
    /// Latency, availability, staleness and cost.
    Metrics: "metrics", word!("Metrics"), Drawer, WithLoad;
    /// Requests before, during and after a fault.
    Answers: "answers", word!("Answers"), Drawer, Never;
    /// A sentence for each event.
    Events: "events", word!("Events"), Drawer, Never;
    /// The lesson that is open.
    Lesson: "lesson", word!("Lesson"), Side, First;
    /// The selection.
    Inspector: "inspector", word!("Inspector"), Side, Never;
    /// The available questions, and the last answer.
    Why: "why", word!("Why?"), Side, Never;
    /// Parameters, flaws, and a description of the protocol.
    Settings: "settings", word!("Settings"), Side, Always;
    /// The fault schedule.
    Script: "script", word!("Faults"), Side, Never;
    /// The source code of a scripted protocol.
    Code: "code", word!("Code"), Side, First;
    /// The search for a run, and the story of what it has found.
    Find: "find", word!("Find a run"), Side, Never;
}

impl Panel {
    fn row(self) -> &'static Row {
        &ROWS[self as usize]
    }

    /// The panel with this name in URLs and lessons.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|panel| panel.name() == name)
    }

    /// Every panel, in the order of the tabs.
    pub(crate) fn in_tab_order() -> impl Iterator<Item = Self> {
        let group = |is_first| {
            Self::ALL.iter().copied().filter(move |panel| (panel.row().offered == Offered::First) == is_first)
        };
        group(true).chain(group(false))
    }

    /// Its name in URLs and lessons.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// The label of its tab.
    pub fn title(self) -> &'static str {
        told(self.row().title)
    }

    /// Where it belongs.
    pub fn area(self) -> Dock {
        self.row().area
    }

    /// Whether a closed sheet offers it.
    pub(crate) fn is_main(self, has_load: bool) -> bool {
        match self.row().offered {
            Offered::First | Offered::Always => true,
            Offered::WithLoad => has_load,
            Offered::WithoutLoad => !has_load,
            Offered::Never => false,
        }
    }

    /// The id of the element with its content.
    pub fn id(self) -> String {
        ["panel-", self.name()].concat()
    }

    /// The id of its tab.
    pub(crate) fn tab_id(self) -> String {
        ["tab-", self.name()].concat()
    }
}
