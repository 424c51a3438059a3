//! The text that students may see: the setup, and a task.
//!
//! The task is the author's own, which is a `?` line, a title or a caption. A text without one gets a task in the place
//! of each `expect` and `impossible:` line, and a text without those either gets the usual task of its picture.

use netsplit_words::say;

use super::hidden;
use super::task::{has_task, is_task};
use crate::sequence::comments::line_without_comment;
use crate::sequence::forms::Kind;
use crate::sequence::line::{Line, Plan, Task};
use crate::sequence::read::words::{self, Words};
use crate::sequence::read::{clean, show};
use crate::sequence::transcript::Transcript;
use crate::sequence::transcript::history::Action;
use crate::sequence::transcript::messages::Clocks;
use crate::sequence::{Draft, Mistake, code};

/// A title or a caption.
struct Prose<'a> {
    number: usize,
    text: &'a str,
    /// Whether students see it.
    is_given: bool,
}

/// Makes the students' text. Its lines keep their numbers.
pub(in crate::sequence) fn text(draft: &Draft) -> Result<String, Mistake> {
    if let Some(mistake) = draft.mistake() {
        // The mistake's own words may quote an answer.
        let problem = say!("a question cannot be made of a text with a mistake; correct this line");
        return Err(Mistake::new(mistake.line, problem.to_owned()));
    }
    let plan = draft.plan();
    let whole = clean(draft.text());
    let (written, code) = code::split(&whole);
    let prose = prose(draft, written);
    let task = prose.iter().rfind(|it| it.is_given);
    let last_task = task.map(|it| it.number);
    let has_own_task = last_task.is_some() || plan.lines.iter().any(|it| it.kind() == Some(Kind::Question));
    prose.iter().filter(|it| !it.is_given).try_for_each(|it| check_hidden(draft, it, has_own_task))?;
    let end = end_of_setup(draft, task, has_own_task)?;

    let given = |(number, line)| given_part(plan, &prose, number, line, end).to_owned();
    let mut lines = Vec::from_iter((1..).zip(written.split('\n')).map(given));
    let asks = put_tasks(plan, &mut lines, end, has_own_task);
    let mut text = lines.join("\n").trim_end().to_owned();
    if !has_own_task && !asks {
        text += &format!("\n\"{}\"", usual_task(draft));
    }
    // A task below the last inquiry may ask about anything.
    let about = draft.show().about_line.or((last_task > last_inquiry(plan)).then_some(1));
    let first_hidden = draft.transcript().is_none().then(|| hidden::first_outcome(plan, about));
    text += &format!("\n{}\n", show::only_question(first_hidden));
    Ok(code.map_or_else(|| text.clone(), |code| code::appended(&text, &code.text)))
}

fn prose<'a>(draft: &Draft, text: &'a str) -> Vec<Prose<'a>> {
    let of_line = |words: Words<'a>| {
        let (number, text) = (words.number, words.caption().ok().flatten()?);
        // A caption of an inquiry is about its answer. The students' copy has no such caption.
        let is_of_answer = inquiry_at(draft.plan(), number).is_some() && !draft.show().is_only_question;
        Some(Prose { number, text, is_given: is_task(text) && !is_of_answer })
    };
    words::lines(text).filter_map(of_line).collect()
}

/// The inquiry that has this line, or has it as a caption.
fn inquiry_at(plan: &Plan, number: usize) -> Option<&Line> {
    plan.lines.iter().find(|it| it.is_inquiry() && (it.number..=it.end).contains(&number))
}

/// The number of the last line of the last inquiry.
fn last_inquiry(plan: &Plan) -> Option<usize> {
    plan.lines.iter().rfind(|line| line.is_inquiry()).map(|line| line.end)
}

/// Refuses to leave out prose that is probably meant as a task.
fn check_hidden(draft: &Draft, prose: &Prose<'_>, has_own_task: bool) -> Result<(), Mistake> {
    let (plan, &Prose { number, text, .. }) = (draft.plan(), prose);
    let is_of_answer = inquiry_at(plan, number).is_some();
    // A heading has no full stop, so this may be an instruction in words that are not known here.
    let is_sentence = text.ends_with(['.', '!']) && (draft.show().is_question || text.contains(' '));
    let is_doubtful_title = number <= plan.system_end && is_sentence;
    let is_only_candidate = !has_own_task && (is_doubtful_title || last_inquiry(plan).is_none());
    let problem = if is_of_answer && has_task(text) && !has_own_task {
        say!("a question leaves out the captions below an answer; move this task above that line")
    } else if is_only_candidate || has_task(text) && !is_of_answer {
        say!(
            "a question leaves this line out, because it could state the answer; if it is the task, begin it with \
             “Task:”, and otherwise put `#` before it"
        )
    } else {
        return Ok(());
    };
    Err(Mistake::new(number, problem.to_owned()))
}

