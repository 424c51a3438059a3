//! Protocols that are a text: what it says, what is wrong with another, and which of its lines an event has run.

use std::borrow::Cow;
use std::collections::BTreeSet;

use netsplit_checkers::model::Model;
use netsplit_protocols::script;
use netsplit_sim::describe::{ParamKind, ParamValue};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, KeyChoice, Mix, Update, Workload};
use serde_json::json;

use crate::document::Scenario;
use crate::fragment::parse_fragment;
use crate::open::open;
use crate::run_record::RunRecord;
use crate::versions::SCHEMA;
use crate::{needs, registry};

/// Of a long run, so many events are looked through for those that ran a line.
pub const LOOKED_THROUGH: u64 = 5_000;

/// How files with such a text are called.
pub const ENDING: &str = ".rhai";
/// The scenario in which somebody begins a protocol.
pub const NEW: &str = "script/new-protocol";
/// A text to begin from.
pub const START: &str = include_str!("start.rhai");

/// Whether a file is called as such texts are.
pub fn is_named_so(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(ENDING)
}

/// The document of a scenario in which servers run this text.
pub fn document(text: &str, servers: u16) -> String {
    let document = json!({
        "schema": SCHEMA, "title": script::title_of(text), "protocol": script::NAME, "behaviour": registry::behaviour(script::NAME),
        "nodes": servers, "clients": clients(text), "until": "10s", "params": { "code": text },
    });
    document.to_string()
}

/// The clients that a text is given: two that read and update, or none if it answers nobody.
fn clients(text: &str) -> Vec<ClientSpec> {
    let texts = registry::find(script::NAME).and_then(|protocol| protocol.texts);
    let Some(model) = texts.and_then(|texts| (texts.model_of)(text)) else { return Vec::new() };
    let update = if model == Model::Counter.name() { Update::Increment } else { Update::Write };
    let mix = Mix { keys: 2, choice: KeyChoice::Uniform, reads_ppm: 500_000, update };
    let (start, think) = (SimTime::from_millis(500), Delay::Constant(SimDuration::from_millis(300)));
    let workload = Workload::Closed { start, think, mix, count: 100 };
    vec![ClientSpec { home: None, roaming: false, workload }; 2]
}

/// Puts another text into a scenario. The first one that answers clients brings some.
pub fn set(scenario: &mut Scenario, text: &str) {
    let Some(name) = param(scenario) else { return };
    if scenario.clients.is_empty() {
        scenario.clients = clients(text);
    }
    scenario.set_param(name, ParamValue::Name(text.to_owned()));
}

/// The parameter that holds the text, if the protocol has one.
pub fn param(scenario: &Scenario) -> Option<&'static str> {
    param_of(&scenario.protocol)
}

fn param_of(protocol: &str) -> Option<&'static str> {
    let about = (registry::find(protocol)?.about)();
    let is_text = |kind: &ParamKind| matches!(kind, ParamKind::Choice { options: [] });
    about.params.iter().find(|param| is_text(&param.kind)).map(|param| param.name)
}

/// Whether what a fragment opens runs such a text: its run, the one beside it, or a step of its lesson.
pub fn is_opened_by(fragment: &str) -> bool {
    let Ok(fragment) = parse_fragment(fragment) else { return false };
    let of_lesson = fragment.lesson.iter().flat_map(|place| needs::protocols_of_lesson(&place.name));
    needs::protocols_of(&fragment).chain(of_lesson).any(|protocol| param_of(&protocol).is_some())
}

/// What the text says.
pub fn text(scenario: &Scenario) -> Option<Cow<'_, str>> {
    let text_of = registry::find(&scenario.protocol)?.texts?.text_of;
    match scenario.params.get(param(scenario)?) {
        Some(ParamValue::Name(code)) => Some(text_of(code)),
        _ => Some(Cow::Borrowed("")),
    }
}

