//! The root component: it owns the model, turns browser events into messages, and passes its children their data.

mod escape;
mod hosting;
mod keeping;
mod listeners;
mod pair;
mod render;
mod style;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_scenarios::link::Position;
use yew::prelude::{Component, Context, Html};

use crate::browser::address::{self, AddressBar};
use crate::browser::delayed_task::DelayedTask;
use crate::browser::frame::{self, Again, FrameLoop};
use crate::browser::frame_schedule::{Frame, FrameSchedule};
use crate::browser::{self, LOCAL_STORAGE, language, loading};
use crate::embed::host::Host;
use crate::embed::host_session::{HostSession, HostSessionEvent};
use crate::embed::inline;
use crate::embed::lent_storage::LentStorage;
use crate::parts::{CONTROLS, LESSONS, WORK};
use crate::state::layout::Layout;
use crate::state::model::{self, Address, Effects, Model};
use crate::state::msg::{Msg, Origin};
use crate::state::offline;
use crate::state::options::choice::Named;
use crate::state::options::{Options, Theme};
use crate::state::stage_contract::{AppHandle, Painter, Redraw};
use crate::transport;

/// The page.
pub struct App {
    handle: AppHandle,
    frames: FrameLoop,
    address: AddressBar,
    schedule: Rc<RefCell<FrameSchedule>>,
    /// The layout that the style sheets were last given.
    layout: Layout,
    /// What to paint after the page is rendered.
    redraw: Redraw,
    said: Announcement,
    visit: Option<HostSession>,
    /// The storage of the host, once it has lent it.
    lent: Option<LentStorage<Host>>,
    /// Events that the host session has not handled yet.
    from_host: VecDeque<HostSessionEvent>,
    /// Link and URL updates that are pending because the part that writes them has not loaded.
    unwritten: Effects,
    /// Whether the page has been rendered, so that a host can measure it.
    is_rendered: bool,
    /// Whether the browser was asked to cache the page for offline use.
    is_kept: bool,
    _cursor: Painter,
    _listeners: listeners::Listeners,
}

/// A message to the root component.
pub enum Wake {
    /// A request.
    Do(Msg),
    /// A lazily loaded part has finished loading, or failed.
    Loaded,
    /// A frame has moved the cursor.
    Moved(Effects),
    /// A frame is reserved for the drawer.
    Drawer,
    /// Enough time has passed since the last announcement.
    Say,
    /// Another tab has written to storage.
    Stored,
    /// An event from the host page.
    HostSession(HostSessionEvent),
}

/// The text of the live region. Of several announcements within a second, only the last is made.
struct Announcement {
    sentence: (u32, String),
    at: f64,
    later: DelayedTask,
}

/// Minimum interval between two announcements in the live region.
const SAY_MS: f64 = 1_000.0;

