//! Reads a document block by block, and the content of each container like a document.

use std::ops::Range;

use super::html::{self, Components};
use super::line::{Line, TAB};
use super::opening::{self, Holds, Opening};
use super::options::Options;
use super::{Fence, Figures, Label, Remark, containers, templates};

const MISTYPED: &str = "not checked: this fence stays code; did you mean the language `netsplit`?";
const SWALLOWED: &str = "not checked: this fence is inside an earlier one; close that one";
const UNCLOSED: &str =
    "not checked: this fence does not end inside its list item, quote or directive; close it there";
const INDENTED: &str =
    "not checked: only some Markdown tools see a fence with this indentation; indent it less";
const ENCLOSED: &str = "not checked: only some Markdown tools see a fence inside this comment or LaTeX environment; \
                        move it out, or begin the comment on its own line and close it";
const IN_PROSE: &str =
    "not checked: this fence does not begin its line, as in a table; give it lines of its own";
const NOT_A_FENCE: &str =
    "not checked: this figure is not written as a fence; use a fence in the language netsplit";
const UNUSUAL: &str = "warning: several site generators make no figure of this fence; write only `netsplit` after its backticks";

/// Containers below this depth are read as prose, which bounds the recursion.
const DEEPEST: usize = 64;

pub(super) fn figures(document: &[Line<'_>], is_mdx: bool) -> Figures {
    let in_templates = templates::contents(document);
    let mut reader = Reader { document, is_mdx, in_templates, enclosed_until: 0, found: Figures::default() };
    reader.blocks(document, Context { depth: 0, in_component: false });
    reader.found
}

struct Reader<'a> {
    document: &'a [Line<'a>],
    is_mdx: bool,
    /// The numbers of the lines between two tags of a template.
    in_templates: Vec<Range<usize>>,
    /// The last line of a stretch that is Markdown in only some dialects.
    enclosed_until: usize,
    found: Figures,
}

/// What the containers around some lines mean for them.
#[derive(Clone, Copy)]
struct Context {
    depth: usize,
    in_component: bool,
}

