//! The functions and variables available to scripts in addition to Rhai's built-ins.

use std::any::TypeId;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;
use netsplit_sim::note;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use rhai::{Array, Dynamic, Engine, INT, ImmutableString, Map};

use crate::data::Data;
use crate::draws::{Choices, Timeout};
use crate::meter::{self, Meter, RhaiResult};
use crate::names::Names;
use crate::own_lines::{self, Overview};
use crate::property::{Finding, Scene};
use crate::script::{Done, Handled};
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
    /// The handler's calls of `random`, if they are wanted.
    pub(crate) timeouts: Option<Vec<Timeout>>,
    /// Set while a search chooses the draws.
    pub(crate) choices: Option<Choices>,
    /// What the handler has printed, as arguments for `{text}`.
    pub(crate) printed: Vec<u64>,
    /// What the running property can see.
    pub(crate) scene: Option<Rc<Scene>>,
    /// Set when the running property calls `fail` or `not_checked`.
    pub(crate) failure: Option<Finding>,
    pub(crate) looked_at: Cell<LookedAt>,
    /// Whether the running handler may call `impossible`.
    pub(crate) may_refuse: bool,
    /// Set when it has.
    pub(crate) refusal: Option<Finding>,
    /// Set during the trial of one of the script's own lines.
    pub(crate) overview: Option<Overview>,
    /// Whether the running code may look at that.
    pub(crate) is_inspecting: bool,
}

/// The most that the running function has read, which says when its result can be used again.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LookedAt {
    #[default]
    States,
    Event,
    TimeOrDisks,
}

type Shared = Rc<RefCell<Running>>;

/// Maximum number of effects per handler call.
const EFFECTS: usize = 500;
/// Sending fails while more than this many messages and timers are pending.
const UNDER_WAY: usize = 20_000;
/// Sending fails if a message's size times the number of pending messages exceeds this, which bounds their memory.
const BYTES_UNDER_WAY: usize = 32 << 20;
/// Maximum number of lines that one handler prints. Further lines are omitted.
const PRINTED: usize = 20;
/// Maximum timer duration: one minute, in milliseconds.
pub(crate) const LONGEST: INT = 60_000;

