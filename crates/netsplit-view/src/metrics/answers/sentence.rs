//! The sentence that says how some requests fared.

use netsplit_words::say;

use super::{Answers, Clients, Figures, P50, P99, Phase, Question, faults};
use crate::format;

/// The figures for any question.
type Lookup<'a> = &'a dyn Fn(&Question) -> Figures;

impl Answers {
    /// `Writes while Frankfurt was cut off: 60 of 60 answered; p50 82 ms (was 41 ms), p99 95 ms, mean 84 ms.`
    pub fn sentence(&self, question: &Question) -> String {
        self.sentence_of(&self.nearest(question), &|question| self.figures(question))
    }

    /// Like `sentence`, but for other figures, such as those of many seeds.
    pub fn sentence_of(&self, question: &Question, figures: &dyn Fn(&Question) -> Figures) -> String {
        self.sentence_over(1, question, figures)
    }

    /// Failures come first, since the latency of the remaining requests can look like a gain.
    pub(super) fn sentence_over(&self, runs: u64, question: &Question, figures: Lookup<'_>) -> String {
        let (subject, found) = (self.subject(runs, question), figures(question));
        let start = self.measurements.start();
        if found.asked == 0 && start.0 > 0 && self.now <= start {
            return say!("{subject}: the run is still warming up, until {start}.", subject, start);
        }
        if found.asked == 0 {
            return say!("{subject}: there were none.", subject);
        }
        let counts = found.counts_blaming(self.only_ones_to_fail(question, &found, figures));
        if found.summary().answered() == 0 {
            return format!("{subject}: {counts}.");
        }
        let before = matches!(question.phase, Phase::During | Phase::After)
            .then(|| figures(&Question { phase: Phase::Before, ..*question }));
        let latencies = latencies(&found, before.filter(|before| before.summary().answered() > 0));
        match found.unanswered {
            0 => format!("{subject}: {counts}; {latencies}."),
            _ if found.summary().stalled > 0 => {
                say!(
                    "{subject}: {counts}; the answered and waiting ones had {latencies}.",
                    subject,
                    counts,
                    latencies
                )
            }
            _ => say!("{subject}: {counts}; the answered ones had {latencies}.", subject, counts, latencies),
        }
    }

    /// The group that all failures came from, if others sent requests too.
    fn only_ones_to_fail(&self, question: &Question, all: &Figures, figures: Lookup<'_>) -> Option<String> {
        if question.clients != Clients::All || all.unanswered < 2 {
            return None;
        }
        let has_all = |clients: &Clients| {
            let own = figures(&Question { clients: *clients, ..*question });
            own.unanswered == all.unanswered && own.asked < all.asked
        };
        self.groups(question.split).into_iter().find(has_all).map(|clients| self.name(clients))
    }

    /// `Writes from Virginia`.
    pub(super) fn requests(&self, kind: &str, clients: Clients) -> String {
        match clients {
            Clients::All => kind.to_owned(),
            some => say!("{requests} from {clients}", requests = kind, clients = self.name(some)),
        }
    }

    fn subject(&self, runs: u64, question: &Question) -> String {
        let what = self.requests(question.operations.title(), question.clients);
        let subject = match self.fault_of(question) {
            Some(fault) => faults::subject(&what, question.phase, &self.faults, fault, runs > 1),
            None => what,
        };
        if runs > 1 {
            say!("{subject}, over {runs} seeds", subject, runs = format::grouped(runs))
        } else {
            subject
        }
    }
}

/// `p50 82 ms (was 41 ms), p99 95 ms, mean 84 ms`.
fn latencies(found: &Figures, before: Option<Figures>) -> String {
    let median = found.percentile(P50);
    let median = match before {
        None => median,
        Some(before) if before.unanswered == 0 => {
            say!("{median} (was {was})", median, was = before.percentile(P50))
        }
        Some(before) => say!(
            "{median} (was {was}, when {share} failed)",
            median,
            was = before.percentile(P50),
            share = before.failed()
        ),
    };
    say!("p50 {median}, p99 {tail}, mean {mean}", median, tail = found.percentile(P99), mean = found.mean())
}
