//! Rhai's built-in functions, each with a cost and a bound.
//!
//! A function that is not listed here is charged for scanning its first argument and for its result, so one
//! that a new version of Rhai adds is bounded too. Its other arguments were charged when they were read.

mod equality;
mod growth;
pub(crate) mod portable;
mod sorting;

use std::any::TypeId;
use std::collections::BTreeSet;
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

use netsplit_words::say;
use rhai::{Dynamic, Engine, FnPtr, FuncInfo, INT, Module, NativeCallContext};

use crate::meter::{self, Meter, OPERATION, RhaiResult};

/// The prefix of the wrapper that charges for a function.
pub(crate) const METERED: &str = "metered_";
const POINTER: &str = "metered_Fn";

/// Functions that need no wrapper: they take constant time, or charge for themselves.
const DIRECT: [&str; 13] = [
    "len", "is_empty", "push", "contains", "clear", "abs", "sign", "min", "max", "is_odd", "is_even",
    "is_zero", "range",
];
/// Functions that touch one item of a list or a map, and at most move the others.
const ONE_ITEM: [&str; 9] = ["get", "set", "pop", "shift", "insert", "remove", "append", "truncate", "take"];
/// Functions that change nothing, but that Rhai refuses to call on a constant such as `others`.
const UNDECLARED_PURE: [&str; 4] = ["get", "extract", "order", "order_desc"];
/// Functions that cannot give the same result on every machine.
const REMOVED: [&str; 2] = ["get_fn_metadata_list", "back_trace"];
/// Functions whose last argument is a value, where the other functions have only positions and lengths.
const STORES: [&str; 8] = ["set", "insert", "pad", "append", "reduce", "reduce_rev", "write_le", "write_be"];
/// The most parameters that a built-in function has.
const PARAMETERS: usize = 4;
/// Positions are clamped to this. It is beyond every list, and fits the 32-bit `usize` of WebAssembly.
const FAR: INT = 1 << 29;

/// The names of the built-in functions.
pub(crate) struct Library(BTreeSet<String>);

impl Library {
    /// Bounds the built-in functions of a new engine.
    pub(crate) fn register(engine: &mut Engine, meter: &Rc<Meter>) -> Self {
        let name = |function: FuncInfo<'_>| Some(function.metadata.name.to_string());
        let mut names = BTreeSet::from_iter(engine.collect_fn_metadata(None, name, true));
        // Operators and getters cannot be renamed.
        names.retain(|name| name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_'));
        for name in names.iter().filter(|name| !DIRECT.contains(&name.as_str())) {
            (0..=PARAMETERS).for_each(|parameters| wrap(engine, name, parameters, meter));
        }
        markers(engine, meter);
        pointers(engine, Self(names.clone()));
        equality::register(engine, meter);
        growth::register(engine, meter);
        portable::register(engine);
        sorting::register(engine);
        engine.register_fn("sleep", |_: INT| -> RhaiResult {
            Err(say!(
                "a server cannot sleep; start a timer with after(100, \"name\") and continue in fn on_name()"
            )
            .into())
        });
        Self(names)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains(name)
    }

    pub(crate) fn is_metered(&self, name: &str) -> bool {
        self.has(name) && !DIRECT.contains(&name)
    }
}

/// The operators that [`instrument`](crate::instrument) inserts.
fn markers(engine: &mut Engine, meter: &Rc<Meter>) {
    let shared = Rc::clone(meter);
    engine.register_fn("+", move |ctx: NativeCallContext<'_>, copy: Dynamic| {
        shared.position.set(Some(ctx.call_position()));
        shared.weigh(&copy).map(|_| copy)
    });
    let shared = Rc::clone(meter);
    engine.register_fn("-", move |closure: FnPtr| {
        shared.track(&closure);
        closure
    });
}

/// Replaces `Fn`, whose pointer to a built-in function would bypass the wrapper.
fn pointers(engine: &mut Engine, library: Library) {
    engine.register_fn(POINTER, move |ctx: NativeCallContext<'_>, name: &str| -> RhaiResult<FnPtr> {
        let defines =
            |module: &Module| (0..=PARAMETERS).any(|count| module.get_script_fn(name, count).is_some());
        let is_wrapped = library.is_metered(name) && !ctx.iter_namespaces().any(defines);
        FnPtr::new([if is_wrapped { METERED } else { "" }, name].concat())
    });
}

