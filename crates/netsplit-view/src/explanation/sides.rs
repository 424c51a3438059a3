//! Whom a client or a server can reach, and what those servers can do together.

use std::collections::BTreeSet;

use netsplit_scenarios::edit::code;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::{Case, listed};

impl Case {
    pub(super) fn lack_of_leader(&self, step: Step) -> Option<String> {
        let leads =
            |it| self.leads_since(it, step).is_some() && self.run.status_at(it, step).0 != Status::Crashed;
        let is_missing =
            self.run.facts().sequences().consensus.is_some() && !self.run.topology().servers().any(leads);
        is_missing.then(|| say!("No server leads at this time.").to_owned())
    }

    /// The servers that are running after a step, and that no wall keeps from a client.
    pub(super) fn within_reach(&self, client: NodeId, step: Step) -> BTreeSet<NodeId> {
        let is_open = |link| self.run.cutting(link, step).is_empty();
        BTreeSet::from_iter(self.run.topology().servers().filter(|server| {
            let link = Link::new(client, *server);
            self.run.status_at(*server, step).0 == Status::Up && is_open(link) && is_open(link.reversed())
        }))
    }

    /// What the servers on a client's side of a wall can do at the cursor.
    fn own_side(&self, client: NodeId, side: &BTreeSet<NodeId>) -> Option<String> {
        let (facts, servers) = (self.run.state_facts().side(side), listed(side.iter().copied()));
        let leads = |server: &NodeId| self.leads_since(*server, self.run.step()).is_some();
        if side.is_empty() {
            Some(say!("{client} can reach no server.", client))
        } else if self.run.facts().sequences().consensus.is_none() {
            None
        } else if !facts.able {
            let ability = format!(" ({})", facts.text());
            Some(say!(
                "{server} can reach only {others}{ability}.",
                server = client,
                others = servers,
                ability
            ))
        } else {
            (!side.iter().any(leads))
                .then(|| say!("{client} can reach {servers}, which have no leader.", client, servers))
        }
    }

    /// What the other servers can do after a step, for a request that none has taken.
    pub(super) async fn other_servers(&mut self, row: &OpRow, step: Step) -> Result<Vec<String>, Stopped> {
        self.go(step).await?;
        let running = self.within_reach(row.client, step);
        if running.len() == usize::from(self.run.topology().servers) || code::is_script(&*self.run) {
            return Ok(Vec::new());
        }
        if !self.run.walls().is_empty() {
            return Ok(Vec::from_iter(self.own_side(row.client, &running)));
        }
        if running.is_empty() {
            return Ok(Vec::new());
        }
        let (count, servers) = (running.len(), listed(running.iter().copied()));
        let has_asked = self.attempts(row).iter().any(|it| running.contains(&it.server));
        let enough = match self.run.state_facts().side(&running).able {
            true if has_asked => return Ok(Vec::new()),
            true => say!(
                "{servers} {count, plural, one {is} other {are}} enough to go on, but {client} does not turn to {count, plural, one {it} other {them}}.",
                servers,
                count,
                client = row.client
            ),
            false => say!(
                "Only {servers} {count, plural, one {is} other {are}} left, which is too few to go on.",
                servers,
                count
            ),
        };
        self.go(self.end).await?;
        let mut later =
            self.run.history().iter().filter(|it| it.client != row.client && it.invoked > row.invoked);
        let served = later.find(|it| self.has_succeeded(it));
        let served = served.filter(|it| self.within_reach(it.client, self.end_of(it)) == running);
        Ok([enough]
            .into_iter()
            .chain(served.map(|it| say!("{client} is still served.", client = it.client)))
            .collect())
    }

    /// Whom a server can reach after a step, unless that is everybody, and what they can do together.
    pub(super) async fn reach_of(&mut self, server: NodeId, step: Step) -> Result<Option<String>, Stopped> {
        self.go(step).await?;
        let run = &*self.run;
        let is_apart = |other| run.is_cut(Link::new(server, other)) || run.is_cut(Link::new(other, server));
        let reached =
            run.topology().servers().filter(|other| run.status(*other) == Status::Up && !is_apart(*other));
        let mut side = BTreeSet::from_iter(reached);
        if side.len() == usize::from(run.topology().servers) {
            return Ok(None);
        }
        let facts = run.state_facts().side(&side);
        // What a side of a leaderless store can do depends on the key and the request.
        let ability = if self.is_leaderless() { String::new() } else { format!(" ({})", facts.text()) };
        side.remove(&server);
        let others = || run.topology().servers().filter(|it| *it != server && run.status(*it) == Status::Up);
        let is_open = |link| !run.is_cut(link);
        Ok(match side.len() {
            0 if others().any(|other| is_open(Link::new(server, other))) => {
                Some(say!("{server} can send, but gets no reply.", server))
            }
            0 => Some(say!("{server} can reach no other server{ability}.", server, ability)),
            _ if facts.able => None,
            _ => Some(say!(
                "{server} can reach only {others}{ability}.",
                server,
                others = listed(side),
                ability
            )),
        })
    }
}
