//! A teacher's own lesson: Markdown that is read when it is opened, and travels in links.

use netsplit_parts::{LazyPart, Missing, lazy};
use netsplit_sim::time::SimTime;
use netsplit_words::say;
use serde_json::Value;

use super::content::{Lesson, LessonPlace};
use super::digest;
use super::markdown::{self, MarkdownError};
use super::read::{line_of, place_of};
use super::sequences;
use super::setting_line::setting_line;
use crate::document::error::OpenError;
use crate::document::run_record::RunRecord;
use crate::document::written_form::read;
use crate::link::fragment::Fragment;
use crate::link::unknown_items;
use crate::link::{self, Position, codec};

/// Maximum size of the text.
pub const BYTES: usize = 100_000;
/// Maximum size of the text in a link. The rest of the link is for the reader's run.
const PACKED_BYTES: usize = 40_000;
/// No lesson of ours has such a name, so a copy is never graded as its original.
const PREFIX: &str = "own-";

/// The parser.
pub struct Markdown {
    read: fn(&str, &str) -> Result<Value, MarkdownError>,
    for_students: fn(&str) -> String,
    setting_line: fn(&str, usize, &str) -> Option<usize>,
    pub(super) label_warnings: fn(&str) -> Vec<MarkdownError>,
    pub(super) mistyped_figures: fn(&str) -> Vec<MarkdownError>,
}

/// Readers of our lessons do not wait for it.
pub static MARKDOWN: LazyPart<Markdown> = lazy!(parser in analysis: Markdown = Markdown {
    read: markdown::read,
    for_students,
    setting_line,
    label_warnings,
    mistyped_figures: sequences::mistyped_figures,
});

/// The language, the name and the text of each of our lessons.
pub(crate) static SOURCES: LazyPart<&[[&str; 3]]> =
    lazy!(sources in sources: &'static [[&'static str; 3]] = TEXTS);
const TEXTS: &[[&str; 3]] = include!(concat!(env!("OUT_DIR"), "/lesson_sources.rs"));

/// A lesson with its text. It has been parsed; [`verify`](super::verify) checks what it says about runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnLesson {
    /// Its name follows from its title, so that a file and a link give students the same seeds.
    pub lesson: Lesson,
    /// Whether the choices of its predictions are shown in mixed order.
    pub shuffles: bool,
    text: String,
    /// The line of each step's heading.
    headings: Vec<usize>,
    /// The text without solutions and comments.
    for_students: String,
    /// That text as links have it.
    packed: String,
}

/// Whether a text is meant to be a lesson.
pub fn is_lesson(text: &str) -> bool {
    text.trim_start_matches('\u{feff}').trim_start().starts_with("+++")
}

/// Whether this is the name of a teacher's own lesson.
pub fn is_named_so(name: &str) -> bool {
    name.starts_with(PREFIX)
}

/// The text of one of our lessons, in the reader's language if it has been translated; empty for any other name.
pub fn source(name: &str) -> Result<&'static str, Missing> {
    let sources = SOURCES.get()?;
    let written_in = |language| sources.iter().find(|source| source[..2] == [language, name]);
    Ok(written_in(netsplit_words::language().code)
        .or_else(|| written_in("en"))
        .map_or("", |source| source[2]))
}

impl Markdown {
    /// Reads a lesson.
    pub fn lesson(&self, text: &str) -> Result<OwnLesson, MarkdownError> {
        let too_large = || MarkdownError {
            line: 1,
            problem: format!(
                "a lesson has at most {BYTES} bytes, and {PACKED_BYTES} when compressed; split it"
            ),
        };
        if text.len() > BYTES {
            return Err(too_large());
        }
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let mut own = self.parse(&text)?;
        let for_students = (self.for_students)(&text);
        let copy = self.parse(&for_students).ok();
        let Some(copy) = copy.filter(|it| it.lesson.goals().all(|(_, goal)| goal.solution.is_none())) else {
            let problem = "write each solution as solution = […], so that it can be kept from students";
            return Err(MarkdownError {
                line: line_with(&text, 1, "[solution"),
                problem: problem.to_owned(),
            });
        };
        own.lesson.digest_for_students = Some(copy.lesson.digest);
        let packed = codec::encode(for_students.trim());
        if packed.len() > PACKED_BYTES {
            return Err(too_large());
        }
        Ok(OwnLesson { for_students, packed, ..own })
    }

    /// Reads a text, without packing it.
    fn parse(&self, text: &str) -> Result<OwnLesson, MarkdownError> {
        let mut document = (self.read)(PREFIX, text)?;
        let [lines, shuffle] = ["lines", "shuffle"]
            .map(|key| document.as_object_mut().and_then(|it| it.remove(key)).unwrap_or_default());
        let lesson: Lesson = read(&document).map_err(|error| {
            located(&error, text, line_of(&error, &document, &lines).unwrap_or(1) as usize)
        })?;
        let headings =
            lines.as_array().into_iter().flatten().filter_map(Value::as_u64).map(|line| line as usize);
        let lesson = Lesson { name: name_of(&lesson.title), ..lesson };
        Ok(OwnLesson {
            lesson: Lesson { digest: digest::of(&lesson, &document), ..lesson },
            shuffles: shuffle == true,
            text: text.to_owned(),
            headings: headings.collect(),
            for_students: String::new(),
            packed: String::new(),
        })
    }
}