impl Reader<'_> {
    fn blocks(&mut self, mut lines: &[Line<'_>], outer: Context) {
        let mut components = Components::default();
        let mut is_below_prose = false;
        while let [first, following @ ..] = lines {
            let context = Context { in_component: outer.in_component || components.is_any_open(), ..outer };
            let taken = if first.is_blank() {
                Some(1)
            } else if self.is_code(*first, context) {
                Some(self.indented_code(lines, is_below_prose))
            } else {
                self.block(*first, following, context)
            };
            is_below_prose = taken.is_none() && !containers::stands_alone(*first);
            if taken.is_none() {
                self.prose(*first, following, &mut components);
            }
            lines = &lines[taken.unwrap_or(1)..];
        }
    }

    /// Whether the indentation of a line makes it code. MDX has no indented code.
    fn is_code(&self, line: Line<'_>, context: Context) -> bool {
        line.indent() >= TAB && !self.is_mdx && !context.in_component
    }

    /// Reads the block that begins with this line and returns its length, unless it is prose.
    fn block(&mut self, first: Line<'_>, following: &[Line<'_>], context: Context) -> Option<usize> {
        if context.depth == DEEPEST {
            return None;
        }
        if let Some(opening) = Opening::of(first) {
            return Some(self.fence(&opening, first, following, context));
        }
        if first.words().starts_with(":::") && first.words().contains(":{") {
            // The options of a directive would pass for a field list.
            return Some(1 + Options::of(following).length);
        }
        if let Some(lines) = containers::content(first, following) {
            self.blocks(&lines, Context { depth: context.depth + 1, ..context });
            return Some(lines.len());
        }
        self.comment_or_verbatim(first, following)
    }

    /// A fence in indented code is an example. Directly below prose or a tag, dialects disagree whether it is code.
    /// Between the tags of a template, only the site knows.
    fn indented_code(&mut self, lines: &[Line<'_>], is_below_prose: bool) -> usize {
        let length = lines.iter().take_while(|line| line.is_blank() || line.indent() >= TAB).count();
        if is_below_prose || self.in_templates.iter().any(|inside| inside.contains(&lines[0].number)) {
            for position in 0..length {
                self.refuse_figure_in(lines[position], &lines[position + 1..], INDENTED);
            }
        } else {
            self.note_code(lines[0], length);
        }
        length
    }

    fn fence(
        &mut self,
        opening: &Opening<'_>,
        first: Line<'_>,
        following: &[Line<'_>],
        context: Context,
    ) -> usize {
        let end =
            following.iter().position(|line| opening.is_closed_by(*line) && !self.is_code(*line, context));
        let inside = &following[..end.unwrap_or(following.len())];
        let length = 1 + inside.len() + usize::from(end.is_some());
        let content = Vec::from_iter(inside.iter().map(|line| line.dedented(first.indent())));
        // Dialects differ on what belongs to a fence whose container ends first.
        let is_cut_off = end.is_none() && first.number + inside.len() < self.document.len();
        match opening.holds() {
            Holds::Sequence if first.number <= self.enclosed_until => self.refuse(first, ENCLOSED),
            Holds::Sequence if is_cut_off => self.refuse(first, UNCLOSED),
            Holds::Sequence => self.figure(opening, first, &content, length),
            Holds::MistypedSequence => self.refuse(first, MISTYPED),
            Holds::Markdown => {
                let body = &content[Options::of(&content).length..];
                self.blocks(body, Context { depth: context.depth + 1, ..context });
                return length;
            }
            Holds::Code if matches!(opening.directive().as_deref(), Some("eval-rst" | "literalinclude")) => {
                let figures = content.iter().filter(|line| opening::is_for_sphinx(**line));
                figures.for_each(|line| self.refuse(*line, NOT_A_FENCE));
            }
            Holds::Code => {}
        }
        self.note_code(first, length);
        // A quoted example has a longer fence around it, which is closed.
        for &line in inside {
            let is_as_long = line.words().starts_with(opening.marker) && !self.is_code(line, context);
            let is_figure = Opening::of(line).is_some_and(|inner| inner.is_meant_as_figure());
            if is_figure && (is_as_long || end.is_none()) {
                self.refuse(line, SWALLOWED);
            }
        }
        length
    }

    fn figure(&mut self, opening: &Opening<'_>, first: Line<'_>, content: &[Line<'_>], length: usize) {
        if !opening.is_usual() {
            self.found.remarks.push(Remark { line: first.number, text: UNUSUAL, is_unchecked: false });
        }
        let (label, options) = match opening.directive() {
            Some(_) => {
                let options = Options::of(content);
                let id = options.value("name").or_else(|| options.value("label"));
                let directive_marker = Some(opening.marker.to_owned());
                (Label { id, caption: options.value("caption"), directive_marker }, options.length)
            }
            None => (opening.label(), 0),
        };
        // Options become empty lines, so that the others keep their numbers.
        let mut text = "\n".repeat(options);
        text.extend(content[options..].iter().flat_map(|line| [line.rest, "\n"]));
        // Below a blank line, a picture with that much indentation would be code.
        let start = if first.indent() < TAB { first.dedented(TAB) } else { first };
        self.found.fences.push(Fence {
            offset: first.number,
            text,
            lines: first.number - 1..first.number - 1 + length,
            prefix: start.prefix().to_owned(),
            label,
        });
    }

    /// The length of the comment, or of the element without Markdown, that begins this line and ends in its container.
    fn comment_or_verbatim(&mut self, first: Line<'_>, following: &[Line<'_>]) -> Option<usize> {
        let words = first.words();
        let lines_until = |end: &str| {
            let position = [first].iter().chain(following).position(|line| line.rest.contains(end));
            position.map(|position| position + 1)
        };
        if words.starts_with('%') {
            // A comment of MyST.
            Some(1)
        } else if words.starts_with("{/*") {
            lines_until("*/")
        } else if html::prose(words).starts_with("<!--") {
            following.iter().position(|line| line.rest.contains("-->")).map(|position| position + 2)
        } else {
            let length = lines_until(html::end_of_verbatim(words).filter(|_| !self.is_mdx)?)?;
            let element = [first].into_iter().chain(following.iter().copied()).take(length);
            if html::has_figure(&String::from_iter(element.flat_map(|line| [line.rest, " "])), &[]) {
                self.refuse(first, NOT_A_FENCE);
            }
            self.note_code(first, length);
            Some(length)
        }
    }

    fn prose(&mut self, line: Line<'_>, following: &[Line<'_>], components: &mut Components) {
        self.refuse_figure_in(line, following, IN_PROSE);
        let prose = html::prose(line.words());
        components.read(&prose);
        // Docusaurus also reads .md files as MDX.
        self.is_mdx |=
            prose.starts_with("import ") && [" from '", " from \""].iter().any(|it| prose.contains(it));
        if let Some(last) = self.end_of_enclosure(&prose, line) {
            self.enclosed_until = self.enclosed_until.max(last);
        }
    }

    /// Where a stretch that begins in this prose ends. Only Pandoc lets a comment that begins inside a paragraph go on
    /// after it, and only Pandoc leaves an environment to LaTeX. For CommonMark alone, a comment needs no end.
    fn end_of_enclosure(&self, prose: &str, line: Line<'_>) -> Option<usize> {
        let next_with = |end: &str| {
            self.document[line.number..].iter().find(|line| line.rest.contains(end)).map(|line| line.number)
        };
        if prose.contains("<!--") {
            return next_with("-->").or(prose.starts_with("<!--").then_some(usize::MAX));
        }
        let (environment, _) = prose.strip_prefix("\\begin{")?.split_once('}')?;
        let end = format!("\\end{{{environment}}}");
        next_with(&end).filter(|_| !prose.contains(&end))
    }

    /// Reports a figure in a line that is not read as the opening of a fence.
    fn refuse_figure_in(&mut self, line: Line<'_>, following: &[Line<'_>], reason: &'static str) {
        let prose = html::prose(line.words());
        if opening::is_in_prose(&prose) {
            self.refuse(line, reason);
        } else if html::has_figure(&prose, following) || templates::has_figure(&prose) {
            self.refuse(line, NOT_A_FENCE);
        }
    }

    fn note_code(&mut self, first: Line<'_>, length: usize) {
        self.found.code.push(first.number..first.number + length);
    }

    fn refuse(&mut self, line: Line<'_>, text: &'static str) {
        self.found.remarks.push(Remark { line: line.number, text, is_unchecked: true });
    }
}
