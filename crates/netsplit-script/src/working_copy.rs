//! The value that a function gets as `this`. Most calls change nothing, so it is kept for the next call and
//! copied only after a change.

use rhai::Dynamic;

use crate::data::{Data, equal, make_plain};

#[derive(Default)]
pub(crate) struct WorkingCopy {
    original: Data,
    copy: Dynamic,
}

impl WorkingCopy {
    /// A value equal to `data`. A caller that may have changed it must [`commit`](Self::commit).
    pub(crate) fn of(&mut self, data: &Data) -> &mut Dynamic {
        if !self.original.is(data) {
            *self = Self { original: data.clone(), copy: data.value().clone() };
        }
        &mut self.copy
    }

    /// The value as it is now, which is the original itself if nothing has changed.
    pub(crate) fn commit(&mut self) -> Result<Data, String> {
        make_plain(&mut self.copy).inspect_err(|_| *self = Self::default())?;
        if !equal(&self.copy, self.original.value()) {
            self.original = Data::plain(self.copy.clone());
        }
        Ok(self.original.clone())
    }
}
