//! Faster `==`, `!=` and `contains` for lists and maps. They give the same results as Rhai's built-ins, which
//! look up the operator for every item and so dominate the run time of a script that compares logs.

use std::rc::Rc;

use rhai::{Array, Dynamic, Engine, EvalAltResult, ImmutableString, Map, NativeCallContext};

use crate::meter::Meter;

type Context<'a> = NativeCallContext<'a>;
type Answer = Result<bool, Box<EvalAltResult>>;

/// The operands of `==` were charged when they were read. The receiver of `contains` is charged here.
pub(super) fn register(engine: &mut Engine, meter: &Rc<Meter>) {
    for (operator, wanted) in [("==", true), ("!=", false)] {
        engine.register_fn(operator, move |ctx: Context<'_>, one: &mut Array, other: Array| -> Answer {
            Ok((one.len() == other.len() && all_equal(&ctx, one.iter().zip(&other))?) == wanted)
        });
        engine.register_fn(operator, move |ctx: Context<'_>, one: &mut Map, other: Map| -> Answer {
            Ok((one.keys().eq(other.keys()) && all_equal(&ctx, one.values().zip(other.values()))?) == wanted)
        });
    }
    let shared = Rc::clone(meter);
    engine.register_fn("contains", move |text: ImmutableString, wanted: ImmutableString| -> Answer {
        shared.charge(text.len() as u64 / 4).map(|()| text.contains(wanted.as_str()))
    });
    let meter = Rc::clone(meter);
    engine.register_fn("contains", move |ctx: Context<'_>, list: &mut Array, wanted: Dynamic| -> Answer {
        let each = 2 + meter.weigh(&wanted)?;
        for item in list {
            meter.charge(each)?;
            if !item.is_int() {
                meter.weigh(item)?;
            }
            if equal(&ctx, item, &wanted)? {
                return Ok(true);
            }
        }
        Ok(false)
    });
}

fn all_equal<'a>(ctx: &Context<'_>, pairs: impl Iterator<Item = (&'a Dynamic, &'a Dynamic)>) -> Answer {
    for (one, other) in pairs {
        if !equal(ctx, one, other)? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn equal(ctx: &Context<'_>, one: &Dynamic, other: &Dynamic) -> Answer {
    if one.is_int() && other.is_int() {
        Ok(one.as_int() == other.as_int())
    } else if let (Ok(one), Ok(other)) = (one.as_immutable_string_ref(), other.as_immutable_string_ref()) {
        Ok(*one == *other)
    } else {
        ctx.call_native_fn("==", (one.clone(), other.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_are_those_of_the_language() {
        let (plain, mut ours) = (Engine::new(), Engine::new());
        register(&mut ours, &Rc::default());
        let values = [
            "()",
            "0",
            "1",
            "true",
            "'a'",
            "`a`",
            "`b`",
            "1..2",
            "Fn(`f`)",
            "[]",
            "[0]",
            "[0, 1]",
            "#{}",
            "#{ a: 0 }",
            "#{ b: 0 }",
        ];
        for question in [
            "[7, A] == [7, B]",
            "[A] != [B]",
            "#{ x: A } == #{ x: B }",
            "#{ x: A } != #{ x: B }",
            "B in [7, A]",
            "A == B",
        ] {
            for (one, other) in values.iter().flat_map(|one| values.map(|other| (one, other))) {
                let text = format!("const A = {one}; const B = {other}; {question}");
                assert_eq!(ours.eval::<bool>(&text).ok(), plain.eval::<bool>(&text).ok(), "{text}");
            }
        }
    }
}
