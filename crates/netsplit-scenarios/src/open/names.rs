//! Timers, orders and ways to tamper that a fault schedule gives by name. Only the protocol knows their numbers, and
//! it is known only once the document has been read.

use netsplit_sim::intervention::Intervention;
use serde_json::Value;

use crate::document::error::{OpenError, clip};
use crate::document::run_record::RunRecord;
use crate::registry;

/// Programs that read saved files expect numbers for these orders.
const RELEASED_AS_NUMBERS: [&str; 2] = ["join", "leave"];

/// A name in an entry of the fault schedule.
pub(super) struct Name {
    entry: usize,
    pointer: &'static str,
    text: String,
}

/// Replaces each name with a provisional number.
pub(super) fn take(document: &mut Value) -> Vec<Name> {
    let mut names = Vec::new();
    let script = document.get_mut("script").and_then(Value::as_array_mut);
    for (entry, fields) in script.into_iter().flatten().enumerate() {
        for pointer in ["/do/fire_timer/timer", "/do/order/order", "/do/tamper/how"] {
            if let Some(value) = fields.pointer_mut(pointer)
                && let Some(text) = value.as_str()
            {
                names.push(Name { entry, pointer, text: text.to_owned() });
                *value = 0.into();
            }
        }
    }
    names
}

/// Puts the right numbers in their place.
pub(super) fn resolve(names: &[Name], record: &mut RunRecord) -> Result<(), OpenError> {
    // Validation reports why a protocol has no description.
    let Some(about) = names.first().and_then(|_| registry::about_in(&record.scenario)) else { return Ok(()) };
    for Name { entry, pointer, text } in names {
        let what = &mut record.script[*entry].what;
        let known: Vec<_> = match what {
            Intervention::FireTimer(..) => about.timers.iter().map(|it| it.name).collect(),
            Intervention::Order(..) => about.orders.iter().map(|it| it.name).collect(),
            Intervention::Tamper(..) => about.tampers.iter().map(|it| it.name).collect(),
            _ => continue,
        };
        let find = |ending| known.iter().position(|name| letters(name) == letters(text) + ending);
        let number = find("").or_else(|| find("timer")).ok_or_else(|| OpenError::Bad {
            place: format!("script[{entry}]{}", pointer.replace('/', ".")),
            allowed: if known.is_empty() {
                "a number".to_owned()
            } else {
                format!("one of {}", known.join(", "))
            },
            given: format!("“{}”", clip(text)),
        })? as u8;
        match what {
            Intervention::FireTimer(_, timer) => timer.0 = number,
            Intervention::Order(_, order) => order.0 = number.into(),
            Intervention::Tamper(_, how) => how.0 = number,
            _ => {}
        }
    }
    Ok(())
}

/// Replaces the numbers of orders with their names, for people who read the file. Links keep the numbers.
pub(super) fn name_orders(document: &mut Value, record: &RunRecord) {
    let Some(protocol) = registry::find(&record.scenario.protocol) else { return };
    for (index, entry) in record.script.iter().enumerate() {
        if let Intervention::Order(_, order) = entry.what
            && let Some(order) = (protocol.about)().orders.get(usize::from(order.0))
            && !RELEASED_AS_NUMBERS.contains(&order.name)
        {
            document["script"][index]["do"]["order"]["order"] = order.name.replace(' ', "-").into();
        }
    }
}

fn letters(name: &str) -> String {
    name.replace([' ', '_', '-'], "").to_ascii_lowercase()
}
