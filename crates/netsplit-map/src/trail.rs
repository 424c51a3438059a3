//! What ends the events of services that both publish to a topic and consume from it.

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;

/// The topics and the publishers that have led to a request. A part publishes nothing for an event that it has caused
/// itself, and nobody does for a *follow-up*: an event in a topic that its cause has passed too.
///
/// Parts are known by the number of their first server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Trail {
    /// A bit for each part.
    passed: (u64, u64),
    /// Whether the request handles a follow-up.
    pub is_follow_up: bool,
}

impl Trail {
    /// The trail of the event that a part, or else a user, publishes; `None` if there is to be no event.
    pub fn published(mut self, publisher: Option<u16>, topic: u16) -> Option<Self> {
        if self.is_follow_up || publisher.is_some_and(|publisher| !self.insert(publisher)) {
            return None;
        }
        self.is_follow_up = !self.insert(topic);
        Some(self)
    }

    /// Returns whether the part is new.
    fn insert(&mut self, part: u16) -> bool {
        let (word, bit) = (if part < 64 { &mut self.passed.0 } else { &mut self.passed.1 }, 1 << (part % 64));
        std::mem::replace(word, *word | bit) & bit == 0
    }
}
