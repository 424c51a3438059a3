//! The built-in functions whose result can be far larger than their arguments. These versions charge before
//! they allocate.

use std::iter;
use std::rc::Rc;

use netsplit_words::say;
use rhai::{Array, Blob, Dynamic, Engine, INT, ImmutableString};

use crate::meter::{Meter, RhaiResult};

pub(super) fn register(engine: &mut Engine, meter: &Rc<Meter>) {
    // Rhai's versions are registered for these exact types, and only an exact match overrides them.
    macro_rules! metered {
        ($name:literal, |$meter:ident, $($parameter:ident: $kind:ty),+| $body:expr) => {
            let $meter = Rc::clone(meter);
            engine.register_fn($name, move |$($parameter: $kind),+| $body);
        };
    }
    type Text = ImmutableString;
    metered!("pad", |meter, list: &mut Array, length: INT, item: Dynamic| pad_list(
        list, length, item, &meter
    ));
    metered!("pad", |meter, text: &mut Text, length: INT, with: Text| pad(text, length, &with, &meter));
    metered!("pad", |meter, text: &mut Text, length: INT, with: char| pad(
        text,
        length,
        &with.to_string(),
        &meter
    ));
    metered!("pad", |meter, blob: &mut Blob, length: INT, byte: INT| pad_blob(blob, length, byte, &meter));
    metered!("blob", |meter, length: INT| blob(length, 0, &meter));
    metered!("blob", |meter, length: INT, byte: INT| blob(length, byte, &meter));
    metered!("replace", |meter, text: &mut Text, old: Text, new: Text| replace(text, &old, &new, &meter));
    metered!("replace", |meter, text: &mut Text, old: char, new: Text| replace(
        text,
        &old.to_string(),
        &new,
        &meter
    ));
}

/// How many items are missing from a length.
fn missing(length: INT, present: usize) -> u64 {
    u64::try_from(length).unwrap_or(0).saturating_sub(present as u64)
}

fn pad_list(list: &mut Array, length: INT, item: Dynamic, meter: &Meter) -> RhaiResult {
    let missing = missing(length, list.len());
    meter.charge_items(missing)?;
    meter.charge(missing * meter.weigh(&item)?)?;
    list.extend(iter::repeat_n(item, missing as usize));
    Ok(())
}

fn pad(text: &mut ImmutableString, length: INT, with: &str, meter: &Meter) -> RhaiResult {
    let missing = missing(length, text.chars().count());
    if missing > 0 && with.is_empty() {
        return Err(say!("pad cannot fill a string with an empty string").into());
    }
    meter.charge_bytes(missing)?;
    meter.charge(missing)?;
    text.make_mut().extend(with.chars().cycle().take(missing as usize));
    Ok(())
}

fn pad_blob(blob: &mut Blob, length: INT, byte: INT, meter: &Meter) -> RhaiResult {
    let missing = missing(length, blob.len());
    meter.charge_bytes(missing)?;
    blob.extend(iter::repeat_n(byte as u8, missing as usize));
    Ok(())
}

fn blob(length: INT, byte: INT, meter: &Meter) -> RhaiResult<Blob> {
    let mut blob = Blob::new();
    pad_blob(&mut blob, length, byte, meter).map(|()| blob)
}

fn replace(text: &mut ImmutableString, old: &str, new: &str, meter: &Meter) -> RhaiResult {
    if !text.is_empty() {
        meter.charge_bytes(text.matches(old).count() as u64 * new.len() as u64)?;
        *text = text.replace(old, new).into();
    }
    Ok(())
}
