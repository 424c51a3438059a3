//! The user's prediction for a run. A page can hide its claims until the prediction is made.

use netsplit_words::say;

use super::{Effects, Model};
use crate::state::options::VerdictTiming;

/// A prediction about the rules that must hold in this run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Prediction {
    /// All rules hold.
    Holds,
    /// A rule is violated.
    Breaks,
}

impl Model {
    /// Returns whether claims about the run are hidden because the user has not made a prediction yet.
    pub fn keeps_verdict(&self) -> bool {
        // A lesson asks its own questions, and a verdict would give their answers away.
        if self.lesson().is_some() {
            return self.predicts()
                && (self.shows_lesson_run() || self.options.verdict == VerdictTiming::AfterPrediction);
        }
        self.options.verdict == VerdictTiming::AfterPrediction && self.ui.predicted.is_none()
    }

    pub(super) fn predict(&mut self, prediction: Prediction) -> Effects {
        self.ui.predicted = Some(prediction);
        self.revision += 1;
        self.ui.tell(
            match prediction {
                Prediction::Holds => say!(
                    "You expect all rules to hold. From now on, the page shows what \
                                           it finds."
                ),
                Prediction::Breaks => {
                    say!("You expect a rule to be violated. From now on, the page shows what it finds.")
                }
            }
            .to_owned(),
        );
        Effects::default()
    }
}
