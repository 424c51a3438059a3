//! What a screen reader says in place of a sequence's picture.

use netsplit_words::say;

use super::forms::Kind;
use super::play::joined;
use super::{Draft, LineResult};

/// The file's own description has all of a longer figure.
const LONGEST_ALTERNATIVE: usize = 600;

impl Draft {
    /// The alternative text of its picture: the title, and what happens.
    pub fn alternative(&self) -> String {
        let is_stated = self.is_question() || self.transcript().is_some();
        let content = if is_stated { self.statements() } else { self.events() };
        let all = match self.title().filter(|_| !self.is_question()) {
            Some(title) => format!("{title}: {content}"),
            None => content,
        };
        match all.char_indices().nth(LONGEST_ALTERNATIVE) {
            Some((end, _)) => [&all[..end], "…"].concat(),
            None => all,
        }
    }

    /// A question or a transcript shows what its lines state, and nothing that a protocol has made of them.
    fn statements(&self) -> String {
        // The captions of a question are its tasks.
        let is_remark = |line: &str| line.starts_with(['"', '“']) && !self.is_question();
        let says_something = |line: &&str| !line.is_empty() && !is_remark(line) && !line.starts_with("show ");
        let end = self.offers().first_line.or(self.code_line()).map_or(usize::MAX, |line| line - 1);
        let text = self.text_without_comments();
        Vec::from_iter(text.lines().take(end).map(str::trim).filter(says_something)).join("; ")
    }

    /// The servers, and the lines with their results.
    fn events(&self) -> String {
        let names = &self.plan().names.servers;
        let servers = joined(names.iter().cloned(), "");
        let opening = say!(
            "{count, plural, one {The server is} other {The servers are}} {servers}.",
            count = names.len(),
            servers
        );
        let lines = (1..).zip(self.steps()).filter_map(|(step, line)| self.event(step, line));
        Vec::from_iter([opening].into_iter().chain(lines)).join(" ")
    }

    fn event(&self, step: usize, line: &LineResult) -> Option<String> {
        let Some(kind) = self.kind_of(step) else { return line.gist.clone() };
        let own = match kind {
            Kind::Handover | Kind::Expectation(_) => return None,
            Kind::Cut => say!("A wall goes up.").to_owned(),
            Kind::Heal => say!("The wall is removed.").to_owned(),
            Kind::Question => line.text.clone(),
            _ => format!("{}.", line.text),
        };
        let result = line.gist.as_ref().or(line.sentences.last().filter(|_| kind == Kind::Request));
        Some(result.map_or_else(|| own.clone(), |result| format!("{own} {result}")))
    }
}
