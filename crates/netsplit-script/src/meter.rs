//! The work budget of one handler call. Work is counted, not timed, so that a script stops at the same point
//! on every machine.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use netsplit_words::say;
use rhai::{Array, Blob, Dynamic, EvalAltResult, FnPtr, ImmutableString, Map, Position};

use crate::data;

pub(crate) type RhaiResult<T = ()> = Result<T, Box<EvalAltResult>>;

/// The budget. A unit is about ten nanoseconds of a desktop processor.
const BUDGET: u64 = 6_500_000;
/// The cost of one interpreter operation.
pub(crate) const OPERATION: u64 = 10;
/// The cost of a map entry, without its value.
const ENTRY: u64 = 8;
/// The cost of an item of a list.
const ITEM: u64 = 3;
/// The bytes of a string that cost one unit.
pub(crate) const BYTES: usize = 16;
/// Maximum length of a list.
const LENGTH: u64 = 65_536;
/// Maximum nesting of lists, maps and closures. Copying and printing them is recursive.
const DEPTH: usize = 100;
/// Maximum cost of the arguments bound by `curry`. Rhai copies them at every call, where they cannot be counted.
const CURRIED: u64 = 256;

/// Counts the work of the running handler.
#[derive(Default)]
pub(crate) struct Meter {
    used: Cell<u64>,
    /// The length of the longest string so far.
    longest: Cell<u64>,
    /// Where work was last charged. Rhai drops the position of an error that cannot be caught.
    pub(crate) position: Cell<Option<Position>>,
    /// The variables that this handler's closures have captured.
    captured: RefCell<Vec<Dynamic>>,
    /// The fields that properties share, by address.
    shared: RefCell<BTreeMap<*const Dynamic, Weighed>>,
}

/// A value that never changes, and what weighing it charges.
struct Weighed {
    /// Keeps the address from being reused.
    _value: Dynamic,
    cost: u64,
    longest: u64,
}

impl Meter {
    /// Adds work, and fails once the budget is spent.
    pub(crate) fn charge(&self, units: u64) -> RhaiResult {
        self.used.set(self.used.get().saturating_add(units));
        if self.used.get() <= BUDGET {
            return Ok(());
        }
        Err(fatal(say!(
            "this exceeds the work limit of one handler; look for an endless loop, or a large list that is copied or searched in a loop"
        )))
    }

    /// The work of the running handler so far.
    pub(crate) fn used(&self) -> u64 {
        self.used.get().min(BUDGET)
    }

    /// Charges for copying or scanning a value, checks its limits, and returns the cost.
    pub(crate) fn weigh(&self, value: &Dynamic) -> RhaiResult<u64> {
        let before = self.used.get();
        self.weigh_at(value, 0)?;
        Ok(self.used.get() - before)
    }

    fn weigh_at(&self, value: &Dynamic, depth: usize) -> RhaiResult {
        if depth > DEPTH {
            return Err(fatal(&say!(
                "lists and maps can be nested at most {most} levels deep",
                most = DEPTH
            )));
        }
        if value.is_shared()
            && let Some(known) = self.shared.borrow().get(&address(value))
        {
            self.longest.set(self.longest.get().max(known.longest));
            return self.charge(known.cost);
        }
        let item = |item: &Dynamic| if item.is_int() { Ok(()) } else { self.weigh_at(item, depth + 1) };
        if let Some(items) = value.read_lock::<Array>() {
            self.charge_items(items.len() as u64)?;
            items.iter().try_for_each(item)
        } else if let Some(map) = value.read_lock::<Map>() {
            self.charge(ENTRY + map.keys().map(|key| ENTRY + (key.len() / BYTES) as u64).sum::<u64>())?;
            map.values().try_for_each(item)
        } else if let Some(bytes) = bytes_in(value) {
            self.charge_bytes(bytes as u64)
        } else if let Some(function) = value.read_lock::<FnPtr>() {
            self.weigh_function(&function, depth)
        } else {
            // A character may be assigned into a string, which rebuilds the string.
            self.charge(if value.is_char() && depth == 0 { self.longest.get() } else { 0 })
        }
    }

