//! Tests the model cards of both presets under random settings and the faults that they tolerate. Each run is checked
//! against every claim that applies to its settings.

use std::sync::Arc;

use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::search::{Budget, judge_with};
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_checkers::words::{self, Names};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::FaultKind;
use netsplit_scenarios::registry::judge;
use netsplit_seeds::at_least;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_tests::claims::{Broken, Trials, answered_when_settled, hold, properties_hold, replicas_equal};
use netsplit_view::history::Account;

/// Forty of these seeds found a lost write, so every tier runs them.
const SEEDS: u64 = 1_000;
/// This seed caught a home replica and its stand-in both counting towards W.
const COUNTED_TWICE: u64 = 37_720;

/// Messages may be slow, lost, duplicated or out of order; servers may crash, pause and restart; clocks may be wrong.
const TOLERATED: &[FaultKind] = &[
    FaultKind::Crash,
    FaultKind::LoseUnsynced,
    FaultKind::Pause,
    FaultKind::Cut,
    FaultKind::OneWayCut,
    FaultKind::Loss,
    FaultKind::Duplication,
    FaultKind::Reordering,
    FaultKind::Delay,
    FaultKind::ClockOffset,
    FaultKind::ClockDrift,
];

#[test]
fn every_sentence_of_the_card_holds() {
    card_holds("dynamo");
}

#[test]
fn every_sentence_of_cassandras_card_holds() {
    card_holds("cassandra");
}

fn card_holds(preset: &str) {
    // Often enough for replicas to compare all their shared data before the end.
    let often = ParamValue::Number(SimDuration::from_millis(300).0);
    let fixed = [("anti_entropy_interval", often), ("preset", ParamValue::Name(preset.to_owned()))];
    let trials =
        Trials { protocol: "quorum-replication", fixed: &fixed, faults: TOLERATED, names_replicas: false };
    let seeds = (1..=at_least(SEEDS)).chain([COUNTED_TWICE]);
    hold(preset, seeds, |seed| trials.trial(seed), card);
}

fn card(record: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    let settings = Settings(record);
    // Only read repair keeps quorum reads from going back.
    let is_promised = |property: u16| {
        settings.is("read_repair")
            || run.about().properties[usize::from(property)].name != "quorum-reads-advance"
    };
    if run.violations().is_empty() || run.violations().iter().any(|(_, found)| is_promised(found.property)) {
        properties_hold(run)?;
    }
    if settings.levels_can_be_met() {
        answered_when_settled(run)?;
    }
    if settings.quorums_meet() && settings.keeps_what_it_stored() && settings.clocks_suffice() {
        reads_miss_nothing(record, run)?;
    }
    if settings.is("anti_entropy") && settings.names("propagation", "all") {
        replicas_equal(run)?;
        let comes_home = settings.names("quorum", "strict") || settings.is("hinted_handoff");
        if settings.has_siblings() && settings.keeps_what_it_stored() && comes_home {
            replicas_lost_nothing(record, run)?;
        }
    }
    Ok(())
}

/// The settings of a run; trials set every parameter explicitly.
struct Settings<'a>(&'a RunRecord);

