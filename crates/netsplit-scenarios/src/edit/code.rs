//! Scripted protocols: their source code, the errors in an edited script, and the lines that an event executed.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::model::Model;
use netsplit_protocols::script;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::describe::conventions;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::latency::Delay;
use netsplit_sim::note::Note;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, KeyChoice, Mix, Update, Workload};
use serde_json::json;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::document::versions::SCHEMA;
use crate::open::open;
use crate::registry;
use crate::registry::source::reader;

pub use crate::registry::source::is_unedited_classic;
pub use crate::registry::source::{param, text};

/// Maximum number of events that are searched for executions of a line.
pub const LOOKED_THROUGH: u64 = 5_000;

/// The file extension of scripts.
pub const ENDING: &str = registry::sequence_scripts::ENDING;
/// The scenario for starting a new protocol.
pub const NEW: &str = "script/new-protocol";
/// The starter script.
pub const START: &str = include_str!("start.rhai");

/// Whether a file name has the extension of a script.
pub fn is_named_so(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(ENDING)
}

/// The document of a scenario in which the servers run this script.
pub fn document(text: &str, servers: u16) -> String {
    let document = json!({
        "schema": SCHEMA, "title": script::title_of(text), "protocol": script::NAME, "behaviour": registry::behaviour(script::NAME),
        "nodes": servers, "clients": clients(text, servers), "until": "10s", "params": { "code": text },
    });
    document.to_string()
}

/// The clients for a script: two that read and update, or none if it does not serve clients. They use
/// different servers, or a store without any replication would look correct.
fn clients(text: &str, servers: u16) -> Vec<ClientSpec> {
    let texts = registry::find(script::NAME).and_then(|protocol| protocol.texts);
    let Some(model) = texts.and_then(|texts| (texts.model_of)(text)) else { return Vec::new() };
    let update = if model == Model::Counter.name() { Update::Increment } else { Update::Write };
    let mix = Mix { keys: 2, choice: KeyChoice::Uniform, reads_ppm: 500_000, update };
    let (start, think) = (SimTime::from_millis(500), Delay::Constant(SimDuration::from_millis(300)));
    let workload = Workload::Closed { start, think, mix, count: 100 };
    let client = |home| ClientSpec { home, roaming: false, workload: workload.clone() };
    vec![client(None), client((servers > 1).then(|| NodeId::server(1)))]
}

/// Replaces the script of a scenario. If the scenario has no clients, the first script that serves clients adds some.
pub fn set(scenario: &mut Scenario, text: &str) {
    let Some(name) = param(scenario) else { return };
    if scenario.clients.is_empty() {
        scenario.clients = clients(text, scenario.nodes);
    }
    scenario.set_param(name, ParamValue::Name(text.to_owned()));
}

/// The error, if any, that results from replacing the record's script with `text`.
pub fn mistake(record: &RunRecord, text: &str) -> Option<String> {
    compile_error(&record.scenario, text).or_else(|| {
        // A script that stops as soon as it starts does not work either.
        let mut record = record.clone();
        set(&mut record.scenario, text);
        open(&record).ok().and_then(|run| stopped(&*run))
    })
}

/// The error that prevents `text` from being the scenario's script, found without running it.
pub(crate) fn compile_error(scenario: &Scenario, text: &str) -> Option<String> {
    let (protocol, name) = (registry::find(&scenario.protocol)?, param(scenario)?);
    let mut params = scenario.params.clone();
    params.insert(name.to_owned(), ParamValue::Name(text.to_owned()));
    let settings = (protocol.about)().settings(&params, &BTreeSet::new());
    let checked = settings.and_then(|settings| (protocol.about_with)(&settings, scenario.topology()));
    checked.err().map(|error| error.to_string())
}

/// The line and column of an error (both starting at one), if its message includes them.
pub use script::place_in;

/// The error that has stopped a server at the current moment, or else the first error of the run so far.
pub fn stopped(run: &dyn Run) -> Option<String> {
    let error = |server| run.state_facts().server(server, &run.node(server)).error;
    let of_server = run.topology().servers().filter_map(error).find(|it| place_in(it).is_some());
    of_server.or_else(|| script::error_in(run))
}

/// The warnings about the scenario's script, each starting with its line and column.
pub fn warnings(scenario: &Scenario) -> Vec<String> {
    reader(scenario).map_or_else(Vec::new, |(texts, text)| (texts.warnings_of)(&text))
}

/// The lines of the statements in each function that the handlers of the scenario's script can reach.
pub fn statements(scenario: &Scenario) -> BTreeMap<String, BTreeSet<usize>> {
    reader(scenario).map_or_else(BTreeMap::new, |(texts, text)| (texts.statements_of)(&text))
}

/// Does the work, and adds the lines that the handlers of any script execute meanwhile.
pub fn trace<T>(lines: &mut BTreeSet<usize>, work: impl FnOnce() -> T) -> T {
    script::lines::trace(lines, work)
}

/// The units of work that the handlers of all scripts have done on this thread.
pub fn work_done() -> u64 {
    script::work::done()
}

