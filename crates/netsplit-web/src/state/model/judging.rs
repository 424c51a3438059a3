//! Checking consistency claims on client histories, and viewing the histories.

use std::cell::Cell;

use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_view::summary::Summary;
use netsplit_words::say;

use super::import::Import;
use super::ui::history_view::{HistoryViewChange, HistoryViewState};
use super::{Effects, Model, NoticeTone, Ui};
use crate::parts::{ALL_CHECKERS, CHECKERS};
use crate::state::judging::LiveResults;
use crate::state::msg::{Panel, Selection};
use crate::state::session::Place;
use crate::state::stage_contract::Side;

/// Time budget for searching, per frame.
const SEARCH_MS: f64 = 3.0;
/// Search iterations allowed per UI message; they take less than a millisecond.
const LITTLE: u32 = 6;

impl Model {
    /// The checking state of this side's client history.
    pub fn live(&self, side: Side) -> &LiveResults {
        match &self.sides.versus {
            Some(versus) if side != self.sides.in_hand() => &versus.live,
            _ => &self.live,
        }
    }

    /// The history that was imported, if one is shown.
    pub fn import(&self) -> Option<&Import> {
        self.import.as_ref()
    }

    /// The summary of this side's run; `None` until the checkers are loaded.
    pub fn summary(&self, side: Side) -> Option<Summary> {
        let session = self.sides.side(side);
        Some((CHECKERS.get().ok()?.summary)(self.live(side), session.run(), session.record()))
    }

    /// Searches for part of a frame. Returns whether work remains.
    pub(super) fn judge(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let until = clock() + SEARCH_MS;
        // During a long seek too, reading the whole history in every frame would take longer than simulating.
        let moves = self.playback.is_moving();
        CHECKERS.get().is_ok_and(|checkers| (checkers.search)(self, moves, &|| clock() < until))
    }

    /// Like `judge`, but with a budget too small to notice.
    pub(super) fn judge_a_little(&mut self) -> bool {
        let left = Cell::new(LITTLE);
        let Ok(checkers) = CHECKERS.get() else { return false };
        (checkers.search)(self, false, &|| {
            left.set(left.get().saturating_sub(1));
            left.get() > 0
        })
    }

    /// Searches while `goes_on` returns true. Returns whether work remains.
    pub(crate) fn search(&mut self, plays: bool, goes_on: &dyn Fn() -> bool) -> bool {
        let all = self.ui.shows(Panel::History);
        self.live.ask_about(self.sides.active.shared_record(), all && self.import.is_none());
        let mut searched = vec![self.live.follow(self.sides.active.run(), plays, goes_on)];
        if let Some(versus) = &mut self.sides.versus {
            versus.live.ask_about(versus.session.shared_record(), false);
            searched.push(versus.live.follow(versus.session.run(), plays, goes_on));
        }
        if let Some(import) = self.import.as_mut().filter(|_| all)
            && let Ok(checkers) = ALL_CHECKERS.get()
        {
            searched.push((checkers.search_import)(import, goes_on));
        }
        self.revision += u64::from(searched.iter().any(|searched| searched.found));
        searched.iter().any(|searched| searched.pending)
    }

    /// Changes what the history shows.
    pub(crate) fn change_history(&mut self, change: HistoryViewChange) -> Effects {
        match change {
            HistoryViewChange::Claim(claim) => self.ui.show(|ui| ui.looking.claim = claim),
            HistoryViewChange::Operation(invoked) => {
                self.explain_request(invoked).and(self.go_to_operation(invoked))
            }
            HistoryViewChange::Moment(moment) => {
                self.ui.show_history();
                self.go(Place::After(moment.step))
            }
            HistoryViewChange::Request(arrived) => {
                self.ui.show_history();
                self.go_to_request(arrived)
            }
            HistoryViewChange::Show => {
                self.ui.show_history();
                Effects::default()
            }
            HistoryViewChange::Import { name, text } => self.take_history(&name, &text),
            HistoryViewChange::CloseImport => {
                self.import = None;
                self.revision += 1;
                self.ui.show(|ui| ui.looking = HistoryViewState::default())
            }
            HistoryViewChange::Look(look) => {
                if let Some(import) = &mut self.import {
                    import.look(look);
                    self.revision += 1;
                }
                Effects::default()
            }
        }
    }

    /// Goes to an operation's response, or to its invocation if it has none yet, and highlights the events
    /// that served it.
    fn go_to_operation(&mut self, invoked: Step) -> Effects {
        let run = self.sides.active.run();
        let row = netsplit_view::history::served::row(run, invoked);
        let answered = row.and_then(|row| row.returned_by(run.step())).map(|(moment, _)| moment);
        let to = answered.map_or(invoked, |Moment { step, .. }| step);
        self.ui.selection = Some(Selection::Operation(invoked));
        self.go(Place::After(to))
    }

    /// Goes to the first attempt of the request that arrived at this moment, or to its arrival if the history has none.
    fn go_to_request(&mut self, arrived: Moment) -> Effects {
        let run = self.sides.active.run();
        let at_once = netsplit_view::history::served::row(run, arrived.step).map(|_| arrived.step);
        match at_once
            .or_else(|| run.deferred().iter().find(|it| it.wanted == arrived.time).map(|it| it.invoked))
        {
            Some(invoked) => self.go_to_operation(invoked),
            None => self.go(Place::After(arrived.step)),
        }
    }

    /// Shows a history from a file. If the file is not a history, reports why and changes nothing.
    fn take_history(&mut self, name: &str, text: &str) -> Effects {
        match Import::read(name, text) {
            Ok(import) => {
                self.ui.tell(say!("Opened the history {name}.", name));
                self.import = Some(import);
                self.ui.looking = HistoryViewState::default();
                self.ui.dialog = None;
                self.revision += 1;
                self.ui.show_history();
            }
            Err(bad) => {
                let text = say!(
                    "{name} is not a history: {problem}. The page has not changed.",
                    name,
                    problem = bad
                );
                self.ui.notify(NoticeTone::Bad, text, &[]);
            }
        }
        Effects::default()
    }
}

impl Ui {
    /// Returns whether a panel is visible.
    fn shows(&self, panel: Panel) -> bool {
        if self.has_sheet() { self.sheet == Some(panel) } else { self.drawer == Some(panel) }
    }

    fn show_history(&mut self) {
        if !self.shows(Panel::History) {
            self.open(Panel::History);
        }
    }
}
