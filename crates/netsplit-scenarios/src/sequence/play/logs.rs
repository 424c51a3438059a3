//! Typed logs, and whether an entry can be lost. Every “yes” is played before it is said.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::{Attempt, Player, impossible, not_played};
use crate::registry::log_tables::{self, Log, Loss, Move, Place, Reach};
use crate::sequence::line::{Line, TypedLogs};
use crate::sequence::read::read;
use crate::sequence::{LineStatus, moves};

impl Player<'_> {
    pub(super) fn reach_logs(&mut self, typed: &TypedLogs) -> Attempt {
        let result = self.play_history(typed);
        if let Some(name) = typed.doubtful_row.map(|row| &self.plan.names.servers[row]) {
            self.say(say!("“{name}” counts as a server. If it is none, put “#” before its row.", name));
        }
        if let Some(name) = &typed.doubtful_heading {
            self.say(say!(
                "The row “{name}” counts as a heading. If it is a server, give it another name.",
                name
            ));
        }
        result
    }

    fn play_history(&mut self, TypedLogs { logs, leader, reach, lines, .. }: &TypedLogs) -> Attempt {
        match reach {
            Reach::By(_) => {}
            Reach::Never(obstacle) => {
                return impossible(log_tables::reason(obstacle, logs, &self.plan.names.servers));
            }
            Reach::Undecided => return not_played(log_tables::bounds()),
        }
        self.past.is_in_history = true;
        self.play_answer(lines, |reached| reached == logs)?;
        self.past.is_in_history = false;
        let Some(leader) = leader else {
            self.say(say!("These logs can occur. All servers are up, and none leads.").to_owned());
            return Ok(());
        };
        let server = NodeId::server(leader.server as u16);
        if !self.leads(server) || self.epoch(server) != leader.term {
            self.how.clear();
            return not_played(log_tables::bounds());
        }
        self.say(say!(
            "These logs can occur. All servers are up, and {name} leads {epoch}.",
            name = self.name(server),
            epoch = self.epoch_name(server)
        ));
        let ahead = self.ahead_of(server, self.servers());
        if !ahead.is_empty() {
            self.say(say!("It has not heard of the later term of {servers}.", servers = self.list(&ahead)));
        }
        Ok(())
    }

    /// `can entry 3 of S1 be lost?`
    pub(in crate::sequence) fn ask_about_loss(&mut self, server: NodeId, index: u16) -> Attempt {
        let logs = self.logs();
        let place = Place { server: server.index().into(), index: index.into() };
        let Some(entry) = logs[place.server].get(..place.index) else {
            return not_played(self.no_such_entry(server, index.into()));
        };
        let leaders =
            Vec::from_iter(self.leaders().into_iter().map(|id| (id.index().into(), self.epoch(id))));
        match log_tables::lose(&logs, &leaders, place) {
            Loss::By(found, winner) => self.show_loss(&found, winner, entry),
            Loss::Never(keepers) => {
                self.tell_keepers(&keepers);
                Ok(())
            }
            Loss::Undecided => not_played(say!(
                "No way to lose it was found, and no proof that there is none. Ask again once no deposed leader is running."
            ).to_owned()),
        }
    }

    fn tell_keepers(&mut self, keepers: &[usize]) {
        self.say(say!(
            "No. It is on {servers}, and every majority includes one of these. Whatever later leaders send them, \
             their logs stay more up-to-date than any without it.",
            servers = self.list(&keepers.iter().map(|server| NodeId::server(*server as u16)).collect())
        ));
        let is_busy =
            |id| self.run.status(id) == Status::Paused || self.run.facts().is_candidate(self.role(id));
        if self.past.has_withheld || self.servers().any(is_busy) {
            self.say(say!("This assumes that no message of an earlier line still arrives.").to_owned());
        }
    }

    fn show_loss(&mut self, found: &[Move], winner: usize, entry: &[u64]) -> Attempt {
        let servers = &self.plan.names.servers;
        let how = [self.repairs(), moves::loss(found, winner, servers)].concat();
        let (plan, mistake) =
            read(&format!("{} {}\n{}", log_tables::PROTOCOL, servers.join(" "), how.join("\n")))?;
        mistake.map_or(Ok(()), Err)?;
        self.fork().play_answer(&plan.lines, |logs| logs.iter().all(|log| !log.starts_with(entry)))?;
        let name = &servers[winner];
        self.say(match found {
            [] => say!("Yes. {name} lacks it, can be elected, and then overwrites it.", name),
            _ => say!("Yes. {name} lacks it, and can be elected once a leader has changed some logs.", name),
        });
        self.how = how;
        Ok(())
    }

    /// The lines that bring back all links and servers.
    fn repairs(&self) -> Vec<String> {
        let heal = (!self.run.walls().is_empty()).then(|| "heal".to_owned());
        let wake = |id| match self.run.status(id) {
            Status::Up => None,
            Status::Paused => Some(format!("{} resumes", self.name(id))),
            Status::Crashed => Some(format!("{} restarts", self.name(id))),
        };
        heal.into_iter().chain(self.servers().filter_map(wake)).collect()
    }

    /// Plays lines that should end with certain logs. If they do not, that shows nothing about the protocol.
    fn play_answer(&mut self, lines: &[Line], is_goal: impl Fn(&[Log]) -> bool) -> Attempt {
        let holds = lines.iter().all(|line| self.play(line) == LineStatus::Holds);
        self.said.clear();
        self.gist = None;
        if !holds || !is_goal(&self.logs()) {
            return not_played(say!(
                "The lines that were found for this do not play here. Try it without `set` and without paused servers."
            ).to_owned());
        }
        self.how = lines.iter().map(|line| line.text.clone()).collect();
        Ok(())
    }

    fn logs(&self) -> Vec<Log> {
        self.servers().map(|id| self.entries_from(id, 1).iter().map(|entry| entry.epoch).collect()).collect()
    }

    pub(super) fn no_such_entry(&self, server: NodeId, index: u64) -> String {
        say!("{name} has no entry {index}.", name = self.name(server), index)
    }
}
