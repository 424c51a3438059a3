//! Asks Netsplit, and replays each yes as ordinary lines.

use std::collections::HashSet;

use netsplit_scenarios::expect::field;
use netsplit_scenarios::sequence::LineStatus;
use netsplit_seeds::is_full;

use super::super::{holds, play};
use super::model::{Entry, Log, Table, electable, voters};

/// The sequence that consists of this table.
pub(super) fn typed(table: &[Log]) -> String {
    let rows = (1..).zip(table).map(|(number, log)| {
        let terms = Vec::from_iter(log.entries().map(|entry| entry.term.to_string()));
        format!("S{number}: {}", terms.join(" "))
    });
    format!("raft; {}", Vec::from_iter(rows).join("; "))
}

/// The logs after lines that must hold and violate nothing.
pub(super) fn logs_after(text: &str) -> Table {
    let run = holds(&play(text));
    assert_eq!(run.violations(), [], "{text}");
    run.topology().servers().map(|id| Log::parse(&field(&*run, id, "log.epochs"))).collect()
}

/// The ordinary sequence that gives this table, or else the table's verdict.
pub(super) fn history(table: &[Log]) -> Result<String, LineStatus> {
    let result = play(&typed(table)).lines.remove(0);
    if result.verdict != LineStatus::Holds {
        return Err(result.verdict);
    }
    let text = format!("raft {}; {}", table.len(), result.how.join("; "));
    assert_eq!(typed(&logs_after(&text)), typed(table), "{text}");
    Ok(text)
}

/// Compares each server's voters with the model's.
pub(super) fn check_voters(table: &[Log]) {
    let text = format!("{}; who can be elected?", typed(table));
    let sentences = play(&text).lines.remove(1).sentences;
    assert_eq!(sentences.len(), table.len() + 1, "{text}");
    for (server, sentence) in sentences[1..].iter().enumerate() {
        let claim = sentence.strip_prefix(&format!("S{} would ", server + 1)).expect(sentence);
        let claim = claim.split('.').next().unwrap();
        let named =
            Vec::from_iter((0..table.len()).filter(|voter| claim.contains(&format!("S{}", voter + 1))));
        assert_eq!(named, voters(table, server), "{text}: {sentence}");
        assert_eq!(claim.starts_with("win"), electable(table).contains(&server), "{text}: {sentence}");
    }
}

/// Asks after `text` whether each entry can be lost, and replays a yes after `history`. The long tier asks
/// about every copy of an entry.
pub(super) fn losses(text: &str, history: &str, table: &[Log]) -> Vec<(Entry, bool)> {
    let ask = |number: usize, entry: Entry| {
        let question = format!("{text}; can entry {} of S{number} be lost?", entry.index);
        let answer = play(&question).lines.pop().unwrap();
        let is_yes = !answer.how.is_empty();
        assert!(
            answer.sentences[0].starts_with(if is_yes { "Yes." } else { "No." }),
            "{question}: {answer:?}"
        );
        if is_yes {
            assert!(
                !survives(&format!("{history}; {}", answer.how.join("; ")), entry),
                "{question}: {answer:?}"
            );
        }
        (entry, is_yes)
    };
    let mut asked = HashSet::new();
    (1..)
        .zip(table)
        .flat_map(|(number, log)| log.entries().map(move |entry| (number, entry)))
        .filter(|&(_, entry)| asked.insert(entry) || is_full())
        .map(|(number, entry)| ask(number, entry))
        .collect()
}

/// Whether some log has the entry after lines that must hold and violate nothing. Terms may be of any size.
pub(super) fn survives(text: &str, entry: Entry) -> bool {
    let run = holds(&play(text));
    assert_eq!(run.violations(), [], "{text}");
    let term = entry.term.to_string();
    let mut logs = run.topology().servers().map(|id| field(&*run, id, "log.epochs"));
    logs.any(|log| log.split(' ').nth(entry.index as usize - 1) == Some(&term))
}
