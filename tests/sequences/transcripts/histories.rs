//! The rows of typed histories.

use netsplit_scenarios::sequence::LineStatus;
use netsplit_scenarios::sequence::transcript::history::Operation;
use netsplit_seeds::few;
use netsplit_view::sequence::Figure;

use super::history_model::Model;
use super::{check_mistake, draft, history, holding};
use crate::runs::availability::generated::Dice;

const EXAM: &str = "history\nC1: |--Wx1--| |--put(x, 2)--|\nC2:           |--get(x) -> ?--|\nexpect the read returns 1 or 2\n";

#[test]
fn operations_are_read_as_people_print_them() {
    for (row, expected) in [
        ("Wx1 Wxa Wx-1 Wab12 Wx=7 RxNIL Rx? Rx=1", "W(x)1 W(x)a W(x)-1 W(ab)12 W(x)7 R(x)nil R(x)? R(x)1"),
        ("W(x)a, w(x=1), W1(x)b, W₂(x) c R(x) a r(x):b R(x,1)", "W(x)a W(x)1 W(x)b W(x)c R(x)a R(x)b R(x)1"),
        (
            "Put(\"k\", \"v\") => ok Get(\"k\") → \"v\" x.write(1) x.read() ⇒ null",
            "W(k)v R(k)v W(x)1 R(x)nil",
        ),
        ("write(1) read()=1 read(1) cas(1,2) => ok W3 R?", "W(1) R(1) R(1) cas(1,2) ok W(3) R(?)"),
        ("Ax Ayb Rxyb R R?", "A(x) A(yb) R(xyb) R(nil) R(?)"),
        ("Wx1 -> Ry0 → W(x)b -> R(x)b => put(x,2) -> Rx2", "W(x)1 R(y)0 W(x)b R(x)b W(x)2 R(x)2"),
        ("put('100') write(a) read() returns a", "W(100) W(a) R(a)"),
        ("put(x, Ann) get(x) -> Ann Rx1", "W(x)Ann R(x)Ann R(x)1"),
        ("[--- write(1) ---]  [- read -> none -] (due to retransmission)", "W(1) R(nil)"),
        ("W(1) … R(2) -> R(1)", "W(1) R(2) R(1)"),
        ("W(x)1[0,2] Rx1[2,5] get(x) -> 1 [6, 8]", "W(x)1 R(x)1 R(x)1"),
        ("put(x,1) => ok[0,2] cas(x,1,2) -> true[3,5]", "W(x)1 cas(x,1,2) ok"),
        ("W(x)नमस्ते R(x) नमस्ते put(क्ष, दो) Wx१", "W(x)नमस्ते R(x)नमस्ते W(क्ष)दो W(x)१"),
        ("|--W(x)नमस्ते--| |--R(x)नमस्ते--|", "W(x)नमस्ते R(x)नमस्ते"),
        ("--W(x)1---Rx1 -- get(x) -> -1 -->", "W(x)1 R(x)1 R(x)-1"),
        ("set(x,1) cas(x,1,2) -> false", "W(x)1 cas(x,1,2) false"),
        ("|--Wx1--|--Rx1--||-Wy2-| |  Ry2  | |--Rx--->", "W(x)1 R(x)1 W(y)2 R(y)2 R(x)"),
    ] {
        let draft = holding(&format!("history; {row}"));
        assert_eq!(
            Vec::from_iter(history(&draft).operations.iter().map(Operation::label)).join(" "),
            expected
        );
    }
}

#[test]
fn two_bars_overlap_exactly_if_they_share_a_column() {
    holding("history; |--Wx1--|;         |--Rx?--|; expect the read returns nil or 1");
    holding("history; |--Wx1--|;          |--Rx?--|; expect the read returns 1");
    holding("history; W(1)[0,2]; R(?)[2,4]; expect the read returns nil or 1");
    holding("history; W(1)[0,2]; R(?)[3,4]; expect the read returns 1");
    holding("history; |--Wx1--|--Rx?--|; expect the read returns 1");
    holding("history; Zoë: |--Wx1--|; B:           |--Rx?--|; expect the read returns nil or 1");
}

#[test]
fn times_may_be_timestamps() {
    holding("history; W(1)[1,1000000]; R(?)[1000000,1000001]; expect the read returns nil or 1");
    let late = holding("history; W(1)[1,1800000000000000000]; R(?)[1800000000000000001,4000000000000000000]");
    assert_eq!(history(&late).answers[0].values[0], Some(vec!["1".to_owned()]));
    assert!(Figure::of(&late, 500.0).unwrap().diagram.width <= 500.0);
}

