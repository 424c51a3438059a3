//! Everything that is shown for a question, for one run or merged over many seeds.

use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_sim::limits;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::disruption::{Disruption, Horizon, rounded};
use super::{Answers, Clients, Figures, Operations, Phase, Question};
use crate::format;
use crate::text::outage;

/// The figures for each cell of a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    cells: Vec<Cell>,
    runs: u64,
    /// The earliest time at which the load of a run stopped.
    load_stopped: Option<SimTime>,
    /// Clauses on what did not happen or was not checked.
    shortfalls: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
struct Cell {
    question: Question,
    figures: Figures,
    disruption: Disruption,
}

impl Report {
    /// Takes one aggregate for the [query](Answers::query) of each cell.
    pub fn new(cells: &[Question], aggregates: &[Aggregate], shortfalls: Vec<String>) -> Self {
        let cell = |(question, all): (&Question, &Aggregate)| Cell {
            question: *question,
            figures: Figures::of(all.pooled.clone()),
            disruption: Disruption::of(all.runs(), all.disruptions.values().copied()),
        };
        let (runs, load_stopped) = aggregates.first().map_or((0, None), |all| (all.runs(), all.load_stopped));
        Self { cells: cells.iter().zip(aggregates).map(cell).collect(), runs, load_stopped, shortfalls }
    }

    /// The number of runs in it.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The figures of a cell; empty for any other question.
    pub fn figures(&self, question: &Question) -> Figures {
        self.cell(question).map(|cell| cell.figures.clone()).unwrap_or_default()
    }

    fn cell(&self, question: &Question) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.question == *question)
    }

    fn disruption(&self, question: &Question) -> Option<&Disruption> {
        let phase = if question.phase == Phase::Whole { Phase::Whole } else { Phase::During };
        self.cell(&Question { phase, ..*question }).map(|cell| &cell.disruption)
    }
}

/// The questions that these methods take must be [valid for the run](Answers::nearest).
impl Answers {
    /// A question for each group of clients in each phase.
    pub fn cells(&self, question: &Question) -> Vec<Question> {
        let mut groups = self.groups(question.split);
        if !groups.contains(&question.clients) {
            groups.push(question.clients);
        }
        let phases = |clients| {
            self.phases(question).iter().map(move |&phase| Question { clients, phase, ..*question })
        };
        groups.into_iter().flat_map(phases).collect()
    }

    /// Measures the cells in this run.
    pub fn report(&self, cells: &[Question]) -> Report {
        let aggregate = |question: &Question| {
            let query = self.query(question);
            let mut one = Aggregate::new(&query);
            one.add(0, self.measurements.read(&query));
            one
        };
        Report::new(cells, &Vec::from_iter(cells.iter().map(aggregate)), self.shortfalls.clone())
    }

    /// The answer: how the requests fared and, if there is something to say, their outage and recovery.
    pub fn sentences(&self, question: &Question, report: &Report) -> Vec<String> {
        let mut sentences = vec![self.sentence_over(report.runs, question, &|cell| report.figures(cell))];
        let Some(disruption) = report.disruption(question) else { return sentences };
        let kind = match question.operations {
            Operations::All if disruption.longest.is_some() => say!("Reads or writes"),
            Operations::All => say!("Reads and writes"),
            one => one.title(),
        };
        let mut requests = self.requests(kind, question.clients);
        if self.routes.len() > 1 {
            requests = say!("{requests} on the worst route", requests);
        }
        let mut parts = Vec::from_iter(disruption.outage(&requests));
        if let Some(index) = self.recovering_from(question) {
            parts.extend(disruption.recovery(self.faults[index].since, self.horizon(index)));
        }
        if report.runs == 1 {
            parts.extend(self.remarks(question, report));
        }
        if !parts.is_empty() {
            sentences.push(parts.join(" "));
        }
        if report.runs == 1 && self.routes.len() > 1 {
            let route = |(name, figures): (&str, Figures)| {
                say!(
                    "{name} ({share} failed, p99 {time})",
                    name,
                    share = figures.failed(),
                    time = figures.percentile(super::P99)
                )
            };
            sentences.push(say!(
                "By route: {routes}.",
                routes = Vec::from_iter(self.by_route(question).map(route)).join(", ")
            ));
        }
        if report.figures(question).unanswered > 0 {
            sentences.extend(self.weaknesses.iter().cloned());
        }
        sentences
    }

