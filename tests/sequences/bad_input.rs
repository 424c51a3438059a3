//! Values out of range are mistakes on their lines, and only the author of a script meets its limits.

use netsplit_scenarios::sequence::{self, LineStatus, code};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::{finished, holds, play};

#[test]
fn a_value_out_of_range_is_a_mistake_on_its_line() {
    for (text, line, problem) in [
        ("lease-lock L S C; set lease=-5; set fenced=false; C acquires", 2, "a lease lasts from 1ms to 60s"),
        ("lease-lock 3; set fenced=false; set lease=2m; \"A title\"", 3, "a lease lasts from 1ms to 60s"),
        ("lease-lock 3; set first_token=9223372036854775807; set lease=5", 2, "from 0 to 10^15"),
        ("lease-lock 2; set lease=5", 1, "at least one more server"),
        ("leader-follower 3; set sync=3; set client_timeout=1s", 2, "from 0 to the number of followers"),
        ("leader-follower 3; S2 replicates to S2", 2, "to another server"),
        ("paxos 3; S1 prepares 0", 2, "a ballot is a number from 1"),
        ("paxos 3; S1 prepares 9223372036854775", 2, "up to 15 digits"),
        ("snapshot 2; S1 pays 1 to S2; S1 pays -5 to S2", 3, "a positive whole number"),
        ("snapshot 2; S1 starts with 9223372036854775807", 2, "from 0 to 10^17"),
        ("broadcast 2; S1 broadcasts nothing", 2, "a word or a number"),
        ("two-phase-commit 2; S2 asks S2", 2, "asks another server"),
        ("quorums 3; set preset=cassandra-5; set r=2", 3, "`set read_level=QUORUM`"),
        ("quorums 3; set w=2; set preset=cassandra-5", 2, "`set write_level=QUORUM`"),
        ("raft 3; S1 writes C#, reaching S9", 2, "there is no server “S9”"),
        ("raft 3; S1 writes k#1=5, reaching nobody", 2, "“k#1”"),
        ("raft A B; A, D crash", 2, "there is no server “D”; the first line names A, B"),
        ("raft 3; expect S4 leads", 2, "there is no server “S4”"),
        ("paxos 3; S4 prepares", 2, "there is no server “S4”"),
    ] {
        let mistake = sequence::play(&text.replace("; ", "\n")).expect_err(text);
        assert!(mistake.line == line && mistake.problem.contains(problem), "{text}\n{mistake}");
        assert!(!mistake.problem.contains("script") && !mistake.problem.contains("`S1 writes"), "{mistake}");
    }
}

fn numbered(count: usize, line: impl Fn(usize) -> String) -> String {
    Vec::from_iter((0..count).map(line)).join("; ")
}

#[test]
fn a_built_in_system_plays_as_many_lines_as_any_sequence() {
    let broadcasts = |count| numbered(count, |n| format!("S2 broadcasts m{n}"));
    let writes = |count| numbered(count, |n| format!("S1 writes k{}=v{n}", n % 7));
    let texts = [
        format!(
            "broadcast 3; set order=causal; S1 broadcasts a, reaching S2; {}; S3 receives a",
            broadcasts(498)
        ),
        format!(
            "leader-follower 5; cut S1 | S2, S3, S4; {}; heal; S1 replicates; expect v0 is not lost",
            writes(496)
        ),
        format!("leader-follower 2; set sync=1; S2 pauses; {}; S2 resumes", writes(498)),
    ];
    texts.into_par_iter().for_each(|text| assert_eq!(holds(&play(&text)).violations(), []));
}

#[test]
fn a_line_that_is_too_much_for_a_built_in_system_does_not_blame_its_script() {
    let long = "𠀀".repeat(21);
    let played = play(&format!(
        "broadcast 25; set order=causal; {}; S1 broadcasts a, reaching S2; {}",
        numbered(22, |n| format!("S{} crashes", n + 4)),
        numbered(475, |n| format!("S2 broadcasts {long}{n}"))
    ));
    let last = played.lines.iter().find(|line| line.verdict != LineStatus::Holds).unwrap();
    assert_eq!(
        last.sentences[0],
        "This is more than a server can hold or do at once; use fewer servers or lines."
    );
    assert_eq!(finished(&played.record).violations(), []);
}

#[test]
fn a_flood_ends_its_line_and_leaves_a_run_that_replays() {
    let relay = r#"fn on_p(from, m) { send(others, "p"); }"#;
    for (servers, line, cause) in [
        (4, "S1 goes", r#"fn act_goes() { send(others, "p"); }"#),
        (25, "S1 goes", r#"fn act_goes() { send(others, "p"); }"#),
        (25, "heal", r#"fn start() { send(others, "p"); }"#),
        (4, "wait 1s", r#"fn start() { after(5, "go"); } fn on_go() { send(others, "p"); }"#),
    ] {
        let text = code::appended(&format!("script {servers}\n{line}\nheal"), &[cause, relay].concat());
        let played = sequence::play(&text).unwrap();
        let verdicts = Vec::from_iter(played.lines.iter().map(|line| line.verdict));
        assert_eq!(verdicts, [LineStatus::NotPlayed, LineStatus::NotReached], "{text}");
        assert_eq!(finished(&played.record).violations(), [], "{text}");
    }
}

#[test]
fn a_keyword_in_the_place_of_a_value_or_a_key_is_called_a_keyword() {
    let problem =
        |line: &str| sequence::play(&format!("leader-follower Db Copy\n{line}")).expect_err(line).problem;
    for line in
        ["Ann writes order at Db", "Ann writes order=1 at Db", "Ann reads order at Db", "Db writes order"]
    {
        assert!(problem(line).starts_with("“order” is a keyword"), "{line}: {}", problem(line));
    }
    assert!(problem("Ann writes at Db").starts_with("expected a value"));
}
