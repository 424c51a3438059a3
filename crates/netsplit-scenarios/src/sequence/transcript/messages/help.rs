//! The lines of plain messages, as examples and as completions.

use netsplit_words::{told, word};

use super::inquiry::is_inquiry;
use super::orders::ORDERS;
use super::statement::{CLOCKS, Grammar, OPENINGS, VERBS};
use super::{EventKind, Execution, Fate};
use crate::sequence::help::{Topic, filled};
use crate::sequence::read::completion::{Completions, UNUSED_NAME, complete};
use crate::sequence::read::words::Words;
use crate::sequence::transcript::outline::Outline;

const STATEMENTS: [(&str, &str); 10] = [
    ("A does NEW", word!("An event that involves no message.")),
    ("A does \"x = 5\"", word!("The same, with any text beside it. A text in quotes can also follow “as”.")),
    (
        "A sends FRESH to B",
        word!("The message arrives at once. To delay it, write a later line that receives it."),
    ),
    ("A sends FRESH to B as NEW", word!("“as” names the event of a line that sends or receives.")),
    ("A sends FRESH to B, reaching nobody", word!("The message is lost.")),
    ("A broadcasts FRESH", word!("The message goes to all. The sender has its own copy at once.")),
    ("RECEIVER receives LABEL", word!("The oldest message with this label arrives now, and not at once.")),
    ("A crashes", word!("The process stops. Its next event restarts it, with the same clock.")),
    ("cut A | B", word!("Splits the network at each “|”. Write “>” instead to stop only one direction.")),
    ("heal", word!("All cuts end.")),
];

const INQUIRIES: [(&str, &str); 9] = [
    ("is FIRST before LAST?", word!("Asks whether one event happened before another.")),
    (
        "which events are concurrent with LAST?",
        word!("Lists the events that are neither before nor after it."),
    ),
    (
        "is the cut after LAST consistent?",
        word!("Name one event for each process. The diagram draws the cut."),
    ),
    ("which orders hold?", word!("Checks FIFO, causal and total order of delivery.")),
    ("expect FIRST is before LAST", word!("The first event happened before the second.")),
    ("expect FIRST and LAST are concurrent", word!("Neither event happened before the other.")),
    ("expect LAST is at TIME", word!("The event has this Lamport time, or this vector time.")),
    (
        "expect the cut after LAST is consistent",
        word!("No message is received before the cut and sent after it."),
    ),
    ("expect causal order is not violated", word!("The same works for “fifo” and “total”.")),
];

/// The examples that fit the events so far.
pub(in crate::sequence::transcript) fn topics(execution: &Execution) -> [Vec<Topic>; 2] {
    let Execution { processes, events, messages, .. } = execution;
    let unused = |prefix: &str, is_used: &dyn Fn(&str) -> bool| {
        (1..).map(|number| format!("{prefix}{number}")).find(|word| !is_used(word))
    };
    let is_label = |word: &str| events.iter().any(|event| event.kind == EventKind::Send(word.to_owned()));
    let is_prompt = |message: &&super::Message| matches!(message.fate, Fate::Received(receive) if events[receive].line == events[message.send].line);
    let prompt = messages.iter().rfind(is_prompt).filter(|message| !execution.label(message.send).is_empty());
    let mut nameable = (0..events.len()).filter(|id| !execution.name(*id).ends_with(')'));
    let (first, last) = (nameable.next(), nameable.next_back());
    let fillers = [
        ("A", processes.first().cloned()),
        ("B", processes.get(1).cloned()),
        ("NEW", unused("e", &|word| execution.named(word).is_some())),
        ("FRESH", unused("m", &is_label)),
        ("RECEIVER", prompt.map(|message| processes[message.to].clone())),
        ("LABEL", prompt.map(|message| execution.label(message.send).to_owned())),
        ("FIRST", first.map(|id| execution.name(id))),
        ("LAST", last.map(|id| execution.name(id))),
        ("TIME", last.map(|id| events[id].vector_time().replace(['[', ']'], ""))),
    ];
    let known =
        Vec::from_iter(fillers.iter().filter_map(|(placeholder, text)| Some((*placeholder, text.clone()?))));
    let can_be_filled = |(example, _): &&(&str, &str)| {
        let words = Vec::from_iter(example.split([' ', ',', '?']));
        fillers.iter().all(|(placeholder, text)| text.is_some() || !words.contains(placeholder))
    };
    let topic =
        |(example, help): &(&str, &'static str)| Topic { example: filled(example, &known), help: told(help) };
    [&STATEMENTS[..], &INQUIRIES].map(|table| table.iter().filter(can_be_filled).map(topic).collect())
}

/// Each phrase is tried on the reader itself, with the events of the lines above.
pub(in crate::sequence::transcript) fn completions(text: &str, number: usize) -> Completions {
    const PHRASES: &str = "to,from,as,reaching,nobody,|,before,after,at,concurrent with,are concurrent,not,the cut after,\
        consistent,violated,orders hold?,events are concurrent with,show question";
    let line = text.lines().nth(number - 1).unwrap_or_default();
    let above = String::from_iter(text.split_inclusive('\n').take(number - 1));
    let mut outline = Outline::default();
    let execution = super::read(&above, &mut outline);
    let grammar = Grammar(&execution.processes);
    let can_begin = |before: &str, phrase: &str| {
        let line = [before, phrase].concat();
        let words = Words::new(number, &line);
        let mistake = if is_inquiry(&words, grammar) {
            execution.inquiry(words).err()
        } else {
            grammar.statement(words).err()
        };
        line == "show question" || mistake.is_none_or(|mistake| mistake.is_unfinished)
    };
    let mut all =
        Vec::from_iter(VERBS.map(str::to_owned).into_iter().chain(execution.processes.iter().cloned()));
    all.extend(execution.events.iter().filter_map(|event| event.name.clone()));
    all.extend(OPENINGS.into_iter().chain(PHRASES.split(',')).map(str::to_owned));
    all.extend(ORDERS.map(|(name, _)| format!("{name} order")));
    all.extend(CLOCKS.map(|(name, _)| format!("clocks={name}")));
    // Where any word would do, the author is inventing a label or a name.
    complete(line, &all, |before, phrase| {
        outline.mistake.is_none() && can_begin(before, phrase) && !can_begin(before, UNUSED_NAME)
    })
}
