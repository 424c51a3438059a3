//! A figure without its answers, so that one text makes both a question and its solution.
//!
//! A question is played from a text of its own, which students may be given. That text has the setup and the `?` lines,
//! and names the first line whose outcome could state an answer. Above that line, a question shows what the protocol
//! does. From there on, it shows only what the lines say themselves.
//!
//! Which line that is depends on what is asked, and never on the answer.

use netsplit_words::say;

use super::forms::{Asks, Clauses, Kind, Part};
use super::line::{Action, Arguments, Line, Plan};
use super::read::words::Words;
use super::read::{clean, show};
use super::transcript::Transcript;
use super::transcript::history::TypedHistory;
use super::transcript::messages::{Cut, Execution};
use super::{Draft, LineResult, Mistake, Verdict, code};

/// A row of typed logs, with nothing of the history that Netsplit has found for them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypedRow {
    /// The term of each entry.
    pub terms: Vec<u64>,
    /// Its role in words, if it leads.
    pub role: Option<String>,
}

/// The text that students may see. Its lines keep their numbers.
pub(super) fn text(draft: &Draft) -> Result<String, Mistake> {
    if let Some(mistake) = draft.mistake() {
        // The mistake's own words may quote an answer.
        let problem = say!("a question cannot be made of a text with a mistake; correct this line");
        return Err(Mistake::new(mistake.line, problem.to_owned()));
    }
    let plan = draft.plan();
    let is_played = draft.transcript().is_none();
    let about = draft.show().about_line;
    // What follows the last inquiry belongs to the solution. In a transcript, it can still delay earlier messages.
    let last = plan.lines.iter().rfind(|line| is_inquiry(line)).filter(|_| is_played && about.is_none());
    let end = last.map_or(usize::MAX, |line| line.end);
    check_elections(plan.lines.iter().filter(|line| line.number <= end))?;

    let whole = clean(draft.text());
    let (lines, code) = code::split(&whole);
    let given = |(number, line)| given_part(plan, number, line, end);
    let lines = Vec::from_iter((1..).zip(lines.split('\n')).map(given)).join("\n");
    let first_hidden = is_played.then(|| first_hidden(plan, about));
    let lines = [lines.trim_end_matches('\n'), "\n", &show::only_question(first_hidden), "\n"].concat();
    Ok(code.map_or_else(|| lines.clone(), |code| code::appended(&lines, &code.text)))
}

fn is_inquiry(line: &Line) -> bool {
    line.is_denied || line.kind().is_some_and(Kind::is_inquiry)
}

/// What students may see of a line. Prose can state anything, so a title or a caption stays only if it asks.
fn given_part<'a>(plan: &Plan, number: usize, line: &'a str, end: usize) -> &'a str {
    let words = Words::new(number, line);
    let words =
        words.uncut().filter(|_| plan.lines.iter().any(|it| it.is_uncut_line(number))).unwrap_or(words);
    let inquiry = plan.lines.iter().find(|it| is_inquiry(it) && (it.number..=it.end).contains(&number));
    let is_given = match (inquiry, words.caption()) {
        _ if show::is_show_line(line) => !show::is_question_line(&words),
        _ if words.text.is_empty() || number > end => false,
        (Some(inquiry), _) => {
            inquiry.number == number && inquiry.kind() == Some(Kind::Question) && !inquiry.is_denied
        }
        (None, Ok(Some(caption))) => caption.ends_with('?'),
        (None, _) => true,
    };
    if is_given { words.without_comment(line) } else { "" }
}

/// A line of the setup cannot be hidden, and `S2 is elected` says that S2 could be elected.
fn check_elections<'a>(lines: impl Iterator<Item = &'a Line>) -> Result<(), Mistake> {
    let mut asking = None;
    for line in lines.filter(|line| !line.is_denied) {
        let Action::Form(form, _) = line.action else { continue };
        if form.asks == Asks::Candidates {
            asking = Some(line.number);
        } else if let Some(number) = asking.filter(|_| form.clauses == Clauses::Voters) {
            let problem = say!(
                "this election gives away an answer to line {number}; make two figures of the two questions",
                number
            );
            return Err(Mistake::new(line.number, problem));
        }
    }
    Ok(())
}

