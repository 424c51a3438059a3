//! Writes a JSON object on one line, with fields in the given order, so that a reader sees the number first.

use std::fmt::Write;

use serde_json::Value;

/// A partially written object.
pub(crate) struct Line(String);

impl Line {
    pub(crate) fn new() -> Self {
        Self("{".to_owned())
    }

    /// Adds a field whose value is already JSON.
    pub(crate) fn json(mut self, name: &str, value: &str) -> Self {
        if self.0.len() > 1 {
            self.0.push(',');
        }
        write!(self.0, "{}:{value}", quoted(name)).expect("a text takes anything");
        self
    }

    pub(crate) fn text(self, name: &str, value: &str) -> Self {
        self.json(name, &quoted(value))
    }

    pub(crate) fn number(self, name: &str, value: u64) -> Self {
        self.json(name, &value.to_string())
    }

    /// Adds a list field, or omits it if the list is empty.
    pub(crate) fn list(self, name: &str, items: &[String]) -> Self {
        if items.is_empty() { self } else { self.json(name, &format!("[{}]", items.join(","))) }
    }

    pub(crate) fn end(self) -> String {
        self.0 + "}"
    }
}

/// Quotes `text` as a JSON string.
pub(crate) fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_keep_their_order_and_their_quotes() {
        let line = Line::new().number("step", 3).text("b", "say \"x\"\n").list("none", &[]).end();
        assert_eq!(line, r#"{"step":3,"b":"say \"x\"\n"}"#);
        assert_eq!(Line::new().end(), "{}");
    }
}