fn wrap(engine: &mut Engine, name: &str, parameters: usize, meter: &Rc<Meter>) {
    let (meter, types) = (Rc::clone(meter), vec![TypeId::of::<Dynamic>(); parameters]);
    engine.register_raw_fn([METERED, name].concat(), types, move |ctx, arguments| {
        call(&ctx, arguments, &meter)
    });
}

fn call(ctx: &NativeCallContext<'_>, arguments: &mut [&mut Dynamic], meter: &Meter) -> RhaiResult<Dynamic> {
    let name = ctx.fn_name().trim_start_matches(METERED);
    meter.position.set(Some(ctx.call_position()));
    if REMOVED.contains(&name) {
        return Err(say!("there is no function {name}", name).into());
    }
    if let Some((receiver, rest)) = arguments.split_first_mut() {
        if let Some(method) = own_method(receiver, name) {
            let rest: Vec<Dynamic> = rest.iter_mut().map(|argument| argument.take()).collect();
            return method.call_raw(ctx, Some(receiver), rest);
        }
        charge_receiver(name, receiver, visits_in_place(ctx, name, rest), meter)?;
        clamp_positions(name, receiver, rest);
        // Rhai also takes a function by its name.
        if let ("map", [function]) = (name, rest)
            && function.is_string()
        {
            **function = ctx.call_native_fn(POINTER, (function.take(),))?;
        }
    }
    let is_constant = arguments.first().is_some_and(|receiver| receiver.is_read_only());
    let result = if is_constant && UNDECLARED_PURE.contains(&name) {
        ctx.call_native_fn(name, Vec::from_iter(arguments.iter().map(|argument| Dynamic::clone(argument))))?
    } else {
        ctx.call_native_fn_raw(name, !arguments.is_empty(), arguments)?
    };
    meter.weigh(&result)?;
    Ok(if name == "to_json" { portable::without_hashes(&result.to_string()).into() } else { result })
}

/// A closure in a map takes precedence over a built-in method of the same name.
fn own_method(receiver: &Dynamic, name: &str) -> Option<FnPtr> {
    receiver.as_map_ref().ok()?.get(name).filter(|field| field.is_fnptr())?.clone().try_cast()
}

/// Whether a function of a list copies only the items that it returns. A closure without parameters sees each
/// item as `this`, which is no copy.
fn visits_in_place(ctx: &NativeCallContext<'_>, name: &str, arguments: &[&mut Dynamic]) -> bool {
    let has_no_parameters = |closure: &FnPtr| {
        ctx.iter_namespaces().any(|it| it.get_script_fn(closure.fn_name(), closure.curry().len()).is_some())
    };
    match (name, arguments) {
        ("extract", _) => true,
        ("all" | "some" | "map" | "filter" | "find", [closure]) => {
            closure.read_lock::<FnPtr>().is_some_and(|it| it.is_anonymous() && has_no_parameters(&it))
        }
        _ => false,
    }
}

fn charge_receiver(name: &str, receiver: &Dynamic, is_in_place: bool, meter: &Meter) -> RhaiResult {
    // Strings are processed character by character.
    meter.charge(4 * OPERATION + meter::bytes_in(receiver).unwrap_or(0) as u64 / 2)?;
    if ONE_ITEM.contains(&name) {
        let moved =
            if matches!(name, "shift" | "insert" | "remove") { receiver.as_array_ref().ok() } else { None };
        return meter.charge(moved.map_or(0, |items| items.len() as u64 / 16));
    }
    if is_in_place && let Some(items) = receiver.read_lock::<rhai::Array>() {
        return meter.charge_items(items.len() as u64);
    }
    // Once for weighing, and once for the function's own pass.
    meter.charge(meter.weigh(receiver)?)
}

/// Makes a position that is far outside a list or a string behave the same natively and in the browser.
fn clamp_positions(name: &str, receiver: &Dynamic, arguments: &mut [&mut Dynamic]) {
    if !receiver.is_array() && meter::bytes_in(receiver).is_none() {
        return;
    }
    let skipped_first = usize::from(name == "index_of");
    let skipped_last = usize::from(STORES.contains(&name));
    let count = arguments.len().saturating_sub(skipped_last);
    let near = |position: INT| position.clamp(-FAR, FAR);
    for argument in arguments.iter_mut().take(count).skip(skipped_first) {
        if let Some(mut position) = argument.write_lock::<INT>() {
            *position = near(*position);
        }
        if let Some(mut range) = argument.write_lock::<Range<INT>>() {
            *range = near(range.start)..near(range.end);
        }
        if let Some(mut range) = argument.write_lock::<RangeInclusive<INT>>() {
            *range = near(*range.start())..=near(*range.end());
        }
    }
}
