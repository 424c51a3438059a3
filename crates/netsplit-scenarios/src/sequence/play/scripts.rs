//! The lines of a script: its actions, its late messages, and what is expected of it.

use netsplit_sim::describe::sequence_facts::{FieldValue, ParameterKind, ScriptState, Trial};
use netsplit_sim::event::Sent;
use netsplit_sim::id::{NodeId, OrderName, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::note::Note;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::claims::met;
use super::messages::Filter;
use super::{Attempt, Failure, Player, impossible, not_played};
use crate::registry::sequence_scripts::error_in;
use crate::sequence::LineStatus;
use crate::sequence::line::{Arguments, Audience, Nodes, Wanted};
use crate::sequence::record::HOP;

impl Player<'_> {
    fn script(&self) -> Attempt<Box<dyn ScriptState + '_>> {
        self.run
            .checks()
            .script()
            .ok_or_else(|| Failure(LineStatus::NotPlayed, say!("This system is no script.").to_owned()))
    }

    /// Lets the messages of `start()` arrive.
    pub(super) fn start_script(&mut self) -> Attempt {
        let Some(work) = self.run.checks().script().map(|script| script.work()) else { return Ok(()) };
        self.past.earlier_work = work;
        let settled = self.settle(Filter::All);
        self.tell_violations(None);
        self.check_script().and(settled)
    }

    /// After an error in a script, nothing that its servers do says anything about the protocol.
    pub(super) fn check_script(&mut self) -> Attempt {
        let Some(error) = error_in(&*self.run) else { return Ok(()) };
        self.is_overrun |= self.is_system();
        self.script_error(&error)
    }

    fn script_error<T>(&self, error: &str) -> Attempt<T> {
        // The settings and the arguments of a built-in system were checked when they were read, which leaves its limits.
        if self.is_system() {
            return not_played(
                say!("This is more than a server can hold or do at once; use fewer servers or lines.")
                    .to_owned(),
            );
        }
        let problem = self.plan.code.as_ref().map_or_else(|| error.to_owned(), |code| code.explained(error));
        not_played(say!("The script stops: {problem}.", problem))
    }

    /// Whether one of the script's own lines is possible or true, and what it says.
    fn trial(&self, line: &Arguments) -> Attempt<(bool, String)> {
        let Some(own) = line.own else { return Ok((true, String::new())) };
        let said = |notes: Vec<Note>| Vec::from_iter(notes.iter().map(|note| self.rule(note))).join(" ");
        match self.script()?.trial(own, line.server, &line.words) {
            Trial::Yes(notes) => Ok((true, said(notes))),
            Trial::No(notes) => Ok((false, said(notes))),
            Trial::Error(error) => self.script_error(&error).map_err(|Failure(verdict, reason)| {
                Failure(
                    verdict,
                    [Some(reason), self.hint_on_servers(line)]
                        .into_iter()
                        .flatten()
                        .collect::<Vec<_>>()
                        .join(" "),
                )
            }),
        }
    }

    /// The usual cause of an error in a line that names a server.
    fn hint_on_servers(&self, line: &Arguments) -> Option<String> {
        let own = line.own.filter(|_| self.plan.code.as_ref().is_some_and(|code| code.heading.is_some()))?;
        let is_word = |(name, word): &(&String, &String)| {
            own.kind_of(name) == ParameterKind::Word && self.plan.names.servers.contains(word)
        };
        let (parameter, word) = own.parameters.iter().zip(&line.words).find(is_word)?;
        Some(say!(
            "The parameter `{parameter}` gets “{word}” as a word. Name it `server` to get that server’s number.",
            parameter,
            word
        ))
    }

    /// `Ann offers 4 to Ben`.
    pub(in crate::sequence) fn run_action(&mut self, line: &Arguments) -> Attempt {
        self.wake(line.server)?;
        self.check_script()?;
        if let (false, reason) = self.trial(line)? {
            let Some(remedy) = self.working_remedy(line) else { return impossible(reason) };
            self.supply(remedy, line)?;
        }
        self.check_audience(line.server, &line.audience)?;
        let since = self.run.step();
        let order = Intervention::Order(line.server, OrderName(line.choice));
        self.with_changes_told(|player| player.perform(order, Filter::Line(line.server, &line.audience)))?;
        self.conclude_handler(line.server, since, &line.audience)
    }

    /// The order that makes an impossible action possible.
    fn working_remedy(&self, line: &Arguments) -> Option<OrderName> {
        let [action, remedy] = self.plan.remedy?;
        let remedy = OrderName(remedy);
        (action == line.choice && self.fork().supply(remedy, line).is_ok_and(|works| works)).then_some(remedy)
    }

    /// Repeats a remedy until the action is possible, and returns whether it is. Each line can be one obstacle.
    fn supply(&mut self, remedy: OrderName, line: &Arguments) -> Attempt<bool> {
        for _ in &self.plan.lines {
            self.perform(Intervention::Order(line.server, remedy), Filter::All)?;
            if self.trial(line)?.0 {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Fails if a server has called its line impossible, and otherwise says whom its messages could not reach.
    pub(super) fn conclude_handler(&mut self, server: NodeId, since: Step, audience: &Audience) -> Attempt {
        if self.script()?.has_refused(server) {
            let reason = self.notes_since(since).filter(|(node, _)| *node == server).last();
            return impossible(reason.map(|(_, note)| self.rule(&note)).unwrap_or_default());
        }
        let addressed = self.addressed_since(since).into_iter().filter(|id| audience.reaches(*id));
        self.tell_obstacles(server, &Audience { reached: Some(addressed.collect()), answering: None });
        Ok(())
    }

    /// `C receives m1`.
    pub(in crate::sequence) fn receive(
        &mut self,
        receiver: NodeId,
        wanted: &Wanted,
        audience: &Audience,
    ) -> Attempt {
        let fitting = self.withheld_that_fit(receiver, wanted)?;
        let Some(&oldest) = fitting.first() else {
            return not_played(say!(
                "No such message to {name} is withheld. If it has arrived already, withhold it in the line that causes it, by `reaching` or `unanswered`.",
                name = self.name(receiver)
            ));
        };
        let link = self.past.withheld[oldest].id.link;
        self.check_reachable(link.from, &Nodes::from([receiver]))?;
        if let Some(earlier) =
            self.past.withheld[..oldest].iter().find(|it| self.has_ordered_channels() && it.id.link == link)
        {
            return impossible(say!(
                "Channels keep their order, and an earlier “{kind}” from {from} has not reached {to}.",
                kind = self.run.about().messages[usize::from(earlier.kind)].name,
                from = self.name(link.from),
                to = self.name(receiver)
            ));
        }
        let arrival = Intervention::Retime(self.past.withheld.remove(oldest).id, self.run.now() + HOP);
        self.with_changes_told(|player| player.perform(arrival, Filter::Between(link, audience)))?;
        if fitting.len() > 1 {
            self.say(say!("This was the oldest of {count} such messages.", count = fitting.len()));
        }
        Ok(())
    }

    /// Their places among the withheld messages.
    fn withheld_that_fit(&self, receiver: NodeId, wanted: &Wanted) -> Attempt<Vec<usize>> {
        let script = self.script()?;
        let fits = |sent: &Sent| {
            sent.id.link.to == receiver
                && !sent.id.link.from.is_client()
                && wanted.sender.is_none_or(|sender| sender == sent.id.link.from)
                && wanted.kind.is_none_or(|kind| kind == u16::from(sent.kind))
                && wanted.word.as_ref().is_none_or(|word| script.words_in(sent.id).contains(word))
        };
        Ok((0..self.past.withheld.len()).filter(|place| fits(&self.past.withheld[*place])).collect())
    }

    /// `expect X is chosen`.
    pub(in crate::sequence) fn expect_own(&self, line: &Arguments) -> Attempt {
        let (is_true, said) = self.trial(line)?;
        let plain = || say!("The script finds that {is_true, select, true {true} other {false}}.", is_true);
        met(is_true == line.is_true, if said.is_empty() { plain() } else { said })
    }

    /// `expect P2 is prepared`.
    pub(in crate::sequence) fn expect_role(&self, server: NodeId, expected: &str, is_true: bool) -> Attempt {
        let role = self.items(server, "role")?.concat().replace('_', " ");
        let name = self.name(server);
        let found = match self.run.status(server) {
            _ if !role.is_empty() => say!("The role of {name} is “{role}”.", name, role),
            Status::Crashed => say!("{name} is down.", name),
            _ => say!("{name} has no role.", name),
        };
        met((role == expected) == is_true, found)
    }

    /// `expect S2's total is 7`.
    pub(in crate::sequence) fn expect_field(
        &self,
        server: NodeId,
        field: u16,
        expected: &str,
        is_true: bool,
    ) -> Attempt {
        let field = self.plan.facts.script.map_or("", |script| script.fields[usize::from(field)]);
        let items = self.items(server, field)?;
        let words = Vec::from_iter(expected.split_whitespace());
        let is_same = items.join(" ") == expected
            || items.len() == words.len()
                && items.iter().zip(words).all(|(item, word)| self.stands_for(word, item));
        let value = if items.is_empty() { say!("nothing").to_owned() } else { items.join(", ") };
        met(
            is_same == is_true,
            say!("At {name}, {field} is {value}.", name = self.name(server), field, value),
        )
    }

    fn items(&self, server: NodeId, field: &str) -> Attempt<Vec<String>> {
        match self.script()?.field(server, field) {
            FieldValue::Items(items) => Ok(items),
            FieldValue::Nested => not_played(say!(
                "The field {field} is no number, word or flat list. Give the script an expectation of its own for it.",
                field
            )),
        }
    }

    /// A script knows servers and the clients' values by their numbers.
    fn stands_for(&self, word: &str, item: &str) -> bool {
        let names = &self.plan.names;
        let server = (1..).zip(&names.servers).find(|(_, name)| *name == word).map(|(number, _)| number);
        let value = names.values.iter().find(|(_, own)| own == word).map(|(number, _)| *number);
        word == item || item.parse::<i64>().is_ok_and(|number| [server, value].contains(&Some(number)))
    }
}
