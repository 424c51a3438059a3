//! Work that a component does between frames, and starts again when its input changes.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::{hook, use_effect_with, use_state};

use super::frame::{Again, clock};
use super::slices::{SliceLoop, slice};

/// The work waits for a pause in typing.
const PAUSE_MS: u32 = 300;

/// What the work has produced so far.
#[derive(Clone)]
pub(crate) struct Produced<T> {
    pub(crate) items: Vec<T>,
    pub(crate) is_complete: bool,
}

/// Drains an iterator in slices. Each of its steps is a small piece of work, which may produce an item.
#[hook]
pub(crate) fn use_background<Input, T, Pieces>(input: Input, start: fn(&Input) -> Pieces) -> Produced<T>
where
    Input: PartialEq + 'static,
    T: Clone + 'static,
    Pieces: Iterator<Item = Option<T>> + 'static,
{
    let nothing = || Produced { items: Vec::new(), is_complete: false };
    let produced = use_state(nothing);
    let setter = produced.setter();
    use_effect_with(input, move |input| {
        setter.set(nothing());
        let work = RefCell::new((start(input), Vec::new()));
        let slices = Rc::new(SliceLoop::new(move || {
            let (pieces, items) = &mut *work.borrow_mut();
            let before = items.len();
            let again = slice(
                || pieces.next().map(|item| items.extend(item)).map_or(Again::No, |()| Again::Yes),
                &clock,
            );
            if again == Again::No || items.len() > before {
                setter.set(Produced { items: items.clone(), is_complete: again == Again::No });
            }
            again
        }));
        let waiting = Rc::clone(&slices);
        let pause = Timeout::new(PAUSE_MS, move || waiting.start());
        move || drop((pause, slices))
    });
    (*produced).clone()
}
