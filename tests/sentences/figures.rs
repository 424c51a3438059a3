//! Generated figures of every system, in which a reader presses ten things at random.

use netsplit_checkers::history::History;
use netsplit_checkers::search::Budget;
use netsplit_scenarios::assessment::{ClientHistory, Writes};
use netsplit_scenarios::causes::{Failure, Request, Suspect, diagnose};
use netsplit_scenarios::pausing;
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_view::figure::{Figure, Moving, Setback};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::{Checked, assert_none, claims, ensure, texts, told};
use crate::runs::availability::generated::Dice;
use crate::sequences::finished;
use crate::sequences::legibility::PHONE;

const TAPS: usize = 10;

/// A system, its settings to choose from, and its own offers. Those without any have clients.
const SYSTEMS: [(&str, &[&str], &[&str]); 11] = [
    ("ap", &["", "set reconcile=siblings", "S2's clock is 5s behind"], &[]),
    ("cp", &["", "flaw timeout-is-failure", "flaw read-without-write-back"], &[]),
    (
        "quorums",
        &["", "set r=1", "set w=1, r=1", "set w=3", "set read_repair=true", "set failure_detector=true"],
        &[],
    ),
    (
        "raft",
        &[
            "",
            "set read_mode=read_index",
            "set read_mode=local",
            "set follower_reads=stale",
            "set pre_vote=true, check_quorum=true",
            "set forward_writes=true",
        ],
        &[],
    ),
    ("multi-paxos", &[""], &[]),
    (
        "leader-follower",
        &["", "set sync=1"],
        &["Alice writes at S1", "Bob writes at S2", "Bob reads at S3", "S2 is promoted"],
    ),
    ("paxos", &["", "set adopt=false"], &["S1 prepares", "S1 proposes X", "S3 prepares", "S3 proposes Y"]),
    ("two-phase-commit", &[""], &["S1 prepares", "S1 commits", "S2 aborts", "S3 asks S1"]),
    ("lease-lock", &["", "set fenced=false"], &["S3 acquires", "S3 writes A", "S4 acquires", "S4 writes B"]),
    ("broadcast", &["", "set order=causal"], &["S1 broadcasts A", "S3 broadcasts B"]),
    ("snapshot", &[""], &["S1 pays 1 to S2", "S2 starts a snapshot"]),
];

fn generated(seed: u64, dice: &mut Dice) -> String {
    // Two in three have clients, about whom most is said.
    let (system, settings, own) =
        SYSTEMS[if seed.is_multiple_of(2) { seed as usize / 2 % 6 } else { seed as usize / 2 % 11 }];
    let count = if system == "lease-lock" { 4 } else { dice.pick(&[3, 3, 5]) };
    let server = |dice: &mut Dice| format!("S{}", 1 + dice.below(count));
    let mut lines = vec![format!("{system} {count}"), dice.pick(settings).to_owned()];
    let has_log = ["raft", "multi-paxos"].contains(&system);
    lines.extend(has_log.then(|| "S1 is elected".to_owned()));
    let mut offers = Vec::from_iter(own.iter().map(|offer| (*offer).to_owned()));
    if own.is_empty() {
        lines.push("Alice writes A at S1".to_owned());
        let audience = dice.pick(&["", "", "", ", reaching S2", ", reaching nobody"]);
        offers.push(format!("Alice writes at S1{audience}"));
        let home = server(dice);
        offers.extend([format!("Bob reads at {home}"), format!("Bob writes at {home}")]);
    }
    offers.push(format!(
        "{} {}",
        server(dice),
        dice.pick(&["crashes", "crashes", "pauses", "loses its disk"])
    ));
    offers.push("wall".to_owned());
    offers.extend((dice.below(6) == 0).then(|| "no timeouts".to_owned()));
    lines.extend(offers.iter().map(|offer| format!("offer {offer}")));
    lines.join("\n")
}

/// What the verdict would report about a run, as far as a tap can add to it.
#[derive(Default)]
struct Failures {
    violations: usize,
    gone: Vec<usize>,
    /// The reads that no order explains.
    wrong: Vec<usize>,
    requests: usize,
}

impl Failures {
    /// Follows the run by one tap. Returns whether that has added a failure.
    fn follow(&mut self, draft: &Draft, run: &dyn Run) -> bool {
        let gone = Vec::from_iter(Writes::of(run).gone().map(|(row, _)| row));
        let request = run.history().get(self.requests);
        let mut is_new = run.violations().len() > self.violations
            || gone.iter().any(|row| !self.gone.contains(row))
            || request.is_some_and(|row| matches!(claims::result(row), Some(Outcome::Fail | Outcome::Info)));
        if request.is_some_and(|row| row.operation.is_read()) && !self.is_consistent(draft, run) {
            self.wrong.push(self.requests);
            is_new = true;
        }
        (self.violations, self.gone, self.requests) = (run.violations().len(), gone, run.history().len());
        is_new
    }

    fn is_consistent(&self, draft: &Draft, run: &dyn Run) -> bool {
        let rows = run.history().iter().enumerate().filter(|(row, _)| !self.wrong.contains(row));
        let history = History::new(rows.map(|(_, row)| judge::operation(row, run.step())).collect()).unwrap();
        let claim = judge::headline(&draft.played().record.scenario).unwrap();
        ClientHistory::whole(run, history).check(claim, Budget::USUAL).witness().is_none()
    }
}

