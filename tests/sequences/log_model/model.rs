//! Raft's logs by brute force, written from Figure 2 of the paper without reading the solver.
//!
//! A server's term never decreases, so the steps of any history can be sorted by term. The model therefore
//! plays one term after another; `reachable_with_deposed_leaders` checks that this loses no table.

use std::collections::HashSet;
use std::hash::Hash;

/// Up to 15 terms from 1 to 15, as hexadecimal digits with the first entry lowest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Log(u64);

/// One log for each server.
pub(super) type Table = Vec<Log>;

/// An entry, whose index counts from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    pub index: u32,
    pub term: u64,
}

/// The number of servers, the longest log and the last term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Size {
    pub servers: usize,
    pub entries: u32,
    pub terms: u64,
}

impl Size {
    pub(super) fn with_spare(self, entries: u32, terms: u64) -> Self {
        Self { entries: self.entries + entries, terms: self.terms + terms, ..self }
    }

    pub(super) fn fits(self, table: &[Log]) -> bool {
        table.iter().all(|log| log.len() <= self.entries && log.last_term() <= self.terms)
    }
}

impl Log {
    pub(super) const EMPTY: Self = Self(0);

    pub(super) fn parse(terms: &str) -> Self {
        terms.split_whitespace().map(|term| term.parse().unwrap()).fold(Self::EMPTY, Self::appended)
    }

    pub(super) fn len(self) -> u32 {
        16 - self.0.leading_zeros() / 4
    }

    pub(super) fn last_term(self) -> u64 {
        self.0 >> (4 * self.len().saturating_sub(1))
    }

    pub(super) fn prefix(self, length: u32) -> Self {
        Self(self.0 & ((1 << (4 * length)) - 1))
    }

    pub(super) fn appended(self, term: u64) -> Self {
        assert!(term < 16 && self.len() < 15);
        Self(self.0 | (term << (4 * self.len())))
    }

    pub(super) fn entries(self) -> impl Iterator<Item = Entry> {
        (1..=self.len()).map(move |index| Entry { index, term: self.prefix(index).last_term() })
    }

    pub(super) fn has(self, entry: Entry) -> bool {
        (self.0 >> (4 * (entry.index - 1))) & 15 == entry.term
    }

    /// AppendEntries, rules 3 and 4: entries beyond those sent stay, unless an earlier one conflicts.
    pub(super) fn after_receiving(self, sent: Self) -> Self {
        if self.prefix(sent.len()) == sent { self } else { sent }
    }
}

/// §5.4.1: the servers whose logs are no more up to date than the candidate's.
pub(super) fn voters(table: &[Log], candidate: usize) -> Vec<usize> {
    let rank = |server: usize| (table[server].last_term(), table[server].len());
    (0..table.len()).filter(|&voter| rank(voter) <= rank(candidate)).collect()
}

/// The servers for which a majority would vote.
pub(super) fn electable(table: &[Log]) -> Vec<usize> {
    (0..table.len()).filter(|&server| 2 * voters(table, server).len() > table.len()).collect()
}

/// The representative of all tables that differ only in the order of their rows.
pub(super) fn sorted(mut table: Table) -> Table {
    table.sort_unstable();
    table
}

/// Every sorted table of this size that some history within the bounds gives.
pub(super) fn reachable(size: Size, bounds: Size) -> HashSet<Table> {
    let mut tables = HashSet::from([vec![Log::EMPTY; size.servers]]);
    for term in 1..=bounds.terms {
        // The last leader keeps what it writes, so its entries matter only if they fit.
        let is_wasted = term == bounds.terms && term > size.terms;
        tables = after_term(&tables, term, if is_wasted { 0 } else { bounds.entries });
    }
    tables.retain(|table| size.fits(table));
    tables
}

