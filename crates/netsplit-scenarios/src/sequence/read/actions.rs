//! The forms of a line.

use std::collections::BTreeSet;

use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId, OrderName};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::Reader;
use super::logs::entry_index;
use super::names::is_name;
use super::words::{Read, Words};
use crate::document::written_form::cuts::links;
use crate::sequence::line::{Action, ConsensusAction, Fault, Nodes, UpTo};

/// The longest time that all `wait` lines take together.
const LONGEST_WAIT: SimDuration = SimDuration::from_secs(120);

#[derive(Clone, Copy)]
enum Verb {
    Elect,
    Stand,
    Replicate,
    Request(Request),
    Fault(Fault),
}

#[derive(Clone, Copy)]
enum Request {
    Write,
    Read,
    Delete,
}

/// The usual form of each verb, and all its forms.
const VERBS: [(&str, &str, Verb); 12] = [
    ("is elected", "is elected leader/is elected/becomes the leader/becomes leader", Verb::Elect),
    ("stands", "stands for election/stands/starts an election/times out", Verb::Stand),
    ("replicates", "replicates", Verb::Replicate),
    ("writes", "writes", Verb::Request(Request::Write)),
    ("reads", "reads", Verb::Request(Request::Read)),
    ("deletes", "deletes", Verb::Request(Request::Delete)),
    ("crashes", "crashes/crash/fails/fail", Verb::Fault(Fault::Crash(CrashKind::KeepWritten))),
    ("restarts", "restarts/restart/recovers/recover", Verb::Fault(Fault::Restart)),
    ("pauses", "pauses/pause", Verb::Fault(Fault::Pause)),
    ("resumes", "resumes/resume", Verb::Fault(Fault::Resume)),
    ("loses power", "loses power/lose power", Verb::Fault(Fault::Crash(CrashKind::LoseUnsynced))),
    ("loses its disk", "loses its disk/lose their disks", Verb::Fault(Fault::Crash(CrashKind::LoseDisk))),
];

pub(super) fn verbs() -> [&'static str; 12] {
    VERBS.map(|(usual, ..)| usual)
}

pub(super) const OPENINGS: [&str; 8] =
    ["cut", "heal", "wait", "order", "expect", "impossible:", "who can be elected?", "can entry"];

impl Reader {
    pub(super) fn action(&mut self, words: &mut Words<'_>) -> Read<Action> {
        if matches!(words.rest(), [name, "gives", "up"] if self.glossary.find_client(name).is_none()) {
            Err(words.mistake(say!(
                "only a client with a request in its name can give up; write one first, as in `Alice writes A at S1`"
            )))
        } else if words.peek().is_some_and(|word| self.glossary.find_server(word).is_some()) {
            self.of_servers(words)
        } else if let Some(client) = words.take(|word| self.glossary.find_client(word)) {
            self.of_client(client, words)
        } else if words.eat("cut/partition") {
            self.cut(words)
        } else if words.eat("heal") {
            Ok(Action::Heal)
        } else if words.eat("wait") {
            self.wait(words)
        } else if words.eat("order") {
            self.order(words)
        } else if words.eat("expect") {
            self.expectation(words)
        } else if words.eat("who can be elected") {
            Ok(Action::Consensus(self.consensus(words, "elected")?, ConsensusAction::WhoCanBeElected))
        } else if words.eat("can") {
            self.loss_question(words)
        } else if words.has("from") {
            self.delivery(words)
        } else if words.eat("set/flaw") {
            Err(words.mistake(say!(
                "“set” and “flaw” apply to the whole sequence; move this line below the first"
            )))
        } else {
            let choices = [&self.glossary.server_names()[..], &OPENINGS].concat();
            Err(words.expected(say!("a server, a client with `at` and a server, or a keyword"), &choices))
        }
    }

    fn of_servers(&mut self, words: &mut Words<'_>) -> Read<Action> {
        let server = self.glossary.server(&mut words.clone())?;
        let servers = self.glossary.servers(words)?;
        if words.peek().is_some_and(|word| word.eq_ignore_ascii_case("clock")) {
            return Err(words.mistake(say!(
                "a sequence has no “clock” line; save it with `export --format scenario`, \
                 and set the clock there"
            )));
        }
        if words.has("timer") && servers.len() == 1 {
            return self.timer(server, words);
        }
        let Some((phrase, _, verb)) = VERBS.iter().find(|(_, forms, _)| words.eat(forms)) else {
            return Err(words.expected(say!("what the server does"), &verbs()));
        };
        let action = match *verb {
            Verb::Fault(fault) => return Ok(Action::Fault(servers, fault)),
            _ if servers.len() > 1 => {
                return Err(
                    words.mistake(&say!("“{phrase}” takes one server; write a line for each", phrase))
                );
            }
            Verb::Request(request) => {
                return Ok(Action::Request {
                    client: None,
                    server,
                    operation: self.operation(request, words)?,
                });
            }
            Verb::Elect => ConsensusAction::Elect { server, epoch: None },
            Verb::Stand => ConsensusAction::Stand(server),
            Verb::Replicate if words.eat("up to entry") => {
                ConsensusAction::Replicate { server, up_to: Some(UpTo::Index(entry_index(words)?.into())) }
            }
            Verb::Replicate => {
                let has_value =
                    words.peek().is_some_and(|word| is_name(word) || !word.starts_with(char::is_alphabetic));
                let up_to = has_value.then(|| self.glossary.written(words)).transpose()?.map(UpTo::Value);
                ConsensusAction::Replicate { server, up_to }
            }
        };
        Ok(Action::Consensus(self.consensus(words, phrase)?, action))
    }

