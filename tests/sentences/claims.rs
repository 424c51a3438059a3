//! The claims of an explanation about messages and faults, and about the run without a cause.

use std::collections::BTreeSet;

use netsplit_scenarios::causes::Failure;
use netsplit_scenarios::open::open;
use netsplit_sim::event::{Arrival, Event, EventKind, Fate, Loss};
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_view::explanation::{Explanation, Sentence, StoppedMessage};
use netsplit_view::tape::Hindrance;

use super::{Checked, ensure};

pub(super) fn check(run: &dyn Run, explanation: &Explanation) -> Checked {
    let mut said = BTreeSet::new();
    for sentence in &explanation.sentences {
        for entry in &sentence.faults {
            let has_struck = run.outcome(*entry).is_some_and(|it| it.moment.step <= sentence.moment.step);
            ensure(has_struck, || format!("“{}” tells of a fault that is yet to come", sentence.text))?;
        }
        for message in &sentence.stopped {
            has_happened(run, sentence, *message)?;
            let failure = explanation.failure.as_ref();
            ensure(failure.is_none_or(|failure| may_be_blamed(run, failure, message.id)), || {
                format!(
                    "“{}” blames {:?}, which the request has nothing to do with",
                    sentence.text, message.id
                )
            })?;
        }
        ensure(said.insert(&sentence.text), || format!("“{}” is said twice", sentence.text))?;
    }
    what_if_differs(run, explanation)
}

fn sent_in(run: &dyn Run, id: MessageId) -> Step {
    (0..=run.step().0).map(Step).find(|step| run.sent(*step).iter().any(|it| it.id == id)).unwrap()
}

fn arrivals(run: &dyn Run, id: MessageId) -> impl Iterator<Item = (Step, Arrival)> {
    run.past().filter_map(move |event| match event.kind {
        EventKind::Deliver { message, arrival, .. } if message == id => Some((event.step, arrival)),
        _ => None,
    })
}

/// The reason that a sentence gives is a fact at the moment of that sentence.
fn has_happened(
    run: &dyn Run,
    sentence: &Sentence,
    StoppedMessage { id, hindrance }: StoppedMessage,
) -> Checked {
    let steps = (0..=sentence.moment.step.0).map(Step);
    let rows = Vec::from_iter(
        steps.flat_map(|step| run.sent(step).iter().chain(run.changed(step))).filter(|it| it.id == id),
    );
    let has_met = |wanted| arrivals(run, id).any(|(step, it)| it == wanted && step <= sentence.moment.step);
    let has_fate = |fate| rows.iter().any(|row| row.fate == fate);
    let is_true = match hindrance {
        Hindrance::Wall => has_fate(Fate::Lost(Loss::Cut)) || has_fate(Fate::Held),
        Hindrance::Crash => has_met(Arrival::NobodyThere),
        Hindrance::Pause => has_met(Arrival::Waits),
        Hindrance::Queue => has_met(Arrival::Queued),
        Hindrance::Overload => has_met(Arrival::QueueFull),
        Hindrance::Unsent => has_fate(Fate::Lost(Loss::Dropped)),
        Hindrance::Loss => has_fate(Fate::Lost(Loss::Dropped)) || has_fate(Fate::Lost(Loss::Random)),
        Hindrance::Withheld => {
            has_fate(Fate::Lost(Loss::Dropped)) || rows.iter().any(|it| it.deliver_at > run.until())
        }
        Hindrance::Delay => rows.first().is_some_and(|row| row.fate == Fate::Deliver),
    };
    ensure(is_true, || format!("“{}”: {hindrance:?} has not stopped {id:?} by then", sentence.text))
}

/// The steps that follow from one: each message's handler, each sync, and each timer of a client.
fn consequences(run: &dyn Run, first: Step) -> BTreeSet<Step> {
    let mut steps = BTreeSet::from([first]);
    for event in run.past().filter(|event| event.step > first) {
        let follows = match event.kind {
            EventKind::Timer { node, .. } => node.is_client(),
            _ => true,
        };
        let is_new_request = run.history().iter().any(|row| row.invoked.step == event.step);
        if follows && !is_new_request && event.cause.is_some_and(|cause| steps.contains(&cause)) {
            steps.insert(event.step);
        }
    }
    steps
}

fn may_be_blamed(run: &dyn Run, failure: &Failure, id: MessageId) -> bool {
    let Some(row) = failure.request().and_then(|request| request.find(run)) else { return true };
    let sent = sent_in(run, id);
    let is_waiting = matches!(failure, Failure::Unserved(_) | Failure::Late(..));
    consequences(run, row.invoked.step).contains(&sent)
        || is_of_election(run, id, sent)
        || if is_waiting { is_awaited(run, row, id, sent) } else { may_carry_write(run, id, sent) }
}

