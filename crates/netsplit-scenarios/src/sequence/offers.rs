//! What a figure lets its reader do, as its `offer` lines say. `docs/figures.md` defines them.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;

use super::read::words;

/// The line below which the reader's rules apply.
pub(super) const HANDOVER: &str = "the reader plays";

/// Whether a text has the line `the reader plays`.
pub fn has_handover(text: &str) -> bool {
    words::lines(text).any(|mut line| line.eat(HANDOVER))
}

/// All offers of a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Offers {
    /// The number of the first line that makes one.
    pub first_line: Option<usize>,
    /// The buttons, in the order of the text.
    pub buttons: Vec<Button>,
    /// The wall, if the reader may move one.
    pub wall: Option<Wall>,
    /// The switches, in the order of the text.
    pub switches: Vec<Switch>,
    /// Whether the author has switched timeouts off.
    pub lacks_timeouts: bool,
}

/// `offer Alice writes at East`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    /// The number of its line.
    pub number: usize,
    /// The client or the server that acts.
    pub actor: NodeId,
    /// The server that its line is about.
    pub server: NodeId,
    /// Whether it sends a request to that server.
    pub is_request: bool,
    /// Whether its line names the servers that take part, as with `reaching`.
    pub has_audience: bool,
    /// The author's label.
    pub label: Option<String>,
    /// What it does, in a word or two of the reader's language.
    pub verb: String,
    /// Its line. That of a write may lack the value.
    pub(super) line: String,
    /// Where in the line the next letter goes, if the value is missing.
    pub(super) gap_for_value: Option<usize>,
    /// The status that it gives its server. While that lasts, the button undoes it.
    pub stops: Option<Status>,
}

/// `offer wall`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wall {
    /// The number of its line.
    pub number: usize,
    /// The author's label.
    pub label: Option<String>,
}

/// `offer set r=1|2|3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    /// The number of its line.
    pub number: usize,
    /// The author's label.
    pub label: Option<String>,
    /// The name of the setting.
    pub name: String,
    /// Its values, as the author has written them.
    pub values: Vec<String>,
    /// The place of the value that the text has now, unless that is none of them.
    pub chosen: Option<usize>,
}

impl Switch {
    /// The line that chooses one of its values.
    pub(super) fn line(&self, value: &str) -> String {
        setting(&self.name, value)
    }
}

/// The line that gives a setting a value.
pub(super) fn setting(name: &str, value: &str) -> String {
    format!("set {name}={value}")
}
