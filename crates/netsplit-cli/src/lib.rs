//! The command line: runs links, files and gallery scenarios, exports them, and replays traces.
//!
//! | concept | module |
//! |---|---|
//! | commands and options | [`arguments`] |
//! | exit statuses | [`exit`], `inconsistency`, `expected_of_runs` |
//! | turning input into a run, a history or solutions | `source`, `target`, `case`, `handed_in`, `fences`, `file_kind` |
//! | which files may be replaced | `files`, `picture_folder` |
//! | running, exporting, replaying, checking, exploring | `command`, `driver` |
//! | output | `output`, `report`, `outcome`, `search_report`, `judged`, `expected`, `staleness`, `outliers`, `part_table`, `progress` |
//!
//! Like the page, this crate is independent of any protocol, and it uses the page's wording:
//!
//! ```
//! use netsplit_cli::exit::Exit;
//!
//! let mut printed = Vec::new();
//! let words = ["netsplit", "run", "raft/first-election", "--digest"];
//! let exit = netsplit_cli::run(words, &mut printed, &mut std::io::sink());
//! assert_eq!((exit, printed.len()), (Exit::Fine, 17)); // 16 hex digits and the end of the line
//! ```
#![warn(missing_docs)]

pub mod arguments;
mod case;
mod columns;
mod command;
pub mod correctness;
mod diagnostics;
mod driver;
mod duration;
pub mod exit;
mod expected;
mod expected_of_runs;
mod explanation;
mod fences;
mod file_kind;
mod files;
mod futile_offers;
mod handed_in;
mod image;
mod inconsistency;
mod judged;
mod outcome;
mod outliers;
mod output;
mod part_table;
mod picture_folder;
mod progress;
mod report;
mod requirement;
mod roll;
mod search_report;
mod sequence_report;
mod site_tool;
mod source;
mod splice;
mod staleness;
mod study_report;
mod summary;
mod target;
mod transcript;

use std::ffi::OsString;
use std::io::Write;

use clap::Parser;

use arguments::Arguments;
use exit::Exit;

/// Runs a command line whose first word is the program name. Results go to `out`, and errors to `err`.
pub fn run(
    words: impl IntoIterator<Item = impl Into<OsString> + Clone>,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Exit {
    match Arguments::try_parse_from(words) {
        Ok(arguments) => {
            files::begin_command();
            let done = command::run(arguments.command, out, err);
            exit::report(done, err)
        }
        Err(refused) => exit::refused(&refused, out, err),
    }
}
