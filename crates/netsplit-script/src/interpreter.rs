//! A Rhai engine that keeps its function lookups from one call to the next. `Engine::call_fn` starts with an
//! empty cache each time, and a handler is too short to fill it.

use std::cell::RefCell;

use rhai::{AST, Caches, Dynamic, Engine, EvalAltResult, EvalContext, Scope};

use crate::meter::RhaiResult;

/// An engine for the functions of one script.
pub(crate) struct Interpreter {
    engine: Engine,
    caches: RefCell<Caches>,
}

impl Interpreter {
    pub(crate) fn new(engine: Engine) -> Self {
        Self { engine, caches: RefCell::default() }
    }

    /// Calls a function of `ast`, which must be the same tree in every call.
    pub(crate) fn call(
        &self,
        ast: &AST,
        function: &str,
        this: &mut Dynamic,
        arguments: &mut [Dynamic],
    ) -> RhaiResult<Dynamic> {
        let (mut global, mut scope) = (self.engine.new_global_runtime_state(), Scope::new());
        global.lib.push(ast.shared_lib().clone());
        let caches = &mut self.caches.borrow_mut();
        let mut context = EvalContext::new(&self.engine, &mut global, caches, &mut scope, None);
        let mut arguments = Vec::from_iter([this].into_iter().chain(arguments));
        context.call_fn_raw(function, true, true, &mut arguments).or_else(|error| match *error {
            EvalAltResult::Exit(value, _) => Ok(value),
            _ => Err(error),
        })
    }
}
