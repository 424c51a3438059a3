//! Parses the statements of a flowchart, in one pass and without recursion.

use netsplit_words::say;

use super::chart::{ARROWS, Arrow, Chart, NODES, Node};
use super::{at_line, guess, saved};
use crate::Problem;

/// The brackets of shapes, each before those that it begins with.
const BRACKETS: [(&str, &str); 12] = [
    ("(((", ")))"),
    ("((", "))"),
    ("([", "])"),
    ("(", ")"),
    ("[[", "]]"),
    ("[(", ")]"),
    ("[/", "]"),
    ("[\\", "]"),
    ("[", "]"),
    ("{{", "}}"),
    ("{", "}"),
    (">", "]"),
];
/// The statements that say nothing about the system.
const DECORATIONS: [&str; 8] =
    ["style", "classDef", "class", "click", "linkStyle", "direction", "accTitle", "accDescr"];

/// Parses what follows the header, which is in `line`.
pub(super) fn parse(body: &str, line: usize) -> Result<Chart<'_>, Problem> {
    let mut parser =
        Parser { rest: body, line, chart: Chart::default(), open: Vec::new(), has_arrow_ids: false };
    loop {
        parser.take_while(|letter| letter.is_whitespace() || letter == ';');
        if parser.rest.is_empty() {
            break;
        }
        let line = parser.line;
        parser.statement().map_err(|reason| at_line(line, &reason))?;
    }
    match parser.open.last() {
        Some((_, line)) => Err(at_line(*line, say!("this subgraph is not closed; add a line `end`"))),
        None => Ok(parser.chart),
    }
}

/// Why a diagram with more than [`ARROWS`] arrows is refused.
pub(super) fn too_many_arrows() -> String {
    say!("there are more than {most} arrows; remove some", most = ARROWS)
}

struct Parser<'a> {
    rest: &'a str,
    line: usize,
    chart: Chart<'a>,
    /// The subgraphs that have not ended yet, with their lines.
    open: Vec<(usize, usize)>,
    /// Whether an arrow had an id, as in `a e1@--> b`.
    has_arrow_ids: bool,
}

impl<'a> Parser<'a> {
    fn statement(&mut self) -> Result<(), String> {
        if self.eat("%%{") {
            self.until("}%%")?;
            return Ok(());
        }
        if self.eat("%%") {
            let comment = self.take_while(|letter| letter != '\n').trim();
            self.chart.settings.extend(comment.strip_prefix(saved::MARK).map(|text| (self.line, text)));
            return Ok(());
        }
        let (word, after) = self.rest.split_at(id_length(self.rest));
        let after = after.trim_start_matches([' ', '\t']);
        let is_box = after.starts_with(['-', '=', '[', '(', '&', '@']);
        match word {
            "subgraph" if !is_box => self.subgraph(),
            "end" if !is_box && self.open.pop().is_some() => {
                self.take(word.len());
                Ok(())
            }
            "end" if !is_box => Err(say!("this `end` closes no subgraph; remove it").into()),
            _ if !is_box && DECORATIONS.contains(&word) => self.skip(after.starts_with('{')),
            _ if self.has_arrow_ids && is_arrow_style(after) => self.skip(true),
            _ => self.chain(),
        }
    }

    fn skip(&mut self, has_braces: bool) -> Result<(), String> {
        if self.chart.skipped.last() != Some(&self.line) {
            self.chart.skipped.push(self.line);
        }
        if has_braces {
            self.until("}")?;
        } else {
            self.take(statement_length(self.rest));
        }
        Ok(())
    }

    fn subgraph(&mut self) -> Result<(), String> {
        let line = self.line;
        self.take("subgraph".len());
        let head = self.take(statement_length(self.rest)).trim();
        let (id, label) = match head.split_once('[').filter(|_| !head.starts_with('"')) {
            Some((id, label)) => (id.trim(), label.trim_end_matches(']')),
            None => (head, head),
        };
        let node = self.mention(id.trim_matches('"'))?;
        self.chart.nodes[node].label = Some(label.trim_matches('"'));
        self.open.push((node, line));
        Ok(())
    }

