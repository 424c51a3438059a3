//! The papers that the protocols cite by section.

use netsplit_sim::describe::Paper;
use netsplit_words::word;

pub(crate) const RAFT: &[Paper] = &[
    Paper::new(
        word!("Raft paper"),
        "In Search of an Understandable Consensus Algorithm (Extended Version)",
        "https://raft.github.io/raft.pdf",
    ),
    Paper::new(
        word!("Raft dissertation"),
        "Consensus: Bridging Theory and Practice",
        "https://github.com/ongardie/dissertation",
    )
    .cited_as("dissertation "),
];

pub(crate) const MULTI_PAXOS: &[Paper] = &[Paper::new(
    word!("Paxos paper"),
    "Paxos Made Simple",
    "https://lamport.azurewebsites.net/pubs/paxos-simple.pdf",
)];

pub(crate) const PBFT: &[Paper] = &[Paper::new(
    word!("PBFT paper"),
    "Practical Byzantine Fault Tolerance",
    "https://pmg.csail.mit.edu/papers/osdi99.pdf",
)];

pub(crate) const GOSSIP: &[Paper] = &[Paper::new(
    word!("Demers et al. 1987"),
    "Epidemic Algorithms for Replicated Database Maintenance",
    "https://doi.org/10.1145/41840.41841",
)];

pub(crate) const QUORUM_REPLICATION: &[Paper] = &[DYNAMO];

pub(crate) const REGISTER: &[Paper] = &[
    Paper::new(
        word!("Lynch and Shvartsman 1997"),
        "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts",
        "https://doi.org/10.1109/FTCS.1997.614100",
    )
    .cited_as("Lynch and Shvartsman 1997, "),
    Paper::new(
        word!("Shapiro et al. 2011"),
        "A Comprehensive Study of Convergent and Commutative Replicated Data Types",
        "https://inria.hal.science/inria-00555588",
    )
    .cited_as("Shapiro et al. 2011, "),
    DYNAMO.cited_as("Dynamo, "),
];

const DYNAMO: Paper = Paper::new(
    word!("Dynamo paper"),
    "Dynamo: Amazon's Highly Available Key-value Store",
    "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf",
);
