//! The handler for each message.

use netsplit_parts::Missing;
use netsplit_sim::time::SimTime;

use super::changing::no_wall;
use super::teaching::change::LessonChange;
use super::ui::diagram::{Bounds, DiagramChange};
use super::{Effects, Model, NoticeTone, Ui};
use crate::parts::{ANALYSIS, CONTROLS, DIALOGS, GOALS, LESSONS, MAP_EDITOR, SEQUENCES, WORK};
use crate::state::msg::Origin;
use crate::state::msg::{Dialog, Msg, Panel, Popover, Selection};
use crate::state::panel::Dock;
use crate::state::playback::{Drive, Ticked};
use crate::state::session::{Place, end_of_micro};
use crate::state::stage_contract::Side;

/// Time budget per frame for the inactive run to keep pace with the active one.
const PACE_MS: f64 = 4.0;
/// Time budget per frame for checking goals.
const LEARN_MS: f64 = 2.0;
/// Time budget per frame for finding the events that ran a line; nothing is animated meanwhile.
const LINES_MS: f64 = 6.0;

impl Model {
    /// Handles a message.
    pub fn update(&mut self, msg: Msg) -> Effects {
        let before = self.spot();
        self.sides.begin_act();
        let topology = self.sides.active.run().topology();
        let (runs, first_notice) = (self.runs, self.ui.next_notice);
        let speed = self.sides.active.scenario().speed;
        // The tray covers the stage, where the result of these shows.
        if matches!(msg, Msg::Tool(_) | Msg::Panel(_) | Msg::OpenDialog(_) | Msg::Intervene { .. }) {
            self.ui.popover.take_if(|open| *open == Popover::Tray);
        }
        let effects = self.apply(msg);
        if self.playback.speed == speed && self.options.speed.is_none() {
            // A lab that becomes another system, or does so by an undo, takes on its speed.
            self.playback.speed = self.sides.active.scenario().speed;
        }
        if self.runs != runs {
            // The answer cites events of the previous run.
            self.ui.why = None;
            self.ui.drop_notices_before(&self.options, first_notice);
        }
        if self.sides.active.run().topology() != topology {
            // The selected node may no longer exist.
            let is_there = |id| self.sides.active.run().topology().contains(id);
            self.ui.selection =
                self.ui.selection.filter(|chosen| matches!(chosen, Selection::Node(id) if is_there(*id)));
            self.ui.forget_steps();
        }
        self.sides.end_act();
        self.drop_outdated_explanation();
        self.turn_timeline();
        if self.spot() != before {
            self.revision += 1;
        }
        self.telling.look(&self.sides.active, &self.ui);
        self.follow_up(effects)
    }

    /// Does a little background work, and requests frames if more remains.
    pub(super) fn follow_up(&mut self, effects: Effects) -> Effects {
        self.follow_sequence_of_lesson();
        self.arrange();
        let behind = self.keep_pace(&|| false);
        if !behind && let Ok(dialogs) = DIALOGS.get() {
            (dialogs.find_parting)(self);
        }
        self.is_judging = self.judge_a_little();
        let learning = self.learn_a_little();
        let finding = self.find_lines_a_little();
        Effects { frames: effects.frames || behind || self.is_judging || learning || finding, ..effects }
    }

    /// Moves the cursor after `elapsed` milliseconds; `clock` reads milliseconds.
    pub fn tick(&mut self, elapsed: f64, clock: &dyn Fn() -> f64) -> Effects {
        let (before, scale) = (self.spot(), self.scale());
        let ticked = self.playback.tick(&mut self.sides.active, elapsed, clock);
        self.turn_timeline();
        let after = self.spot();
        let rests = self.playback.drive == Drive::Rest;
        // Between two events only the painters need to redraw, unless the timeline's scale grows.
        if after.1 != before.1 || (rests && after != before) || self.scale() != scale {
            self.revision += 1;
        }
        self.telling.look(&self.sides.active, &self.ui);
        if rests {
            self.narrate();
        } else {
            self.narrate_now_and_then(elapsed);
        }
        match ticked {
            Ok(Ticked::Ended) => self.ui.tell_end(),
            Ok(Ticked::Going | Ticked::Arrived) => {}
            Err(stopped) => self.ui.tell_stopped(&stopped),
        }
        let until = clock() + PACE_MS;
        let behind = self.keep_pace(&|| clock() < until);
        let is_due = rests || self.sides.versus().is_some_and(|versus| versus.found().is_none());
        if !behind
            && is_due
            && let Ok(dialogs) = DIALOGS.get()
        {
            (dialogs.find_parting)(self);
        }
        // Most frames of a slow run have no event, and so nothing new to check.
        if self.is_judging || rests || after.1 != before.1 || self.sides.versus.is_some() {
            self.is_judging = self.judge(clock);
        }
        let until = clock() + LEARN_MS;
        let learning = GOALS.get().is_ok_and(|goals| (goals.learn)(self, &|| clock() < until));
        let until = clock() + LINES_MS;
        let finding = self.find_lines(&|| clock() < until);
        let of_sequence = SEQUENCES.get().ok().filter(|_| rests).and_then(|part| (part.tick)(self, elapsed));
        let effects = of_sequence.unwrap_or(if rests { Effects::rested() } else { Effects::moving() });
        Effects { frames: effects.frames || behind || self.is_judging || learning || finding, ..effects }
    }