/// What is wrong with a text, if it stood there instead.
pub fn mistake(record: &RunRecord, text: &str) -> Option<String> {
    let scenario = &record.scenario;
    let (protocol, name) = (registry::find(&scenario.protocol)?, param(scenario)?);
    let mut params = scenario.params.clone();
    params.insert(name.to_owned(), ParamValue::Name(text.to_owned()));
    let settings = (protocol.about)().settings(&params, &BTreeSet::new());
    let checked = settings.and_then(|settings| (protocol.about_with)(&settings, scenario.topology()));
    checked.err().map(|error| error.to_string()).or_else(|| {
        // One that stops as soon as it starts does not work either.
        let mut record = record.clone();
        set(&mut record.scenario, text);
        open(&record).ok().and_then(|run| stopped(&*run))
    })
}

/// Where a mistake is, by line and column from one, if its words say so.
pub use script::place_in;

/// The mistake in the text that has stopped a server, in the moment that is shown.
pub fn stopped(run: &dyn Run) -> Option<String> {
    let servers = (0..run.topology().servers).map(|index| run.node(NodeId::server(index)));
    servers.into_iter().find_map(|view| script::mistake_in(&view).map(str::to_owned))
}

/// What sets a text apart from another, in a few words: where its first line that the other has not differs from the
/// other's, as in `ANSWERS_WITHIN = 1000`. Nothing if it has no such line, or many.
pub fn set_apart(text: &str, other: &str) -> Option<String> {
    let mine = own_lines(text, other).next().filter(|_| own_lines(text, other).count() <= FEW)?;
    let theirs = own_lines(other, text).next().unwrap_or_default();
    let shared = mine.char_indices().zip(theirs.chars()).take_while(|((_, one), other)| one == other);
    let differs = shared.last().map_or(0, |((at, _), _)| at);
    let before = mine[..differs].char_indices().rev().nth(CONTEXT).map_or(0, |(at, _)| at);
    let from = mine[..before]
        .rfind(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .map_or(0, |at| at + 1);
    Some(mine[from..].trim_matches([' ', ';', '{']).to_owned())
}

/// Texts that differ in more lines are two different ones.
const FEW: usize = 3;
/// So many letters before a difference say what differs.
const CONTEXT: usize = 5;

fn own_lines<'a>(text: &'a str, other: &'a str) -> impl Iterator<Item = &'a str> {
    let is_code = |line: &&str| !line.is_empty() && !line.starts_with("//");
    let is_known = |line: &str| other.lines().any(|known| known.trim() == line);
    text.lines().map(str::trim).filter(is_code).filter(move |line| !is_known(line))
}

/// The lines that an event or an intervention has run, from one.
pub fn lines(run: &dyn Run, step: Step) -> BTreeSet<usize> {
    let mut again = run.fork();
    let before = step.0.checked_sub(1).map(Step);
    match before.map(|before| again.seek_step(before)) {
        Some(Ok(())) => next_lines(&mut *again),
        _ => BTreeSet::new(),
    }
}

/// Looks for the moments at which a line ran, an event at a time, up to the furthest known one.
pub struct LineSearch {
    line: usize,
    again: Box<dyn Run>,
    until: Step,
    found: Vec<Moment>,
}

impl LineSearch {
    /// Begins at the start of the run, or as many events before its end as are looked through.
    pub fn new(run: &dyn Run, line: usize) -> Self {
        let (mut again, known) = (run.fork(), run.known().step);
        let first = Step(known.0.saturating_sub(LOOKED_THROUGH));
        let until = if again.seek_step(first).is_ok() { known } else { again.step() };
        Self { line, again, until, found: Vec::new() }
    }

    /// Looks at one more event; says whether there are others.
    pub fn go_on(&mut self) -> bool {
        let before = self.again.step();
        if before >= self.until {
            return false;
        }
        if next_lines(&mut *self.again).contains(&self.line) {
            self.found.push(Moment { step: self.again.step(), time: self.again.now() });
        }
        self.again.step() > before
    }

    /// The line, from one.
    pub fn line(&self) -> usize {
        self.line
    }

    /// The moments so far, in order.
    pub fn found(&self) -> &[Moment] {
        &self.found
    }
}

/// Goes one step on, and gives the lines that it ran. Where nothing more happens, nothing runs.
fn next_lines(run: &mut dyn Run) -> BTreeSet<usize> {
    script::lines::run_by(|| {
        let _stopped = run.step_forward();
    })
}