    /// `a & b --> c --> d`
    fn chain(&mut self) -> Result<(), String> {
        let mut sources = self.nodes()?;
        while let Some((arrow, is_visible)) = self.arrow()? {
            self.take_while(char::is_whitespace);
            let targets = self.nodes()?;
            if self.chart.arrows.len() + sources.len() * targets.len() > ARROWS {
                return Err(too_many_arrows());
            }
            for &from in sources.iter().filter(|_| is_visible) {
                self.chart.arrows.extend(targets.iter().map(|&to| Arrow { from, to, ..arrow }));
            }
            sources = targets;
        }
        if self.rest.is_empty() || self.rest.starts_with(['\n', ';']) || self.rest.starts_with("%%") {
            return Ok(());
        }
        Err(say!(
            "an arrow such as `-->` is missing before `{found}`; add it, or keep only the flowchart",
            found = self.found()
        ))
    }

    fn nodes(&mut self) -> Result<Vec<usize>, String> {
        let mut nodes = Vec::new();
        loop {
            let node = self.node()?;
            if !nodes.contains(&node) {
                nodes.push(node);
            }
            self.spaces();
            if !self.eat("&") {
                return Ok(nodes);
            }
            self.spaces();
        }
    }

    fn node(&mut self) -> Result<usize, String> {
        let id = self.take(id_length(self.rest));
        if id.is_empty() {
            return Err(say!(
                "a box such as `api[Shop API]` is missing before `{found}`",
                found = self.found()
            ));
        }
        let node = self.mention(id)?;
        self.class(node);
        self.spaces();
        if let Some(&(open, close)) = BRACKETS.iter().find(|(open, _)| self.rest.starts_with(open)) {
            self.take(open.len());
            let label = self.label(close)?;
            let is_slanted = open.ends_with(['/', '\\']);
            self.chart.nodes[node].label =
                Some(if is_slanted { label.trim_end_matches(['/', '\\']) } else { label });
            self.chart.nodes[node].shape = open;
        }
        self.class(node);
        if self.eat("@{") {
            self.attributes(node)?;
        }
        self.class(node);
        Ok(node)
    }

    fn class(&mut self, node: usize) {
        if self.eat(":::") {
            self.chart.nodes[node].class = self.take(id_length(self.rest));
        }
    }

    /// `shape: cyl, label: "Orders" }`
    fn attributes(&mut self, node: usize) -> Result<(), String> {
        loop {
            self.take_while(|letter| letter.is_whitespace() || letter == ',');
            if self.eat("}") {
                return Ok(());
            }
            let key = self.take_while(char::is_alphanumeric);
            self.spaces();
            if !self.eat(":") {
                return Err(unclosed("}"));
            }
            self.spaces();
            let value = match ["\"", "'"].into_iter().find(|quote| self.eat(quote)) {
                Some(quote) => self.until(quote)?,
                None => self.take_while(|letter| !matches!(letter, ',' | '}' | '\n')).trim(),
            };
            match key {
                "label" => self.chart.nodes[node].label = Some(value),
                "shape" | "icon" => self.chart.nodes[node].shape = value,
                _ => {}
            }
        }
    }

