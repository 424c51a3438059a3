//! How much memory a branch may take.

use netsplit_sim::run::{Limits, Memory};

/// What a branch keeps while another is shown: with a dozen of them the page stays below what one run of
/// a million events takes. A replay brings back what was forgotten.
pub(super) const IDLE: Limits = Limits { stride: 1_024, keyframe_bytes: 3 << 20, log_bytes: 2 << 20 };

/// What events, keyframes and operations of the branch that is shown take together,
const SHOWN_BYTES: usize = 24 << 20;
/// unless that leaves less than this for events.
const FEWEST_EVENT_BYTES: usize = 6 << 20;

/// So many steps lie between two looks at the memory.
pub(super) const STEPS: u64 = 4_096;

/// The limits of the branch that is shown. Operations and the logs in keyframes grow for as long as clients ask, and
/// nothing could bring them back. A replay brings back events, so they make room.
pub(super) fn shown(memory: &Memory) -> Limits {
    let usual = Limits::default();
    let left = SHOWN_BYTES.saturating_sub(memory.keyframe_bytes + memory.row_bytes);
    Limits { log_bytes: left.clamp(FEWEST_EVENT_BYTES, usual.log_bytes), ..usual }
}
