//! Descriptions of interventions.

use std::collections::BTreeSet;

use netsplit_scenarios::faults::crash_while_sending::{is_same_order, scheduled_faults};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::network::{LinkChange, LinkGroup, LinkModel};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::{condition_text, sentence};
use crate::format;
use crate::stage::{groups, regions};

/// Describes an intervention in a sentence: `A wall goes up: n1, n5, c1 | n2, n3, n4, c2.` `moved` means that
/// the wall already existed.
pub fn told(what: &Intervention, run: &dyn Run, moved: bool) -> String {
    match what {
        Intervention::Crash(id, kind) => crash(*id, *kind),
        Intervention::Restart(id) => say!("{id} restarts.", id),
        Intervention::Pause(id) => say!("{id} is paused.", id),
        Intervention::Resume(id) => say!("{id} resumes.", id),
        Intervention::ClockOffset(id, nanos) => {
            let length = SimDuration(nanos.unsigned_abs());
            if *nanos < 0 {
                say!("{id}'s clock is set back by {length}.", id, length)
            } else {
                say!("{id}'s clock is set forward by {length}.", id, length)
            }
        }
        Intervention::ClockDrift(id, 0) => say!("{id}'s clock stops drifting.", id),
        Intervention::ClockDrift(id, ppm) => {
            let share = format::percent(ppm.unsigned_abs());
            if *ppm < 0 {
                say!("{id}'s clock now runs {share} slow.", id, share)
            } else {
                say!("{id}'s clock now runs {share} fast.", id, share)
            }
        }
        Intervention::SetWall(_, cuts) => {
            let groups = groups::words(cuts, run.topology());
            if moved {
                say!("A wall moves: {groups}.", groups)
            } else {
                say!("A wall goes up: {groups}.", groups)
            }
        }
        Intervention::RemoveWall(_) => say!("The wall is removed.").to_owned(),
        Intervention::SetLink(link, model) => say!("The link {link} {does}.", link, does = link_words(model)),
        Intervention::ResetLink(link) => say!("The link {link} is restored.", link),
        Intervention::Drop(id) => say!("A message {link} is lost.", link = id.link),
        Intervention::Duplicate(id) => say!("A message {link} is sent twice.", link = id.link),
        Intervention::DeliverNow(id) => say!("A message {link} arrives immediately.", link = id.link),
        Intervention::Retime(id, at) => {
            say!("A message {link} is set to arrive at {at}.", link = id.link, at)
        }
        Intervention::Tamper(id, how) => {
            let how = sentence::tamper_name(run, *how);
            say!("A message {link} is tampered with: {how}.", link = id.link, how)
        }
        Intervention::FireTimer(id, timer) => {
            say!("{id}'s {timer} is triggered.", timer = sentence::timer_name(run, *timer), id)
        }
        Intervention::Order(id, order)
            if let Some(call) = run.extension().sequence.as_ref().and_then(|it| it.call(*order)) =>
        {
            let (name, arguments) = call.split_at(call.find(' ').unwrap_or(call.len()));
            format!("{id:#} {}{arguments}.", name.replace('_', " "))
        }
        Intervention::Order(id, order) if let Some(order) = run.operator().order_text(*id, *order) => {
            say!("Operator: {order}.", order)
        }
        Intervention::Order(id, order) => {
            match run.map().and_then(|map| map.graph().changes.get(usize::from(order.0)).cloned()) {
                Some(change) => say!("Settings change ({change}).", change),
                None => say!("{id} is ordered to {order}.", id, order = sentence::order_name(run, *order)),
            }
        }
        Intervention::Request { client, operation, via: None } => {
            say!("{client} requests {what}.", client, what = asked(operation))
        }
        Intervention::Request { client, operation, via: Some(server) } => {
            say!("{client} sends {what} to {server}.", client, server, what = asked(operation))
        }
        Intervention::ChangeLinks(change) => links_changed(change, run),
        Intervention::SetDisk(id, None) => say!("{id}'s disk is restored.", id),
        Intervention::SetDisk(id, Some(delay)) => {
            say!("{id}'s disk now takes {delay} to sync.", id, delay = delay.median())
        }
        Intervention::Set(condition) => condition_text::told(condition, run),
    }
}

