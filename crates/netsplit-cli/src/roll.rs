//! The students of the files that the arguments name, matched with the class list if there is one.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use netsplit_grading::class::{self, Unmatched};
use netsplit_grading::class_list::{ClassList, Origin};
use netsplit_grading::handed_in::{self, Corrections, Paper, Submission};
use netsplit_grading::identical;

use crate::arguments::SolutionArguments;
use crate::diagnostics::{remarks, visible};
use crate::source;

/// Says in `err` how the list was read, who is missing, and which work needs `--assign`. Returns the students
/// who have handed in work, and whether the list has others.
pub(crate) fn students(
    arguments: &SolutionArguments,
    err: &mut dyn Write,
) -> Result<(Vec<Submission>, bool)> {
    let papers = crate::handed_in::all(arguments, err)?;
    let files = by_name(&papers);
    let Some(path) = &arguments.class_list else { return Ok((class::roll(&files, None).students, false)) };
    let mut list = read(path).with_context(|| format!("--class-list {}", path.display()))?;
    let unmatched = class::roll(&files, Some(&list)).unmatched;
    for decision in &arguments.assign {
        let (origin, member) =
            assignment(decision, &unmatched, &list).with_context(|| format!("--assign {decision}"))?;
        list.assigned.insert(origin, member);
    }
    let roll = class::roll(&files, Some(&list));
    for note in &roll.list_notes {
        writeln!(err, "netsplit: {}: {}", path.display(), visible(note))?;
    }
    for Unmatched { name, file, .. } in unmatched.iter().filter(|it| !list.assigned.contains_key(&it.origin))
    {
        writeln!(err, "netsplit: {}: use --assign to say who “{}” is", visible(file), visible(name))?;
    }
    for &member in &roll.missing {
        writeln!(err, "netsplit: nothing from {}", visible(&list.members[member].name))?;
    }
    Ok((roll.students, !roll.missing.is_empty()))
}

/// Says in `err` who has handed in the same work as another.
pub(crate) fn tell_equal_work(papers: &[(String, Paper)], err: &mut dyn Write) -> Result<()> {
    remarks(&identical::warnings(&class::roll(&by_name(papers), None).students), err)
}

fn by_name(papers: &[(String, Paper)]) -> Vec<(&str, &Paper)> {
    papers.iter().map(|(file, paper)| (file.as_str(), paper)).collect()
}

fn read(path: &Path) -> Result<ClassList> {
    let paper = handed_in::read(&source::read(path, None)?, &Corrections::default());
    ClassList::of(&paper)
        .context("expected a table with each student's email address or id, and without answers")
}

fn assignment(decision: &str, unmatched: &[Unmatched], list: &ClassList) -> Result<(Origin, usize)> {
    let (work, student) = decision.rsplit_once('=').context("expected WORK=STUDENT")?;
    let found = Vec::from_iter(unmatched.iter().filter(|it| it.name == work || it.file == work));
    match (&found[..], &Vec::from_iter(list.called(student))[..]) {
        ([work], [member]) => Ok((work.origin, *member)),
        ([], _) => bail!("no unmatched work has the signature or file name “{work}”"),
        ([_], []) => bail!("the class list has no “{student}”"),
        ([_], _) => bail!("several students are called “{student}”; give an address or id"),
        _ => bail!("“{work}” fits several pieces of work; give a file name, and rename files that share one"),
    }
}
