//! How long a sequence takes to play, and whether that follows its length.

use netsplit_scenarios::sequence::{Draft, LineStatus, play};
use netsplit_view::picture::Theme;
use netsplit_view::picture::sequence::Sheet;

use super::{Clock, Row};

pub(super) fn measure(clock: Clock) -> Vec<Row> {
    let short = Vec::from_iter((0..5).map(|_| millis(30, clock)));
    let ratios = short.iter().map(|short| millis(300, clock) / short).collect();
    let mut rows = vec![
        Row::new("a sequence of 30 lines", "ms", short),
        Row::new("a sequence: 300 lines over 30", "times", ratios),
    ];
    let short = Vec::from_iter((0..5).map(|_| drawn(30, clock)));
    let ratios = short.iter().map(|short| drawn(300, clock) / short).collect();
    rows.push(Row::new("a sequence of 30 lines, played and drawn", "ms", short));
    rows.push(Row::new("a sequence's diagram: 300 lines over 30", "times", ratios));
    for (name, start, lines) in KINDS {
        let time =
            |count: usize| timed(&format!("{start}\n{}", lines.repeat(count / lines.lines().count())), clock);
        let ratios = (0..5).map(|_| time(480) / time(48)).collect();
        rows.push(Row::new(format!("a sequence: 480 {name} over 48"), "times", ratios));
    }
    rows
}

const LED: &str = "raft 3\nS1 is elected\nS1 writes A";

/// Each kind of line, with the lines before it. Some undo themselves with a second one.
const KINDS: [(&str, &str, &str); 15] = [
    ("waits", LED, "wait 200ms\n"),
    ("elections", "raft 3", "S1 is elected\nS2 is elected\n"),
    ("candidacies", "raft 3", "S1 stands, unanswered\n"),
    ("writes", LED, "S1 writes B\n"),
    ("reads", LED, "S1 reads\n"),
    ("writes in Multi-Paxos", "multi-paxos 3\nS1 is elected", "S1 writes B\n"),
    ("writes to quorums", "quorums 3", "S1 writes B\n"),
    ("reads of a register", "cp 3", "S1 reads\n"),
    ("replications", LED, "S1 replicates\n"),
    ("faults", LED, "S2 crashes\nS2 restarts\n"),
    ("cuts", LED, "cut S1 | S2\nheal\n"),
    (
        "late messages",
        "raft 3",
        "S1 stands, reaching nobody\nS2 restarts\nvote request from S1 reaches S2, unanswered\n",
    ),
    ("timers", LED, "S1's heartbeat timer fires\n"),
    ("questions", LED, "who can be elected?\n"),
    ("expectations", LED, "expect S2 has A\n"),
];

/// Five servers lead in turn, and each leaves an entry that the next one overwrites.
fn story(lines: usize) -> String {
    const TERM: &str =
        "@ is elected\n@ writes A\n@ reads\n@ writes B, reaching nobody\n@ crashes\n@ restarts\n";
    let terms = (0..lines / 6).map(|term| TERM.replace('@', &format!("S{}", term % 5 + 1)));
    format!("raft 5\n{}", String::from_iter(terms))
}

fn millis(lines: usize, clock: Clock) -> f64 {
    timed(&story(lines), clock)
}

fn drawn(lines: usize, clock: Clock) -> f64 {
    let (text, begun) = (story(lines), clock());
    let draft = Draft::new(&text).expect("it plays");
    let picture = Sheet::of(&draft, None, Some("")).expect("it replays").svg(Theme::Light);
    assert!(picture.contains("leader"));
    clock() - begun
}

fn timed(text: &str, clock: Clock) -> f64 {
    let begun = clock();
    let played = play(text).expect("it has no mistake");
    assert!(played.lines.iter().all(|line| line.verdict == LineStatus::Holds));
    clock() - begun
}
