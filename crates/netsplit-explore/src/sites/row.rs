//! What the runs of one failure show.

use netsplit_checkers::evidence::{Doubt, Evidence, Judgement};
use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_words::say;

use super::case::{Case, FAILURE, Failure, Witness};
use super::exchange::Exchange;
use super::layout::Layout;
use super::trouble::Trouble;
use crate::batch::{BadRun, Findings, PointResults};

/// A case with the results of its runs, as evidence for one row.
pub(super) struct Tried<'a> {
    pub(super) case: Case,
    pub(super) point: &'a PointResults,
    /// The ways in which its failure stands for that of the row; at least one.
    pub(super) exchanges: Vec<Exchange>,
}

/// One row of the table.
#[derive(Clone, Debug)]
pub struct Row {
    /// What happens.
    pub failure: Failure,
    /// Who can still write.
    pub writes: Service,
    /// Who can still read.
    pub reads: Service,
    /// Whether a read can then miss an acknowledged write, and a run to look at.
    pub stale: (Risk, Witness),
    /// Whether an acknowledged write can be on none of the remaining servers, and a run to look at.
    pub lost: (Risk, Witness),
    /// How many runs it rests on.
    pub runs: usize,
}

/// Who is served, for writes or for reads.
#[derive(Clone, Debug)]
pub struct Service {
    /// The sites that are served in every run.
    pub served: Vec<usize>,
    /// The sites that are served only in some runs or in part, each with the places of the leader that are bad for it.
    pub sometimes: Vec<(usize, Vec<usize>)>,
    /// The sites about which the model cannot tell. The other fields leave them out.
    pub unknown: Vec<usize>,
    /// The worst that happened to a site that is served.
    pub trouble: Trouble,
    /// Whether a request of such a site failed in any run.
    pub has_failures: bool,
    /// Whether every site that is left is served.
    pub judgement: Judgement,
    /// The worst run.
    pub witness: Witness,
}

/// Whether something bad can happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Risk {
    /// Arithmetic rules it out, and no run contradicts that.
    Impossible,
    /// Arithmetic allows it, but no run shows it.
    NotSeen,
    /// This many runs show it.
    Seen(usize),
    /// No read is answered, so none is stale.
    NoReads,
    /// No write is ever acknowledged, so none is missed or lost.
    NoWrites,
}

/// The requests of a site during the final window.
pub(super) fn stream(point: &PointResults, site: usize, reads: bool) -> &Aggregate {
    &point.aggregates[2 * site + usize::from(reads)]
}

/// A site is served if it has sent requests, and all were answered. One that still waits counts against it.
fn judge(stream: &Aggregate) -> Judgement {
    let (sent, counted) = (stream.pooled.asked(), stream.pooled.answered());
    Judgement::of(counted < sent, Evidence::Requests { sent, counted })
        .unless(stream.load_stopped.is_some(), Doubt::Unfinished)
}

fn runs<'a>(tried: &'a [Tried<'_>]) -> impl Iterator<Item = (Witness, &'a PointResults, &'a Findings)> {
    tried.iter().flat_map(|&Tried { case, point, ref exchanges }| {
        let exchange = exchanges[0];
        point.verdicts.iter().map(move |(&seed, verdict)| {
            (Witness { case, exchange, seed, loses_write: verdict.has_write_only_on_crashed }, point, verdict)
        })
    })
}

/// The writes or the reads in the runs of one row.
#[derive(Clone, Copy)]
struct Requests<'a> {
    tried: &'a [Tried<'a>],
    reads: bool,
}

impl<'a> Requests<'a> {
    /// Those of every site that stands for this one.
    fn of_site(self, site: usize) -> impl Iterator<Item = (Case, Exchange, &'a Aggregate)> {
        self.tried.iter().flat_map(move |Tried { case, point, exchanges }| {
            exchanges.iter().map(move |it| (*case, *it, stream(point, it.site(site), self.reads)))
        })
    }

    fn judgement(self, site: usize) -> Judgement {
        Judgement::of_all(self.of_site(site).map(|(.., stream)| judge(stream)))
    }

    fn has_answers(self, site: usize) -> bool {
        self.of_site(site).any(|(.., stream)| stream.pooled.answered() > 0)
    }

    fn fail_with_leader_at(self, site: usize, leader: usize) -> bool {
        self.of_site(site).any(|(case, exchange, stream)| {
            case.leader == Some(exchange.site(leader)) && !judge(stream).is_pass()
        })
    }

    /// The trouble of each of these sites in one run.
    fn troubles(self, served: &[usize], run: Witness, point: &PointResults) -> Vec<Trouble> {
        // Without a failure, a site that is served has had only slow requests.
        let troubled = served.iter().filter(|_| run.case.failure != Failure::None);
        troubled
            .map(|site| Trouble::of(stream(point, run.exchange.site(*site), self.reads), run.seed))
            .collect()
    }

