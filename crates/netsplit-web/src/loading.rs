//! Loads the [parts](crate::parts) of a release: at once those that somebody waits for, and the others one after
//! another while the page is in use. Nothing here blocks. A page in one piece has nothing to load.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use netsplit_parts::{AnyPart, LoadFailed, Missing, Part};
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::frame::{Again, FrameLoop};
use crate::{browser, parts};

thread_local! {
    static LOADER: RefCell<Loader> = RefCell::default();
}

/// Something that could not be done yet, and is tried again whenever a part has arrived.
type Attempt = Box<dyn FnMut() -> Result<(), Missing>>;

#[derive(Default)]
struct Loader {
    under_way: Vec<Missing>,
    failed: Vec<Missing>,
    /// Somebody waits for these, so the page shows that they are under way or have failed.
    awaited: Vec<Missing>,
    attempts: Vec<Attempt>,
    /// Told whenever a part has arrived or failed.
    listener: Option<Callback<()>>,
    phase: Phase,
}

#[derive(Default)]
enum Phase {
    /// Only what the address needs is loaded.
    #[default]
    Starting,
    /// Nothing is, until the next frame: the first picture shall have the processor.
    Drawing { _frame: Option<FrameLoop> },
    /// Everything is.
    Running,
}

/// A page that is out of sight gets no frame, and goes on after so long.
const NO_FRAME_MS: u32 = 250;

/// A part's table; if it is missing, nothing, and it is loaded at once.
pub(crate) fn need<T: Sync>(part: &'static Part<T>) -> Option<&'static T> {
    part.get().map_err(request).ok()
}

/// Does something as soon as it misses no part: at once, or after some have arrived.
pub(crate) fn when_possible(mut attempt: impl FnMut() -> Result<(), Missing> + 'static) {
    if let Err(part) = attempt() {
        LOADER.with_borrow_mut(|loader| loader.attempts.push(Box::new(attempt)));
        request(part);
    }
}

/// Somebody waits for this part. One that has failed them stays failed until [`retry`].
pub(crate) fn request(part: Missing) {
    LOADER.with_borrow_mut(|loader| {
        if !loader.awaited.contains(&part) {
            loader.awaited.push(part);
            loader.begin(part);
        }
    });
}

/// Names who is told whenever a part has arrived or failed.
pub(crate) fn listen(listener: Callback<()>) {
    LOADER.with_borrow_mut(|loader| loader.listener = Some(listener));
}

/// The page is about to be drawn for the first time.
pub(crate) fn pause() {
    LOADER.with_borrow_mut(|loader| loader.phase = Phase::Drawing { _frame: None });
}

/// It stands in the document. Once the browser has painted it, parts are loaded before anybody asks for them.
pub(crate) fn load_all_after_next_frame() {
    let run_after = |millis| {
        Timeout::new(millis, || {
            let before =
                LOADER.with_borrow_mut(|loader| std::mem::replace(&mut loader.phase, Phase::Running));
            if matches!(before, Phase::Drawing { .. }) {
                retry();
            }
        })
        .forget();
    };
    let frame = FrameLoop::new(move |_| {
        run_after(0);
        Again::No
    });
    frame.start();
    run_after(NO_FRAME_MS);
    LOADER.with_borrow_mut(|loader| loader.phase = Phase::Drawing { _frame: Some(frame) });
}

/// Loads what somebody waits for, and goes on with the rest, also with what has failed before.
pub(crate) fn retry() {
    LOADER.with_borrow_mut(|loader| {
        loader.failed.clear();
        for part in loader.awaited.clone() {
            loader.begin(part);
        }
        loader.go_on();
    });
    tell();
}

/// A part that somebody waits for and that did not arrive.
pub(crate) fn failure() -> Option<Missing> {
    LOADER.with_borrow(|loader| loader.awaited.iter().copied().find(|part| loader.failed.contains(part)))
}

/// Whether all parts are there.
pub(crate) fn is_complete() -> bool {
    parts::all().all(|part| part.missing().is_none())
}

impl Loader {
    fn begin(&mut self, part: Missing) {
        self.failed.retain(|failed| *failed != part);
        if !self.under_way.contains(&part) && !matches!(self.phase, Phase::Drawing { .. }) {
            self.under_way.push(part);
            spawn_local(async move { ended(part, part.0.load().await) });
        }
        self.show_progress();
    }

    /// One at a time, so that most of the line is free for whatever is asked for next.
    fn go_on(&mut self) {
        let next = parts::all().filter_map(AnyPart::missing).find(|part| !self.failed.contains(part));
        if let Some(part) = next.filter(|_| matches!(self.phase, Phase::Running) && self.under_way.is_empty())
        {
            self.begin(part);
        }
    }

    fn show_progress(&self) {
        browser::set_busy(self.awaited.iter().any(|part| self.under_way.contains(part)));
    }
}

fn ended(part: Missing, outcome: Result<(), LoadFailed>) {
    let attempts = LOADER.with_borrow_mut(|loader| {
        loader.under_way.retain(|other| *other != part);
        match outcome {
            Ok(()) => loader.awaited.retain(|other| *other != part),
            Err(LoadFailed) => loader.failed.push(part),
        }
        loader.show_progress();
        std::mem::take(&mut loader.attempts)
    });
    attempts.into_iter().for_each(when_possible);
    tell();
    LOADER.with_borrow_mut(Loader::go_on);
}

fn tell() {
    // The listener may draw the page, which asks for parts.
    if let Some(listener) = LOADER.with_borrow(|loader| loader.listener.clone()) {
        listener.emit(());
    }
}
