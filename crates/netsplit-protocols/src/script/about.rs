//! The description of a script: the items common to all scripts, and those that its source code declares.

use std::rc::Rc;

use netsplit_script::property::Expected;
use netsplit_script::{Names, Script};
use netsplit_sim::describe::display::Presentation;
use netsplit_sim::describe::sequence_facts::{OwnLine, SequenceFacts};
use netsplit_sim::describe::{
    Mark, MessageKind, Param, ParamKind, Property, Role, Rule, Shape, TimerKind, Tone, Weight,
};
use netsplit_sim::history::Function;
use netsplit_words::word;

use super::role::ScriptRole;
use super::sequences::{self, InSequence};
use super::{Config, Scripted, known, text_of};
use crate::kit::prelude::*;

/// Runs while a client waits.
pub(super) const CLIENT_TIMEOUT: TimerName = TimerName(0);
/// Number of timers that every script has.
pub(super) const OF_CLIENTS: u8 = 1;
/// The role of clients. The script's own roles follow.
pub(super) const CLIENT: u16 = 0;

pub(super) mod rules {
    //! The rules that every script has. The script's own rules follow.

    use crate::kit::client::rules_with_clients;

    rules_with_clients! {
        violation MISTAKE: "{node} stops with an error in {text}.";
        violation PROPERTY_ERROR: "A property has an error in {text}.";
        violation FAILED: "{text}.";
        notable PRINT: "{node} prints “{text}”.";
    }

    /// All common rules.
    pub(in crate::script) const ALL: &[netsplit_sim::describe::Rule] = RULES;
}

/// The property that every script has. The script's own properties follow.
pub(super) const NO_MISTAKE: Property = Property {
    name: "no-mistake",
    title: word!("Error-free script"),
    meaning: word!("Handlers and properties must run without errors."),
    headline: false,
    section: "",
};

/// The position of [`REQUEST`] among the kinds of message.
const REQUEST_KIND: u8 = 0;
const REQUEST: MessageKind =
    MessageKind { name: word!("client request"), short: word!("request"), letter: 'w', tone: Tone::Client };
const ANSWER: MessageKind =
    MessageKind { name: word!("client reply"), short: word!("answer"), letter: '↵', tone: Tone::Client };
const CLIENT_ROLE: Role =
    Role { name: word!("client"), letter: 'c', tone: Tone::Client, shape: Shape::Square };
const TIMEOUT: TimerKind = TimerKind { name: word!("client timeout"), on_stage: true, reset_by: &[1] };
/// Forces an event when none might otherwise occur, so that the checker runs: for a script's recurring
/// (liveness) properties, and for an error at startup. Numbered after the script's own timers.
const LOOK: TimerKind = TimerKind { name: word!("check"), on_stage: false, reset_by: &[] };

/// The part of the description that does not depend on the source code.
static ABOUT: About = About {
    name: super::NAME,

    title: "Script",
    summary: "A protocol written as a one-page script. Read it, change it, and run it again.",
    roles: &[CLIENT_ROLE],
    messages: &[REQUEST, ANSWER],
    rules: rules::ALL,
    timers: &[TIMEOUT],
    params: &[
        Param {
            name: "code",
            meaning: "The script that servers run.",
            kind: ParamKind::Choice { options: &[] },
        },
        Param {
            name: "client_timeout",
            meaning: "How long a client waits before it times out, leaving the outcome of its request unknown.",
            kind: ParamKind::Duration { min: MS, max: 60_000 * MS, default: 1_000 * MS },
        },
    ],
    properties: &[NO_MISTAKE],
    ..About::NOTHING
};

/// The description of a script's declared names. Lives as long as the program.
#[derive(Debug)]
pub(super) struct Description {
    pub(super) about: About,
    /// Names of the fields of a server's state.
    pub(super) fields: &'static [&'static str],
    pub(super) sequences: SequenceFacts,
}

