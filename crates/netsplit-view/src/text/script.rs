//! The fault schedule as text: every intervention in the run.

use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::id::Step;
use netsplit_sim::intervention::NoEffect;
use netsplit_sim::order::OrderState;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::intervention_text;
use crate::format;

/// One intervention in the fault schedule.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptLine {
    /// The index in the fault schedule.
    pub index: usize,
    /// The scheduled time.
    pub at: SimTime,
    /// `0.912 s`.
    pub time: String,
    /// A one-sentence description.
    pub text: String,
    /// Why the intervention had no effect, if it is known to have had none.
    pub refused: Option<String>,
    /// Whether the intervention is before the cursor.
    pub past: bool,
    /// The step at which it was applied, once known.
    pub step: Option<Step>,
}

/// The whole fault schedule, in order.
pub fn script(run: &dyn Run) -> Vec<ScriptLine> {
    (0..run.fault_schedule().len()).filter_map(|index| line(run, index)).collect()
}

/// The entries that no fault rule has added. They match the unmuted entries of the run's record.
pub fn own(run: &dyn Run) -> Vec<ScriptLine> {
    run.own_positions().filter_map(|index| line(run, index)).collect()
}

/// The last entries that fault rules have added and that are before the cursor, in order.
pub fn of_rules(run: &dyn Run, most: usize) -> Vec<ScriptLine> {
    let added = (0..run.applied()).rev().filter(|index| run.rule_of(*index).is_some());
    let mut lines = Vec::from_iter(added.take(most).filter_map(|index| line(run, index)));
    lines.reverse();
    lines
}

fn line(run: &dyn Run, index: usize) -> Option<ScriptLine> {
    let _names = run.use_names();
    let entry = run.fault_schedule().get(index)?;
    let applied = run.outcome(index);
    let refused = applied.and_then(|applied| applied.refused).map(|reason| reason.to_string());
    Some(ScriptLine {
        index,
        at: entry.at,
        time: format::time(entry.at),
        text: intervention_text::told_at(run, index)?,
        refused,
        past: index < run.applied(),
        step: applied.map(|applied| applied.moment.step),
    })
}

/// How the order at this index of the fault schedule stands at the cursor: `Done at 1.200 s.`.
pub fn order_state(run: &dyn Run, index: usize) -> Option<String> {
    let order = &run.operator().orders()
        [run.operator().orders().binary_search_by_key(&index, |order| order.entry).ok()?];
    let at = order.since.time;
    let state = match order.state {
        OrderState::Accepted | OrderState::Underway { .. } => say!("Still open").to_owned(),
        OrderState::Done => say!("Done at {at}", at),
        OrderState::NoEffect(_) => say!("No effect at {at}", at),
        OrderState::Refused(_) => say!("Order refused at {at}", at),
        OrderState::GivenUp(_) => say!("Order given up at {at}", at),
        OrderState::Overwritten => say!("Order overwritten at {at}", at),
    };
    Some(order.state.reason(run.about()).map(|why| format!("{state}: {why}")).unwrap_or(state) + ".")
}

/// Why an intervention had no effect, if it had none.
pub fn refusal(event: &Event) -> Option<NoEffect> {
    match event.kind {
        EventKind::Intervene { refused, .. } => refused,
        _ => None,
    }
}
