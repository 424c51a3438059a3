//! The grammar of URL fragments: `#s=z1.<payload>.<crc>&t=…` or `#scenario=raft/minority-leader@1&seed=7`,
//! plus `&vs=…` for a second run to compare with, given by name or payload.

use std::borrow::Cow;
use std::fmt;

use super::fingerprint::Fingerprint;
use super::lesson_place::LessonPlace;
use super::{link_repair, percent};
use crate::document::error::{LinkError, clip};
use crate::document::limits;

/// A parsed fragment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fragment {
    /// The run to open.
    pub source: Source,
    /// Overrides the source's seed.
    pub seed: Option<u64>,
    /// View position: everything up to and including this microsecond has happened.
    pub t: Option<u64>,
    /// View position: the exact number of events and interventions applied. Takes precedence over `t`.
    pub step: Option<u64>,
    /// The fingerprint of the author's run at `step`.
    pub h: Option<Fingerprint>,
    /// A second run to show side by side at the same time: a gallery scenario or a payload.
    pub versus: Option<Source>,
    /// The lesson to open with the run, or that supplies the run.
    pub lesson: Option<LessonPlace>,
    /// The 1-based beat of the lesson's step. Beside a run, it also says that this is the student's run for that step.
    pub beat: Option<u64>,
    /// The lesson goal that the run claims to meet.
    pub goal: Option<String>,
    /// The student whose seed the lesson uses.
    pub student: Option<String>,
    /// Unrecognized items, preserved verbatim for re-sharing. An item has a value if it contained a `=`.
    pub unknown: Vec<(String, Option<String>)>,
}

/// The run that a fragment refers to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Source {
    /// No run: the page without parameters.
    #[default]
    Bare,
    /// A gallery scenario.
    Gallery {
        /// Its path: `raft/minority-leader`.
        path: String,
        /// The number after `@`.
        revision: Option<u32>,
    },
    /// A complete encoded run: `<codec><envelope>.<payload>.<crc>`.
    Payload(String),
    /// A file at this URL, fetched once the user agrees.
    Address(String),
}

impl Source {
    /// The name of the fragment item for this source.
    fn item(&self) -> &'static str {
        match self {
            Self::Bare => "nothing",
            Self::Gallery { .. } => "scenario",
            Self::Payload(_) => "s",
            Self::Address(_) => "src",
        }
    }

    /// The value of that item in a fragment.
    fn written(&self) -> Option<String> {
        match self {
            Self::Bare => None,
            Self::Gallery { path, revision } => {
                let revision = revision.map(|revision| format!("@{revision}")).unwrap_or_default();
                Some(format!("{}{revision}", percent::encode(path)))
            }
            Self::Payload(text) | Self::Address(text) => Some(percent::encode(text)),
        }
    }
}

/// Parses a fragment, with or without its `#`.
pub fn parse_fragment(text: &str) -> Result<Fragment, LinkError> {
    if text.len() > limits::FRAGMENT_BYTES {
        return Err(LinkError::TooLong(limits::FRAGMENT_BYTES));
    }
    let text = text.trim_prefix('#');
    let text = match link_repair::may_be_changed(text) {
        true => Cow::Owned(link_repair::restored(text)),
        false => Cow::Borrowed(text),
    };
    let mut fragment = Fragment::default();
    for item in text.split('&').filter(|item| !item.is_empty()) {
        match item.split_once('=') {
            Some((name, value)) => fragment.take(name, value)?,
            None => fragment.unknown.push((item.to_owned(), None)),
        }
    }
    Ok(fragment)
}

