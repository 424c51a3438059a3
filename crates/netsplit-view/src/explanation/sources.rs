//! Where the data in a box has come from. An excerpt leaves events out, but no value may appear from nowhere.

use std::collections::BTreeSet;

use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Stopped;

use super::case::Case;
use super::states::Lane;
use crate::diagram::story::{Aspect, Change};
use crate::stage::held_values::ValueColours;
use crate::tape::MessageIndex;

impl Case {
    /// The step after `since` that has given a server the data that it has after `step`, unless that is drawn with
    /// the message that has brought it.
    pub(super) async fn undrawn_source(
        &mut self,
        server: NodeId,
        [since, step]: [Step; 2],
        key: Option<u32>,
        drawn: &BTreeSet<MessageIndex>,
    ) -> Result<Option<Step>, Stopped> {
        let own = (since.0 + 1..=step.0).map(Step).filter(|it| self.tape.event(*it).node == Some(server));
        let own = Vec::from_iter(own);
        let data = self.data_after(server, step, key).await?;
        let Some(mut last) = own.len().checked_sub(1) else { return Ok(None) };
        // A bisection, which begins at the end because most boxes stand at their own step.
        let (mut first, mut middle) = (0, last.saturating_sub(1));
        while first < last {
            if self.data_after(server, own[middle], key).await? == data {
                last = middle;
            } else {
                first = middle + 1;
            }
            middle = first.midpoint(last);
        }
        let source = own[last];
        let has_arrow = self.tape.event(source).handles.is_none_or(|message| drawn.contains(&message));
        Ok((source != step || !has_arrow).then_some(source))
    }

    /// The values or the log of a server after a step, whatever it knows to be committed.
    async fn data_after(
        &mut self,
        server: NodeId,
        step: Step,
        key: Option<u32>,
    ) -> Result<Vec<(String, Option<u64>)>, Stopped> {
        self.go(step).await?;
        let boxes = self.boxes(server, &mut Lane::new(&*self.run, server), key, &ValueColours::default());
        let cells = boxes.into_iter().flat_map(|change| match change {
            Change::Shows(Aspect::Values | Aspect::Log, cells) => cells,
            _ => Vec::new(),
        });
        Ok(cells.map(|cell| (cell.label, cell.subscript)).collect())
    }
}
