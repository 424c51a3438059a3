//! Finds a history for a table, by undoing its rounds from the last term to the first.
//!
//! An empty log votes for everybody, so each server gets its entries as late as it can: undoing a round empties every
//! log that its leader can have supplied. A term with entries then leaves no choice. A term without any may still have
//! had a leader, who only passed old entries on; so may the terms after the last entry.
//!
//! A few tables need more. An old entry must sometimes be passed on so late that no log of the table could still win
//! the election. Its carrier then wins with a newer entry of its own, and is overwritten afterwards. So the search can
//! also suppose that a round has replaced a log that was not empty. That part is bounded, and not complete.

use std::rc::Rc;

use super::{Log, Move, before, can_win, last_term, rank};

/// The search lets leaders replace so many logs that are not empty.
pub const MOST_REPLACED: usize = 3;
/// It gives up after so many states with such a log, since it runs for each key press.
pub const MOST_STATES: usize = 3_000;

/// The logs before some term, and the rounds that lead from them to the table.
#[derive(Clone)]
struct Earlier {
    logs: Vec<Log>,
    /// The last round first.
    rounds: Vec<Rc<[Move]>>,
    /// How many logs those rounds replace that were not empty.
    replaced: usize,
}

/// A history that replaces no log, and has as few leaders as possible. The table's shape must be right.
pub(super) fn without_overwriting(logs: &[Log]) -> Option<Vec<Move>> {
    find(logs, 0, &mut 0)
}

/// A history that replaces as few logs as the search can.
pub(super) fn with_overwriting(logs: &[Log]) -> Option<Vec<Move>> {
    let mut budget = MOST_STATES;
    (1..=MOST_REPLACED).find_map(|most| find(logs, most, &mut budget))
}

fn find(logs: &[Log], most_replaced: usize, budget: &mut usize) -> Option<Vec<Move>> {
    let last = last_term(logs);
    // Each leader after the last entry supplies another server or replaces a log.
    let spare_terms = (logs.len() / 2 + most_replaced) as u64;
    let mut states = vec![Earlier { logs: logs.to_vec(), rounds: Vec::new(), replaced: 0 }];
    for term in (1..=last + spare_terms).rev() {
        let mut earlier = Vec::from_iter(states.iter().filter(|state| !state.has(term)).cloned());
        for state in &states {
            for new in state.predecessors(term, last, most_replaced - state.replaced) {
                *budget = budget.checked_sub(usize::from(new.replaced > 0))?;
                keep(&mut earlier, new);
            }
        }
        states = earlier;
    }
    Some(states.pop()?.rounds.iter().rev().flat_map(|round| round.iter().cloned()).collect())
}

fn keep(states: &mut Vec<Earlier>, new: Earlier) {
    let cost = |state: &Earlier| (state.replaced, state.rounds.len());
    match states.iter_mut().find(|known| known.logs == new.logs) {
        Some(known) if cost(&new) <= cost(known) => *known = new,
        Some(_) => {}
        None => states.push(new),
    }
}

impl Earlier {
    fn has(&self, term: u64) -> bool {
        self.logs.iter().any(|log| log.contains(&term))
    }

    /// The states from which some leader's round in this term leads here, if `spare` more logs may be replaced.
    fn predecessors(&self, term: u64, last_term: u64, spare: usize) -> Vec<Self> {
        let mut all = Vec::new();
        for leader in self.leaders(term) {
            let Some(undone) = self.undo(leader, term, last_term) else { continue };
            if spare > 0 {
                let end = term.min(last_term + 1);
                let mut others = undone.carriers(end);
                // Such a log only serves to overwrite a carrier's first, which takes another replacement.
                if spare > 1 {
                    others.extend(undone.first_entries());
                }
                all.extend(undone.with_one_replaced(&self.logs, leader, &others));
            }
            all.push(undone);
        }
        all
    }

    /// One server for each log that no other extends, with the term's entries if it has any. Any other would get fewer
    /// votes, and supply fewer servers.
    fn leaders(&self, term: u64) -> impl Iterator<Item = usize> {
        let has_entries = self.has(term);
        (0..self.logs.len()).filter(move |server| {
            let own = &self.logs[*server];
            let is_extended = self.logs.iter().any(|log| log.len() > own.len() && log.starts_with(own));
            own.contains(&term) == has_entries && !is_extended && !self.logs[..*server].contains(own)
        })
    }

    /// The state before this server's round, if it could be elected there.
    fn undo(&self, leader: usize, term: u64, last_term: u64) -> Option<Self> {
        let own = &self.logs[leader];
        let mut logs = self.logs.clone();
        logs[leader] = before(own, term).to_vec();
        let mut round = vec![Move::Elect(leader, (term <= last_term).then_some(term))];
        round.extend((logs[leader].len()..own.len()).map(|_| Move::Append(leader, term)));
        for length in 1..=own.len() {
            let supplied =
                Vec::from_iter((0..logs.len()).filter(|it| *it != leader && logs[*it] == own[..length]));
            supplied.iter().for_each(|server| logs[*server].clear());
            round.extend((!supplied.is_empty()).then_some(Move::Send(leader, length, supplied)));
        }
        can_win(&logs, leader).then(|| {
            let rounds = [&self.rounds[..], &[round.into()]].concat();
            Self { logs, rounds, replaced: self.replaced }
        })
    }

    /// The variants of this state in which one server that the next round supplies has one of the other logs. `later`
    /// are the logs after that round.
    fn with_one_replaced(&self, later: &[Log], leader: usize, others: &[Log]) -> Vec<Self> {
        let is_supplied = |server: &usize| *server != leader && self.logs[*server] != later[*server];
        let mut variants = Vec::new();
        let is_first = |server: &usize| (0..*server).all(|it| it == leader || later[it] != later[*server]);
        for server in (0..later.len()).filter(is_supplied).filter(is_first) {
            // A server that has what it is sent keeps its log.
            for log in others.iter().filter(|log| !log.starts_with(&later[server])) {
                let mut logs = self.logs.clone();
                logs[server].clone_from(log);
                if can_win(&logs, leader) {
                    variants.push(Self { logs, rounds: self.rounds.clone(), replaced: self.replaced + 1 });
                }
            }
        }
        variants
    }

    /// Each server's log with one new entry, of a term before `end` that has none. That wins a further vote only if
    /// some other log has got ahead before that term.
    fn carriers(&self, end: u64) -> Vec<Log> {
        let mut all = Vec::new();
        for term in (1..end).filter(|term| !self.has(*term)) {
            let best = self.logs.iter().map(|log| rank(before(log, term))).max();
            for log in self.logs.iter().filter(|log| !log.is_empty() && Some(rank(log)) < best) {
                add(&mut all, [&log[..], &[term]].concat());
            }
        }
        all
    }

    /// Each server's log up to the first entry of each of its terms.
    fn first_entries(&self) -> Vec<Log> {
        let mut all = Vec::new();
        for log in &self.logs {
            for entries in log.chunk_by(u64::eq) {
                add(&mut all, log[..=before(log, entries[0]).len()].to_vec());
            }
        }
        all
    }
}

fn add(logs: &mut Vec<Log>, new: Log) {
    if !logs.contains(&new) {
        logs.push(new);
    }
}
