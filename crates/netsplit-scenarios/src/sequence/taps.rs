//! What a reader can press, each with the text that results. A figure has no state but its text.

use netsplit_sim::extension::sequence::{MOST_CHARACTERS, MOST_LINES};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::Draft;
use super::forms::Kind;
use super::offers::{Button, HANDOVER, Offers, Switch, setting};
use super::read::clean;
use super::read::names::position;
use crate::registry::textbooks;

/// Each tap plays the whole text again, so more would make a figure slow.
pub const MOST_TAPS: usize = 50;
/// No line that a tap adds is longer, unless its author's is.
const LONGEST_LINE: usize = 1_000;

/// What pressing a button does now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Press {
    /// The words on the button.
    pub label: String,
    /// The line that it plays.
    pub line: String,
}

impl Draft {
    /// What its `offer` lines say.
    pub fn offers(&self) -> &Offers {
        &self.plan().offers
    }

    /// The number of steps above the reader's taps.
    pub fn scene_steps(&self) -> usize {
        let handover = (1..=self.steps().len()).find(|step| self.kind_of(*step) == Some(Kind::Handover));
        handover.map_or(self.steps().len(), |step| step - 1)
    }

    /// Whether its last step is a reader's tap.
    pub fn ends_with_tap(&self) -> bool {
        self.steps().len() > self.scene_steps() + 1
    }

    /// Whether a further tap could pass a limit.
    pub fn is_full(&self) -> bool {
        let steps = self.steps().len();
        steps > self.scene_steps() + MOST_TAPS
            || steps + 2 > MOST_LINES
            || self.text().chars().count() + LONGEST_LINE > MOST_CHARACTERS
    }

    /// Whether its settings say how many answers a read and a write need.
    pub fn counts_answers(&self) -> bool {
        textbooks::of_text(&clean(self.text())).is_some_and(|textbook| textbook.quorums.is_some())
    }

    /// The server above which a client stands: that of its first button, or else the first that it asks.
    pub fn home_of(&self, client: NodeId) -> Option<NodeId> {
        let mut requests = self.offers().buttons.iter().filter(|it| it.actor == client && it.is_request);
        let asked = || self.played().record.scenario.clients.get(usize::from(client.index()))?.home;
        requests.next().map(|button| button.server).or_else(asked)
    }

    /// The words on a button while its server runs. Two that would be the same name their servers.
    pub fn label_of(&self, button: &Button) -> String {
        let is_alike = |other: &Button| {
            (other.actor, &other.verb, &other.label) == (button.actor, &button.verb, &None)
                && other.server != button.server
        };
        match &button.label {
            Some(label) => label.clone(),
            None if self.offers().buttons.iter().any(is_alike) => {
                format!("{} {}", button.verb, self.plan().names.node(button.server))
            }
            None => button.verb.clone(),
        }
    }

    /// What a button does while its server has this status.
    pub fn press(&self, button: &Button, status: Status) -> Press {
        if let Some(line) = self.return_of(button.server, status).filter(|_| self.brings_back(button, status))
        {
            let label = if status == Status::Crashed { say!("Restart") } else { say!("Resume") };
            return Press { label: label.to_owned(), line };
        }
        let mut line = button.line.clone();
        if let Some(gap) = button.gap_for_value {
            line.insert_str(gap, &format!("{} ", self.next_letter()));
        }
        Press { label: self.label_of(button), line: line.replace("= ", "=") }
    }

    /// Whether this is the one button that brings its server back from a status: the first that can cause it.
    fn brings_back(&self, button: &Button, status: Status) -> bool {
        let stopping =
            || self.offers().buttons.iter().filter(|it| it.server == button.server && it.stops.is_some());
        let own = stopping().find(|it| it.stops == Some(status));
        // The scene may have crashed a server that a reader can only pause.
        own.or_else(|| stopping().next().filter(|_| status == Status::Crashed)) == Some(button)
    }

    /// The line that brings a server back from this status, unless it is up.
    pub fn return_of(&self, server: NodeId, status: Status) -> Option<String> {
        let server = self.plan().names.node(server);
        match status {
            Status::Up => None,
            Status::Crashed => Some(format!("{server} restarts")),
            Status::Paused => Some(format!("{server} resumes")),
        }
    }

    /// The letter after the last that has been written. A2 follows Z, and the names of servers are left out.
    fn next_letter(&self) -> String {
        let names = &self.plan().names;
        let letter = |number: usize| {
            let round = Some(number / 26 + 1).filter(|round| *round > 1).map(|round| round.to_string());
            format!("{}{}", char::from(b'A' + (number % 26) as u8), round.unwrap_or_default())
        };
        let is_written = |number: &usize| names.values.iter().any(|(_, word)| *word == letter(*number));
        let first = (0..26 + names.values.len()).rfind(is_written).map_or(0, |last| last + 1);
        let is_free =
            |number: &usize| !is_written(number) && position(&names.servers, &letter(*number)).is_none();
        letter((first..).find(is_free).unwrap_or(first))
    }

    /// The line that puts the wall after so many servers. Each client is on the side of its server.
    pub fn wall_after(&self, count: usize) -> String {
        let names = &self.plan().names;
        let side = |is_left: bool| {
            let is_here = |server: &NodeId| (usize::from(server.index()) < count) == is_left;
            let servers = (0..names.servers.len() as u16).map(NodeId::server).filter(is_here);
            let clients = (0..names.clients.len() as u16).map(NodeId::client);
            let clients = clients.filter(|client| self.home_of(*client).as_ref().is_some_and(is_here));
            Vec::from_iter(servers.chain(clients).map(|id| names.node(id))).join(" ")
        };
        format!("cut {} | {}", side(true), side(false))
    }

    /// The text after a tap that plays this line.
    pub fn with_tap(&self, line: &str) -> String {
        let mut lines = self.lines();
        let code = self.code_line().map_or(lines.len(), |number| number - 1);
        let end = lines[..code].iter().rposition(|line| !line.trim().is_empty()).map_or(0, |last| last + 1);
        let handover = (self.scene_steps() == self.steps().len()).then_some(HANDOVER);
        lines.splice(end..end, handover.into_iter().chain([line]).map(str::to_owned));
        lines.join("\n")
    }

    /// The text with a further setting, which goes below the others and so overrides them.
    pub fn with_setting(&self, name: &str, value: &str) -> String {
        let mut lines = self.lines();
        lines.insert(self.plan().system_end, setting(name, value));
        lines.join("\n")
    }

    /// The text with a value of a switch. The latest setting counts, so it goes below the others.
    pub fn with_switch(&self, switch: &Switch, value: &str) -> String {
        let mut lines = self.lines();
        let rest = lines.split_off(self.plan().system_end);
        lines.retain(|line| switch.values.iter().all(|other| line.trim() != switch.line(other)));
        lines.push(switch.line(value));
        [lines, rest].concat().join("\n")
    }

    /// The text with the first value of a switch, if its own value is none of those that the switch has.
    pub fn with_unset_switch(&self) -> Option<String> {
        let switch = self.offers().switches.iter().find(|switch| switch.chosen.is_none())?;
        self.mistake().is_none().then(|| self.with_switch(switch, &switch.values[0]))
    }
}
