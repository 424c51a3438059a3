//! The picture of a transcript: a drawing, and the answers below it.

use netsplit_scenarios::sequence::transcript::Transcript;
use netsplit_scenarios::sequence::transcript::history::TypedHistory;
use netsplit_scenarios::sequence::transcript::messages::Execution;
use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_words::say;

use super::{bars, events};
use crate::diagram::Diagram;
use crate::diagram::story::{Remark, TextStyle};
use crate::format::capital;
use crate::geometry::Point;

/// A transcript in a width.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figure {
    /// The drawing. That of a history has no lanes.
    pub diagram: Diagram,
    /// The place of each event of plain messages.
    pub dots: Vec<Point>,
    /// The paragraphs below the drawing.
    pub notes: Vec<Remark>,
    /// The text alternative of the drawing.
    pub description: String,
}

impl Figure {
    /// Lays a draft out in at most this width, if its content allows that; `None` unless it is a transcript.
    pub fn of(draft: &Draft, width: f64) -> Option<Self> {
        let mut figure = match draft.transcript()? {
            Transcript::Messages(execution) => events::figure(execution, width),
            Transcript::History(history) => bars::figure(history, width),
        };
        for (step, line) in (1..).zip(draft.steps()) {
            match draft.transcript()? {
                _ if line.verdict != LineStatus::Holds => figure.notes.extend(failure(line)),
                // An expectation that is met only tests the figure, unless it has drawn a cut.
                Transcript::Messages(execution)
                    if draft.asks(step) || execution.cuts.iter().any(|cut| cut.line == line.number) =>
                {
                    figure.notes.extend(inquiry(execution, line, draft.asks(step)));
                }
                _ => {}
            }
            let caption = line.caption.iter().filter(|_| line.verdict == LineStatus::Holds);
            // The captions of a question are its tasks.
            let style = if draft.is_question() { TextStyle::Strong } else { TextStyle::Caption };
            figure.notes.extend(caption.map(|caption| style.of(caption)));
        }
        Some(figure)
    }
}

fn inquiry(execution: &Execution, line: &LineResult, is_question: bool) -> Vec<Remark> {
    let cut =
        execution.cuts.iter().position(|cut| cut.line == line.number).filter(|_| execution.cuts.len() > 1);
    let cut = cut.map(|cut| events::cut_name(execution, cut));
    let heading = if is_question {
        let cut = cut.map(|cut| format!(" ({cut})")).unwrap_or_default();
        [line.text.trim_end_matches('?'), "?", &cut].concat()
    } else {
        cut.unwrap_or_else(|| say!("cut").to_owned())
    };
    let heading = TextStyle::Strong.of(capital(&heading));
    [heading].into_iter().chain(line.sentences.iter().map(|sentence| TextStyle::Label.of(sentence))).collect()
}

fn failure(line: &LineResult) -> Vec<Remark> {
    let heading = say!("Line {number} fails: “{text}”.", number = line.number, text = line.text);
    vec![TextStyle::Alarm.of(heading), TextStyle::Label.of(line.sentences.join(" "))]
}

/// Each verdict of a history with its reason, and what each `?` can return.
pub(super) fn findings(history: &TypedHistory) -> impl Iterator<Item = Remark> {
    let answers = history.answers.iter().map(|answer| TextStyle::Strong.of(&answer.sentence));
    let judged = history.findings.iter().skip(usize::from(!history.has_bars()));
    history.doubt().map(|doubt| TextStyle::Alarm.of(doubt)).into_iter().chain(answers).chain(judged.flat_map(
        |finding| {
            let style = match finding.holds {
                Some(true) => TextStyle::Strong,
                Some(false) => TextStyle::Alarm,
                None => TextStyle::Note,
            };
            [style.of(finding.heading), TextStyle::Label.of(&finding.reason)]
        },
    ))
}
