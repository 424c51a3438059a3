//! Reads questions and expectations, which refer to the events above them.

use netsplit_words::say;

use super::orders::{ORDERS, Order};
use super::statement::{Grammar, label};
use super::{EventId, EventKind, Execution};
use crate::sequence::line::Task;
use crate::sequence::read::words::{QUOTES, Read, Words};

const CUT: &str = "the cut/cut";

/// Something that is so or not.
pub(super) enum Claim {
    Before(EventId, EventId),
    Concurrent(EventId, EventId),
    /// One number is a Lamport time, and one for each process a vector time.
    At(EventId, Vec<u32>),
    /// The cut has so many events of each process before it.
    Consistent(Vec<u32>),
    Violated(Order),
}

pub(super) enum Inquiry {
    /// Asks whether the claim is true, or whether it is false.
    Is(Claim, bool),
    /// The claim is expected to be true, or to be false.
    Expect(Claim, bool),
    Orders,
    ConcurrentWith(EventId),
}

/// Whether a line is a question or an expectation. A process may be called `which`.
pub(super) fn is_inquiry(words: &Words<'_>, grammar: Grammar<'_>) -> bool {
    words.clone().eat("which orders/which events")
        || grammar.find(&mut words.clone()).is_none() && words.clone().eat("is/are/expect/which")
}

impl Execution {
    pub(super) fn inquiry(&self, mut words: Words<'_>) -> Read<Inquiry> {
        let words = &mut words;
        let inquiry = if words.eat("expect") {
            let (claim, is_true) = self.claim(words, true)?;
            Inquiry::Expect(claim, is_true)
        } else if words.eat("is/are") {
            let (claim, is_true) = self.claim(words, false)?;
            Inquiry::Is(claim, is_true)
        } else if words.eat("which orders") {
            words.expect("hold")?;
            Inquiry::Orders
        } else if words.eat("which events") {
            words.expect("are concurrent with/are concurrent to")?;
            Inquiry::ConcurrentWith(self.event(words)?)
        } else {
            let choices = ["which orders hold", "which events are concurrent with"];
            return Err(words.expected(say!("a question"), &choices).unfinished_if(words.rest().len() == 1));
        };
        words.end().map(|()| inquiry)
    }

    /// What a question asks in the place of the `expect` line with this claim and these words.
    pub(super) fn task(&self, claim: &Claim, mut words: Words<'_>) -> Read<Task> {
        Ok(Task::Sentence(match claim {
            Claim::Consistent(_) => {
                words.eat("expect");
                let rest = words.unread();
                words.eat(CUT);
                self.frontier(&mut words)?;
                let cut = rest[..rest.len() - words.unread().len()].trim_end();
                return Ok(Task::Line(format!("is {cut} consistent?")));
            }
            Claim::Before(one, other) | Claim::Concurrent(one, other) => {
                // The order in which the line names them is its answer.
                let [one, other] = [one, other].map(|event| self.name(*event));
                let (one, other) = if one < other { (one, other) } else { (other, one) };
                say!("Does {one} happen before {other}, after it, or neither?", one, other)
            }
            Claim::At(event, time) if time.len() == 1 => {
                say!("What is the Lamport time of {name}?", name = self.name(*event))
            }
            Claim::At(event, _) => say!("What is the vector time of {name}?", name = self.name(*event)),
            Claim::Violated(_) => say!("Which of FIFO, causal and total order hold?").to_owned(),
        }))
    }

