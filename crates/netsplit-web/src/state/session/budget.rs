//! Memory budgets for branches.

use netsplit_sim::run::{Limits, Memory};

/// Limits for a hidden branch: a dozen of them use less memory than one run of a million events. A replay
/// restores evicted data.
pub(super) const IDLE: Limits = Limits { stride: 1_024, keyframe_bytes: 3 << 20, log_bytes: 2 << 20 };

/// Combined budget for the events, keyframes and operations of the current branch.
const SHOWN_BYTES: usize = 24 << 20;
/// Events get at least this much, even if that exceeds the combined budget.
const FEWEST_EVENT_BYTES: usize = 4 << 20;
/// Keyframes give way until they are this many steps apart. Beyond that, seeking would lag.
const WIDEST_STRIDE: u64 = 8_192;

/// Number of steps between two memory checks.
pub(super) const STEPS: u64 = 4_096;

/// The limits of the current branch. Operations and the logs in keyframes grow as long as clients send
/// requests, and could not be restored if evicted. A replay can restore events, so they are evicted instead.
pub(super) fn shown(memory: &Memory) -> Limits {
    let usual = Limits::default();
    let left = SHOWN_BYTES.saturating_sub(memory.keyframe_bytes + memory.row_bytes);
    Limits { log_bytes: left.clamp(FEWEST_EVENT_BYTES, usual.log_bytes), ..usual }
}

/// Whether keyframes must give way, because events cannot shrink any further.
pub(super) fn has_too_many_keyframes(memory: &Memory) -> bool {
    memory.stride < WIDEST_STRIDE
        && memory.keyframe_bytes + memory.row_bytes + FEWEST_EVENT_BYTES > SHOWN_BYTES
}
