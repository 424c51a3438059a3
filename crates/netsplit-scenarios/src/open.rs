//! From text to a record, and from a record to a live run.

use netsplit_sim::bounded::{list, whole};
use netsplit_sim::describe::Settings;
use netsplit_sim::execution::Refused;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;
use serde::Deserialize;
use serde_json::Value;

use crate::defaults::Defaults;
use crate::document::Scenario;
use crate::error::OpenError;
use crate::expectation::Expectation;
use crate::limits;
use crate::registry::{self, Boot, Registered};
use crate::run_record::{Entry, RunRecord};
use crate::validate::{self, bad_setting};
use crate::versions::{self, SCHEMA};
use crate::written_form::read_part;

/// Checks a record like one from a stranger, without starting it.
pub fn check(record: &RunRecord) -> Result<(), OpenError> {
    checked(record).map(|_| ())
}

/// Starts a run. The record is checked like one from a stranger.
pub fn open(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    start(record, checked(record)?, |protocol| protocol.boot)
}

/// Starts a run whose record was just read from a document: reading it has checked it.
pub fn open_read(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    start(record, validate::validate(record)?, |protocol| protocol.boot)
}

/// The same run with nobody checking its properties, to see that checking them changes nothing.
#[cfg(not(target_arch = "wasm32"))]
#[inline]
pub fn open_unwatched(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    start(record, checked(record)?, registry::boot_unwatched)
}

fn start(
    record: &RunRecord,
    (protocol, settings): (&'static Registered, Settings),
    boot: impl Fn(&Registered) -> Boot,
) -> Result<Box<dyn Run>, OpenError> {
    let started = boot(protocol)(record.scenario.setup(), &settings, record.scheduled());
    started.map_err(|refused| match refused {
        Refused::Setting(error) => bad_setting(error),
        Refused::Intervention(error) => {
            OpenError::Impossible { place: "script".to_owned(), problem: error.to_string() }
        }
    })
}

fn checked(record: &RunRecord) -> Result<(&'static Registered, Settings), OpenError> {
    read_record(&record.written())?;
    validate::validate(record)
}

impl Scenario {
    /// The kernel's form of it, without the protocol's parameters.
    pub fn setup(&self) -> Setup {
        Setup {
            seed: self.seed,
            until: self.until,
            servers: self.nodes,
            clients: self.clients.clone(),
            link: self.network.link.clone(),
            links: self.network.links.clone(),
            kinds: self.kinds(),
            under_way: self.network.under_way,
            disk: self.disk.clone(),
            clocks: self.clocks.iter().map(|clock| (clock.node, clock.offset, clock.drift_ppm)).collect(),
        }
    }
}

impl Scenario {
    /// The kinds of messages with a delay of their own, by number; validation refuses unknown names.
    fn kinds(&self) -> Vec<(u8, Delay)> {
        let messages = registry::about_in(self).map_or(&[][..], |about| about.messages);
        let number = |name: &str| messages.iter().position(|kind| kind.name == name);
        let of = |(name, delay): &(String, Delay)| Some((number(name)? as u8, delay.clone()));
        self.network.kinds.iter().filter_map(of).collect()
    }
}

impl RunRecord {
    /// Reads a document: a file, or what a link unpacks to. What it leaves out has the frozen default of
    /// its schema.
    pub fn from_json(text: &str) -> Result<Self, OpenError> {
        let mut document = parse(text)?;
        versions::upgrade(&document)?;
        Defaults::frozen().fill(&mut document);
        let record = read_record(&document)?;
        validate::validate(&record)?;
        Ok(record)
    }

    /// The document with every field, laid out for people.
    pub fn to_json(&self) -> String {
        let mut text = serde_json::to_string_pretty(&self.written()).expect(PLAIN);
        text.push('\n');
        text
    }

    /// The document with every field: those of the scenario, and the run's own beside them.
    fn written(&self) -> Value {
        let mut document = serde_json::to_value(&self.scenario).expect(PLAIN);
        document["schema"] = SCHEMA.into();
        document["script"] = serde_json::to_value(&self.script).expect(PLAIN);
        document["expect"] = serde_json::to_value(&self.expect).expect(PLAIN);
        document
    }

    /// The document without what equals the frozen defaults, in one line.
    pub(crate) fn to_slim_json(&self) -> String {
        let mut document = self.written();
        Defaults::frozen().slim(&mut document);
        document.to_string()
    }
}

const PLAIN: &str = "a document has no keys but texts";

/// What a run has beside its scenario. These fields stand in one object with the scenario's.
#[derive(Deserialize)]
struct Beside {
    #[serde(rename = "schema", deserialize_with = "whole::<1, { SCHEMA as u64 }, _, _>")]
    _schema: u32,
    #[serde(deserialize_with = "list::<{ limits::INTERVENTIONS }, _, _>")]
    script: Vec<Entry>,
    #[serde(deserialize_with = "list::<{ limits::EXPECTATIONS }, _, _>")]
    expect: Vec<Expectation>,
}

fn read_record(document: &Value) -> Result<RunRecord, OpenError> {
    let scenario = read_part(document, Some(&["schema", "script", "expect"])).map_err(of_a_scenario)?;
    let Beside { script, expect, .. } = read_part(document, None)?;
    Ok(RunRecord { scenario, script, expect })
}

/// What is no scenario at all is told in fewer words than the names of all its fields.
fn of_a_scenario(error: OpenError) -> OpenError {
    match error {
        OpenError::Bad { place, given, .. } if place.is_empty() => {
            let allowed = "an object with fields such as protocol, nodes and script".to_owned();
            OpenError::Bad { place: "a scenario".to_owned(), allowed, given }
        }
        error => error,
    }
}

pub(crate) fn parse(text: &str) -> Result<Value, OpenError> {
    if text.len() > limits::DOCUMENT_BYTES {
        return Err(OpenError::TooLarge(limits::DOCUMENT_BYTES));
    }
    if depth(text) > limits::DEPTH {
        return Err(OpenError::TooDeep(limits::DEPTH));
    }
    serde_json::from_str(text)
        .map_err(|error| OpenError::NotJson { line: error.line(), column: error.column() })
}

/// How deep the brackets of a text nest, those inside of strings left aside.
fn depth(text: &str) -> usize {
    let (mut depth, mut deepest, mut quoted, mut escaped) = (0_usize, 0, false, false);
    for byte in text.bytes() {
        match byte {
            _ if escaped => escaped = false,
            b'\\' if quoted => escaped = true,
            b'"' => quoted = !quoted,
            b'[' | b'{' if !quoted => depth += 1,
            b']' | b'}' if !quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(depth);
    }
    deepest
}
