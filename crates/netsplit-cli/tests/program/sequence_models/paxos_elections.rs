//! What `is elected` and `stands` do to a Multi-Paxos cluster, according to the manual.

use super::network::{Audience, Envelope, ServerId};
use super::paxos::Ballot;
use super::paxos_sequences::Paxos;
use super::{Rejection, require, unspecified_if};

impl Paxos {
    /// `is elected`: the server stands until it wins. A leader of the highest ballot has nothing to do.
    pub(super) fn elect(
        &mut self,
        id: ServerId,
        by: Option<&[ServerId]>,
        round: Option<usize>,
    ) -> Result<(), Rejection> {
        let voters = Audience { reaching: by.map(<[ServerId]>::to_vec), answered_by: None };
        let server = self.server(id);
        let leads_highest_ballot = server.leads() && server.promised == self.highest_ballot();
        if leads_highest_ballot && round.is_none_or(|round| round == server.round()) {
            return if by.is_some() { self.confirm_voters(id, &voters) } else { Ok(()) };
        }
        self.server_mut(id).lose_volatile_state();
        self.in_every_order(id, |paxos, order| match round {
            Some(round) => paxos.win_ballot(Ballot { round, owner: id }, &voters, order),
            None => paxos.win_any_ballot(id, &voters, order),
        })
    }

    /// `stands`: one candidacy, won or not.
    pub(super) fn stand(&mut self, id: ServerId, audience: &Audience) -> Result<(), Rejection> {
        self.in_every_order(id, |paxos, order| paxos.run_phase_one(id, audience, order))
    }

    /// The paper lets a candidate use any majority, and the manual does not say whose answer comes first.
    /// An election is therefore specified only if every order of the answers leaves the same servers.
    fn in_every_order(
        &mut self,
        candidate: ServerId,
        election: impl Fn(&mut Self, &[ServerId]) -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let mut results =
            permutations(&Vec::from_iter(self.network.others(candidate))).into_iter().map(|order| {
                let mut fork = self.clone();
                election(&mut fork, &order).map(|()| fork)
            });
        let first = results.next().expect("there is at least one order");
        let servers = first.as_ref().map(|paxos| &paxos.servers);
        unspecified_if(results.any(|other| other.as_ref().map(|paxos| &paxos.servers) != servers))?;
        *self = first?;
        Ok(())
    }

    /// For a leader of the highest ballot, `by` holds only if those servers promised it and suffice.
    fn confirm_voters(&self, id: ServerId, voters: &Audience) -> Result<(), Rejection> {
        let have_promised =
            voters.named().all(|voter| self.server(voter).granted == self.server(id).promised);
        if have_promised && self.is_enough(voters.named().count() + 1) {
            // The manual does not say whether rules 2 and 3 apply to the voters of a past election.
            return unspecified_if(voters.named().any(|voter| !self.network.reaches(id, voter)));
        }
        let mut fork = self.clone();
        fork.server_mut(id).lose_volatile_state();
        fork.win_any_ballot(id, voters, &Vec::from_iter(self.network.others(id)))?;
        Err(Rejection::NotPlayed)
    }

    fn win_any_ballot(
        &mut self,
        id: ServerId,
        voters: &Audience,
        order: &[ServerId],
    ) -> Result<(), Rejection> {
        // Nobody refuses an unused round, so a candidate that loses it would lose every later one.
        let unused_round = self.highest_ballot().map_or(0, |ballot| ballot.round) + 1;
        while !self.server(id).leads() {
            require(self.server(id).round() < unused_round)?;
            self.run_phase_one(id, voters, order)?;
        }
        Ok(())
    }

    /// The candidacies before `ballot` must fail, so nobody hears of them.
    fn win_ballot(&mut self, ballot: Ballot, voters: &Audience, order: &[ServerId]) -> Result<(), Rejection> {
        let id = ballot.owner;
        self.gather(id, voters)?;
        let mut willing = self.network.hearers(id, voters);
        willing.retain(|&voter| self.server(voter).promised <= Some(ballot));
        let own_promise = usize::from(self.server(id).promised <= Some(ballot));
        require(self.is_enough(willing.len() + own_promise))?;
        // §2.2 lets a proposer repeat its last request, but the manual has no line for that.
        unspecified_if(self.server(id).promised == Some(ballot))?;
        // §2.5: a proposer begins with a higher ballot than any that it has used.
        require(self.server(id).tried_round < ballot.round)?;
        if ballot.round <= self.server(id).round() {
            return Err(Rejection::NotPlayed);
        }
        let nobody = Audience { reaching: Some(Vec::new()), answered_by: None };
        while self.server(id).round() + 1 < ballot.round {
            self.run_phase_one(id, &nobody, order)?;
        }
        // Refusals from higher ballots are withheld.
        self.run_phase_one(id, &Audience { answered_by: Some(willing), ..voters.clone() }, order)
    }

    fn run_phase_one(
        &mut self,
        from: ServerId,
        audience: &Audience,
        order: &[ServerId],
    ) -> Result<(), Rejection> {
        self.gather(from, audience)?;
        let prepare = self.server_mut(from).become_candidate();
        for &to in order {
            let envelope = Envelope { kind: "prepare", from, to };
            self.send(envelope, prepare.clone(), audience.hears(to), audience.answers(to))?;
        }
        // In another order, the candidate may have led for a moment and proposed these entries again.
        if self.servers.iter().any(|server| !server.log.is_empty()) {
            self.withhold_unspecified_accepts(from);
        }
        Ok(())
    }

    /// Rules 2 and 3: the candidate and its named voters restart, and it must be able to reach them.
    fn gather(&mut self, candidate: ServerId, voters: &Audience) -> Result<(), Rejection> {
        for server in voters.named().chain([candidate]) {
            self.network.restart(server);
        }
        self.network.require_reach(candidate, voters)
    }

    fn is_enough(&self, count: usize) -> bool {
        count * 2 > self.servers.len()
    }
}

fn permutations(servers: &[ServerId]) -> Vec<Vec<ServerId>> {
    let Some((&first, rest)) = servers.split_first() else { return vec![Vec::new()] };
    let insertions = |order: Vec<ServerId>| {
        (0..=order.len()).map(move |position| [&order[..position], &[first], &order[position..]].concat())
    };
    permutations(rest).into_iter().flat_map(insertions).collect()
}
