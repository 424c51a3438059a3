//! Follows each order from its step to its end.

use std::rc::Rc;

use super::observed::AnyWorld;
use crate::history::Moment;
use crate::note::Note;
use crate::order::GivenOrder;

/// The orders so far. Clones share them.
#[derive(Clone, Default)]
pub(super) struct Orders {
    pub(super) all: Rc<Vec<GivenOrder>>,
    /// The positions of those that are open.
    open: Vec<usize>,
}

impl Orders {
    pub(super) fn add(&mut self, order: GivenOrder) {
        self.open.extend(order.state.is_open().then_some(self.all.len()));
        Rc::make_mut(&mut self.all).push(order);
    }

    /// Asks the protocol about each open order, after a step with these notes.
    #[inline]
    pub(super) fn follow(&mut self, world: &dyn AnyWorld, notes: &[Note], moment: Moment) {
        self.open.retain(|position| {
            let order = &self.all[*position];
            let state = world.follow_order(order, notes);
            if state != order.state {
                let order = &mut Rc::make_mut(&mut self.all)[*position];
                order.state = state;
                if !state.is_open() {
                    order.since = moment;
                }
            }
            state.is_open()
        });
    }

    /// The bytes on the heap that it does not share with `other`.
    pub(super) fn bytes(&self, other: Option<&Self>) -> usize {
        if other.is_some_and(|other| Rc::ptr_eq(&self.all, &other.all)) {
            0
        } else {
            size_of_val(&**self.all)
        }
    }
}
