//! Finds the outcomes and the lines that would give an answer away.

use crate::sequence::forms::{Asks, Clauses, Form, Kind, Part};
use crate::sequence::line::{Action, Arguments, Line, Plan};

/// The first line of the setup that answers an inquiry above it, and that inquiry.
pub(super) fn first_spoiler(lines: &[Line]) -> Option<[&Line; 2]> {
    let mut setup = lines.iter().enumerate().filter(|(_, line)| !line.is_inquiry());
    setup.find_map(|(place, line)| Some([line, lines[..place].iter().rfind(|above| answers(line, above))?]))
}

/// The lines below the last task that could be its answer: an election, or an action of a script.
pub(super) fn decisions_below(lines: &[Line], task: usize) -> impl Iterator<Item = &Line> {
    let is_decided = |line: &&Line| matches!(line.action, Action::Form(form, _) if is_decision(form));
    let mut parts = lines.rsplit(move |line| line.number <= task || line.kind() == Some(Kind::Question));
    parts.next().unwrap_or_default().iter().filter(|line| !line.is_inquiry()).filter(is_decided)
}

/// A title stands above the whole setup, so only a decision that it speaks of could be its answer. The title has the
/// verb of that line, and either its subject or no server at all. In the second case, the line ends the setup.
pub(super) fn decision_in_title<'a>(plan: &'a Plan, title: &str) -> Option<&'a Line> {
    let words = || title.split(|letter: char| !letter.is_alphanumeric());
    let has = |name: &str| words().any(|word| word.eq_ignore_ascii_case(name));
    let last = plan.lines.iter().rfind(|line| !line.is_inquiry()).map(|line| line.number);
    decisions_below(&plan.lines, plan.system_end).find(|line| {
        let mut own = line.text.split([' ', ',']).filter(|word| *word != "is");
        let (subject, verb) = (own.next().unwrap_or_default(), own.next().unwrap_or_default());
        let stem = verb.trim_end_matches(['s', 'd']).trim_end_matches('e');
        let has_verb =
            words().any(|word| word.get(..stem.len()).is_some_and(|it| it.eq_ignore_ascii_case(stem)));
        has_verb
            && (has(subject) || Some(line.number) == last && !plan.names.servers.iter().any(|name| has(name)))
    })
}

/// A line of the setup cannot be hidden, and says that it can happen. So `S2 is elected` answers
/// `who can be elected?`, and `P2 proposes X` answers `impossible: P2 proposes Y`.
fn answers(line: &Line, inquiry: &Line) -> bool {
    let (Action::Form(form, _), Action::Form(asked, _)) = (&line.action, &inquiry.action) else {
        return false;
    };
    // The forms of one action differ in their blanks, as `prepares` and `prepares 2` do.
    let verb = |form: &Form| form.parts.iter().copied().find(|part| !part.is_blank());
    asked.asks == Asks::Candidates && form.clauses == Clauses::Voters
        || inquiry.is_denied && verb(form) == verb(asked)
}

/// Whether the last line of the setup above an inquiry could state its answer, as `S3 is elected` does for
/// `expect S3 leads`. Nothing says which action of a script promotes its subject, so any may.
pub(super) fn is_answered_above(lines: &[Line], inquiry: &Line) -> bool {
    let above = lines.iter().rfind(|line| !line.is_inquiry() && line.number < inquiry.number);
    let (Some(Action::Form(form, own)), Action::Form(asked, about)) =
        (above.map(|line| &line.action), &inquiry.action)
    else {
        return false;
    };
    asked.asks == Asks::Role && is_decision(form) && own.server == about.server
}

/// Whether the protocol decides that such a line can happen, whereas a request or a fault is always possible.
fn is_decision(form: &Form) -> bool {
    form.own.is_some() || form.clauses == Clauses::Voters
}

/// The number of the first line whose outcome is hidden. If a text does not say what it asks, that could be anything.
pub(super) fn first_outcome(plan: &Plan, about: Option<usize>) -> usize {
    let inquiries = plan.lines.iter().enumerate().filter(|(_, line)| line.is_inquiry());
    let firsts = inquiries.map(|(place, line)| first_telling(plan, &plan.lines[..place], line));
    firsts.map(|first| first.map_or(1, |line| line.number)).chain(about).min().unwrap_or(1)
}

/// The first line whose outcome could state the answer to an inquiry; `None` if any could.
fn first_telling<'a>(plan: &Plan, above: &'a [Line], inquiry: &'a Line) -> Option<&'a Line> {
    let Action::Form(form, asked) = &inquiry.action else { return None };
    let setup = || above.iter().filter(|line| !line.is_inquiry());
    let request = |line: &Line| line.of_kind(Kind::Request).map(|it| it.operation);
    let is_write = |line: &&Line| request(line).is_some_and(|it| !it.is_read());
    match form.asks {
        _ if inquiry.is_denied && !form.kind.is_inquiry() => Some(inquiry),
        Asks::Candidates => Some(inquiry),
        // Nothing says what the actions of a script change.
        _ if plan.code.is_some() => None,
        Asks::Anything => None,
        // With typed logs, the servers have roles and entries before any line.
        Asks::Role | Asks::Contents if plan.typed_logs().is_some() => None,
        Asks::Role => setup().find(|line| may_promote(line, asked)),
        Asks::Contents => setup().find(is_write),
        Asks::Write => setup().rfind(is_write),
        Asks::Read => {
            let read = setup().rfind(|line| request(line).is_some_and(|it| it.is_read()))?;
            let key = request(read)?.key;
            let is_source =
                |line: &&Line| line.number < read.number && request(line).is_some_and(|it| it.key == key);
            setup().filter(is_write).rfind(is_source)
        }
    }
}

/// Whether a line could make this server a leader: it is about that server, or leaves the choice to the protocol.
fn may_promote(line: &Line, asked: &Arguments) -> bool {
    let Action::Form(form, own) = &line.action else { return false };
    matches!(form.kind, Kind::Wait | Kind::Order)
        || form.parts.contains(&Part::Subject) && own.server == asked.server
}
