//! The turning points of a scenario, as its author describes them.

use serde::{Deserialize, Serialize};

use crate::bounded::text;
use crate::time::SimTime;

const LONGEST: usize = 160;

/// A turning point of a scenario, with the sentence that the page shows from then on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoryMoment {
    /// The time at which the stage shows what the sentence says.
    pub at: SimTime,
    /// The sentence.
    #[serde(deserialize_with = "text::<LONGEST, _>")]
    pub says: String,
}

impl StoryMoment {
    /// A moment with the first sentence, shortened if need be, and as many of the others as fit.
    pub fn fitting(at: SimTime, first: &str, others: &[String]) -> Self {
        let mut says = String::from_iter(first.chars().take(LONGEST - 1));
        if says.len() < first.len() {
            says.push('…');
        }
        for other in others {
            if says.chars().chain(other.chars()).count() < LONGEST {
                says.extend([" ", other]);
            }
        }
        Self { at, says }
    }
}
