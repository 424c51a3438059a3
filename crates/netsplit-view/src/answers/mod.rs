//! Answers to questions such as “what happened to writes while Frankfurt was cut off?”: latency and
//! unanswered requests by operation, client and region, before, during and after a fault. The page and the
//! terminal show the same numbers and text.
//!
//! A *request* lasts from when its client first wanted to send it until its last attempt ended, so that
//! neither a busy client nor a retry hides any waiting time. It counts as *during* a fault if any of that
//! time overlaps the fault.

mod faults;
mod question;
mod requests;

use netsplit_checkers::measures::{Latencies, Quantile, Span};
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::id::Topology;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::{format, regions};

pub use faults::Fault;
pub use question::{BadQuestion, Clients, Operations, Phase, Question, Split};
use requests::{Request, State};

/// The median.
pub const P50: Quantile = Quantile(500_000);
/// The 99th percentile.
pub const P99: Quantile = Quantile(990_000);

/// The data needed to answer questions about a run, up to its cursor.
#[derive(Clone, Debug)]
pub struct Answers {
    requests: Vec<Request>,
    faults: Vec<Fault>,
    regions: Regions,
    topology: Topology,
}

/// Outcome statistics for a set of requests.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    latencies: Latencies,
    /// Total number of requests.
    pub asked: u64,
    /// Number of requests rejected or abandoned.
    pub unanswered: u64,
    /// Number of requests still waiting.
    pub waiting: u64,
}

impl Figures {
    /// Adds the figures of another run.
    pub fn merge(&mut self, other: &Self) {
        self.latencies.merge(&other.latencies);
        self.asked += other.asked;
        self.unanswered += other.unanswered;
        self.waiting += other.waiting;
    }

    /// Formats a percentile: `82 ms`. An unanswered request counts with the time it has waited so far; if
    /// that affects the result, the text is `≥ 82 ms`.
    pub fn percentile(&self, quantile: Quantile) -> String {
        match self.latencies.percentile(quantile) {
            None => "–".to_owned(),
            Some(found) => {
                [if found.at_least { "≥ " } else { "" }, &format::duration(SimDuration(found.span.0))]
                    .concat()
            }
        }
    }

    /// `12 of 60 unanswered`.
    pub fn counts(&self) -> String {
        let [asked, unanswered, waiting] = [self.asked, self.unanswered, self.waiting].map(format::grouped);
        match (self.unanswered, self.waiting) {
            (0, 0) => say!("{asked} of {asked} answered", asked),
            (0, _) => say!("{waiting} of {asked} still waiting", waiting, asked),
            (_, 0) => say!("{unanswered} of {asked} unanswered", unanswered, asked),
            _ => say!(
                "{unanswered} of {asked} unanswered, {waiting} still waiting",
                unanswered,
                asked,
                waiting
            ),
        }
    }
}

impl Answers {
    /// Collects the data from a run at its cursor.
    pub fn of(run: &dyn Run) -> Self {
        let regions = regions::of(run).cloned().unwrap_or_default();
        Self {
            requests: requests::requests(run),
            faults: faults::faults(run, &regions),
            regions,
            topology: run.topology(),
        }
    }

    /// The faults that have started, in order.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// The index of the fault that a question refers to: the one it names, or else the last.
    pub fn fault_of(&self, question: &Question) -> Option<usize> {
        question.fault.filter(|named| *named < self.faults.len()).or(self.faults.len().checked_sub(1))
    }

