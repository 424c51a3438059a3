//! The options with which a MyST directive begins: lines such as `:caption: An election`, or YAML between two `---`.

use super::line::Line;

#[derive(Default)]
pub(super) struct Options<'a> {
    /// The number of lines that they take.
    pub(super) length: usize,
    yaml: Vec<&'a str>,
}

impl<'a> Options<'a> {
    pub(super) fn of(content: &[Line<'a>]) -> Self {
        let is_edge = |line: &Line<'_>| line.words().starts_with("---");
        match content {
            [first, rest @ ..] if is_edge(first) => {
                rest.iter().position(is_edge).map_or_else(Self::default, |end| Self {
                    length: end + 2,
                    yaml: rest[..end].iter().map(|line| line.rest).collect(),
                })
            }
            _ => {
                let option =
                    |line: &Line<'a>| line.words().strip_prefix(':').filter(|it| !it.starts_with(':'));
                let yaml = Vec::from_iter(content.iter().map_while(option));
                Self { length: yaml.len(), yaml }
            }
        }
    }

    /// The value of an option on one line, however many it takes.
    pub(super) fn value(&self, key: &str) -> Option<String> {
        let mut lines = self.yaml.iter();
        let first = lines.find_map(|line| line.strip_prefix(key)?.strip_prefix(':'))?.trim();
        let is_block = first.starts_with(['|', '>']) && first.len() <= 2;
        let more = lines.take_while(|line| line.is_empty() || line.starts_with(' ')).map(|line| line.trim());
        let parts = (!is_block).then_some(first).into_iter().chain(more);
        let value = Vec::from_iter(parts.filter(|part| !part.is_empty())).join(" ");
        let value = if is_block { value } else { unquoted(value) };
        Some(value.replace(char::is_control, " ")).filter(|value| !value.is_empty())
    }
}

fn unquoted(value: String) -> String {
    match value.strip_circumfix('\'', '\'') {
        Some(inside) => inside.replace("''", "'"),
        // YAML's double quotes are those of JSON. Any other value is plain.
        None => serde_json::from_str(&value).unwrap_or(value),
    }
}