    /// Pages a zoomed timeline window when the cursor leaves it.
    fn turn_timeline(&mut self) {
        if self.ui.zoom.is_some() {
            self.ui.zoom = Some(self.scale());
        }
    }

    pub(super) fn apply(&mut self, msg: Msg) -> Effects {
        if let Some(reason) = self.locked(&msg) {
            return self.ui.show(|ui| ui.notify(NoticeTone::Told, reason, &[]));
        }
        if let Some(effects) = SEQUENCES.get().ok().and_then(|part| (part.apply)(self, &msg)) {
            return effects;
        }
        let applied = match CONTROLS.get() {
            Ok(controls) => (controls.apply)(self, msg.clone()),
            Err(_) if self.ui.waiting.is_empty() => self.apply_basic(msg.clone()),
            // Preserve message order: a wall drawn after a step back must be added at that step.
            Err(controls) => Err(controls),
        };
        applied.unwrap_or_else(|part| self.ui.postpone(part, msg))
    }

    /// The few messages that the main module handles itself, because the run would keep playing while they waited.
    fn apply_basic(&mut self, msg: Msg) -> Result<Effects, Missing> {
        Ok(match msg {
            Msg::TogglePlay if self.playback.drive == Drive::Rest => self.play(),
            Msg::TogglePlay | Msg::Pause => self.rest(),
            Msg::Intervene { what, sketch } => self.intervene(what, sketch),
            Msg::Select(selection) => self.ui.show(|ui| ui.select(selection)),

            Msg::OpenDialog(Dialog::Sites(item)) => self.open_sites(item, Origin::Inside),
            Msg::OpenDialog(dialog) => self.open_dialog(dialog),
            Msg::CloseDialog => self.close_dialog(),
            Msg::Viewport(viewport) => self.resize(viewport),
            Msg::ShowChosen => self.show_chosen(),
            Msg::Cancel { is_typing } => {
                self.cancellation(is_typing).map(|msg| self.apply(msg)).unwrap_or_default()
            }
            other => (CONTROLS.get()?.apply)(self, other)?,
        })
    }

