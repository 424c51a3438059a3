//! From a text to a [`Plan`]. Every mistake is found here, before anything is played.

mod audience;
mod blanks;
mod cells;
pub(super) mod completion;
mod constants;
pub(super) mod correction;
mod guess;
mod lines;
mod logs;
mod loose_line;
pub(super) mod names;
mod offers;
mod rows;
mod script_advice;
pub(super) mod show;
pub(super) mod system;
mod table;
mod tasks;
pub(super) mod words;

use std::borrow::Cow;

use netsplit_parts::{AnyPart, Missing};
use netsplit_sim::describe::{About, Facts, ParamValue};
use netsplit_sim::extension::sequence::{MOST_CHARACTERS, MOST_LINES};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::{in_english, say};

use super::Mistake;
use super::code::{self, Code};
use super::forms::{self, Form};
use super::line::{Line, Plan};
use super::offers::Offers;
use super::transcript::TRANSCRIBER;
use crate::document::Scenario;
use crate::encoding::text;
use crate::registry::textbooks::{self, SOFT_BREAKS, TEXTBOOKS, Textbook};
use crate::registry::{self, log_tables, presets, sequence_scripts};
use logs::Solved;
use names::Glossary;
use show::Show;
use system::System;
use words::{Read, Words};

/// A text as the reader takes it: with the soft line breaks of word processors as line breaks, and without soft hyphens
/// and marks of direction.
pub fn clean(text: &str) -> Cow<'_, str> {
    let is_unseen = |letter| matches!(letter, '\u{ad}' | '\u{200e}' | '\u{200f}' | '\u{2066}'..='\u{2069}');
    match text::clean(text) {
        text if text.contains(SOFT_BREAKS) || text.contains(is_unseen) => {
            text.replace(SOFT_BREAKS, "\n").replace(is_unseen, "").into()
        }
        text => text,
    }
}

/// Whether a text begins with a system or with typed logs.
pub fn is_sequence(text: &str) -> bool {
    textbooks::of_text(text).is_some()
}

/// Whether a text begins as plain messages or as a typed history.
pub fn is_transcript(text: &str) -> bool {
    textbooks::transcript_name(&clean(text)).is_some()
}

/// The first word of the system that a text names, or that its typed logs imply.
pub fn system_of(text: &str) -> Option<&'static str> {
    textbooks::of_text(text).map(|textbook| textbook.name)
}

/// Checks that the protocol is loaded which a [`Draft`](super::Draft) of this text plays.
pub fn needs(text: &str) -> Result<(), Missing> {
    let text = clean(text);
    let textbook = named_by_first_line(&text).map_or(&TEXTBOOKS[0], |(textbook, _)| textbook);
    let script = || sequence_scripts::missing(&textbooks::script_name(&text)?);
    let transcriber = || textbooks::transcript_name(&text).and_then(|_| TRANSCRIBER.missing());
    let protocol = registry::part(textbook.protocol).and_then(AnyPart::missing);
    protocol.or_else(script).or_else(transcriber).map_or(Ok(()), Err)
}

fn named_by_first_line(text: &str) -> Option<(&'static Textbook, Vec<String>)> {
    system::named_by(words::lines(text).next()?).ok()
}

/// A text of which nothing can be played is shown with this one. A script that does not compile keeps its servers.
pub(super) fn stand_in(text: &str) -> (String, bool) {
    match named_by_first_line(&clean(text))
        .filter(|(textbook, _)| textbook.protocol == sequence_scripts::PROTOCOL)
    {
        Some((textbook, servers)) => {
            (code::appended(&[textbook.protocol, &servers.join(" ")].join(" "), "fn start() {}"), true)
        }
        None => (format!("{} 3", TEXTBOOKS[0].name), false),
    }
}