/// Registers the functions and variables available to a server.
pub(crate) fn register(engine: &mut Engine, running: &Shared, meter: &Rc<Meter>) {
    sending(engine, running);
    timers(engine, running);
    chance(engine, running, meter);
    saying(engine, running);
    giving_up(engine, running);
    printing(engine, running);
    answering(engine, running);
    own_lines::register(engine, running, meter);
    variables(engine, running, meter);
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

    /// A random number below `span`.
    fn draw(&mut self, span: u64) -> RhaiResult<u64> {
        let value = self.turn()?.draw.below(span);
        Ok(self.choices.as_mut().map_or(value, |choices| choices.next(span, value)))
    }

    /// The effects of an earlier call, with the draws that the handler would make in this turn.
    pub(crate) fn draw_again(&mut self, handled: &Handled, turn: Turn) -> RhaiResult<Done> {
        let mut effects = handled.effects.clone();
        self.turn = Some(turn);
        for Timeout { effect, millis } in &handled.timeouts {
            let (low, high) = (millis.start().unsigned_abs(), millis.end().unsigned_abs());
            let drawn = SimDuration::from_millis(low + self.draw(high - low + 1)?);
            if let Some(Effect::Start { after, .. }) = effects.get_mut(*effect) {
                *after = drawn;
            }
        }
        Ok(Done { effects, drew: !handled.timeouts.is_empty() })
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

    /// The index of the sentence that the arguments start with, and its values; `None` if the script does not
    /// contain it as a literal.
    fn sentence(&self, arguments: &[&mut Dynamic]) -> RhaiResult<Option<(u16, [i64; 4])>> {
        let template = arguments[0].to_string();
        let Some(index) = self.names.sentences.iter().position(|known| *known == template) else {
            return Ok(None);
        };
        let mut values = [0; 4];
        for ((value, placeholder), argument) in
            values.iter_mut().zip(template.split('{').skip(1)).zip(&arguments[1..])
        {
            *value = placeholder_value(placeholder, argument)?;
        }
        Ok(Some((index as u16, values)))
    }

    /// The reason that `fail` or `impossible` gives with these arguments.
    pub(crate) fn finding(&self, arguments: &[&mut Dynamic]) -> RhaiResult<Finding> {
        Ok(match self.sentence(arguments)? {
            Some((sentence, values)) => Finding::FailsWith(sentence, values),
            None => Finding::FailsWithText(note::text(arguments[0].to_string().trim_end_matches('.'))),
        })
    }

    /// Takes what the handler has asked for.
    pub(crate) fn end_turn(&mut self) -> Done {
        self.may_refuse = false;
        Done { effects: std::mem::take(&mut self.effects), drew: std::mem::take(&mut self.drew) }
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
        let (pending, bytes) = (self.turn()?.under_way + self.effects.len(), body.size());
        if pending * bytes > BYTES_UNDER_WAY {
            return Err(say!(
                "{pending} messages are in flight, too many to send {bytes} more bytes",
                pending,
                bytes
            )
            .into());
        }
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

/// `random(1, 6)`, `any(list)` and `list.shuffle()`.
fn chance(engine: &mut Engine, running: &Shared, meter: &Rc<Meter>) {
    let (shared, meter) = (Rc::clone(running), Rc::clone(meter));
    engine.register_fn("shuffle", move |list: &mut Array| -> RhaiResult<Array> {
        let mut running = shared.borrow_mut();
        running.drew = true;
        for last in (0..list.len()).rev() {
            meter.charge(2 + meter.weigh(&list[last])?)?;
            list.swap(last, running.draw(last as u64 + 1)? as usize);
        }
        Ok(list.clone())
    });
    let shared = Rc::clone(running);
    engine.register_fn("random", move |low: INT, high: INT| -> RhaiResult<INT> {
        let mut running = shared.borrow_mut();
        if high < low {
            return Err(say!("{high} is less than {low}", high, low).into());
        }
        let Some(span) = high.checked_sub(low) else {
            return Err(say!("{low} and {high} are too far apart; choose a smaller range", low, high).into());
        };
        running.drew = true;
        let effect = running.effects.len();
        running.timeouts.iter_mut().for_each(|all| all.push(Timeout { effect, millis: low..=high }));
        Ok(low + running.draw(span as u64 + 1)? as INT)
    });
    let shared = Rc::clone(running);
    engine.register_fn("any", move |list: Array| -> RhaiResult<Dynamic> {
        if list.is_empty() {
            return Ok(Dynamic::UNIT);
        }
        let mut running = shared.borrow_mut();
        running.drew = true;
        let place = running.draw(list.len() as u64)? as usize;
        Ok(list[place].clone())
    });
}

/// `say("{node} leads in term {n}.", me, this.term)`, and `fail`, which ends a property with such a sentence.
fn saying(engine: &mut Engine, running: &Shared) {
    for values in 0..=4 {
        let mut types = vec![TypeId::of::<Dynamic>(); 1 + values];
        types[0] = TypeId::of::<ImmutableString>();
        let shared = Rc::clone(running);
        engine.register_raw_fn("say", &types, move |_, arguments| {
            let mut running = shared.borrow_mut();
            let unknown = || say!("{function} needs a name in quotation marks here", function = "say");
            let (sentence, values) = running.sentence(arguments)?.ok_or_else(unknown)?;
            running.want(Effect::Say { sentence, values })
        });
        let shared = Rc::clone(running);
        engine.register_raw_fn("fail", &types, move |_, arguments| -> RhaiResult {
            let mut running = shared.borrow_mut();
            if running.scene.is_none() {
                return Err(say!("fail can only be used in a property").into());
            }
            running.failure = Some(running.finding(arguments)?);
            Err(meter::fatal(say!("fail can only be used in a property")))
        });
    }
}

/// `not_checked("Every member has crashed.")` and `not_yet("No round has ended.")`, which end a property without a
/// result.
fn giving_up(engine: &mut Engine, running: &Shared) {
    for (function, is_final) in [("not_checked", true), ("not_yet", false)] {
        let finding = if is_final { Finding::NotChecked } else { Finding::NotYet };
        let shared = Rc::clone(running);
        engine.register_fn(function, move |reason: ImmutableString| -> RhaiResult {
            let mut running = shared.borrow_mut();
            if running.scene.is_some() {
                running.failure = Some(finding(note::text(&reason)));
            }
            Err(meter::fatal(&say!("{function} can only be used in a property", function)))
        });
    }
}

/// Converts an argument of a sentence to what its placeholder expects.
fn placeholder_value(placeholder: &str, value: &Dynamic) -> RhaiResult<i64> {
    if placeholder.starts_with("text}") {
        return Ok(note::text(&Data::new(value.clone())?.to_string()) as i64);
    }
    let not_a_number = |kind| {
        say!("this placeholder needs a number, not {kind}; {text} takes any value", kind, text = "{text}")
    };
    value.as_int().map_err(|kind| not_a_number(kind).into())
}

/// `print(value)` and `debug(value)`.
fn printing(engine: &mut Engine, running: &Shared) {
    let print = |running: &Shared, line: &str| {
        let printed = &mut running.borrow_mut().printed;
        if printed.len() < PRINTED {
            printed.push(note::log_line(line));
        }
    };
    let shared = Rc::clone(running);
    engine.on_print(move |line| print(&shared, line));
    let shared = Rc::clone(running);
    engine.on_debug(move |line, _, _| print(&shared, line));
}

/// `reply(request, value)`, `refuse(request)`, `redirect(request, server)`.
fn answering(engine: &mut Engine, running: &Shared) {
    let answer = |running: &mut Running, request: &Map, answer: Reply| -> RhaiResult {
        let clients = running.turn()?.clients;
        let number = |name: &str| request.get(name).and_then(|number| number.as_int().ok());
        let client = number("client").and_then(index_of).filter(|index| *index < 1 << 15).map(NodeId::client);
        let client = client.filter(|client| client.index() < clients || client.is_user());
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

/// The script's constants, and the variables of handlers and properties.
fn variables(engine: &mut Engine, running: &Shared, meter: &Rc<Meter>) {
    let (shared, meter) = (Rc::clone(running), Rc::clone(meter));
    #[expect(deprecated, reason = "Rhai marks this as volatile, and its version is pinned")]
    engine.on_var(move |name, index, context| {
        // A nonzero index refers to one of the function's local variables.
        if index > 0 {
            return Ok(None);
        }
        let running = shared.borrow();
        let is_shadowed = running.scene.is_some() && context.scope().contains(name);
        let value =
            running.constants.get(name).cloned().or_else(|| running.variable(name).filter(|_| !is_shadowed));
        value.map(|value| meter.weigh(&value).map(|_| value)).transpose()
    });
}

impl Running {
    fn variable(&self, name: &str) -> Option<Dynamic> {
        let of_turn = self.turn.as_ref().map(|turn| (turn.now, turn.servers));
        let (now, servers) =
            of_turn.or_else(|| self.scene.as_ref().map(|scene| (scene.now, scene.states.len() as u16)))?;
        let (me, scene) = (self.turn.as_ref().map(|turn| number_of(turn.me)), self.scene.as_ref());
        let all_but =
            |one| (1..=INT::from(servers)).filter(|server| Some(*server) != one).collect::<Dynamic>();
        self.looked_at.set(self.looked_at.get().max(match name {
            "now" | "disks" | "crashed" => LookedAt::TimeOrDisks,
            "event" => LookedAt::Event,
            _ => LookedAt::States,
        }));
        Some(match name {
            "now" => now.into(),
            "majority" => INT::from(servers / 2 + 1).into(),
            "servers" => all_but(None),
            "me" => me?.into(),
            "others" => all_but(Some(me?)),
            "disks" => scene?.disks(&self.names.on_disk, false).into_value(),
            "crashed" => scene?.disks(&self.names.on_disk, true).into_value(),
            "event" => scene?.event.value().clone(),
            _ => return None,
        })
    }
}
