//! Changing the system itself: regions, clients, capacity, the model. The run is recomputed up to the same
//! moment, so that a user who is viewing an answer sees it change.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::rules;
use netsplit_scenarios::gallery::experiment::Experiment;
use netsplit_scenarios::gallery::labs::{self, Lab};
use netsplit_scenarios::registry::presets;
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_view::format;
use netsplit_view::metrics::answers::Question;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::regions::{self, OUTAGE};
use netsplit_view::stage::wall;
use netsplit_words::say;

use super::{Effects, Model, NoticeTone, Ui};
use crate::state::lab::{Series, Setting};
use crate::state::msg::Panel;
use crate::state::playback::Drive;
use crate::state::session::{Place, Session, end_of_micro};
use crate::state::wall_lines;

impl Ui {
    /// The question whose answer is shown.
    pub(super) fn shown_question(&self) -> Option<Question> {
        let below = if self.has_sheet() { self.sheet } else { self.drawer };
        (below == Some(Panel::Answers)).then_some(self.choices.question)
    }
}

impl Model {
    pub(super) fn set_up(&mut self, edit: &dyn Fn(&mut RunRecord)) -> Effects {
        self.set_up_and_go(edit, self.bound_for())
    }

    /// The lab that is shown. A lesson or a comparison has settings of its own.
    pub fn lab(&self) -> Option<Lab> {
        Lab::of(self.sides.active.scenario())
            .filter(|_| !self.shows_lesson_run() && self.sides.versus.is_none())
    }

    /// The experiment that is offered below the picture. An embed stands in its host's text, which has not proposed it.
    pub fn experiment(&self) -> Option<Experiment> {
        let is_alone = self.lesson.is_none() && self.sides.versus.is_none() && !self.options.embed;
        is_alone.then(|| Experiment::of(self.sides.active.scenario())).flatten()
    }

    /// What a preset means for a tuned lab, whose speed and delays must change with its timeouts.
    pub(crate) fn lab_setting_for(&self, preset: &str) -> Option<Setting> {
        let real = self.lab().filter(|_| is_tuned(self.sides.active.record()))?.real?;
        let is_of_lab = presets::names(&self.sides.active.scenario().protocol).contains(&preset);
        is_of_lab.then(|| Setting::Real(real.name.eq_ignore_ascii_case(preset)))
    }

    /// Shows the same moment under another setting, and keeps playing.
    pub(super) fn set_lab(&mut self, setting: &Setting) -> Effects {
        let (speed, drive) = (self.sides.active.scenario().speed, self.playback.drive);
        let series = Series::with(self.ui.lab_series.take(), self.sides.active.record(), setting);
        let now = labs::at_speed(self.bound_for(), speed, series.record().scenario.speed);
        let effects = self.set_up_and_go(&|record| record.clone_from(series.record()), now);
        self.ui.lab_series = Some(series);
        if drive != Drive::Play {
            return effects;
        }
        if let Err(stopped) = self.sides.active.seek(Place::At(end_of_micro(now))) {
            self.ui.tell_stopped(&stopped);
        }
        self.playback.go(drive);
        Effects { frames: true, ..effects }
    }

    pub(super) fn show_outage(&mut self, region: Option<usize>) -> Effects {
        self.ui.dialog = None;
        self.ui.open(Panel::Answers);
        let operations = self.ui.choices.question.operations;
        self.ui.choices.question = Question { operations, ..Question::default() };
        self.set_up_and_go(&|record| set_outage(record, region), OUTAGE[2])
    }

    fn set_up_and_go(&mut self, edit: &dyn Fn(&mut RunRecord), to: SimTime) -> Effects {
        let beside = self.sides.shared_setup(&|_, _| true);
        let was_tuned = is_tuned(self.sides.active.record());
        if let Err(error) = change(&mut self.sides.active, edit) {
            self.ui.warn(say!("{error}. The run is unchanged.", error = format::capital(&error)));
            return Effects::default();
        }
        let there = self.sides.change_beside(beside, |session, ()| change(session, edit));
        self.changed_in(None, there);
        if was_tuned && !is_tuned(self.sides.active.record()) {
            let text = say!(
                "The lab's short timeouts do not suit this setup. Timeouts, delays, clients and the seed are now the ordinary ones."
            );
            self.ui.notify(NoticeTone::Told, text.to_owned(), &[]);
        }
        self.ui.forget_steps();
        self.playback.go(Drive::Rest);
        self.changed(Some(Place::At(end_of_micro(to))))
    }

    /// Shows the answer to the question in a link.
    pub(super) fn show_answer(&mut self, asked: &str) {
        match asked.parse() {
            Ok(question) => {
                self.ui.choices.question = question;
                if self.shown_panels().has(Panel::Answers) {
                    // Whether the page is small may not be known yet.
                    (self.ui.drawer, self.ui.sheet) = (Some(Panel::Answers), Some(Panel::Answers));
                }
            }
            Err(bad) => self.ui.notify(NoticeTone::Told, bad.to_string(), &[]),
        }
    }
}

pub(super) fn change(session: &mut Session, edit: &dyn Fn(&mut RunRecord)) -> Result<(), String> {
    let mut record = session.record().without_claims();
    let mut before = record.clone();
    edit(&mut record);
    if let Some(lab) = Lab::of(&before.scenario).filter(|_| outgrows_tuning(&before, &record)) {
        lab.untune(&mut before);
        record = before;
        edit(&mut record);
        labs::fit_to_regions(&mut record);
    }
    regions::follow_with_walls(session.record(), &mut record);
    let layout = session.layout().following(&record);
    if layout != *session.layout() {
        redraw_walls(&mut record, &layout);
    }
    session.replace(record).map_err(|error| error.to_string())
}

fn is_tuned(record: &RunRecord) -> bool {
    record.scenario.extension.pacing.is_some()
}

/// Whether a paced run gets regions, a load or another workload. Its short timeouts would fail healthy requests, and
/// its pacing would override the user's mix.
fn outgrows_tuning(before: &RunRecord, after: &RunRecord) -> bool {
    let mut clients = before.scenario.clients.iter().zip(&after.scenario.clients);
    let has_same_clients = before.scenario.clients.len() == after.scenario.clients.len();
    is_tuned(before)
        && before.scenario.speed == after.scenario.speed
        && (before.regions() != after.regions()
            || after.rate() > before.rate()
            || has_same_clients && clients.any(|(old, new)| old.workload != new.workload))
}

/// Redraws walls around nodes that have moved, so that they cut the same links as before.
fn redraw_walls(record: &mut RunRecord, layout: &Layout) {
    for entry in &mut record.script {
        if let (Intervention::SetWall(_, cuts), Some(sketch)) = (&entry.what, &entry.sketch)
            && wall::cuts(sketch, layout, layout.topology()) != *cuts
        {
            entry.sketch = wall_lines::sketch(cuts, layout);
        }
    }
}

/// The servers of the leader's region are down during the [`OUTAGE`].
fn leader_outage() -> FaultRule {
    let mut rule = FaultRule::new(Action::Crash, Target::LeaderRegion, OUTAGE[0]);
    rule.lasts = Some(OUTAGE[1].since(OUTAGE[0]));
    rule
}

/// Replaces the run's outage with a cut around the region at this position or, without one, with a crash of the
/// leader's region.
fn set_outage(record: &mut RunRecord, region: Option<usize>) {
    if let Some(position) = region {
        rules::remove(record, &leader_outage());
        regions::add_outage(record, position);
    } else {
        regions::remove_outage(record);
        record.scenario.until = record.scenario.until.max(OUTAGE[2]);
        rules::put(record, None, &leader_outage());
    }
}
