//! Compiles a script and runs its handlers.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use netsplit_sim::describe::shown_key;
use netsplit_sim::history::{Function, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_words::say;
use rhai::{AST, CallFnOptions, Dynamic, Engine, FuncArgs, INT, Map, Position, Scope};

use crate::data::Data;
use crate::equality;
use crate::functions::{self, Running, number_of};
use crate::lines;
use crate::mistake::ScriptError;
use crate::names::Names;
use crate::property::Expected;
use crate::text::line_of;
use crate::turn::{Effect, Request, Turn};

/// Maximum number of interpreter operations per handler call: far more than legitimate handlers need, yet
/// under a tenth of a second.
const STEPS: u64 = 200_000;

/// A protocol written as a script.
pub struct Script {
    text: String,
    engine: Engine,
    /// A second engine that traces executed lines, created on first use.
    noting: OnceCell<Engine>,
    ast: AST,
    names: Rc<Names>,
    running: Rc<RefCell<Running>>,
}

/// The result of running a handler.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Done {
    /// The requested effects, in order.
    pub effects: Vec<Effect>,
    /// Whether the handler used its random draw.
    pub drew: bool,
}

impl Script {
    /// Compiles a script, or returns the error in it.
    pub fn new(text: &str) -> Result<Self, ScriptError> {
        if text.chars().count() > limits::CODE {
            let what = say!("a script can have at most {most} characters", most = limits::CODE);
            return Err(ScriptError::at(Position::NONE, what));
        }
        let running = Rc::new(RefCell::new(Running::default()));
        let engine = language(&running);
        let ast = engine.compile(text).map_err(|error| ScriptError::in_reading(text, &error))?;
        let mut scope = Scope::new();
        engine.run_ast_with_scope(&mut scope, &ast)?;
        let constants: BTreeMap<String, Dynamic> =
            scope.iter().map(|(name, _, value)| (name.to_owned(), value)).collect();
        let names = Rc::new(Names::of(text, &ast, &constants)?);
        running.replace(Running { names: Rc::clone(&names), constants, ..Running::default() });
        let ast = ast.clone_functions_only();
        Ok(Self { text: text.to_owned(), engine, noting: OnceCell::new(), ast, names, running })
    }

    /// The source code.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The names that the script uses.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// Handles the start of a server.
    pub fn start(&self, state: &mut Data, turn: Turn) -> Result<Done, ScriptError> {
        if self.ast.iter_functions().any(|function| function.name == "start") {
            self.handle("start", (), state, turn)
        } else {
            Ok(Done::default())
        }
    }

    /// Handles a message.
    pub fn on_message(
        &self,
        (from, message, body): (NodeId, u8, &Data),
        state: &mut Data,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        let name = &self.names.messages[usize::from(message)];
        self.handle(&["on_", name].concat(), (number_of(from), body.value().clone()), state, turn)
    }

    /// Handles an expired timer.
    pub fn on_timer(&self, timer: u8, state: &mut Data, turn: Turn) -> Result<Done, ScriptError> {
        let name = &self.names.timers[usize::from(timer)];
        self.handle(&["on_", name].concat(), (), state, turn)
    }

    /// Handles a client request.
    pub fn on_request(&self, request: Request, state: &mut Data, turn: Turn) -> Result<Done, ScriptError> {
        if self.names.functions.is_empty() {
            return Ok(Done::default());
        }
        self.handle("on_request", (asked(request),), state, turn)
    }

    /// Whether a property currently holds. `nodes` lists the states of all running servers, each with its
    /// number as `id`.
    pub fn holds(&self, property: usize, nodes: Data) -> Result<bool, ScriptError> {
        let property = &self.names.properties[property];
        self.running.borrow_mut().turn = None;
        let mut nothing = Dynamic::UNIT;
        let found = self.call(&self.engine, &property.function, (nodes.into_value(),), &mut nothing)?;
        found.as_bool().map(|found| found != (property.expected == Expected::Never)).map_err(|kind| {
            let name = &property.function;
            ScriptError::at(Position::NONE, say!("{name} must return true or false, not {kind}", name, kind))
        })
    }

    fn handle(
        &self,
        function: &str,
        arguments: impl FuncArgs,
        state: &mut Data,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        self.running.borrow_mut().turn = Some(turn);
        let mut this = std::mem::take(state).into_value();
        let engine = if lines::are_noted() {
            self.noting.get_or_init(|| lines::noting(language(&self.running)))
        } else {
            &self.engine
        };
        let ended = self.call(engine, function, arguments, &mut this);
        let mut running = self.running.borrow_mut();
        running.turn = None;
        let done =
            Done { effects: std::mem::take(&mut running.effects), drew: std::mem::take(&mut running.drew) };
        // Store the state even after an error, so that it can be inspected.
        let kept = Data::new(this).map(|kept| *state = kept);
        let _what_it_returns = ended?;
        kept.map_err(|what| self.in_function(function, ScriptError::at(Position::NONE, what)))?;
        Ok(done)
    }

    fn call(
        &self,
        engine: &Engine,
        function: &str,
        arguments: impl FuncArgs,
        this: &mut Dynamic,
    ) -> Result<Dynamic, ScriptError> {
        let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(this);
        let ended = engine.call_fn_with_options(options, &mut Scope::new(), &self.ast, function, arguments);
        ended.map_err(|error| self.in_function(function, error.into()))
    }

    /// Attributes an error without a position to the function that was running.
    fn in_function(&self, function: &str, mistake: ScriptError) -> ScriptError {
        let line =
            if mistake.line == 0 { line_of(&self.text, function) + 1 } else { usize::from(mistake.line) };
        ScriptError { line: u16::try_from(line).unwrap_or(0), column: mistake.column.max(1), ..mistake }
    }
}

impl fmt::Debug for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Script").field(&self.names.title).finish()
    }
}

/// A Rhai engine with the server API, and with limits for untrusted scripts.
fn language(running: &Rc<RefCell<Running>>) -> Engine {
    let mut engine = Engine::new();
    engine
        .set_max_operations(STEPS)
        .set_max_call_levels(24)
        .set_max_expr_depths(48, 32)
        .set_max_functions(200)
        .set_max_variables(200)
        .set_max_string_size(10_000)
        .set_max_array_size(5_000)
        .set_max_map_size(5_000)
        .disable_symbol("eval")
        .on_print(|_| {})
        .on_debug(|_, _, _| {});
    equality::register(&mut engine);
    functions::register(&mut engine, running);
    engine
}

/// A request as scripts see it.
fn asked(Request { client, number, operation }: Request) -> Map {
    let name = match operation.function {
        Function::Read => "read",
        Function::Write => "write",
        Function::Cas => "cas",
        Function::Add => "add",
        Function::Remove => "remove",
    };
    let mut request = Map::new();
    request.insert("client".into(), number_of(client).into());
    request.insert("number".into(), INT::from(number).into());
    request.insert("op".into(), name.into());
    request.insert("key".into(), shown_key(operation.key).into());
    request.insert("value".into(), value(operation.value));
    request.insert("expected".into(), value(operation.expected));
    request
}

fn value(value: Value) -> Dynamic {
    match value {
        Value::Absent => Dynamic::UNIT,
        Value::Number(number) => number.into(),
    }
}

#[cfg(test)]
mod tests;
