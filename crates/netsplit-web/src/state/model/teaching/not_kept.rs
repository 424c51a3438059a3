//! Why a student's work is not kept, and what the student is told.

use netsplit_words::say;

/// The state of a host that does not have the work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotKept {
    /// It has refused, and there is no other copy.
    Refused,
    /// The work has not arrived, but a package has a copy and sends it again.
    Delayed,
    /// The work has arrived, but a package holds its points back, because they might lower those of another device.
    PointsDelayed,
    /// The host has never answered.
    Unanswered,
    /// The platform shows a preview.
    Preview,
    /// The platform shows a finished attempt.
    Review,
    /// The same, but the attempt ended before all work had arrived.
    ReviewLacksWork,
}

impl NotKept {
    /// Reads the code of a host's error.
    pub(crate) fn named(code: &str) -> Self {
        match code {
            "delayed" => Self::Delayed,
            "points_delayed" => Self::PointsDelayed,
            "preview" => Self::Preview,
            "review" => Self::Review,
            "review_lacks_work" => Self::ReviewLacksWork,
            _ => Self::Refused,
        }
    }

    pub(super) fn in_a_course(self) -> &'static str {
        match self {
            Self::Refused | Self::Unanswered => say!("The course does not keep your work."),
            Self::Delayed => say!(
                "Your latest work has not reached the course. This browser keeps it and tries again. If this message \
                 stays, log in again and reopen the activity in this browser."
            ),
            Self::PointsDelayed => say!(
                "The course lacks your new points. Close the activity on your other devices, and reopen it here. \
                 If this message stays, reopen it in an hour."
            ),
            Self::Preview => say!("This is a preview, so the course keeps no work and no points."),
            Self::Review => say!("This attempt is finished, so the course keeps no changes."),
            Self::ReviewLacksWork => {
                say!(
                    "This attempt is finished, but the course lacks your last changes. Hand them in as a file."
                )
            }
        }
    }
}
