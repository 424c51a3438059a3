//! The key-value state that results from a replicated log of operations.

use std::collections::BTreeMap;

use netsplit_sim::describe::{TablePanel, shown_key, shown_value};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_words::say;

/// Keys with their values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(crate) struct KeyValues(BTreeMap<u32, Value>);

impl KeyValues {
    /// The value of a key.
    pub(crate) fn get(&self, key: u32) -> Value {
        self.0.get(&key).copied().unwrap_or_default()
    }

    /// All keys ever written, with their values.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u32, Value)> {
        self.0.iter().map(|(key, value)| (*key, *value))
    }

    /// Returns the value read or now stored. Returns `None` if a compare-and-set finds an unexpected value,
    /// or if the operation does not apply to single-valued keys.
    pub(crate) fn execute(&mut self, operation: &Operation) -> Option<Value> {
        let found = || self.get(operation.key);
        match operation.function {
            Function::Read => return Some(found()),
            Function::Cas if found() != operation.expected => return None,
            Function::Add | Function::Remove => return None,
            Function::Cas | Function::Write => {}
        }
        self.0.insert(operation.key, operation.value);
        Some(operation.value)
    }
}

/// Formats keys and values as a table for a server's view.
pub(crate) fn panel(values: impl Iterator<Item = (u32, Value)>) -> TablePanel {
    let rows = values.map(|(key, value)| vec![shown_key(key), shown_value(value)]).collect();
    TablePanel { title: say!("key-value store"), columns: vec![say!("key"), say!("value")], rows }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compare_and_set_that_finds_another_value_changes_nothing() {
        let mut values = KeyValues::default();
        assert_eq!(values.execute(&Operation::write(0, 1)), Some(Value::Number(1)));
        assert_eq!(values.execute(&Operation::cas(0, Value::Number(9), 2)), None);
        assert_eq!(values.execute(&Operation::read(0)), Some(Value::Number(1)));
        assert_eq!(values.execute(&Operation::cas(0, Value::Number(1), 2)), Some(Value::Number(2)));
        assert_eq!(values.iter().collect::<Vec<_>>(), [(0, Value::Number(2))]);
    }
}