/// The lines that name the system and its settings, without comments, titles and `show` lines. The sizes of quorums
/// follow, unless a line or a preset sets them.
pub(super) fn settings(plan: &Plan) -> Vec<String> {
    let text = clean(&plan.text);
    let lines = words::lines(&text).take_while(|words| words.number <= plan.system_end);
    let lines = Vec::from_iter(lines.filter(|words| words.caption() == Ok(None) && !show::is_setting(words)));
    let is_set =
        |name: &str| lines.iter().skip(1).any(|words| words.has(name) || words.has(presets::PARAMETER));
    let quorums = textbooks::of_text(&text).and_then(|textbook| textbook.quorums);
    let names = quorums.into_iter().flat_map(|(replicas, [read, write])| [replicas, read, write]);
    let size = |name: &str| match plan.scenario.params.get(name) {
        Some(ParamValue::Number(count)) if !is_set(name) => Some(format!("{name}={count}")),
        _ => None,
    };
    let sizes = Some(Vec::from_iter(names.filter_map(size)).join(", ")).filter(|sizes| !sizes.is_empty());
    lines.iter().map(|words| words.text.to_owned()).chain(sizes).collect()
}

/// The plan of the lines above the first mistake, and that mistake. One in the system or its settings leaves no plan.
pub(super) fn read(text: &str) -> Read<(Plan, Option<Mistake>)> {
    if let Some((end, _)) = text.char_indices().nth(MOST_CHARACTERS) {
        let problem = say!("a sequence has at most {most} characters; shorten it", most = MOST_CHARACTERS);
        return Err(Mistake::new(text[..end].lines().count(), problem));
    }
    let text = clean(text);
    let (lines, code) = code::split(&text);
    let (system, rest) = read_system(lines, code, usize::MAX)?;
    let (scenario, mut reader) = Reader::new(&system, &rest)?;
    let mistake = rest.into_iter().try_for_each(|words| reader.add(words)).err();
    let mut offers = std::mem::take(&mut reader.offers);
    let of_switch = offers.switches.iter_mut().try_for_each(|it| offers::try_switch(it, &system, &scenario));
    let mistake = of_switch.err().or(mistake);
    let of_code = system.code.as_ref().map(Code::warnings).unwrap_or_default().into_iter();
    let is_uncut = |number| reader.lines.iter().any(|line| line.is_uncut_line(number));
    let of_lines = words::lines(lines).filter_map(|words| Some((words.number, words.warning()?)));
    let of_lines = of_lines.filter(|(number, _)| !is_uncut(*number));
    let mut warnings = Vec::from_iter(of_code.map(|it| (system.first_line, it)).chain(of_lines));
    warnings.append(&mut reader.warnings);
    tiny_sort::stable::sort_by_key(&mut warnings, |(line, _)| *line);
    let plan = Plan {
        remedy: reader.remedy(),
        text: text.to_string(),
        scenario,
        facts: *reader.facts.sequences(),
        forms: reader.forms().collect(),
        names: reader.glossary.names,
        system_start: system.is_named.then_some(system.first_line),
        system_end: system.last_line,
        lines: reader.lines,
        warnings,
        code: system.code,
        calls: reader.calls,
        offers,
    };
    Ok((plan, mistake))
}

/// The system with its settings and its typed logs, and the lines after them, as far as they are above a line.
fn read_system(text: &str, code: Option<Code>, end: usize) -> Read<(System, Vec<Words<'_>>)> {
    let mut rest = words::lines(text).take_while(|words| words.number < end).peekable();
    let empty = || Mistake::new(1, say!("begin with a system and its servers, such as `raft 3`").to_owned());
    let first = rest.peek().ok_or_else(empty)?.clone();
    check_title(&first, words::lines(text).nth(1))?;
    let mut system = if textbooks::at_start_of(first.text).is_none() && textbooks::has_typed_logs(text) {
        System::of_typed_logs(&first)?
    } else {
        rest.next();
        System::read(first)?
    };
    system.take_code(text, code)?;
    let mut shows = Vec::new();
    while let Some(words) = rest.peek() {
        if show::is_setting(words) {
            shows.push(words.clone());
        } else if !system.extend(words.clone())? {
            break;
        }
        system.last_line = rest.next().map_or(system.last_line, |words| words.number);
    }
    let mut rest = rest.collect();
    system.take_table(&mut rest)?;
    system.choose_clocks(&rest);
    system.choose_detector(&rest);
    // A `show` line may name clients, which are known only with the other lines.
    rest.splice(..0, shows);
    Ok((system, rest))
}

