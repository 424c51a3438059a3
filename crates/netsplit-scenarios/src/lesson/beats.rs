//! A step goes in beats: a few sentences at a time, each with its moment of the run.

use std::ops::Range;

use super::content::{Block, Span, Step};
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

impl Beat {
    /// Whether it is about the step's run. A beat with a figure is about that, and a list or a written question that
    /// leaves the run at rest is about neither. Controls, predictions and goals always need the run.
    pub fn needs_stage(&self, step: &Step, intro: &[Block]) -> bool {
        let blocks = || intro.iter().chain(&step.body[self.blocks.clone()]);
        let moves = self.cue.as_ref().is_some_and(|cue| *cue != Control::Rest);
        let may_describe = blocks().any(|block| matches!(block, Block::Paragraph(_)));
        let has_figure = blocks().any(|block| matches!(block, Block::Figure(_)));
        blocks().any(acts) || !has_figure && (moves || may_describe)
    }
}

fn acts(block: &Block) -> bool {
    matches!(block, Block::Predict(_) | Block::Goal(_)) || !block.controls().is_empty()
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
