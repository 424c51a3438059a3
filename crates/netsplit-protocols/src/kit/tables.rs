//! Macros for the tables that describe a protocol. Each row also defines a constant with its index, which the
//! protocol's code uses to refer to it.

use netsplit_sim::describe::{Mark, Rule, Weight};

/// Defines constants numbered from zero.
macro_rules! positions {
    ($type:ident; $($name:ident)*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
        enum Position { $($name),* }
        $(pub(crate) const $name: $type = Position::$name as $type;)*
    };
    ($type:ident($number:ident); $($name:ident)*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
        enum Position { $($name),* }
        $(pub(crate) const $name: $type = $type(Position::$name as $number);)*
    };
}
pub(crate) use positions;

/// Converts a name such as `START_ELECTION` or `commit_old_terms` to the dashed form used in documents.
macro_rules! dashed {
    ($name:ident) => {{
        const NAME: &str = stringify!($name);
        const DASHED: [u8; NAME.len()] = $crate::kit::tables::with_dashes(NAME);
        match std::str::from_utf8(&DASHED) {
            Ok(name) => name,
            Err(_) => unreachable!(),
        }
    }};
}
pub(crate) use dashed;

pub(crate) const fn with_dashes<const LENGTH: usize>(name: &str) -> [u8; LENGTH] {
    let mut dashed = [0; LENGTH];
    let mut place = 0;
    while place < LENGTH {
        let letter = name.as_bytes()[place];
        dashed[place] = if letter == b'_' { b'-' } else { letter.to_ascii_lowercase() };
        place += 1;
    }
    dashed
}

/// Expands to its optional argument, or to an empty string.
macro_rules! or_empty {
    () => {
        ""
    };
    ($text:expr) => {
        $text
    };
}
pub(crate) use or_empty;

/// Defines `RULES`: each rule's weight, its name, its section in the paper, and the sentence shown when it is
/// applied. A note refers to a rule by its constant.
///
/// A rule is `routine` if it applies all the time and `notable` if it explains what is happening. Otherwise
/// it is declared by its [`Mark`]: a moment that users look for. A `refusal` says why an order is not carried out.
///
/// A rule that a [`clues!`] table refers to names its values in brackets.
macro_rules! rules {
    ($($kind:ident $name:ident $([$($value:ident),+])? $(($section:expr))?: $sentence:literal;)*) => {
        /// The rules. A note refers to a rule by its index in this table.
        pub(super) const RULES: &[netsplit_sim::describe::Rule] = &[$($crate::kit::tables::$kind(
            $crate::kit::tables::dashed!($name),
            $crate::kit::tables::or_empty!($($section)?),
            $sentence,
        )),*];
        $crate::kit::tables::positions!(u16; $($name)*);
        $($crate::kit::tables::values_of_rule!($name, $sentence $($(, $value)+)?);)*

        #[allow(dead_code, reason = "only protocols with orders have any")]
        pub(super) fn refusals() -> impl Iterator<Item = u16> {
            const IS_REFUSAL: &[bool] = &[$($crate::kit::tables::is_refusal!($kind)),*];
            (0..).zip(IS_REFUSAL).filter_map(|(rule, is_refusal)| is_refusal.then_some(rule))
        }
    };
}
pub(crate) use rules;

/// Defines the positions of a rule's values, as an enum with the name of the rule.
macro_rules! values_of_rule {
    ($name:ident, $sentence:literal) => {};
    ($name:ident, $sentence:literal, $($value:ident),+) => {
        #[allow(dead_code, non_camel_case_types, clippy::upper_case_acronyms)]
        pub(super) enum $name { $($value),+ }
        const _: () = assert!(
            [$($name::$value),+].len() == $crate::kit::tables::placeholders($sentence),
            "each value of the sentence needs one name"
        );
    };
}
pub(crate) use values_of_rule;

pub(crate) const fn placeholders(sentence: &str) -> usize {
    let (mut count, mut rest) = (0, sentence.as_bytes());
    while let [first, others @ ..] = rest {
        count += (*first == b'{') as usize;
        rest = others;
    }
    count
}

/// A list of clues. `COMMIT: first ACKNOWLEDGED, index >= index;` stands for the first note of `ACKNOWLEDGED` whose
/// value `index` is at least that of the later note of `COMMIT`. The module `rules` must be in scope.
macro_rules! clues {
    (@test ==) => { netsplit_sim::describe::evidence::Test::Same };
    (@test >=) => { netsplit_sim::describe::evidence::Test::AtLeast };
    (@takes first) => { true };
    (@takes last) => { false };
    ($($of:ident: $which:ident $rule:ident $(, $earlier:ident $test:tt $later:ident)*;)*) => {
        &[$(netsplit_sim::describe::evidence::Clue {
            of: rules::$of,
            rule: rules::$rule,
            tests: &[$(clues!(@test $test)(rules::$rule::$earlier as usize, rules::$of::$later as usize)),*],
            takes_first: clues!(@takes $which),
        }),*]
    };
}
pub(crate) use clues;

