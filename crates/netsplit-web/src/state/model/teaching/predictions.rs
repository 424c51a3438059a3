//! Predictions: made by the user, then revealed by the run itself.

use netsplit_words::say;

use super::super::{Address, Effects, Model};
use super::change::Spot;

impl Model {
    pub(super) fn choose(&mut self, spot: Spot, choice: usize) -> Effects {
        let Some(learning) = &mut self.lesson else { return Effects::default() };
        // A prediction cannot be changed while its run plays, or afterwards.
        let open = learning.reveals != Some(spot)
            && learning.predicted(spot).is_none_or(|said| said.right.is_none());
        if open && learning.predict(spot).is_some_and(|predict| choice < predict.choices.len()) {
            learning.attempts_mut(spot).choice = Some(choice);
            self.revision += 1;
        }
        Effects::default()
    }

    /// Plays the run that the prediction is about, from its start time to the time at which it is checked.
    pub(super) fn reveal(&mut self, spot: Spot) -> Effects {
        let Some(learning) = &mut self.lesson else { return Effects::default() };
        let Some(predict) = learning.predict(spot).cloned() else { return Effects::default() };
        let record = learning.lesson().revealing(spot.step, &predict, learning.student());
        let attempts = learning.attempts_mut(spot);
        attempts.first = attempts.counted();
        // The answer takes the place of what the student has tried before it.
        let beat = learning.bookmark().key();
        learning.work.edit().runs.remove(&beat);
        if let Err(error) = record.and_then(|record| self.show_run(record)) {
            return self.ui.refuse(&error.to_string());
        }
        if let Some(learning) = &mut self.lesson {
            learning.reveals = Some(spot);
        }
        self.go_at_once(predict.from.unwrap_or_default());
        Effects { link: true, address: Address::Replace, ..self.hurry_to(predict.at) }
    }

    /// Reveals the outcome once the run reaches the time at which the prediction is checked.
    pub(super) fn tell_revealed(&mut self) {
        let Some(learning) = &mut self.lesson else { return };
        let Some(spot) = learning.reveals else { return };
        let Some(predict) = learning.predict(spot).cloned() else { return };
        if self.sides.active.run().now() < predict.at {
            return;
        }
        learning.reveals = None;
        let Some(said) = learning.predicted(spot) else { return };
        let attempts = learning.attempts_mut(spot);
        attempts.is_revealed = true;
        let told = match attempts.right {
            Some(right) if right == said.choice => say!("Your prediction came true."),
            Some(_) => say!("The outcome differs from your prediction."),
            None => say!("None of these came true."),
        };
        self.telling.tell_of_here(&self.sides.active, &mut self.ui, told.to_owned());
        self.revision += 1;
    }
}
