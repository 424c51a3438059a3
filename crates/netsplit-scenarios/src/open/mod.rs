//! From text to a record, and from a record to a live run.

mod names;
pub(crate) mod param_times;
mod preset;
mod validate;

use netsplit_sim::bounded::{list, whole};
use netsplit_sim::describe::About;
use netsplit_sim::describe::Settings;
use netsplit_sim::execution::Refused;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::setup::Setup;
use serde::Deserialize;
use serde_json::Value;

use self::param_times::resolve_param_times;
use self::validate::bad_setting;
use crate::document::defaults::{Defaults, inherit_link_settings};
use crate::document::error::OpenError;
use crate::document::expectation::Expectation;
use crate::document::json::parse;
use crate::document::run_record::{Entry, RunRecord};
use crate::document::versions::{self, ENGINE, FIRST_SCHEMA, SCHEMA};
use crate::document::written_form::read_part;
use crate::document::{Scenario, limits};
use crate::registry::{self, Registered};

/// Validates a record as untrusted input, without starting a run.
pub fn check(record: &RunRecord) -> Result<(), OpenError> {
    checked(record).map(|_| ())
}

/// Starts a run, after validating the record as untrusted input.
pub fn open(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    start(record, checked(record)?)
}

/// Starts a run from a record that was just parsed from a document, and was therefore already checked.
pub fn open_read(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    start(record, validate::validate(record)?)
}

/// Starts the run without property checking, to verify that checking does not affect it.
pub fn open_unwatched(record: &RunRecord) -> Result<Box<dyn Run>, OpenError> {
    let (protocol, settings) = checked(record)?;
    start(record, (protocol, settings.unwatched()))
}

/// Starts the run with other colours, letters or sentences, to verify that they do not affect it.
pub fn open_restyled(
    record: &RunRecord,
    restyle: fn(&'static About) -> &'static About,
) -> Result<Box<dyn Run>, OpenError> {
    let (protocol, settings) = checked(record)?;
    start(record, (protocol, settings.with_restyle(restyle)))
}

fn start(
    record: &RunRecord,
    (protocol, settings): (&'static Registered, Settings),
) -> Result<Box<dyn Run>, OpenError> {
    let started = (protocol.boot)(record.scenario.setup(), &settings, record.scheduled());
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
    /// The scenario as the kernel's `Setup`, without the protocol's parameters.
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
    /// The message kinds that have their own delay, by number. Validation rejects unknown names.
    fn kinds(&self) -> Vec<(u8, Delay)> {
        if self.network.kinds.is_empty() {
            return Vec::new();
        }
        let messages = registry::about_in(self).map_or(&[][..], |about| about.messages);
        let number = |name: &str| messages.iter().position(|kind| kind.name == name);
        let of = |(name, delay): &(String, Delay)| Some((number(name)? as u8, delay.clone()));
        self.network.kinds.iter().filter_map(of).collect()
    }
}

impl RunRecord {
    /// Parses a document from a file or an unpacked link. Omitted fields take the frozen defaults of its schema.
    pub fn from_json(text: &str) -> Result<Self, OpenError> {
        Self::from_document(parse(text)?, FIRST_SCHEMA)
    }

    /// Like `from_json`, but an omitted version means the current one. Links omit versions that equal the frozen
    /// defaults, whereas saved files name them, so a file without them was written by hand.
    pub(crate) fn from_file(text: &str) -> Result<Self, OpenError> {
        Self::from_handwritten(text, SCHEMA)
    }

    /// Like `from_file`, with the schema to assume if the document names none.
    pub(crate) fn from_handwritten(text: &str, assumed_schema: u32) -> Result<Self, OpenError> {
        let document = parse(text)?;
        let [omits_engine, omits_behaviour] =
            ["engine", "behaviour"].map(|name| document.get(name).is_none());
        let mut record = Self::from_document(document, assumed_schema)?;
        if omits_engine {
            record.scenario.engine = ENGINE;
        }
        if omits_behaviour && let Some(current) = registry::behaviour(&record.scenario.protocol) {
            record.scenario.behaviour = current;
        }
        Ok(record)
    }

    fn from_document(mut document: Value, assumed_schema: u32) -> Result<Self, OpenError> {
        if versions::schema_of(&document)?.unwrap_or(assumed_schema) > FIRST_SCHEMA {
            inherit_link_settings(&mut document);
        }
        validate::derive_participants(&mut document)?;
        preset::expand(&mut document)?;
        Defaults::frozen().fill(&mut document);
        let names = names::take(&mut document);
        let mut record = read_record(&document)?;
        resolve_param_times(&mut record.scenario);
        names::resolve(&names, &mut record)?;
        validate::validate(&record)?;
        Ok(record)
    }

    /// The pretty-printed document, with every field.
    pub fn to_json(&self) -> String {
        let mut document = self.written();
        names::name_orders(&mut document, self);
        let mut text = serde_json::to_string_pretty(&document).expect(PLAIN);
        text.push('\n');
        text
    }

    /// The document with every field: the scenario's fields and the run's own, in one object.
    fn written(&self) -> Value {
        let mut document = serde_json::to_value(&self.scenario).expect(PLAIN);
        self.scenario.write_extension(&mut document);
        document["schema"] = SCHEMA.into();
        document["script"] = serde_json::to_value(&self.script).expect(PLAIN);
        document["expect"] = serde_json::to_value(&self.expect).expect(PLAIN);
        document
    }

    /// The document on one line, omitting fields that equal the frozen defaults.
    pub(crate) fn to_slim_json(&self) -> String {
        let mut document = self.written();
        // Those are the first schema's defaults, so the result is in that schema, which every release reads.
        document["schema"] = FIRST_SCHEMA.into();
        Defaults::frozen().slim(&mut document);
        document.to_string()
    }
}

const PLAIN: &str = "all keys in a document are strings";

/// The fields that a run adds to its scenario. They share one JSON object with the scenario's fields.
#[derive(Deserialize)]
struct RunFields {
    #[serde(rename = "schema", deserialize_with = "whole::<1, { SCHEMA as u64 }, _, _>")]
    _schema: u32,
    #[serde(deserialize_with = "list::<{ limits::INTERVENTIONS }, _, _>")]
    script: Vec<Entry>,
    #[serde(deserialize_with = "list::<{ limits::EXPECTATIONS }, _, _>")]
    expect: Vec<Expectation>,
}

/// Reads a document that has every field, without validating the record.
pub(crate) fn read_record(document: &Value) -> Result<RunRecord, OpenError> {
    let beside = &[
        "schema",
        "script",
        "expect",
        "load",
        "faults",
        "warm_up",
        "access",
        "reconnect_after",
        "pacing",
        "lab",
        "moments",
        "sequence",
        "map",
    ];
    let mut scenario: Scenario = read_part(document, Some(beside)).map_err(of_a_scenario)?;
    scenario.read_extension(document)?;
    let RunFields { script, expect, .. } = read_part(document, None)?;
    Ok(RunRecord { scenario, script, expect })
}

/// Shortens the error for input that is not a scenario at all, instead of listing every field.
fn of_a_scenario(error: OpenError) -> OpenError {
    match error {
        OpenError::Bad { place, given, .. } if place.is_empty() => {
            let allowed = "an object with fields such as protocol, nodes and script".to_owned();
            OpenError::Bad { place: "a scenario".to_owned(), allowed, given }
        }
        error => error,
    }
}
