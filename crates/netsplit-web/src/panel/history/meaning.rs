//! A one-sentence explanation of each claim about a history, for newcomers.

use netsplit_checkers::verdict::Consistency;
use netsplit_words::{say, word};

/// The strongest claim, which the glossary also explains.
pub const LINEARIZABLE: &str = word!(
    "As if there were one copy of the data: each operation takes effect at one instant between its request and its answer."
);

/// What a claim means.
pub fn meaning(what: Consistency) -> &'static str {
    match what {
        Consistency::Linearizable(_) => netsplit_words::told(LINEARIZABLE),
        Consistency::Regular(_) => {
            say!("A read returns the latest acknowledged write, or one that is still in flight.")
        }
        Consistency::Sequential(_) => {
            say!(
                "A single order of all operations explains the answers. It preserves each client's order, but \
                 may differ from real-time order."
            )
        }
        Consistency::Causal => {
            say!("A client that sees a write also sees everything that its writer had seen.")
        }
        Consistency::ReadYourWrites => say!("A client reads what it wrote itself, or something newer."),
        Consistency::MonotonicReads => {
            say!("A client never reads anything older than what it has already read.")
        }
        Consistency::MonotonicWrites => {
            say!("The writes of one client take effect in the order in which it made them.")
        }
        Consistency::WritesFollowReads => {
            say!("A client that sees a write also sees the writes that its writer had read earlier.")
        }
    }
}