    /// Changes nothing if a part is missing.
    pub(crate) fn apply_any(&mut self, msg: Msg) -> Result<Effects, Missing> {
        Ok(match msg {
            Msg::TogglePlay
            | Msg::Pause
            | Msg::Intervene { .. }
            | Msg::Select(_)
            | Msg::OpenDialog(_)
            | Msg::CloseDialog
            | Msg::Viewport(_)
            | Msg::Cancel { .. }
            | Msg::ShowChosen => self.apply_basic(msg)?,
            Msg::Open(fragment, origin) => self.open(&fragment, origin)?,
            Msg::OpenDocument { text, fragment } => self.open_document(&text, &fragment)?,
            Msg::OpenImported { document, remarks, flowchart } => {
                self.open_imported(&document, remarks, flowchart)?
            }
            Msg::StepForward => self.step_forward(),
            Msg::StepBack => self.step_back(),
            Msg::NextMark => self.drive(Drive::NextMark(self.sides.active.run().step())),
            Msg::PreviousMark => self.previous_mark(),
            Msg::PageForward if self.lesson.is_some() => (LESSONS.get()?.change)(self, LessonChange::Next)?,
            Msg::PageBack if self.lesson.is_some() => (LESSONS.get()?.change)(self, LessonChange::Back)?,
            Msg::PageForward => self.page_forward(),
            Msg::PageBack => self.page_back(),
            Msg::BackToStory => self.back_to_story(),
            Msg::BackToSequence => (SEQUENCES.get()?.back)(self)?,
            Msg::OpenLab(lab) => self.open_lab(lab)?,
            Msg::LastSequence => (SEQUENCES.get()?.last)(self)?,
            // Its sequence has been left in the meantime.
            Msg::Sequence(_) => Effects::default(),
            Msg::Present(is_on) => self.present(is_on),
            Msg::Seek(time) => self.go(Place::At(end_of_micro(time))),
            Msg::SeekBy(nanos) => {
                let target = SimTime(self.bound_for().0.saturating_add_signed(nanos));
                self.go(Place::At(end_of_micro(target)))
            }
            Msg::SeekStep(step) => self.go(Place::After(step)),
            Msg::Speed(speed) => self.pace(|playback| playback.choose(speed)),
            Msg::SkipQuiet(on) => self.pace(|playback| playback.skip_quiet = on),
            Msg::Still(still) => self.pace(|playback| playback.still = still),
            Msg::CrashWhileSending(server) => self.crash_while_sending(server),
            Msg::Undo => self.undo(),
            Msg::Redo => self.redo(),
            Msg::Edit(edit) => self.edit(edit),
            Msg::Line(line) => self.ui.show(|ui| ui.line = line),
            Msg::ShowBranch(id) => self.show_branch(id),
            Msg::ShowFound(found) => self.show_found(&found),
            Msg::RenameBranch(id, name) => self.rename_branch(id, &name),
            Msg::DeleteBranch(id) => self.delete_branch(id),
            Msg::Reset => self.reset(),
            Msg::Seed(seed) => self.set_seed(seed),
            Msg::Param(name, value) => self.set_params(&[(name, value)]),
            Msg::Params(values) => self.set_params(&values),
            Msg::Code(text) => self.set_code(text),
            Msg::Solved(solution) => {
                self.solutions.push(solution);
                self.revision += 1;
                Effects::default()
            }
            Msg::OpenWork(text) => (WORK.get()?.open_file)(self, &text)?,
            Msg::MayEvict => self.expect_eviction(),
            Msg::StayInFrame => self.stay_in_frame(),
            Msg::RestoreDraft(text) => self.restore_draft(text),
            Msg::Servers(count) => self.set_servers(count),
            Msg::Lab(setting) => self.set_lab(&setting),
            Msg::SetUp(edit) => self.set_up(&*edit.0),
            Msg::NewMap => (MAP_EDITOR.get()?.open_starter)(self)?,
            Msg::Map(command) => (command.0)(self),
            Msg::Outage(region) => self.show_outage(Some(region)),
            Msg::LeaderOutage => self.show_outage(None),
            Msg::ChooseLine(line) => self.choose_line(line),
            Msg::Flaw(name, on) => self.set_flaw(name, on),
            Msg::MoveNode(node, to, stage) => self.move_node(node, to, stage),
            Msg::Compare(with) => (DIALOGS.get()?.compare)(self, with)?,
            Msg::EndComparison => self.end_comparison(),
            Msg::TakeUp(side) => self.take_up(side),
            Msg::OnlyHere(only_here) => self.keep_here(only_here),
            Msg::ShowTrace(invoked) => self.ui.show(|ui| {
                ui.selection = Some(Selection::Operation(invoked));
                ui.open(Panel::Traces);
            }),
            Msg::Tool(tool) => self.ui.show(|ui| ui.tool = tool),
            Msg::Popover(popover) => self.ui.show(|ui| ui.popover = popover),
            Msg::Zoom(window) => self.ui.show(|ui| ui.zoom = window),
            Msg::Diagram(change) => self.change_diagram(change),
            Msg::History(change) => (ANALYSIS.get()?.change_history)(self, change),
            Msg::Choose(choices) => self.ui.show(|ui| ui.choices = choices),
            Msg::Explain(subject, end) => self.explain(subject, end),
            Msg::ExplainResult(client) => self.explain_result(client),
            Msg::CloseExplanation => self.close_explanation(),
            Msg::Panel(Panel::Why) if self.ui.explaining.is_some() => self.close_explanation(),
            Msg::Panel(Panel::Why)
                if let Some(Selection::Operation(invoked)) = self.ui.selection
                    && self.can_explain()
                    && self.ui.shown_beside() != Some(Panel::Why) =>
            {
                self.explain_request(invoked)
            }
            Msg::Panel(panel) => {
                let has_lesson = self.shown_panels().has(Panel::Lesson);
                self.ui.show(|ui| ui.toggle(panel, has_lesson))
            }
            Msg::Theme(theme) => {
                self.ui.theme = theme;
                Effects { theme: true, ..Effects::default() }
            }
            Msg::Ask(offer) => self.ask(&offer),
            Msg::Follow(target) => self.follow(target),
            Msg::Lesson(change) => (LESSONS.get()?.change)(self, change)?,
            Msg::Predict(prediction) => self.predict(prediction),
            Msg::Announce(sentence) => self.ui.show(|ui| ui.tell(sentence)),
            Msg::Warn(sentence) => {
                self.ui.warn(sentence);
                Effects::default()
            }
            Msg::WallCutsNothing => self.ui.show(|ui| ui.notify(NoticeTone::Told, no_wall().to_owned(), &[])),
            Msg::NewVersion => self.ui.show(Ui::offer_new_version),
            Msg::Dismiss(id) => self.ui.show(|ui| ui.dismiss(id)),
        })
    }