impl Settings<'_> {
    fn number(&self, name: &str) -> u64 {
        match self.0.scenario.params[name] {
            ParamValue::Number(number) => number,
            _ => panic!("{name} is no number"),
        }
    }

    fn is(&self, name: &str) -> bool {
        self.0.scenario.params[name] == ParamValue::Switch(true)
    }

    fn names(&self, name: &str, option: &str) -> bool {
        self.0.scenario.params[name] == ParamValue::Name(option.to_owned())
    }

    fn has_siblings(&self) -> bool {
        self.names("preset", "dynamo") && self.names("reconciliation", "siblings")
    }

    /// The replies that a level needs in a single region.
    fn replies(&self, level: &str) -> u64 {
        match self.number("n") {
            n if self.names(level, "ALL") => n,
            _ if self.names(level, "ONE") || self.names(level, "LOCAL_ONE") => 1,
            _ if self.names(level, "TWO") => 2,
            _ if self.names(level, "THREE") => 3,
            n => n / 2 + 1,
        }
    }

    /// `TWO` and `THREE` may ask for more replicas than there are.
    fn levels_can_be_met(&self) -> bool {
        let of_regions = self.0.scenario.rollouts.iter().filter_map(|it| match it.params.get("region_n") {
            Some(ParamValue::Number(count @ 1..)) => Some(*count),
            _ => None,
        });
        let n = of_regions.max().unwrap_or(self.number("n"));
        let exceeds =
            |level| (self.names(level, "TWO") || self.names(level, "THREE")) && self.replies(level) > n;
        self.names("preset", "dynamo") || !["read_level", "write_level"].into_iter().any(exceeds)
    }

    /// Returns whether every read quorum of R servers intersects every write quorum of W servers.
    fn quorums_meet(&self) -> bool {
        if self.names("preset", "cassandra") {
            return self.0.scenario.rollouts.is_empty()
                && self.replies("read_level") + self.replies("write_level") > self.number("n");
        }
        let strict = self.names("quorum", "strict") && self.names("propagation", "all");
        strict && self.number("r") + self.number("w") > self.number("n")
    }

    /// Returns whether a crash cannot have lost an acknowledged write that was only in memory.
    fn keeps_what_it_stored(&self) -> bool {
        let crashes = |what: &Intervention| matches!(what, Intervention::Crash(..));
        self.is("sync_writes") || !self.0.script.iter().any(|entry| crashes(&entry.what))
    }

    /// Timestamps are right only as long as clocks agree; siblings need none.
    fn clocks_suffice(&self) -> bool {
        let wrong = |what: &Intervention| {
            matches!(what, Intervention::ClockOffset(..) | Intervention::ClockDrift(..))
        };
        self.has_siblings() || !self.0.script.iter().any(|entry| wrong(&entry.what))
    }
}

/// No read has missed an acknowledged write.
fn reads_miss_nothing(record: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    regular(record, run, seen(run), &judge::sessions(run))
}

/// Each acknowledged write is stored on the replicas, or was replaced by a client that had read it. Reads
/// during the run may have missed some writes, so all writes are treated as ending now: then only a final
/// read can miss one.
fn replicas_lost_nothing(record: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    let now = Time(run.now().0);
    let clients = judge::sessions(run);
    let mut sessions = Sessions::default();
    let mut operations = seen(run);
    for (process, operation) in (0..).map(Process).zip(&mut operations) {
        sessions.0.insert(process, clients.of(operation.process));
        operation.process = process;
        if let (Request::Write(_), Some((end, Outcome::Ok(_)))) =
            (&operation.request, &mut operation.returned)
        {
            *end = now;
        }
    }
    operations.extend(last_reads(run, Time(now.0 + 1)));
    regular(record, run, operations, &sessions)
}

fn seen(run: &dyn Run) -> Vec<Operation> {
    judge::history(run, run.step()).expect("a short run forgets nothing").operations().to_vec()
}

fn regular(
    record: &RunRecord,
    run: &dyn Run,
    operations: Vec<Operation>,
    sessions: &Sessions,
) -> Result<(), Broken> {
    let history = Arc::new(History::new(operations).expect("processes do one thing at a time"));
    let claim = Consistency::Regular(judge::model(&record.scenario).expect("a known protocol"));
    match judge_with(claim, &history, sessions, Budget::USUAL) {
        Verdict::Ok(_) => Ok(()),
        verdict => {
            let names: &dyn Names = &Account::of_run(run, history.clone());
            Err(words::verdict(names, claim, &history, &verdict))
        }
    }
}

/// Returns the results of reading each key now that all replicas have converged.
fn last_reads(run: &dyn Run, now: Time) -> Vec<Operation> {
    let replicas = run.replicas();
    let held = replicas.iter().filter_map(|(key, servers)| Some((*key, servers.values().next()?)));
    let read = |(key, numbers): (u32, &Vec<i64>)| {
        let value = match &numbers[..] {
            [] => Value::Absent,
            [only] => Value::Number(*only),
            several => Value::Many(several.into()),
        };
        Operation {
            process: Process(u32::MAX - key),
            key: Key(key),
            request: Request::Read,
            called: now,
            returned: Some((now, Outcome::Ok(Some(value)))),
        }
    };
    held.map(read).collect()
}
