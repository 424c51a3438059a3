//! Builds the run behind a step, prediction or goal.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::describe::ParamValue;
use netsplit_words::say;
use serde::Deserialize;

use super::action::{self, Done};
use super::allowed_changes::AllowedChanges;
use super::content::{self, Goal, Lesson, Predict};
use super::read::params;
use super::student::Student;
use super::{LessonError, map_settings};
use crate::document::error::{LinkError, OpenError};
use crate::document::run_record::RunRecord;
use crate::document::versions::FIRST_SCHEMA;
use crate::gallery::{self, GalleryItem};
use crate::link::fragment::{Source, parse_fragment};
use crate::sequence::on_demand;
use crate::{link, open};

/// The changes that a lesson or step makes to the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Setting {
    /// Switches to another scenario and discards the settings of earlier steps: a path in the gallery, a link, a
    /// sequence, or a document in JSON.
    pub scenario: Option<String>,
    /// Overrides the seed.
    pub seed: Option<u64>,
    /// Overrides parameter values.
    #[serde(default, deserialize_with = "params")]
    pub params: BTreeMap<String, ParamValue>,
    /// Overrides the set of enabled flaws.
    pub flaws: Option<BTreeSet<String>>,
    /// Actions performed automatically, in addition to the scenario's fault schedule. Replaces the actions of
    /// earlier steps.
    #[serde(rename = "do")]
    pub doing: Option<Vec<Done>>,
}

impl Setting {
    /// This setting with a later step's changes applied.
    fn with(&self, later: &Self) -> Self {
        if later.scenario.is_some() {
            return later.clone();
        }
        let mut merged = self.clone();
        merged.params.extend(later.params.clone());
        merged.seed = later.seed.or(merged.seed);
        merged.flaws = later.flaws.clone().or(merged.flaws);
        merged.doing = later.doing.clone().or(merged.doing);
        merged
    }

    pub(super) fn record(self) -> Result<RunRecord, LinkError> {
        self.record_with_seed(None)
    }

    /// A student's own seed goes before the lesson's. A sequence is the same for everybody.
    fn record_with_seed(self, own: Option<u64>) -> Result<RunRecord, LinkError> {
        let mut record = Written::of(self.scenario.as_deref().unwrap_or_default()).record()?;
        if record.scenario.extension.sequence.is_some() {
            if self != (Self { scenario: self.scenario.clone(), ..Self::default() }) {
                let problem =
                    say!("a sequence takes no seed, params, flaws or do; say it in its lines").to_owned();
                return Err(OpenError::Impossible { place: "scenario".to_owned(), problem }.into());
            }
            return Ok(record);
        }
        record.forget_claims();
        record.scenario.seed = own.or(self.seed).unwrap_or(record.scenario.seed);
        record.scenario.params.extend(self.params);
        record.scenario.flaws = self.flaws.unwrap_or(record.scenario.flaws);
        action::perform(&mut record, self.doing.as_deref().unwrap_or_default())?;
        open::check(&record)?;
        Ok(record)
    }
}

/// The ways to give a scenario.
pub(crate) enum Written<'a> {
    Path(&'a str),
    Fragment(&'a str),
    Document(&'a str),
    Sequence(&'a str),
}

impl<'a> Written<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        match text.split_once('#') {
            _ if text.trim_start().starts_with('{') => Self::Document(text),
            _ if on_demand::protocol_of(text).is_some() => Self::Sequence(text),
            Some((_, fragment)) => Self::Fragment(fragment),
            None => Self::Path(text),
        }
    }

    fn record(self) -> Result<RunRecord, LinkError> {
        let mut fragment = match self {
            // Answer sheets are graded against the lesson's run, so a new schema must not change it.
            Self::Document(text) => return Ok(RunRecord::from_handwritten(text, FIRST_SCHEMA)?),
            Self::Sequence(text) => return Ok(on_demand::whole(text)?),
            Self::Fragment(text) => parse_fragment(text)?,
            Self::Path(path) => parse_fragment(&format!("#scenario={path}"))?,
        };
        if let Some(item) = fragment.take_sequence() {
            return Ok(on_demand::whole(&on_demand::text_of_link(&item)?)?);
        }
        // A lesson quotes times and code, so a later revision of its scenario must not replace the one it knows.
        if let Source::Gallery { path, revision: revision @ None } = &mut fragment.source {
            *revision = gallery::find(path).map(GalleryItem::oldest_current_revision);
        }
        match fragment.lesson.as_ref().filter(|_| fragment.source == Source::Bare) {
            Some(_) => Err(LinkError::NoSource("lesson".to_owned())),
            None => Ok(link::load(&fragment)?.record),
        }
    }
}

