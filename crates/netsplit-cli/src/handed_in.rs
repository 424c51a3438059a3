//! Reads the files that a class has handed in, and accounts for their rows and columns.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use netsplit_grading::handed_in::{self, Corrections, Layout, NoStudents, Paper, Submission};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::input::text::NotText;

use crate::arguments::SolutionArguments;
use crate::source;

/// Everything that the arguments name, each with the name of its file.
pub(crate) fn all(arguments: &SolutionArguments, err: &mut dyn Write) -> Result<Vec<(String, Paper)>> {
    let mut papers = Vec::new();
    for what in &arguments.links {
        let is_script = code::is_named_so(what);
        papers.push((
            String::new(),
            if is_script { read(Path::new(what), arguments, err)? } else { Paper::of(typed(what)) },
        ));
    }
    for file in &arguments.file {
        let name = name_of(file);
        let paper = match read(file, arguments, err) {
            // One student's PDF must not keep the others from their marks.
            Err(error)
                if arguments.totals.is_some()
                    && arguments.file.len() > 1
                    && (error.is::<NotText>() || error.is::<NoStudents>()) =>
            {
                Paper::of(Submission::unreadable(&name, error.root_cause().to_string()))
            }
            paper => paper?,
        };
        papers.push((name, paper));
    }
    Ok(papers)
}

/// What a file is called in the marks.
pub(crate) fn name_of(file: &Path) -> String {
    file.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// A link on the command line.
pub(crate) fn typed(what: &str) -> Submission {
    Submission::of_link(first_link(what).unwrap_or_else(|| what.to_owned()))
}

/// Reads a file, and says in `err` how.
pub(crate) fn read(file: &Path, arguments: &SolutionArguments, err: &mut dyn Write) -> Result<Paper> {
    let name = file.display().to_string();
    if arguments.exercise.is_some() && code::is_named_so(&name) {
        let text = source::read(file, Some(limits::DOCUMENT_BYTES)).context(name.clone())?;
        return Ok(Paper::of(Submission::of_script(&name, text)));
    }
    let paper =
        source::read(file, None).and_then(|text| corrected(&text, arguments)).context(name.clone())?;
    for note in paper.layout.iter().flat_map(account).chain(paper.notes.clone()) {
        writeln!(err, "netsplit: {name}: {}", note.replace(char::is_control, " "))?;
    }
    Ok(paper)
}

fn corrected(text: &str, arguments: &SolutionArguments) -> Result<Paper> {
    let mut corrections = Corrections { header_row: arguments.header_row, ..Corrections::default() };
    let paper = handed_in::read(text, &corrections);
    ensure!(!paper.students.is_empty(), NoStudents);
    if paper.students[0].sheet.is_some()
        || arguments.student_column.is_none() && arguments.answer_column.is_empty()
    {
        return Ok(paper);
    }
    corrections.student =
        arguments.student_column.as_ref().map(|it| column(&paper, "--student-column", it)).transpose()?;
    let answers = arguments.answer_column.iter().map(|it| column(&paper, "--answer-column", it));
    corrections.answers = Some(answers.collect::<Result<Vec<_>>>()?).filter(|it| !it.is_empty());
    Ok(handed_in::read(text, &corrections))
}

/// The position of the column with this header or number.
fn column(paper: &Paper, option: &str, header: &str) -> Result<usize> {
    let Layout { headers, .. } =
        paper.layout.as_ref().with_context(|| format!("{option} needs a table, but this is a list"))?;
    let numbered = || header.parse::<usize>().ok()?.checked_sub(1).filter(|it| *it < headers.len());
    let found = headers.iter().position(|it| it.to_lowercase() == header.to_lowercase()).or_else(numbered);
    found.with_context(|| {
        format!("{option}: there is no column “{header}”; choose one of “{}”", headers.join("”, “"))
    })
}

fn account(layout: &Layout) -> Vec<String> {
    let header = match layout.header_row {
        0 => "there is no header (--header-row)".to_owned(),
        row => format!("the header is row {row} (--header-row): {}", layout.first_rows[row - 1]),
    };
    let columns = [("answers are read from", &layout.answers), ("links are ignored in", &layout.ignored)];
    let columns = columns.into_iter().filter(|(_, columns)| !columns.is_empty());
    [header]
        .into_iter()
        .chain(columns.map(|(what, it)| format!("{what} {} (--answer-column)", layout.named(it))))
        .collect()
}
