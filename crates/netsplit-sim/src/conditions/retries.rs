//! Client timeouts and retries.

use serde::{Deserialize, Serialize};

use crate::bounded::{ppm, whole};
use crate::encode::Encode;
use crate::id::NodeId;
use crate::limits;
use crate::random::Draw;
use crate::time::SimDuration;

/// How the application handles an operation that is rejected or times out. Each attempt is a separate
/// operation in the history, and may take effect independently.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RetryPolicy {
    /// The client that the policy applies to.
    pub client: NodeId,
    /// The timeout per attempt; the protocol's own timeout if `None`.
    pub timeout: Option<SimDuration>,
    /// The maximum number of retries.
    #[serde(deserialize_with = "whole::<0, { limits::RETRIES }, _, _>")]
    pub retries: u32,
    /// The wait before the first retry. It doubles for each further retry.
    pub backoff: SimDuration,
    /// The largest fraction by which that wait is randomly shortened, in parts per million.
    #[serde(rename = "jitter", deserialize_with = "ppm")]
    pub jitter_ppm: u32,
}

impl RetryPolicy {
    /// The default policy: a single attempt.
    pub const fn none(client: NodeId) -> Self {
        Self { client, timeout: None, retries: 0, backoff: SimDuration::ZERO, jitter_ppm: 0 }
    }

    /// The wait after `retried` retries; `None` if no retries remain.
    pub fn wait(&self, retried: u32, draw: &mut Draw) -> Option<SimDuration> {
        let longest = self.backoff.0.saturating_mul(2_u64.saturating_pow(retried)).min(limits::DURATION);
        let jitter = longest * u64::from(self.jitter_ppm).min(limits::PPM) / limits::PPM;
        (retried < self.retries).then(|| SimDuration(draw.between(longest - jitter, longest)))
    }
}
