//! View state of a history. Presentation only: nothing here is part of a run.

use netsplit_checkers::history::Time;
use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Consistency;
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;

/// View state of the history panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HistoryViewState {
    /// The claim whose order and proof are drawn; `None` means the headline claim.
    pub claim: Option<Consistency>,
}

/// A change to the history's view state.
#[derive(Clone, Debug, PartialEq)]
pub enum HistoryViewChange {
    /// Draws the order and the proof of this claim.
    Claim(Option<Consistency>),
    /// Goes to the operation invoked by this event, and highlights the events that served it.
    Operation(Step),
    /// Goes to this moment and shows the history panel.
    Moment(Moment),
    /// Shows the history, and selects the request that arrived at this moment.
    Request(Moment),
    /// Shows the history panel.
    Show,
    /// Shows a history from a file.
    Import {
        /// The file name.
        name: String,
        /// The file contents.
        text: String,
    },
    /// Shows the history of the run again.
    CloseImport,
    /// Pans or zooms an imported history, or checks it against another model.
    Look(ViewportChange),
}

/// A change to the view of an imported history.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ViewportChange {
    /// Zooms around a time; a factor below one zooms in.
    Zoom(Time, f64),
    /// Pans; negative is earlier.
    Pan(i64),
    /// Shows the whole history.
    Whole,
    /// Checks the history against this model.
    Model(Model),
}
