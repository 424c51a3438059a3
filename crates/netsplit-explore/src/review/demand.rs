//! How much work each part has. By the utilization law (Denning and Buzen 1978), it grows with the rate in proportion.
//!
//! It is measured with room to spare. Otherwise the callers of a saturated part would look saturated too.

use netsplit_map::{Kind, Map, Part, Problem};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::graph::Usage;

use super::Review;

/// The part that saturates first as the rate grows.
#[derive(Clone, Debug, PartialEq)]
pub struct Bottleneck {
    /// Its name.
    pub name: String,
    /// The requests a second of all users at which it does.
    pub rate: f64,
}

/// The factor by which a part's capacity is raised, within the limits of its settings.
fn room(part: &Part) -> u32 {
    let of_rate = 1_000_000 / part.rate.unwrap_or(1);
    (10_000 / part.concurrency.unwrap_or(part.workers)).min(of_rate).min(20)
}

impl Review {
    pub(super) fn roomy(&self) -> Result<RunRecord, Problem> {
        let (mut record, mut map) = (self.base.clone(), Map { changes: Vec::new(), ..self.map.clone() });
        for part in &mut map.parts {
            let factor = room(part);
            if part.kind == Kind::Limiter {
                [part.rate, part.concurrency] =
                    [part.rate, part.concurrency].map(|limit| Some(limit? * factor));
            } else if part.kind.settings().contains(&"workers") {
                part.workers *= factor;
            }
        }
        record.set_map(&map, &[])?;
        Ok(record)
    }

    /// The utilization that each instance or shard of a part would have at the review's rate; it may exceed 1.
    pub(super) fn demands(&self, at: usize, roomy: &[Usage]) -> Vec<f64> {
        let part = &self.map.parts[at];
        let shards =
            self.graph.groups[at].members.chunks(part.replicas.into()).filter(|_| part.kind != Kind::Users);
        let busiest = shards.filter_map(|shard| {
            shard.iter().filter_map(|id| roomy.get(usize::from(id.index()))?.utilization_ppm).max()
        });
        busiest.map(|ppm| f64::from(ppm) * f64::from(room(part)) / 1e6).collect()
    }

    pub(super) fn bottleneck(&self, roomy: &[Usage]) -> Option<Bottleneck> {
        let of_part = |(at, part): (usize, &Part)| {
            let demands = self.demands(at, roomy).into_iter();
            let usable = part.running.filter(|_| part.autoscale.is_none()).unwrap_or(part.instances);
            // Keys decide which shard gets a request, so the hottest one is the limit.
            let utilization = if part.kind.is_service() {
                demands.sum::<f64>() / f64::from(usable)
            } else {
                demands.fold(0.0, f64::max)
            };
            (utilization > 0.0)
                .then(|| Bottleneck { name: part.name.clone(), rate: self.rate() / utilization })
        };
        self.map
            .parts
            .iter()
            .enumerate()
            .filter_map(of_part)
            .min_by(|one, other| one.rate.total_cmp(&other.rate))
    }
}
