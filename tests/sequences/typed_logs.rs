//! How tables are read and answered. A brute-force model judges the answers in `log_model/`.

use netsplit_scenarios::sequence::{self, Draft, LineStatus};

use super::{holds, play};

fn draft(lines: &str) -> Draft {
    Draft::new(&lines.replace("; ", "\n")).unwrap()
}

#[test]
fn no_result_gives_a_typed_entry_a_value() {
    let played = play("raft; A: 1 1 2; B: 1 1; C: 1; A is elected; A writes 5");
    let said = played.lines[2].sentences.join(" ");
    assert!(said.contains("The entries up to 4 are committed.") && !said.contains("x=1"), "{said}");
}

#[test]
fn a_table_is_the_same_however_it_was_pasted() {
    for rows in [
        "A: 1 1 2; B:; C: 1",
        "index: 1, 2, 3; A: 1, 1, 2; B: -; C: 1",
        "\t1\t2\t3; A\t1\t1\t2; B\t\t\t; C\t1\t\t",
        "Slot: 1 2 3; A: 1 1 2; B:; C: 1",
        "LogIndex: 1 2 3; A: 1 1 2; B:; C: 1",
        "server,1,2,3; A,1,1,2; B,,,; C,1,,",
        "| log index | 1 | 2 | 3 |; |:--|---|---|--:|; | **A** | 1 | 1 | 2 |; | B | | | |; | C | 1 | – | – |",
        "| Peer | 1 | 2 | 3 |; |--|--|--|--|; | A | 1 | 1 | 2 |; | B | | | |; | C | 1 | | |",
        "| Server | Log |; |--|--|; | A | 1 1 2 |; | B | |; | C | 1 |",
        r#""","1","2","3"; "A","1","1","2"; "B","","",""; "C","1","","""#,
        r#""A";1;1;2; "B";;;; "C";1"#,
        "A = [1, 1, 2]; B = []; C = [1]",
        "(A) [1][1][2]; (B) empty; (C) [1]  # short",
        "  1 2 3; A 1 1 2; B; C 1",
        "+---+; Server A: |1|1|2|; Server B: (empty); Server C: |1|; +---+",
    ] {
        let played = play(&format!("raft; {rows}; expect A has 1 1 2"));
        holds(&played);
        assert_eq!(played.lines[0].text, "A: 1 1 2; B:; C: 1", "{rows}");
    }
}

#[test]
fn what_is_no_table_or_breaks_an_assumption_is_a_mistake_at_its_line() {
    for (lines, line, words) in [
        ("raft; A: 1 _ 2", 2, "entry 2 is missing"),
        ("raft; A: 1; | B | | 2 |", 3, "entry 1 is missing"),
        ("raft; A: 0 1", 2, "from 1 to 30"),
        ("raft; A: 1 x", 2, "“x”"),
        ("raft; 0 1 2; A: 1 1 1", 2, "indexes from 1"),
        ("raft; A: 1; 1 2", 3, "its server’s name"),
        ("raft; A (old): 1 2; B: 1", 2, "name alone"),
        ("raft; A (leader): 1 2; B (leader): 1", 3, "one row can say"),
        ("raft; A (follower, term 2): 1 2; B: 1", 2, "one row can say"),
        ("raft; Figure 7; A: 1; B: 1", 2, "a title"),
        ("raft; Question 3; | A | 1 |; | B | 1 |", 2, "a title"),
        ("raft; | Server | commitIndex | Log |; | A | 1 | 1 2 |", 2, "other column"),
        ("raft; | Server | Term | 1 | 2 |; | A | 2 | 2 | 2 |", 2, "other column"),
        ("raft; | Server | currentTerm | 1 | 2 |; | A | 2 | 2 | 2 |", 2, "other column"),
        ("raft; | Server | 1 | 2 | commitIndex |; | A | 1 | 1 | 2 |", 2, "other column"),
        ("raft; | A | 1 1 | 2 |", 2, "other column"),
        ("raft; Question 3: Raft logs; A: 1", 2, "any other text"),
        ("raft; Name,Entry 1,Entry 2; A,1,2", 2, "other column"),
        ("raft; | Index | A | B |; | 1 | 1 | 1 |", 2, "other column"),
        ("raft 3; S1 gives up", 2, "only a client"),
        ("raft; A: (1,1) (2,2)", 2, "brackets"),
        ("raft; A: 1 1 (3)", 2, "brackets"),
        ("raft; A: 1; a: 1", 3, "two servers"),
        (&format!("raft; A:{}", " 1".repeat(21)), 2, "at most"),
        ("raft 5; S1: 1", 1, "leave the servers out"),
        ("raft; S1 is elected", 1, "number of servers"),
        ("raft; cut S1 | S2; heal", 1, "number of servers"),
        ("raft; S1 is elected in term 2", 1, "number of servers"),
        ("multi-paxos 1; S1: 1", 2, "need `raft`"),
        ("raft; flaw commit-old-terms; A: 1", 3, "no flaw"),
        ("raft 3; set preset=etcd-3.6; can entry 1 of S1 be lost?", 3, "leader_noop=false"),
        ("raft 3; S1 loses its disk; can entry 1 of S1 be lost?", 3, "above line 2"),
    ] {
        let mistake = sequence::play(&lines.replace("; ", "\n")).expect_err(lines);
        assert!(mistake.line == line && mistake.problem.contains(words), "{lines}: {mistake}");
    }
}

