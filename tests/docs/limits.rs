//! The tables in `docs/limits.md` have the figures of the public constants.

use netsplit_formats::history::bad;
use netsplit_formats::{edn, mermaid};
use netsplit_scenarios::document::limits as document;
use netsplit_scenarios::exercise;
use netsplit_sim::{clock, limits as run, world};

const HOUR: u64 = 3_600_000_000_000;

/// The figure in the only row with this description.
fn figure(what: &str) -> &'static str {
    let rows = include_str!("../../docs/limits.md").lines();
    let rows = rows.map(|line| Vec::from_iter(line.split('|').map(str::trim)));
    let found = Vec::from_iter(rows.filter(|cells| cells.get(1) == Some(&what)));
    assert_eq!(found.len(), 1, "rows for “{what}”");
    found[0][2]
}

/// Reads `10,000`, `64 KiB` or `2 h`, as a count, bytes or nanoseconds.
fn number(figure: &str) -> u64 {
    let (digits, unit) = figure.split_once(' ').unwrap_or((figure, ""));
    let factor = match unit {
        "" => 1,
        "KiB" => 1 << 10,
        "MiB" => 1 << 20,
        "h" => HOUR,
        _ => panic!("“{figure}” has an unknown unit"),
    };
    digits.replace(',', "").parse::<u64>().expect("a figure is a number") * factor
}

#[test]
fn the_table_has_the_figures_of_the_code() {
    let limits = [
        ("Bytes after the `#` of a link", document::FRAGMENT_BYTES as u64),
        ("Bytes of JSON, in a file or unpacked from a link", document::DOCUMENT_BYTES as u64),
        ("Servers", document::NODES),
        ("Clients", document::CLIENTS as u64),
        ("Regions", run::REGIONS as u64),
        ("Simulated time of a run", run::UNTIL),
        ("One delay, timeout or gap between requests", run::DURATION),
        ("Entries in the fault schedule", document::INTERVENTIONS as u64),
        ("Network links cut by all partitions together", document::CUTS as u64),
        ("Network links with settings of their own", document::LINKS as u64),
        ("Faults caused by all fault rules together", run::STRIKES as u64),
        ("Expectations in one list", document::EXPECTATIONS as u64),
        ("Keys", run::KEYS),
        ("Operations listed in a client's `script`", run::OPERATIONS as u64),
        ("Operations in a generated workload", run::COUNT),
        ("Requests a second in one load", run::RATE),
        ("Retries of an operation", run::RETRIES),
        ("Workers in a server's `capacity`", run::WORKERS),
        ("Length of the queue in a server's `capacity`", run::QUEUE),
        ("Bandwidth of a network link, in bytes a second", run::BANDWIDTH),
        ("Clock drift, in parts per million", u64::from(clock::MAX_DRIFT_PPM.unsigned_abs())),
        ("Parts of a mixed delay distribution, or points of an empirical one", run::DELAY_PARTS as u64),
        ("Characters in a title or topic", document::TITLE as u64),
        ("Characters in a summary", document::SUMMARY as u64),
        ("Characters in a region's name", run::REGION_NAME as u64),
        ("Events at one instant, without a load", u64::from(world::LIVELOCK_LIMIT)),
        ("Users with a request in flight", run::USERS as u64),
        ("Messages waiting at a paused server, with a load", run::PAUSED_QUEUE as u64),
        ("Attempts of a load on Raft, Multi-Paxos, PBFT or a script", u64::from(run::LOGGED_REQUESTS)),
        ("Characters in a sequence", netsplit_sim::extension::sequence::MOST_CHARACTERS as u64),
        ("Lines that are played", netsplit_sim::extension::sequence::MOST_LINES as u64),
        (
            "Messages in a chain, each caused by the one before, in one line",
            netsplit_scenarios::sequence::code::MOST_HOPS as u64,
        ),
        ("Messages that one line causes", netsplit_scenarios::sequence::code::MOST_MESSAGES as u64),
        ("Servers at all sites together", netsplit_explore::sites::MOST_SERVERS.into()),
        ("Characters of code", run::CODE as u64),
        ("Instances of all parts together", netsplit_map::MOST_SERVERS as u64),
        ("Parts of the kind `users`", netsplit_map::MOST_CLIENTS as u64),
        ("Changes of settings during a run", netsplit_map::MOST_CHANGES as u64),
        ("Bytes of a history", bad::BYTES as u64),
        ("Rows (an operation takes two)", bad::ROWS as u64),
        ("Rows of the nemesis, Jepsen's fault injector", bad::DEEDS as u64),
        ("Values in one row", u64::from(edn::DATA)),
        ("Characters in a Mermaid sequence diagram", mermaid::CHARACTERS as u64),
        ("Runs that check a solution", exercise::MOST_RUNS),
        ("Events in view in the panel *Space-time*", netsplit_view::spacetime::MOST_EVENTS),
    ];
    for (what, limit) in limits {
        assert_eq!(number(figure(what)), limit, "{what}");
    }
}
