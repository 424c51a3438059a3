//! The texts that a new author starts from. Links refer to an example by its name, so a name must stay.
//! They also refer to its lines by number, which is why a `show` line comes last.

use netsplit_words::{found, word};

use super::Picture;
use crate::registry::textbooks::TEXTBOOKS;

/// The example that opens first.
pub const FIRST: &str = "who-can-lead";

/// The first word of a sequence that plays any script.
pub const OWN_SCRIPT: &str = crate::registry::sequence_scripts::PROTOCOL;

/// The texts to start from that are more than a system and a number, each with the words of its button.
pub const STARTS: [(&str, &str); 3] = [
    (
        word!("Begin with a table of logs"),
        "raft\nS1: 1 1 2\nS2: 1 1 3 3\nS3: 1 1\nwho can be elected?\ncan entry 3 of S1 be lost?\n",
    ),
    (word!("Messages and clocks"), "messages A B C\nset clocks=vector\nA does a\nA sends m1 to B\n"),
    (word!("A history"), "history\nC1: |--Wx1--| |--Wx2--|\nC2:      |----Rx?----|\n"),
];

/// For an empty sequence: each system's title, its first word, and its usual numbers of servers.
pub const SYSTEMS: [(&str, &str, [u16; 4]); 11] = [
    (word!("Raft"), "raft", [3, 4, 5, 7]),
    (word!("Quorums"), "quorums", [3, 4, 5, 7]),
    (word!("CAP: consistent (CP)"), "cp", [2, 3, 4, 5]),
    (word!("CAP: available (AP)"), "ap", [2, 3, 4, 5]),
    (word!("Multi-Paxos"), "multi-paxos", [3, 4, 5, 7]),
    (word!("Paxos"), "paxos", [3, 4, 5, 7]),
    (word!("Two-phase commit"), "two-phase-commit", [2, 3, 4, 5]),
    (word!("Leader and followers"), "leader-follower", [2, 3, 4, 5]),
    (word!("A lock with a lease"), "lease-lock", [3, 4, 5, 6]),
    (word!("Broadcast"), "broadcast", [2, 3, 4, 5]),
    (word!("Snapshots"), "snapshot", [2, 3, 4, 5]),
];

/// A file in `sequences/`.
pub struct Example {
    /// Its name in links.
    pub name: &'static str,
    /// Its heading in the list, in English.
    pub topic: &'static str,
    english: &'static str,
}

macro_rules! example {
    ($topic:expr, $name:literal) => {
        Example {
            name: $name,
            topic: $topic,
            english: include_str!(concat!("../../sequences/", $name, ".netsplit")),
        }
    };
}

/// All examples, by topic.
pub static EXAMPLES: &[Example] = &[
    example!(word!("CAP"), "cap-available"),
    example!(word!("CAP"), "cap-consistent"),
    example!(word!("CAP"), "lost-update"),
    example!(word!("Quorums"), "quorums-overlap"),
    example!(word!("Quorums"), "quorums-too-small"),
    example!(word!("Quorums"), "new-then-old"),
    example!(word!("Raft"), "who-can-lead"),
    example!(word!("Raft"), "split-vote"),
    example!(word!("Raft"), "late-vote"),
    example!(word!("Raft"), "figure-7"),
    example!(word!("Raft"), "figure-8-overwritten"),
    example!(word!("Raft"), "figure-8-committed"),
    example!(word!("Raft"), "old-leader"),
    example!(word!("Raft with a changed rule"), "forgotten-vote"),
    example!(word!("Raft with a changed rule"), "votes-for-anyone"),
    example!(word!("Raft with a changed rule"), "longest-log"),
    example!(word!("Raft with a changed rule"), "vote-reset"),
    example!(word!("Raft with a changed rule"), "late-entries"),
    example!(word!("Leader and followers"), "failover"),
    example!(word!("Leader and followers"), "failover-loses-write"),
    example!(word!("Paxos"), "paxos-adopts"),
    example!(word!("Paxos"), "paxos-duel"),
    example!(word!("Two-phase commit"), "commit-recovers"),
    example!(word!("Two-phase commit"), "commit-blocks"),
    example!(word!("A lock with a lease"), "lock-fenced"),
    example!(word!("A lock with a lease"), "lock-unfenced"),
    example!(word!("Broadcast"), "broadcast-causal"),
    example!(word!("Broadcast"), "reply-before-question"),
    example!(word!("Snapshots"), "snapshot-adds-up"),
    example!(word!("Snapshots"), "snapshot-overtaken"),
    example!(word!("Messages and clocks"), "vector-clocks"),
    example!(word!("Messages and clocks"), "lamport-clocks"),
    example!(word!("Messages and clocks"), "two-cuts"),
    example!(word!("Messages and clocks"), "delivery-orders"),
    example!(word!("Histories"), "what-can-it-read"),
    example!(word!("Histories"), "not-linearizable"),
    example!(word!("Histories"), "only-causal"),
];

impl Example {
    /// Its title and its captions, in English.
    pub fn captions(&self) -> impl Iterator<Item = &'static str> {
        self.english.lines().filter_map(caption)
    }

    /// Its text, with the title and the captions in the reader's language.
    pub fn text(&self) -> String {
        let translated = |line| match caption(line).and_then(found) {
            Some(caption) => format!("\"{caption}\"\n"),
            None => format!("{line}\n"),
        };
        self.english.lines().map(translated).collect()
    }
}

/// An empty sequence. It names the sizes of its quorums, which are what an author wants to change.
pub fn empty(word: &str, servers: u16) -> String {
    let quorums =
        TEXTBOOKS.iter().find(|textbook| textbook.name == word).and_then(|textbook| textbook.quorums);
    let majority = servers / 2 + 1;
    let settings = quorums.map(|(_, [read, write])| format!("set {read}={majority}, {write}={majority}\n"));
    format!("{word} {servers}\n{}", settings.unwrap_or_default())
}

/// The protocol for each first word of a sequence, and for each example's name.
pub fn protocols() -> impl Iterator<Item = (&'static str, &'static str)> {
    TEXTBOOKS.iter().flat_map(|textbook| {
        let examples = EXAMPLES.iter().filter(|example| example.english.starts_with(textbook.name));
        examples.map(|example| example.name).chain([textbook.name]).map(|name| (name, textbook.protocol))
    })
}

/// The first words of the transcripts, and the names of the examples that are one.
pub fn transcripts() -> impl Iterator<Item = &'static str> {
    let examples = EXAMPLES.iter().filter(|example| super::is_transcript(example.english));
    let words = TEXTBOOKS.iter().map(|textbook| textbook.name).filter(|name| super::is_transcript(name));
    examples.map(|example| example.name).chain(words)
}

/// The names of the examples that show their diagram.
pub fn with_diagram() -> impl Iterator<Item = &'static str> {
    let shows_diagram = |example: &&Example| example.english.lines().any(|it| it == Picture::Diagram.line());
    EXAMPLES.iter().filter(shows_diagram).map(|example| example.name)
}

/// The title on the second line of a text, or else its first line.
pub fn title(text: &str) -> &str {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let first = lines.next().unwrap_or_default();
    lines.next().and_then(caption).unwrap_or(first)
}

fn caption(line: &str) -> Option<&str> {
    line.strip_circumfix('"', '"')
}