    /// The text up to a closing bracket, which is consumed.
    fn label(&mut self, close: &str) -> Result<&'a str, String> {
        self.spaces();
        if self.eat("\"") {
            let label = self.until("\"")?;
            return if self.until(close)?.contains('\n') { Err(unclosed(close)) } else { Ok(label) };
        }
        let label = self.until(close)?;
        // A label may have several lines, but this one has run into the next statement.
        let is_runaway = label.contains('\n') && (label.contains(['[', '|']) || label.contains("--"));
        if is_runaway || has_next_label(label, close) { Err(unclosed(close)) } else { Ok(label.trim()) }
    }

    /// An arrow without its ends, and whether it is drawn.
    fn arrow(&mut self) -> Result<Option<(Arrow, bool)>, String> {
        if ["--", "==", "-.", "<-"].iter().any(|start| self.rest.trim_start().starts_with(start)) {
            self.take_while(char::is_whitespace);
        }
        let id = id_length(self.rest);
        if id > 0 && self.rest[id..].starts_with('@') {
            self.take(id + 1);
            self.has_arrow_ids = true;
        }
        let shaft = self.rest.trim_prefix(['<', 'o', 'x']);
        if !["--", "==", "-.", "~~~", "->"].iter().any(|start| shaft.starts_with(start)) {
            return Ok(None);
        }
        let has_two_heads = self.take(self.rest.len() - shaft.len()) == "<";
        let line = self.line;
        let shaft = self.take_while(is_shaft);
        let mut label = "";
        if !self.head() && shaft.len() == 2 {
            self.spaces();
            let quoted = if self.eat("\"") { Some(self.until("\"")?) } else { None };
            let plain = self.until(if shaft == "-." { ".-" } else { shaft })?;
            label = quoted.unwrap_or(plain);
            if plain.contains('\n') && !plain.contains('"') && quoted.is_none() {
                return Err(unclosed("-->"));
            }
            self.take_while(is_shaft);
            self.head();
        }
        self.spaces();
        if self.eat("|") {
            label = self.label("|")?;
        }
        let arrow = Arrow {
            line,
            has_two_heads,
            is_dotted: shaft.contains('.'),
            meaning: guess::meaning(label),
            label: (!label.is_empty()).then_some(self.chart.labels.len()),
            share: guess::share(label),
            ..Arrow::default()
        };
        self.chart.labels.extend(arrow.label.map(|_| label));
        Ok(Some((arrow, !shaft.starts_with('~'))))
    }

    fn head(&mut self) -> bool {
        let is_letter = self.rest.strip_prefix(['o', 'x']).is_some_and(|after| id_length(after) == 0);
        self.take(usize::from(is_letter || self.rest.starts_with('>'))).len() == 1
    }

    /// The position of the node with this id, which is added if it is new.
    fn mention(&mut self, id: &'a str) -> Result<usize, String> {
        let nodes = &mut self.chart.nodes;
        let at = nodes.iter().position(|node| node.id == id).unwrap_or(nodes.len());
        if at == NODES {
            return Err(say!("there are more than {most} boxes; remove some", most = NODES));
        }
        if at == nodes.len() {
            nodes.push(Node { id, ..Node::default() });
        }
        let around = self.open.last().map(|(subgraph, _)| *subgraph).filter(|subgraph| *subgraph != at);
        nodes[at].parent = nodes[at].parent.or(around);
        Ok(at)
    }

    fn found(&self) -> String {
        self.rest.chars().take_while(|letter| !letter.is_control()).take(20).collect()
    }

    fn until(&mut self, close: &str) -> Result<&'a str, String> {
        let text = self.take(self.rest.find(close).ok_or_else(|| unclosed(close))?);
        self.take(close.len());
        Ok(text)
    }

    fn spaces(&mut self) {
        self.take_while(|letter| letter.is_whitespace() && letter != '\n');
    }

    fn eat(&mut self, text: &str) -> bool {
        self.rest.starts_with(text) && !self.take(text.len()).is_empty()
    }

    fn take_while(&mut self, goes_on: impl Fn(char) -> bool) -> &'a str {
        self.take(self.rest.find(|letter| !goes_on(letter)).unwrap_or(self.rest.len()))
    }

    fn take(&mut self, length: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        self.line += taken.matches('\n').count();
        taken
    }
}

fn unclosed(close: &str) -> String {
    say!("a closing `{close}` is missing; add it", close)
}

/// Whether the closing bracket or bar after this text belongs to a later label, as in `a[User --> b[Shop]`.
fn has_next_label(label: &str, close: &str) -> bool {
    let is_open =
        |&(left, right): &(char, char)| close.contains(right) && label.rfind(left) > label.rfind(right);
    [('[', ']'), ('(', ')'), ('{', '}')].iter().any(is_open)
        || close == "|" && label.trim_end().ends_with("-->")
}

fn is_shaft(letter: char) -> bool {
    matches!(letter, '-' | '=' | '.' | '~')
}

/// Whether this follows the id of an arrow rather than that of a box: `@{ animate: true }`.
fn is_arrow_style(text: &str) -> bool {
    text.strip_prefix("@{")
        .is_some_and(|rest| ["animat", "curve"].iter().any(|key| rest.trim_start().starts_with(key)))
}

/// The length of the id at the start of a text. It may contain a hyphen or a dot that begins no arrow.
fn id_length(text: &str) -> usize {
    let is_plain = |letter: char| {
        letter.is_alphanumeric()
            || matches!(letter, '_' | '/' | '$')
            || !(letter.is_ascii() || letter.is_whitespace())
    };
    let belongs = |at: usize, letter: char| match letter {
        '-' | '.' => at > 0 && text[at + 1..].starts_with(is_plain),
        _ => is_plain(letter),
    };
    text.char_indices().find(|&(at, letter)| !belongs(at, letter)).map_or(text.len(), |(at, _)| at)
}

/// The length of a statement: up to the end of its line, or to a semicolon outside of quotes.
fn statement_length(text: &str) -> usize {
    let mut is_quoted = false;
    let ends = |letter: char| {
        is_quoted ^= letter == '"';
        letter == '\n' || (letter == ';' && !is_quoted)
    };
    text.find(ends).unwrap_or(text.len())
}
