//! Determines which responses an operation waits for, and what a read then sees.

use super::seen::Trial;
use super::setting::Setting;

/// The number of responses that a write and a read wait for.
pub(super) struct Order {
    write: usize,
    read: usize,
}

impl Order {
    pub(super) fn new(setting: &Setting) -> Self {
        Self { write: usize::from(setting.write), read: usize::from(setting.read) }
    }

    /// Evaluates a trial. For each replica, `acked` holds the arrival time of its acknowledgement. `replied`
    /// holds the arrival time of its reply, and W − R: how much later the write would reach it than a read
    /// started at the same time.
    ///
    /// Suppose that the write takes w and the read starts t after it returns. The read sees the write if w +
    /// t + R_i ≥ W_i for some replica i among the first R responders, that is, if t ≥ min (W_i − R_i) − w.
    #[inline(always)]
    pub(super) fn trial(&self, acked: &mut [f64], replied: &mut [(f64, f64)]) -> Trial {
        bring_forward(acked, self.write, |time| *time);
        bring_forward(replied, self.read, |(time, _)| *time);
        let (write, read) = (acked[self.write - 1], replied[self.read - 1].0);
        let behind = replied[..self.read].iter().fold(f64::INFINITY, |least, (_, behind)| least.min(*behind));
        Trial { write, read, fresh_after: behind - write }
    }
}

/// Sorts the `count` smallest values to the front.
#[inline(always)]
fn bring_forward<T: Copy>(values: &mut [T], count: usize, key: impl Fn(&T) -> f64) {
    for place in 0..count {
        for other in place + 1..values.len() {
            let (a, b) = (values[place], values[other]);
            let swap = key(&b) < key(&a);
            values[place] = if swap { b } else { a };
            values[other] = if swap { a } else { b };
        }
    }
}
