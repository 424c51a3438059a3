//! Plain messages and typed histories. The two models judge random ones by their definitions.

mod histories;
mod history_model;
mod messages;
mod messages_model;
mod messages_pictures;

use netsplit_scenarios::sequence::transcript::Transcript;
use netsplit_scenarios::sequence::transcript::history::TypedHistory;
use netsplit_scenarios::sequence::transcript::messages::Execution;
use netsplit_scenarios::sequence::{Draft, LineStatus};

/// The draft of lines that semicolons may separate.
fn draft(text: &str) -> Draft {
    Draft::new(&text.replace("; ", "\n")).unwrap()
}

/// The same, where there must be no mistake and every line must hold.
fn holding(text: &str) -> Draft {
    let draft = draft(text);
    assert_eq!(draft.mistake(), None, "{text}");
    let failed = draft.steps().iter().find(|line| line.verdict != LineStatus::Holds);
    assert_eq!(failed, None, "{text}");
    draft
}

fn execution(draft: &Draft) -> &Execution {
    let Some(Transcript::Messages(execution)) = draft.transcript() else { panic!("{}", draft.text()) };
    execution
}

fn history(draft: &Draft) -> &TypedHistory {
    let Some(Transcript::History(history)) = draft.transcript() else { panic!("{}", draft.text()) };
    history
}

/// Checks that a text has a mistake in a line, whose message has these words.
fn check_mistake(text: &str, line: usize, words: &str) -> Draft {
    let draft = draft(text);
    let mistake = draft.mistake().unwrap_or_else(|| panic!("no mistake in: {text}"));
    assert!(mistake.line == line && mistake.problem.contains(words), "{text}\n{mistake}");
    draft
}