    /// The share dialog pauses playback, since the link points to a single moment.
    fn open_dialog(&mut self, dialog: Dialog) -> Effects {
        let effects = if matches!(dialog, Dialog::Share | Dialog::Grading(_)) {
            self.rest()
        } else {
            Effects::default()
        };
        self.ui.dialog = Some(dialog);
        effects
    }

    /// The fragment that opens this moment, with a fingerprint for verifying the replay.
    pub fn shared(&self) -> String {
        let first = self.sides.side(Side::First);
        let mut position = first.position();
        // A run that cannot be replayed up to here has no fingerprint; its link works without one.
        position.fingerprint = first.fingerprint(first.run().step()).ok();
        self.fragment(&position)
    }

    fn pace(&mut self, change: impl FnOnce(&mut crate::state::playback::Playback)) -> Effects {
        change(&mut self.playback);
        Effects::default()
    }

    fn change_diagram(&mut self, change: DiagramChange) -> Effects {
        let bounds = Bounds::of(self);
        // Highlighting on the stage depends on these two; the visible window affects only the diagram.
        self.revision += u64::from(matches!(change, DiagramChange::Cone(_) | DiagramChange::Knows(_)));
        self.ui.diagram.change(change, bounds);
        Effects::default()
    }
}

impl Ui {
    /// Selects, and shows the inspector if there is room for it beside the stage.
    fn select(&mut self, selection: Option<Selection>) {
        self.selection = selection;
        // Do not interrupt a user who is reading a lesson, a script or an explanation.
        let is_reading = matches!(self.side, Some(Panel::Lesson | Panel::Code | Panel::Find));
        if selection.is_some() && !is_reading && self.explaining.is_none() {
            self.side = Some(Panel::Inspector);
        }
    }

    /// Shows a panel where it belongs, or closes it if it is shown. A lesson in the same place stays open.
    fn toggle(&mut self, panel: Panel, has_lesson: bool) {
        if has_lesson && panel != Panel::Lesson && self.shown_beside() == Some(panel) {
            return self.open(Panel::Lesson);
        }
        if self.place_of(panel).take() != Some(panel) {
            self.open(panel);
        }
        // A drawer that was closed opens at its usual height.
        self.choices.fills = self.fills_page();
    }

    /// Shows a panel where it belongs.
    pub(super) fn open(&mut self, panel: Panel) {
        self.has_opened_find |= panel == Panel::Find;
        *self.place_of(panel) = Some(panel);
        // A drawer that fills the page would hide the side panel.
        self.choices.fills &= self.has_sheet() || self.drawer == Some(panel);
    }

    pub(super) fn place_of(&mut self, panel: Panel) -> &mut Option<Panel> {
        match panel.area() {
            _ if self.has_sheet() => &mut self.sheet,
            Dock::Drawer => &mut self.drawer,
            Dock::Side => &mut self.side,
        }
    }

    pub(super) fn show(&mut self, change: impl FnOnce(&mut Ui)) -> Effects {
        change(self);
        Effects::default()
    }
}
