//! Is it right? Chooses one verdict from the findings about the client history and the properties.

use netsplit_checkers::verdict::Consistency;
use netsplit_checkers::words;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::types::{fault_types, labels};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::registry::tolerance::Tolerance;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::consistency::{self, HistoryCheck};
use super::{Answer, Finding, Status, caveats, lost_writes, properties};
use crate::format;

pub(super) fn answer(run: &dyn Run, record: &RunRecord, check: Option<HistoryCheck<'_>>) -> Answer {
    let history = history(run, record, check);
    let lost = lost_writes::finding(run);
    let properties = properties::findings(run, &record.scenario);
    let hides_lag = || check.is_some_and(|check| is_promised(run, record, check.what));
    let replicas = consistency::replicas(run, &run.replicas(), hides_lag);
    let [of_history, lost] = [history.clone(), lost].map(Vec::from_iter);
    // A script's properties are in its author's words, and those of a log name the rule that a loss has broken.
    let mut findings = if code::param(&record.scenario).is_some() {
        [properties, of_history, lost].concat()
    } else if run.facts().log().is_some() {
        [of_history, properties, lost].concat()
    } else {
        [of_history, lost, properties].concat()
    };
    findings.extend(replicas);
    tiny_sort::stable::sort_by_key(&mut findings, |finding| finding.status);
    if let Some(worst) = findings.first_mut().filter(|worst| worst.status == Status::Failed) {
        worst.explanation.extend(assumed_away(run, record));
        return Answer { verdict: worst.clone(), findings };
    }
    let degraded = findings.iter().find(|it| it.status == Status::Degraded).cloned();
    Answer { verdict: degraded.unwrap_or_else(|| unviolated(run, history, &findings, hides_lag)), findings }
}

/// `None` without clients or a consistency model.
fn history(run: &dyn Run, record: &RunRecord, check: Option<HistoryCheck<'_>>) -> Option<Finding> {
    if run.topology().clients == 0 || run.about().functions.is_empty() {
        return None;
    }
    let Some(check) = check else {
        let what = judge::shown_claim(&record.scenario)?;
        return Some(Finding::new(what.name(), Status::NotChecked, &format::capital(words::noun(what)), ""));
    };
    let mut finding = consistency::verdict(run, check);
    finding.subject = (finding.status == Status::Failed).then_some(Subject::Inconsistency(check.what));
    if finding.status == Status::Failed && !is_promised(run, record, check.what) {
        say!("Not consistent (never promised)").clone_into(&mut finding.title);
        finding.explanation.push(say!(
            "With these settings the protocol does not promise {model}, so this is not a bug.",
            model = words::noun(check.what)
        ));
    }
    Some(finding)
}

/// An operation that chooses its own number of replicas waives the promise.
fn is_promised(run: &dyn Run, record: &RunRecord, what: Consistency) -> bool {
    let is_waived =
        run.about().replica_choice && run.history().iter().any(|row| row.operation.replicas.is_some());
    !is_waived && Tolerance::of(record).map_or(true, |tolerance| tolerance.consistency == Some(what))
}

/// Names the faults so far that the protocol does not claim to tolerate.
fn assumed_away(run: &dyn Run, record: &RunRecord) -> Option<String> {
    let faults =
        labels(&(&fault_types(&run.fault_schedule()[..run.applied()]) - &Tolerance::of(record).ok()?.safety));
    (!faults.is_empty()).then(|| say!("This run has {faults}, which the protocol assumes away.", faults))
}

/// The verdict if nothing is violated. A replica that lags is no news in a store that hides this from its clients.
fn unviolated(
    run: &dyn Run,
    history: Option<Finding>,
    findings: &[Finding],
    hides_lag: impl Fn() -> bool,
) -> Finding {
    let with = |status| findings.iter().filter(move |finding| finding.status == status);
    let is_headline =
        |finding: &&Finding| run.about().properties.iter().any(|it| it.headline && it.name == finding.name);
    if let Some(history) = history.clone().filter(|it| matches!(it.status, Status::Ok | Status::Pending)) {
        return history;
    }
    if with(Status::NotChecked).next().is_some() || !caveats::broken_assumptions(run).is_empty() {
        return Finding::new(
            "properties",
            Status::NotChecked,
            say!("Only partly checked"),
            say!("no violation in what was checked"),
        );
    }
    if let Some(pending) = with(Status::Pending).find(|it| it.name != "replicas" || !hides_lag()) {
        let title = if is_headline(&pending) {
            say!("Not yet: “{title}”", title = pending.title)
        } else {
            pending.title.clone()
        };
        return Finding { title, ..pending.clone() };
    }
    // A minor invariant earns no tick beside a history that is still to be tested, nor does a script without errors.
    let has_major = history.is_some() || with(Status::Ok).any(|it| is_headline(&it));
    let mut holding = with(Status::Ok).filter(|it| is_headline(it) || !has_major && it.name != "no-mistake");
    let Some(Finding { title, .. }) = holding.next() else {
        let detail = history.map(|history| history.detail).unwrap_or_default();
        return match with(Status::Untested).next() {
            Some(_) => Finding::new("properties", Status::Untested, say!("Nothing to check yet"), &detail),
            None => Finding::new(
                "properties",
                Status::Untested,
                say!("Nothing to check"),
                say!("no property applies"),
            ),
        };
    };
    let detail = match holding.count() {
        0 => title.clone(),
        others => say!("“{title}” and {others} more hold", title, others),
    };
    Finding::new("properties", Status::Ok, say!("Correct so far"), &detail)
}