impl OwnLesson {
    /// The Markdown.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The Markdown without its solutions and comments, which is the copy for students.
    pub fn for_students(&self) -> &str {
        &self.for_students
    }

    /// The line of a step's heading.
    pub fn heading(&self, step: usize) -> usize {
        self.headings.get(step).copied().unwrap_or(1)
    }

    /// The step and the beat that a line belongs to, counted from zero.
    pub fn place_of(&self, line: usize) -> (usize, usize) {
        let step = self.headings.iter().rposition(|heading| *heading <= line).unwrap_or(0);
        let above = self.text.lines().take(line).skip(self.heading(step));
        (step, above.filter(|text| text.starts_with("[▶]")).count())
    }

    /// Adds the text to a link.
    pub fn attach_to(&self, fragment: &mut Fragment) {
        fragment.unknown.push((unknown_items::MARKDOWN.to_owned(), Some(self.packed.clone())));
    }

    /// The link for students.
    pub fn fragment(&self) -> Fragment {
        let lesson = Some(LessonPlace { name: self.lesson.name.clone(), step: None });
        let mut fragment = Fragment { lesson, ..Fragment::default() };
        self.attach_to(&mut fragment);
        fragment
    }
}

/// The text with one more step, which shows this run at this time. It comes last, since the steps after it would
/// inherit its scenario.
pub fn with_step(text: &str, record: &RunRecord, at: SimTime) -> String {
    let (text, link, millis) =
        (text.trim_end(), link::share(record, &Position::default(), &[]), (at.0 / 1_000).div_ceil(1_000));
    let millis = millis.min(record.scenario.until.0 / 1_000_000);
    let (title, body) = (say!("A new step"), say!("Say here what to look at."));
    format!("{text}\n\n## {title}\n\n```step\nscenario = \"{link}\"\nat = \"{millis}ms\"\n```\n\n{body}\n")
}

/// The words of a title that a lesson's name has at most.
const WORDS_IN_NAME: usize = 8;

/// Whether a lesson's name tells this title from others. Stored answer sheets fix how names are made, so a name lacks
/// all letters beyond ASCII, and the end of a long title.
pub fn is_whole_in_name(title: &str) -> bool {
    let has_other_letters = title.contains(|letter: char| !letter.is_ascii() && letter.is_alphanumeric());
    !has_other_letters && ascii_words(title).count() <= WORDS_IN_NAME
}

fn ascii_words(title: &str) -> impl Iterator<Item = &str> {
    title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

fn name_of(title: &str) -> String {
    match Vec::from_iter(ascii_words(title).take(WORDS_IN_NAME)).join("-").to_ascii_lowercase().as_str() {
        "" => [PREFIX, "lesson"].concat(),
        words => [PREFIX, words].concat(),
    }
}

/// The first line from `from` on that contains these words, within its step; otherwise `from`.
pub(super) fn line_with(text: &str, from: usize, words: &str) -> usize {
    let lines = (1..).zip(text.lines()).skip(from.saturating_sub(1));
    let mut step = lines.take_while(|(line, text)| from == 1 || *line == from || !text.starts_with("## "));
    step.find(|(_, text)| text.contains(words)).map_or(from, |(line, _)| line)
}

/// The line of a setting in the block that starts at `from` or next after it; otherwise `from`.
pub(super) fn line_of_setting(text: &str, from: usize, path: &str) -> usize {
    // The parser has loaded, since it has read this text.
    MARKDOWN.get().ok().and_then(|parser| (parser.setting_line)(text, from, path)).unwrap_or(from)
}

fn for_students(text: &str) -> String {
    sequences::without_their_comments(&markdown::without_solutions(text))
}

fn label_warnings(text: &str) -> Vec<MarkdownError> {
    let blocks = markdown::mislabelled::blocks(text).into_iter();
    let warnings = blocks.map(|(label, block)| MarkdownError {
        line: markdown::line_at(text, 1, block.start),
        problem: format!(
            "this looks like a {label} block, but is shown as code; begin it with exactly ```{label}"
        ),
    });
    warnings.collect()
}

/// An error names a path in the JSON, which the author never sees. This names the key and its line instead.
fn located(error: &OpenError, text: &str, block: usize) -> MarkdownError {
    let (problem, place) = (error.to_string(), place_of(error).unwrap_or_default());
    let tables = ["setting.", "stage.", "predict.", "goal."];
    let is_in_prose = place.contains(".control") || place.contains(".lesson");
    let path = match tables.iter().find_map(|table| place.split_once(table)) {
        _ if is_in_prose => "the link",
        Some((_, path)) => path,
        None => place,
    };
    let choice = path.strip_prefix("choices[").and_then(|rest| rest.split_once("]."));
    let line = if is_in_prose {
        problem.split(['“', '”']).nth(1).map_or(block, |quoted| line_with(text, block, quoted))
    } else {
        line_of_setting(text, block, &path.replacen("choices[", "choice[", 1))
    };
    MarkdownError { line, problem: problem.replacen(place, choice.map_or(path, |(_, rest)| rest), 1) }
}
