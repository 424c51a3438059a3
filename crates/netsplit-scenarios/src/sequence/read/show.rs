//! The lines that choose a picture: `show diagram`, `show cluster at line 5`, `show lanes S1 Alice S2` and
//! `show question`.
//!
//! They change no run, and may stand anywhere below the first line.

use netsplit_sim::describe::notation::Names;
use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::names::position;
use super::words::{self, Read, Words};

const SHOW: &str = "show";
const LANES: &str = "lanes";
const QUESTION: &str = "question";
const ONLY: &str = "only";
const AT_LINE: &str = "at line";
const ABOUT_LINE: &str = "about line";
const PICTURES: [Picture; 3] = [Picture::Diagram, Picture::Cluster, Picture::Logs];

/// A way to draw a sequence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Picture {
    /// The stage, at one line.
    #[default]
    Cluster,
    /// The space-time diagram of all lines.
    Diagram,
    /// The strip of panels.
    Logs,
}

impl Picture {
    const fn word(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Diagram => "diagram",
            Self::Logs => "logs",
        }
    }

    /// The line that chooses it.
    pub(in crate::sequence) fn line(self) -> String {
        [SHOW, " ", self.word()].concat()
    }
}

/// What the `show` lines of a text say. Of two that contradict each other, the later one counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Show {
    /// The picture, with the number of the line that chooses it.
    pub picture: Option<(Picture, usize)>,
    /// The number of the line at which the sequence opens.
    pub opening_line: Option<usize>,
    /// The lanes that are to be in this order, from left to right. A line with a mistake orders none.
    pub lanes: Option<Vec<NodeId>>,
    /// Whether a reader sees the figure without its answers at first.
    pub is_question: bool,
    /// Whether it is the students' copy of a question, whose readers are never offered the answers.
    pub is_only_question: bool,
    /// The number of a line from which on a question hides what the protocol does.
    pub about_line: Option<usize>,
}

impl Show {
    /// Reads all `show` lines that are right, also below a mistake, so that the picture stays while a line is typed.
    pub(in crate::sequence) fn of_text(text: &str, names: &Names) -> Self {
        let lines = words::lines(text).filter(is_setting);
        lines.fold(Self::default(), |mut show, words| {
            if words.has(LANES) {
                show.lanes.get_or_insert_default();
            }
            // A mistake in this line must not uncover the answers.
            show.is_question |= is_question_line(&words);
            show.with(words, names).unwrap_or(show)
        })
    }

    /// An edited text in which `at line 5` and `about line 5` still name the line that they named in the earlier text.
    pub fn following(earlier: &str, edited: &str) -> String {
        let [old, new] = [earlier, edited].map(|text| Vec::from_iter(text.split('\n')));
        let above = old.iter().zip(&new).take_while(|(one, other)| one == other).count();
        let rest = old[above..].iter().rev().zip(new[above..].iter().rev());
        let below = rest.take_while(|(one, other)| one == other).count();
        let renumbered = |line: &str| {
            let show = Self::of_text(line, &Names::default());
            let target = show.opening_line.or(show.about_line)?;
            let has_moved = (old.len() - below + 1..=old.len()).contains(&target) && old.contains(&line);
            let number = target.to_string();
            let place = line.split('#').next()?.rfind(&number).filter(|_| has_moved)?;
            let moved = (target + new.len() - old.len()).to_string();
            Some([&line[..place], &moved, &line[place + number.len()..]].concat())
        };
        Vec::from_iter(new.iter().map(|line| renumbered(line).unwrap_or_else(|| (*line).to_owned())))
            .join("\n")
    }

    /// What they say after one more `show` line.
    pub(in crate::sequence) fn with(&self, mut words: Words<'_>, names: &Names) -> Read<Self> {
        words.eat(SHOW);
        if words.eat(LANES) {
            return Ok(Self { lanes: Some(lanes(words, names)?), ..self.clone() });
        }
        if words.eat(QUESTION) {
            let is_only_question = words.eat(ONLY);
            let about_line = words.peek().map(|_| line_number(&mut words, ABOUT_LINE)).transpose()?;
            return Ok(Self { is_question: true, is_only_question, about_line, ..self.clone() });
        }
        let Some(picture) = PICTURES.into_iter().find(|picture| words.eat(picture.word())) else {
            let choices = [&PICTURES.map(Picture::word)[..], &[LANES, QUESTION]].concat();
            return Err(words.expected(say!("a picture"), &choices));
        };
        let opening_line = words.peek().map(|_| line_number(&mut words, AT_LINE)).transpose()?;
        Ok(Self { picture: Some((picture, words.number)), opening_line, ..self.clone() })
    }
}

/// Whether a line begins as a `show` line does. `show` is no keyword, so it can also be a name.
pub(super) fn is_setting(words: &Words<'_>) -> bool {
    let mut words = words.clone();
    words.eat(SHOW)
        && PICTURES.map(Picture::word).iter().chain(&[LANES, QUESTION]).any(|word| words.eat(word))
}

/// The same for a line that has not been divided into words.
pub(in crate::sequence) fn is_show_line(line: &str) -> bool {
    is_setting(&Words::new(1, line))
}

/// Whether a line begins with `show question`.
pub(in crate::sequence) fn is_question_line(words: &Words<'_>) -> bool {
    let mut words = words.clone();
    words.eat(SHOW) && words.eat(QUESTION)
}

/// The line that makes a text the students' copy of a question.
pub(in crate::sequence) fn only_question(about_line: Option<usize>) -> String {
    let about = about_line.map(|number| format!(", {ABOUT_LINE} {number}")).unwrap_or_default();
    format!("{SHOW} {QUESTION} {ONLY}{about}")
}

/// Whether a line can only be meant as a `show` line, even if its second word is wrong.
pub(in crate::sequence) fn is_meant(words: &Words<'_>, names: &Names) -> bool {
    is_setting(words) || words.clone().eat(SHOW) && node(SHOW, names).is_none()
}

/// The beginnings of all `show` lines.
pub(super) fn phrases() -> impl Iterator<Item = String> {
    PICTURES
        .into_iter()
        .map(Picture::line)
        .chain([LANES, QUESTION].map(|word| [SHOW, " ", word].concat()))
        .chain([AT_LINE, ABOUT_LINE].map(str::to_owned))
}

fn line_number(words: &mut Words<'_>, phrase: &str) -> Read<usize> {
    words.expect(phrase)?;
    let number = words.take(|word| word.parse().ok().filter(|number| *number > 0));
    let number = number.ok_or_else(|| words.expected(say!("the number of a line"), &[]))?;
    words.end().map(|()| number)
}

fn lanes(mut words: Words<'_>, names: &Names) -> Read<Vec<NodeId>> {
    let mut lanes = Vec::new();
    while words.peek().is_some() || lanes.is_empty() {
        if let Some(name) =
            words.peek().filter(|word| node(word, names).is_some_and(|id| lanes.contains(&id)))
        {
            return Err(words.mistake(&say!("“{name}” is listed twice", name)));
        }
        let Some(lane) = words.take(|word| node(word, names)) else {
            let all = Vec::from_iter(names.servers.iter().chain(&names.clients).map(String::as_str));
            return Err(words.expected(say!("a server, or a client that sends a request"), &all));
        };
        lanes.push(lane);
    }
    Ok(lanes)
}

fn node(word: &str, names: &Names) -> Option<NodeId> {
    let server = position(&names.servers, word).map(NodeId::server);
    server.or_else(|| position(&names.clients, word).map(NodeId::client))
}
