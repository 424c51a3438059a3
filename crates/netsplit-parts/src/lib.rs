//! Code that a release build of the page loads on demand. Internal to the workspace, with no stable interface.
//!
//! A [`LazyPart`] is a table of function pointers. With the `split` feature, wasm-split moves all code that is
//! reachable only through that table into separate files. Its split points are `async`; the table lets
//! synchronous code call across one once the part is loaded. Without the feature, as in tests and on the
//! command line, every part is always available.

use std::fmt;
use std::pin::Pin;
use std::sync::OnceLock;

#[cfg(feature = "split")]
pub use wasm_split_helpers as helpers;

/// A table of functions that may not be loaded yet. Created by [`lazy!`].
pub struct LazyPart<T: 'static> {
    name: &'static str,
    split: &'static str,
    place: Place<T>,
}

enum Place<T: 'static> {
    Main(&'static T),
    Split { fetch: fn() -> Loading<&'static T>, table: OnceLock<&'static T> },
}

/// One attempt to load a part.
pub type Loading<T> = Pin<Box<dyn Future<Output = Result<T, LoadFailed>>>>;

/// A part failed to load. The cause is logged to the browser console.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadFailed;

#[cfg(feature = "split")]
impl From<helpers::SplitLoaderError> for LoadFailed {
    fn from(_: helpers::SplitLoaderError) -> Self {
        Self
    }
}

impl<T: Sync> LazyPart<T> {
    /// Used by [`lazy!`] in a build that is not split.
    pub const fn in_main(name: &'static str, split: &'static str, table: &'static T) -> Self {
        Self { name, split, place: Place::Main(table) }
    }

    /// Used by [`lazy!`] in a build that is split.
    pub const fn in_split(
        name: &'static str,
        split: &'static str,
        fetch: fn() -> Loading<&'static T>,
    ) -> Self {
        Self { name, split, place: Place::Split { fetch, table: OnceLock::new() } }
    }

    /// Returns the table if it is loaded. Does not start loading it.
    pub fn get(&'static self) -> Result<&'static T, Missing> {
        match &self.place {
            Place::Main(table) => Ok(table),
            Place::Split { table, .. } => table.get().copied().ok_or(Missing(self)),
        }
    }
}

/// A part with its table type erased.
pub trait AnyPart: Sync {
    /// The part's name, which identifies it in reports of failures.
    fn name(&self) -> &'static str;

    /// The split that a release downloads it with.
    fn split(&self) -> &'static str;

    /// Returns `None` if the part is loaded.
    fn missing(&'static self) -> Option<Missing>;

    /// Loads the part. After a failure, the next call retries.
    fn load(&'static self) -> Loading<()>;
}

impl<T: Sync> AnyPart for LazyPart<T> {
    fn name(&self) -> &'static str {
        self.name
    }

    fn split(&self) -> &'static str {
        self.split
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

/// A part that must be loaded before an operation can proceed.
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

/// A [`LazyPart`] outside the main module: `lazy!(name in split: Table = value)`. Part names must be unique. Parts
/// of the same split are downloaded together.
#[cfg(feature = "split")]
#[macro_export]
macro_rules! lazy {
    ($name:ident in $split:ident: $table:ty = $value:expr) => {{
        #[$crate::helpers::wasm_split($split, fallible, wasm_split_path = $crate::helpers)]
        fn $name() -> Result<&'static $table, $crate::LoadFailed> {
            static TABLE: $table = $value;
            Ok(&TABLE)
        }
        $crate::LazyPart::in_split(stringify!($name), stringify!($split), || Box::pin($name()))
    }};
}

/// A [`LazyPart`] of a build that is not split: `lazy!(name in split: Table = value)`.
#[cfg(not(feature = "split"))]
#[macro_export]
macro_rules! lazy {
    ($name:ident in $split:ident: $table:ty = $value:expr) => {{
        static TABLE: $table = $value;
        $crate::LazyPart::in_main(stringify!($name), stringify!($split), &TABLE)
    }};
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::task::{Context, Poll, Waker};

    use super::{AnyPart, LazyPart, LoadFailed, Missing};

    fn load(part: &'static dyn AnyPart) -> Poll<Result<(), LoadFailed>> {
        part.load().as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }

    #[test]
    fn a_part_is_missing_until_an_attempt_to_load_it_succeeds() {
        static IS_ONLINE: AtomicBool = AtomicBool::new(false);
        static PART: LazyPart<u8> = LazyPart::in_split("seven", "numbers", || {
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
        static PART: LazyPart<u8> = LazyPart::in_main("seven", "numbers", &7);
        assert_eq!(PART.get(), Ok(&7));
    }
}