impl Component for App {
    type Message = Wake;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let inline = inline::read();
        let mut options = Options::parse(&inline.query);
        options.warnings.extend(language::apology());
        let still = browser::matches(listeners::STILL);
        let embedded = options.embed;
        apply_theme(&options);
        loading::pause();
        let mut model = opened(inline.text, options, still);
        // Update directly: a message would arrive only after a first render with the desktop layout.
        listeners::viewport().into_iter().for_each(|viewport| {
            model.update(Msg::Viewport(viewport));
        });
        model.update(Msg::ShowChosen);
        // An article may have many such figures, and each needs only a small share of the page.
        loading::set_frugal(embedded && model.sequence().is_some() && model.lesson().is_none());
        let layout = model.layout();
        style::apply(&layout);
        let handle = AppHandle::new(model, ctx.link().callback(Wake::Do));
        let link = ctx.link().clone();
        let schedule = Rc::default();
        let app = Self {
            frames: frame_loop(&handle, ctx, Rc::clone(&schedule)),
            address: AddressBar::new(embedded),
            schedule,
            layout,
            redraw: Redraw::Everything,
            said: Announcement {
                sentence: (0, String::new()),
                at: 0.0,
                later: DelayedTask::new(move || link.send_message(Wake::Say)),
            },
            _cursor: handle.on_frame(|model, redraw| {
                if let Some(document) = browser::document().filter(|_| redraw == Redraw::Everything) {
                    transport::paint(&document, model);
                }
            }),
            visit: None,
            lent: None,
            from_host: VecDeque::new(),
            unwritten: Effects::default(),
            is_rendered: false,
            is_kept: false,
            _listeners: listeners::listen(&handle, ctx.link()),
            handle,
        };
        if app.handle.read(|model| model.playback().playing()) {
            app.frames.start();
        }
        app
    }

    fn update(&mut self, ctx: &Context<Self>, wake: Wake) -> bool {
        self.redraw = if matches!(wake, Wake::Drawer) { Redraw::Canvas } else { Redraw::Everything };
        let has_storage_changed = matches!(wake, Wake::Stored);
        match wake {
            Wake::Do(Msg::Open(_, Origin::Address)) => match self.address.changed() {
                Some(fragment) => self.ask(Msg::Open(fragment, Origin::Address)),
                // This page wrote the fragment itself.
                None => return false,
            },
            Wake::Do(msg) => self.ask(msg),
            Wake::Loaded => self.resume(),
            Wake::Moved(effects) => self.perform(effects),
            Wake::Drawer => return true,
            Wake::Say | Wake::Stored => {}
            Wake::HostSession(event) => self.from_host.push_back(event),
        }
        let has_host = self.is_rendered && self.handle.read(|model| model.options().embed);
        if has_host && let Ok(controls) = CONTROLS.get() {
            (controls.serve_host)(self, ctx.link());
        }
        // The host may just have turned out to keep nothing.
        if let Ok(part) = WORK.get() {
            (part.keep)(self, has_storage_changed);
        } else if let Ok(lessons) = LESSONS.get() {
            self.handle.write(|model| (lessons.expect_work)(model, &LOCAL_STORAGE));
        }
        let layout = self.handle.read(Model::layout);
        if std::mem::replace(&mut self.layout, layout) != layout {
            style::apply(&layout);
        }
        self.look_again();
        self.say();
        self.handle.read(Model::awaited).into_iter().for_each(loading::request);
        true
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.draw()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.handle.read(|model| browser::set_title(model.title()));
        browser::show_dialog();
        self.handle.paint(self.redraw);
        if first {
            self.is_rendered = true;
            loading::listen(ctx.link().callback(|()| Wake::Loaded));
            loading::load_all_after_next_frame();
            ctx.link().send_message(Wake::Loaded);
        }
    }
}

fn apply_theme(options: &Options) {
    // The boot script has applied the theme from the URL, but not that of a document without a URL.
    if address::query().is_empty() && options.theme != Theme::Auto {
        address::call_outside("setTheme", options.theme.name());
    }
}

/// Opens the run that the URL specifies or, without a fragment, the document embedded in the page.
fn opened(document: Option<String>, options: Options, still: bool) -> Model {
    let fragment = address::fragment();
    let mut model = model::cold_start(&fragment, options, still);
    if let Some(text) = document.filter(|_| fragment.len() <= 1) {
        model.update(Msg::OpenDocument { text, fragment: "#".to_owned() });
    }
    model
}

/// Moves the cursor, and wakes the page if the run has changed or a component still shows an older revision.
fn frame_loop(handle: &AppHandle, ctx: &Context<App>, schedule: Rc<RefCell<FrameSchedule>>) -> FrameLoop {
    let (handle, link) = (handle.clone(), ctx.link().clone());
    FrameLoop::new(move |elapsed| {
        let now = frame::clock();
        let (effects, revision) =
            handle.write(|model| (model.tick(elapsed, &frame::clock), model.revision()));
        let frame = (effects == Effects::moving()).then(|| schedule.borrow_mut().next(now, elapsed));
        let is_behind = schedule.borrow().is_behind(revision, now);
        // Handling a message ends with a paint, still within this frame.
        match frame {
            Some(Frame::Canvas) => handle.paint(Redraw::Canvas),
            Some(Frame::Drawer) => link.send_message(Wake::Drawer),
            Some(Frame::Stage) if !is_behind => handle.paint(Redraw::Everything),
            Some(Frame::Stage) | None => link.send_message(Wake::Moved(effects)),
        }
        if effects.frames { Again::Yes } else { Again::No }
    })
}

