//! Settings that the author of the link has locked against changes on this page.

use netsplit_sim::describe::{Param, ParamKind, ParamValue};
use netsplit_words::{say, word};

use crate::state::decimal;

/// A lockable setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lock {
    /// The seed.
    Seed,
    /// Every parameter.
    Params,
    /// The rules that can be broken on purpose.
    Flaws,
    /// All interventions except client operations.
    Faults,
    /// Client operations.
    Requests,
    /// Edits to the fault schedule.
    Script,
    /// The choice of scenario.
    Scenario,
    /// The playback speed.
    Speed,
}

/// Every lock with its name in the URL.
pub(crate) const LOCKS: [(&str, Lock); 8] = [
    ("seed", Lock::Seed),
    ("params", Lock::Params),
    ("flaws", Lock::Flaws),
    ("faults", Lock::Faults),
    ("requests", Lock::Requests),
    ("script", Lock::Script),
    ("scenario", Lock::Scenario),
    ("speed", Lock::Speed),
];

/// Describes the values allowed in the URL.
pub(super) const ALLOWED: &str =
    word!("all, or a comma-separated list of things to lock, such as seed,faults,r:1..3");

/// The set of active locks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Locks {
    closed: Vec<Lock>,
    params: Vec<(String, Allowed)>,
}

/// The values allowed for a locked parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Allowed {
    /// The value cannot be changed.
    Fixed,
    /// An inclusive range; durations are in milliseconds.
    Range(String, String),
    /// One of these.
    OneOf(Vec<String>),
}

impl Locks {
    /// Parses `seed,faults,R:1..3`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut locks = Self::default();
        for item in text.split(',') {
            match LOCKS.iter().find(|(name, _)| *name == item) {
                Some((_, lock)) => locks.closed.push(*lock),
                None if item == "all" => locks.closed.extend(LOCKS.map(|(_, lock)| lock)),
                None => locks.params.push(parameter(item)?),
            }
        }
        Some(locks)
    }

    /// Whether this is locked.
    pub fn closes(&self, lock: Lock) -> bool {
        self.closed.contains(&lock)
    }

    /// The allowed values of a parameter; `None` if it is unrestricted.
    pub fn of_param(&self, name: &str) -> Option<&Allowed> {
        let named = self.params.iter().find(|(param, _)| param == name).map(|(_, allowed)| allowed);
        named.or_else(|| self.closes(Lock::Params).then_some(&Allowed::Fixed))
    }

    /// Explains why a parameter may not take this value.
    pub fn refuses(&self, param: &Param, value: &ParamValue) -> Option<String> {
        let allowed = self.of_param(param.name)?;
        (!allowed.admits(&param.kind, value)).then(|| allowed.reason(param.name))
    }

    /// Locked names that are not among `params`.
    pub fn idle(&self, params: &[Param]) -> Vec<String> {
        let known = |name: &str| params.iter().any(|param| param.name == name);
        self.params.iter().filter(|(name, _)| !known(name)).map(|(name, _)| name.clone()).collect()
    }
}

impl Allowed {
    fn admits(&self, kind: &ParamKind, value: &ParamValue) -> bool {
        match (self, value) {
            (Self::Fixed, _) => false,
            (Self::Range(least, most), ParamValue::Number(number)) => {
                let bound = |text: &str| decimal::parse(text, digits(kind));
                bound(least).is_none_or(|least| least <= *number)
                    && bound(most).is_none_or(|most| *number <= most)
            }
            (Self::Range(..), _) => false,
            (Self::OneOf(some), ParamValue::Number(number)) => {
                some.iter().any(|text| decimal::parse(text, digits(kind)) == Some(*number))
            }
            (Self::OneOf(some), ParamValue::Name(name)) => some.contains(name),
            (Self::OneOf(some), ParamValue::Switch(on)) => some.iter().any(|text| text == on_off(*on)),
        }
    }

    /// Describes the allowed values of this parameter.
    pub fn reason(&self, name: &str) -> String {
        match self {
            Self::Fixed => say!("{name} is locked by the author of this page.", name),
            Self::Range(least, most) => {
                say!("On this page, {name} must be between {least} and {most}.", name, least, most)
            }
            Self::OneOf(some) => {
                say!("On this page, {name} must be one of {values}.", name, values = some.join(", "))
            }
        }
    }
}

