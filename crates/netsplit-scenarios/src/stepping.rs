//! Driving a run by interventions alone, as sequences and the search over steps do.

use netsplit_sim::describe::Window;
use netsplit_sim::event::Sent;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step, TimerName};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::{ClientSpec, Workload};
use netsplit_words::say;

/// A client that sends only the requests that an intervention gives it.
pub fn idle_client(home: Option<NodeId>) -> ClientSpec {
    ClientSpec { home, roaming: false, workload: Workload::Script(Vec::new()) }
}

/// The request that a client waits for. Another would be queued behind it.
pub fn open_request(run: &dyn Run, client: NodeId) -> Option<&OpRow> {
    run.history().iter().rfind(|row| row.client == client).filter(|row| row.returned.is_none())
}

/// When a timer expires. Only one that is running can be fired.
pub fn expiry(run: &dyn Run, node: NodeId, timer: TimerName) -> Option<SimTime> {
    run.timers(node).iter().find(|running| running.timer == timer).map(|running| running.due_at)
}

/// The messages that were sent from this step up to the cursor.
pub fn sent_from(run: &dyn Run, first: Step) -> impl Iterator<Item = &Sent> {
    (first.0..=run.step().0).flat_map(|step| run.sent(Step(step)))
}

/// Why a leader cannot answer a read from its own state yet, if that is so (Raft §8).
pub fn lack_of_own_commit(run: &dyn Run, leader: NodeId) -> Option<String> {
    let view = run.node_in(leader, Window::ALL);
    let own = run.state_facts().server(leader, &view).epoch?;
    let mut entries = view.logs().flat_map(|log| &log.entries);
    let epoch = run.facts().sequences().consensus?.epoch;
    (!entries.any(|entry| entry.settled && entry.epoch == own)).then(|| {
        say!(
            "{name} has not committed an entry of its own {epoch, select, ballot {ballot} term \
             {term} other {{epoch}}} yet.",
            name = run.name_of(leader),
            epoch
        )
    })
}
