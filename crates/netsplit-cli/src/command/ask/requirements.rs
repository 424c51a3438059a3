//! Which requests of which phases a threshold must hold for.

use anyhow::Result;
use netsplit_explore::batch::PointResults;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::warnings;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::answers::{Answers, Operations, Phase, Question};

use crate::arguments::AskArguments;
use crate::requirement::{Checked, Requirement, Scope};

/// The thresholds, and a question for each of their scopes.
pub(super) struct Requirements<'a> {
    all: &'a [Requirement],
    questions: Vec<Question>,
    has_one_fault: bool,
}

impl<'a> Requirements<'a> {
    /// Only options narrow the scopes. A link always names a kind and a phase, so only its clients count.
    pub(super) fn new(arguments: &'a AskArguments, asked: &Question, answers: &Answers) -> Result<Self> {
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
        let questions = periods.flat_map(|(phase, fault)| {
            kinds.iter().map(move |&operations| Question { operations, phase, fault, ..*asked })
        });
        Ok(Self {
            all: &arguments.require,
            questions: questions.filter(|_| !arguments.require.is_empty()).collect(),
            has_one_fault: answers.faults().len() == 1,
        })
    }

    /// One for each scope, in a run of this length.
    pub(super) fn queries(&self, answers: &Answers, until: SimTime) -> Vec<Query> {
        let measures = Vec::from_iter(self.all.iter().map(|requirement| requirement.measure));
        let query = |question: &Question| {
            let query =
                Query { measures: measures.clone(), with_disruption: false, ..answers.query(question) };
            match question.fault.filter(|_| question.phase == Phase::During).map(|it| &answers.faults()[it]) {
                Some(fault) => query.with_servers_during(fault.from, fault.to.unwrap_or(until)),
                None => query,
            }
        };
        self.questions.iter().map(query).collect()
    }

    /// The results must end with those of the [queries](Self::queries).
    pub(super) fn check(
        &self,
        results: &PointResults,
        record: &RunRecord,
        of_design: Option<&str>,
    ) -> Vec<(&'a Requirement, Checked)> {
        let own = &results.aggregates[results.aggregates.len() - self.questions.len()..];
        let scopes = Vec::from_iter(self.questions.iter().zip(own).map(|(question, runs)| Scope {
            operations: question.operations,
            period: self.period(question),
            runs: vec![runs],
        }));
        let ignored = (!warnings::ignored(record).is_empty()).then_some("the runs have ignored a setting");
        let doubt =
            of_design.or(ignored).or_else(|| results.verdicts.values().find_map(|it| it.left_out.as_deref()));
        self.all.iter().map(|requirement| (requirement, requirement.check(&scopes).unless(doubt))).collect()
    }

    /// `during fault 2`.
    fn period(&self, question: &Question) -> Option<String> {
        let phase = Phase::NAMED[question.phase as usize].1;
        Some(match question.fault? {
            0 if self.has_one_fault => format!("{phase} the fault"),
            index => format!("{phase} fault {}", index + 1),
        })
    }
}