    fn of_client(&mut self, client: NodeId, words: &mut Words<'_>) -> Read<Action> {
        let verbs = [
            ("writes", Some(Request::Write)),
            ("reads", Some(Request::Read)),
            ("deletes", Some(Request::Delete)),
            ("gives up", None),
        ];
        let Some(request) = words.choose(say!("what the client does"), &verbs)? else {
            return Ok(Action::GiveUp(client));
        };
        let operation = self.operation(request, words)?;
        words.expect("at")?;
        Ok(Action::Request { client: Some(client), server: self.glossary.server(words)?, operation })
    }

    fn operation(&mut self, request: Request, words: &mut Words<'_>) -> Read<Operation> {
        match request {
            Request::Write => self.glossary.write(words),
            Request::Read => self.glossary.key(words).map(Operation::read),
            Request::Delete if self.facts.has_deletes() => self.glossary.key(words).map(Operation::delete),
            Request::Delete => Err(words.mistake(&say!(
                "with these settings, `{system}` has no use for “deletes”; write a value such as `deleted`",
                system = self.system
            ))),
        }
    }

    fn timer(&self, server: NodeId, words: &mut Words<'_>) -> Read<Action> {
        let facts = self.facts.sequences();
        let timer = words.choose(say!("a timer"), facts.timers)?;
        words.expect("timer")?;
        words.expect("fires/expires")?;
        Ok(match facts.consensus {
            Some(facts) if timer == facts.election => {
                Action::Consensus(facts, ConsensusAction::Stand(server))
            }
            _ => Action::Fire(server, timer),
        })
    }

    fn cut(&self, words: &mut Words<'_>) -> Read<Action> {
        let mut earlier = self.side(words, &Nodes::new())?;
        if words.eat(">") {
            return Ok(Action::Cut(links(&earlier, &self.side(words, &earlier)?).collect()));
        }
        if words.peek() != Some("|") {
            return Err(words.expected(say!("a server, or `|` or `>` and the other side"), &[]));
        }
        let mut cuts = BTreeSet::new();
        while words.eat("|") {
            let side = self.side(words, &earlier)?;
            cuts.extend(links(&earlier, &side).flat_map(|link| [link, link.reversed()]));
            earlier.extend(side);
        }
        Ok(Action::Cut(cuts))
    }

    fn side(&self, words: &mut Words<'_>, others: &Nodes) -> Read<Nodes> {
        let find = |word| self.glossary.find_server(word).or_else(|| self.glossary.find_client(word));
        let side = Nodes::from_iter(std::iter::from_fn(|| words.take(find)));
        if let Some(name) = words.peek().filter(|word| is_name(word)) {
            let problem = say!(
                "“{name}” is neither a server nor a client that has a line such as `{name} reads at …`",
                name
            );
            return Err(words.mistake(&problem));
        }
        match side.intersection(others).next() {
            Some(twice) => Err(words
                .mistake(&say!("“{name}” can be on only one side", name = self.glossary.names.node(*twice)))),
            None if side.is_empty() => {
                Err(words.expected(say!("a server or a client"), &self.glossary.server_names()))
            }
            None => Ok(side),
        }
    }

    fn wait(&mut self, words: &mut Words<'_>) -> Read<Action> {
        words.eat("for");
        let written = words.rest().concat().to_lowercase().replace("seconds", "s").replace("second", "s");
        // A comma is no decimal point, and must not turn 1,5s into 15s.
        let has_one_number = !words.rest().iter().skip(1).any(|word| word.starts_with(char::is_numeric));
        let time = written.parse().ok().filter(|time| has_one_number && *time > SimDuration::ZERO);
        let time =
            time.ok_or_else(|| words.expected(say!("a time with its unit, such as 1.5s or 300ms"), &[]))?;
        while words.take(Some).is_some() {}
        self.waited = self.waited + time;
        if self.waited > LONGEST_WAIT {
            return Err(words.mistake(&say!(
                "a sequence waits for at most {most} in all; `set` shorter timeouts instead",
                most = LONGEST_WAIT
            )));
        }
        Ok(Action::Wait(time))
    }

    fn order(&self, words: &mut Words<'_>) -> Read<Action> {
        let orders =
            Vec::from_iter(self.about.orders.iter().map(|order| order.name).zip((0..).map(OrderName)));
        if orders.is_empty() {
            return Err(words.mistake(&say!(
                "`{system}` has no operator, and so no use for “order”",
                system = self.system
            )));
        }
        let order = words.choose(say!("an order"), &orders)?;
        Ok(Action::Order(self.glossary.server(words)?, order))
    }

    fn delivery(&self, words: &mut Words<'_>) -> Read<Action> {
        words.eat("the");
        let kind = words.choose(say!("a kind of message"), self.facts.sequences().messages)?;
        words.expect("from")?;
        let from = self.glossary.server(words)?;
        words.expect("reaches/reach")?;
        Ok(Action::Deliver { link: Link::new(from, self.glossary.server(words)?), kind })
    }
}