#[test]
fn an_operation_on_a_timeline_lasts_for_the_columns_of_its_text() {
    holding("history; P1: W(x)1 ------; P2: ---- R(x)? --; expect the read returns 1");
    holding("history; P1: W(x)1 ------; P2: --- R(x)? ---; expect the read returns nil or 1");
    holding("history; P1: W(x)1; P2: -------R(x)nil-->; expect not linearizable; expect sequential");
}

#[test]
fn autocorrect_changes_no_verdict() {
    let overlapping =
        "history; C1: |--------Wx1--------|; C2:                   |-Rxnil-|; expect linearizable";
    holding(overlapping);
    for (typed, dash) in [("--", "–"), ("--", "—"), ("---", "—")] {
        let draft = check_mistake(&overlapping.replace(typed, dash), 2, "at column 6, autocorrect");
        assert!(history(&draft).findings.is_empty());
        holding(&"history; |---Wx1---| |---Rx1---|; |---Rx1---|; expect linearizable".replace(typed, dash));
    }
}

#[test]
fn a_pasted_history_gives_the_same_result() {
    let expected = history(&holding(EXAM)).answers.clone();
    let indented = |by: &str| String::from_iter(EXAM.lines().map(|line| format!("{by}{line}  \n")));
    let mut variants = Vec::from_iter(["−", "‑", "─"].map(|dash| EXAM.replace('-', dash)));
    variants.extend(["\u{a0}", "\u{202f}", "\u{2007}"].map(|space| EXAM.replace(' ', space)));
    variants.extend(["\r\n", "\r", "\n\n", "\u{b}"].map(|end| EXAM.replace('\n', end)));
    variants.extend([
        indented("    "),
        indented("\u{a0}\u{a0}"),
        EXAM.replace('|', "│"),
        format!("\u{feff}{EXAM}"),
    ]);
    variants.extend([format!("```netsplit\n{EXAM}```"), EXAM.replace("\nC2", "\n---------> time\nC2")]);
    for text in variants {
        assert_eq!(history(&holding(&text)).answers, expected, "{text}");
    }
    check_mistake(&indented("\t"), 2, "at column 1, a tab");
}

#[test]
fn what_can_be_read_in_two_ways_gets_its_place_and_no_verdict() {
    for (rows, line, words) in [
        ("C1: |--Wx1--|; C2:\t|--Rx1--|", 3, "at column 4, a tab"),
        ("客户: |--Wx1--|; C2:           |--Rx?--|", 2, "at column 1, “客” is not one column wide"),
        ("C1: |--Wx1--   |--Wx2--|", 2, "at column 16, it is unclear whether"),
        ("C1: |--Wx1--| Rx1", 2, "at column 15, there is text outside"),
        ("C1: |--Rx--| 1", 2, "at column 5, the read has no value"),
        ("C1: |--Wx1 Wx2--|", 2, "a bar has only one"),
        ("C1: |-----|", 2, "no operation"),
        ("C1: |--Rx1--", 2, "no right end"),
        ("C1: Wxab", 2, "at column 5, “Wxab” can be divided"),
        ("C1: Ax Wx1", 2, "cannot stand beside `Ax`"),
        ("C1: Wx1 R1", 2, "some operations name a key"),
        ("C1: Rx1?", 2, "mixes a value"),
        ("C1: R(x) -> Wy1", 2, "the read has no value"),
        ("|-read(x) => timeout-|", 2, "ends in no value"),
        ("W(x)1; R(X)1", 3, "differ only in case"),
        ("W(1)[१,२]", 2, "digits 0 to 9"),
        ("W(1)[1,9000000000000000000]", 2, "up to 4 × 10¹⁸"),
        ("P1: --\tW(x)1 --", 2, "at column 7, a tab"),
        ("W(1)[3,5] R(1)[4,6]", 2, "ascend"),
        ("Wx1; Is it linearizable?", 3, "without a question"),
        ("C1: Wx?", 2, "only a read"),
        ("C1: cas(x,1,2)", 2, "no result"),
        ("C1: put(x,1) => error", 2, "can only end in `ok`"),
        ("C1: enq(1)", 2, "is no operation"),
        ("C1: |--Wx1--|; C2: Rx1", 3, "one notation"),
        ("C1: Wx1; C1: Rx1", 3, "two rows are called"),
        ("|-Wx1-|-Rynil-|; |-Wy1-|-Rxnil-|", 3, "at column 7, one “|” ends a bar"),
        ("Wx1; set initial", 3, "`=`"),
    ] {
        let draft = check_mistake(&format!("history; {rows}; expect sequential"), line, words);
        assert!(history(&draft).findings.is_empty() && draft.steps().is_empty(), "{rows}");
    }
}