impl Fragment {
    fn take(&mut self, name: &str, value: &str) -> Result<(), LinkError> {
        let text = percent::decode(value);
        // Only a student id or a URL can end in punctuation.
        let exact = text.trim_end_matches(link_repair::is_punctuation);
        match name {
            "scenario" => self.name_source(gallery_source(exact)?),
            "s" => self.name_source(Source::Payload(exact.to_owned())),
            "src" => self.name_source(Source::Address(text.into_owned())),
            "seed" => number("seed", exact).map(|seed| self.seed = Some(seed)),
            "t" => number("t", exact).map(|micros| self.t = Some(micros)),
            "step" => number("step", exact).map(|step| self.step = Some(step)),
            "h" => exact.parse().map(|fingerprint| self.h = Some(fingerprint)),
            "vs" => self.name_second(exact),
            "lesson" => lesson_place(exact).map(|place| self.lesson = Some(place)),
            "beat" => number("beat", exact).map(|beat| self.beat = Some(beat)),
            "goal" => {
                self.goal = Some(exact.to_owned());
                Ok(())
            }
            "student" => {
                self.student = Some(text.into_owned());
                Ok(())
            }
            _ => {
                self.unknown.push((name.to_owned(), Some(value.to_owned())));
                Ok(())
            }
        }
    }

    fn name_source(&mut self, source: Source) -> Result<(), LinkError> {
        if self.source != Source::Bare {
            return Err(LinkError::TwoSources(self.source.item(), source.item()));
        }
        self.source = source;
        Ok(())
    }

    fn name_second(&mut self, value: &str) -> Result<(), LinkError> {
        if self.versus.is_some() {
            return Err(LinkError::BadItem { item: "vs", allowed: "there once", given: clip(value) });
        }
        self.versus = Some(second_source(value)?);
        Ok(())
    }
}

/// Parses the value of `vs`. Gallery paths contain a slash; payloads never do.
fn second_source(value: &str) -> Result<Source, LinkError> {
    if value.contains('/') { gallery_source(value) } else { Ok(Source::Payload(value.to_owned())) }
}

fn gallery_source(value: &str) -> Result<Source, LinkError> {
    let Some((path, revision)) = value.split_once('@') else {
        return Ok(Source::Gallery { path: value.to_owned(), revision: None });
    };
    let revision = revision.parse().map_err(|_| LinkError::BadItem {
        item: "the revision after @",
        allowed: "a whole number",
        given: clip(revision),
    })?;
    Ok(Source::Gallery { path: path.to_owned(), revision: Some(revision) })
}

fn lesson_place(value: &str) -> Result<LessonPlace, LinkError> {
    LessonPlace::parse(value).ok_or_else(|| LinkError::BadItem {
        item: "lesson",
        allowed: "a lesson name, with a step after a slash",
        given: clip(value),
    })
}

fn number(item: &'static str, value: &str) -> Result<u64, LinkError> {
    let digits = !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_digit());
    let number = if digits { value.parse().ok() } else { None };
    number.ok_or_else(|| LinkError::BadItem { item, allowed: "a whole number", given: clip(value) })
}

impl fmt::Display for Fragment {
    /// Includes the leading `#`. The output is empty for the page without parameters.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let known = [
            self.source.written().map(|value| format!("{}={value}", self.source.item())),
            self.seed.map(|seed| format!("seed={seed}")),
            self.t.map(|micros| format!("t={micros}")),
            self.step.map(|step| format!("step={step}")),
            self.h.map(|fingerprint| format!("h={fingerprint}")),
            self.versus.as_ref().and_then(Source::written).map(|value| format!("vs={value}")),
            self.lesson.as_ref().map(|place| format!("lesson={place}")),
            self.beat.map(|beat| format!("beat={beat}")),
            self.goal.as_ref().map(|goal| format!("goal={}", percent::encode(goal))),
            self.student.as_ref().map(|student| format!("student={}", percent::encode(student))),
        ];
        let unknown = self.unknown.iter().map(|(name, value)| match value {
            Some(value) => format!("{name}={value}"),
            None => name.clone(),
        });
        let items = known.into_iter().flatten().chain(unknown);
        items
            .enumerate()
            .try_for_each(|(place, item)| write!(f, "{}{item}", if place == 0 { '#' } else { '&' }))
    }
}
