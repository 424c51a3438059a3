//! Why a request of a figure has not been served, from its own messages.

use netsplit_scenarios::causes::Request;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::stepping::lack_of_own_commit;
use netsplit_sim::collections::inserted;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use super::outcome::without_section;
use crate::diagram::servers::is_script;
use crate::format;
use crate::tape::{Flight, Hindrance, Tape};

/// What a figure's sentence blames.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setback {
    /// The client has not reached its server, which is down, paused or behind a wall.
    NotReached(NodeId, Hindrance),
    /// That server has not reached these others, for the same reasons.
    CutOff(NodeId, Vec<NodeId>),
    /// That server has not heard from these others, and its line has left some of them out.
    Unheard(NodeId, Vec<NodeId>),
    /// No fault matters. This is the protocol's own reason.
    Rule(String),
}

impl Setback {
    /// That of a request which has been refused, has been given up, or still waits at the cursor.
    pub(super) fn of(draft: &Draft, run: &dyn Run, row: &OpRow) -> Option<Self> {
        let tape = Tape::of_request(run, row);
        let end = row.returned_by(run.step()).map_or(run.step(), |(end, _)| end.step);
        let attempts = tape.attempts(run, row, end);
        let fault = |flight: &Flight| {
            flight
                .hindrance(end)
                .filter(|it| matches!(it, Hindrance::Wall | Hindrance::Crash | Hindrance::Pause))
        };
        // The line withholds a client's own retries.
        let attempt = attempts
            .iter()
            .rfind(|it| it.handled.is_some() || fault(&tape.messages[it.request]).is_some())?;
        if let Some(hindrance) = fault(&tape.messages[attempt.request]) {
            return Some(Self::NotReached(attempt.server, hindrance));
        }
        let server = tape.holder(run, row, attempt.server, end);
        let has_log = run.facts().sequences().consensus.is_some();
        let is_out = |other: &NodeId| {
            let link = Link::new(server, *other);
            *other != server
                && (run.status(*other) != Status::Up || run.is_cut(link) || run.is_cut(link.reversed()))
        };
        let (out, reached): (Vec<_>, Vec<_>) = run.topology().servers().partition(is_out);
        // A server with a log needs a majority, whichever messages it has sent for this request.
        if has_log && !out.is_empty() && !run.state_facts().side(&inserted(reached)).able {
            return Some(Self::CutOff(server, out));
        }
        let round = Vec::from_iter(tape.round(row, end).into_iter().map(|index| &tape.messages[index]));
        let partners = |is_meant: &dyn Fn(&Flight) -> bool| {
            let is_partner = |other: &NodeId| {
                let link = Link::new(server, *other);
                round.iter().any(|it| [link, link.reversed()].contains(&it.id.link) && is_meant(it))
            };
            Vec::from_iter(run.topology().servers().filter(is_partner))
        };
        let withheld = partners(&|flight| flight.hindrance(end) == Some(Hindrance::Withheld));
        let unreached = partners(&|flight| fault(flight).is_some());
        let leads = has_log && run.facts().is_leader(run.node(server).role);
        let waits_for_commit =
            (leads && row.operation.is_read()).then(|| lack_of_own_commit(run, server)).flatten();
        if waits_for_commit.is_some() {
            return waits_for_commit.map(Self::Rule);
        }
        // A line, or a script's own rules, may have kept those servers from answering anyway.
        let is_doubtful = !withheld.is_empty() || is_script(run);
        if !unreached.is_empty() && !(is_doubtful && fails_anyway(draft, run, row)) {
            return Some(Self::CutOff(server, unreached));
        }
        if !withheld.is_empty() {
            return Some(Self::Unheard(server, partners(&|flight| flight.is_blocked_by(end))));
        }
        let objection =
            tape.objection(run, row, end).map(|(_, note)| without_section(&run.about().sentence(&note)));
        let silence = || (!unreached.is_empty()).then(|| Self::Unheard(server, unreached).sentence(run));
        objection.or_else(silence).map(Self::Rule)
    }

    pub(super) fn sentence(&self, run: &dyn Run) -> String {
        let names =
            |servers: &[NodeId]| format::joined(&Vec::from_iter(servers.iter().map(|it| run.name_of(*it))));
        match self {
            Self::NotReached(server, hindrance) => {
                let name = run.name_of(*server);
                match hindrance {
                    Hindrance::Crash => say!("{name} is down.", name),
                    Hindrance::Pause => say!("{name} is paused.", name),
                    _ => say!("{name} is behind the wall.", name),
                }
            }
            Self::CutOff(server, others) => {
                say!("{name} cannot reach {servers}.", name = run.name_of(*server), servers = names(others))
            }
            Self::Unheard(server, others) => {
                say!(
                    "{name} hears nothing from {servers}.",
                    name = run.name_of(*server),
                    servers = names(others)
                )
            }
            Self::Rule(sentence) => sentence.clone(),
        }
    }
}

/// Whether a request also fails without any crash, pause or wall. This plays the text once more.
fn fails_anyway(draft: &Draft, run: &dyn Run, row: &OpRow) -> bool {
    let other = draft.without_outages(run.now()).and_then(|record| open_read(&record).ok());
    other
        .is_some_and(|mut other| other.seek(other.until()).is_ok() && Request::of(run, row).fails_in(&*other))
}