/// Whether the protocol of a run is a script.
pub fn is_script(run: &dyn Run) -> bool {
    run.about().name == script::NAME
}

/// The story of a script's violated property quotes fields and messages, so its notes name values as those do.
pub fn sentence_in_story(run: &dyn Run, note: &Note) -> String {
    let quotes_script = is_script(run) && !run.violations().is_empty();
    if quotes_script { run.about().sentence_with_numbers(note) } else { run.about().sentence(note) }
}

/// The nodes that a note is about. A script may also name them in a text of its own.
pub fn nodes_of(run: &dyn Run, note: &Note) -> Vec<NodeId> {
    let typed = run.about().node_arguments(note.rule).into_iter();
    let in_texts = run.about().text_arguments(note).flat_map(|text| conventions::nodes_in(&text));
    typed.map(|place| NodeId::from_raw(note.args[place] as u16)).chain(in_texts).collect()
}

/// Whether a note is a line that a script has printed.
pub fn is_printed(run: &dyn Run, note: &Note) -> bool {
    is_script(run) && note.rule == script::PRINT_RULE
}

/// The lines that servers printed in this step, as sentences.
pub fn printed(run: &dyn Run, step: Step) -> Vec<String> {
    let notes = run.notes(step).iter().filter(|note| is_printed(run, note));
    notes.map(|note| run.about().sentence(note)).collect()
}

/// A short description of how one script differs from another: the differing part of its first line that the
/// other lacks, as in `ANSWERS_WITHIN = 1000`. `None` if there is no such line, or if there are many.
pub fn set_apart(text: &str, other: &str) -> Option<String> {
    let mine = own_lines(text, other).next().filter(|_| own_lines(text, other).count() <= FEW)?;
    let theirs = own_lines(other, text).next().unwrap_or_default();
    let shared = mine.char_indices().zip(theirs.chars()).take_while(|((_, one), other)| one == other);
    let differs = shared.last().map_or(0, |((at, _), _)| at);
    let before = mine[..differs].char_indices().rev().nth(CONTEXT).map_or(0, |(at, _)| at);
    let from = mine[..before].trim_end_matches(is_in_name).len();
    Some(mine[from..].trim_matches([' ', ';', '{'])).filter(|part| !part.is_empty()).map(str::to_owned)
}

/// The functions of a script that have a line which the other script lacks, in order.
pub fn changed_functions<'a>(text: &'a str, other: &'a str) -> Vec<&'a str> {
    let own: BTreeSet<&str> = own_lines(text, other).collect();
    let mut function = None;
    let mut changed: Vec<&str> = Vec::new();
    for line in text.lines().map(str::trim) {
        function = function_begun_by(line).or(function);
        if own.contains(line) {
            changed.extend(function);
        }
    }
    changed.dedup();
    changed
}

fn function_begun_by(line: &str) -> Option<&str> {
    let (name, _) = line.trim_start_matches("private ").strip_prefix("fn ")?.split_once('(')?;
    Some(name.trim())
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Scripts that differ in more lines than this count as unrelated.
const FEW: usize = 3;
/// Number of characters of context shown before a difference.
const CONTEXT: usize = 5;

fn own_lines<'a>(text: &'a str, other: &'a str) -> impl Iterator<Item = &'a str> {
    let is_code = |line: &&str| !line.is_empty() && !line.starts_with("//");
    let is_known = |line: &str| other.lines().any(|known| known.trim() == line);
    text.lines().map(str::trim).filter(is_code).filter(move |line| !is_known(line))
}

/// The lines that an event or an intervention executed, numbered from one.
pub fn lines(run: &dyn Run, step: Step) -> BTreeSet<usize> {
    let mut again = run.fork();
    let before = step.0.checked_sub(1).map(Step);
    match before.map(|before| again.seek_step(before)) {
        Some(Ok(())) => next_lines(&mut *again),
        _ => BTreeSet::new(),
    }
}

/// Searches for the moments at which a line was executed, one event at a time, up to the last known event.
pub struct LineSearch {
    line: usize,
    again: Box<dyn Run>,
    until: Step,
    found: Vec<Moment>,
}

impl LineSearch {
    /// Starts at the beginning of the run, or at most `LOOKED_THROUGH` events before its end.
    pub fn new(run: &dyn Run, line: usize) -> Self {
        let (mut again, known) = (run.fork(), run.known().step);
        let first = Step(known.0.saturating_sub(LOOKED_THROUGH));
        let until = if again.seek_step(first).is_ok() { known } else { again.step() };
        Self { line, again, until, found: Vec::new() }
    }

    /// Examines one more event. Returns whether the search should continue.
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

    /// The line number, starting at one.
    pub fn line(&self) -> usize {
        self.line
    }

    /// The moments found so far, in order.
    pub fn found(&self) -> &[Moment] {
        &self.found
    }
}

/// Advances one step and returns the lines that it executed; none if there are no more events.
fn next_lines(run: &mut dyn Run) -> BTreeSet<usize> {
    script::lines::run_by(|| {
        let _stopped = run.step_forward();
    })
}
