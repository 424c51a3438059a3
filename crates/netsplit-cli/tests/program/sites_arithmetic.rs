//! `netsplit sites` agrees with the definitions of a Raft majority and of Cassandra's consistency levels.
//!
//! The arithmetic here was written without reading the command's code, and must not call it: an error that
//! both shared would pass. A link cut between two of three sites and `lost_with_server` are not checked.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::shell::netsplit;

const LEVELS: [&str; 8] =
    ["ONE", "LOCAL_ONE", "TWO", "THREE", "LOCAL_QUORUM", "QUORUM", "EACH_QUORUM", "ALL"];
const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];
const MAX_SERVERS: usize = 7;

/// The sites that can reach each other. A lost site is in no group, because its client is gone too.
type Group = Vec<usize>;

#[derive(Debug)]
struct Layout {
    servers: Vec<usize>,
    /// Cassandra's levels for writes and for reads, or `None` for etcd.
    levels: Option<[&'static str; 2]>,
}

impl Layout {
    /// Only servers with a replica count, so a site with the replication factor 1 is like one with a single server.
    fn of_remedy(layout: &Value) -> Self {
        let level = |key: &str| LEVELS.into_iter().find(|level| layout[key] == *level).expect("a level");
        let levels = (layout["system"] == "cassandra").then(|| [level("write_level"), level("read_level")]);
        let key = if levels.is_some() { "replicas" } else { "servers" };
        Self { servers: list(&layout["sites"]).iter().map(|site| count(&site[key])).collect(), levels }
    }

    /// Raft needs a majority of all servers, which is QUORUM with a replica on every server.
    fn write_and_read_levels(&self) -> [&'static str; 2] {
        self.levels.unwrap_or(["QUORUM"; 2])
    }

    /// The site of each replica.
    fn replicas(&self) -> Vec<usize> {
        let limit = if self.levels.is_some() { 3 } else { usize::MAX };
        let sites = self.servers.iter().enumerate();
        sites.flat_map(|(site, &servers)| std::iter::repeat_n(site, servers.min(limit))).collect()
    }

    fn sites(&self) -> Group {
        (0..self.servers.len()).collect()
    }

    fn sites_except(&self, excluded: usize) -> Group {
        (0..self.servers.len()).filter(|&site| site != excluded).collect()
    }

    /// The replicas at these sites, with one bit for each replica.
    fn replicas_at(&self, sites: &[usize]) -> u32 {
        let replicas = self.replicas().into_iter().enumerate();
        replicas.filter(|(_, site)| sites.contains(site)).map(|(bit, _)| 1 << bit).sum()
    }

    /// Whether answers from these replicas complete a request from the client at the site `client`.
    fn is_enough(&self, level: &str, client: usize, answers: u32) -> bool {
        let is_majority_of = |replicas: u32| 2 * (answers & replicas).count_ones() > replicas.count_ones();
        let (all, local) = (self.replicas_at(&self.sites()), self.replicas_at(&[client]));
        match level {
            "ONE" => answers.count_ones() >= 1,
            "LOCAL_ONE" => answers & local != 0,
            "TWO" => answers.count_ones() >= 2,
            "THREE" => answers.count_ones() >= 3,
            "LOCAL_QUORUM" => is_majority_of(local),
            "QUORUM" => is_majority_of(all),
            "EACH_QUORUM" => self.sites().into_iter().all(|site| is_majority_of(self.replicas_at(&[site]))),
            "ALL" => answers == all,
            _ => panic!("{level} is not a level"),
        }
    }

    fn served(&self, level: &str, groups: &[Group]) -> Vec<&'static str> {
        let is_served = |&client: &usize| {
            let group = groups.iter().find(|group| group.contains(&client));
            group.is_some_and(|group| self.is_enough(level, client, self.replicas_at(group)))
        };
        self.sites().into_iter().filter(is_served).map(|site| NAMES[site]).collect()
    }

    fn survives(&self) -> bool {
        let survives_loss_of = |lost| {
            let rest = [self.sites_except(lost)];
            self.write_and_read_levels().iter().all(|level| self.served(level, &rest).len() == rest[0].len())
        };
        self.servers.len() > 1 && self.sites().into_iter().all(survives_loss_of)
    }

