//! Why a write is lost, or has lost a conflict.

use std::collections::BTreeMap;

use netsplit_checkers::history::Row;
use netsplit_scenarios::assessment::{Coverage, Loss, WriteFate, Writes};
use netsplit_scenarios::causes::Failure;
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::Unexplained;
use super::case::Case;
use super::scene::{Outline, Scene};

/// The most copies whose end is drawn.
const MOST_COPIES: usize = 2;

impl Case {
    /// Explains the first lost write, or else the first that has lost a conflict.
    pub(super) async fn lost_write(&mut self) -> Result<Outline, Unexplained> {
        let writes = Writes::of(&*self.run);
        let first = writes.lost().next().or_else(|| writes.gone().next());
        if let Some((row, fate)) = first {
            return self.loss(row, fate).await;
        }
        // Where copies cannot be followed, a read is the proof.
        let read = self.latest_stale_read().cloned().ok_or(Unexplained::Nothing)?;
        self.request(&read).await
    }

    /// The write that was invoked in this step, if it was acknowledged and is gone.
    pub(super) fn gone_write(&self, invoked: Step) -> Option<(Row, WriteFate)> {
        let rows = Coverage::of(&*self.run).rows;
        Writes::of(&*self.run).gone().find(|(row, _)| rows[*row].invoked.step == invoked)
    }

    pub(super) async fn loss(&mut self, row: Row, fate: WriteFate) -> Result<Outline, Unexplained> {
        let rows = Coverage::of(&*self.run).rows;
        let write = rows[row].clone();
        let winner = match fate {
            WriteFate::Lost(Loss::ReplacedBy(other)) | WriteFate::LostConflict(other) => {
                Some(rows[other].clone())
            }
            _ => None,
        };
        let rival = winner.as_ref().filter(|_| matches!(fate, WriteFate::LostConflict(_)));
        self.is_about(&write, if rival.is_some() { Failure::Conflict } else { Failure::Lost });
        let crashed = self.run.topology().servers().filter(|id| self.run.status(*id) == Status::Crashed);
        let crashed = Vec::from_iter(crashed);
        self.record_around(&Vec::from_iter([&write].into_iter().chain(rival)), self.end).await?;
        let (value, copies) = (self.value(&write), self.copies(&write).await?);
        let mut outline = Outline { key: Some(write.operation.key), ..Outline::default() };
        outline.title = say!("Why {value} was lost", value);
        outline.scenes.push(self.in_brief(&write));
        let mut ends = Vec::from_iter(
            copies.iter().filter_map(|copy| Some((copy.destroyed?, copy.server, copy.stored))),
        );
        ends.sort_unstable();
        let written = outline.scenes[0].at;
        let last = match fate {
            WriteFate::Lost(Loss::Abandoned) => self.end,
            _ => ends.last().map_or(written, |(step, ..)| written.max(*step)),
        };
        let lacking = self.run.topology().servers().filter(|server| match copies.is_empty() {
            true => self.servers_in(&outline.scenes).contains(server),
            false => copies.iter().all(|copy| copy.server != *server),
        });
        let lacking = BTreeMap::from_iter(lacking.map(|server| (server, last)));
        for mut scene in self.never_stored(&write, &lacking, &copies).into_iter().take(1) {
            scene.at = scene.at.max(written);
            outline.scenes.push(scene);
        }
        outline.scenes.extend(rival.map(|rival| self.in_brief(rival)));
        let drawn = &ends[ends.len().saturating_sub(MOST_COPIES)..];
        for &(step, server, stored) in drawn {
            let mut scene = self.destruction(server, step, &value);
            // The server is seen to have the value before it loses it.
            scene.steps.insert(stored);
            scene.messages.extend(self.tape.event(stored).handles);
            outline.scenes.push(scene);
        }
        // The copies of a server that is still down have no end of their own.
        for copy in copies.iter().filter(|copy| copy.destroyed.is_none() && crashed.contains(&copy.server)) {
            outline.scenes.extend(self.outages(&[copy.server].into(), copy.stored..=self.end));
        }
        if fate == WriteFate::Lost(Loss::Abandoned) {
            let orders = self.interventions(|what| matches!(what, Intervention::Order(..)));
            outline.scenes.extend(orders.into_iter().filter(|order| order.at > written));
        }
        outline.is_partial = outline.scenes.len() == 1 || drawn.len() < ends.len();
        let mut conclusion = Scene::at(outline.scenes.iter().map(|scene| scene.at).fold(last, Step::max));
        conclusion.sentences = verdict(fate, &value, winner.map(|winner| self.value(&winner)));
        outline.scenes.push(conclusion);
        Ok(outline)
    }
}

fn verdict(fate: WriteFate, value: &str, winner: Option<String>) -> Vec<String> {
    let vanished = || say!("{value} was acknowledged, but no server has it now: it is lost.", value);
    match (fate, winner) {
        (WriteFate::LostConflict(_), Some(winner)) => vec![say!(
            "{value} was acknowledged, but has lost a conflict: {winner} was written without it, and has the later \
             timestamp.",
            value,
            winner
        )],
        (WriteFate::Lost(Loss::Abandoned), _) => {
            vec![say!("{value} was acknowledged, but a leader has gone on without it: it is lost.", value)]
        }
        (_, Some(winner)) => vec![vanished(), say!("The servers keep {value}.", value = winner)],
        (_, None) => vec![vanished()],
    }
}