/// The number of the first line whose outcome is hidden. If a text does not say what it asks, that could be anything.
fn first_hidden(plan: &Plan, about: Option<usize>) -> usize {
    let inquiries = plan.lines.iter().enumerate().filter(|(_, line)| is_inquiry(line));
    let firsts = inquiries.map(|(place, line)| first_telling(plan, &plan.lines[..place], line));
    firsts.map(|first| first.map_or(1, |line| line.number)).chain(about).min().unwrap_or(1)
}

/// The first line whose outcome could state the answer to an inquiry; `None` if any could.
fn first_telling<'a>(plan: &Plan, above: &'a [Line], inquiry: &'a Line) -> Option<&'a Line> {
    let Action::Form(form, asked) = &inquiry.action else { return None };
    let setup = || above.iter().filter(|line| !is_inquiry(line));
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

/// Checks that the text of a question is played to its end. Whether typed logs can occur is a question too.
pub(super) fn check(question: &Draft) -> Result<(), Mistake> {
    if let Some(mistake) = question.mistake() {
        let problem = say!("this line needs another that a question leaves out; change or remove it");
        return Err(Mistake::new(mistake.line, problem.to_owned()));
    }
    let lines = &question.played().lines;
    let Some(step) = lines.iter().position(|line| line.verdict.ends_playing()) else { return Ok(()) };
    let problem = if step < question.first_step() {
        if lines.len() == 1 {
            return Ok(());
        }
        say!("no line can be played after these logs; ask only whether they can occur")
    } else if question.asks(step + 1) {
        say!("this line has no answer; change or remove it")
    } else {
        say!("this line cannot happen, and its picture would say so; put `impossible:` before it")
    };
    Err(Mistake::new(lines[step].number, problem.to_owned()))
}

/// What a question may tell of a line's result.
pub(super) fn result(result: &LineResult, shows_outcome: bool) -> LineResult {
    LineResult {
        number: result.number,
        text: result.text.clone(),
        caption: result.caption.clone(),
        period: result.period,
        supplied: result.supplied.clone().map(|mut supplied| {
            supplied.sentence.retain(|_| shows_outcome);
            supplied
        }),
        verdict: Verdict::Holds,
        sentences: Vec::new(),
        gist: None,
        warnings: Vec::new(),
        is_unanswered: false,
        how: Vec::new(),
    }
}

/// What a transcript states, without all that follows from it.
pub(super) fn transcript(transcript: Transcript) -> Transcript {
    match transcript {
        Transcript::Messages(Execution { processes, events, messages, entries, cuts, .. }) => {
            let stated = |Cut { line, frontier, .. }| Cut { line, frontier, from_future: Vec::new() };
            let cuts = cuts.into_iter().map(stated).collect();
            Transcript::Messages(Execution {
                processes,
                events,
                messages,
                entries,
                cuts,
                ..Execution::default()
            })
        }
        Transcript::History(TypedHistory { clients, operations, initial, .. }) => {
            Transcript::History(TypedHistory { clients, operations, initial, ..TypedHistory::default() })
        }
    }
}

pub(super) fn typed_rows(plan: &Plan) -> Vec<TypedRow> {
    let Some(typed) = plan.typed_logs() else { return Vec::new() };
    let row = |(server, terms): (usize, &Vec<u64>)| {
        let leader = typed.leader.filter(|leader| leader.server == server);
        TypedRow { terms: terms.clone(), role: leader.map(|it| say!("leader, term {term}", term = it.term)) }
    };
    typed.logs.iter().enumerate().map(row).collect()
}

/// The constants of a system's script that these settings leave unsaid. A student needs them in place of the outcomes.
pub(super) fn unsaid_constants(plan: &Plan, settings: &[String]) -> Option<String> {
    let code = plan.code.as_ref().filter(|code| code.heading.is_none())?;
    let is_set = |name: &str| settings.iter().skip(1).any(|line| Words::new(1, line).has(name));
    let constants = code.constants();
    let unsaid = constants.iter().map(|constant| (&constant.name, code.value_of(constant)));
    // A zero means that the constant is not in use.
    let unsaid = unsaid.filter(|(name, value)| !is_set(name) && *value != "0");
    let unsaid = Vec::from_iter(unsaid.map(|(name, value)| format!("{name}={value}")));
    (!unsaid.is_empty()).then(|| unsaid.join(", "))
}
