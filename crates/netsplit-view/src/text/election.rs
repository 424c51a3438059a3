//! What has come of an election, in one sentence.

use netsplit_scenarios::document::Speed;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format;
use crate::stage::elections::Tally;

/// Who has just taken over from another leader, or that the vote is split.
pub fn outcome(run: &dyn Run, speed: Speed) -> Option<String> {
    let _names = run.use_names();
    let tallies = Tally::all(run, speed);
    let winner = tallies.iter().filter_map(|tally| Some((tally.won?, tally))).max_by_key(|(won, _)| *won);
    match winner {
        Some((won, tally)) => has_predecessor(run, tally.candidate, won).then(|| takeover(tally)),
        None => is_split(run, &tallies).then(|| split(&tallies)),
    }
}

fn has_predecessor(run: &dyn Run, leader: NodeId, won: Step) -> bool {
    let mut roles = run.topology().servers().filter(|id| *id != leader).flat_map(|id| run.roles(id));
    roles.any(|(since, role)| since.step < won && run.facts().is_leader(*role))
}

fn takeover(tally: &Tally) -> String {
    let voters = format::joined(&Vec::from_iter(tally.votes.iter().map(|id| format!("{id:#}"))));
    say!("{leader} has taken over, with the votes of {voters}.", leader = tally.candidate, voters)
}

/// Whether rivals in one round have a majority between them, and nothing under way could decide it.
fn is_split(run: &dyn Run, tallies: &[Tally]) -> bool {
    let [first, _, ..] = tallies else { return false };
    let round = |tally: &Tally| run.state_facts().server(tally.candidate, &run.node(tally.candidate)).epoch;
    let is_majority = |votes: usize| 2 * votes > usize::from(run.topology().servers);
    let mut flights = Vec::new();
    run.flights(&mut flights);
    flights.iter().all(|flight| flight.id.link.from.is_client() || flight.id.link.to.is_client())
        && is_majority(tallies.iter().map(|tally| tally.votes.len()).sum())
        && tallies.iter().all(|tally| {
            round(tally) == round(first) && !tally.refusals.is_empty() && !is_majority(tally.votes.len())
        })
}

fn split(tallies: &[Tally]) -> String {
    let share = |tally: &Tally| {
        say!("{count} for {candidate}", count = tally.votes.len(), candidate = tally.candidate)
    };
    let shares = format::joined(&Vec::from_iter(tallies.iter().map(share)));
    say!("The vote is split: {shares}. Nobody wins until a server stands again.", shares)
}
