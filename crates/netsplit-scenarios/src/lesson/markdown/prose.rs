//! Converts Markdown events into blocks and inline spans. Anything that the page could not render as plain
//! text nodes is an error.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag};
use serde_json::{Value, json};

use super::{Line, MarkdownError, Read, block, error_at, events, keys};

/// The verbs of all controls. Their arguments are parsed where the controls are executed.
const CONTROLS: [&str; 26] = [
    "set", "flaw", "no-flaw", "seed", "go", "step", "play", "rest", "reset", "cut", "heal", "crash",
    "restart", "pause", "resume", "clock", "drift", "slow", "lose", "mend", "ask", "timer", "order",
    "select", "show", "tamper",
];

/// A lesson's Markdown events, consumed in order.
pub(super) struct Prose<'a, 'b> {
    lines: &'b [Line<'a>],
    next: usize,
}

impl<'a, 'b> Prose<'a, 'b> {
    pub(super) fn new(lines: &'b [Line<'a>]) -> Self {
        Self { lines, next: 0 }
    }

    fn peek(&self) -> Option<&'b Event<'a>> {
        self.lines.get(self.next).map(|(event, _)| event)
    }

    fn line(&self) -> usize {
        self.lines.get(self.next).or(self.lines.last()).map_or(1, |(_, line)| *line)
    }

    fn take(&mut self) -> Option<&'b Event<'a>> {
        let event = self.peek();
        self.next += 1;
        event
    }

    /// The next step's title and line; `None` at the end.
    pub(super) fn step_heading(&mut self) -> Read<Option<(Value, usize)>> {
        let line = self.line();
        match self.take() {
            Some(Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) => {
                Ok(Some((plain(&self.inlines()?, line)?, line)))
            }
            _ => Ok(None),
        }
    }

    /// Parses the step's settings, if its first block contains them.
    pub(super) fn stage(&mut self) -> Read<Value> {
        let line = self.line() + 1;
        match self.peek() {
            Some(Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind)))) if &**kind == "step" => {
                self.next += 1;
                keys::stage(&self.code(), line)
            }
            _ => Ok(Value::Null),
        }
    }

    /// Parses all blocks up to the next step.
    pub(super) fn blocks_until_heading(&mut self, is_step: bool) -> Read<Vec<Value>> {
        let mut blocks = Vec::new();
        while let Some(event) = self.peek() {
            if matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) {
                break;
            }
            blocks.push(if is_step { self.block()? } else { self.plain_block()? });
        }
        Ok(blocks)
    }

    /// A block in a place where the reader's answers are not tracked.
    fn plain_block(&mut self) -> Read<Value> {
        let (line, block) = (self.line(), self.block()?);
        match ["predict", "goal", "question"].into_iter().find(|kind| block.get(kind).is_some()) {
            Some(kind) => Err(error_at(
                line,
                format!("a {kind} block must stand in a step, outside lists and quotations"),
            )),
            None => Ok(block),
        }
    }

    fn block(&mut self) -> Read<Value> {
        let line = self.line();
        match self.take() {
            Some(Event::Start(Tag::Paragraph)) => Ok(json!({ "p": self.inlines()? })),
            Some(Event::Start(Tag::Heading { level: HeadingLevel::H3, .. })) => {
                Ok(json!({ "h": self.inlines()? }))
            }
            Some(Event::Start(Tag::List(None))) => {
                Ok(json!({ "list": { "ordered": false, "items": self.items()? } }))
            }
            Some(Event::Start(Tag::List(Some(_)))) => {
                Ok(json!({ "list": { "ordered": true, "items": self.items()? } }))
            }
            Some(Event::Start(Tag::BlockQuote(_))) => Ok(json!({ "quote": self.until_end()? })),
            Some(Event::Start(Tag::Table(_))) => self.table(),
            Some(Event::Start(Tag::CodeBlock(kind))) => self.code_block(kind, line),
            other => Err(not_here(other, line)),
        }
    }

    fn code_block(&mut self, kind: &CodeBlockKind<'_>, line: usize) -> Read<Value> {
        let text = self.code();
        let kind = match kind {
            CodeBlockKind::Fenced(kind) => &**kind,
            CodeBlockKind::Indented => "",
        };
        // The content starts on the line after the fence.
        Ok(block::block(kind, &text, line + 1)?.unwrap_or_else(|| json!({ "code": text.trim_end() })))
    }

    fn code(&mut self) -> String {
        let mut text = String::new();
        while let Some(event) = self.take() {
            match event {
                Event::Text(part) => text.push_str(part),
                _ => break,
            }
        }
        text
    }

    /// The items of a list: each is a list of blocks.
    fn items(&mut self) -> Read<Vec<Value>> {
        let mut items = Vec::new();
        while let Some(Event::Start(Tag::Item)) = self.take() {
            items.push(self.until_end()?.into());
        }
        Ok(items)
    }

    /// Parses blocks up to the end of the enclosing element. Loose text becomes a paragraph.
    fn until_end(&mut self) -> Read<Vec<Value>> {
        let mut blocks = Vec::new();
        loop {
            match self.peek() {
                Some(Event::End(_)) | None => {
                    self.next += 1;
                    return Ok(blocks);
                }
                Some(Event::Start(
                    Tag::Paragraph | Tag::List(_) | Tag::BlockQuote(_) | Tag::CodeBlock(_) | Tag::Table(_),
                )) => blocks.push(self.plain_block()?),
                Some(_) => blocks.push(json!({ "p": self.loose()? })),
            }
        }
    }

    fn table(&mut self) -> Read<Value> {
        let (mut head, mut rows) = (Vec::new(), Vec::new());
        loop {
            match self.take() {
                Some(Event::Start(Tag::TableHead)) => head = self.cells()?,
                Some(Event::Start(Tag::TableRow)) => rows.push(Value::from(self.cells()?)),
                _ => return Ok(json!({ "table": { "head": head, "rows": rows } })),
            }
        }
    }

    fn cells(&mut self) -> Read<Vec<Value>> {
        let mut cells = Vec::new();
        while let Some(Event::Start(Tag::TableCell)) = self.take() {
            cells.push(self.inlines()?.into());
        }
        Ok(cells)
    }

    /// Parses inline spans up to the end of the enclosing element, and consumes the end event.
    fn inlines(&mut self) -> Read<Vec<Value>> {
        let runs = self.loose()?;
        self.next += 1;
        Ok(runs)
    }

    /// Parses inline spans up to an end event or the start of a block.
    fn loose(&mut self) -> Read<Vec<Value>> {
        let mut runs: Vec<Value> = Vec::new();
        loop {
            let line = self.line();
            match self.peek() {
                Some(
                    Event::End(_)
                    | Event::Start(Tag::List(_) | Tag::Paragraph | Tag::CodeBlock(_) | Tag::BlockQuote(_)),
                )
                | None => return Ok(runs),
                Some(Event::Text(text)) => push_text(&mut runs, text),
                Some(Event::SoftBreak | Event::HardBreak) => push_text(&mut runs, " "),
                Some(Event::Code(text)) => runs.push(json!({ "code": &**text })),
                Some(Event::Start(tag @ (Tag::Emphasis | Tag::Strong | Tag::Link { .. }))) => {
                    self.next += 1;
                    let inner = self.inlines()?;
                    runs.push(around(tag, inner, line)?);
                    continue;
                }
                other => return Err(not_here(other, line)),
            }
            self.next += 1;
        }
    }
}