    fn worst_run(self, sites: &[usize], served: &[usize]) -> Witness {
        let harm = |&(run, point, _): &(Witness, &PointResults, &Findings)| {
            let streams = sites.iter().map(|site| stream(point, run.exchange.site(*site), self.reads));
            let unserved = streams.filter(|stream| !judge(stream).is_pass()).count();
            let trouble = Trouble::worst(self.troubles(served, run, point).into_iter());
            // Where nobody is served, the loss of the leader is the most there is to see.
            let strikes_leader = run.case.leader == run.case.failure.lost_site();
            (unserved, trouble.severity(), strikes_leader, run.exchange == Exchange::identity())
        };
        runs(self.tried).max_by_key(harm).expect("a row has runs").0
    }
}

impl Service {
    fn new(layout: &Layout, failure: Failure, requests: Requests<'_>) -> Self {
        let unknown = if requests.reads { layout.unknown_readers(failure) } else { Vec::new() };
        let all = || 0..layout.sites.len();
        let sites = Vec::from_iter(
            all().filter(|site| failure.lost_site() != Some(*site) && !unknown.contains(site)),
        );
        let (served, others): (Vec<usize>, Vec<usize>) =
            sites.iter().partition(|site| requests.judgement(**site).is_pass());
        let sometimes = others.into_iter().filter(|site| requests.has_answers(*site));
        let bad_places = |site| all().filter(move |leader| requests.fail_with_leader_at(site, *leader));
        let troubles = Vec::from_iter(
            runs(requests.tried).flat_map(|(run, point, _)| requests.troubles(&served, run, point)),
        );
        Self {
            sometimes: sometimes.map(|site| (site, bad_places(site).collect())).collect(),
            has_failures: troubles.iter().any(|trouble| trouble.has_failures()),
            trouble: Trouble::worst(troubles.into_iter()),
            judgement: if sites.is_empty() {
                Judgement::Fail
            } else {
                Judgement::of_all(sites.iter().map(|site| requests.judgement(*site)))
            },
            witness: requests.worst_run(&sites, &served),
            served,
            unknown,
        }
    }

    /// Whether any request is answered.
    pub(super) fn serves_anybody(&self) -> bool {
        !self.served.is_empty() || !self.sometimes.is_empty()
    }
}

impl Row {
    /// Fails if a run is incomplete or violates a property, since its figures would then mean nothing.
    pub(super) fn new(layout: &Layout, failure: Failure, tried: &[Tried<'_>]) -> Result<Self, BadRun> {
        if let Some(problem) = tried.iter().find_map(|it| it.point.problem()) {
            return Err(BadRun(problem));
        }
        if let Some(name) = runs(tried).find_map(|(.., verdict)| verdict.violated.first()) {
            return Err(BadRun(say!("a run has violated the property {name}", name)));
        }
        let [writes, reads] =
            [false, true].map(|reads| Service::new(layout, failure, Requests { tried, reads }));
        let risk = |shows: fn(&Findings) -> bool, otherwise: Risk, usual: Witness| {
            let seen = Vec::from_iter(
                runs(tried).filter(|(.., verdict)| shows(verdict)).map(|(witness, ..)| witness),
            );
            let shown = seen.iter().min_by_key(|run| run.exchange != Exchange::identity());
            shown.map_or((otherwise, usual), |run| (Risk::Seen(seen.len()), *run))
        };
        let unseen = |is_possible| match (layout.can_write(), is_possible) {
            (false, _) => Risk::NoWrites,
            (true, true) => Risk::NotSeen,
            (true, false) => Risk::Impossible,
        };
        let stale = if reads.serves_anybody() { unseen(layout.can_be_stale()) } else { Risk::NoReads };
        let lost = unseen(tried.iter().any(|it| layout.can_lose_write(it.case.failure)));
        Ok(Self {
            failure,
            stale: risk(|verdict| verdict.staleness.latest >= Some(FAILURE), stale, reads.witness),
            lost: risk(|verdict| verdict.has_write_only_on_crashed, lost, writes.witness),
            runs: runs(tried).count(),
            writes,
            reads,
        })
    }

    /// Whether every site that is left can read and write.
    pub fn judgement(&self) -> Judgement {
        Judgement::of_all([self.writes.judgement, self.reads.judgement])
    }

    /// Whether the same sites are served as in another row.
    pub(super) fn serves_like(&self, other: &Self) -> bool {
        let who = |row: &Self| [&row.writes, &row.reads].map(|it| (it.served.clone(), it.sometimes.clone()));
        who(self) == who(other)
    }
}
