//! The keys and values that a replicated log of operations leads to.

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
    /// The value under a key.
    pub(crate) fn get(&self, key: u32) -> Value {
        self.0.get(&key).copied().unwrap_or_default()
    }

    /// All keys ever written, with their values.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u32, Value)> {
        self.0.iter().map(|(key, value)| (*key, *value))
    }

    /// Returns what was read, or is stored now; nothing if another value was found than the expected one, or if the
    /// operation is none on a key with a value.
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

/// The same as a table for whoever looks at a server.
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
