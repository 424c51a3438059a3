//! Traces which lines of a script execute. Tracing takes time, so it is enabled only on request.

use std::cell::RefCell;
use std::collections::BTreeSet;

use rhai::Engine;
use rhai::debugger::DebuggerCommand;

thread_local! {
    /// The lines executed so far; `None` unless tracing is on.
    static NOTED: RefCell<Option<BTreeSet<usize>>> = const { RefCell::new(None) };
}

/// The 1-based lines that the handlers of any server execute during `what`.
pub fn run_by(what: impl FnOnce()) -> BTreeSet<usize> {
    let mut lines = BTreeSet::new();
    trace(&mut lines, what);
    lines
}

/// Does the work, and adds the lines that the handlers of any server execute meanwhile.
pub fn trace<T>(lines: &mut BTreeSet<usize>, work: impl FnOnce() -> T) -> T {
    NOTED.set(Some(std::mem::take(lines)));
    let result = work();
    *lines = NOTED.take().unwrap_or_default();
    result
}

pub(crate) fn are_noted() -> bool {
    NOTED.with_borrow(Option::is_some)
}

/// Makes the engine record each line that it executes.
pub(crate) fn noting(mut engine: Engine) -> Engine {
    #[expect(deprecated, reason = "marked so because it may change, and the version is pinned")]
    engine.register_debugger(
        |_, debugger| debugger,
        |_, _, _, _, position| {
            NOTED.with_borrow_mut(|noted| {
                if let Some((noted, line)) = noted.as_mut().zip(position.line()) {
                    noted.insert(line);
                }
            });
            Ok(DebuggerCommand::StepInto)
        },
    );
    engine
}