    /// The phases available for a question.
    pub fn phases(&self, question: &Question) -> &'static [Phase] {
        match self.fault_of(question).map(|fault| self.faults[fault].to) {
            None => &[Phase::Whole],
            Some(None) => &[Phase::Before, Phase::During, Phase::Whole],
            Some(Some(_)) => &[Phase::Before, Phase::During, Phase::After, Phase::Whole],
        }
    }

    /// All clients together, followed by each group of the split.
    pub fn groups(&self, split: Split) -> Vec<Clients> {
        let mut groups = vec![Clients::All];
        match split {
            Split::Region => groups.extend((0..self.regions.0.len()).map(Clients::Region)),
            Split::Client => groups.extend(self.topology.clients().map(Clients::One)),
        }
        groups
    }

    /// The closest question that is valid for this run.
    pub fn nearest(&self, question: &Question) -> Question {
        let split = if self.regions.0.is_empty() { Split::Client } else { question.split };
        let exists = [Split::Region, Split::Client]
            .iter()
            .any(|split| self.groups(*split).contains(&question.clients));
        Question {
            split,
            clients: if exists { question.clients } else { Clients::All },
            phase: if self.phases(question).contains(&question.phase) {
                question.phase
            } else {
                Phase::Whole
            },
            ..*question
        }
    }

    /// The display name of a group of clients.
    pub fn name(&self, clients: Clients) -> String {
        match clients {
            Clients::All => say!("All clients").to_owned(),
            Clients::Region(position) => {
                self.regions.0.get(position).map(|region| region.name.clone()).unwrap_or_default()
            }
            Clients::One(id) => id.to_string(),
        }
    }

    /// The statistics for the requests that a question selects.
    pub fn figures(&self, question: &Question) -> Figures {
        let mut figures = Figures::default();
        for request in self.requests.iter().filter(|request| self.is_about(question, request)) {
            figures.asked += 1;
            figures.unanswered += u64::from(matches!(request.state, State::Refused | State::GivenUp));
            figures.waiting += u64::from(request.state == State::Waiting);
            match request.state {
                State::Answered => figures.latencies.answered(Span(request.took.0)),
                State::GivenUp | State::Waiting => figures.latencies.waiting(Span(request.took.0)),
                State::Refused => {}
            }
        }
        figures
    }

    fn is_about(&self, question: &Question, request: &Request) -> bool {
        let by_whom = match question.clients {
            Clients::All => true,
            Clients::Region(position) => self.regions.of(request.client) == position,
            Clients::One(id) => request.client == id,
        };
        let what = question.operations == Operations::All
            || request.is_read == (question.operations == Operations::Reads);
        by_whom && what && [Phase::Whole, self.phase_of(question, request)].contains(&question.phase)
    }

    fn phase_of(&self, question: &Question, request: &Request) -> Phase {
        match self.fault_of(question).map(|fault| &self.faults[fault]) {
            None => Phase::Whole,
            Some(fault) if request.wanted + request.took < fault.from => Phase::Before,
            Some(fault) if fault.to.is_none_or(|to| request.wanted < to) => Phase::During,
            Some(_) => Phase::After,
        }
    }

    /// `Writes while Frankfurt was cut off: p50 82 ms, was 41 ms; 12 of 60 unanswered.`
    pub fn sentence(&self, question: &Question) -> String {
        self.sentence_of(&self.nearest(question), &|question| self.figures(question))
    }

    /// Like `sentence`, but for other figures, such as those of many seeds.
    pub fn sentence_of(&self, question: &Question, figures: &dyn Fn(&Question) -> Figures) -> String {
        let (subject, found) = (self.subject(question), figures(question));
        let before = matches!(question.phase, Phase::During | Phase::After)
            .then(|| figures(&Question { phase: Phase::Before, ..*question }));
        let (median, counts) = (found.percentile(P50), found.counts());
        // The median can hide that some clients got no response at all.
        let has_all = |clients: &Clients| {
            figures(&Question { clients: *clients, ..*question }).unanswered == found.unanswered
        };
        let is_telling = question.clients == Clients::All && found.unanswered > 1 && found.waiting == 0;
        let counts =
            match self.groups(question.split).into_iter().skip(1).find(|some| is_telling && has_all(some)) {
                Some(some) => say!("{counts}, all of them from {clients}", counts, clients = self.name(some)),
                None => counts,
            };
        match before.filter(|before| before.asked > 0) {
            _ if found.asked == 0 => say!("{subject}: there were none.", subject),
            Some(before) => say!(
                "{subject}: p50 {median}, was {was}; {counts}.",
                subject,
                median,
                was = before.percentile(P50),
                counts
            ),
            None => say!(
                "{subject}: p50 {median}, p99 {tail}; {counts}.",
                subject,
                median,
                tail = found.percentile(P99),
                counts
            ),
        }
    }

    fn subject(&self, question: &Question) -> String {
        let what = match question.clients {
            Clients::All => question.operations.title().to_owned(),
            some => say!(
                "{requests} from {clients}",
                requests = question.operations.title(),
                clients = self.name(some)
            ),
        };
        let Some(fault) = self.fault_of(question).map(|fault| &self.faults[fault].clause) else {
            return what;
        };
        match question.phase {
            Phase::Before => say!("{what} before {fault}", what, fault),
            Phase::During => say!("{what} while {fault}", what, fault),
            Phase::After => say!("{what} after the period when {fault}", what, fault),
            Phase::Whole => what,
        }
    }
}