#[test]
fn a_row_that_may_be_no_server_gets_a_remark_with_any_verdict() {
    for (rows, doubtful) in [
        ("Spalte: 1 2 3; east: 1 1 3; west: 1", Some("Spalte")),
        ("Question 3; S1 1 1; S2 1", Some("Question")),
        ("Q3:; S1: 1 1; S2: 1", Some("Q3")),
        ("a: 1 1 2; b: 1 1; committed: 2", Some("committed")),
        ("| Leader | 1 | 2 |; |--|--|--|; | F1 | 1 | |; | F2 | 1 | |", Some("Leader")),
        ("S1: 1 2 3; S2: 1 2; S3:", None),
        ("L: 1 2 3; S2: 1 2; S3:", None),
        ("Server 1: 1, 1, 1; Server 2: 1; Server 3:", None),
        ("east: 1 2; west: 1 2 2; north:", None),
    ] {
        let sentences = play(&format!("raft; {rows}")).lines.remove(0).sentences;
        let named = sentences.iter().find_map(|it| it.strip_prefix('“')?.split_once("” counts as a server"));
        assert_eq!(named.map(|(name, _)| name), doubtful, "{rows}");
    }
}

#[test]
fn a_table_with_a_faulty_row_gets_no_verdict() {
    for row in ["B: 1 - 2", "B, C: 1 1", "A: 1", "| B (old) | 1 |"] {
        let draft = draft(&format!("raft; A: 1 1 2; {row}"));
        assert_eq!((draft.mistake().map(|it| it.line), draft.steps().len()), (Some(3), 0), "{row}");
    }
}

#[test]
fn impossible_logs_have_their_reason_and_their_entries_are_marked() {
    for (rows, words, marks) in [
        ("A: 1 3 2 4", "earlier term", &[[2, 2], [2, 1]][..]),
        ("A: 1 3; B: 2 3; C:", "Log Matching", &[[2, 0], [3, 0], [2, 1], [3, 1]]),
        ("A: 1 2; B: 2; C:", "two leaders", &[[2, 0], [3, 0]]),
        ("A: 1; B: 2; C: 3 3", "leader of term 3", &[[2, 0], [3, 0], [4, 1]]),
    ] {
        let draft = draft(&format!("raft; {rows}"));
        let result = draft.result(1).unwrap();
        assert!(
            result.verdict == LineStatus::Impossible && result.sentences[0].contains(words),
            "{result:?}"
        );
        assert_eq!(draft.marks(), marks, "{rows}");
    }
}

#[test]
fn an_undecided_table_is_not_played_and_names_the_bounds_of_the_search() {
    let result = play("raft; A: 1; B: 1; C: 2 3; D: 5 5; E: 5 6").lines.remove(0);
    assert_eq!(result.verdict, LineStatus::NotPlayed);
    assert!(result.sentences[0].contains("overwrite up to 3 logs"), "{result:?}");
}

