//! Replaces the built-in functions whose results depend on the machine.

use netsplit_words::say;
use rhai::{Dynamic, Engine, FnPtr, INT};

use crate::meter::RhaiResult;

/// What Rhai calls a closure, before sixteen digits of a hash that differs between machines.
const ANONYMOUS: &str = "anon$";
const HASH_DIGITS: usize = 16;

pub(super) fn register(engine: &mut Engine) {
    for name in ["to_string", "to_debug", "print", "debug"] {
        engine.register_fn(name, |function: &mut FnPtr| without_hashes(&function.to_string()));
    }
    for name in ["name", "get$name"] {
        engine.register_fn(name, |function: &mut FnPtr| without_hashes(function.fn_name()));
    }
    for name in ["set_tag", "set$tag"] {
        engine.register_fn(name, set_tag);
    }
}

/// A tag has 16 bits in WebAssembly and 32 bits natively.
fn set_tag(value: &mut Dynamic, tag: INT) -> RhaiResult {
    let too_large = |_| say!("a tag must be between {least} and {most}", least = i16::MIN, most = i16::MAX);
    #[cfg_attr(
        target_pointer_width = "32",
        expect(clippy::useless_conversion, reason = "it widens natively")
    )]
    value.set_tag(i16::try_from(tag).map_err(too_large)?.into());
    Ok(())
}

/// Replaces the generated name of each closure by `closure`.
pub(crate) fn without_hashes(text: &str) -> String {
    let mut pieces = text.split(ANONYMOUS);
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, rest| match rest.split_at_checked(HASH_DIGITS) {
        Some((hash, rest)) if hash.bytes().all(|digit| digit.is_ascii_hexdigit()) => text + "closure" + rest,
        _ => text + ANONYMOUS + rest,
    })
}
