//! Runs long tasks without workers, in slices of a few milliseconds. Between slices the browser handles input
//! and draws a frame if one is due.
//!
//! The owner of a task holds a [`SliceLoop`] and starts it; the callback runs one [`slice()`] and returns
//! whether work remains. To cancel, report that no work remains, or drop the loop.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageChannel, MessagePort};

use super::frame::Again;

/// Duration of a slice; its last piece of work may overrun it.
const SLICE_MS: f64 = 6.0;

/// Runs pieces of work until none is left or the slice is over; `clock` returns milliseconds. A piece should
/// take a fraction of a millisecond.
pub fn slice(mut piece: impl FnMut() -> Again, clock: &dyn Fn() -> f64) -> Again {
    let end = clock() + SLICE_MS;
    loop {
        if piece() == Again::No {
            return Again::No;
        }
        if clock() >= end {
            return Again::Yes;
        }
    }
}

/// The progress of a task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Units completed.
    pub done: u64,
    /// Total units.
    pub of: u64,
}

impl Progress {
    /// Whether nothing is left.
    pub const fn is_over(self) -> bool {
        self.done >= self.of
    }
}

/// Runs slices one after another while the callback requests more.
pub struct SliceLoop {
    inner: Rc<Inner>,
}

struct Inner {
    on_slice: Box<dyn Fn() -> Again>,
    /// A message posted to this port is handled after pending frames and input, without the four-millisecond
    /// minimum delay of chained timers.
    port: Option<MessagePort>,
    heard: RefCell<Option<OnMessage>>,
    asked: Cell<bool>,
}

/// The receiving port and its message handler.
type OnMessage = (MessagePort, Closure<dyn FnMut()>);

impl SliceLoop {
    /// Creates an idle loop.
    pub fn new(on_slice: impl Fn() -> Again + 'static) -> Self {
        // Without message channels no slices run; nothing on the page depends on them alone.
        let channel = MessageChannel::new().ok();
        let port = channel.as_ref().map(MessageChannel::port1);
        let inner =
            Inner { on_slice: Box::new(on_slice), port, heard: RefCell::default(), asked: Cell::new(false) };
        let inner = Rc::new(inner);
        if let Some(channel) = channel {
            inner.hear(&Rc::downgrade(&inner), channel.port2());
        }
        Self { inner }
    }

    /// Runs until the callback reports that it is done. Starting a running loop has no effect.
    pub fn start(&self) {
        self.inner.ask();
    }
}

impl Inner {
    fn hear(&self, weak: &std::rc::Weak<Self>, port: MessagePort) {
        let weak = weak.clone();
        let closure = Closure::<dyn FnMut()>::new(move || {
            if let Some(inner) = weak.upgrade() {
                inner.slice();
            }
        });
        port.set_onmessage(Some(closure.as_ref().unchecked_ref()));
        *self.heard.borrow_mut() = Some((port, closure));
    }

    fn slice(&self) {
        self.asked.set(false);
        if (self.on_slice)() == Again::Yes {
            self.ask();
        }
    }

    fn ask(&self) {
        let Some(port) = self.port.as_ref().filter(|_| !self.asked.replace(true)) else { return };
        // Posting an empty message cannot fail.
        let _posted = port.post_message(&JsValue::NULL);
    }
}

impl Drop for SliceLoop {
    fn drop(&mut self) {
        if let Some((port, _)) = &*self.inner.heard.borrow() {
            port.set_onmessage(None);
            port.close();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A clock that advances by a millisecond on each reading.
    fn ticking() -> impl Fn() -> f64 {
        let now = Cell::new(0.0);
        move || now.replace(now.get() + 1.0)
    }

    fn left(pieces: &Cell<u32>) -> Again {
        pieces.set(pieces.get() - 1);
        if pieces.get() == 0 { Again::No } else { Again::Yes }
    }

    #[test]
    fn a_slice_ends_when_its_time_is_over_and_the_next_goes_on_from_there() {
        let pieces = Cell::new(20);
        assert_eq!(slice(|| left(&pieces), &ticking()), Again::Yes);
        assert_eq!(pieces.get(), 14, "six pieces of a millisecond each");
        assert_eq!(slice(|| left(&pieces), &ticking()), Again::Yes);
        assert_eq!(pieces.get(), 8);
    }

    #[test]
    fn a_slice_ends_early_when_nothing_is_left() {
        let pieces = Cell::new(3);
        assert_eq!(slice(|| left(&pieces), &ticking()), Again::No);
        assert_eq!(pieces.get(), 0);
    }
}