impl App {
    /// Performs the actions that were waiting for parts that have now loaded.
    fn resume(&mut self) {
        while let Some(msg) = self.handle.write(Model::take_ready) {
            self.ask(msg);
        }
        let effects = self.handle.write(Model::refresh);
        self.perform(effects);
        // Caching the page uses the network connection, so it comes last.
        if !self.is_kept && loading::is_complete() {
            self.is_kept = true;
            offline::keep(&self.handle);
        }
    }

    /// Applies a message to the model and performs the resulting effects.
    fn ask(&mut self, msg: Msg) {
        let dialog = |model: &Model| model.ui().dialog.as_ref().map(std::mem::discriminant);
        let before = self.handle.read(dialog);
        let old_code = match (&msg, CONTROLS.get()) {
            (Msg::Code(_), Ok(controls)) => self.handle.read(controls.code_in_editor),
            _ => None,
        };
        let may_edit = !msg.opens() && !matches!(msg, Msg::Lesson(_) | Msg::PageForward | Msg::PageBack);
        let old_text =
            self.handle.read(|model| Some(model.sequence().filter(|_| may_edit)?.text().to_owned()));
        let effects = self.handle.write(|model| model.update(msg));
        if let (Some(old_text), Ok(controls)) = (old_text, CONTROLS.get()) {
            self.handle.write(|model| (controls.keep_sequence)(model, &LOCAL_STORAGE, &old_text));
        }
        if let (Some(old_code), Ok(controls)) = (old_code, CONTROLS.get()) {
            (controls.keep_protocol)(self, &old_code);
        }
        if before.is_some() && before != self.handle.read(dialog) {
            // Close the dialog before it is removed, so that the focus returns to where it was.
            browser::close_dialog();
        }
        self.perform(effects);
    }

    fn perform(&mut self, effects: Effects) {
        if effects.frames {
            self.frames.start();
        }
        if effects.theme {
            address::call_outside("setTheme", self.handle.read(|model| model.ui().theme.name()));
        }
        // A run opened from the URL keeps that URL: no link is written until something changes.
        if effects.link && effects.address == Address::Keep {
            self.unwritten = Effects::default();
            address::call_outside("setLink", &address::fragment());
        } else {
            self.unwritten.link |= effects.link;
            self.unwritten.address = self.unwritten.address.max(effects.address);
            self.write_links();
        }
    }

    /// Updates the URL, and stores the link to this moment where it survives a panic.
    fn write_links(&mut self) {
        let Ok(controls) = CONTROLS.get() else { return };
        if self.handle.read(|model| model.ui().is_behind_address()) {
            return;
        }
        let Effects { link, address, .. } = std::mem::take(&mut self.unwritten);
        let link_to = |position: &dyn Fn(&Model) -> Position| {
            self.handle.read(|model| (controls.fragment)(model, &position(model)))
        };
        if link {
            address::call_outside("setLink", &link_to(&|model| model.sides().position()));
        }
        match address {
            Address::Keep => {}
            Address::Replace => self.address.replace(link_to(&|model| model.sides().position())),
            // Without a position, since the run was just opened.
            Address::Push => self.address.push(link_to(&|_| Position::default())),
        }
    }

    /// Announces the latest message in the live region, once the region has been silent for a while.
    fn say(&mut self) {
        let told = self.handle.read(|model| model.ui().told.clone());
        if told.0 == self.said.sentence.0 {
            return;
        }
        let now = frame::clock();
        if now - self.said.at < SAY_MS {
            self.said.later.after(SAY_MS as u32);
            return;
        }
        (self.said.sentence, self.said.at) = (told, now);
    }

    fn look_again(&mut self) {
        // A long seek is paced like playback: the parts of the page take turns.
        let (revision, moves) = self.handle.read(|model| (model.revision(), model.playback().is_moving()));
        self.schedule.borrow_mut().look(revision, moves, frame::clock());
    }
}