/// Parses the inline spans of a single paragraph.
pub(super) fn paragraph(text: &str, line: usize) -> Read<Value> {
    let events = events(text).map_err(|error| MarkdownError { line, ..error })?;
    let lines: Vec<Line<'_>> = events.into_iter().map(|(event, _)| (event, line)).collect();
    let mut prose = Prose::new(&lines);
    match prose.take() {
        Some(Event::Start(Tag::Paragraph)) => {}
        other => return Err(not_here(other, line)),
    }
    let runs = prose.inlines()?;
    match prose.take() {
        None => Ok(runs.into()),
        Some(_) => Err(error_at(line, "this must be one paragraph")),
    }
}

fn push_text(runs: &mut Vec<Value>, text: &str) {
    match runs.last_mut() {
        Some(Value::String(before)) => before.push_str(text),
        _ => runs.push(text.into()),
    }
}

fn around(tag: &Tag<'_>, inner: Vec<Value>, line: usize) -> Read<Value> {
    match tag {
        Tag::Emphasis => Ok(json!({ "em": inner })),
        Tag::Link { dest_url, .. } => link(dest_url, inner, line),
        _ => Ok(json!({ "strong": inner })),
    }
}

fn link(to: &str, inner: Vec<Value>, line: usize) -> Read<Value> {
    if let Some(control) = to.strip_prefix("do:") {
        let verb = control.split(':').next().unwrap_or_default();
        if !CONTROLS.contains(&verb) {
            let known = CONTROLS.join(", ");
            return Err(error_at(line, format!("“{verb}” is not a control; use one of {known}")));
        }
        return Ok(json!({ "control": [plain(&inner, line)?, control] }));
    }
    if let Some(lesson) = to.strip_prefix("lesson:") {
        return Ok(json!({ "lesson": [inner, lesson] }));
    }
    match to {
        _ if to.starts_with('#') => Ok(json!({ "run": [inner, to] })),
        _ if to.starts_with("https://") => Ok(json!({ "elsewhere": [inner, to] })),
        _ => Err(error_at(line, format!("“{to}” is not one of do:…, lesson:…, #… or https://…"))),
    }
}

/// Extracts plain text for elements that allow no emphasis: step headings and buttons.
fn plain(runs: &[Value], line: usize) -> Read<Value> {
    let texts: Option<Vec<&str>> = runs.iter().map(Value::as_str).collect();
    let text = texts.map(|texts| texts.concat()).filter(|text| !text.trim().is_empty());
    text.map(Value::from).ok_or_else(|| error_at(line, "this has to be plain text, without emphasis or code"))
}

fn not_here(event: Option<&Event<'_>>, line: usize) -> MarkdownError {
    let what = match event {
        Some(Event::Html(_) | Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock)) => "HTML",
        Some(Event::Start(Tag::Image { .. })) => "a picture",
        Some(Event::Start(Tag::Heading { .. })) => "a heading other than ## and ###",
        Some(Event::Rule) => "a rule",
        _ => "this",
    };
    error_at(line, format!("{what} is not allowed at this point in a lesson"))
}