/// “Raft homework” would be a cluster of one server.
fn check_title(first: &Words<'_>, second: Option<Words<'_>>) -> Read<()> {
    let is_clearly_system = |words: &Words<'_>| {
        let is_usual = |name: &String| name.len() == 1 || name.ends_with(char::is_numeric);
        system::named_by(words.clone()).is_ok_and(|(_, servers)| servers.iter().all(is_usual))
    };
    match second.filter(|second| is_clearly_system(second) && !is_clearly_system(first)) {
        Some(second) => Err(first
            .mistake(&say!(
                "line {number} names the system, and only comments can stand above it; a title goes below it, in quotes",
                number = second.number
            ))
            .offering(first.correction(vec![format!("# {}", first.text)]))),
        None => Ok(()),
    }
}

/// Reads the lines after the settings.
struct Reader {
    textbook: &'static Textbook,
    about: &'static About,
    facts: Facts,
    /// The run before the first line.
    run: Box<dyn Run>,
    /// Whether it plays the script of a built-in system.
    is_system: bool,
    glossary: Glossary,
    waited: SimDuration,
    /// Why questions about logs have no answer with these settings.
    unmet_assumption: Option<String>,
    lines: Vec<Line>,
    all_forms: Vec<(&'static Form, Option<&'static str>)>,
    calls: Vec<String>,
    offers: Offers,
    /// Each with the number of its line.
    warnings: Vec<(usize, String)>,
}

impl Reader {
    /// A reader for these lines, and the scenario that they play in.
    fn new(system: &System, lines: &[Words<'_>]) -> Read<(Scenario, Self)> {
        let (scenario, run) = system.start()?;
        let solved = system.table.as_ref().map(Solved::of);
        let lines = Vec::from_iter(solved.iter().flat_map(Solved::words).chain(lines.iter().cloned()));
        let mut reader = Self {
            textbook: system.textbook,
            // The names of orders are keywords, which a translated description would change.
            about: in_english(|| run.about()),
            facts: Facts::clone(&run.facts()),
            glossary: Glossary::new(system.servers.clone(), &lines)?,
            waited: SimDuration::ZERO,
            unmet_assumption: log_tables::unmet_assumption(&scenario),
            lines: Vec::new(),
            all_forms: forms::all(run.facts().sequences().script),
            calls: Vec::new(),
            offers: Offers::default(),
            warnings: Vec::new(),
            is_system: system.code.as_ref().is_some_and(|code| code.is_system),
            run,
        };
        solved.iter().try_for_each(|solved| reader.begin_with(solved))?;
        Ok((scenario, reader))
    }

    fn add(&mut self, words: Words<'_>) -> Read<()> {
        if show::is_meant(&words, &self.glossary.names) {
            return Show::default().with(words, &self.glossary.names).map(drop);
        }
        if offers::is_offer(&words, &self.glossary.names.servers) {
            return self.add_offer(&words);
        }
        self.check_place(&words)?;
        if let Some((caption, above)) = words.caption()?.zip(self.lines.last_mut()) {
            above.caption =
                Some(Vec::from_iter(above.caption.as_deref().into_iter().chain([caption])).join(" "));
            above.end = words.number;
            return Ok(());
        }
        if self.lines.len() == MOST_LINES {
            return Err(
                words.mistake(&say!("a sequence plays at most {most} lines; shorten it", most = MOST_LINES))
            );
        }
        let line = self.line(&self.disambiguated(words))?;
        self.lines.push(line);
        Ok(())
    }
}
