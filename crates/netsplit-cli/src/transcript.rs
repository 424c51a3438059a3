//! `run` and `check` for plain messages and typed histories, which have answers instead of a run.

use std::io::{self, Write};

use anyhow::{Result, bail, ensure};
use netsplit_scenarios::link::Opened;
use netsplit_scenarios::sequence::transcript::Transcript;
use netsplit_scenarios::sequence::transcript::history::{Finding, Model, Operation, TypedHistory};
use netsplit_scenarios::sequence::transcript::messages::Execution;
use netsplit_scenarios::sequence::{self, Draft, LineStatus};
use serde_json::{Value, json};

use crate::arguments::{ALL, CheckArguments, RunArguments};
use crate::diagnostics::visible;
use crate::exit::Exit;
use crate::sequence_report;

/// The draft, if this run only stands in for a transcript.
pub(crate) fn draft_of(opened: &Opened) -> Result<Option<Draft>> {
    let text = opened.record.scenario.extension.sequence.as_ref().map(|sequence| sequence.text.clone());
    let draft =
        text.filter(|text| sequence::is_transcript(text)).map(|text| Draft::new(&text)).transpose()?;
    match draft.as_ref().and_then(Draft::mistake) {
        Some(mistake) => Err(mistake.clone().into()),
        None => Ok(draft),
    }
}

/// Fails if one of these options is given.
pub(crate) fn refuse(options: &[(&str, bool)]) -> Result<()> {
    match options.iter().find(|(_, is_given)| *is_given) {
        Some((name, _)) => bail!("plain messages and typed histories have no run; leave out {name}"),
        None => Ok(()),
    }
}

pub(crate) fn run(arguments: &RunArguments, draft: &Draft, out: &mut dyn Write) -> Result<Exit> {
    refuse(&[
        ("--seed", arguments.seed.is_some()),
        ("--until", arguments.until.is_some()),
        ("--nodes", arguments.nodes.is_some()),
        ("--digest", arguments.digest),
        ("--trace", arguments.trace.is_some()),
        ("--shiviz", arguments.shiviz.is_some()),
        ("--mermaid", arguments.mermaid.is_some()),
    ])?;
    let (lines, record) = (draft.steps(), &draft.played().record);
    if arguments.json {
        let mut report = match draft.transcript() {
            Some(Transcript::History(history)) => history_json(history),
            Some(Transcript::Messages(execution)) => execution_json(execution),
            None => json!({}),
        };
        sequence_report::add_json(lines, record, &mut report);
        writeln!(out, "{report}")?;
    } else {
        if let Some(Transcript::History(history)) = draft.transcript() {
            write_history(history, &Vec::from_iter(&history.findings), out)?;
            let expectations = (1..).zip(lines).filter(|(step, _)| draft.is_expectation(*step));
            sequence_report::write(&Vec::from_iter(expectations.map(|(_, line)| line.clone())), out)?;
        } else {
            sequence_report::write(lines, out)?;
        }
        sequence_report::write_link(record, out)?;
    }
    Ok(Exit::of_result(is_surprise(draft)?, lines.iter().all(|line| line.verdict == LineStatus::Holds)))
}

/// Whether a typed history fails the default model of `check`, although no line says what to expect of it.
fn is_surprise(draft: &Draft) -> Result<bool> {
    let Some(Transcript::History(history)) = draft.transcript() else { return Ok(false) };
    let models = asked_models(&[], history)?;
    let fails = history.findings.iter().any(|it| models.contains(&it.model) && it.holds == Some(false));
    Ok(fails && !(1..=draft.steps().len()).any(|step| draft.is_expectation(step)))
}

