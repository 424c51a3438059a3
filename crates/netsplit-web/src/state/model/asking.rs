//! "Why?" and "why not?" questions: answering them and following the links in an answer.

use netsplit_sim::describe::Target;
use netsplit_view::panels::why::{Offer, told};
use netsplit_words::say;

use super::{Effects, Model};
use crate::state::msg::{Panel, Selection};
use crate::state::session::Place;

impl Model {
    /// Answers a question about the current instant, and pauses there.
    pub(super) fn ask(&mut self, offer: &Offer) -> Effects {
        let effects = if self.playback.playing() { self.rest() } else { Effects::default() };
        match told(self.sides.active.run(), offer) {
            Some(told) => {
                self.ui.tell(told.in_short());
                (self.ui.why, self.ui.explaining) = (Some(told), None);
                self.ui.open(Panel::Why);
                self.revision += 1;
            }
            None => self.ui.tell(say!("This event is no longer stored.").to_owned()),
        }
        effects
    }

    /// Seeks to or selects the target of a link in the answer, leaving the answer open. A target that may not
    /// exist at other times is selected at the step where the question was asked.
    pub(super) fn follow(&mut self, target: Target) -> Effects {
        let selection = match target {
            Target::Moment(moment) => return self.go(Place::After(moment.step)),
            Target::Node(id) => Selection::Node(id),
            Target::Link(link) => Selection::Link(link),
            Target::Wall(id) => Selection::Wall(id),
            Target::Message(id) => Selection::Message(id),
        };
        self.ui.selection = Some(selection);
        let asked = self
            .ui
            .why
            .as_ref()
            .map(|told| told.at.step)
            .filter(|step| *step != self.sides.active.run().step());
        match (target, asked) {
            (Target::Wall(_) | Target::Message(_), Some(step)) => self.go(Place::After(step)),
            _ => Effects::default(),
        }
    }
}
