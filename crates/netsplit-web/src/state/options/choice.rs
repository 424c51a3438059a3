//! Options with a fixed set of named values.

use netsplit_words::word;

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system setting.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
    /// White on black, with no intermediate shades that would have to be distinguished.
    Contrast,
}

/// The UI language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lang {
    /// Follows the browser's preference.
    #[default]
    Auto,
    /// English.
    En,
    /// German.
    De,
}

/// Whether animation is allowed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Motion {
    /// Follows the system setting.
    #[default]
    Auto,
    /// Play steps from event to event.
    Reduce,
    /// Messages move smoothly.
    Full,
}

/// The set of controls shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// The tools, and all playback controls including the timeline.
    #[default]
    Full,
    /// Play, one event back and forward, the time, reset.
    Basic,
    /// No controls: only the host page can move the run.
    None,
}

/// When claims about the run are shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum VerdictTiming {
    /// Always.
    #[default]
    Show,
    /// After the user has made a prediction.
    AfterPrediction,
}

/// A type whose values have names in the URL.
pub trait Named: Copy + PartialEq + 'static {
    /// Every value with its name in the URL.
    const NAMES: &'static [(&'static str, Self)];
    /// The allowed names, as a phrase for messages.
    const ALLOWED: &'static str;

    /// The value's name in the URL.
    fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(_, value)| *value == self).map_or("", |(name, _)| name)
    }
}

impl Named for Theme {
    const NAMES: &'static [(&'static str, Self)] =
        &[("auto", Self::Auto), ("light", Self::Light), ("dark", Self::Dark), ("contrast", Self::Contrast)];
    const ALLOWED: &'static str = word!("auto, light, dark or contrast");
}

impl Named for Lang {
    const NAMES: &'static [(&'static str, Self)] =
        &[("auto", Self::Auto), ("en", Self::En), ("de", Self::De)];
    const ALLOWED: &'static str = word!("auto, en or de");
}

impl Named for Motion {
    const NAMES: &'static [(&'static str, Self)] =
        &[("auto", Self::Auto), ("reduce", Self::Reduce), ("full", Self::Full)];
    const ALLOWED: &'static str = word!("auto, reduce or full");
}

impl Named for Controls {
    const NAMES: &'static [(&'static str, Self)] =
        &[("full", Self::Full), ("basic", Self::Basic), ("none", Self::None)];
    const ALLOWED: &'static str = word!("full, basic or none");
}

impl Named for VerdictTiming {
    const NAMES: &'static [(&'static str, Self)] =
        &[("show", Self::Show), ("after-prediction", Self::AfterPrediction)];
    const ALLOWED: &'static str = word!("show or after-prediction");
}

impl Named for bool {
    const NAMES: &'static [(&'static str, Self)] = &[("0", false), ("1", true)];
    const ALLOWED: &'static str = word!("0 or 1");
}

impl Theme {
    /// The theme that the switch offers next.
    pub const fn next(self) -> Self {
        match self {
            Self::Auto => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::Contrast,
            Self::Contrast => Self::Auto,
        }
    }
}
