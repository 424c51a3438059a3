//! Turns statements into events, and lets their clocks tick.
//!
//! Whether a message arrives at once depends on later lines, so all statements are read before any is recorded.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::describe::notation::Names;
use netsplit_sim::id::Link;
use netsplit_words::say;

use super::inquiry::{Inquiry, is_inquiry};
use super::statement::{Grammar, Heading, Receiving, Sending, Statement, link};
use super::{Entry, Event, EventId, EventKind, Execution, Fate, Message, ProcessId};
use crate::registry::textbooks;
use crate::sequence::forms::{Announces, Kind};
use crate::sequence::read::system::servers;
use crate::sequence::read::words::{self, Read, Words};
use crate::sequence::transcript::outline::{Outline, listed};

/// An exam has about thirty.
const MOST_EVENTS: usize = 1_000;

/// The execution up to the first mistake.
pub(in crate::sequence::transcript) fn read(text: &str, outline: &mut Outline) -> Execution {
    let mut lines = words::lines(text);
    let processes = match lines.next().map(|first| (first.number, processes(first))) {
        Some((number, Ok(processes))) => {
            outline.has_system = true;
            outline.pass_setting(number);
            processes
        }
        Some((_, Err(mistake))) => {
            outline.fail(mistake);
            return Execution::default();
        }
        None => return Execution::default(),
    };
    let names = Names { servers: processes.clone(), ..Names::default() };
    let grammar = Grammar(&names.servers);
    let lines = Vec::from_iter(lines.map(|words| (words.clone(), grammar.statement(words))));
    let statements =
        lines.iter().filter_map(|(words, statement)| Some((words.number, statement.as_ref().ok()?)));
    let mut recorder = Recorder {
        late: late_copies(statements),
        execution: Execution { processes, ..Execution::default() },
        ..Recorder::default()
    };
    for (words, statement) in lines {
        let read = match outline.take_common(&words, &names) {
            // Below a mistake, only the picture is still chosen.
            _ if outline.mistake.is_some() => break,
            Ok(false) if is_inquiry(&words, grammar) => recorder.inquire(&words, outline),
            Ok(false) => statement.and_then(|statement| recorder.record(&words, statement, outline)),
            other => other.map(drop),
        };
        if let Err(mistake) = read {
            outline.fail(mistake);
            break;
        }
    }
    outline.show = crate::sequence::Show::of_text(text, &names);
    recorder.execution
}

fn processes(mut first: Words<'_>) -> Read<Vec<String>> {
    first.skip_to(textbooks::at_start_of(first.text).map_or("", |(_, rest)| rest));
    if first.peek().is_none() {
        return Err(first.expected(say!("the processes, as in `messages A B C`"), &[]));
    }
    servers(&mut first)
}

/// For each line that receives a message, the number of the line that sends it. `receives` takes the oldest copy that is
/// not lost.
fn late_copies<'a>(
    statements: impl Iterator<Item = (usize, &'a Statement<'a>)>,
) -> BTreeMap<usize, (usize, ProcessId)> {
    let mut open: Vec<(usize, &Sending<'_>, ProcessId)> = Vec::new();
    let mut blocked = BTreeSet::<Link>::new();
    let mut late = BTreeMap::new();
    for (number, statement) in statements {
        match statement {
            Statement::Cut(links) => blocked.extend(links),
            Statement::Heal => blocked.clear(),
            Statement::Sends(sending) => {
                let arrives = |to: &&ProcessId| {
                    sending.reaching.contains(to) && !blocked.contains(&link(sending.from, **to))
                };
                open.extend(sending.to.iter().filter(arrives).map(|to| (number, sending, *to)));
            }
            Statement::Receives(receiving) => {
                let oldest =
                    open.iter().position(|(_, sending, to)| receiving.fits(sending.from, sending.label, *to));
                late.extend(oldest.map(|place| (number, (open.remove(place).0, receiving.at))));
            }
            _ => {}
        }
    }
    late
}

impl Receiving<'_> {
    fn fits(&self, from: ProcessId, label: &str, to: ProcessId) -> bool {
        to == self.at
            && self.from.is_none_or(|own| own == from)
            && (self.label.is_empty() || self.label == label)
    }
}

