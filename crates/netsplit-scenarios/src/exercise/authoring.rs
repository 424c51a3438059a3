//! Makes an exercise from a working solution in which markers say what to blank out.

use std::ops::Range;

use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::outline::{Definition, Outline};
use super::{CHECKS, Exercise, ExerciseError, split_at_checks};
use crate::document::error::LinkError;
use crate::document::limits;
use crate::document::run_record::RunRecord;
use crate::edit::{code, own_script};
use crate::faults::whole_faults::is_fault;

pub(super) const BEGIN: &str = "// BEGIN SOLUTION";
pub(super) const END: &str = "// END SOLUTION";

impl Exercise {
    /// Makes an exercise from a run of a solution. Its leading comment is the title and the task. Without a line
    /// `// CHECKS`, the checks are its properties, its declarations and whatever they need.
    pub fn from_solution(solution: &RunRecord, runs: u64) -> Result<Self, ExerciseError> {
        let script = code::text(&solution.scenario).ok_or(ExerciseError::NoScript)?.replace("\r\n", "\n");
        let (title, (task, body)) = (own_script::title(&script), task_and_body(&script));
        let (text, checks) = text_and_checks(&body)?;
        let (blanked_text, blanked_checks) = text_and_checks(&blanked(&body)?)?;
        if checks != blanked_checks {
            return Err(ExerciseError::BlankInChecks);
        }
        let (skeleton, record) = (skeleton(&title, &blanked_text), scenario_of(solution, title));
        let exercise = Self {
            task,
            level: None,
            runs,
            sizes: Vec::new(),
            exhaustive: Vec::new(),
            skeleton,
            checks,
            record,
        };
        // The solution comes first, because the teacher can see its line numbers.
        exercise.record_with(&text).map_err(|error| ExerciseError::Solution(error.to_string()))?;
        let exercise = exercise.validated()?;
        if exercise.fragment().to_string().len() > limits::FRAGMENT_BYTES {
            return Err(LinkError::TooLong(limits::FRAGMENT_BYTES).into());
        }
        Ok(exercise)
    }
}

/// The script with markers around these lines, which are numbered from zero. Blocks that they overlap are merged.
pub fn blank_out(script: &str, lines: Range<usize>) -> String {
    let all = Vec::from_iter(script.split('\n'));
    let Some(chosen) = all.get(lines.clone()).filter(|chosen| !chosen.is_empty()) else {
        return script.to_owned();
    };
    let is_in_block = |before: usize| {
        all[..before].iter().rfind(|line| is_block_marker(line)).is_some_and(|line| line.trim() == BEGIN)
    };
    let [begin, end] = [BEGIN, END].map(|marker| [indentation(chosen[0]), marker].concat());
    let mut marked = all[..lines.start].to_vec();
    marked.extend((!is_in_block(lines.start)).then_some(begin.as_str()));
    marked.extend(chosen.iter().filter(|line| !is_block_marker(line)));
    marked.extend((!is_in_block(lines.end)).then_some(end.as_str()));
    marked.extend(&all[lines.end..]);
    marked.join("\n")
}

/// The leading comment as paragraphs, and the script with empty lines in its place.
fn task_and_body(script: &str) -> (String, String) {
    let mut lines = Vec::from_iter(script.split('\n'));
    let leading = lines.iter_mut().skip_while(|line| line.trim().is_empty());
    let mut task = String::new();
    for line in leading.take_while(|line| is_prose(line)) {
        let words = std::mem::take(line).trim().trim_start_matches('/');
        let starts_line = words.is_empty() || words.starts_with("  ") || words.starts_with(" - ");
        task.push(if starts_line || task.ends_with('\n') { '\n' } else { ' ' });
        task.push_str(words.trim_prefix(' '));
    }
    (task.trim().to_owned(), lines.join("\n"))
}

/// The script with each block of the solution reduced to its first marker.
fn blanked(script: &str) -> Result<String, ExerciseError> {
    let (mut kept, mut begun, mut hides_code) = (Vec::new(), None, false);
    for (number, line) in (1..).zip(script.split('\n')) {
        match (line.trim(), begun) {
            (BEGIN, None) => {
                begun = Some(number);
                kept.push(line);
            }
            (END, Some(_)) => begun = None,
            (END, None) => return Err(ExerciseError::Unbalanced(number)),
            (BEGIN | CHECKS, Some(begin)) => return Err(ExerciseError::Unbalanced(begin)),
            (_, None) => kept.push(line),
            (hidden, Some(_)) => hides_code |= !hidden.is_empty() && !hidden.starts_with("//"),
        }
    }
    match begun {
        Some(begin) => Err(ExerciseError::Unbalanced(begin)),
        None if hides_code => Ok(kept.join("\n")),
        None => Err(ExerciseError::NothingBlanked),
    }
}

/// The student's part of a script, with unchanged line numbers, and the teacher's.
pub(super) fn text_and_checks(script: &str) -> Result<(String, String), ExerciseError> {
    if let Some((text, checks)) = split_at_checks(script) {
        return Ok((text.to_owned(), [checks.trim(), "\n"].concat()));
    }
    let mut lines = Vec::from_iter(script.split('\n'));
    let mut checks = vec![CHECKS];
    let outline = Outline::of(script)?;
    let needed = outline.reached_from(Definition::judges);
    for definition in outline.0.iter().filter(|definition| needed.contains(&definition.key())) {
        let mut numbers = definition.tokens.iter().map(|token| script[..token.at].matches('\n').count());
        let first = numbers.next().unwrap_or_default();
        let comment = lines[..first].iter().rev().take_while(|line| is_prose(line)).count();
        checks.push("");
        checks.extend(
            lines[first - comment..=numbers.next_back().unwrap_or(first)].iter_mut().map(std::mem::take),
        );
    }
    Ok((lines.join("\n"), checks.join("\n") + "\n"))
}

/// The student's first text. It begins with the title, from which the page names the run.
fn skeleton(title: &str, blanked: &str) -> String {
    let mut lines = vec![["// ", title].concat(), String::new()];
    lines.extend(blanked.lines().map(|line| match line.trim() {
        BEGIN => [indentation(line), "// ", say!("Your code goes here.")].concat(),
        _ => line.trim_end().to_owned(),
    }));
    lines.dedup_by(|line, previous| line.is_empty() && previous.is_empty());
    [lines.join("\n").trim_end(), "\n"].concat()
}

/// The solution's clients, servers and model, without what the teacher did to this one run.
fn scenario_of(solution: &RunRecord, title: String) -> RunRecord {
    let mut record = solution.without_claims();
    record.script.retain(|entry| !entry.muted && !is_fault(&entry.what));
    let scenario = &mut record.scenario;
    (scenario.title, scenario.summary) = (title, String::new());
    (scenario.opens, scenario.point) = (SimTime::ZERO, None);
    // A rollout could give some servers the solution.
    scenario.rollouts.clear();
    record
}

fn is_block_marker(line: &str) -> bool {
    [BEGIN, END].contains(&line.trim())
}

fn is_prose(line: &str) -> bool {
    line.trim().starts_with("//") && !is_block_marker(line) && line.trim() != CHECKS
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}