pub(crate) fn check(arguments: &CheckArguments, draft: &Draft, out: &mut dyn Write) -> Result<Exit> {
    let Some(Transcript::History(history)) = draft.transcript() else {
        bail!("plain messages have no reads and writes to check; `netsplit run` answers their questions");
    };
    refuse(&[("--seed", arguments.seed.is_some()), ("--until", arguments.until.is_some())])?;
    ensure!(
        arguments.model.is_none() && arguments.reading() == Default::default(),
        "a typed history says itself how it is read; leave out --model, --nil, --order and --initial"
    );
    ensure!(!history.findings.is_empty(), "the history has no operations; add a row such as `C1: |--Wx1--|`");
    let models = asked_models(&arguments.consistency, history)?;
    let findings = Vec::from_iter(history.findings.iter().filter(|finding| models.contains(&finding.model)));
    if arguments.json {
        findings.iter().try_for_each(|finding| writeln!(out, "{}", finding_json(finding)))?;
    } else {
        write_history(history, &findings, out)?;
    }
    let exit = |finding: &&Finding| Exit::of_result(finding.holds == Some(false), finding.holds.is_some());
    Ok(findings.iter().map(exit).fold(Exit::Fine, Exit::with))
}

/// Without a choice, it is the strongest model that the notation can show.
fn asked_models(asked: &[String], history: &TypedHistory) -> Result<Vec<Model>> {
    let judged = &Model::ALL[usize::from(!history.has_bars())..];
    if asked.is_empty() {
        return Ok(judged[..1].to_vec());
    }
    if asked.iter().any(|name| name == ALL) {
        return Ok(judged.to_vec());
    }
    let named = |name: &String| match Model::ALL.into_iter().find(|model| model.name() == name) {
        Some(model) => Ok(model),
        None => bail!("a typed history is checked as linearizable, sequential or causal, and not as {name}"),
    };
    asked.iter().map(named).collect()
}

/// The rows as they were read, the verdicts, and what each `?` can return.
fn write_history(history: &TypedHistory, findings: &[&Finding], out: &mut dyn Write) -> io::Result<()> {
    let with_columns = |operation: &Operation| match operation.bar {
        Some(bar) => format!(
            "{} [{}–{}]",
            operation.label(),
            bar.from,
            bar.to.map(|to| to.to_string()).unwrap_or_default()
        ),
        None => operation.label(),
    };
    for (client, name) in history.clients.iter().enumerate() {
        let own = history.operations.iter().filter(|operation| operation.client == client);
        writeln!(
            out,
            "{}",
            visible(&format!("{name}: {}", Vec::from_iter(own.map(with_columns)).join("  ")))
        )?;
    }
    writeln!(out)?;
    for finding in findings {
        writeln!(out, "{}\n    {}", finding.heading, visible(&finding.reason))?;
    }
    history.answers.iter().try_for_each(|answer| writeln!(out, "{}", visible(&answer.sentence)))?;
    history.doubt().iter().try_for_each(|doubt| writeln!(out, "! {}", visible(doubt)))
}

fn finding_json(finding: &Finding) -> Value {
    let verdict = finding.holds.map_or("unknown", |holds| if holds { "ok" } else { "violation" });
    json!({
        "claim": finding.model.name(),
        "verdict": verdict,
        "sentence": format!("{} {}", finding.heading, finding.reason),
        "operations": finding.operations,
    })
}

fn history_json(history: &TypedHistory) -> Value {
    let operation = |operation: &Operation| {
        json!({
            "client": history.clients[operation.client],
            "label": operation.label(),
            "from": operation.bar.map(|bar| bar.from),
            "to": operation.bar.and_then(|bar| bar.to),
        })
    };
    let reads = history.answers.iter().map(|answer| {
        let [linearizable, sequential, causal] = &answer.values;
        json!({ "operation": answer.read, "linearizable": linearizable, "sequential": sequential, "causal": causal })
    });
    json!({
        "operations": Value::from_iter(history.operations.iter().map(operation)),
        "verdicts": Value::from_iter(history.findings.iter().map(finding_json)),
        "reads": Value::from_iter(reads),
    })
}

fn execution_json(execution: &Execution) -> Value {
    let events = execution.events.iter().enumerate().map(|(id, event)| {
        json!({
            "name": execution.name(id),
            "process": execution.processes[event.process],
            "line": event.line,
            "lamport": event.lamport,
            "vector": event.vector,
        })
    });
    json!({ "events": Value::from_iter(events) })
}
