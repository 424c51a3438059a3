//! Code that a release of the page loads on demand. Internal to the workspace, with no stable interface.
//!
//! A [`Part`] is a table of function pointers. With the feature `split`, wasm-split moves whatever only that table
//! reaches into files of its own. Its split points are `async`; the table lets synchronous code call across one, once
//! the part is loaded. Without the feature, as in tests and on the command line, every part is always there.
#![doc(hidden)]

use std::fmt;
use std::pin::Pin;
use std::sync::OnceLock;

#[cfg(feature = "split")]
pub use wasm_split_helpers as helpers;

/// A table of functions that may not be loaded yet. Made by [`lazy!`] or [`eager!`].
pub struct Part<T: 'static> {
    name: &'static str,
    place: Place<T>,
}

enum Place<T: 'static> {
    Main(&'static T),
    Split { fetch: fn() -> Loading<&'static T>, table: OnceLock<&'static T> },
}

/// One attempt to load a part.
pub type Loading<T> = Pin<Box<dyn Future<Output = Result<T, LoadFailed>>>>;

/// A part did not arrive. The browser's console has the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadFailed;

#[cfg(feature = "split")]
impl From<helpers::SplitLoaderError> for LoadFailed {
    fn from(_: helpers::SplitLoaderError) -> Self {
        Self
    }
}

impl<T: Sync> Part<T> {
    /// For [`eager!`].
    pub const fn in_main(name: &'static str, table: &'static T) -> Self {
        Self { name, place: Place::Main(table) }
    }

    /// For [`lazy!`].
    pub const fn split(name: &'static str, fetch: fn() -> Loading<&'static T>) -> Self {
        Self { name, place: Place::Split { fetch, table: OnceLock::new() } }
    }

    /// The table, if it is loaded. This starts no loading.
    pub fn get(&'static self) -> Result<&'static T, Missing> {
        match &self.place {
            Place::Main(table) => Ok(table),
            Place::Split { table, .. } => table.get().copied().ok_or(Missing(self)),
        }
    }
}

/// A part, whatever its table.
pub trait AnyPart: Sync {
    /// As in the name of its file.
    fn name(&self) -> &'static str;

    /// Nothing, if it is loaded.
    fn missing(&'static self) -> Option<Missing>;

    /// Loads it. After a failure, the next call tries again.
    fn load(&'static self) -> Loading<()>;
}

impl<T: Sync> AnyPart for Part<T> {
    fn name(&self) -> &'static str {
        self.name
    }

    fn missing(&'static self) -> Option<Missing> {
        self.get().err()
    }

    fn load(&'static self) -> Loading<()> {
        Box::pin(async move {
            if let Place::Split { fetch, table } = &self.place {
                let fetched = fetch().await?;
                table.get_or_init(|| fetched);
            }
            Ok(())
        })
    }
}

/// The part that has to be loaded before something can be done.
#[derive(Clone, Copy)]
pub struct Missing(pub &'static dyn AnyPart);

impl PartialEq for Missing {
    fn eq(&self, other: &Self) -> bool {
        self.0.name() == other.0.name()
    }
}

impl fmt::Debug for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Missing({})", self.0.name())
    }
}

/// A [`Part`] that stays in the main module: `eager!(name: Table = value)`.
#[macro_export]
macro_rules! eager {
    ($name:ident: $table:ty = $value:expr) => {{
        static TABLE: $table = $value;
        $crate::Part::in_main(stringify!($name), &TABLE)
    }};
}

/// A [`Part`] with files of its own: `lazy!(name: Table = value)`. No two parts may have the same name.
#[cfg(feature = "split")]
#[macro_export]
macro_rules! lazy {
    ($name:ident: $table:ty = $value:expr) => {{
        #[$crate::helpers::wasm_split($name, fallible, wasm_split_path = $crate::helpers)]
        fn $name() -> Result<&'static $table, $crate::LoadFailed> {
            static TABLE: $table = $value;
            Ok(&TABLE)
        }
        $crate::Part::split(stringify!($name), || Box::pin($name()))
    }};
}

#[cfg(not(feature = "split"))]
pub use eager as lazy;

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::task::{Context, Poll, Waker};

    use super::{AnyPart, LoadFailed, Missing, Part};

    fn load(part: &'static dyn AnyPart) -> Poll<Result<(), LoadFailed>> {
        part.load().as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }

    #[test]
    fn a_part_is_missing_until_an_attempt_to_load_it_succeeds() {
        static IS_ONLINE: AtomicBool = AtomicBool::new(false);
        static PART: Part<u8> = Part::split("seven", || {
            Box::pin(async { IS_ONLINE.load(Ordering::Relaxed).then_some(&7).ok_or(LoadFailed) })
        });
        assert_eq!(PART.get(), Err(Missing(&PART)));
        assert_eq!(load(&PART), Poll::Ready(Err(LoadFailed)));
        assert_eq!(PART.missing(), Some(Missing(&PART)));
        IS_ONLINE.store(true, Ordering::Relaxed);
        assert_eq!(load(&PART), Poll::Ready(Ok(())));
        assert_eq!(PART.get(), Ok(&7));
    }

    #[test]
    fn a_part_of_the_main_module_is_there_without_loading() {
        static PART: Part<u8> = eager!(seven: u8 = 7);
        assert_eq!(PART.get(), Ok(&7));
    }
}
