//! Protocols written as a page of code: a server runs the handlers of a [script](netsplit_script) and stores
//! its state as plain data. The source code is a parameter, so that links and files carry it.
//!
//! | concept | file |
//! |---|---|
//! | the protocol, its messages and its disk | here |
//! | a server: its state, and the effects of its handlers | `server.rs` |
//! | the description, derived from the script's declared names | `about.rs`, `shown.rs` |
//! | what its `SHOW` asks for | `annotations.rs`, `labels.rs`, `plot.rs` |
//! | the cache of compiled scripts | `known.rs` |
//! | checking its properties, and what they see | `properties.rs`, `scene.rs` |
//! | its part in a sequence | `sequences.rs` |
//! | the servers and properties without time, for exhaustive search | `transitions/` |

mod about;
mod annotations;
mod deadline;
mod known;
mod labels;
mod plot;
mod properties;
mod role;
mod scene;
mod sequences;
mod server;
mod shown;
mod store;
mod transitions;

use std::borrow::Cow;
use std::rc::Rc;

use netsplit_script::{Data, Script, classics};
use netsplit_sim::describe::display::Presentation;
use netsplit_sim::protocol;

use crate::kit::prelude::*;

pub use netsplit_script::classics::that_answer;
pub use netsplit_script::classics::{EARLIER as EARLIER_CLASSICS, LAZY as LAZY_CLASSICS, part_of};
pub use netsplit_script::lines;
pub use netsplit_script::mistake::place_in;
pub use netsplit_script::text::title_of;
pub use netsplit_script::work;
pub use server::Machine;
pub use shown::error_in;

/// The source code for a parameter value. A classic is given only by its name and the constants that differ.
pub fn text_of(code: &str) -> Cow<'_, str> {
    classics::text(code).unwrap_or(Cow::Borrowed(code))
}

/// The name of the consistency model of the object that a script's clients use; `None` if the script does not
/// compile or has no clients.
pub fn model_of(code: &str) -> Option<&'static str> {
    let (script, _) = known::understand(&text_of(code)).ok()?;
    let names = script.names();
    (!names.functions.is_empty()).then_some(names.model)
}

/// The warnings about a script, each with its line and column; none if it does not compile.
pub fn warnings_of(code: &str) -> Vec<String> {
    let script = known::understand(&text_of(code)).map(|(script, _)| script);
    script.iter().flat_map(|script| script.warnings()).map(ToString::to_string).collect()
}

/// The items of a list that a script defines as a constant. Any other value is a single item.
pub fn constant_of(code: &str, name: &str) -> Option<Vec<String>> {
    known::understand(&text_of(code)).ok()?.0.constant(name)
}

/// The lines of the statements in each function that a script's handlers can reach.
pub fn statements_of(code: &str) -> BTreeMap<String, BTreeSet<usize>> {
    known::understand(&text_of(code)).map(|(script, _)| script.statements()).unwrap_or_default()
}

/// Whether a script reads `now`.
pub fn reads_clock(code: &str) -> bool {
    known::understand(&text_of(code)).is_ok_and(|(script, _)| script.reads_clock())
}

/// The latest revision of the classic that has this name, in any revision or without one.
pub fn latest_of(name: &str) -> Option<String> {
    let stem = |name: &str| name.split('@').next().unwrap_or_default().to_ascii_lowercase();
    let latest = classics::latest().find(|own| stem(own) == stem(name))?;
    Some(if latest.contains('@') { latest.to_owned() } else { [latest, "@1"].concat() })
}

/// The rule of the notes that hold a script's printed lines.
pub const PRINT_RULE: u16 = about::rules::PRINT;

/// The protocol's name in documents.
pub const NAME: &str = "script";

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum Scripted {}

impl Protocol for Scripted {
    type Config = Config;
    type Message = Message;
    type Disk = Kept;
    type Server = Machine;
    type Client = Client;
}

/// The configuration: the same for all nodes, and constant during a run.
#[derive(Clone, Debug)]
pub struct Config {
    /// The compiled script.
    pub script: Rc<Script>,
    /// The description of the script's declared names.
    described: &'static about::Description,
    presentation: Option<Rc<Presentation>>,
    client_timeout: SimDuration,
    sequence: Option<Rc<sequences::InSequence>>,
}

/// A message between servers and clients.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Message {
    /// Between a client and a server.
    Client(ClientMessage),
    /// Between servers: the index of the message's name in the script, and its body.
    Own(u8, #[encode(skip)] Called, Rc<Data>),
}

/// What is known of a message besides its content.
#[derive(Clone, Copy, Debug)]
pub struct Called {
    name: &'static str,
    /// Whether it goes to the sender of the message whose handler has sent it.
    is_answer: bool,
}

impl Footprint for Called {}

/// Number of message kinds that every script has: a client's request and the response.
const OF_CLIENTS: u8 = 2;

impl protocol::Message for Message {
    fn wire_size(&self) -> u32 {
        match self {
            Self::Client(_) => 64,
            Self::Own(_, _, body) => u32::try_from(body.size()).unwrap_or(u32::MAX).saturating_add(32),
        }
    }

    fn kind(&self) -> u8 {
        match self {
            Self::Client(ClientMessage::Request(..)) => 0,
            Self::Client(ClientMessage::Reply(..)) => 1,
            Self::Own(name, ..) => OF_CLIENTS + name,
        }
    }
}

/// The fields of a server's state that survive a crash, by index in the script's list.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Kept(BTreeMap<u8, Rc<Data>>);

impl protocol::Disk for Kept {
    type Write = (u8, Data);

    fn apply(&mut self, (field, value): &Self::Write) {
        self.0.insert(*field, Rc::new(value.clone()));
    }
}

boots!(Scripted, watched by properties::ScriptProperties);
clients!(Scripted: Message::Client, about::CLIENT_TIMEOUT, client_timeout);
use about::rules::{
    CLIENT_CAS, CLIENT_FOLLOW, CLIENT_READ, CLIENT_READ_DONE, CLIENT_REFUSED, CLIENT_RETRY, CLIENT_UNKNOWN,
    CLIENT_WRITE, CLIENT_WRITE_DONE,
};

#[cfg(test)]
mod tests;

#[cfg(test)]
mod classics_tests;

#[cfg(test)]
mod property_tests;
