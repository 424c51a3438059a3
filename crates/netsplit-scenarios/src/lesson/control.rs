//! Controls in prose: `set:w=1`, `cut:n1,n2|n3,n4,n5`, `go:1.2s`.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::{SimDuration, SimTime};
use thiserror::Error;

use super::action::LessonAction;
use crate::document::limits;

/// The effect of a control embedded in the prose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Control {
    /// Sets a parameter and restarts the run.
    Set(String, ParamValue),
    /// Switches a flaw on or off and restarts the run.
    Flaw(String, bool),
    /// Sets the seed and restarts the run.
    Seed(u64),
    /// Moves the cursor to a time.
    Go(SimTime),
    /// Moves the cursor to just after a step.
    Step(u64),
    /// Plays, up to a time if one is given.
    Play(Option<SimTime>),
    /// Pauses playback.
    Rest,
    /// Resets the run to the one that the step defines.
    Reset,
    /// Selects a participant.
    Select(NodeId),
    /// Shows a panel, by its name in `panels=`.
    Show(String),
    /// Applies an action to the system.
    Do(LessonAction),
}

/// An invalid control.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("“{control}” is not a control: {allowed}")]
pub struct BadControl {
    /// The control as written.
    pub control: String,
    /// A description of the expected syntax.
    pub allowed: &'static str,
}

/// The panels that a lesson can show.
pub(super) const PANELS: &[&str] = &[
    "spacetime",
    "log",
    "history",
    "metrics",
    "events",
    "inspector",
    "settings",
    "script",
    "why",
    "answers",
    "find",
    "traces",
];

impl Control {
    /// Whether it gives another run, and not only another view of the same one.
    pub fn changes_run(&self) -> bool {
        matches!(self, Self::Set(..) | Self::Flaw(..) | Self::Seed(_) | Self::Do(_))
    }

    /// Parses a control without its `do:` prefix.
    pub fn parse(text: &str) -> Result<Self, BadControl> {
        let (verb, rest) = text.split_once(':').unwrap_or((text, ""));
        let bad = |allowed| BadControl { control: text.to_owned(), allowed };
        match verb {
            "set" => set(rest).ok_or(bad("expected one parameter, such as set:w=1 or set:timeout=300ms")),
            "flaw" | "no-flaw" if !rest.is_empty() => Ok(Self::Flaw(rest.to_owned(), verb == "flaw")),
            "seed" => rest.parse().map(Self::Seed).map_err(|_| bad("a seed is a whole number: seed:8")),
            "go" => time(rest).map(Self::Go).ok_or(bad("expected a time, such as go:1.2s")),
            "step" => rest.parse().map(Self::Step).map_err(|_| bad("a step is a whole number: step:120")),
            "play" if rest.is_empty() => Ok(Self::Play(None)),
            "play" => {
                time(rest).map(|to| Self::Play(Some(to))).ok_or(bad("expected an end time, such as play:2s"))
            }
            "rest" if rest.is_empty() => Ok(Self::Rest),
            "reset" if rest.is_empty() => Ok(Self::Reset),
            "select" => rest.parse().map(Self::Select).map_err(|_| bad("expected n1, c1, etc.")),
            "show" if PANELS.contains(&rest) => Ok(Self::Show(rest.to_owned())),
            "show" => Err(bad(
                "expected one of spacetime, log, history, metrics, answers, events, inspector, settings, script, \
                 why, find, traces",
            )),
            _ => LessonAction::parse(verb, rest).map(Self::Do).map_err(bad),
        }
    }
}

fn set(text: &str) -> Option<Control> {
    let (name, value) = text.split_once('=').filter(|(name, value)| !name.is_empty() && !value.is_empty())?;
    Some(Control::Set(name.to_owned(), param(value)))
}

/// Parses a parameter value: a duration, an integer, a boolean or a name.
pub(super) fn param(text: &str) -> ParamValue {
    let number = time(text).map(|time| time.0).or_else(|| text.parse().ok());
    match (number, text) {
        (Some(number), _) => ParamValue::Number(number),
        (None, "true" | "false") => ParamValue::Switch(text == "true"),
        (None, _) => ParamValue::Name(text.to_owned()),
    }
}

/// Parses a time within the maximum length of a run.
pub(super) fn time(text: &str) -> Option<SimTime> {
    let SimDuration(nanos) = text.parse().ok()?;
    (nanos <= limits::UNTIL).then_some(SimTime(nanos))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_are_read_exactly() {
        for (text, nanos) in [
            ("1.2s", 1_200_000_000),
            ("300ms", 300_000_000),
            ("0.000000001s", 1),
            ("7ns", 7),
            ("1.5us", 1_500),
        ] {
            assert_eq!(time(text), Some(SimTime(nanos)), "{text}");
        }
        for text in ["", "s", "1", "1.2", "-1s", "1 s", "3h", "99999999s", "1.2.3s", "é"] {
            assert_eq!(time(text), None, "{text}");
        }
    }

    #[test]
    fn a_parameter_is_a_duration_a_number_a_switch_or_a_name() {
        assert_eq!(
            Control::parse("set:timeout=300ms"),
            Ok(Control::Set("timeout".into(), ParamValue::Number(300_000_000)))
        );
        assert_eq!(Control::parse("set:w=1"), Ok(Control::Set("w".into(), ParamValue::Number(1))));
        assert_eq!(
            Control::parse("set:fast=true"),
            Ok(Control::Set("fast".into(), ParamValue::Switch(true)))
        );
        assert_eq!(
            Control::parse("set:read_mode=lease"),
            Ok(Control::Set("read_mode".into(), ParamValue::Name("lease".into())))
        );
    }

    #[test]
    fn a_cut_with_three_sides_separates_each_from_the_others() {
        let links = |text| match Control::parse(text) {
            Ok(Control::Do(LessonAction::Cut(links))) => links,
            other => panic!("{text} gives {other:?}"),
        };
        assert_eq!(links("cut:n1|n2,n3|n4"), &links("cut:n1|n2,n3,n4") | &links("cut:n2,n3|n4"));
    }

    #[test]
    fn a_control_that_means_nothing_says_what_would() {
        for (text, allowed) in [
            ("set:W", "set:w=1"),
            ("go:soon", "go:1.2s"),
            ("cut:n1", "n1,n2|n3"),
            ("crash:n1:twice", "crash:n1:disk"),
            ("show:everything", "spacetime"),
            ("dance", "expected one of set"),
        ] {
            let error = Control::parse(text).expect_err(text).to_string();
            assert!(error.contains(allowed), "{error}");
        }
    }
}