/// A server that has taken a request waits for the others until it replies. The client waits for that reply.
fn is_awaited(run: &dyn Run, row: &OpRow, id: MessageId, sent: Step) -> bool {
    let (own, end) =
        (consequences(run, row.invoked.step), row.returned.as_ref().map_or(run.step(), |it| it.0.step));
    let takes = |event: &&Event| match event.kind {
        EventKind::Deliver { message, arrival: Arrival::Handled, .. } => {
            let is_request = message.link.from == row.client || leads(run, message.link.to, event.step);
            own.contains(&event.step) && event.step <= end && is_request && !message.link.to.is_client()
        }
        _ => false,
    };
    let mut takings = run.past().filter(takes).filter_map(|event| Some((event.kind.node()?, event.step)));
    takings.any(|(server, since)| {
        let replies = |step: &Step| {
            run.sent(*step).iter().any(|it| (it.id.link.from, it.id.link.to) == (server, row.client))
        };
        let replied = (since.0..=end.0).map(Step).rfind(replies);
        // One that refuses at once relies on the probes that it has waited for.
        let objects =
            run.notes(since).iter().any(|note| run.facts().sequences().objections.contains(&note.rule));
        let is_probe = id.link.from == server && sent < since && replied == Some(since) && objects;
        match id.link {
            link if link.to == row.client => link.from == server && replied == Some(sent),
            link if link.from.is_client() || link.to.is_client() => false,
            _ if is_probe => true,
            link => {
                [link.from, link.to].contains(&server) && replied.is_none_or(|it| sent < it && it > since)
            }
        }
    })
}

fn leads(run: &dyn Run, server: NodeId, step: Step) -> bool {
    let role = run.roles(server).iter().rfind(|(since, _)| since.step <= step);
    run.facts().has_cluster_leader() && role.is_some_and(|(_, role)| run.facts().is_leader(*role))
}

/// A request also waits for a leader. So it depends on a candidacy, and on what would have kept a server from standing.
fn is_of_election(run: &dyn Run, id: MessageId, sent: Step) -> bool {
    let resets = |timer: usize| {
        let kind = run.sent(sent).iter().find(|it| it.id == id).unwrap().kind;
        run.about().timers.get(timer).is_some_and(|it| it.reset_by.contains(&kind))
    };
    let election = run.facts().sequences().consensus.map(|it| it.election);
    run.past().any(|event| {
        let (node, timer) = match event.kind {
            EventKind::Timer { node, timer, .. } => (node, timer),
            EventKind::Intervene { index, .. }
                if let Intervention::FireTimer(node, timer) = run.fault_schedule()[index as usize].what =>
            {
                (node, timer)
            }
            _ => return false,
        };
        let is_unheard = node == id.link.to
            && event.step > sent
            && leads(run, id.link.from, sent)
            && resets(timer.0.into());
        !node.is_client()
            && (is_unheard || Some(timer) == election && consequences(run, event.step).contains(&sent))
    })
}

/// A wrong answer or a loss waits for nothing. Only a message that could have spread a write is to blame for it.
fn may_carry_write(run: &dyn Run, id: MessageId, sent: Step) -> bool {
    let follows_write = run.history().iter().any(|row| !row.operation.is_read() && row.invoked.step < sent);
    follows_write && !id.link.from.is_client() && !id.link.to.is_client()
}

/// What a client is told.
pub(super) fn result(row: &OpRow) -> Option<Outcome> {
    row.returned.as_ref().map(|(_, outcome)| outcome.clone())
}

fn what_if_differs(run: &dyn Run, explanation: &Explanation) -> Checked {
    let Some((what_if, failure)) = explanation.what_if.as_ref().zip(explanation.failure.as_ref()) else {
        return Ok(());
    };
    let (Failure::Unserved(request) | Failure::Stale(request) | Failure::Inconsistent(_, request)) = failure
    else {
        return Ok(());
    };
    let mut other = open(&what_if.record).unwrap();
    other.seek(what_if.at).unwrap();
    let own = request.find(run).unwrap().returned_by(run.step()).map(|(_, outcome)| outcome);
    let row = request.find(&*other).ok_or("the other run has not sent the request when it opens")?;
    ensure(row.returned_by(other.step()).map(|(_, it)| it) != own, || {
        format!("“{}” is what has happened", what_if.text)
    })
}
