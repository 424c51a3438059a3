//! Parameters and flaws. One table defines the form, the values allowed in documents, and the values that servers use.

use netsplit_sim::describe::{BadSetting, Param, ParamKind, Settings};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

/// One millisecond, for parameter tables.
pub(crate) const MS: u64 = 1_000_000;

/// A duration of at most a minute.
pub(crate) const fn duration(min: u64, default: u64) -> ParamKind {
    ParamKind::Duration { min, max: 60_000 * MS, default }
}

/// A whole number.
pub(crate) const fn count(min: u64, max: u64, default: u64) -> ParamKind {
    ParamKind::Count { min, max, default }
}

/// On or off.
pub(crate) const fn switch(default: bool) -> ParamKind {
    ParamKind::Switch { default }
}

/// Rejects timeouts with which followers could not elect a leader or could not keep one.
pub(crate) fn check_election_timeouts(
    min: SimDuration,
    max: SimDuration,
    heartbeat_interval: SimDuration,
) -> Result<(), BadSetting> {
    let refuse = |sentence: String| Err(BadSetting::Combination(sentence));
    if min > max {
        return refuse(say!(
            "election_timeout_min must not exceed election_timeout_max ({max}), but is {min}",
            max,
            min
        ));
    }
    if heartbeat_interval >= min {
        return refuse(say!(
            "heartbeat_interval must be shorter than election_timeout_min ({min}), but is {interval}: followers \
             would depose every leader",
            min,
            interval = heartbeat_interval
        ));
    }
    Ok(())
}

/// The parameters with these names, for a variant whose form shows only some of them.
pub(crate) const fn chosen<const N: usize>(all: &[Param], names: [&str; N]) -> [Param; N] {
    let mut chosen = [const { Param { name: "", meaning: "", kind: switch(false) } }; N];
    let (mut filled, mut index) = (0, 0);
    while filled < N {
        if all[index].name.eq_ignore_ascii_case(names[filled]) {
            chosen[filled] = Param { ..all[index] };
            (filled, index) = (filled + 1, 0);
        } else {
            index += 1;
        }
    }
    chosen
}

/// A type that a parameter can have.
pub(crate) trait Setting {
    /// Reads the named parameter, whose value has been validated against its description.
    fn of(settings: &Settings, name: &str) -> Self;
}

impl Setting for bool {
    fn of(settings: &Settings, name: &str) -> Self {
        settings.switch(name)
    }
}

impl Setting for SimDuration {
    fn of(settings: &Settings, name: &str) -> Self {
        Self(settings.number(name))
    }
}

macro_rules! counts {
    ($($count:ty),*) => {
        $(impl Setting for $count {
            fn of(settings: &Settings, name: &str) -> Self {
                settings.number(name) as $count
            }
        })*
    };
}

counts!(u8, u16, u32, u64);

/// Defines `PARAMS`, in form order, and the struct that holds their values. The fields inside the struct's
/// braces are derived rather than read from a single parameter. A parameter without a type has no field.
macro_rules! params {
    (
        $(#[$attribute:meta])*
        $visibility:vis struct $config:ident($settings:ident, $topology:ident) {
            $($(#[$comment:meta])* $field:ident: $kind:ty = $value:expr,)*
        }
        $($name:ident $(: $type:ty)? = $param:expr, $meaning:literal;)*
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        $visibility struct $config {
            $($(#[$comment])* pub $field: $kind,)*
            $($(#[doc = $meaning] pub $name: $type,)?)*
        }

        /// Parameters, in the order in which a form shows them.
        pub(super) const PARAMS: &[netsplit_sim::describe::Param] = &[$(netsplit_sim::describe::Param {
            name: stringify!($name),
            meaning: $meaning,
            kind: $param,
        }),*];

        impl $config {
            /// Builds the configuration from validated settings, without checking that they are mutually consistent.
            fn of($settings: &netsplit_sim::describe::Settings, $topology: netsplit_sim::id::Topology) -> Self {
                Self {
                    $($field: $value,)*
                    $($($name: <$type as $crate::kit::params::Setting>::of($settings, stringify!($name)),)?)*
                }
            }
        }
    };
}
pub(crate) use params;

/// Defines a parameter's options: an enum, and each option's description for the form. The first is the default.
macro_rules! choices {
    (
        $(#[$attribute:meta])*
        pub enum $choice:ident {
            $($option:ident = $name:literal, $meaning:literal;)*
        }
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $choice {
            $(#[doc = $meaning] $option,)*
        }

        impl $choice {
            pub(crate) const PARAM: netsplit_sim::describe::ParamKind =
                netsplit_sim::describe::ParamKind::Choice { options: &[$(($name, $meaning)),*] };
        }

        impl $crate::kit::params::Setting for $choice {
            fn of(settings: &netsplit_sim::describe::Settings, name: &str) -> Self {
                match settings.choice(name) {
                    $($name => Self::$option,)*
                    other => unreachable!("unknown option “{other}” passed validation"),
                }
            }
        }
    };
}
pub(crate) use choices;

/// Defines the rules that can be broken deliberately: `FLAWS`, and a struct with a flag for each.
macro_rules! flaws {
    (
        $(#[$attribute:meta])*
        pub struct $flaws:ident {
            $($name:ident: $meaning:literal,)*
        }
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct $flaws {
            $(#[doc = $meaning] pub $name: bool,)*
        }

        /// The rules that can be broken deliberately.
        pub(super) const FLAWS: &[netsplit_sim::describe::Flaw] = &[$(netsplit_sim::describe::Flaw {
            name: $crate::kit::tables::dashed!($name),
            meaning: $meaning,
        },)*];

        impl $flaws {
            pub(super) fn of(settings: &netsplit_sim::describe::Settings) -> Self {
                Self { $($name: settings.flaw($crate::kit::tables::dashed!($name)),)* }
            }
        }
    };
}
pub(crate) use flaws;
