//! What a protocol asks the stage to show besides its nodes and messages: names, a layout, arrows and a figure.

use crate::history::Value;
use crate::id::NodeId;
use crate::time::SimTime;

/// How a run is displayed. It is constant during a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// The names of the first servers. Further servers keep their ids.
    pub names: Vec<String>,
    /// Where the servers stand.
    pub arrangement: Arrangement,
    /// The figure that goes with the servers, if any.
    pub figure: Option<Figure>,
    /// Whether servers have [labels](ServerAnnotation::label), which need room.
    pub has_labels: bool,
    /// The level that a plot marks.
    pub limit: Option<i64>,
}

/// What the stage shows of a message besides its kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MessageLabel {
    /// Nothing: its kind says enough.
    #[default]
    Kind,
    /// Nothing, and it is so frequent that even the name of its kind would distract.
    Background,
    /// Nothing: it only confirms that another message has arrived.
    Acknowledgement,
    /// The value or the count that it carries, and that value if it is a single one that a client has written.
    Carries(String, Option<Value>),
    /// Content that needs no introduction by its kind.
    Content(String),
    /// It grants what was asked.
    Yes,
    /// It refuses what was asked.
    No,
}

impl MessageLabel {
    /// The label of an answer that is yes or no.
    pub fn answer(is_yes: bool) -> Self {
        if is_yes { Self::Yes } else { Self::No }
    }
}

/// Where the servers stand.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Arrangement {
    /// As in any other run.
    #[default]
    Usual,
    /// On one ring, clockwise in the order of their numbers.
    Ring,
    /// In a tree with the first server at its root, filled level by level.
    Tree {
        /// The most children of one server; at least one.
        children: u16,
    },
}

/// A figure that shows all servers together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Figure {
    /// A number over time, with its name: a [`Plot`].
    Plot(String),
    /// The sum of a number over the running servers, with its name: a [`Plot`] with one line.
    Total(String),
    /// Each clock's difference from true time, with its uncertainty: a [`Plot`] in microseconds.
    Clocks,
    /// [Blocks](Annotations::blocks), each linked to its parent.
    Blocks,
}

/// What a presentation shows at the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Annotations {
    /// By server. A crashed server has what is on its disk.
    pub servers: Vec<ServerAnnotation>,
    /// Every block that some server holds, once, in no particular order. Scripts provide them, so a parent may be
    /// missing, and parents may form a cycle.
    pub blocks: Vec<Block>,
}

/// What is shown of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerAnnotation {
    /// A text beside the server, of any length.
    pub label: String,
    /// Its most important pointers, such as its successor.
    pub arrows: Vec<NodeId>,
    /// Its further pointers, such as its fingers.
    pub minor_arrows: Vec<NodeId>,
    /// The id of the last block of its chain.
    pub tip: Option<String>,
    /// Its clock at the cursor, unless it is down.
    pub clock: Option<Point>,
}

/// A block of a chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// Its identity.
    pub id: String,
    /// The id of the block before it.
    pub parent: Option<String>,
    /// The server that made it.
    pub by: Option<NodeId>,
    /// What it contains, or an empty string.
    pub label: String,
}

/// The recent past of a number at each server, up to the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plot {
    /// Points before this time may have been discarded.
    pub since: SimTime,
    /// By server, then one line for each period in which it had the number. The points of a line are in order of
    /// time, and joined straight; a jump has two points at the same time.
    pub lines: Vec<Vec<Vec<Point>>>,
}

/// A number at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The true time.
    pub at: SimTime,
    /// The number.
    pub value: i64,
    /// Its uncertainty in both directions; never negative.
    pub uncertainty: i64,
}
