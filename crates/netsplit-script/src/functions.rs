//! The functions and variables available to scripts in addition to Rhai's built-ins.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use rhai::{Array, Dynamic, Engine, EvalAltResult, INT, ImmutableString, Map};

use crate::data::Data;
use crate::names::Names;
use crate::turn::{Effect, Reply, Turn};

/// The state that these functions share while a handler runs.
#[derive(Default)]
pub(crate) struct Running {
    pub(crate) names: Rc<Names>,
    /// The script's top-level definitions.
    pub(crate) constants: BTreeMap<String, Dynamic>,
    /// The current handler's context. Without one, the script can read but cannot cause effects.
    pub(crate) turn: Option<Turn>,
    pub(crate) effects: Vec<Effect>,
    pub(crate) drew: bool,
}

type Shared = Rc<RefCell<Running>>;
type RhaiResult<T = ()> = Result<T, Box<EvalAltResult>>;

/// Maximum number of effects per handler call.
const EFFECTS: usize = 500;
/// Sending fails while more than this many messages and timers are pending.
const UNDER_WAY: usize = 20_000;
/// Maximum timer duration: one minute, in milliseconds.
const LONGEST: INT = 60_000;

/// Registers the functions and variables available to a server.
pub(crate) fn register(engine: &mut Engine, running: &Shared) {
    sending(engine, running);
    timers(engine, running);
    chance(engine, running);
    saying(engine, running);
    answering(engine, running);
    variables(engine, running);
}

/// The number of a server or a client in scripts: n1 is 1.
pub(crate) fn number_of(id: NodeId) -> INT {
    INT::from(id.index()) + 1
}

/// Converts a script's 1-based number to an index, if it is in range. Scripts may pass any number.
pub fn index_of(number: INT) -> Option<u16> {
    number.checked_sub(1).and_then(|index| u16::try_from(index).ok())
}

impl Running {
    fn turn(&mut self) -> RhaiResult<&mut Turn> {
        self.turn.as_mut().ok_or_else(|| say!("this can only be used in a handler").into())
    }

    fn server(&mut self, number: INT) -> RhaiResult<NodeId> {
        let servers = self.turn()?.servers;
        let index = index_of(number).filter(|index| *index < servers);
        index
            .map(NodeId::server)
            .ok_or_else(|| say!("there is no server {number}; there are {servers}", number, servers).into())
    }

    fn want(&mut self, effect: Effect) -> RhaiResult {
        self.turn()?;
        if self.effects.len() == EFFECTS {
            return Err(say!("a handler can perform at most {most} actions", most = EFFECTS).into());
        }
        self.effects.push(effect);
        Ok(())
    }

    fn send(&mut self, to: &[INT], name: &str, body: Dynamic) -> RhaiResult {
        if self.turn()?.under_way > UNDER_WAY {
            return Err(say!(
                "more than {most} messages are in flight; perhaps each one triggers several more",
                most = UNDER_WAY
            )
            .into());
        }
        let message = position(&self.names.messages, name)?;
        let body = Rc::new(Data::new(body)?);
        for to in to {
            let to = self.server(*to)?;
            self.want(Effect::Send { to, message, body: Rc::clone(&body) })?;
        }
        Ok(())
    }
}

fn position(names: &[String], name: &str) -> RhaiResult<u8> {
    let place = names.iter().position(|known| known == name).and_then(|place| u8::try_from(place).ok());
    place.ok_or_else(|| say!("unknown name “{name}”", name).into())
}

fn numbers(list: &Array) -> RhaiResult<Vec<INT>> {
    let number = |item: &Dynamic| {
        item.as_int().map_err(|kind| say!("a server must be a number, not {kind}", kind).into())
    };
    list.iter().map(number).collect()
}

/// `send(to, "name", body)`, to one server or a list.
fn sending(engine: &mut Engine, running: &Shared) {
    let hand = || Rc::clone(running);
    let shared = hand();
    engine.register_fn("send", move |to: INT, name: ImmutableString, body: Dynamic| -> RhaiResult {
        shared.borrow_mut().send(&[to], &name, body)
    });
    let shared = hand();
    engine.register_fn("send", move |to: INT, name: ImmutableString| -> RhaiResult {
        shared.borrow_mut().send(&[to], &name, Dynamic::UNIT)
    });
    let shared = hand();
    engine.register_fn("send", move |to: Array, name: ImmutableString, body: Dynamic| -> RhaiResult {
        shared.borrow_mut().send(&numbers(&to)?, &name, body)
    });
    let shared = hand();
    engine.register_fn("send", move |to: Array, name: ImmutableString| -> RhaiResult {
        shared.borrow_mut().send(&numbers(&to)?, &name, Dynamic::UNIT)
    });
}

/// `after(ms, "name")`, `every(ms, "name")`, `stop("name")`.
fn timers(engine: &mut Engine, running: &Shared) {
    for (function, again) in [("after", false), ("every", true)] {
        let shared = Rc::clone(running);
        engine.register_fn(function, move |millis: INT, name: ImmutableString| -> RhaiResult {
            let mut running = shared.borrow_mut();
            let timer = position(&running.names.timers, &name)?;
            if !(1..=LONGEST).contains(&millis) {
                return Err(say!(
                    "a timer must run for 1 to {most} ms, not {millis}",
                    most = LONGEST,
                    millis
                )
                .into());
            }
            running.want(Effect::Start { timer, after: SimDuration::from_millis(millis as u64), again })
        });
    }
    let shared = Rc::clone(running);
    engine.register_fn("stop", move |name: ImmutableString| -> RhaiResult {
        let mut running = shared.borrow_mut();
        let timer = position(&running.names.timers, &name)?;
        running.want(Effect::Stop { timer })
    });
}