    /// A claim, and whether it is affirmed. In a question, the verb has come first.
    fn claim(&self, words: &mut Words<'_>, has_verb: bool) -> Read<(Claim, bool)> {
        let verb = |words: &mut Words<'_>| {
            if has_verb {
                words.expect("is/are")?;
            }
            Ok(!words.eat("not"))
        };
        if words.eat(CUT) {
            let frontier = self.frontier(words)?;
            let is_true = verb(words)?;
            let is_inconsistent = words.eat("inconsistent");
            if !is_inconsistent {
                words.expect("consistent")?;
            }
            return Ok((Claim::Consistent(frontier), is_true != is_inconsistent));
        }
        let mut ahead = words.clone();
        if let Some(order) = ahead.find(&ORDERS).filter(|_| ahead.eat("order") || ahead.peek().is_none()) {
            *words = ahead;
            if has_verb && words.eat("holds") {
                return Ok((Claim::Violated(order), false));
            }
            let is_true = verb(words)?;
            return words.expect("violated").map(|()| (Claim::Violated(order), is_true));
        }
        let first = self.event(words)?;
        if self.begins_event(words) {
            let second = self.event(words)?;
            let is_true = verb(words)?;
            return words.expect("concurrent").map(|()| (Claim::Concurrent(first, second), is_true));
        }
        let is_true = verb(words)?;
        self.relation(first, words).map(|claim| (claim, is_true))
    }

    fn relation(&self, first: EventId, words: &mut Words<'_>) -> Read<Claim> {
        if words.eat("before") {
            Ok(Claim::Before(first, self.event(words)?))
        } else if words.eat("after") {
            Ok(Claim::Before(self.event(words)?, first))
        } else if words.eat("concurrent with/concurrent to") {
            Ok(Claim::Concurrent(first, self.event(words)?))
        } else if words.eat("at") {
            Ok(Claim::At(first, self.time(words)?))
        } else {
            Err(words.expected(say!("a relation"), &["before", "after", "concurrent with", "at"]))
        }
    }

    fn time(&self, words: &mut Words<'_>) -> Read<Vec<u32>> {
        let parts =
            words.unread().split(|letter: char| letter.is_whitespace() || ",;()[]<>⟨⟩".contains(letter));
        let numbers =
            Option::<Vec<u32>>::from_iter(parts.filter(|it| !it.is_empty()).map(|it| it.parse().ok()));
        let count = self.processes.len();
        let Some(numbers) = numbers.filter(|numbers| !numbers.is_empty()) else {
            let what = say!("a Lamport time, or a vector time with {count} numbers", count);
            return Err(words.expected(&what, &[]));
        };
        if ![1, count].contains(&numbers.len()) {
            return Err(words.mistake(&say!(
                "this time has {found} numbers, but a vector time needs {count}: one for each of {names}",
                found = numbers.len(),
                count,
                names = self.processes.join(", ")
            )));
        }
        words.skip_to("");
        Ok(numbers)
    }

    /// `after a, b`: the last event of each process before a cut.
    fn frontier(&self, words: &mut Words<'_>) -> Read<Vec<u32>> {
        words.expect("after")?;
        let mut frontier = vec![0; self.processes.len()];
        while frontier.iter().all(|count| *count == 0) || self.begins_event(words) {
            let event = &self.events[self.event(words)?];
            if std::mem::replace(&mut frontier[event.process], event.position()) > 0 {
                return Err(words.mistake(&say!(
                    "the cut names two events of {name}; name only the last one before the cut",
                    name = self.processes[event.process]
                )));
            }
        }
        Ok(frontier)
    }

    /// Whether the next word is meant as an event, even if it is none.
    fn begins_event(&self, words: &Words<'_>) -> bool {
        let is_grammar = words.clone().eat("is/are/not/inconsistent/before/after/at/concurrent/consistent");
        words.peek().is_some_and(|word| !is_grammar || self.named(word).is_some() && words.rest().len() > 2)
    }

    pub(super) fn named(&self, name: &str) -> Option<EventId> {
        self.events.iter().position(|event| event.name.as_deref() == Some(name))
    }

    fn event(&self, words: &mut Words<'_>) -> Read<EventId> {
        if let Some(event) = words.take(|word| self.named(word)) {
            return Ok(event);
        }
        if words.unread().starts_with(QUOTES) {
            let note = label(words, &[])?;
            let has_note = |id: &EventId| self.events[*id].note.as_deref() == Some(note);
            return self.only(words, &Vec::from_iter((0..self.events.len()).filter(has_note)));
        }
        let is_send = words.eat("send");
        if !is_send && !words.eat("receive") {
            let names = Vec::from_iter(self.events.iter().filter_map(|event| event.name.as_deref()));
            return Err(words.expected(say!("an event of a line above, such as `a` or `send m1`"), &names));
        }
        let is_of_kind = |id: &EventId| match self.events[*id].kind {
            EventKind::Internal => false,
            EventKind::Send(_) => is_send,
            EventKind::Receive(_) => !is_send,
        };
        let mut fitting = Vec::from_iter((0..self.events.len()).filter(is_of_kind));
        let wanted = known_label(words, &Vec::from_iter(fitting.iter().map(|id| self.label(*id))))?;
        let mut ahead = words.clone();
        let process = ahead.eat("at").then(|| Grammar(&self.processes).find(&mut ahead)).flatten();
        if process.is_some() {
            *words = ahead;
        }
        fitting.retain(|id| {
            self.label(*id) == wanted && process.is_none_or(|it| it == self.events[*id].process)
        });
        self.only(words, &fitting)
    }

    /// The event that a line refers to, if exactly one fits.
    fn only(&self, words: &Words<'_>, fitting: &[EventId]) -> Read<EventId> {
        match *fitting {
            [only] => Ok(only),
            [] => Err(words.mistake(say!("no line above has such an event"))),
            [first, second, ..] if self.events[first].note.is_some() => Err(words.mistake(&say!(
                "that could be the event of line {first} or of line {second}; name it with `as`",
                first = self.events[first].line,
                second = self.events[second].line
            ))),
            [first, second, ..] => Err(words.mistake(&say!(
                "that could be “{first}” or “{second}”; add `at` and the process, or name the event with `as`",
                first = self.name(first),
                second = self.name(second)
            ))),
        }
    }
}

/// The longest of these labels that comes next.
fn known_label<'a, 'text: 'a>(words: &mut Words<'text>, known: &[&'a str]) -> Read<&'a str> {
    let unread = words.unread();
    if unread.starts_with(QUOTES) {
        return label(words, &[]);
    }
    let is_next = |label: &&&str| {
        let rest = unread.strip_prefix(**label);
        label.is_empty()
            || rest.is_some_and(|rest| {
                rest.chars().next().is_none_or(|it| it.is_whitespace() || ",?".contains(it))
            })
    };
    let Some(label) = known.iter().filter(is_next).max_by_key(|label| label.len()) else {
        return Err(words.expected(say!("the label of a message"), known));
    };
    words.skip_to(&unread[label.len()..]);
    Ok(label)
}
