//! A session with a host page: all communication between the host and this page while the page is open.

use gloo::timers::callback::Timeout;
use netsplit_parts::Missing;
use web_sys::Element;
use yew::Callback;

use super::host::Host;
use super::host_event::HostEvent;
use super::host_request::{HostCommand, HostRequest};
use super::observers::{HeightObserver, VisibilityObserver};
use super::progress::Progress;
use super::reported_state::ReportedState;
use super::run_command::run_command;
use super::state::state;
use crate::browser::delayed_task::DelayedTask;
use crate::browser::{self, frame};
use crate::parts::{ANALYSIS, LESSONS, WORK};
use crate::state::model::{Effects, Model, needs_to_open};
use crate::state::msg::Msg;

/// An event for the session.
pub enum HostSessionEvent {
    /// The host sent a request.
    Heard(HostRequest),
    /// The host sent items of the storage that it lends.
    Lent {
        /// The message `netsplit.items`.
        message: serde_json::Value,
        /// The host's origin.
        origin: String,
    },
    /// Whether the page is on the screen.
    Seen(bool),
    /// The page has this height in pixels.
    High(u32),
    /// A progress report is due.
    Report,
    /// The host has had time to send the state.
    Waited,
    /// The page is unloading.
    Leave,
}

/// A session with a host page.
pub struct HostSession {
    host: Host,
    known: ReportedState,
    progress: Progress,
    height: u32,
    /// Whether the run was playing when its slide was hidden.
    resumes: bool,
    report: DelayedTask,
    report_work: DelayedTask,
    _patience: Option<Timeout>,
    _sight: Option<VisibilityObserver>,
    _height: Option<HeightObserver>,
}

/// Minimum interval between reports about the run.
const REPORT_MS: u32 = 5_000;
/// A report that is sent while the host closes does not arrive, so work is reported sooner.
const REPORT_WORK_MS: u32 = 500;
/// A host that has not sent the state by now is taken to keep none, until it does.
const PATIENCE_MS: u32 = 1_000;

impl HostSession {
    /// Starts the session once the page is rendered. Returns `None` if there is no host.
    pub fn begin(model: &Model, tell: &Callback<HostSessionEvent>) -> Option<Self> {
        let mut host = Host::find()?;
        host.tell(&HostEvent::Ready(state(model)));
        host.tell(&HostEvent::AskState);
        let root = browser::document().and_then(|document| document.query_selector(".app").ok().flatten());
        let [report, report_work] = [tell.clone(), tell.clone()]
            .map(|tell| DelayedTask::new(move || tell.emit(HostSessionEvent::Report)));
        let waited = tell.clone();
        Some(Self {
            // The start page of a package always answers.
            _patience: (!model.options().scorm)
                .then(|| Timeout::new(PATIENCE_MS, move || waited.emit(HostSessionEvent::Waited))),
            host,
            known: ReportedState::of(model),
            height: 0,
            resumes: model.options().play == Some(true),
            progress: Progress::of(model),
            report,
            report_work,
            _sight: root.as_ref().and_then(|root| watch_sight(root, tell)),
            _height: root.filter(|_| model.options().resize).and_then(|root| watch_height(&root, tell)),
        })
    }

    /// Reports changes to the host.
    pub fn follow(&mut self, model: &Model) {
        let news = self.known.news(model);
        if news.iter().any(|said| matches!(said, HostEvent::Event { .. } | HostEvent::Goal { .. })) {
            self.report.after(REPORT_MS);
        }
        if self.progress.follow(model) {
            // The start page of a package spares the platform by itself.
            self.report_work.after(if model.options().scorm { 0 } else { REPORT_WORK_MS });
        }
        news.iter().for_each(|said| self.host.tell(said));
    }

    /// Handles a request from the host.
    pub fn hear(&mut self, asked: HostRequest, model: &mut Model) -> Effects {
        match asked {
            HostRequest::HostCommand { id, of, command } => self.answer(id, of, command, model),
            HostRequest::SlideStart if self.resumes && !model.playback().playing() => {
                model.update(Msg::TogglePlay)
            }
            HostRequest::SlideStop => {
                self.resumes = model.playback().playing();
                model.update(Msg::Pause)
            }
            HostRequest::State(kept) => {
                let effects = self.progress.restore(model, kept, self.known.touched());
                // A report may have overtaken the state, and replaced it.
                if self.progress.has_worked() {
                    self.report_work.after(0);
                }
                effects
            }
            HostRequest::Keeps(outcome) => {
                model.hear_of_keeping(outcome);
                Effects::default()
            }
            HostRequest::SlideStart => Effects::default(),
            HostRequest::Flush { message_id } => {
                self.report(model);
                self.host.tell(&HostEvent::Flushed(message_id));
                Effects::default()
            }
        }
    }

    fn answer(
        &mut self,
        id: serde_json::Value,
        of: String,
        command: Result<HostCommand, String>,
        model: &mut Model,
    ) -> Effects {
        let loads = matches!(command, Ok(HostCommand::Load(_) | HostCommand::LoadDocument(_)));
        let (effects, outcome) = match command {
            Ok(command) => run_command(model, command, &frame::clock),
            Err(reason) => (Effects::default(), Err(reason)),
        };
        if loads {
            self.progress.begin_anew(model);
        }
        self.host.tell(&HostEvent::Answer { id, of, outcome });
        effects
    }

    /// Reports the user's progress.
    pub fn report(&mut self, model: &mut Model) {
        self.progress.report(model, self.known.touched()).iter().for_each(|report| self.host.tell(report));
    }

    /// Sends a final report when the page unloads, if anything has happened.
    pub fn leave(&mut self, model: &mut Model) {
        if self.known.touched() || self.progress.has_worked() {
            self.report(model);
        }
    }

    /// Reports the height of the page when it changes.
    pub fn high(&mut self, height: u32) {
        if height != self.height {
            self.height = height;
            self.host.tell(&HostEvent::Resize(height));
        }
    }
}

/// Checks that the parts [`HostSession::hear`] needs for this request are loaded.
pub(crate) fn needs(asked: &HostRequest) -> Result<(), Missing> {
    match asked {
        HostRequest::HostCommand { command: Ok(HostCommand::Load(fragment)), .. } => {
            needs_to_open(fragment, None)
        }
        HostRequest::State(kept) => {
            if kept.work.is_some() || !kept.changes.is_empty() {
                WORK.get()?;
            }
            kept.fragment.iter().try_for_each(|fragment| needs_to_open(fragment, None))
        }
        HostRequest::HostCommand { command: Ok(HostCommand::LoadDocument(text)), .. } => {
            needs_to_open("", Some(text))
        }
        HostRequest::HostCommand { command: Ok(HostCommand::Do(_)), .. } => LESSONS.get().map(drop),
        HostRequest::HostCommand { command: Ok(HostCommand::ExportSvg), .. } => ANALYSIS.get().map(drop),
        _ => Ok(()),
    }
}

fn watch_sight(root: &Element, tell: &Callback<HostSessionEvent>) -> Option<VisibilityObserver> {
    let tell = tell.clone();
    VisibilityObserver::watch(root, move |seen| {
        tell.emit(HostSessionEvent::Seen(seen));
    })
}

fn watch_height(root: &Element, tell: &Callback<HostSessionEvent>) -> Option<HeightObserver> {
    let tell = tell.clone();
    HeightObserver::watch(root, move |height| {
        tell.emit(HostSessionEvent::High(height));
    })
}