/// What is blamed is among the causes that replays find. If they find none, the protocol's own reason is given.
fn check_setback(draft: &Draft, run: &dyn Run, row: &OpRow, setback: Option<&Setback>) -> Checked {
    let setback = setback.ok_or("no reason is given")?;
    let (server, others) = match setback {
        Setback::NotReached(server, _) => (row.client, vec![*server]),
        Setback::CutOff(server, others) | Setback::Unheard(server, others) => (*server, others.clone()),
        Setback::Rule(_) => return Ok(()),
    };
    let separates = |link: &Link| {
        others.iter().any(|other: &NodeId| [*link, link.reversed()].contains(&Link::new(server, *other)))
    };
    let is_named = |fault: &Suspect| {
        fault.entries.iter().any(|entry| match (&run.fault_schedule()[*entry].what, setback) {
            (Intervention::Drop(id) | Intervention::Retime(id, _), Setback::Unheard(..)) => {
                separates(&id.link)
            }
            (_, Setback::Unheard(..)) => false,
            (Intervention::SetWall(_, links), _) => links.iter().any(separates),
            (Intervention::Crash(id, _) | Intervention::Pause(id), _) => others.contains(id),
            _ => false,
        })
    };
    let (scenario, failure) = (&draft.played().record.scenario, Failure::Unserved(Request::of(run, row)));
    let diagnosis = pausing::finish(diagnose(run, scenario, Some(draft), &failure, None, &is_named, &|_| {}));
    let causes = diagnosis.map_err(|why| format!("replays fail: {why:?}"))?.causes;
    // A request that has reached no server may have been doomed anyway, but no rule of the protocol has met it.
    let is_evident =
        causes.is_empty() && row.received.is_none() && matches!(setback, Setback::NotReached(..));
    ensure(is_evident || causes.iter().any(is_named), || {
        format!("{setback:?} is not among the causes {causes:?}")
    })
}

fn check_why(draft: &Draft, figure: &Figure<'_>) -> Checked {
    let explanation = figure.explanation().map_err(|why| format!("Why? says: {why}"))?;
    let check = || {
        claims::check(figure.run(), &explanation)?;
        let Some(what_if) = &explanation.what_if else { return Ok(()) };
        let text = texts::without(draft, &what_if.cause);
        let [edited, claimed] = [&Draft::new(&text).unwrap().played().record, &what_if.record].map(finished);
        let results = |run: &dyn Run| {
            (
                Vec::from_iter(run.history().iter().map(claims::result)),
                run.violations().len(),
                Writes::of(run),
            )
        };
        let is_whole = explanation
            .failure
            .as_ref()
            .is_some_and(|it| it.moment(figure.run()).time >= draft.steps().last().unwrap().period[0]);
        ensure(!is_whole || results(&*edited) == results(&*claimed), || {
            format!("the reader would get something else from:\n{text}")
        })
    };
    check().map_err(|why| format!("{why}\n{}", told(&explanation)))
}

fn check_tap(draft: &Draft, figure: &Figure<'_>, failures: &mut Failures) -> Checked {
    let (run, outcome) = (figure.run(), figure.outcome());
    let request = run.history().get(failures.requests);
    let has_failed = failures.follow(draft, run);
    // A run reports only the first violation of a property.
    let is_broken_again = matches!(outcome.why, Some(Subject::State(_))) && failures.violations > 0;
    ensure(outcome.is_alarm == has_failed || is_broken_again, || {
        format!("its alarm should be {has_failed}")
    })?;
    let properties = run.about().properties.iter().filter(|it| it.name.contains('-'));
    ensure(!properties.into_iter().any(|it| outcome.text.contains(it.name)), || {
        "it has an identifier".to_owned()
    })?;
    let is_about = |row: &&OpRow| outcome.why == Some(Subject::Request(row.invoked.step));
    if let Some(row) = request
        .filter(is_about)
        .filter(|row| matches!(claims::result(row), Some(Outcome::Fail | Outcome::Info)))
    {
        check_setback(draft, run, row, outcome.setback.as_ref())?;
    }
    if outcome.why.is_some() { check_why(draft, figure) } else { Ok(()) }
}

/// Returns the number of alarms.
fn play(seed: u64) -> Result<usize, String> {
    let dice = &mut Dice::new(seed, 0);
    let mut text = generated(seed, dice);
    let (mut failures, mut alarms) = (Failures::default(), 0);
    for tap in 0..=TAPS {
        let draft = Draft::new(&text).unwrap();
        let figure = Figure::of(&draft, Moving::LastTap).map_err(|error| format!("{error}\n{text}"))?;
        if tap == 0 {
            failures.follow(&draft, figure.run());
        } else {
            let checked = check_tap(&draft, &figure, &mut failures);
            checked.map_err(|why| {
                format!("seed {seed}: “{}”: {why}\n{}", figure.outcome().text, text.replace('\n', " / "))
            })?;
        }
        alarms += usize::from(figure.outcome().is_alarm);
        text = dice.pick(&figure.controls(PHONE)).text;
    }
    Ok(alarms)
}

#[test]
fn every_sentence_of_a_generated_figure_is_true() {
    let count = if netsplit_seeds::is_full() { 1_000 } else { 66 };
    let results: Vec<_> = (0..count).into_par_iter().map(play).collect();
    let alarms: usize = results.iter().flatten().sum();
    println!("{count} figures with {TAPS} taps each, {alarms} alarms");
    assert_none(&Vec::from_iter(results.iter().filter_map(|it| it.clone().err())), results.len());
    assert!(alarms > results.len());
}