    /// Whose outage it was, and whether the run has a longer one outside the question's fault.
    fn remarks(&self, question: &Question, report: &Report) -> Vec<String> {
        let longest = |question: &Question| report.disruption(question)?.longest;
        let (own, whole) = (longest(question), longest(&Question { phase: Phase::Whole, ..*question }));
        let has_several = self.topology.clients > 1 || question.operations == Operations::All;
        let whose = own.and_then(|it| it.stream).filter(|_| has_several).map(|(id, is_read)| {
            let requests = outage::requests(&self.name(Clients::One(id)), is_read);
            say!("The longest outage: {what}.", what = requests)
        });
        let longer = whole.filter(|whole| Some(whole.length) > own.map(|it| it.length)).map(|whole| {
            say!(
                "The whole run has a longer outage: {time}, from {at}.",
                time = rounded(whole.length),
                at = whole.from
            )
        });
        whose.into_iter().chain(longer).collect()
    }

    /// The figures of each route of a service map, in this run.
    pub fn by_route(&self, question: &Question) -> impl Iterator<Item = (&str, Figures)> {
        (0..=u8::MAX).zip(&self.routes).map(|(route, name)| {
            let mut query = self.query(question);
            (query.selection.route, query.with_disruption) = (Some(route), false);
            (name.as_str(), Figures::of(self.measurements.read(&query).summary))
        })
    }

    /// What did not happen, and the limits of the simulation that have shaped the figures.
    pub fn warnings(&self, report: &Report) -> Vec<String> {
        let shed = report.cells.iter().map(|cell| cell.figures.summary().shed).max().filter(|shed| *shed > 0);
        let shed = shed.map(|shed| {
            say!(
                "Requests that were never sent because a run is limited to {limit} in flight: {shed}. They \
                 count as failed.",
                limit = format::grouped(limits::USERS as u64),
                shed = format::grouped(shed)
            )
        });
        let stopped = report.load_stopped.map(|at| {
            say!(
                "The load stopped at {at}, at this protocol's limit of requests. Nothing later is measured.",
                at
            )
        });
        let shortfalls = report.shortfalls.iter().map(|clause| format::capital(clause) + ".");
        shortfalls.chain(self.reached_limit.clone()).chain(shed).chain(stopped).collect()
    }

    /// What the figures cover.
    pub fn notes(&self, report: &Report) -> Vec<String> {
        let start = self.measurements.start();
        let warm_up = (SimTime::ZERO < start && start < self.now)
            .then(|| say!("Requests before {start} are a warm-up and are not measured.", start));
        let seeds = (report.runs > 1).then(|| {
            say!(
                "The requests of {runs} runs up to {now} are pooled. Outage and recovery are medians.",
                runs = format::grouped(report.runs),
                now = self.now
            )
        });
        warm_up.into_iter().chain(seeds).collect()
    }

    /// The question's fault, or for the whole run the last one, as for the measure `recovery`.
    fn recovering_from(&self, question: &Question) -> Option<usize> {
        let fault = question.fault.filter(|_| question.phase != Phase::Whole);
        self.fault_of(&Question { fault, ..*question })
    }

    fn horizon(&self, index: usize) -> Horizon {
        let origin = self.faults[index].to.unwrap_or(self.faults[index].from);
        if self.faults.last().is_some_and(|last| last.from > origin) {
            Horizon::NextFault
        } else if self.is_at_end || self.measurements.load_stopped().is_some() {
            Horizon::End
        } else {
            Horizon::Cursor
        }
    }
}
