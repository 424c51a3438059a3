//! A visit to a host page: everything that goes on between it and this page while that stands.

use netsplit_parts::Missing;
use web_sys::Element;
use yew::Callback;

use super::host::Host;
use super::host_event::HostEvent;
use super::host_request::{HostCommand, HostRequest};
use super::observers::{HeightObserver, VisibilityObserver};
use super::reported_state::{ReportedState, score};
use super::run_command::run_command;
use super::state::{fragment, state};
use crate::browser;
use crate::delayed_task::DelayedTask;
use crate::frame;
use crate::model::{Effects, Model, needs_to_open};
use crate::msg::{Msg, Origin};
use crate::parts::ANALYSIS;

/// What the visit itself is woken by.
pub enum HostSessionEvent {
    /// The host tells something.
    Heard(HostRequest),
    /// Whether the page is on the screen.
    Seen(bool),
    /// The page has this height in pixels.
    High(u32),
    /// It is time to report how far somebody has come.
    Report,
    /// The page goes away.
    Leave,
}

/// A visit to a host page.
pub struct HostSession {
    host: Host,
    known: ReportedState,
    height: u32,
    /// Whether the run played when its slide went away.
    resumes: bool,
    report: DelayedTask,
    _sight: Option<VisibilityObserver>,
    _height: Option<HeightObserver>,
}

/// Reports come at most this often.
const REPORT_MS: u32 = 5_000;

impl HostSession {
    /// Begins once the page stands. Without a host there is none to visit.
    pub fn begin(model: &Model, tell: &Callback<HostSessionEvent>) -> Option<Self> {
        let mut host = Host::find()?;
        host.tell(&HostEvent::Ready(state(model)));
        host.tell(&HostEvent::AskState);
        let root = browser::document().and_then(|document| document.query_selector(".app").ok().flatten());
        let later = tell.clone();
        Some(Self {
            host,
            known: ReportedState::of(model),
            height: 0,
            resumes: model.options().play == Some(true),
            report: DelayedTask::new(move || later.emit(HostSessionEvent::Report)),
            _sight: root.as_ref().and_then(|root| watch_sight(root, tell)),
            _height: root.filter(|_| model.options().resize).and_then(|root| watch_height(&root, tell)),
        })
    }

    /// Tells what is new.
    pub fn follow(&mut self, model: &Model) {
        let news = self.known.news(model);
        if news.iter().any(|said| matches!(said, HostEvent::Event { .. } | HostEvent::Goal { .. })) {
            self.report.after(REPORT_MS);
        }
        news.iter().for_each(|said| self.host.tell(said));
    }

    /// The host tells something.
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
            // Somebody who has begun already is not taken elsewhere.
            HostRequest::State(Some(fragment)) if !self.known.touched() => {
                model.update(Msg::Open(fragment, Origin::Host))
            }
            HostRequest::SlideStart | HostRequest::State(_) => Effects::default(),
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
        let (effects, outcome) = match command {
            Ok(command) => run_command(model, command, &frame::clock),
            Err(reason) => (Effects::default(), Err(reason)),
        };
        self.host.tell(&HostEvent::Answer { id, of, outcome });
        effects
    }

    /// Reports how far somebody has come. A run without goals that nobody has used is nothing to grade.
    pub fn report(&mut self, model: &Model) {
        let met = score(model);
        if met.1 > 0 || self.known.touched() {
            self.host.tell(&HostEvent::Report { met, fragment: fragment(model) });
        }
    }

    /// The page goes away: the last report, if anything has happened.
    pub fn leave(&mut self, model: &Model) {
        if self.known.touched() {
            self.report(model);
        }
    }

    /// Tells how high the page is, once for each height.
    pub fn high(&mut self, height: u32) {
        if height != self.height {
            self.height = height;
            self.host.tell(&HostEvent::Resize(height));
        }
    }
}

/// What has to be loaded before [`HostSession::hear`] can do this.
pub(crate) fn needs(asked: &HostRequest) -> Result<(), Missing> {
    match asked {
        HostRequest::HostCommand { command: Ok(HostCommand::Load(fragment)), .. }
        | HostRequest::State(Some(fragment)) => needs_to_open(fragment, None),
        HostRequest::HostCommand { command: Ok(HostCommand::LoadDocument(text)), .. } => {
            needs_to_open("", Some(text))
        }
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
