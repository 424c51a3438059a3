//! The lines of plain messages.

use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::{self, help};
use netsplit_seeds::few;
use netsplit_view::sequence::Figure;

use super::messages_model::Model;
use super::{check_mistake, draft, execution, holding};
use crate::runs::availability::generated::Dice;

#[test]
fn a_message_arrives_where_the_text_says() {
    for (lines, expected) in [
        ("A sends m to B; B does b", "A1 B2 B3"),
        ("A sends m to B; B does b; B receives m", "A1 B1 B2"),
        ("A sends m to B, C; B does b; C does c; C receives m", "A1 B2 B3 C1 C2"),
        ("A does a; A sends m to B; A sends m to B; B receives m", "A1 A2 A3 B4 B5"),
        ("A sends m to C; B does b; B does c; B sends m to C; C receives m from B", "A1 C2 B1 B2 B3 C4"),
        ("A sends m to B, reaching nobody; A sends m to B; B does b; B receives m", "A1 A2 B1 B3"),
        ("A broadcasts m", "A1 B2 C2"),
        ("A broadcasts m, reaching C; A receives m", "A1 C2 A2"),
        ("A sends to B as a; B does b; B receives from A as c", "A1 B1 B2"),
        ("A sends \"go to bed\" to B; B does b; B receives \"go to bed\"", "A1 B1 B2"),
        ("A sends put(x, 1) to B; B does b; B receives put(x, 1); expect send put(x, 1) is at 1", "A1 B1 B2"),
        ("B does b; B crashes; A sends m to B; B does c", "B1 A1 B2"),
        ("B crashes; A sends m to B; B restarts; B receives m", "A1 B2"),
        ("cut A | B; A broadcasts m; heal; A sends n to B", "A1 C2 A2 B3"),
        ("cut A > B; A sends m to B; B sends n to A", "A1 B1 A2"),
    ] {
        let draft = holding(&format!("messages A B C; {lines}"));
        let execution = execution(&draft);
        let times =
            execution.events.iter().map(|it| format!("{}{}", execution.processes[it.process], it.lamport));
        assert_eq!(Vec::from_iter(times).join(" "), expected, "{lines}");
    }
}

