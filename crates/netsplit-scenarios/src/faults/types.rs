//! The types of the faults in a schedule, to compare with what a protocol tolerates.

use netsplit_sim::collections::inserted;
use netsplit_sim::intervention::{CrashKind, Intervention, Scheduled};
use netsplit_words::say;

use super::crash_while_sending::scheduled_faults;
use crate::registry::tolerance::{FaultType, FaultTypes};

/// The types of fault in a record.
pub fn fault_types(script: &[Scheduled]) -> FaultTypes {
    let faults = scheduled_faults(script);
    let types = faults.filter_map(|entries| match &script[entries.start].what {
        Intervention::Crash(_, CrashKind::KeepWritten) => Some(FaultType::Crash),
        Intervention::Crash(_, CrashKind::LoseUnsynced) | Intervention::SetDisk(..) => {
            Some(FaultType::PowerLoss)
        }
        Intervention::Crash(_, CrashKind::LoseDisk) => Some(FaultType::DiskLoss),
        Intervention::Restart(_) => Some(FaultType::Restart),
        Intervention::Pause(_) => Some(FaultType::Pause),
        Intervention::SetWall(..) => Some(FaultType::Wall),
        Intervention::Drop(_) => Some(FaultType::Loss),
        Intervention::Duplicate(_) => Some(FaultType::Duplication),
        Intervention::ChangeLinks(_) | Intervention::SetLink(..) => Some(FaultType::Delay),
        Intervention::Retime(..) | Intervention::DeliverNow(_) => Some(FaultType::Reordering),
        Intervention::FireTimer(..) => Some(FaultType::Timer),
        Intervention::ClockOffset(..) | Intervention::ClockDrift(..) => Some(FaultType::Clock),
        _ => None,
    });
    inserted(types)
}

/// The labels of these types, as a list in a sentence.
pub fn labels(faults: &FaultTypes) -> String {
    let labels = Vec::from_iter(faults.iter().map(|fault| fault.label()));
    match labels.split_last() {
        Some((last, others)) if !others.is_empty() => {
            say!("{others} and {last}", others = others.join(", "), last)
        }
        _ => labels.concat(),
    }
}
