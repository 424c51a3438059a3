//! The timestamps of writes. While all clocks are right, only their order matters, which subscripts show.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

/// Whether any line of the sequence sets a clock.
pub(crate) fn are_set(run: &dyn Run) -> bool {
    run.fault_schedule().iter().any(|entry| matches!(entry.what, Intervention::ClockOffset(..)))
}

/// `new, t=−4.984s`, if the sequence sets a clock. True time begins at 0. The time is one word, so that a box does not
/// break it.
pub(crate) fn stamped(run: &dyn Run, label: String, timestamp: Option<LocalTime>) -> String {
    let Some(LocalTime(nanos)) = timestamp.filter(|_| are_set(run)) else { return label };
    let millis = nanos.saturating_add(500_000).div_euclid(1_000_000);
    let sign = if millis < 0 { "−" } else { "" };
    format!("{label}, t={sign}{}.{:03}s", millis.abs() / 1_000, millis.abs() % 1_000)
}
