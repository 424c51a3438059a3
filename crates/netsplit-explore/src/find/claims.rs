//! What a search without a finding has shown about each thing that it looked at.

use std::collections::BTreeSet;

use netsplit_checkers::evidence::{Answers, Doubt, Evidence, Judgement};
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::edit::code;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_words::say;
use serde::{Deserialize, Serialize};

use super::goal::Goal;

/// What some runs have put to the test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Tested {
    /// The runs that have reached their end.
    pub(super) runs: u64,
    /// Those in which a server has led or stood for election, if the goal is about that.
    pub(super) elections: u64,
    /// The operations of the histories that were checked.
    pub(super) answers: Answers,
    /// The properties that could have failed in any of them, by position.
    pub(super) properties: BTreeSet<u16>,
    /// The safety properties that may have missed a violation in any of them.
    #[serde(default)]
    pub(super) given_up: BTreeSet<u16>,
}

impl Tested {
    pub(super) fn merge(&mut self, other: Self) {
        self.runs += other.runs;
        self.elections += other.elections;
        self.answers.merge(other.answers);
        self.properties.extend(other.properties);
        self.given_up.extend(other.given_up);
    }
}

/// Something that a search without a finding would clear.
#[derive(Clone, Debug)]
pub(super) struct Claim {
    name: String,
    pub(super) needs: Needs,
    /// The properties of a built-in protocol cover all its features, which few scenarios use. A claim that the user
    /// has made or asked for must pass.
    pub(super) is_required: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Needs {
    Safety(u16),
    Liveness(u16),
    History,
    /// A history that also has writes.
    ReadsOfWrites,
    Writes,
    Answers,
    Elections,
    Runs,
}

impl Claim {
    /// `want` is the goal as the user has written it.
    pub(super) fn all(run: &dyn Run, goal: &Goal, want: &str, consistency: Option<Consistency>) -> Vec<Self> {
        let (about, is_script) = (run.about(), code::is_script(run));
        let properties = (0..).zip(about.properties).map(|(index, property)| {
            let needs =
                if run.facts().is_liveness(index) { Needs::Liveness(index) } else { Needs::Safety(index) };
            (index, Self { name: property.name.to_owned(), needs, is_required: is_script })
        });
        let needs = match goal {
            Goal::Failure => {
                let history = consistency.filter(|_| !about.functions.is_empty()).map(|claim| Self {
                    name: format!("{} history", claim.name()),
                    needs: Needs::History,
                    is_required: is_script || run.topology().clients > 0,
                });
                let applicable =
                    properties.filter(|(index, _)| run.check_status(*index) != CheckStatus::Inapplicable);
                return applicable.map(|(_, claim)| claim).chain(history).collect();
            }
            Goal::Property(name) => {
                properties.map(|(_, it)| it).find(|it| it.name == *name).map_or(Needs::Runs, |it| it.needs)
            }
            Goal::Inconsistent(_) => Needs::History,
            Goal::LostWrite if run.facts().precedence().is_some() => Needs::Writes,
            // Where copies cannot be followed, only a later read can show a loss.
            Goal::LostWrite | Goal::StaleRead => Needs::ReadsOfWrites,
            Goal::NoProgress => Needs::Answers,
            Goal::TwoLeaders | Goal::SplitVote => Needs::Elections,
            _ => Needs::Runs,
        };
        vec![Self { name: want.to_owned(), needs, is_required: true }]
    }

    fn evidence(&self, Tested { runs, elections, answers, properties, .. }: &Tested) -> Evidence {
        match self.needs {
            _ if *runs == 0 => Evidence::Checks(0),
            Needs::Safety(index) | Needs::Liveness(index) => {
                Evidence::Checks(properties.contains(&index).into())
            }
            Needs::ReadsOfWrites if answers.updates == 0 => Evidence::Requests { sent: 0, counted: 0 },
            Needs::History | Needs::ReadsOfWrites => Evidence::History(*answers),
            Needs::Writes => Evidence::Requests { sent: answers.updates, counted: answers.acknowledged },
            Needs::Answers => Evidence::Requests { sent: answers.sent, counted: answers.answered },
            Needs::Elections => Evidence::Checks(*elections),
            Needs::Runs => Evidence::Checks(*runs),
        }
    }
}

/// The verdict on each claim of a search that has found nothing.
#[derive(Clone, Debug)]
pub struct Verdicts(Vec<(Claim, Judgement)>);

impl Verdicts {
    pub(super) fn of(claims: &[Claim], tested: &Tested) -> Self {
        let judged = |claim: &Claim| match claim.needs {
            Needs::Safety(index) if tested.given_up.contains(&index) => {
                (Claim { is_required: true, ..claim.clone() }, Judgement::Inconclusive(Doubt::Unfinished))
            }
            _ => (claim.clone(), Judgement::unviolated(claim.evidence(tested))),
        };
        Self(claims.iter().map(judged).collect())
    }

    /// Each claim's name with its verdict.
    pub fn each(&self) -> impl Iterator<Item = (&str, Judgement)> {
        self.0.iter().map(|(claim, judgement)| (claim.name.as_str(), *judgement))
    }

    /// The verdict on the search as a whole.
    pub fn overall(&self) -> Judgement {
        Judgement::of_all(self.decisive().map(|(_, judgement)| *judgement))
    }

    /// Unless something has passed, every claim counts.
    fn decisive(&self) -> impl Iterator<Item = &(Claim, Judgement)> {
        let has_pass = self.0.iter().any(|(_, judgement)| judgement.is_pass());
        self.0.iter().filter(move |(claim, judgement)| claim.is_required || judgement.is_pass() || !has_pass)
    }

    /// Why the search as a whole is inconclusive, if it is.
    pub fn sentence(&self) -> Option<String> {
        let doubt = self.overall().doubt()?;
        let names =
            self.decisive().filter(|(_, it)| it.doubt() == Some(doubt)).map(|(claim, _)| claim.name.as_str());
        let claims = Vec::from_iter(names).join(", ");
        Some(match claims.is_empty() {
            true => say!("Inconclusive: this scenario claims nothing that a search could check.").to_owned(),
            false => say!("Inconclusive for {claims}: {why}.", claims, why = doubt.reason()),
        })
    }
}
