//! Checks ShiViz's rules for logs, using a parser that is independent of the writer.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_formats::shiviz;
use netsplit_sim::run::Run;
use serde_json::Value;

use super::{tell, text};

/// One logged event: its text, its host, and its clock.
pub(crate) struct Logged {
    pub text: String,
    pub host: String,
    pub clock: BTreeMap<String, u64>,
}

pub(crate) fn check(name: &str, run: &dyn Run) {
    let log = log_of(run);
    assert_eq!(log.len() as u64, run.step().0, "{name}");
    assert!(
        log.iter().all(|event| !event.text.contains('\r')),
        "{name}: the parser's `.` matches no line break"
    );
    assert_eq!(refused(&log), None, "{name}");
}

pub(crate) fn log_of(run: &dyn Run) -> Vec<Logged> {
    let text = text(|out| shiviz::write(run, tell, out).expect("memory takes a log"));
    let mut lines = text.lines();
    assert_eq!(lines.next(), Some(r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"), "the parser comes first");
    assert_eq!(lines.next(), Some(""), "and no delimiter: it is one execution");
    let lines: Vec<&str> = lines.collect();
    lines.chunks(2).map(logged).collect()
}

fn logged(pair: &[&str]) -> Logged {
    let (host, clock) = pair[1].split_once(' ').expect("host and clock");
    let clock: Value = serde_json::from_str(clock).expect("a clock is JSON");
    let entries = clock.as_object().expect("a clock is an object").iter();
    let clock = entries.map(|(host, count)| (host.clone(), count.as_u64().expect("a count"))).collect();
    Logged { text: pair[0].to_owned(), host: host.to_owned(), clock }
}

/// Why ShiViz would reject the log; `None` if it would not.
pub(crate) fn refused(log: &[Logged]) -> Option<String> {
    let mut events: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    for event in log {
        let Some(own) = event.clock.get(&event.host) else {
            return Some(format!("{} lacks itself", event.host));
        };
        events.entry(&event.host).or_default().insert(*own);
    }
    for (host, counts) in &events {
        let logged = log.iter().filter(|event| event.host == *host).count() as u64;
        if !counts.iter().copied().eq(1..=logged) {
            return Some(format!("{host} does not count its events from one, by one"));
        }
    }
    let named = log.iter().flat_map(|event| &event.clock);
    let unknown = named
        .into_iter()
        .find(|(host, count)| !events.get(host.as_str()).is_some_and(|known| known.contains(count)));
    unknown.map(|(host, count)| format!("{host} has no event {count}"))
}
