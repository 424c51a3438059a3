//! `sort`, `order` and `dedup` with a script's comparison. Rhai's versions drop its errors, and the standard
//! sort panics if it is not a total order.

use netsplit_words::say;
use rhai::{Array, Dynamic, Engine, FnPtr, ImmutableString, NativeCallContext};

use crate::meter::RhaiResult;

type Context<'a> = NativeCallContext<'a>;

/// Lists up to this length are sorted by insertion, with the same comparisons as in the standard sort. Stored
/// runs whose comparison draws random numbers depend on that.
const SHORT: usize = 20;

pub(super) fn register(engine: &mut Engine) {
    for name in ["sort", "sort_by"] {
        engine.register_fn(name, sort);
    }
    for name in ["order", "order_by"] {
        engine.register_fn(name, |ctx: Context<'_>, mut list: Array, compare: FnPtr| {
            sort(ctx, &mut list, compare).map(|()| list)
        });
    }
    engine.register_fn("dedup", dedup);
    engine.register_fn("sort", |ctx: Context<'_>, list: &mut Array, name: ImmutableString| {
        sort(ctx, list, FnPtr::new(name)?)
    });
    engine.register_fn("dedup", |ctx: Context<'_>, list: &mut Array, name: ImmutableString| {
        dedup(ctx, list, FnPtr::new(name)?)
    });
}

fn sort(ctx: Context<'_>, list: &mut Array, compare: FnPtr) -> RhaiResult {
    merge_sort(list, &|one, other| {
        let order = compare.call_raw(&ctx, None, [one.clone(), other.clone()])?;
        let is_less = order.as_int().map(|order| order < 0).or_else(|_| order.as_bool());
        is_less.map_err(|_| say!("the comparison of sort must return a number, as in |a, b| a - b").into())
    })
}

fn merge_sort(list: &mut [Dynamic], is_less: &dyn Fn(&Dynamic, &Dynamic) -> RhaiResult<bool>) -> RhaiResult {
    if list.len() <= SHORT {
        for end in 1..list.len() {
            let mut place = end;
            while place > 0 && is_less(&list[place], &list[place - 1])? {
                list.swap(place, place - 1);
                place -= 1;
            }
        }
        return Ok(());
    }
    let mut right = list.len() / 2;
    merge_sort(&mut list[..right], is_less)?;
    merge_sort(&mut list[right..], is_less)?;
    let left = list[..right].to_vec();
    let mut next = 0;
    for item in left {
        while right < list.len() && is_less(&list[right], &item)? {
            list.swap(next, right);
            (next, right) = (next + 1, right + 1);
        }
        list[next] = item;
        next += 1;
    }
    Ok(())
}

fn dedup(ctx: Context<'_>, list: &mut Array, is_same: FnPtr) -> RhaiResult {
    let mut kept = Array::new();
    for item in &*list {
        let repeats = kept.last().map(|last| is_same.call_raw(&ctx, None, [last.clone(), item.clone()]));
        if repeats.transpose()?.is_none_or(|repeats| repeats.as_bool() != Ok(true)) {
            kept.push(item.clone());
        }
    }
    *list = kept;
    Ok(())
}