macro_rules! is_refusal {
    (refusal) => {
        true
    };
    ($other:ident) => {
        false
    };
}
pub(crate) use is_refusal;

const fn rule(mark: Option<Mark>, weight: Weight, [name, section, sentence]: [&'static str; 3]) -> Rule {
    Rule { name, section, sentence, mark, weight }
}

macro_rules! kinds_of_rules {
    ($($kind:ident: $mark:expr, $weight:ident;)*) => {
        $(pub(crate) const fn $kind(name: &'static str, section: &'static str, sentence: &'static str) -> Rule {
            rule($mark, Weight::$weight, [name, section, sentence])
        })*
    };
}

kinds_of_rules! {
    routine: None, Routine;
    notable: None, Notable;
    refusal: None, Notable;
    election: Some(Mark::Election), Notable;
    commit: Some(Mark::Commit), Notable;
    fault: Some(Mark::Fault), Notable;
    violation: Some(Mark::Violation), Notable;
    client: Some(Mark::Client), Notable;
}

/// Defines `ROLES`, and their indices in the module `role`.
macro_rules! roles {
    ($($name:ident: $called:literal, $letter:expr, $tone:ident, $shape:ident;)*) => {
        const ROLES: &[netsplit_sim::describe::Role] = &[$(netsplit_sim::describe::Role {
            name: $called,
            letter: $letter,
            tone: netsplit_sim::describe::Tone::$tone,
            shape: netsplit_sim::describe::Shape::$shape,
        }),*];

        /// Indices into the role table.
        pub(crate) mod role {
            $crate::kit::tables::positions!(u16; $($name)*);
        }
    };
}
pub(crate) use roles;

/// Defines `MESSAGES`: each kind's pattern, name, legend label, letter and colour. Their indices are in the
/// module `kind`, and `kind_of` returns a message's index.
///
/// If all messages have about the same size, `Message, 64 bytes;` gives the kernel all it needs.
macro_rules! messages {
    ($message:ident, $size:literal bytes; $($rows:tt)*) => {
        $crate::kit::tables::messages! { $message; $($rows)* }

        impl netsplit_sim::protocol::Message for $message {
            fn wire_size(&self) -> u32 {
                $size
            }

            fn kind(&self) -> u8 {
                kind_of(self)
            }
        }
    };
    ($message:ident; $($name:ident: $pattern:pat $(if $condition:expr)?
        => $called:literal, $short:literal, $letter:literal, $tone:ident;)*) => {
        /// The kinds of messages.
        pub(super) const MESSAGES: &[netsplit_sim::describe::MessageKind] =
            &[$(netsplit_sim::describe::MessageKind {
                name: $called,
                short: $short,
                letter: $letter,
                tone: netsplit_sim::describe::Tone::$tone,
            }),*];

        /// Indices into the message table. Timers use them to list the messages that reset them.
        #[allow(dead_code)]
        pub(super) mod kind {
            $crate::kit::tables::positions!(u8; $($name)*);
        }

        fn kind_of(message: &$message) -> u8 {
            match message {
                $($pattern $(if $condition)? => kind::$name,)*
            }
        }
    };
}
pub(crate) use messages;

/// Defines `TIMERS`: each timer's name, whether the stage draws it, and the message kinds that reset it. The
/// constants for the protocol's code are in the module `timer`.
macro_rules! timers {
    ($($name:ident: $called:literal, on_stage: $on_stage:literal, reset_by: $reset_by:expr;)*) => {
        const TIMERS: &[netsplit_sim::describe::TimerKind] = &[$(netsplit_sim::describe::TimerKind {
            name: $called,
            on_stage: $on_stage,
            reset_by: &$reset_by,
        }),*];

        /// The timer names that servers and clients use.
        pub(super) mod timer {
            use netsplit_sim::id::TimerName;
            $crate::kit::tables::positions!(TimerName(u8); $($name)*);
        }
    };
}
pub(crate) use timers;

/// Defines `PROPERTIES`: whether the verdict on the stage names the property (`headline`) or not (`law`), its
/// section in the paper, its title and its statement. Their indices are in the module `property`.
macro_rules! properties {
    ($($kind:ident $name:ident $(($section:expr))?, $title:literal: $meaning:literal;)*) => {
        const PROPERTIES: &[netsplit_sim::describe::Property] = &[$(netsplit_sim::describe::Property {
            name: $crate::kit::tables::dashed!($name),
            title: $title,
            meaning: $meaning,
            headline: $crate::kit::tables::is_headline!($kind),
            section: $crate::kit::tables::or_empty!($($section)?),
        }),*];

        /// Indices into the property table.
        pub(super) mod property {
            $crate::kit::tables::positions!(u16; $($name)*);
        }
    };
}
pub(crate) use properties;

macro_rules! is_headline {
    (headline) => {
        true
    };
    (law) => {
        false
    };
}
pub(crate) use is_headline;
