//! Finds the first response that reveals a violation: gallops back from a known one, then bisects.

/// Search bounds: the first `fine` responses contain no violation, and the first `violated` do.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Narrowing {
    fine: usize,
    pub violated: usize,
    /// How far to step back, until a prefix without a violation is found.
    stride: Option<usize>,
}

impl Narrowing {
    /// Starts from a prefix of `violated` responses that contains a violation. A proof usually ends near the
    /// first response that reveals one, so the search starts there.
    pub(crate) fn new(violated: usize) -> Self {
        Self { fine: 0, violated, stride: Some(1) }
    }

    /// The number of responses to try next, or `None` once the first violating response is known.
    pub(crate) fn attempt(&self) -> Option<usize> {
        let Self { fine, violated, stride } = *self;
        let back = |stride| violated.saturating_sub(stride).max(fine + 1);
        (fine + 1 < violated).then(|| stride.map_or(usize::midpoint(fine, violated), back))
    }

    /// Records that the attempt contained no violation.
    pub(crate) fn is_fine(&mut self) {
        self.fine = self.attempt().unwrap_or(self.fine);
        self.stride = None;
    }

    /// Records that the attempt contained a violation, which needs only the first `violated` responses.
    pub(crate) fn is_violated(&mut self, violated: usize) {
        self.violated = self.attempt().unwrap_or(self.violated).min(violated.max(self.fine + 1));
        self.stride = self.stride.map(|stride| stride * 2);
    }
}

#[cfg(test)]
mod tests {
    use super::Narrowing;

    /// Runs a search in which the shortest violating prefix has `first` responses, and counts the attempts.
    fn search(all: usize, first: usize) -> (usize, u32) {
        let (mut narrowing, mut attempts) = (Narrowing::new(all), 0);
        while let Some(answers) = narrowing.attempt() {
            attempts += 1;
            if answers < first { narrowing.is_fine() } else { narrowing.is_violated(answers) }
        }
        (narrowing.violated, attempts)
    }

    #[test]
    fn the_first_answer_that_shows_a_violation_is_found_wherever_it_is() {
        for all in 1..70 {
            for first in 1..=all {
                assert_eq!(search(all, first).0, first, "of {all}");
            }
        }
    }

    #[test]
    fn few_attempts_are_needed_and_one_if_the_proof_ends_there() {
        assert_eq!(search(5_000, 5_000).1, 1);
        assert!((1..=5_000).all(|first| search(5_000, first).1 <= 25));
    }
}
