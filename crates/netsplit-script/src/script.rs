//! Compiles a script and runs its handlers.

mod acting;
mod handling;
mod memo;
mod observing;

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

use crate::mistake::unquoted_field;
use netsplit_sim::describe::sequence_facts::OwnLine;
use netsplit_sim::describe::shown_key;
use netsplit_sim::history::{Function, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;
use rhai::{AST, Dynamic, Engine, FuncArgs, INT, Map, OptimizationLevel, Position, Scope};

pub(crate) use self::memo::Handled;
use self::memo::{Memo, Watched};
use self::observing::Observer;
use crate::calls::CallGraph;
use crate::contract::Contract;
use crate::data::Data;
use crate::draws::Choices;
use crate::functions::{self, Running, number_of};
use crate::instrument::{self, Markers};
use crate::interpreter::Interpreter;
use crate::library::Library;
use crate::lint::Usage;
use crate::meter::{Meter, OPERATION};
use crate::mistake::ScriptError;
use crate::names::Names;
use crate::node_list::NodeList;
use crate::own_lines;
use crate::show::{SHOW, Show};
use crate::text::{first, start_of};
use crate::turn::{Effect, Request, Turn};
use crate::working_copy::WorkingCopy;

/// The handler that runs before `start` if the disk is empty.
const FIRST_BOOT: &str = "first_boot";
/// The function that runs before the properties and maintains their `this`.
pub(crate) const REMEMBER: &str = "remember";

/// A protocol written as a script.
pub struct Script {
    text: String,
    engine: Interpreter,
    /// A second engine that traces executed lines, created on first use.
    noting: OnceCell<Interpreter>,
    /// The functions, compiled with their `markers`.
    ast: AST,
    markers: Markers,
    names: Rc<Names>,
    usage: Usage,
    calls: CallGraph,
    contract: Rc<Contract>,
    /// How to call `remember`, if the script has it, and each of the properties.
    remember: Option<Observer>,
    properties: Vec<Observer>,
    nodes: RefCell<NodeList>,
    shared_nodes: RefCell<NodeList>,
    /// The `this` of each server, and that of the properties.
    states: RefCell<BTreeMap<NodeId, WorkingCopy>>,
    memory: RefCell<WorkingCopy>,
    memo: RefCell<Memo>,
    watched_states: RefCell<BTreeMap<NodeId, Watched>>,
    /// The handlers that do not read the clock.
    repeatable: BTreeSet<String>,
    draws_only_timeouts: bool,
    observes: bool,
    reads_disks: bool,
    /// `None` if the observers may read any field of the event.
    event_fields: Option<BTreeSet<String>>,
    show: Option<Show>,
    own_lines: Vec<OwnLine>,
    server_fields: Vec<String>,
    warnings: Vec<ScriptError>,
    running: Rc<RefCell<Running>>,
    meter: Rc<Meter>,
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
        // Code that is copied from slides and web pages is often indented with no-break spaces.
        let script =
            Self::compile(text).or_else(|_| Self::compile(&text.replace(['\u{a0}', '\u{202f}'], " ")))?;
        Ok(Self { text: text.to_owned(), ..script })
    }

    fn compile(text: &str) -> Result<Self, ScriptError> {
        let (running, meter) = (Rc::default(), Rc::default());
        let (mut engine, library) = language(&running, &meter);
        let written = parse(&mut engine, text, OptimizationLevel::None)?;
        instrument::check_constants(&written)?;
        // Names are numbered as they appear after constant folding, and digests depend on their numbers.
        let folded = parse(&mut engine, text, OptimizationLevel::Simple)?;
        let (usage, markers) = (Usage::of(&written), Markers::of(text, &written, &library));
        usage.check_properties(text, &written)?;

        // Markers make expressions deeper.
        engine.set_optimization_level(OptimizationLevel::None).set_max_expr_depths(144, 96);
        let marked = markers.apply(text);
        let ast = engine
            .compile(&marked)
            .map_err(|error| markers.locate(ScriptError::in_reading(&marked, &error)))?;
        let mut scope = Scope::new();
        engine.run_ast_with_scope(&mut scope, &ast).map_err(|error| {
            let advice = unquoted_field(text, &error);
            let error = markers.locate(error.into());
            ScriptError { what: advice.unwrap_or(error.what), ..error }
        })?;
        meter.reset();
        let constants: BTreeMap<String, Dynamic> =
            scope.iter().map(|(name, _, value)| (name.to_owned(), value)).collect();
        let names = Rc::new(Names::of(text, &folded, &constants, &usage)?);
        let contract = Rc::new(Contract::of(text, &written, &constants)?);
        contract.register(&mut engine);
        let mut warnings = usage.warnings(text, &written, &names);
        let entries = constants.get(SHOW).and_then(|it| it.as_map_ref().ok());
        // Before this name was reserved, scripts could use it for a map of their own.
        let show = entries.filter(|entries| !usage.uses(SHOW) || Show::is_meant(entries)).map(|entries| {
            let (show, remarks) = Show::read(&entries, &names);
            warnings.extend(remarks.into_iter().map(|what| ScriptError::at(first(text, "const SHOW"), what)));
            show
        });
        running.replace(Running { names: Rc::clone(&names), constants, ..Running::default() });
        let calls = CallGraph::of(&written);
        let observer = |function: &str| Observer::of(function, &written, &calls);
        let remember = usage.has_hook(&written, REMEMBER, 1).then(|| observer(REMEMBER));
        let handlers = written.iter_functions().map(|it| it.name).filter(|name| name.starts_with("on_"));
        let repeatable =
            handlers.filter(|name| !calls.reached([*name]).contains("now")).map(str::to_owned).collect();
        let reads_disks = usage.uses("disks") || usage.uses("crashed");
        let mut script = Self {
            text: text.to_owned(),
            observes: remember.is_some() || reads_disks || usage.uses("event"),
            reads_disks,
            event_fields: Some(BTreeSet::new()),
            memo: RefCell::default(),
            watched_states: RefCell::default(),
            repeatable,
            draws_only_timeouts: crate::draws::are_only_timeouts(&written),
            remember,
            properties: names.properties.iter().map(|property| observer(&property.function)).collect(),
            nodes: RefCell::default(),
            shared_nodes: NodeList::with_shared_fields(Rc::clone(&meter)).into(),
            states: RefCell::default(),
            memory: RefCell::default(),
            engine: Interpreter::new(engine),
            noting: OnceCell::new(),
            ast: ast.clone_functions_only(),
            markers,
            server_fields: own_lines::server_fields(&written, &names),
            own_lines: own_lines::find(text, &written, &usage),
            show,
            warnings,
            names,
            usage,
            calls,
            contract,
            running,
            meter,
        };
        if script.usage.uses("event") {
            script.event_fields = script.fields_read(&Vec::from_iter(0..script.properties.len()));
        }
        Ok(script)
    }

    /// Places where the script probably does not do what its author meant.
    pub fn warnings(&self) -> &[ScriptError] {
        &self.warnings
    }

    /// Whether properties see more than the states of the running servers, and so need a whole [`Scene`](crate::property::Scene).
    pub fn observes(&self) -> bool {
        self.observes
    }

    /// Takes the lines that the last handler printed, as arguments for `{text}`. Properties cannot print.
    pub fn take_printed(&self) -> Vec<u64> {
        std::mem::take(&mut self.running.borrow_mut().printed)
    }

    /// The source code.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The names that the script uses.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// What the script asks the stage to show.
    pub fn show(&self) -> Option<&Show> {
        self.show.as_ref()
    }

    /// The items of a list that the script defines as a constant. Any other value is a single item.
    pub fn constant(&self, name: &str) -> Option<Vec<String>> {
        let value = self.running.borrow().constants.get(name)?.clone();
        let items = value.as_array_ref().map(|items| items.iter().map(ToString::to_string).collect());
        Some(items.unwrap_or_else(|_| vec![value.to_string()]))
    }

    /// The lines of the statements in each function that handlers can reach.
    pub fn statements(&self) -> BTreeMap<String, BTreeSet<usize>> {
        self.calls.lines_from(|name| name.starts_with("on_") || name == "start" || name == FIRST_BOOT)
    }

    /// If the checks of an exercise set a deadline for `finally_` properties: its earliest start, and its length.
    pub fn deadline(&self) -> Option<(SimTime, SimDuration)> {
        self.contract.deadline
    }

    /// Whether a handler or a property reads `now`.
    pub fn reads_clock(&self) -> bool {
        self.usage.uses("now")
    }

    /// Whether random draws affect nothing but the durations of timers.
    pub fn draws_only_durations(&self) -> bool {
        crate::draws::are_only_durations(&self.ast)
    }

    /// Runs a handler whose first draws have these values. Also returns the span and the value of each of its draws.
    pub fn with_draws<T>(&self, given: Vec<u64>, handler: impl FnOnce() -> T) -> (T, Vec<(u64, u64)>) {
        self.running.borrow_mut().choices = Some(Choices { given, made: Vec::new() });
        let result = handler();
        (result, self.running.borrow_mut().choices.take().map(|choices| choices.made).unwrap_or_default())
    }

    /// Whether the script has a handler for a boot with an empty disk.
    pub fn has_first_boot(&self) -> bool {
        self.usage.has_hook(&self.ast, FIRST_BOOT, 0)
    }

    /// Handles a boot with an empty disk: runs `first_boot`, then `start`, as one step.
    pub fn first_boot(&self, state: &mut Data, turn: Turn) -> Result<Done, ScriptError> {
        let mut done = self.handle(FIRST_BOOT, (), state, turn.clone())?;
        // Continue with the same source of randomness, or `start` would draw the same numbers.
        let turn = self.running.borrow_mut().turn.take().unwrap_or(turn);
        let started = self.start(state, turn)?;
        done.effects.extend(started.effects);
        Ok(Done { drew: done.drew || started.drew, ..done })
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

    fn call(
        &self,
        engine: &Interpreter,
        function: &str,
        arguments: impl FuncArgs,
        this: &mut Dynamic,
    ) -> Result<Dynamic, ScriptError> {
        let mut values = Vec::new();
        arguments.parse(&mut values);
        engine.call(&self.ast, function, this, &mut values).map_err(|error| {
            let error = ScriptError::from(error);
            match self.meter.position.get() {
                _ if error.line > 0 => self.markers.locate(error),
                None | Some(Position::NONE) => ScriptError::at(start_of(&self.text, function), error.what),
                Some(last) => self.markers.locate(ScriptError::at(last, error.what)),
            }
        })
    }
}

impl fmt::Debug for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Script").field(&self.names.title).finish()
    }
}

