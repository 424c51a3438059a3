//! What a result says about other lines is true: its advice works, and its answers agree with trying.

use std::collections::BTreeSet;

use netsplit_scenarios::sequence::{LineResult, LineStatus};
use netsplit_seeds::few;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::play;
use super::random::grown;

const WITH_LEADER: [&str; 3] = ["raft 3", "multi-paxos 3", "raft 3\nset pre_vote=true"];
const WITHOUT_LEADER: [&str; 3] = ["quorums 3", "cp 3", "ap 3"];
const SERVERS: [&str; 3] = ["S1", "S2", "S3"];

/// Random sequences on each of these systems.
fn beginnings(systems: &[&'static str], full_count: u64) -> impl ParallelIterator<Item = String> {
    let seeds = (0..few(full_count)).into_par_iter();
    let grow = |seed| grown(systems[seed as usize % systems.len()], seed, 8 + seed as usize % 13);
    let (texts, played): (Vec<_>, Vec<_>) = seeds.map(grow).map(|(text, it)| (text, it.lines.len())).unzip();
    assert!(played.iter().sum::<usize>() >= 2 * texts.len(), "too few lines were played: {played:?}");
    texts.into_par_iter()
}

fn last_result(beginning: &str, lines: &str) -> LineResult {
    play(&format!("{beginning}\n{lines}")).lines.pop().unwrap()
}

#[track_caller]
fn check_holds(beginning: &str, lines: &str) {
    let last = last_result(beginning, lines);
    assert_eq!(last.verdict, LineStatus::Holds, "{beginning}\n{lines}\n{last:#?}");
}

/// If a sentence about a line gives advice: its name, and the lines that follow it and then expect its effect.
fn following(sentence: &str, server: &str, verb: &str, audience: &str) -> Option<(&'static str, String)> {
    let (line, leads) = (format!("{server} {verb}{audience}"), format!("expect {server} leads"));
    let election = format!("{server} is elected{audience}; {leads}");
    Some(if sentence.ends_with("wins if it stands again.") {
        ("stand again", format!("{line}; {line}; {leads}"))
    } else if let Some((before, _)) = sentence.split_once(", which still leads, restarts first") {
        ("restart the leader", format!("{} restarts; {election}", before.rsplit(' ').next()?))
    } else if sentence.starts_with("Without the number") {
        ("leave out the term", election)
    } else if sentence.ends_with("can elect it anew if it restarts first.") {
        ("restart it", format!("{server} restarts; {election}"))
    } else if sentence.contains("To lose that, write") {
        ("lose the disk", format!("{server} loses its disk; expect {server} has nothing"))
    } else {
        return None;
    })
}

#[test]
fn following_the_advice_of_a_line_has_the_promised_effect() {
    let advice = |beginning: String| {
        let mut verbs = vec![("loses power", "")];
        if WITH_LEADER.iter().any(|system| beginning.starts_with(system)) {
            verbs.extend([
                ("stands", ""),
                ("is elected", " by S2"),
                ("is elected", " by S1"),
                ("is elected", ""),
                ("is elected in term 1", ""),
            ]);
        }
        let mut followed = Vec::new();
        for (server, (verb, audience)) in
            ["S1", "S3"].into_iter().flat_map(|it| verbs.iter().map(move |verb| (it, verb)))
        {
            if audience.ends_with(server) {
                continue;
            }
            let result = last_result(&beginning, &format!("{server} {verb}{audience}"));
            for (name, lines) in
                result.sentences.iter().filter_map(|it| following(it, server, verb, audience))
            {
                check_holds(&beginning, &lines);
                followed.push(name);
            }
        }
        followed
    };
    // Few random sequences end with a leader that refuses its rivals.
    let with_leader = ["raft 3\nset pre_vote=true\nS1 is elected".to_owned()];
    let followed: BTreeSet<_> = beginnings(&[WITH_LEADER, WITHOUT_LEADER].concat(), 4_000)
        .chain(with_leader)
        .flat_map_iter(advice)
        .collect();
    assert_eq!(followed.len(), 5, "every kind of advice is given: {followed:?}");
}

#[test]
fn who_can_be_elected_agrees_with_trying_each_server_that_does_not_lead() {
    let answers = |beginning: String| {
        let answer = last_result(&beginning, "who can be elected?");
        assert_eq!(answer.verdict, LineStatus::Holds, "{beginning}");
        let compare = |server: &str| {
            let own =
                answer.sentences[1..].iter().find(|it| it.starts_with(server) && !it.contains(" leads, "))?;
            let is_said_to_win = own.contains("would win");
            let verdict = last_result(&beginning, &format!("{server} is elected")).verdict;
            let expected = if is_said_to_win { LineStatus::Holds } else { LineStatus::Impossible };
            assert_eq!(verdict, expected, "{beginning}\n{own}");
            Some(is_said_to_win)
        };
        SERVERS.map(compare)
    };
    let answers: BTreeSet<bool> = beginnings(&WITH_LEADER, 2_400).flat_map_iter(answers).flatten().collect();
    assert_eq!(answers.len(), 2, "both answers are given");
}

#[test]
fn a_request_that_reaches_a_majority_with_a_rightful_leader_is_answered() {
    beginnings(&[WITH_LEADER, WITHOUT_LEADER].concat(), 2_400).for_each(|beginning| {
        let has_leader = WITH_LEADER.iter().any(|system| beginning.starts_with(system));
        // A coordinator asks no replica that it believes to be down, until a probe has been answered.
        // A leader that is handing over takes no request, until that succeeds or times out.
        let must_wait = beginning.starts_with("quorums") || beginning.contains("order make leader");
        let wait = if must_wait { "; wait 3s" } else { "" };
        let mended = format!("{beginning}\nheal; S1, S2, S3 resume{wait}");
        let ready =
            |server: &str| if has_leader { format!("{mended}; {server} is elected") } else { mended.clone() };
        let servers = SERVERS
            .into_iter()
            .filter(|server| last_result(&ready(server), "heal").verdict == LineStatus::Holds);
        let servers = Vec::from_iter(servers);
        assert!(!servers.is_empty(), "some server can lead:\n{mended}");
        for server in servers {
            let other = if server == "S2" { "S3" } else { "S2" };
            check_holds(
                &ready(server),
                &format!("{server} writes Z, reaching {other}; expect the write is answered"),
            );
            check_holds(
                &ready(server),
                &format!("{server} reads, reaching {other}; expect the read is answered"),
            );
        }
    });
}
