//! A step goes in beats: a few sentences at a time, each with its moment of the run.

use std::ops::Range;

use super::content::{Block, Lesson, Span, Step};
use super::control::Control;

/// The label of a control that stands alone between two beats.
const BREAK: &str = "▶";

/// The part of a step that is shown at once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    /// Its positions in the step's body.
    pub blocks: Range<usize>,
    /// What happens when it appears. The first beat begins where its step does.
    pub cue: Option<Control>,
}

/// The beats of a step; at least one.
pub fn beats(step: &Step) -> Vec<Beat> {
    let (mut beats, mut start, mut cue) = (Vec::new(), 0, None);
    for (position, block) in step.body.iter().enumerate() {
        if let Block::Paragraph(spans) = block
            && let [Span::Control(label, control)] = spans.as_slice()
            && label == BREAK
        {
            beats.push(Beat { blocks: start..position, cue: cue.replace(control.clone()) });
            start = position + 1;
        }
    }
    beats.push(Beat { blocks: start..step.body.len(), cue });
    beats
}

/// Answer sheets name a prediction by its paragraph in the released text. These are those numbers, by lesson and
/// step, where the paragraphs are no longer the same. Both count from one.
const RELEASED_NUMBERS: &[(&str, usize, &[usize])] = &[
    ("cap", 1, &[3]),
    ("cap", 3, &[2]),
    ("commit-rule", 3, &[2]),
    ("commit-rule", 5, &[2]),
    ("commit-rule", 6, &[2]),
    ("elections", 1, &[3]),
    ("elections", 2, &[2]),
    ("first-cut", 2, &[2]),
    ("quorums", 2, &[2]),
    ("quorums", 4, &[3]),
    ("replication", 2, &[2]),
    ("replication", 3, &[2]),
    ("what-is-a-distributed-system", 2, &[2]),
];

/// Each prediction of a step: its position in the body, and its number on answer sheets.
pub fn sheet_numbers(lesson: &Lesson, step: usize) -> Vec<(usize, usize)> {
    let Some(Step { body, .. }) = lesson.steps.get(step) else { return Vec::new() };
    let released =
        RELEASED_NUMBERS.iter().find(|(name, number, _)| *name == lesson.name && *number == step + 1);
    let mut numbers = released.into_iter().flat_map(|(.., numbers)| numbers.iter().copied());
    let predictions = (0..body.len()).filter(|block| matches!(body[*block], Block::Predict(_)));
    predictions.map(|block| (block, numbers.next().unwrap_or(block + 1))).collect()
}
