//! The history panel: client requests and responses as intervals, with verdict and witness, for the run or for a file.
//!
//! | concept | module |
//! |---|---|
//! | the view state, and changes to it | `model/history_view.rs` |
//! | a history from a file | `model/import.rs`; importing it: [`files::bring`](crate::files::bring) |
//! | the panel's data, read in one pass | [`shown`] |
//! | the component | [`root`] |
//! | the header: claims, verdict, proof | [`head`] |
//! | what each claim means | [`mod@meaning`] |
//! | the drawing | [`draw`] |
//! | keyboard navigation | [`keyboard_focus`] |

pub mod draw;
pub mod head;
pub mod keyboard_focus;
pub mod meaning;
pub mod root;
pub mod shown;

pub use root::HistoryPanel;