#[test]
fn a_hash_between_quotes_begins_no_comment() {
    for (line, label) in [
        (r#"A sends "order #1" to B"#, "order #1"),
        (r#"A sends "order#1" to B # the "first" one"#, "order#1"),
        ("A sends “#1 and #2” to B as a # both", "#1 and #2"),
        (r#"A sends m to B # not "n""#, "m"),
        (r#"A sends "m" to B # not "n""#, "m"),
    ] {
        assert_eq!(execution(&holding(&format!("messages A B; {line}"))).label(0), label, "{line}");
    }
}

#[test]
fn a_quoted_text_stands_beside_its_event() {
    let draft = holding(
        "messages A B; A does \"x = 5\"; A sends m to B as a; B receives m as “y = x, and z”; B does \"done\" as b; \
         A does \"done\"; expect \"x = 5\" is before \"y = x, and z\"; expect b is at 4",
    );
    let figure = Figure::of(&draft, 680.0).unwrap();
    let texts = Vec::from_iter(figure.diagram.texts.iter().map(|text| text.words.text.as_str()));
    assert_eq!(texts, ["x = 5", "a", "y = x, and z", "b: done", "done", "m"]);
    assert!(figure.description.starts_with("A: x = 5."), "{}", figure.description);
}

#[test]
fn no_word_is_reserved_and_the_case_of_an_event_matters() {
    holding(
        "messages does as receives; does sends as1 to as as A; receives does a; expect A and a are concurrent",
    );
    holding(
        "messages A B; A does send; A does receive; A does A; A does a; expect send is before receive; expect a is not before A",
    );
    holding("raft messages history does; history is elected; does crashes");
    for text in ["Messages from the exam, part 2", "History of Raft", "messages", "history.json"] {
        assert!(!sequence::is_sequence(text), "{text}");
    }
}

#[test]
fn a_mistake_names_its_line_and_its_remedy() {
    for (lines, line, words) in [
        ("B receives m; A sends m to B", 2, "before it is sent"),
        ("A sends m to B; C receives m", 3, "no line above sends that message to C"),
        ("A sends m to B; B receives m; B receives m", 4, "already received that message, in line 3"),
        ("A sends m to B, reaching nobody; B receives m", 3, "line 2 has lost"),
        ("cut A | B; A sends m to B; heal; B receives m", 5, "line 3 has lost"),
        ("A sends m to B; cut A | B; B receives m", 4, "`heal`"),
        ("A does a; B does a", 3, "two events are called “a”"),
        ("A does a; is a before b?; B does b", 3, "an event of a line above"),
        ("A broadcasts m; expect receive m is at 2", 3, "“receive m at B” or “receive m at C”"),
        ("A does a; A does b; is the cut after a, b consistent?", 4, "two events of A"),
        ("A does a; expect a is at 1,0", 3, "has 2 numbers, but a vector time needs 3"),
        (
            "A does a; expect a is at 1,0,0,0",
            3,
            "has 4 numbers, but a vector time needs 3: one for each of A, B, C",
        ),
        ("A does \"x = 5", 2, "no closing quote"),
        ("A does \" \"", 2, "nothing between the quotes"),
        ("A does \"x\"; B does \"x\"; expect \"x\" is at 1", 4, "line 2 or of line 3"),
        ("A snds m to B", 2, "Did you mean `A sends m to B`?"),
        ("A broadcasts m1 except C", 2, "put it in quotes"),
        ("A sends m1, m2 to B", 2, "put it in quotes"),
        ("A does local event", 2, "one word"),
        ("A does a; B does b; cut a | b", 4, "is the cut after"),
        ("A broadcasts m to B", 2, "write `sends`"),
        ("A ->> B: hello", 2, "Did you mean `A sends hello to B`?"),
        ("A sends m to D", 2, "a process"),
        ("A sends m to B, reaching C", 2, "not sent to C"),
        ("A, B sends m to C", 2, "one process"),
        ("A does a; set clocks=vector", 3, "above the first event"),
        ("set clocks=vectr", 2, "`set clocks=vector`"),
        ("show cluster", 2, "only one picture"),
    ] {
        check_mistake(&format!("messages A B C; {lines}"), line, words);
    }
}

#[test]
fn a_mistake_does_not_let_a_late_message_arrive_at_once() {
    let draft = check_mistake(
        "messages A B; A sends m to B; B does b; expect b is at 1; A dose a; B receives m",
        5,
        "dose",
    );
    assert_eq!(draft.steps().last().unwrap().sign(), '✓');
}

#[test]
fn a_text_beyond_a_limit_is_refused_at_its_line() {
    check_mistake(&format!("messages 25{}", "; S1 broadcasts m".repeat(45)), 41, "at most 1000 events");
    check_mistake(&format!("messages 2{}", "; heal".repeat(501)), 502, "at most 500 lines");
    check_mistake(&format!("messages 2; # {}", "x".repeat(50_000)), 2, "at most 50000 characters");
    check_mistake("messages 26", 1, "1 to 25");
}

#[test]
fn every_line_of_the_help_can_be_added() {
    for text in [
        "messages A B",
        "messages B A C; A does a; A sends m1 to C",
        "history",
        "history; |--Wx1--| |--Rx?--|",
    ] {
        let start = draft(text);
        let run = open(&start.played().record).unwrap();
        let examples = Vec::from_iter(help::topics(&start, &*run).into_iter().flat_map(|(_, topics)| topics));
        assert!(examples.len() > 9, "{text}");
        for topic in examples {
            let (longer, _) = start.with_lines_after(start.steps().len(), &[topic.example]);
            assert_eq!(draft(&longer).mistake(), None, "{longer}");
        }
    }
}

#[test]
fn completion_offers_what_can_follow() {
    for (line, expected) in [
        ("A s", "sends"),
        ("A sends m2 to ", "A B"),
        ("A does ", ""),
        ("is a1 before ", "a1"),
        ("expect cau", "causal order"),
    ] {
        let completions = sequence::completions(&format!("messages A B\nA does a1\n{line}"), 3);
        assert_eq!(completions.phrases.join(" "), expected, "{line}");
    }
}

#[test]
fn every_arrow_leads_down_and_no_words_overlap() {
    // In this picture, a vector finds no place unless the picture is widened.
    const CROWDED: u64 = 592;
    for seed in (0..few(1_000)).chain([CROWDED]) {
        let text = Model::random(&mut Dice::new(seed, 2), 14).text;
        let Figure { diagram, dots, .. } =
            Figure::of(&holding(&text), [360.0, 680.0][seed as usize % 2]).unwrap();
        assert!(diagram.arrows.iter().all(|arrow| arrow.from.y < arrow.to.y), "{text}");
        assert!(dots.iter().all(|dot| dot.y > 0.0 && dot.y < diagram.height), "{text}");
        for (place, one) in diagram.texts.iter().enumerate() {
            let [first, last] = one.area.bounds();
            assert!(first.x >= 0.0 && last.x <= diagram.width && first.y >= 0.0, "{one:?}\n{text}");
            assert!(
                diagram.texts[..place].iter().all(|other| !other.area.overlaps(&one.area)),
                "{one:?}\n{text}"
            );
        }
    }
}