impl Lesson {
    /// The step whose run this step shows: the most recent one that has its own run.
    pub fn run_of(&self, step: usize) -> usize {
        let begins = |step: &content::Step| step.stage.as_ref().is_some_and(|stage| stage.setting.is_some());
        self.steps.iter().take(step + 1).rposition(begins).unwrap_or(0)
    }

    /// The scenarios that the steps use, as in [`Setting::scenario`].
    pub fn scenarios(&self) -> impl Iterator<Item = &str> {
        let later = self.steps.iter().filter_map(|step| step.stage.as_ref()?.setting.as_ref());
        std::iter::once(&self.setting).chain(later).filter_map(|setting| setting.scenario.as_deref())
    }

    /// The run of a step, before the reader has changed it.
    pub fn record(&self, step: usize, student: Option<&Student>) -> Result<RunRecord, LinkError> {
        let own = student.filter(|_| self.personal).map(|student| student.seed(&self.name));
        let setting = self.setting_of(step);
        setting.record_with_seed(own)
    }

    /// The front matter's setting, as the steps up to this one have changed it.
    pub(super) fn setting_of(&self, step: usize) -> Setting {
        let stages =
            self.steps.iter().take(step + 1).filter_map(|step| step.stage.as_ref()?.setting.as_ref());
        stages.fold(self.setting.clone(), |before, later| before.with(later))
    }

    /// The run that reveals a prediction of this step.
    pub fn revealing(
        &self,
        step: usize,
        predict: &Predict,
        student: Option<&Student>,
    ) -> Result<RunRecord, LinkError> {
        let mut record = self.record(step, student)?;
        action::perform(&mut record, &predict.doing)?;
        open::check(&record)?;
        Ok(record)
    }

    /// The goal with this name, and the index of its step.
    pub fn goal(&self, name: &str) -> Result<(usize, &Goal), LessonError> {
        self.goals().find(|(_, goal)| goal.name == name).ok_or_else(|| LessonError::NoGoal {
            lesson: self.name.clone(),
            goal: crate::document::error::clip(name),
            known: self.goals().map(|(_, goal)| goal.name.as_str()).collect::<Vec<_>>().join(", "),
        })
    }

    /// The changes that a solution to this goal may make.
    pub fn may<'a>(&'a self, goal: &'a Goal) -> &'a AllowedChanges {
        goal.may.as_ref().unwrap_or(&self.may)
    }

    /// The run of the author's solution to a goal of this step. Returns `None` in the page, which ships
    /// without solutions.
    pub fn solved(
        &self,
        step: usize,
        goal: &Goal,
        student: Option<&Student>,
    ) -> Option<Result<RunRecord, LinkError>> {
        let given = || self.record(step, student).ok()?.scenario.extension.sequence;
        Some(match goal.solution.as_ref()? {
            content::Solution::Link(text) if on_demand::protocol_of(text).is_some() => {
                Written::of(text).record()
            }
            // A link has no spaces.
            content::Solution::Link(lines)
                if (lines.trim().contains(' ') || !lines.contains('#'))
                    && let Some(given) = given() =>
            {
                Written::Sequence(&[given.text.trim_end(), "\n", lines].concat()).record()
            }
            content::Solution::Link(settings) if !settings.contains('#') => {
                self.record(step, student).and_then(|mut record| {
                    settings.split("; ").try_for_each(|text| map_settings::change(&mut record, text))?;
                    open::check(&record)?;
                    Ok(record)
                })
            }
            content::Solution::Link(link) => Written::of(link).record(),
            content::Solution::Doing(actions) => self.record(step, student).and_then(|mut record| {
                action::perform(&mut record, actions)?;
                open::check(&record)?;
                Ok(record)
            }),
        })
    }
}