/// `random(1, 6)` and `any(list)`.
fn chance(engine: &mut Engine, running: &Shared) {
    let shared = Rc::clone(running);
    engine.register_fn("random", move |low: INT, high: INT| -> RhaiResult<INT> {
        let mut running = shared.borrow_mut();
        let Some(span) = high.checked_sub(low).filter(|span| *span >= 0) else {
            return Err(say!("{high} is less than {low}", high, low).into());
        };
        running.drew = true;
        Ok(low + running.turn()?.draw.below(span as u64 + 1) as INT)
    });
    let shared = Rc::clone(running);
    engine.register_fn("any", move |list: Array| -> RhaiResult<Dynamic> {
        if list.is_empty() {
            return Ok(Dynamic::UNIT);
        }
        let mut running = shared.borrow_mut();
        running.drew = true;
        let place = running.turn()?.draw.below(list.len() as u64) as usize;
        Ok(list[place].clone())
    });
}

/// `say("{node} leads in term {n}.", me, this.term)`.
fn saying(engine: &mut Engine, running: &Shared) {
    let say_that = |running: &Shared, text: &str, values: &[INT]| -> RhaiResult {
        let mut running = running.borrow_mut();
        let place = running.names.sentences.iter().position(|known| known == text);
        let sentence = place.and_then(|place| u16::try_from(place).ok()).unwrap_or(0);
        let mut all = [0; 4];
        all[..values.len()].copy_from_slice(values);
        running.want(Effect::Say { sentence, values: all })
    };
    let shared = Rc::clone(running);
    engine.register_fn("say", move |text: ImmutableString| say_that(&shared, &text, &[]));
    let shared = Rc::clone(running);
    engine.register_fn("say", move |text: ImmutableString, a: INT| say_that(&shared, &text, &[a]));
    let shared = Rc::clone(running);
    engine.register_fn("say", move |text: ImmutableString, a: INT, b: INT| say_that(&shared, &text, &[a, b]));
    let shared = Rc::clone(running);
    engine.register_fn("say", move |text: ImmutableString, a: INT, b: INT, c: INT| {
        say_that(&shared, &text, &[a, b, c])
    });
    let shared = Rc::clone(running);
    engine.register_fn("say", move |text: ImmutableString, a: INT, b: INT, c: INT, d: INT| {
        say_that(&shared, &text, &[a, b, c, d])
    });
}

/// `reply(request, value)`, `refuse(request)`, `redirect(request, server)`.
fn answering(engine: &mut Engine, running: &Shared) {
    let answer = |running: &mut Running, request: &Map, answer: Reply| -> RhaiResult {
        let clients = running.turn()?.clients;
        let number = |name: &str| request.get(name).and_then(|number| number.as_int().ok());
        let client = number("client").and_then(index_of).filter(|index| *index < clients).map(NodeId::client);
        let number = number("number").and_then(|number| u32::try_from(number).ok());
        let Some((client, number)) = client.zip(number) else {
            return Err(say!("this is not a client request").into());
        };
        running.want(Effect::Reply { client, number, answer })
    };
    let shared = Rc::clone(running);
    engine.register_fn("reply", move |request: Map, value: Dynamic| -> RhaiResult {
        let value = match value.as_int() {
            Ok(number) => Value::Number(number),
            Err(_) if value.is_unit() => Value::Absent,
            Err(kind) => return Err(say!("clients read and write numbers, not {kind}", kind).into()),
        };
        answer(&mut shared.borrow_mut(), &request, Reply::Done(value))
    });
    let shared = Rc::clone(running);
    engine.register_fn("refuse", move |request: Map| -> RhaiResult {
        answer(&mut shared.borrow_mut(), &request, Reply::Refused)
    });
    let shared = Rc::clone(running);
    engine.register_fn("redirect", move |request: Map, server: INT| -> RhaiResult {
        let mut running = shared.borrow_mut();
        let server = running.server(server)?;
        answer(&mut running, &request, Reply::Ask(server))
    });
}

/// `me`, `servers`, `others`, `majority`, `now`, and the script's constants.
fn variables(engine: &mut Engine, running: &Shared) {
    let shared = Rc::clone(running);
    #[expect(deprecated, reason = "marked so because it may change, and the version is pinned")]
    engine.on_var(move |name, index, _| {
        // A nonzero index refers to one of the function's local variables.
        if index > 0 {
            return Ok(None);
        }
        let running = shared.borrow();
        if let Some(constant) = running.constants.get(name) {
            return Ok(Some(constant.clone()));
        }
        let Some(turn) = &running.turn else { return Ok(None) };
        let (me, servers) = (number_of(turn.me), INT::from(turn.servers));
        let list =
            |numbers: &mut dyn Iterator<Item = INT>| Dynamic::from_array(numbers.map(Into::into).collect());
        Ok(match name {
            "me" => Some(me.into()),
            "now" => Some(turn.now.into()),
            "majority" => Some((servers / 2 + 1).into()),
            "servers" => Some(list(&mut (1..=servers))),
            "others" => Some(list(&mut (1..=servers).filter(|server| *server != me))),
            _ => None,
        })
    });
}
