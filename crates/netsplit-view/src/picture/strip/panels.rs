//! Chooses the lines that get a panel: those with a caption, or else those that change something. A line that fails
//! or has an anomaly always gets one, and so does a change after the last caption.

use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_sim::describe::notation;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::canvas::{Paragraph, TextStyle};
use super::table::Table;
use super::{question, votes};
use crate::diagram::answers;
use crate::sequence::ReplayError;
use crate::sequence::anomalies::{self, Anomaly};

pub(super) struct Panel {
    pub(super) table: Table,
    /// The cuts that stand, and the clients' answers or the votes since the previous panel.
    pub(super) notes: Vec<Paragraph>,
    pub(super) caption: Vec<Paragraph>,
}

pub(super) fn of(draft: &Draft) -> Result<Vec<Panel>, ReplayError> {
    if !draft.has_system() {
        return Ok(Vec::new());
    }
    let mut run = open_read(&draft.played().record)?;
    let names = run.names().cloned();
    notation::with(names.as_ref(), || {
        if draft.is_question() {
            question::panels(draft, &mut *run)
        } else {
            Replay::new(draft, run)?.into_panels()
        }
    })
}

struct Replay<'a> {
    draft: &'a Draft,
    run: Box<dyn Run>,
    anomalies: Vec<Anomaly>,
    /// Beside logs, anonymous writes would only repeat what is committed.
    shows_answers: bool,
    shows_votes: bool,
    /// The lines whose walls stand.
    cuts: Vec<&'a LineResult>,
    /// The lines whose walls have fallen, and those that have ended walls or let time pass.
    passed: Vec<&'a LineResult>,
    /// The time and the table of the latest panel.
    shown: (SimTime, Table),
}

impl<'a> Replay<'a> {
    fn new(draft: &'a Draft, run: Box<dyn Run>) -> Result<Self, ReplayError> {
        let mut end = run.fork();
        end.seek(end.until())?;
        Ok(Self {
            draft,
            anomalies: anomalies::find(draft, &*end),
            shows_answers: run.facts().log().is_none()
                || run.names().is_some_and(|names| !names.clients.is_empty())
                || end.history().iter().any(|row| row.operation.is_read()),
            shows_votes: end.history().is_empty(),
            shown: (SimTime::ZERO, Table::of(&*run)?),
            cuts: Vec::new(),
            passed: Vec::new(),
            run,
        })
    }

    fn into_panels(mut self) -> Result<Vec<Panel>, ReplayError> {
        let mut panels = Vec::new();
        let captioned =
            self.draft.steps().iter().rposition(|line| line.caption.is_some()).map_or(0, |it| it + 1);
        for (step, line) in (1..).zip(self.draft.steps()) {
            let changes_walls = self.advance(line)?;
            let is_wanted = line.caption.is_some()
                || line.verdict != LineStatus::Holds
                || self.anomalies.iter().any(|anomaly| anomaly.step == step);
            if is_wanted || step > captioned && (changes_walls || self.has_news(step, line)?) {
                let caption = self.caption(step, line, &letters(panels.len()));
                panels.push(self.panel(step, caption)?);
            }
        }
        if panels.is_empty() {
            panels.push(self.panel(0, Vec::new())?);
        }
        Ok(panels)
    }

    /// Plays a line, and returns whether it has changed the walls.
    fn advance(&mut self, line: &'a LineResult) -> Result<bool, ReplayError> {
        let before = self.run.walls();
        self.run.seek(line.at_rest())?;
        let walls = self.run.walls();
        let mut waits = self.run.extension().sequence.iter().flat_map(|sequence| &sequence.waits);
        if walls.is_empty() && !before.is_empty() {
            self.passed.append(&mut self.cuts);
            self.passed.push(line);
        } else if walls != before {
            self.cuts.push(line);
        } else if waits.any(|[from, _]| *from == line.period[0]) {
            self.passed.push(line);
        }
        Ok(walls != before)
    }

    fn has_news(&self, step: usize, line: &LineResult) -> Result<bool, ReplayError> {
        Ok(self.draft.is_attempt(step)
            || is_question(line)
            || !answers::since(&*self.run, self.shown.0).is_empty()
            || Table::of(&*self.run)? != self.shown.1)
    }

    fn panel(&mut self, step: usize, caption: Vec<Paragraph>) -> Result<Panel, ReplayError> {
        let notes = self.notes();
        self.shown = (self.run.now(), Table::of(&*self.run)?);
        let Some(attempt) = self.draft.attempt(step).transpose()? else {
            return Ok(Panel { table: self.shown.1.clone(), notes, caption });
        };
        let mut run = open_read(&attempt.record)?;
        run.seek(attempt.lines.last().map_or(SimTime::ZERO, LineResult::at_rest))?;
        Ok(Panel { table: Table::of(&*run)?, notes, caption })
    }

    /// Cuts and answers keep their order, or a write from before a cut would seem to have crossed it.
    fn notes(&self) -> Vec<Paragraph> {
        let lines = self.passed.iter().filter(|line| line.period[0] > self.shown.0).chain(&self.cuts);
        let mut timed = Vec::from_iter(lines.map(|line| (line.period[0], TextStyle::Note.of(&line.text))));
        let answers = answers::since(&*self.run, self.shown.0).into_iter().filter(|_| self.shows_answers);
        timed.extend(answers.map(|(time, answer)| (time, TextStyle::Answer.of(answer))));
        tiny_sort::stable::sort_by_key(&mut timed, |(time, _)| *time);
        let votes = self.shows_votes.then(|| votes::since(&*self.run, self.shown.0)).into_iter().flatten();
        timed.into_iter().map(|(_, note)| note).chain(votes.map(|it| TextStyle::Answer.of(it))).collect()
    }

    /// The author's caption appears only if its line holds.
    fn caption(&self, step: usize, line: &LineResult, letters: &str) -> Vec<Paragraph> {
        let reasons = TextStyle::Note.of(line.sentences.join(" "));
        let mut all = Vec::new();
        if let Some(heading) = line.verdict.heading() {
            let failure = say!("Line {number} fails: “{text}”.", number = line.number, text = line.text);
            all.extend([TextStyle::Alarm.of(format!("({letters}) {failure} {heading}")), reasons]);
        } else {
            // The panel of typed logs is their table.
            let own =
                line.sentences.first().filter(|_| step == self.draft.first_step()).unwrap_or(&line.text);
            let text = line.caption.as_ref().unwrap_or(own);
            all.push(TextStyle::Caption.of(format!("({letters}) {text}")));
            if self.draft.is_attempt(step) || is_question(line) {
                all.push(if line.caption.is_some() && !is_question(line) {
                    TextStyle::Note.of(&line.text)
                } else {
                    reasons
                });
            }
        }
        let own = self.anomalies.iter().filter(|anomaly| anomaly.step == step);
        all.extend(own.map(|anomaly| TextStyle::Alarm.of(&anomaly.sentence)));
        all
    }
}

fn is_question(line: &LineResult) -> bool {
    line.text.ends_with('?')
}

/// `a` to `z`, and then `aa`.
fn letters(place: usize) -> String {
    let mut text = (place / 26).checked_sub(1).map(letters).unwrap_or_default();
    text.extend(('a'..='z').nth(place % 26));
    text
}
