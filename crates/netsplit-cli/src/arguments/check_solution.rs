//! Arguments of `netsplit check-solution` and `netsplit check-lesson`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

/// Selects the links and the goals to check.
#[derive(Args, Debug)]
pub struct SolutionArguments {
    /// Links, or their parts after the #; for an exercise also .rhai files
    #[arg(required_unless_present = "file", value_name = "LINK")]
    pub links: Vec<String>,
    /// A class's submissions: a CSV table exported from a form, learning platform or spreadsheet, a list of names and
    /// links, or an answer sheet (- for standard input)
    #[arg(long, value_name = "FILE")]
    pub file: Vec<PathBuf>,
    /// The header of the one column that identifies a student [default: all names, addresses and ids together]
    #[arg(long, value_name = "HEADER", requires = "file")]
    pub student_column: Option<String>,
    /// The header or number of a column with students' answers; may be repeated [default: those with students' links]
    #[arg(long, value_name = "HEADER", requires = "file")]
    pub answer_column: Vec<String>,
    /// The number of the table's header among the rows that are not empty, or 0 if it has none [default: detected]
    #[arg(long, value_name = "N", requires = "file")]
    pub header_row: Option<usize>,
    /// Grade against this lesson, whichever a link names: a name from the gallery, or the file of your own
    #[arg(long, value_name = "LESSON")]
    pub lesson: Option<String>,
    /// Check only this goal, instead of the one that a link names or all goals
    #[arg(long, value_name = "NAME")]
    pub goal: Option<String>,
    /// Require the runs to use this student's seed, regardless of what a link claims
    #[arg(long, value_name = "ID")]
    pub student: Option<String>,
    /// Grade scripts against your own copy of an exercise: its file, its link, or the name of one in the gallery
    #[arg(long, value_name = "EXERCISE", conflicts_with_all = ["lesson", "goal"])]
    pub exercise: Option<String>,
    /// The seed of the search that grades an exercise [default: follows from the exercise and each solution]
    #[arg(long, value_name = "N", requires = "exercise")]
    pub seed: Option<u64>,
    /// Print CSV, with one row per link and goal
    #[arg(long)]
    pub csv: bool,
    /// Print CSV for a gradebook, with one row per student
    #[arg(long, value_name = "FORMAT", num_args = 0..=1, require_equals = true, default_missing_value = "plain")]
    #[arg(conflicts_with_all = ["goal", "student"])]
    pub totals: Option<TotalsFormat>,
    /// With --totals: the platform's list of participants, or an export of its gradebook, as CSV
    #[arg(long, value_name = "FILE", requires = "totals")]
    pub class_list: Option<PathBuf>,
    /// Give work that matches nobody in the class list to a student: its signature or file name, and the student's
    /// address, id or name; may be repeated
    #[arg(long, value_name = "WORK=STUDENT", requires = "class_list")]
    pub assign: Vec<String>,
}

/// Selects a lesson, and what to print if it passes.
#[derive(Args, Debug)]
pub struct LessonArguments {
    /// The lesson's Markdown (- for standard input)
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// If it passes, print only the end of the link for students
    #[arg(long)]
    pub link: bool,
    /// If it passes, print only the copy for students: its Markdown without the solutions
    #[arg(long, conflicts_with = "link")]
    pub for_students: bool,
}

/// The columns of `--totals`.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum TotalsFormat {
    /// All figures and notes, for spreadsheets
    Plain,
    /// For the gradebook of Canvas
    Canvas,
    /// For the gradebook of Moodle: percentages, without rows that would stop its import
    Moodle,
    /// The written answers instead of the marks, with one row per answer
    Answers,
}

pub(super) const HELP: &str = "\
A run counts if it matches the lesson's run, apart from what a solution may change: same protocol, same
parameters and flaws, same seed. Each difference is reported. A lesson whose front matter says `personal` has
a different seed for each student, so a copied answer does not count.

A table may use commas, semicolons or tabs. Its columns may be in any order, and links may be anywhere in an
answer. Every student is listed once, by the name or id in their row; if there is no link, the reason is given.
Rows are merged only if nothing that identifies a student differs. Standard error lists the columns used, the
merges, and the titles and totals that were skipped. The best attempt at each goal counts.

An answer sheet is checked again: its goals by running their links, its predictions against the lesson. A sheet
that was made from another version of the lesson gets no marks. Standard error names students with equal work.

With --totals, a goal is one point, and the exit code is 0 only if everybody has full marks. Standard error names
rows that an import could not assign and, with --class-list, the students who are missing.

With --exercise, only the student's code is taken from a link. It passes if a search finds no failure in the
exercise's number of runs; otherwise a link to the shrunk failing run is printed.

Examples:
  netsplit check-solution 'https://example.org/netsplit/#s=z1.…&lesson=first-cut/3&goal=two-leaders'
  netsplit check-solution --lesson first-cut --goal two-leaders '#s=z1.…'
  netsplit check-solution --file answers.csv --csv > marks.csv
  netsplit check-solution --file answers.csv --totals > gradebook.csv
  netsplit check-solution --file answers.csv --class-list participants.csv --totals=moodle > moodle.csv
  netsplit check-solution --file links.txt --lesson cap
  netsplit check-solution --file sheet-of-ada.md --student ada
  netsplit check-solution --exercise exercise.json --file answers.csv --csv > marks.csv

Exit codes: 0 every goal is met, 2 bad usage, 3 a goal is not met, a run does not count, a solution fails, or a
link in a file cannot be opened.";

pub(super) const LESSON_HELP: &str = "\
Every step must open, and every control and link must work. Exactly one choice of each prediction must come true.
Each goal must be met by its solution, and not by the untouched run.

Examples:
  netsplit check-lesson week-3.md
  netsplit check-lesson week-3.md --link
  netsplit check-lesson week-3.md --for-students > week-3.txt

Exit codes: 0 the lesson passes, 2 bad usage, 3 it has problems, which are listed with their lines.";
