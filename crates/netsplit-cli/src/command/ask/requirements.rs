//! Which requests of which phases a threshold must hold for.

use anyhow::Result;
use netsplit_explore::batch::PointResults;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Period, Selection};
use netsplit_scenarios::warnings;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::run::Run;
use netsplit_view::metrics::answers::{Answers, Operations, Phase, Question};

use crate::arguments::AskArguments;
use crate::requirement::{Checked, Group, Requirement, Scope};

/// The thresholds, and what to measure for them.
pub(super) struct Requirements<'a> {
    all: &'a [Requirement],
    parts: Vec<Part>,
}

/// Some requests, for which the thresholds must hold by themselves.
struct Part {
    operations: Operations,
    /// Such as `during fault 2`; `None` for the whole run.
    period: Option<String>,
    /// Such as `of c2`; `None` for all routes and clients.
    group: Option<String>,
    query: Query,
}

impl<'a> Requirements<'a> {
    /// Only options narrow the scopes. A link always names a kind and a phase, so only its clients count.
    pub(super) fn new(
        arguments: &'a AskArguments,
        asked: &Question,
        answers: &Answers,
        run: &dyn Run,
    ) -> Result<Self> {
        if arguments.require.is_empty() {
            return Ok(Self { all: &[], parts: Vec::new() });
        }
        let chosen: Question =
            [arguments.of.as_deref().unwrap_or("all"), arguments.when.as_deref().unwrap_or("during")]
                .join(".")
                .parse()?;
        let kinds = match chosen.operations {
            Operations::All => vec![Operations::All, Operations::Writes, Operations::Reads],
            one => vec![one],
        };
        let faults = match (chosen.phase, arguments.fault_number) {
            (Phase::Whole, _) => 0..0,
            (_, Some(number)) => usize::from(number) - 1..usize::from(number),
            (_, None) => 0..answers.faults().len(),
        };
        let has_whole =
            chosen.phase == Phase::Whole || arguments.when.is_none() && arguments.fault_number.is_none();
        let periods = has_whole
            .then_some((Phase::Whole, None))
            .into_iter()
            .chain(faults.map(|it| (chosen.phase, Some(it))));
        let measures = Vec::from_iter(arguments.require.iter().map(|requirement| requirement.measure));
        let questions = periods.flat_map(|(phase, fault)| {
            kinds.iter().map(move |&operations| Question { operations, phase, fault, ..*asked })
        });
        let mut parts = Vec::new();
        for question in questions {
            let mut query =
                Query { measures: measures.clone(), with_disruption: false, ..answers.query(&question) };
            if let Some(fault) =
                question.fault.filter(|_| question.phase == Phase::During).map(|it| &answers.faults()[it])
            {
                query = query.with_servers_during(fault.from, fault.to.unwrap_or(run.now()));
            }
            let part = Part {
                operations: question.operations,
                period: period(&question, answers),
                group: None,
                query,
            };
            parts.extend(spikes(run, &part).filter(|_| question.phase == Phase::Whole));
            parts.push(part);
        }
        let groups = Vec::from_iter(parts.iter().flat_map(|part| groups(run, part)));
        parts.extend(groups);
        Ok(Self { all: &arguments.require, parts })
    }

    /// One for each part.
    pub(super) fn queries(&self) -> Vec<Query> {
        self.parts.iter().map(|part| part.query.clone()).collect()
    }

    /// The results must end with those of the [queries](Self::queries).
    pub(super) fn check(
        &self,
        results: &PointResults,
        record: &RunRecord,
        of_design: Option<&str>,
    ) -> Vec<(&'a Requirement, Checked)> {
        let own = &results.aggregates[results.aggregates.len() - self.parts.len()..];
        let (mut scopes, mut groups) = (Vec::new(), Vec::new());
        for (Part { operations, period, group, .. }, runs) in self.parts.iter().zip(own) {
            match group {
                None => {
                    scopes.push(Scope { operations: *operations, period: period.clone(), runs: vec![runs] });
                }
                Some(group) => {
                    let words =
                        [operations.title().to_lowercase(), group.clone()].into_iter().chain(period.clone());
                    groups.push(Group { title: Vec::from_iter(words).join(" "), requests: &runs.pooled });
                }
            }
        }
        let ignored = (!warnings::ignored(record).is_empty()).then_some("the runs have ignored a setting");
        let doubt =
            of_design.or(ignored).or_else(|| results.verdicts.values().find_map(|it| it.left_out.as_deref()));
        self.all
            .iter()
            .map(|requirement| (requirement, requirement.check(&scopes, &groups).unless(doubt)))
            .collect()
    }
}

/// `during fault 2`.
fn period(question: &Question, answers: &Answers) -> Option<String> {
    let phase = Phase::NAMED[question.phase as usize].1;
    Some(match question.fault? {
        0 if answers.faults().len() == 1 => format!("{phase} the fault"),
        index => format!("{phase} fault {}", index + 1),
    })
}

/// The same requests during each spike of load that has begun.
fn spikes(run: &dyn Run, whole: &Part) -> impl Iterator<Item = Part> {
    let spikes =
        run.extension().load.iter().filter_map(|users| users.spike).filter(|spike| spike.at < run.now());
    spikes.map(|spike| {
        let end = (spike.at + spike.lasts).min(run.now());
        let query = Query { period: Period::Between(spike.at, end), ..whole.query.clone() };
        let period = Some(format!("during the spike at {}", spike.at));
        Part { period, group: None, query: query.with_servers_during(spike.at, end), ..*whole }
    })
}

/// The same requests by route and by client, where there is more than one.
fn groups(run: &dyn Run, all: &Part) -> Vec<Part> {
    let selection = &all.query.selection;
    let graph = run.map().map(MapRun::graph);
    let routes = graph.iter().flat_map(|graph| graph.named_routes());
    let routes =
        routes.map(|(route, name)| (format!("of the route {name}"), selection.clone().on_route(Some(route))));
    let clients =
        run.topology().clients().filter(|id| selection.clients.as_ref().is_none_or(|it| it.contains(id)));
    let clients =
        clients.map(|id| (format!("of {id}"), Selection { clients: Some([id].into()), ..selection.clone() }));
    let part = |(group, selection)| Part {
        operations: all.operations,
        period: all.period.clone(),
        group: Some(group),
        query: Query { selection, period: all.query.period, ..Query::whole(&[]) },
    };
    [Vec::from_iter(routes), Vec::from_iter(clients)]
        .into_iter()
        .filter(|it| it.len() > 1)
        .flatten()
        .map(part)
        .collect()
}