/// A Rhai engine with the server API. The meter replaces Rhai's size limits, which add up over nested values
/// and so over all the servers that a property sees.
fn language(running: &Rc<RefCell<Running>>, meter: &Rc<Meter>) -> (Engine, Library) {
    let mut engine = Engine::new();
    let shared = Rc::clone(meter);
    engine
        // The manual promises 24 below the handler.
        .set_max_call_levels(25)
        .set_max_expr_depths(48, 32)
        .set_max_functions(200)
        .set_max_variables(200)
        .disable_symbol("eval")
        .on_progress(move |_| {
            shared.charge(OPERATION).err().map(|error| ScriptError::from(error).what.into())
        });
    let library = Library::register(&mut engine, meter);
    functions::register(&mut engine, running, meter);
    (engine, library)
}

fn parse(engine: &mut Engine, text: &str, level: OptimizationLevel) -> Result<AST, ScriptError> {
    // Constant folding joins strings before the meter runs.
    let ast = engine.set_optimization_level(level).set_max_string_size(limits::CODE).compile(text);
    engine.set_max_string_size(0);
    ast.map_err(|error| ScriptError::in_reading(text, &error))
}

impl From<Request> for Data {
    fn from(request: Request) -> Self {
        Self::new(asked(request).into()).unwrap_or_default()
    }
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
mod error_tests;
#[cfg(test)]
mod limit_tests;
#[cfg(test)]
mod tests;