    /// Every set of replicas that completes a request from some client in this group.
    fn answer_sets(&self, level: &str, group: &[usize]) -> Vec<u32> {
        let reachable = self.replicas_at(group);
        let subsets = (0..=reachable).filter(|set| set & !reachable == 0);
        subsets.filter(|&set| group.iter().any(|&client| self.is_enough(level, client, set))).collect()
    }

    /// A read can miss a write from before the failure, so write sets come from the whole cluster.
    fn has_disjoint_write_and_read(&self, groups: &[Group]) -> bool {
        let [write_level, read_level] = self.write_and_read_levels();
        let writes = self.answer_sets(write_level, &self.sites());
        let mut reads = groups.iter().flat_map(|group| self.answer_sets(read_level, group));
        reads.any(|read| writes.iter().any(|write| write & read == 0))
    }

    /// The rows that the table must have: the failure, its sites, and the groups that it leaves.
    fn rows(&self) -> Vec<(&'static str, Vec<&'static str>, Vec<Group>)> {
        let mut rows = vec![("none", vec![], vec![self.sites()])];
        for site in self.sites() {
            rows.push(("lost", vec![NAMES[site]], vec![self.sites_except(site)]));
            if self.servers.len() > 2 {
                rows.push(("cut_off", vec![NAMES[site]], vec![vec![site], self.sites_except(site)]));
            }
        }
        if self.servers.len() == 2 {
            rows.push(("link_cut", vec!["A", "B"], vec![vec![0], vec![1]]));
        }
        rows
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn count(value: &Value) -> usize {
    value.as_u64().and_then(|count| count.try_into().ok()).expect("a count")
}

/// Every ordered layout of up to three sites, for etcd and for each of Cassandra's write levels.
fn all_cases() -> Vec<Layout> {
    let counts = || 1..=MAX_SERVERS;
    let one = counts().map(|a| vec![a]);
    let two = counts().flat_map(|a| counts().map(move |b| vec![a, b]));
    let three = counts().flat_map(|a| counts().flat_map(move |b| counts().map(move |c| vec![a, b, c])));
    let layouts = one.chain(two).chain(three).filter(|servers| servers.iter().sum::<usize>() <= MAX_SERVERS);
    let mut cases = Vec::new();
    for (index, servers) in layouts.enumerate() {
        // All pairs of levels on every layout would take eight times as long, so read levels take turns.
        let offset = 1 + index % (LEVELS.len() - 1);
        cases.push(Layout { servers: servers.clone(), levels: None });
        for (write, level) in LEVELS.into_iter().enumerate() {
            let levels = Some([level, LEVELS[(write + offset) % LEVELS.len()]]);
            cases.push(Layout { servers: servers.clone(), levels });
        }
    }
    cases
}

fn table(layout: &Layout) -> Value {
    let servers = layout.servers.iter().map(usize::to_string).collect::<Vec<_>>().join("+");
    let mut words = vec!["sites", &servers, "--json", "--seeds", "1..4"];
    if let Some([write, read]) = layout.levels {
        words.extend(["--system", "cassandra", "--write-level", write, "--read-level", read]);
    }
    let called = netsplit(&words);
    assert_eq!(called.code, 0, "{layout:?}: {}", called.err);
    serde_json::from_str(&called.out).expect("it prints JSON")
}

/// Returns the number of cells compared.
fn check_rows(layout: &Layout, table: &Value) -> usize {
    let mut cells = 0;
    for (failure, sites, groups) in layout.rows() {
        let context = format!("{layout:?}, {failure} {sites:?}");
        let is_this_row = |row: &&Value| row["failure"] == failure && row["sites"] == json!(sites);
        let row = list(&table["rows"]).iter().find(is_this_row);
        let row = row.unwrap_or_else(|| panic!("{context}: the row is missing"));
        for (column, level) in ["writes", "reads"].into_iter().zip(layout.write_and_read_levels()) {
            assert_eq!(row[column]["served"], json!(layout.served(level, &groups)), "{context}: {column}");
            assert_eq!(row[column]["sometimes"], json!([]), "{context}: {column} served sometimes");
            cells += 1;
        }
        // A few runs need not show a stale read that is possible, so only one answer is ruled out.
        let ruled_out = if layout.has_disjoint_write_and_read(&groups) { "impossible" } else { "seen" };
        let answer = row["stale_reads"]["answer"].as_str().expect("an answer");
        assert_ne!(answer, ruled_out, "{context}: stale reads");
        cells += 1;
    }
    cells
}

fn check_remedies(layout: &Layout, table: &Value) {
    let remedies = list(&table["remedies"]);
    assert!(layout.survives() || !remedies.is_empty(), "{layout:?}: no remedy is offered");
    if let Some(last) = remedies.last().map(|remedy| Layout::of_remedy(&remedy["layout"])) {
        assert!(
            !last.has_disjoint_write_and_read(&[last.sites()]),
            "{layout:?}: every remedy allows stale reads"
        );
    }
    for (place, remedy) in remedies.iter().enumerate() {
        let (changed, steps) = (Layout::of_remedy(&remedy["layout"]), steps_to(layout, &remedy["layout"]));
        assert!(changed.survives(), "{layout:?}: the remedy {changed:?} does not survive");
        // Two sites survive at LOCAL_QUORUM. No read is stale with QUORUM and one replica at each of three sites.
        let fewest = match layout.levels {
            None => fewest_steps_to_survive(layout),
            Some(_) => (2 + place).saturating_sub(layout.servers.len()),
        };
        assert_eq!(steps, fewest, "{layout:?}: steps to {changed:?}");
        let kept = Layout { servers: changed.servers.clone(), levels: layout.levels };
        if kept.survives() && !kept.has_disjoint_write_and_read(&[kept.sites()]) {
            assert_eq!(changed.levels, layout.levels, "{layout:?}: {changed:?} needs no other levels");
        }
    }
}

/// Moving a server and adding one both give exactly one site one more, so the gains count the steps.
fn steps_to(layout: &Layout, remedy: &Value) -> usize {
    let gain = |site: &Value| {
        let before = NAMES.iter().zip(&layout.servers).find(|(name, _)| site["name"] == **name);
        count(&site["servers"]).saturating_sub(before.map_or(0, |(_, &servers)| servers))
    };
    list(&remedy["sites"]).iter().map(gain).sum()
}

/// A breadth-first search over etcd layouts of at most five sites. A site with no servers does not exist.
fn fewest_steps_to_survive(layout: &Layout) -> usize {
    let survives = |counts: &Vec<usize>| {
        let servers = counts.iter().copied().filter(|&count| count > 0).collect();
        Layout { servers, levels: None }.survives()
    };
    let mut start = layout.servers.clone();
    start.resize(NAMES.len(), 0);
    let mut reached = BTreeSet::from([start]);
    let mut steps = 0;
    while !reached.iter().any(survives) {
        reached = reached.iter().flat_map(|counts| after_one_step(counts)).collect();
        steps += 1;
    }
    steps
}

fn after_one_step(counts: &[usize]) -> Vec<Vec<usize>> {
    let mut layouts = Vec::new();
    for to in 0..counts.len() {
        let mut added = counts.to_vec();
        added[to] += 1;
        for from in (0..counts.len()).filter(|&from| from != to && counts[from] > 0) {
            let mut moved = added.clone();
            moved[from] -= 1;
            layouts.push(moved);
        }
        layouts.push(added);
    }
    layouts
}

#[test]
fn tables_and_remedies_agree_with_quorum_arithmetic() {
    let cases = all_cases();
    // Seven layouts have one site, 21 have two and 35 have three.
    assert_eq!(cases.len(), 63 * (1 + LEVELS.len()));
    // A case costs about 0.7 s. Ten evenly spaced cases include etcd, each write level and 1 to 3 sites.
    let sample = Vec::from_iter(netsplit_seeds::one_in(cases.len().div_ceil(10), &cases));
    let mut cells = 0;
    for layout in &sample {
        let table = table(layout);
        cells += check_rows(layout, &table);
        assert_eq!(table["survives"], layout.survives(), "{layout:?}: survives");
        check_remedies(layout, &table);
    }
    println!("Compared {} of {} cases and {cells} cells.", sample.len(), cases.len());
}