#[test]
fn without_a_verdict_neither_an_expectation_nor_its_opposite_is_met() {
    let hard = String::from_iter((0..25).map(|client| format!("; A{client} A{client}x A{client}y")));
    for (rows, claim, reason) in [
        ("; Wx1", "linearizable", "Without bars"),
        ("; Wx1 Wx2 Wx1 Rx2; Rx1", "causal", "written more than once"),
        ("; Ax; Ay; Rxy; Ryx", "causal", "appends"),
        (&(hard + " R?"), "the read returns 1 if sequential", "no verdict"),
    ] {
        let draft = draft(&format!("history{rows}; expect {claim}; expect not {claim}"));
        for line in &draft.steps()[1..] {
            assert!(line.verdict == LineStatus::NotMet && line.sentences[0].contains(reason), "{line:?}");
        }
        assert!(draft.steps().len() > 1);
    }
}

#[test]
fn the_reason_why_a_compare_and_set_cannot_fail_names_the_reads_that_it_needs() {
    let draft = draft("history; Wx1; Rynil cas(x,nil,3) => error Rxnil");
    let finding = &history(&draft).findings[1];
    assert_eq!(finding.operations, [2, 3]);
    assert!(finding.reason.starts_with("No order that explains R(x)nil lets cas"), "{finding:?}");
}

#[test]
fn a_verdict_that_may_be_due_to_the_initial_value_has_a_warning() {
    assert!(
        holding("history; Wx1; Rx0 Rx1; expect not sequential").steps()[0].warnings[0]
            .contains("set initial=0")
    );
    assert_eq!(
        holding("history; set initial=0; Wx1; Rx0 Rx?; expect the read returns 0 or 1 if sequential").steps()
            [0]
        .sign(),
        '✓'
    );
}

#[test]
fn a_history_beyond_a_limit_is_refused_at_its_line() {
    check_mistake(&format!("history; {}", "Wx1 ".repeat(101)), 2, "100 operations");
    check_mistake(&format!("history{}", "; Wx1".repeat(26)), 27, "25 rows");
    check_mistake(&format!("history; {}", "Rx? ".repeat(11)), 2, "10 “?”");
}

#[test]
fn every_operation_has_its_label_and_no_words_overlap() {
    for seed in 0..few(1_000) {
        let draft = holding(&Model::random(&mut Dice::new(seed, 1)).text(0));
        let (typed, texts) = (history(&draft), Figure::of(&draft, 360.0).unwrap().diagram.texts);
        assert_eq!(texts.len(), typed.clients.len() + typed.operations.len(), "{}", draft.text());
        for (place, one) in texts.iter().enumerate() {
            assert!(texts[..place].iter().all(|other| !other.area.overlaps(&one.area)), "{}", draft.text());
        }
    }
}

#[test]
fn no_damage_to_a_text_makes_it_panic() {
    const LETTERS: &str = "|-?():,=>\"“ \n\t#AWRé😀\u{301}";
    let letters = Vec::from_iter(LETTERS.chars());
    for seed in 0..few(20_000) {
        let dice = &mut Dice::new(seed, 3);
        let text = match seed % 2 {
            0 => {
                Model::random(dice).text(seed as usize / 2 % 5).replace("-----", "-")
                    + "expect the read returns 1 or 2"
            }
            _ => "messages A B; \"T\"; A sends \"m 1\" to B as a; cut A | B; heal; B receives \"m 1\"; \
                  is the cut after a, receive m 1 at B consistent?; expect a is at 1,0"
                .replace("; ", "\n"),
        };
        let mut text = Vec::from_iter(text.chars());
        for _ in 0..3 {
            let place = 8 + dice.below(text.len() - 8);
            let new = (dice.below(3) > 0).then(|| letters[dice.below(letters.len())]);
            text.splice(place..place + dice.below(2), new);
        }
        let damaged = draft(&String::from_iter(text));
        assert_eq!(
            Figure::of(&damaged, 400.0).is_some(),
            damaged.has_system() && damaged.transcript().is_some()
        );
    }
}
