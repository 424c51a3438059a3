//! Exports the run up to its cursor for other tools.

use std::sync::Arc;

use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_checkers::words;
use netsplit_formats::history::{Band, ExportHistory, Names};
use netsplit_formats::mermaid::{self, Diagram};
use netsplit_formats::{ExportError, jepsen, porcupine, shiviz, trace};
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_scenarios::registry::judge;
use netsplit_sim::event::Event;
use netsplit_sim::run::Run;
use netsplit_view::history::Account;
use netsplit_view::text::sentence;
use netsplit_words::{in_english, say};

use crate::state::model::Model;

/// An exported run.
pub struct Written {
    /// The text to save or copy.
    pub text: String,
    /// A note for the user about the export.
    pub remark: Option<String>,
}

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Every event as a line of JSON.
    Trace,
    /// A log with vector clocks.
    Shiviz,
    /// A sequence diagram.
    Mermaid,
    /// The client history.
    Edn,
    /// The client history with the order that explains it, as an HTML page.
    Html,
    /// The same history and order as JSON.
    Porcupine,
    /// The service map.
    Flowchart,
}

impl Format {
    /// The formats of a run without a service map.
    pub const ALL: [Self; 6] =
        [Self::Trace, Self::Shiviz, Self::Mermaid, Self::Edn, Self::Html, Self::Porcupine];

    /// The display name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Trace => say!("JSON lines"),
            Self::Shiviz => say!("ShiViz log"),
            Self::Mermaid => say!("Mermaid diagram"),
            Self::Edn => say!("Jepsen history"),
            Self::Html => say!("History as a page"),
            Self::Porcupine => say!("Porcupine data"),
            Self::Flowchart => say!("Mermaid flowchart"),
        }
    }

    /// Describes what the format is for.
    pub fn purpose(self) -> &'static str {
        match self {
            Self::Trace => {
                say!(
                    "One event per line: for scripts, notebooks and netsplit replay, which repeats the run and \
                     compares the results."
                )
            }
            Self::Shiviz => {
                say!(
                    "Events with vector clocks: ShiViz shows what each node could know, and searches for message \
                     patterns."
                )
            }
            Self::Mermaid => {
                say!("A sequence diagram as text: Markdown pages and wikis render it.")
            }
            Self::Flowchart => {
                say!(
                    "The service map with its settings, as text: Markdown pages render it, and this page opens it again."
                )
            }
            Self::Edn => {
                say!(
                    "What the clients saw, in Jepsen's format: for Jepsen's checkers and for netsplit check."
                )
            }
            Self::Html => {
                say!(
                    "What the clients saw, with the verdict and an order that explains their answers: opens in \
                     any browser."
                )
            }
            Self::Porcupine => {
                say!(
                    "The same history as JSON, in the format that Porcupine embeds in its visualisation page: \
                     for scripts."
                )
            }
        }
    }

    /// The file extension and MIME type.
    pub const fn file(self) -> (&'static str, &'static str) {
        match self {
            Self::Trace => ("jsonl", "application/jsonl"),
            Self::Shiviz => ("log", "text/plain"),
            Self::Mermaid | Self::Flowchart => ("mmd", "text/plain"),
            Self::Edn => ("edn", "application/edn"),
            Self::Html => ("html", "text/html"),
            Self::Porcupine => ("json", "application/json"),
        }
    }

    /// Exports the run up to the cursor in this format, or returns an error message.
    pub fn write(self, model: &Model) -> Result<Written, String> {
        let (run, record) = (model.session().run(), model.session().record());
        let mut out = Vec::new();
        match self {
            Self::Trace => trace::write(record, run, tell, &mut out).map_err(explain)?,
            Self::Shiviz => shiviz::write(run, tell, &mut out).map_err(explain)?,
            Self::Mermaid => {
                let Diagram { text, left_out, .. } =
                    mermaid::draw(run, tell).map_err(|error| error.to_string())?;
                return Ok(Written { text, remark: left_out.sentence() });
            }
            Self::Flowchart => {
                return Ok(Written {
                    text: super::flowchart::export(model.session().scenario())?,
                    remark: None,
                });
            }
            Self::Edn | Self::Html | Self::Porcupine => self.history(model, &mut out)?,
        }
        let text = String::from_utf8(out).map_err(|error| error.to_string())?;
        Ok(Written { text, remark: None })
    }

    fn history(self, model: &Model, out: &mut Vec<u8>) -> Result<(), String> {
        let (run, scenario) = (model.session().run(), model.session().scenario());
        let found = judge::history(run, run.step()).zip(judge::model(scenario));
        let Some((history, model)) = found else {
            return Err(say!("This run has no client history to share.").to_owned());
        };
        let names = Names::of_run(&history);
        let clients = ClientHistory::whole(run, history);
        let account = Account::of_run(run, Arc::clone(&clients.history));
        let band = |fault: &netsplit_view::history::account::Fault| Band {
            label: fault.label.clone(),
            from: fault.from,
            to: fault.to,
        };
        let bands: Vec<Band> = account.faults.iter().map(band).collect();
        let told = ExportHistory { history: &account.history, names: &names, bands: &bands, model };
        let judge = |claim| clients.check(claim, Budget::USUAL);
        let written = match self {
            Self::Edn => jepsen::write(&told, out),
            Self::Html => in_english(|| {
                let claim = Consistency::headline(model);
                let verdict = judge(claim);
                let says = words::verdict(&account, claim, &account.history, &verdict);
                porcupine::write_page(&told, verdict.order(), &scenario.title, &says, out)
            }),
            _ => porcupine::write(&told, judge(Consistency::Linearizable(model)).order(), out),
        };
        written.map_err(|error| error.to_string())
    }
}

fn tell(run: &dyn Run, event: &Event) -> String {
    sentence::text(run, event)
}

fn explain(error: ExportError) -> String {
    error.to_string()
}
