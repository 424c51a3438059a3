//! The only module that requests animation frames. A frame moves the cursor and lets painters draw; the run
//! is unaware of frames. No frame is requested while nothing moves.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Performance;

/// A loop that runs for as long as its callback asks for another frame.
pub struct FrameLoop {
    inner: Rc<Inner>,
}

struct Inner {
    on_frame: Box<dyn Fn(f64) -> Again>,
    closure: RefCell<Option<OnFrame>>,
    requested: Cell<Option<i32>>,
    last: Cell<Option<f64>>,
    held: Cell<Option<Again>>,
}

/// The callback that the browser invokes, with the time in milliseconds.
type OnFrame = Closure<dyn FnMut(f64)>;

/// Whether another frame is wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Again {
    /// Request another frame.
    Yes,
    /// Stop the loop until it is started again.
    No,
}

impl FrameLoop {
    /// A stopped loop. The callback receives the milliseconds since the previous frame, or zero for the first frame.
    pub fn new(on_frame: impl Fn(f64) -> Again + 'static) -> Self {
        let inner = Rc::new(Inner {
            on_frame: Box::new(on_frame),
            closure: RefCell::new(None),
            requested: Cell::new(None),
            last: Cell::new(None),
            held: Cell::new(None),
        });
        let weak = Rc::downgrade(&inner);
        let closure = Closure::new(move |now: f64| {
            if let Some(inner) = weak.upgrade() {
                inner.frame(now);
            }
        });
        *inner.closure.borrow_mut() = Some(closure);
        Self { inner }
    }

    /// Runs until the callback stops the loop. Starting a running loop has no effect.
    pub fn start(&self) {
        if self.inner.held.get().is_some() {
            self.inner.held.set(Some(Again::Yes));
        } else if self.inner.requested.get().is_none() {
            self.inner.last.set(None);
            self.inner.request();
        }
    }

    /// Suspends frame requests until released, even if the loop is started meanwhile. Used while the page is
    /// not visible.
    pub fn hold(&self) {
        if self.inner.held.get().is_none() {
            let running = self.inner.requested.get().is_some();
            self.inner.held.set(Some(if running { Again::Yes } else { Again::No }));
            self.inner.cancel();
        }
    }

    /// Resumes the loop if it was running when it was held, or has been started since.
    pub fn release(&self) {
        if self.inner.held.take() == Some(Again::Yes) {
            self.start();
        }
    }
}

impl Inner {
    fn frame(&self, now: f64) {
        self.requested.set(None);
        let elapsed = self.last.get().map_or(0.0, |last| (now - last).max(0.0));
        self.last.set(Some(now));
        if (self.on_frame)(elapsed) == Again::Yes && self.requested.get().is_none() {
            self.request();
        }
    }

    fn cancel(&self) {
        if let (Some(id), Some(window)) = (self.requested.take(), web_sys::window()) {
            // A frame that cannot be cancelled is harmless: the closure holds only a weak pointer.
            let _gone = window.cancel_animation_frame(id);
        }
    }

    fn request(&self) {
        let closure = self.closure.borrow();
        let callback = closure.as_ref().map(|closure| closure.as_ref().unchecked_ref());
        let requested = callback
            .zip(web_sys::window())
            .map(|(callback, window)| window.request_animation_frame(callback));
        self.requested.set(requested.and_then(Result::ok));
    }
}

impl Drop for FrameLoop {
    fn drop(&mut self) {
        self.inner.cancel();
    }
}

/// Milliseconds of real time, for time slicing; never part of a run.
pub fn clock() -> f64 {
    thread_local! {
        /// Looking it up takes longer than reading it, which a frame does several times.
        static PERFORMANCE: Option<Performance> = web_sys::window().and_then(|window| window.performance());
    }
    PERFORMANCE.with(|performance| performance.as_ref().map_or(0.0, Performance::now))
}
