//! Reads one row: its client, and its operations with their columns.

use netsplit_words::say;

use super::notation::{Parsed, Scanner, Written};
use super::widths::Widths;
use super::{Action, Bar, Operation};
use crate::document::error::clip;
use crate::registry::sequence_names::LONGEST_NAME;
use crate::sequence::read::words::QUOTES;

/// Enough for the nanoseconds since 1970. The checkers need three instants for each time.
const LATEST: u64 = 4_000_000_000_000_000_000;

/// What decides how a row is read, but depends on all rows.
#[derive(Clone, Copy)]
pub(super) struct Reading {
    /// Whether some row has an operation such as `Ax`.
    pub(super) is_one_string: bool,
    /// Whether some row is a [timeline](Row::is_timeline).
    pub(super) has_timelines: bool,
    pub(super) widths: Widths,
}

/// A line that has operations.
pub(super) struct Row<'a> {
    pub(super) number: usize,
    typed: &'a str,
    /// The typed line without its remarks, and with a plain character in place of each of its own.
    line: String,
    /// Where its operations begin, in bytes.
    start: usize,
}

/// The plain character for one that word processors and drawing tools put in its place.
fn plain(letter: char) -> char {
    match letter {
        '\u{2010}'..='\u{2015}' | '−' | '─' | '━' | '﹣' => '-',
        '│' | '┃' | '├' | '┤' | '┼' | '∣' | '¦' | '⊢' | '⊣' => '|',
        '\t' => letter,
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

impl<'a> Row<'a> {
    /// `None` for a rule between rows, and for an axis of time.
    pub(super) fn new(number: usize, typed: &'a str) -> Option<Self> {
        let line = String::from_iter(typed.split('#').next().unwrap_or_default().chars().map(plain));
        // Some notes draw a bar as `[--- … ---]`, and end a row with a remark in parentheses.
        let line = line.replace("[-", "|-").replace("-]", "-|");
        let is_remark =
            |words: &str| words.contains(' ') && words.chars().all(|it| it.is_alphabetic() || it == ' ');
        let line = match line.trim_end().strip_suffix(')').and_then(|rest| rest.rsplit_once(" (")) {
            Some((row, remark)) if is_remark(remark) && row.contains('|') => row.to_owned(),
            _ => line,
        };
        let words = line.trim_matches(|letter: char| letter.is_whitespace() || "-_=>→:".contains(letter));
        if words.is_empty() || words.eq_ignore_ascii_case("time") {
            return None;
        }
        let start = match line.find([':', '|', '(', '[']) {
            Some(colon) if line[colon..].starts_with(':') => colon + 1,
            Some(bar) if line[bar..].starts_with('|') => bar,
            _ => 0,
        };
        Some(Self { number, typed, line, start })
    }

    pub(super) fn name(&self) -> &str {
        self.line[..self.start].trim_end_matches(':').trim()
    }

    pub(super) fn body(&self) -> &str {
        &self.line[self.start..]
    }

    pub(super) fn has_bars(&self) -> bool {
        self.line.contains('|')
    }

    /// Whether it has no bars, and dashes lead from one operation to the next.
    pub(super) fn is_timeline(&self) -> bool {
        !self.has_bars() && self.body().split(QUOTES).step_by(2).any(|unquoted| unquoted.contains("--"))
    }

    /// The column at which this end of the line begins.
    fn column(&self, rest: &str, widths: Widths) -> u64 {
        let before = self.line[..self.line.len() - rest.len()].chars().count();
        1 + self.typed.chars().take(before).map(|letter| widths.of(letter)).sum::<u64>()
    }

    fn at(&self, rest: &str, problem: &str) -> String {
        say!("at column {column}, {problem}", column = self.column(rest, Widths::Counted), problem)
    }

    /// Points to its first character that is not one column wide in this way of counting.
    pub(super) fn unclear_width(&self, widths: Widths) -> Option<String> {
        let mut letters = self.line.char_indices().zip(self.typed.chars());
        let ((place, _), letter) = letters.find(|(_, letter)| widths.of(*letter) != 1)?;
        let problem = match widths {
            Widths::Uncorrected(_) => say!(
                "autocorrect may have put “{letter}” in place of several characters, and the verdict depends on that; \
                 draw all rows with plain hyphens",
                letter
            ),
            _ => say!(
                "“{letter}” is not one column wide, so it is unclear which bars overlap; replace it",
                letter
            ),
        };
        Some(self.at(&self.line[place..], &problem))
    }

    pub(super) fn operations(&self, client: usize, reading: Reading) -> Parsed<Vec<Operation>> {
        let name = self.name();
        if name.chars().count() > LONGEST_NAME || name.contains("--") {
            return Err(say!(
                "“{name}” is neither a client’s name nor a bar; a row looks like `C1: |--Wx1--|`",
                name = clip(name)
            ));
        }
        let all = if self.has_bars() { self.bars(reading)? } else { self.items(reading)? };
        Ok(all
            .into_iter()
            .map(|(Written { key, action, .. }, bar)| Operation { client, key, action, bar })
            .collect())
    }

    /// On a timeline, an operation lasts for the columns of its own text.
    fn items(&self, reading: Reading) -> Parsed<Vec<(Written, Option<Bar>)>> {
        let mut scanner = Scanner { rest: self.body(), is_one_string: reading.is_one_string };
        let mut all = Vec::new();
        let is_gap = |letter| " \t,;.…".contains(letter) || reading.has_timelines && "->".contains(letter);
        loop {
            let place = scanner.rest.trim_start_matches(is_gap);
            let place = ["->", "=>", "→", "⇒"]
                .iter()
                .find_map(|arrow| place.strip_prefix(arrow))
                .unwrap_or(place)
                .trim_start_matches(is_gap);
            if place.is_empty() {
                return Ok(all);
            }
            scanner.rest = place;
            let written = scanner.operation().and_then(|written| with_ending(written, true));
            let written = written.map_err(|problem| self.at(place, &problem))?;
            let previous = all.last().and_then(|(_, bar): &(_, Option<Bar>)| bar.as_ref()?.to);
            let mut bar =
                interval(&mut scanner.rest, previous).map_err(|problem| self.at(place, &problem))?;
            if reading.has_timelines && bar.is_none() {
                self.check_tabs(self.line.len() - place.len())?;
                let [from, after] = [place, scanner.rest].map(|rest| self.column(rest, reading.widths));
                bar = Some(Bar { from, to: Some(after - 1) });
            }
            all.push((written, bar));
        }
    }

    fn bars(&self, reading: Reading) -> Parsed<Vec<(Written, Option<Bar>)>> {
        self.check_tabs(self.line.rfind('|').unwrap_or_default())?;
        let column = |rest| self.column(rest, reading.widths);
        let mut all = Vec::new();
        let mut rest = self.body().trim_start();
        while !rest.is_empty() {
            let Some(inside) = rest.strip_prefix('|') else {
                return Err(self.at(
                    rest,
                    say!("there is text outside a bar; write each operation with its result between two “|”"),
                ));
            };
            let (content, end) = inside.split_at(inside.find('|').unwrap_or(inside.len()));
            let goes_on = end.get(1..).is_some_and(|after| after.starts_with(|next| !" |".contains(next)));
            if goes_on && content.ends_with(' ') && content.trim_end().ends_with(['-', '>', '.', '…']) {
                return Err(self.at(end, say!("it is unclear whether “|” also ends the bar before it; end that bar with a “|” of its own")));
            }
            let written = in_bar(content, reading.is_one_string)
                .and_then(|written| with_ending(written, !end.is_empty()));
            let bar = Bar { from: column(rest), to: (!end.is_empty()).then(|| column(end)) };
            all.push((written.map_err(|problem| self.at(rest, &problem))?, Some(bar)));
            // One “|” can end a bar and begin the next.
            rest = if goes_on { end } else { end.get(1..).unwrap_or_default().trim_start() };
        }
        Ok(all)
    }

    /// Fails if the columns up to this byte depend on the width of a tab.
    fn check_tabs(&self, end: usize) -> Parsed<()> {
        let problem = say!("a tab leaves it unclear which bars overlap; replace the tabs by spaces");
        self.line[..end].find('\t').map_or(Ok(()), |tab| Err(self.at(&self.line[tab..], problem)))
    }
}

/// Takes `[3,5]` from the start of a text, if that is there: a bar that is given by its times.
fn interval(rest: &mut &str, previous_end: Option<u64>) -> Parsed<Option<Bar>> {
    let Some((times, after)) = rest.trim_start().strip_prefix('[').and_then(|inside| inside.split_once(']'))
    else {
        return Ok(None);
    };
    let time = |number: &str| number.trim().parse::<u64>().ok().filter(|time| *time <= LATEST);
    let Some((from, to)) = times.split_once(',').and_then(|(from, to)| time(from).zip(time(to))) else {
        return Err(say!(
            "the times must be two whole numbers up to 4 × 10¹⁸, written with the digits 0 to 9, as in `W(x)1[0,2]`"
        )
        .to_owned());
    };
    if from >= to || previous_end > Some(from) {
        return Err(say!("the times must ascend along the row, as in `W(x)1[0,2] R(x)1[3,5]`").to_owned());
    }
    *rest = after;
    Ok(Some(Bar { from, to: Some(to) }))
}

fn in_bar(content: &str, is_one_string: bool) -> Parsed {
    let text = content.trim_start_matches(['-', ' ', '<']).trim_end_matches(['-', ' ', '\t', '>', '.', '…']);
    if text.is_empty() {
        return Err(say!("the bar has no operation; write one inside it, as in `|--Wx1--|`").to_owned());
    }
    let mut scanner = Scanner { rest: text, is_one_string };
    let written = scanner.operation()?;
    match scanner.rest.trim_start_matches(['-', ' ']) {
        "" => Ok(written),
        more => Err(say!(
            "“{more}” follows the operation; a bar has only one, with its result after `->`",
            more = clip(more)
        )),
    }
}

/// An operation has a result exactly if it finishes, although a write need not state it.
fn with_ending(written: Written, is_finished: bool) -> Parsed {
    let problem = match (&written.action, written.has_result, is_finished) {
        (_, true, false) => say!("the operation has a result, but its bar has no right end; add a “|”"),
        (Action::Waits, _, true) => say!("the read has no value; add one or a `?`, as in `R(x)1`"),
        (Action::CompareAndSet { .. }, false, true) => {
            say!("the compare-and-set has no result; add `=> ok` or `=> false`")
        }
        _ => return Ok(written),
    };
    Err(problem.to_owned())
}