/// The number of the last line that students get. What follows belongs to the solution.
fn end_of_setup(draft: &Draft, task: Option<&Prose<'_>>, has_own_task: bool) -> Result<usize, Mistake> {
    let (plan, last_task) = (draft.plan(), task.map(|it| it.number));
    let has_chosen = draft.show().about_line.is_some();
    // In a transcript, a later line can still delay earlier messages.
    let last = last_inquiry(plan).filter(|_| draft.transcript().is_none() && !has_chosen);
    let end = last.map_or(usize::MAX, |last| last.max(last_task.unwrap_or(0)));
    let decision = task.filter(|_| !has_chosen).and_then(|task| match task.number > plan.system_end {
        true => hidden::decisions_below(&plan.lines, task.number).next(),
        false => hidden::decision_in_title(plan, task.text),
    });
    if let Some(line) = decision.filter(|line| line.number <= end) {
        let problem = say!(
            "this line could answer the task above it; end the figure above this line, or move the task below it"
        );
        return Err(Mistake::new(line.number, problem.to_owned()));
    }
    let Some([spoiler, inquiry]) = hidden::first_spoiler(&plan.lines).filter(|[it, _]| it.number <= end)
    else {
        return Ok(end);
    };
    if has_own_task || has_chosen {
        let problem = say!(
            "this line gives away an answer to line {number}; end the figure above it, or make two figures",
            number = inquiry.number
        );
        return Err(Mistake::new(spoiler.number, problem));
    }
    let above = plan.lines.iter().rfind(|line| line.is_inquiry() && line.number < spoiler.number);
    Ok(above.unwrap_or(inquiry).end)
}

/// What students may see of a line of the author's text.
fn given_part<'a>(plan: &Plan, prose: &[Prose<'_>], number: usize, line: &'a str, end: usize) -> &'a str {
    let words = Words::new(number, line);
    let is_given = match (prose.iter().find(|it| it.number == number), inquiry_at(plan, number)) {
        _ if show::is_show_line(line) => !show::is_question_line(&words),
        _ if words.text.is_empty() || number > end => false,
        (Some(prose), _) => prose.is_given,
        (None, Some(inquiry)) => inquiry.kind() == Some(Kind::Question),
        (None, None) => true,
    };
    if is_given { line_without_comment(number, line, plan.has_uncut_line(number)) } else { "" }
}

/// Puts tasks in the place of the hidden inquiries, and returns whether there are any.
fn put_tasks(plan: &Plan, lines: &mut [String], end: usize, has_own_task: bool) -> bool {
    let shown = &plan.lines[..plan.lines.partition_point(|line| line.number <= end)];
    let mut asks = false;
    for inquiries in shown.chunk_by(|one, next| one.is_inquiry() && next.is_inquiry()) {
        // They share one caption, because above the first line of the setup it is the title.
        let mut sentences = Vec::new();
        let mut place = None;
        for line in inquiries {
            match &line.task {
                _ if hidden::is_answered_above(&plan.lines, line) => continue,
                Some(Task::Line(text)) => lines[line.number - 1].clone_from(text),
                Some(Task::Sentence(text)) if !has_own_task && !sentences.contains(&text.as_str()) => {
                    sentences.push(text);
                    place = Some(line.number - 1);
                }
                _ => continue,
            }
            asks = true;
        }
        if let Some(place) = place {
            lines[place] = format!("\"{}\"", sentences.join(" "));
        }
    }
    asks
}

/// Asks for what the solution has, and the question lacks.
fn usual_task(draft: &Draft) -> &'static str {
    match draft.transcript() {
        Some(Transcript::Messages(execution)) => match execution.clocks {
            Clocks::Lamport => say!("What is the Lamport time of each event?"),
            Clocks::Vector => say!("What is the vector time of each event?"),
            Clocks::None => say!("Which events are concurrent?"),
        },
        Some(Transcript::History(history))
            if history.operations.iter().any(|it| it.action == Action::Asks) =>
        {
            say!("Which values could stand in the place of “?”, under each consistency model?")
        }
        Some(Transcript::History(history)) if history.has_bars() => {
            say!("Is this history linearizable, sequentially consistent, or causally consistent?")
        }
        Some(Transcript::History(_)) => {
            say!("Is this history sequentially consistent, or causally consistent?")
        }
        None if draft.first_step() == 1 && draft.plan().lines.len() == 1 => say!("Can these logs occur?"),
        None => say!("Which messages and states follow from these lines?"),
    }
}
