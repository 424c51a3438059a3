//! What the servers of a graph had done when they crashed. They count for themselves, so a crash would otherwise make
//! dropped messages and dead jobs disappear.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::describe::graph::{JobCounts, Usage};
use crate::id::NodeId;
use crate::intervention::CrashKind;

/// By server. Clones share it.
#[derive(Clone, Default)]
pub(super) struct PastUsage(Rc<BTreeMap<NodeId, Usage>>);

impl PastUsage {
    /// Keeps the usage that a server had just before this crash.
    pub(super) fn keep(&mut self, id: NodeId, crash: CrashKind, usage: &Usage) {
        // Jobs are counted on the disk. Those that wait there die with it, unless it has replicas.
        let jobs = usage.jobs.filter(|_| crash == CrashKind::LoseDisk);
        let lost = |jobs: JobCounts| if usage.has_replicas { 0 } else { jobs.waiting };
        let jobs = jobs.map(|jobs| JobCounts { waiting: 0, dead: jobs.dead + lost(jobs), ..jobs });
        add(Rc::make_mut(&mut self.0).entry(id).or_default(), &Usage { jobs, ..usage.clone() });
    }

    pub(super) fn added_to(&self, mut current: Vec<Usage>) -> Vec<Usage> {
        self.0.iter().for_each(|(id, past)| add(&mut current[usize::from(id.index())], past));
        current
    }
}

fn add(sum: &mut Usage, past: &Usage) {
    sum.utilization_ppm = sum.utilization_ppm.max(past.utilization_ppm);
    sum.received += past.received;
    sum.delayed += past.delayed;
    sum.waited += past.waited;
    sum.dropped += past.dropped;
    if let Some(past) = past.jobs {
        let jobs = sum.jobs.get_or_insert_default();
        jobs.finished += past.finished;
        jobs.dead += past.dead;
    }
}