/// The entries that can vanish from all logs within this many elections.
pub(super) fn losable(table: &[Log], elections: u64, spare_entries: u32) -> HashSet<Entry> {
    let last_term = table.iter().map(|log| log.last_term()).max().unwrap();
    let longest = table.iter().map(|log| log.len()).max().unwrap() + spare_entries;
    let mut tables = HashSet::from([table.to_vec()]);
    for election in 1..elections {
        tables = after_term(&tables, last_term + election, longest);
    }
    // The last leader keeps its own entries, and erases all others by sending a new one to everybody.
    let leaders: HashSet<Log> =
        tables.iter().flat_map(|table| electable(table).into_iter().map(|leader| table[leader])).collect();
    let entries = table.iter().flat_map(|log| log.entries());
    entries.filter(|&entry| leaders.iter().any(|log| !log.has(entry))).collect()
}

/// Elects every possible leader, and lets it take any steps, or none. Meanwhile its log is the first row.
fn after_term(tables: &HashSet<Table>, term: u64, longest: u32) -> HashSet<Table> {
    let led_by = |mut table: Table, leader| {
        table.swap(0, leader);
        table[1..].sort_unstable();
        table
    };
    let elected = tables
        .iter()
        .flat_map(|table| electable(table).into_iter().map(|leader| led_by(table.clone(), leader)));
    let states = closure(elected.collect(), |table| {
        let changed = |(server, log)| {
            let mut next = table.clone();
            next[server] = log;
            led_by(next, 0)
        };
        leader_steps(table, 0, term, longest).into_iter().map(changed).collect()
    });
    states.into_iter().map(sorted).collect()
}

/// Each server and new log that a leader can bring about by appending an entry or by sending a prefix.
fn leader_steps(table: &[Log], leader: usize, term: u64, longest: u32) -> Vec<(usize, Log)> {
    let own = table[leader];
    let mut steps = Vec::new();
    if own.len() < longest {
        steps.push((leader, own.appended(term)));
    }
    for (follower, &log) in table.iter().enumerate() {
        // Repeating the shortest prefix that changes the log gives all longer ones.
        let mut results = (1..=own.len()).map(|length| log.after_receiving(own.prefix(length)));
        if let Some(next) = results.find(|&next| next != log) {
            steps.push((follower, next));
        }
    }
    steps
}

fn closure<S: Clone + Eq + Hash>(mut seen: HashSet<S>, successors: impl Fn(&S) -> Vec<S>) -> HashSet<S> {
    let mut open = Vec::from_iter(seen.iter().cloned());
    while let Some(state) = open.pop() {
        open.extend(successors(&state).into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Server {
    log: Log,
    current_term: u64,
    leads: bool,
}

/// Every sorted table of three servers if a leader goes on acting until it hears of a later term.
pub(super) fn reachable_with_deposed_leaders(bounds: Size) -> HashSet<Table> {
    assert_eq!(bounds.servers, 3, "an election takes one other voter");
    let start = [Server { log: Log::EMPTY, current_term: 0, leads: false }; 3];
    let states = closure(HashSet::from([start]), |servers| {
        let mut states = Vec::from_iter((0..3).flat_map(|actor| concurrent_steps(*servers, actor, bounds)));
        states.iter_mut().for_each(|servers| servers.sort_unstable());
        states
    });
    states.iter().map(|servers| sorted(servers.map(|server| server.log).to_vec())).collect()
}

fn concurrent_steps(servers: [Server; 3], actor: usize, bounds: Size) -> Vec<[Server; 3]> {
    let table = servers.map(|server| server.log);
    let Server { current_term, leads, .. } = servers[actor];
    let mut states = Vec::new();
    for voter in voters(&table, actor).into_iter().filter(|&voter| voter != actor) {
        for term in current_term.max(servers[voter].current_term) + 1..=bounds.terms {
            let mut next = servers;
            next[actor] = Server { log: table[actor], current_term: term, leads: true };
            next[voter] = Server { log: table[voter], current_term: term, leads: false };
            states.push(next);
        }
    }
    for (server, log) in leader_steps(&table, actor, current_term, bounds.entries) {
        if leads && servers[server].current_term <= current_term {
            let mut next = servers;
            next[server] = Server { log, current_term, leads: server == actor };
            states.push(next);
        }
    }
    states
}
