//! The client history of a file or a run, with everything needed to check, describe and export it.

use std::io::{self, Write};
use std::sync::Arc;

use anyhow::{Context, Result, bail, ensure};
use netsplit_checkers::history::{History, Row};
use netsplit_checkers::model::Model;
use netsplit_formats::history::alternatives::Alternatives;
use netsplit_formats::history::initial::Initial;
use netsplit_formats::history::reading::Reading;
use netsplit_formats::history::{self, Band, Clock, ExportHistory, Imported, Lines, Names};
use netsplit_scenarios::assessment::{ClientHistory, Writes};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::judge;
use netsplit_sim::run::Run;
use netsplit_view::history::account::{Fault, FaultKind};
use netsplit_view::history::losses;
use netsplit_view::history::{Account, naming};

/// A client history.
pub(crate) struct Case {
    /// The display name.
    pub(crate) title: String,
    /// The history as the page presents it.
    pub(crate) account: Account,
    /// The names of keys and processes in files.
    names: Names,
    /// The clients, whose history may be more than that of the account.
    pub(crate) clients: ClientHistory,
    /// The faults that were injected.
    bands: Vec<Band>,
    /// The location of each operation in the file; empty for a run.
    lines: Vec<Lines>,
    /// Notes about the file, as sentences.
    pub(crate) remarks: Vec<String>,
    /// The fate of acknowledged writes, as sentences, if the replicas agree.
    pub(crate) losses: Vec<String>,
    /// Whether one of them is lost.
    pub(crate) has_lost_write: bool,
    /// The kind of object stored under each key.
    pub(crate) model: Model,
    /// The value that every key starts with, unless it starts empty.
    pub(crate) initial: Option<Initial>,
    /// What other readings of the file give.
    pub(crate) alternatives: Alternatives,
    /// The number of reads whose result is unknown.
    pub(crate) unchecked_reads: usize,
    /// The note about those reads.
    pub(crate) remark_on_nil: Option<String>,
}

impl Case {
    /// Parses a history. By default, the model is inferred from its operations.
    pub(crate) fn of_text(title: &str, text: &str, model: Option<Model>, reading: Reading) -> Result<Self> {
        let found = history::find_with(text, &reading).with_context(|| title.to_owned())?;
        let remarks = found.remarks();
        let remark_on_nil = found.remark_on_nil();
        let imported = found.imported;
        let model = model.or(imported.model).unwrap_or(Model::Register);
        imported.fits(model).with_context(|| title.to_owned())?;
        let mut alternatives = found.alternatives;
        if let Some(initial) = &reading.initial {
            ensure!(
                initial.fits(model),
                "{title}: the model {} cannot start with {initial}; --initial needs --model register or cas-register, \
                 or a number and --model counter",
                model.name()
            );
            alternatives.map(|history| initial.rename(model, history));
        }
        let account = account(&imported);
        let Imported { names, bands, lines, .. } = imported;
        Ok(Self {
            title: title.to_owned(),
            clients: ClientHistory::of_file(Arc::clone(&account.history)),
            account,
            names,
            bands,
            lines,
            remarks,
            losses: Vec::new(),
            has_lost_write: false,
            model,
            initial: reading.initial,
            alternatives,
            unchecked_reads: found.unchecked_reads,
            remark_on_nil,
        })
    }

    /// The history that the clients of a run have observed up to its cursor.
    pub(crate) fn of_run(
        title: &str,
        scenario: &Scenario,
        run: &dyn Run,
        model: Option<Model>,
    ) -> Result<Self> {
        let Some(history) = judge::history(run, run.step()) else {
            bail!(
                "this run is so long that its first operations were discarded; use --until to check part of it"
            );
        };
        let model = model.or_else(|| judge::model(scenario)).unwrap_or(Model::Register);
        if let Some(row) = history.operations().iter().position(|operation| !model.has(&operation.request)) {
            bail!("operation {} of this run is not supported by the model {}", row + 1, model.name());
        }
        let names = Names::of_run(&history);
        let clients = ClientHistory::whole(run, history);
        let account = Account::of_run(run, Arc::clone(&clients.history));
        let band = |fault: &Fault| Band { label: fault.label.clone(), from: fault.from, to: fault.to };
        let bands = account.faults.iter().map(band).collect();
        let writes = Writes::of(run);
        let has_lost_write = writes.lost().next().is_some();
        let losses =
            writes.missing.iter().map(|(row, fate)| losses::sentence(run, &account, *row, *fate)).collect();
        Ok(Self {
            title: title.to_owned(),
            account,
            names,
            clients,
            bands,
            lines: Vec::new(),
            remarks: Vec::new(),
            losses,
            has_lost_write,
            model,
            initial: None,
            alternatives: Alternatives::default(),
            unchecked_reads: 0,
            remark_on_nil: None,
        })
    }

    /// Writes the notes about the file to `err`, separate from the output that scripts parse.
    pub(crate) fn remark(&self, err: &mut dyn Write) -> io::Result<()> {
        self.remarks.iter().try_for_each(|remark| writeln!(err, "netsplit: {}: {remark}", self.title))
    }

    /// Restricts the history to one key, which then needs no name.
    pub(crate) fn of_key(mut self, name: Option<&str>) -> Result<Self> {
        let Some(name) = name else { return Ok(self) };
        ensure!(self.names.keys != [""], "{}: this history has no keys; leave out --key", self.title);
        let is_named = |known: &String| known == name || known.strip_prefix(':') == Some(name);
        let Some(key) = self.names.keys.iter().position(is_named) else {
            bail!("{}: there is no key {name}; the keys are {}", self.title, self.names.keys.join(", "));
        };
        let restricted = |history: &History| {
            let operations = history.operations().iter().filter(|operation| operation.key.0 as usize == key);
            History::new(operations.cloned().collect()).expect("a subset of a history is valid")
        };
        self.account.history = Arc::new(restricted(&self.account.history));
        self.alternatives.map(restricted);
        self.lines.clear();
        Ok(self)
    }

    /// The history in the form that exporters take.
    pub(crate) fn export_history(&self) -> ExportHistory<'_> {
        ExportHistory {
            history: &self.account.history,
            names: &self.names,
            bands: &self.bands,
            model: self.model,
        }
    }

    /// The lines on which an operation appears, if it came from a file.
    pub(crate) fn lines(&self, row: Row) -> Option<Lines> {
        self.lines.get(row).copied()
    }
}

/// Converts an imported file to the form that the page presents.
fn account(imported: &Imported) -> Account {
    let clock = match imported.clock {
        Clock::Nanoseconds => naming::Clock::Nanoseconds,
        Clock::Lines => naming::Clock::Lines,
        Clock::Rows => naming::Clock::Rows,
    };
    let Names { keys, processes } = &imported.names;
    let fault = |Band { label, from, to }: &Band| Fault {
        kind: FaultKind::Other,
        label: label.clone(),
        from: *from,
        to: *to,
    };
    let faults = imported.bands.iter().map(fault).collect();
    Account::of_file(Arc::new(imported.history.clone()), keys, processes, clock, faults)
}
