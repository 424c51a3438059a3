//! The built program, as a shell sees it: what it prints, what it writes, and how it exits.
#![expect(clippy::disallowed_methods, reason = "the ban is for the program, and not for its tests")]

mod agreeing;
mod asking;
mod class;
// Slurm scripts need a POSIX shell.
#[cfg(unix)]
mod clusters;
mod documents;
mod drawing;
mod errors;
mod evidence;
mod exams;
mod explaining;
mod exploring;
mod exporting;
mod fences;
mod figures;
mod file_kinds;
mod finding;
mod flowcharts;
mod grading;
mod help;
mod histories;
mod ignoring;
mod inconsistency;
mod judging;
mod losses;
// The examples are written for a POSIX shell.
#[cfg(unix)]
mod manual;
mod maps;
mod measuring;
mod misspelling;
mod namesakes;
mod one_judge;
mod options;
mod outages;
mod outcomes;
// Links and redirections need a POSIX shell.
#[cfg(unix)]
mod overwriting;
mod own_lessons;
mod replaying;
mod requirements;
mod review_claims;
mod reviewing;
mod running;
mod saved;
mod sequence_models;
mod sequences;
mod sheets;
mod shell;
mod site_tools;
mod sites;
mod sites_arithmetic;
mod sites_relations;
mod solving;
mod stored_traces;
mod strips;
mod summing_up;
mod totals;
mod transcripts;
mod typed_files;
mod useless;
mod varying;
mod verdicts;
mod writing;
