//! Copy-on-write for the state that every event changes.

use std::rc::Rc;

/// Like [`Rc::make_mut`], which is too large to be inlined. Only the first change after a keyframe has to copy.
#[inline(always)]
pub(super) fn unshared<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    if Rc::get_mut(shared).is_none() {
        copy(shared);
    }
    Rc::get_mut(shared).expect("a copy is not shared")
}

#[cold]
#[inline(never)]
fn copy<T: Clone>(shared: &mut Rc<T>) {
    Rc::make_mut(shared);
}