#[test]
fn unfolding_keeps_the_logs_and_the_later_lines() {
    let folded = draft("raft # ours; A: 1 1 2; B: 1 1 3; C: 1; \"Here\"; can entry 3 of A be lost?");
    for (step, expected) in [(1, "expect A has 1 1 2"), (2, "expect A has 1 1 3 N")] {
        let (text, first) = folded.unfolded(step).unwrap();
        assert!(
            text.contains("# ours") && text.lines().nth(first - 1).unwrap().contains("is elected"),
            "{text}"
        );
        holds(&play(&format!("{text}; {expected}")));
    }
}

#[test]
fn a_deposed_leader_can_still_endanger_an_entry() {
    let before = "raft 3; S1 is elected; S1 writes A, reaching nobody; S3 is elected by S2; \
        S1 is elected by S2; S1 replicates to S2";
    for (more, answer) in [("heal", "Yes."), ("S3 restarts", "No."), ("S1 writes B, reaching S2", "No.")] {
        let last = play(&format!("{before}; {more}; can entry 1 of S1 be lost?")).lines.pop().unwrap();
        assert!(last.sentences[0].starts_with(answer), "{more}: {last:?}");
    }
}

#[test]
fn no_write_from_the_history_of_a_table_is_retried() {
    let table = "raft; A: 1 1 2; B: 1 1 3 3; C: 1 1";
    let (unfolded, _) = draft(table).unfolded(1).unwrap();
    for text in [table, &unfolded] {
        holds(&play(&format!("{text}; B is elected; wait 3s; expect A has 1 1 3 3")));
    }
}

#[test]
fn no_message_from_the_history_of_a_table_can_arrive_later() {
    assert_eq!(play("raft; A: 1; B:; C:; entries from A reaches B").lines[1].verdict, LineStatus::NotPlayed);
}

#[test]
fn a_table_needs_neither_its_system_nor_a_line_for_each_row() {
    for text in [
        "A: 1 1 2\nB:\nC: 1",
        "A: 1 1 2; B:; C: 1",
        "raft\nA 1 1 2 / B: / C [1]",
        "index: 1 2 3\nA: 1 1 2/B:/C: 1",
    ] {
        assert!(sequence::is_sequence(text), "{text}");
        let draft = Draft::new(text).unwrap();
        assert_eq!(draft.result(1).map(|it| it.text.as_str()), Some("A: 1 1 2; B:; C: 1"), "{text}");
        holds(&play(&format!("{}\nexpect A has 1 1 2", draft.unfolded(1).unwrap().0.replace("; ", ";"))));
    }
    assert_eq!(Draft::new("A: 1 3 2; B2: 1").unwrap().marks(), [[1, 3], [1, 2]]);
}

#[test]
fn a_row_that_says_it_leads_does_so_or_makes_the_table_impossible() {
    for (rows, verdict, said) in [
        ("A (leader, term 6): 1 1 4; B: 1 1; C (follower): 1", LineStatus::Holds, "A leads term 6"),
        ("A: 1 2 (leader); B: 1; C: 1", LineStatus::Holds, "A leads term 2"),
        ("A (leader): 1 2; B: 1 2 2; C: 1", LineStatus::Holds, "A leads term 3"),
        ("A (leader, term 1): 1; B: 2; C: 2", LineStatus::Holds, "A leads term 1"),
        ("A (leader, term 2): 1 2; B: 1 2 2; C: 1", LineStatus::Impossible, "entry 3 of B, which it lacks"),
        ("A (leader, term 1): 1 2; B: 1; C: 1", LineStatus::Impossible, "its entry 2 is from a later term"),
        ("A (leader): 1; B: 1 2", LineStatus::Impossible, "lacked a majority"),
    ] {
        let result = play(&format!("raft; {rows}")).lines.remove(0);
        assert!(result.verdict == verdict && result.sentences[0].contains(said), "{rows}: {result:#?}");
    }
}

#[test]
fn a_heading_that_could_be_a_server_gets_a_remark() {
    let sentences = play("raft; Node 1 2 3; A 1 2 3; B 1 2").lines.remove(0).sentences;
    assert!(sentences.iter().any(|it| it.contains("“Node” counts as a heading")), "{sentences:?}");
}
