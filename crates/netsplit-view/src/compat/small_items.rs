//! Deprecated aliases and methods.

use crate::causality::cone::Cone;
use crate::geometry::Point;
use crate::panels::why::WhyAnswer;
use crate::picture::markup::Tag;
use crate::spacetime::course::End;
use crate::svg::path_data::{rotate, translate};

/// The old name of [`WhyAnswer`].
#[deprecated(note = "renamed to `WhyAnswer`")]
pub type Told = WhyAnswer;

impl Cone {
    /// Returns whether tracing the past hit the limit or crossed evicted events.
    #[deprecated(note = "`words` says so")]
    pub fn past_is_cut_short(&self) -> bool {
        self.past.cut_short
    }
}

impl Tag {
    /// Translates the element to a point and rotates it by `degrees`.
    #[deprecated(note = "set the attribute `transform`")]
    pub fn at_turned(self, place: Point, degrees: f64) -> Self {
        self.set("transform", &(translate(place) + rotate(degrees).as_str()))
    }
}

impl End {
    /// Returns whether the message reached its destination's lane.
    #[deprecated(note = "match on the variants")]
    pub fn is_arrival(self) -> bool {
        matches!(self, Self::Arrived | Self::Waited | Self::NobodyThere | Self::Queued | Self::QueueFull)
    }
}