/// All that a description depends on.
#[derive(PartialEq, Eq)]
pub(super) struct Declared {
    pub(super) names: Names,
    /// The messages that are background traffic.
    pub(super) quiet: Vec<String>,
    pub(super) lines: Vec<OwnLine>,
    pub(super) server_fields: Vec<String>,
    pub(super) has_ordered_channels: bool,
    pub(super) reads_clock: bool,
}

impl Declared {
    pub(super) fn by(script: &Script) -> Self {
        Self {
            names: script.names().clone(),
            quiet: script.show().map(|show| show.quiet.clone()).unwrap_or_default(),
            server_fields: script.server_fields().to_vec(),
            lines: script.own_lines().to_vec(),
            has_ordered_channels: script.constant("ORDERED_CHANNELS").is_some_and(|value| value == ["true"]),
            reads_clock: script.reads_clock(),
        }
    }
}

impl Config {
    pub(super) fn of(settings: &Settings) -> Result<Self, BadSetting> {
        let code = settings.choice("code");
        let (script, described) = known::understand(&text_of(code)).map_err(BadSetting::Combination)?;
        let sequence = settings.extension().sequence.as_ref();
        let sequence = sequence.map(|it| InSequence::new(it, &described.sequences)).transpose()?.map(Rc::new);
        let presentation = script.show().filter(|show| show.needs_layout()).map(|show| {
            let own = show.presentation.clone();
            // The author of a sequence names the servers.
            Rc::new(Presentation { names: if sequence.is_some() { Vec::new() } else { own.names }, ..own })
        });
        Ok(Self {
            script,
            described,
            presentation,
            sequence,
            client_timeout: SimDuration(settings.number("client_timeout")),
        })
    }
}

impl Scripted {
    pub(super) const fn unwritten() -> &'static About {
        &ABOUT
    }
}

/// Builds the description of a script's declared names. It lives as long as the program; see `known.rs`.
pub(super) fn describe(declared: &Declared) -> &'static Description {
    let Declared { names, quiet, .. } = declared;
    let mut letters = String::new();
    let mut tones = [Tone::Contend, Tone::Assent, Tone::Lead, Tone::Info].into_iter().cycle();
    let messages = names.messages.iter().map(|name| {
        let tone = if quiet.contains(name) { None } else { tones.next() };
        message(name, tone.unwrap_or(Tone::Plain), &mut letters)
    });
    let messages = list([REQUEST, ANSWER].into_iter().chain(messages));
    let mut letters = String::from("c");
    let roles = names.roles.iter().map(|name| role(name, &mut letters));
    // The role of a server that has not set one.
    let nameless = role("server", &mut String::new());
    let timers = names.timers.iter().map(|name| TimerKind {
        name: kept(&spaced(name)),
        on_stage: true,
        reset_by: &[],
    });
    let said = names.sentences.iter().enumerate().map(|(place, text)| rule("said", place, text, None));
    let broken = names.properties.iter().enumerate().map(|(place, property)| {
        // Braces mark placeholders in a message.
        let is_plain = !property.meaning.contains(['{', '}']);
        let text = if is_plain { &property.meaning } else { &[&*property.title, "."].concat() };
        rule("broken", place, text, Some(Mark::Violation))
    });
    let is_counter = names.functions.contains(&Function::Add);
    let rules = (0..).zip(rules::ALL).map(|(index, rule)| Rule {
        sentence: of_counter(index).filter(|_| is_counter).unwrap_or(rule.sentence),
        ..*rule
    });
    let properties = names.properties.iter().map(|property| Property {
        name: kept(&property.function.replace('_', "-")),
        title: kept(&property.title),
        meaning: kept(&property.meaning),
        headline: true,
        section: "",
    });
    let about = About {
        title: if names.title.is_empty() { word!("Your protocol") } else { kept(&names.title) },
        summary: if names.summary.is_empty() { ABOUT.summary } else { kept(&names.summary) },
        roles: list([CLIENT_ROLE].into_iter().chain(roles).chain([nameless])),
        messages,
        rules: list(rules.chain(said).chain(broken)),
        timers: list([TIMEOUT].into_iter().chain(timers).chain([LOOK])),
        functions: names.functions,
        properties: list([NO_MISTAKE].into_iter().chain(properties)),
        ..ABOUT
    };
    let fields = list(names.fields.iter().map(|name| kept(name)));
    Box::leak(Box::new(Description { sequences: sequences::facts(declared, &about, fields), about, fields }))
}

