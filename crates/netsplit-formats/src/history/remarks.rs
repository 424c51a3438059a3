//! Remarks for the user about how a history was parsed.

use netsplit_words::say;

use super::ParsedHistory;

impl ParsedHistory {
    /// The remarks as complete sentences; empty if there are none.
    pub fn remarks(&self) -> Vec<String> {
        let (lines, operations) = (self.other_lines, self.completed_otherwise);
        let passed_over = (lines > 0).then(|| {
            say!(
                "{lines, plural, one {# line contains no operation and was} other {# lines contain no operation \
                 and were}} skipped.",
                lines
            )
        });
        let otherwise = (operations > 0).then(|| {
            say!(
                "{operations, plural, one {# operation was} other {# operations were}} answered with a different \
                 value from the one requested; the answer's value is used, as in Knossos.",
                operations
            )
        });
        passed_over.into_iter().chain(otherwise).collect()
    }
}