#[derive(Default)]
struct Recorder {
    execution: Execution,
    /// For each line that receives a message, the line that sends it and its receiver.
    late: BTreeMap<usize, (usize, ProcessId)>,
    down: BTreeSet<ProcessId>,
    blocked: BTreeSet<Link>,
    /// The number of the current line.
    line: usize,
    /// What is said about it.
    said: Vec<String>,
}

impl Recorder {
    fn inquire(&mut self, words: &Words<'_>, outline: &mut Outline) -> Read<()> {
        let inquiry = self.execution.inquiry(words.clone())?;
        let kind =
            if words.clone().eat("expect") { Kind::Expectation(Announces::Nothing) } else { Kind::Question };
        self.execution.answer(&inquiry, outline.add(words.number, words.text, kind)?);
        if let (Inquiry::Expect(claim, _), Some(line)) = (&inquiry, outline.lines.last_mut()) {
            line.task = Some(self.execution.task(claim, words.clone())?);
        }
        Ok(())
    }

    fn record(&mut self, words: &Words<'_>, statement: Statement<'_>, outline: &mut Outline) -> Read<()> {
        self.line = words.number;
        let known = self.execution.events.len();
        self.check(words, &statement).map_err(|problem| words.mistake(&problem))?;
        if let Statement::Clocks(clocks) = statement {
            if !outline.lines.is_empty() {
                return Err(words.mistake(say!("a setting must stand above the first event")));
            }
            self.execution.clocks = clocks;
            outline.pass_setting(words.number);
            return Ok(());
        }
        let result = outline.add(words.number, words.text, Kind::Action)?;
        self.apply(statement);
        let execution = &self.execution;
        let times = (known..execution.events.len()).filter_map(|id| {
            let event = &execution.events[id];
            let time = event.time(execution.clocks)?;
            Some(say!("{name} is at {time}.", name = execution.processes[event.process], time))
        });
        result.sentences = self.said.drain(..).chain(times).collect();
        result.warnings.extend(words.warning());
        result.sentences.extend(words.warning());
        Ok(())
    }

    /// Finds what is wrong with a statement, before it changes anything.
    fn check(&self, words: &Words<'_>, statement: &Statement<'_>) -> Result<(), String> {
        let is_only_event = |word: &&str| {
            self.execution.named(word).is_some() && !self.execution.processes.iter().any(|name| name == word)
        };
        let (name, count) = match statement {
            Statement::Does(_, heading) => (heading.name, 1),
            Statement::Sends(sending) => (sending.heading.name, 1 + sending.to.len()),
            Statement::Receives(receiving) => {
                self.check_receivable(receiving).map(|()| (receiving.heading.name, 1))?
            }
            Statement::Cut(_) if words.rest().iter().any(is_only_event) => {
                return Err(say!("`cut` begins a network partition; for a cut of events, ask `is the cut after a, b consistent?`").to_owned());
            }
            _ => return Ok(()),
        };
        if self.execution.events.len() + count > MOST_EVENTS {
            return Err(say!("a text has at most {most} events; shorten it", most = MOST_EVENTS));
        }
        match name.filter(|name| self.execution.named(name).is_some()) {
            Some(name) => Err(say!("two events are called “{name}”; rename one", name)),
            None => Ok(()),
        }
    }

    fn check_receivable(&self, receiving: &Receiving<'_>) -> Result<(), String> {
        let Execution { processes, events, messages, .. } = &self.execution;
        let name = &processes[receiving.at];
        if let Some(message) = self.awaited() {
            let from = events[messages[message].send].process;
            if self.blocked.contains(&link(from, receiving.at)) {
                let sender = &processes[from];
                return Err(say!(
                    "{name} is cut off from {sender}; add the line `heal` above this one",
                    name,
                    sender
                ));
            }
            return Ok(());
        }
        let fits =
            |it: &&Message| receiving.fits(events[it.send].process, self.execution.label(it.send), it.to);
        Err(match messages.iter().rfind(fits).map(|message| (message.fate, events[message.send].line)) {
            Some((Fate::Received(receive), _)) => {
                say!(
                    "{name} has already received that message, in line {line}",
                    name,
                    line = events[receive].line
                )
            }
            Some((_, line)) => say!(
                "line {line} has lost that message; for a late one, leave out `reaching` and send it before any `cut`",
                line
            ),
            None => say!(
                "no line above sends that message to {name}, and none can be received before it is sent; the case of a label matters",
                name
            ),
        })
    }