/// The clients' sentences that do not suit a counter.
fn of_counter(rule: u16) -> Option<&'static str> {
    Some(match rule {
        rules::CLIENT_WRITE => word!("{1 node} asks {2 node} to add {4 plain} to {3 key}."),
        rules::CLIENT_WRITE_DONE => word!("{node} learns from {node} that its addition to {key} is done."),
        rules::CLIENT_READ_DONE => word!("{node} receives {node}'s answer: {key} is {plain}."),
        _ => return None,
    })
}

/// What that description means. A script's own roles and properties follow the one that every script has.
pub(super) fn facts(names: &Names) -> Facts {
    let roles = |kind| {
        let all = (CLIENT + 1..).zip(&names.roles);
        all.filter(move |(_, name)| ScriptRole::named(name) == kind).map(|(role, _)| role)
    };
    let liveness = (1..).zip(&names.properties).filter(|(_, it)| it.expected == Expected::Eventually);
    let of_properties = ((rules::ALL.len() + names.sentences.len()) as u16..).zip(&names.properties);
    let claims = of_properties.filter(|(_, it)| it.expected != Expected::Never);
    Facts::default()
        .with_unmet_claims(claims.map(|(rule, _)| rule))
        .with_leaders(roles(ScriptRole::Leader))
        .with_candidates(roles(ScriptRole::Candidate))
        .with_liars(roles(ScriptRole::Liar))
        .with_requests([REQUEST_KIND])
        .with_role_field(super::shown::ROLE)
        .with_liveness(liveness.map(|(property, _)| property))
}

pub(super) fn list<T>(items: impl Iterator<Item = T>) -> &'static [T] {
    Box::leak(items.collect())
}

fn kept(text: &str) -> &'static str {
    Box::leak(text.into())
}

fn spaced(name: &str) -> String {
    name.replace('_', " ")
}

/// Colours repeat, so a message is identified by its letter and its name.
fn message(name: &str, tone: Tone, letters: &mut String) -> MessageKind {
    let name = kept(&spaced(name));
    MessageKind { name, short: name, letter: letter(name, letters), tone }
}

/// Leader-like and candidate-like roles look the same as in other protocols.
fn role(name: &str, letters: &mut String) -> Role {
    let kind = ScriptRole::named(name);
    let (tone, shape) = match kind {
        ScriptRole::Leader => (Tone::Lead, Shape::Hexagon),
        ScriptRole::Candidate => (Tone::Contend, Shape::Diamond),
        ScriptRole::Agreed => (Tone::Assent, Shape::Circle),
        ScriptRole::Liar | ScriptRole::Other => (Tone::Plain, Shape::Circle),
    };
    let letter = if kind == ScriptRole::Liar { '!' } else { letter(name, letters).to_ascii_uppercase() };
    Role { name: kept(&spaced(name)), letter, tone, shape }
}

/// The first letter of the name that is not already taken, if there is one.
fn letter(name: &str, taken: &mut String) -> char {
    let letters = || name.chars().filter(|letter| letter.is_alphanumeric());
    let letter =
        letters().find(|letter| !taken.contains(*letter)).or_else(|| letters().next()).unwrap_or('·');
    taken.push(letter);
    letter
}

fn rule(kind: &str, place: usize, text: &str, mark: Option<Mark>) -> Rule {
    // Numbers may be negative.
    let text = text.replace("{n}", "{int}");
    let end = if text.ends_with(['.', '!', '?']) { "" } else { "." };
    Rule {
        name: kept(&format!("{kind}-{}", place + 1)),
        section: "",
        sentence: kept(&[&text, end].concat()),
        mark,
        weight: Weight::Notable,
    }
}