/// Describes the entry at `index` of the run's fault schedule, which may be part of a crash while sending.
pub(crate) fn told_at(run: &dyn Run, index: usize) -> Option<String> {
    let script = run.fault_schedule();
    let what = &script.get(index)?.what;
    let fault = match what {
        Intervention::Crash(..) | Intervention::Drop(_) => {
            scheduled_faults(script).find(|fault| fault.contains(&index))?
        }
        Intervention::Order(id, _) if continues_change(run, index) => {
            return Some(say!("{id} gets the same change.", id));
        }
        _ => return Some(told(what, run, sentence::wall_stood(script, index))),
    };
    Some(match what {
        Intervention::Drop(id) if index > fault.start => {
            say!("{from} crashed before its message to {to} left.", from = id.link.from, to = id.link.to)
        }
        _ => {
            let unsent = script.get(fault)?.iter().skip(1).filter_map(|entry| entry.what.message());
            told_with_unsent(what, unsent, run)
        }
    })
}

/// Whether the entry at `index` passes the change of the entry before it on to another server of a graph.
fn continues_change(run: &dyn Run, index: usize) -> bool {
    let Some([.., before, entry]) = run.fault_schedule().get(..=index) else { return false };
    (before.at, before.rank) == (entry.at, entry.rank)
        && is_same_order(&before.what, &entry.what)
        && run.map().is_some()
}

/// Like [`told`], but a crash also names the recipients of the messages that it left `unsent`.
pub fn told_with_unsent(
    what: &Intervention,
    unsent: impl Iterator<Item = MessageId>,
    run: &dyn Run,
) -> String {
    let missed: BTreeSet<NodeId> = unsent.map(|id| id.link.to).collect();
    let sentence = match what {
        _ if missed.is_empty() => return told(what, run, false),
        Intervention::Crash(id, CrashKind::KeepWritten) => say!("{id} crashes while sending.", id),
        _ => told(what, run, false),
    };
    say!("{sentence} Its last messages do not reach {who}.", sentence, who = format::names(missed))
}

/// A group of links: `all links`.
pub fn link_group(group: Option<&LinkGroup>, run: &dyn Run) -> String {
    match group {
        None => say!("all links").to_owned(),
        Some(LinkGroup::Around(nodes)) => say!("links to and from {who}", who = regions::called(nodes, run)),
        Some(LinkGroup::Among(nodes)) => say!("links within {who}", who = regions::called(nodes, run)),
        Some(LinkGroup::Kind(kind)) => {
            let kind = run.about().messages.get(usize::from(*kind)).map_or("?", |kind| kind.name);
            say!("{kind} messages", kind)
        }
    }
}

fn links_changed(change: &LinkChange, run: &dyn Run) -> String {
    let group = format::capital(&link_group(change.group.as_ref(), run));
    let parts = [
        change.delay.as_ref().map(|delay| say!("a delay of {delay}", delay = delay.median())),
        change.loss_ppm.map(|ppm| say!("{share} loss", share = format::percent(ppm))),
        change.bandwidth.map(|bytes| say!("{bytes} B/s", bytes = format::grouped(bytes))),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    if parts.is_empty() {
        say!("{group} are restored.", group)
    } else {
        say!("{group} now have {what}.", group, what = format::joined(&parts))
    }
}

fn crash(id: NodeId, kind: CrashKind) -> String {
    match kind {
        CrashKind::KeepWritten => say!("{id} crashes.", id),
        CrashKind::LoseUnsynced => say!("{id} crashes and loses what was not yet on its disk.", id),
        CrashKind::LoseDisk => say!("{id} crashes and loses its disk.", id),
    }
}

/// Describes a link's behaviour, as the predicate of a sentence.
pub(crate) fn link_words(model: &LinkModel) -> String {
    let shown = |ppm: u32| (ppm > 0).then(|| format::percent(ppm));
    let mut parts = vec![say!("takes {delay}", delay = model.delay.median())];
    parts.extend(shown(model.loss_ppm).map(|share| say!("loses {share}", share)));
    parts.extend(shown(model.duplicate_ppm).map(|share| say!("duplicates {share}", share)));
    parts.extend(shown(model.reorder_ppm).map(|share| say!("reorders {share}", share)));
    parts.extend(
        model.bandwidth.map(|bytes| say!("carries {bytes} bytes per second", bytes = format::grouped(bytes))),
    );
    format::joined(&parts)
}

/// An operation as the object of a sentence: `the write x=D`.
pub fn asked(operation: &Operation) -> String {
    let shown = format::operation(operation);
    match operation.function {
        Function::Read => say!("a {shown}", shown),
        Function::Write if operation.is_delete() => say!("a {shown}", shown),
        function => say!("the {kind} {shown}", kind = format::function(function), shown),
    }
}