    fn weigh_function(&self, function: &FnPtr, depth: usize) -> RhaiResult {
        let mut curried = 0;
        for argument in function.iter_curry() {
            let before = self.used.get();
            self.charge(ENTRY)?;
            self.weigh_at(argument, depth + 1)?;
            // A captured variable is shared, not copied.
            curried += if argument.is_shared() { 0 } else { self.used.get() - before };
        }
        // A closure holds copies of the constants that it reads, and is charged when it reads them.
        if curried > CURRIED && !function.is_anonymous() {
            return Err(fatal(say!("this exceeds the size limit of curry; use a closure instead")));
        }
        Ok(())
    }

    /// Charges for a list of this length, without what its items contain, and checks its limit.
    pub(crate) fn charge_items(&self, items: u64) -> RhaiResult {
        if items > LENGTH {
            return Err(fatal(&say!("a list can have at most {most} items", most = LENGTH)));
        }
        self.charge(ENTRY + ITEM * items)
    }

    /// Charges for a string of this length, and checks its limit.
    pub(crate) fn charge_bytes(&self, bytes: u64) -> RhaiResult {
        if bytes > data::MOST as u64 {
            return Err(fatal(&say!("a string can have at most {most} bytes", most = data::MOST)));
        }
        self.longest.set(self.longest.get().max(bytes));
        self.charge(1 + bytes / BYTES as u64)
    }

    /// Makes a list or a map free to copy and to weigh, although it is charged as before. It must be a field of
    /// an item of a list, and must not change.
    pub(crate) fn share(&self, field: Dynamic) -> Dynamic {
        let scales = Self::default();
        if !(field.is_array() || field.is_map()) || scales.weigh_at(&field, 2).is_err() {
            return field;
        }
        let field = field.into_shared();
        let weighed =
            Weighed { _value: field.clone(), cost: scales.used.get(), longest: scales.longest.get() };
        self.shared.borrow_mut().insert(address(&field), weighed);
        field
    }

    /// Forgets a field that is no longer shared.
    pub(crate) fn unshare(&self, field: &Dynamic) {
        self.shared.borrow_mut().remove(&address(field));
    }

    /// Forgets all shared fields.
    pub(crate) fn unshare_all(&self) {
        self.shared.take();
    }

    /// Records the variables that a new closure has captured.
    pub(crate) fn track(&self, closure: &FnPtr) {
        self.captured.borrow_mut().extend(closure.iter_curry().filter(|it| it.is_shared()).cloned());
    }

    /// Starts a new budget. Captured variables stay alive, for closures that the top level defines.
    pub(crate) fn reset(&self) {
        self.used.set(0);
        self.longest.set(0);
        self.position.take();
        self.captured.take();
    }

    /// Empties the captured variables after a handler. A closure that captures itself would otherwise leak,
    /// and dropping a long chain of closures would overflow the stack.
    pub(crate) fn release(&self) {
        for variable in self.captured.borrow_mut().iter_mut() {
            if let Some(mut value) = variable.write_lock::<Dynamic>() {
                *value = Dynamic::UNIT;
            }
        }
        self.reset();
    }
}

fn address(value: &Dynamic) -> *const Dynamic {
    value.read_lock::<Dynamic>().map_or(std::ptr::null(), |inner| &raw const *inner)
}

/// The length of a string or a blob.
pub(crate) fn bytes_in(value: &Dynamic) -> Option<usize> {
    let string = value.read_lock::<ImmutableString>().map(|string| string.len());
    string.or_else(|| value.read_lock::<Blob>().map(|blob| blob.len()))
}

/// An error that a script's `catch` cannot intercept.
pub(crate) fn fatal(message: &str) -> Box<EvalAltResult> {
    EvalAltResult::ErrorTerminated(message.into(), Position::NONE).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_field_is_charged_like_a_copy() {
        let field: Dynamic =
            rhai::Engine::new().eval("[1, #{ name: `longer than sixteen bytes` }]").expect("a value");
        let (plain, sharing) = (Meter::default(), Meter::default());
        let shared = sharing.share(field.clone());
        assert!(shared.is_shared());
        assert_eq!(sharing.weigh(&shared).ok(), plain.weigh(&field).ok());
        assert_eq!(sharing.longest, plain.longest);
    }
}