impl Lock {
    /// Explains why the setting cannot be changed.
    pub fn reason(self) -> &'static str {
        match self {
            Self::Seed => {
                say!("The seed is locked: the author of this page wants everybody to see the same run.")
            }
            Self::Params => say!("Parameters are locked by the author of this page."),
            Self::Flaws => say!("The rules are locked by the author of this page."),
            Self::Faults => {
                say!(
                    "Faults are locked: the author of this page wants this run to be watched, not \
                      changed."
                )
            }
            Self::Requests => {
                say!("Client operations are locked: on this page the clients send requests on their own.")
            }
            Self::Script => say!("The fault schedule is locked by the author of this page."),
            Self::Scenario => say!("The scenario is locked: this page shows only this one."),
            Self::Speed => say!("The speed is locked by the author of this page."),
        }
    }
}

/// `R`, `R:1..3` or `mode:a|b`.
fn parameter(item: &str) -> Option<(String, Allowed)> {
    let (name, rest) = item.split_once(':').map_or((item, None), |(name, rest)| (name, Some(rest)));
    if !is_word(name) {
        return None;
    }
    let allowed = match rest {
        None => Allowed::Fixed,
        Some(rest) => match rest.split_once("..") {
            Some((least, most)) => Allowed::Range(number(least)?, number(most)?),
            None => Allowed::OneOf(rest.split('|').map(word).collect::<Option<_>>()?),
        },
    };
    Some((name.to_owned(), allowed))
}

fn is_word(text: &str) -> bool {
    !text.is_empty()
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '-' | '.'))
}

fn word(text: &str) -> Option<String> {
    is_word(text).then(|| text.to_owned())
}

fn number(text: &str) -> Option<String> {
    decimal::parse(text, MILLIS).map(|_| text.to_owned())
}

/// Nanoseconds are written as milliseconds with six decimal places.
const MILLIS: u32 = 6;

const fn digits(kind: &ParamKind) -> u32 {
    match kind {
        ParamKind::Duration { .. } => MILLIS,
        _ => 0,
    }
}

const fn on_off(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COPIES: Param =
        Param { name: "R", meaning: "", kind: ParamKind::Count { min: 1, max: 9, default: 1 } };
    const WAIT: Param = Param {
        name: "wait",
        meaning: "",
        kind: ParamKind::Duration { min: 0, max: 1_000_000_000, default: 5_000_000 },
    };

    fn locks(text: &str) -> Locks {
        Locks::parse(text).expect("this can be read")
    }

    #[test]
    fn a_range_lets_through_what_is_in_it_and_says_what_is_allowed() {
        let locks = locks("R:1..3,wait:2.5..10");
        assert_eq!(locks.refuses(&COPIES, &ParamValue::Number(3)), None);
        let refused = locks.refuses(&COPIES, &ParamValue::Number(4)).expect("four is too many");
        assert!(refused.contains("R must be between 1 and 3"), "{refused}");
        assert_eq!(locks.refuses(&WAIT, &ParamValue::Number(2_500_000)), None);
        assert!(locks.refuses(&WAIT, &ParamValue::Number(2_499_999)).is_some());
    }

    #[test]
    fn a_parameter_that_is_named_alone_is_fixed_and_others_are_free() {
        let locks = locks("R");
        assert!(locks.refuses(&COPIES, &ParamValue::Number(1)).is_some());
        assert_eq!(locks.refuses(&WAIT, &ParamValue::Number(1)), None);
    }

    #[test]
    fn a_range_wins_over_the_lock_of_all_parameters() {
        let locks = locks("params,R:1|3");
        assert_eq!(locks.refuses(&COPIES, &ParamValue::Number(3)), None);
        assert!(locks.refuses(&COPIES, &ParamValue::Number(2)).is_some());
        assert!(locks.refuses(&WAIT, &ParamValue::Number(1)).is_some());
    }

    #[test]
    fn what_is_locked_by_name_is_closed_and_nothing_else() {
        let locks = locks("seed,faults");
        assert!(locks.closes(Lock::Seed) && locks.closes(Lock::Faults) && !locks.closes(Lock::Speed));
        assert!(LOCKS.iter().all(|(_, lock)| self::locks("all").closes(*lock)));
    }

    #[test]
    fn names_that_are_no_parameter_are_found() {
        assert_eq!(locks("R,W:1..2").idle(&[COPIES, WAIT]), ["W"]);
    }

    #[test]
    fn what_is_no_lock_is_refused_whole() {
        for text in ["", "seed,", "R:", "R:1..", "R:a..b", "<b>", "R:1|"] {
            assert_eq!(Locks::parse(text), None, "{text}");
        }
    }
}