    /// The position of the message that the current line receives.
    fn awaited(&self) -> Option<usize> {
        let Execution { events, messages, .. } = &self.execution;
        let wanted = *self.late.get(&self.line)?;
        messages.iter().position(|message| (events[message.send].line, message.to) == wanted)
    }

    fn apply(&mut self, statement: Statement<'_>) {
        match statement {
            Statement::Clocks(_) => {}
            Statement::Does(process, heading) => {
                self.add_event(process, heading, EventKind::Internal);
            }
            Statement::Sends(sending) => self.send(&sending),
            Statement::Receives(receiving) => {
                self.awaited().into_iter().for_each(|message| self.receive(message, receiving.heading));
            }
            Statement::Crashes(all) => {
                let running = all.into_iter().filter(|process| self.down.insert(*process));
                self.execution.entries.extend(running.map(Entry::Crash));
            }
            Statement::Restarts(all) => {
                let stopped = all.into_iter().filter(|process| self.down.remove(process));
                self.execution.entries.extend(stopped.map(Entry::Restart));
            }
            Statement::Cut(links) => {
                self.blocked.extend(&links);
                self.execution.entries.push(Entry::Partition(links));
            }
            Statement::Heal => {
                self.blocked.clear();
                self.execution.entries.push(Entry::Heal);
            }
        }
    }

    fn send(&mut self, sending: &Sending<'_>) {
        let send = self.add_event(sending.from, sending.heading, EventKind::Send(sending.label.to_owned()));
        let mut unreached = Vec::new();
        let mut prompt = Vec::new();
        for &to in &sending.to {
            let fate = if !sending.reaching.contains(&to) {
                Some(Fate::Lost)
            } else if self.blocked.contains(&link(sending.from, to)) {
                Some(Fate::Blocked)
            } else if self.late.values().any(|copy| *copy == (self.line, to)) {
                Some(Fate::InTransit)
            } else if self.down.contains(&to) {
                Some(Fate::Missed)
            } else {
                (sending.is_broadcast && to == sending.from).then_some(Fate::Kept)
            };
            self.execution.messages.push(Message { send, to, fate: fate.unwrap_or(Fate::InTransit) });
            match fate {
                None => {
                    self.receive(self.execution.messages.len() - 1, Heading::default());
                    prompt.push(self.execution.processes[to].clone());
                }
                Some(Fate::Blocked | Fate::Missed) => unreached.push(self.execution.processes[to].clone()),
                Some(_) => {}
            }
        }
        if !prompt.is_empty() {
            self.said.push(say!("It reaches {names} at once.", names = listed(prompt)));
        }
        if !unreached.is_empty() {
            self.said.push(say!("It does not reach {names}.", names = listed(unreached)));
        }
    }

    fn receive(&mut self, message: usize, heading: Heading<'_>) {
        let Message { send, to, .. } = self.execution.messages[message];
        let receive = self.add_event(to, heading, EventKind::Receive(send));
        self.execution.messages[message].fate = Fate::Received(receive);
    }

    /// A clock starts at 0 and ticks at every event. At a receive, it first takes the maximum with the sender's time.
    fn add_event(&mut self, process: ProcessId, heading: Heading<'_>, kind: EventKind) -> EventId {
        let Execution { processes, events, entries, .. } = &mut self.execution;
        if self.down.remove(&process) {
            entries.push(Entry::Restart(process));
            self.said.push(say!("{name} restarts first.", name = processes[process]));
        }
        let previous = events.iter().rfind(|event| event.process == process);
        let send = if let EventKind::Receive(send) = kind { events.get(send) } else { None };
        let mut lamport = 0;
        let mut vector = vec![0; processes.len()];
        for earlier in previous.into_iter().chain(send) {
            lamport = lamport.max(earlier.lamport);
            vector.iter_mut().zip(&earlier.vector).for_each(|(own, other)| *own = (*own).max(*other));
        }
        lamport += 1;
        vector[process] += 1;
        entries.push(Entry::Event(events.len()));
        let [name, note] = [heading.name, heading.note].map(|text| text.map(str::to_owned));
        events.push(Event { process, line: self.line, name, note, kind, lamport, vector });
        events.len() - 1
    }
}
