//! Random executions with long names and a cut, drawn for a phone.

use std::fmt::Write;

use netsplit_scenarios::sequence::transcript::messages::{Execution, Fate};
use netsplit_seeds::at_least;
use netsplit_view::geometry::{Point, intersection};
use netsplit_view::picture::PRINT_WIDTH;
use netsplit_view::sequence::Figure;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::{draft, execution};
use crate::runs::availability::generated::Dice;
use crate::sequences::legibility::{self, PHONE};

const NAMES: [[&str; 5]; 2] =
    [["A", "B", "C", "D", "E"], ["Client", "Gateway", "Orders", "Payments", "Database"]];
const NOTES: [&str; 4] = ["x = 5", "read balance", "writes the first draft", "commit"];

fn random(dice: &mut Dice) -> String {
    let names = &NAMES[dice.below(2)][..2 + dice.below(4)];
    let mut text = format!(
        "messages {}\nset clocks={}\n",
        names.join(" "),
        ["none", "lamport", "vector"][dice.below(3)]
    );
    let mut last = vec![None; names.len()];
    for number in 0..2 + dice.below(6) {
        let process = dice.below(names.len());
        let deed = match dice.below(3) {
            0 => format!("does \"{}\"", NOTES[dice.below(NOTES.len())]),
            _ => format!(
                "sends m{number} to {}",
                names[(process + 1 + dice.below(names.len() - 1)) % names.len()]
            ),
        };
        writeln!(text, "{} {deed} as e{number}", names[process]).unwrap();
        if number == 0 || dice.below(2) == 0 {
            last[process] = Some(format!("e{number}"));
        }
    }
    format!("{text}is the cut after {} consistent?", Vec::from_iter(last.into_iter().flatten()).join(", "))
}

/// The messages that cross the cut although both their ends are on one side of it.
fn crossing_in_vain(execution: &Execution, figure: &Figure) -> Vec<String> {
    let is_past = |id: usize| {
        execution.events[id].position() <= execution.cuts[0].frontier[execution.events[id].process]
    };
    let cut = legibility::lines(&figure.diagram, "diagram-cut");
    assert!(cut.len() > execution.processes.len());
    let crosses = |[from, to]: [Point; 2]| {
        cut.iter().any(|[one, other]| intersection(from, to, *one, *other).is_some())
    };
    let in_vain = execution.messages.iter().filter(|message| {
        let Fate::Received(receive) = message.fate else { return false };
        is_past(message.send) == is_past(receive)
            && crosses([message.send, receive].map(|id| figure.dots[id]))
    });
    in_vain.map(|message| format!("{} crosses the cut", execution.label(message.send))).collect()
}

/// The layout is a bounded search. In crowded pictures, an arrow may still touch words, and an inconsistent cut may have
/// to cross a message twice.
#[test]
fn random_messages_fit_a_phone_and_nearly_all_are_without_a_fault() {
    let count = at_least(500);
    let failures = (0..count).into_par_iter().filter_map(|seed| {
        let text = random(&mut Dice::new(seed, 0));
        let draft = draft(&text);
        assert_eq!(draft.mistake(), None, "{text}");
        let figure = Figure::of(&draft, PHONE).unwrap();
        let mut faults = legibility::faults(&figure.diagram, PHONE);
        let is_of_arrow =
            |fault: &String| fault.starts_with("a diagram-arrow") || fault.starts_with("a diagram-head");
        assert!(faults.iter().all(is_of_arrow), "{faults:?} in\n{text}");
        faults.extend(crossing_in_vain(execution(&draft), &figure));
        (!faults.is_empty()).then(|| format!("{}\n  {}", text.replace('\n', "; "), faults.join("; ")))
    });
    let failures: Vec<_> = failures.collect();
    println!("{} of {count} pictures have a fault", failures.len());
    assert!(failures.len() as u64 <= count / 25, "{}", failures.join("\n"));
}

#[test]
fn cuts_that_cross_each_other_leave_the_picture_short() {
    let events = r#"messages A B C D; set clocks=lamport; A sends m to D as a; B does "enter critical section" as b; C sends n to A, reaching nobody; B crashes; D receives m as "grant noted"; D sends ok to A as d; B does "recover from log" as e; C does "timeout" as f; A receives ok as g"#;
    let cuts = r#"is the cut after a, e, f consistent?; is the cut after g, b, "grant noted" consistent?"#;
    let height = |text: &str| Figure::of(&draft(text), PRINT_WIDTH).unwrap().diagram.height;
    assert_eq!(draft(&format!("{events}; {cuts}")).mistake(), None);
    assert!(height(&format!("{events}; {cuts}")) < 3.0 * height(events));
}
