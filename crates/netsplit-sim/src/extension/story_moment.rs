//! The turning points of a scenario, as its author describes them.

use serde::{Deserialize, Serialize};

use crate::bounded::text;
use crate::time::SimTime;

/// A turning point of a scenario, with the sentence that the page shows from then on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct StoryMoment {
    /// The time at which the stage shows what the sentence says.
    pub at: SimTime,
    /// The sentence.
    #[serde(deserialize_with = "text::<160, _>")]
    pub says: String,
}
