//! Seeded documents that nest the containers of one dialect around figures, and around examples that only look like
//! figures. The generator does not know which is which: the real parser decides.

use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};

/// How every sequence begins.
pub(crate) const FIRST_LINE: &str = "messages A B";
const DEEPEST: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Dialect {
    Pandoc,
    Myst,
    Mdx,
}

impl Dialect {
    pub(crate) const ALL: [Self; 3] = [Self::Pandoc, Self::Myst, Self::Mdx];

    pub(crate) fn ending(self) -> &'static str {
        if self == Self::Mdx { "mdx" } else { "md" }
    }
}

type Lines = Vec<String>;
type Block = fn(&mut Generator) -> Lines;

pub(crate) fn document(dialect: Dialect, seed: u64) -> String {
    let draw = Draw::keyed(seed, Stream::Node(NodeId::client(0)), Purpose::Route, 0);
    let mut generator = Generator { dialect, seed, draw, depth: 0, names: 0, footnotes: Vec::new() };
    let mut parts = vec![lines("# Notes"), generator.blocks(), generator.blocks(), generator.blocks()];
    if dialect == Dialect::Pandoc && generator.one_in(16) {
        parts.push(generator.beyond_reach());
    }
    parts.append(&mut generator.footnotes);
    let line_end = generator.pick(&["\n", "\n", "\n", "\r\n"]);
    parts.join(&String::new()).join(line_end) + line_end
}

struct Generator {
    dialect: Dialect,
    seed: u64,
    draw: Draw,
    depth: usize,
    /// How many names have been given out.
    names: usize,
    footnotes: Vec<Lines>,
}

impl Generator {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.draw.below(choices.len() as u64) as usize]
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.draw.below(count) == 0
    }

    fn name(&mut self) -> String {
        self.names += 1;
        format!("n{}x{}", self.seed, self.names)
    }

    /// One or two blocks, with a paragraph between them that keeps the second out of the first.
    fn blocks(&mut self) -> Lines {
        let mut blocks = vec![self.block()];
        if self.one_in(2) {
            blocks.extend([self.paragraph(), self.block()]);
        }
        if self.depth == 0 || self.one_in(2) {
            blocks.insert(0, self.paragraph());
        }
        blocks.join(&String::new())
    }

    fn block(&mut self) -> Lines {
        let leaves: &[Block] = &[
            Self::figure,
            Self::figure,
            Self::figure,
            Self::figure_in_text,
            Self::example,
            Self::comment,
            Self::indented,
        ];
        let containers: &[Block] = match self.dialect {
            Dialect::Pandoc => &[
                Self::list,
                Self::list,
                Self::list,
                Self::quote,
                Self::definition,
                Self::div,
                Self::element,
                Self::footnote,
            ],
            Dialect::Myst => &[
                Self::list,
                Self::quote,
                Self::definition,
                Self::directive,
                Self::directive,
                Self::directive,
                Self::element,
                Self::footnote,
            ],
            Dialect::Mdx => &[Self::list, Self::quote, Self::component, Self::component, Self::element],
        };
        let is_leaf = self.depth >= DEEPEST || self.one_in(3);
        self.depth += 1;
        let block = self.pick(if is_leaf { leaves } else { containers })(self);
        self.depth -= 1;
        block
    }

    fn paragraph(&mut self) -> Lines {
        lines(self.pick(&[
            "Who leads?",
            "Explain why,\nand be brief.",
            "Write ```` ```netsplit ```` above a sequence.",
            "A comment begins with `<!--`, and a figure with `<pre class=\"netsplit\">`.",
        ]))
    }

    fn sequence(&mut self) -> String {
        format!("{FIRST_LINE}\nA does {}\n{}B does b", self.name(), self.pick(&["", "\n"]))
    }

    fn plain_figure(&mut self) -> Lines {
        lines(&format!("```netsplit\n{}\n```", self.sequence()))
    }

    fn figure(&mut self) -> Lines {
        let forms: &[&str] = match self.dialect {
            Dialect::Pandoc => {
                &["netsplit", " netsplit", "{.netsplit}", " {#ID .netsplit caption=\"1. An election\"}"]
            }
            Dialect::Myst => &[
                "netsplit",
                "{code} netsplit",
                "{code-block} netsplit\n:name: ID\n:caption: 1. An *election*\n",
                "{code-block} netsplit\n---\nname: ID\ncaption: |\n  An election\n  of S1\n---",
            ],
            Dialect::Mdx => &["netsplit", " netsplit", "netsplit title=\"A <b> {c}\""],
        };
        let info = self.pick(forms).replace("ID", &format!("fig-{}", self.name()));
        let colons = if info.starts_with("{code") { ":::" } else { "```" };
        let marker = self.pick(&["```", "````", "~~~", colons]);
        lines(&format!("{marker}{info}\n{}\n{marker}", self.sequence()))
    }

    fn figure_in_text(&mut self) -> Lines {
        [self.paragraph(), self.plain_figure(), self.paragraph()].concat()
    }

    fn example(&mut self) -> Lines {
        let directive = if self.dialect == Dialect::Myst { "{code-block} md" } else { "text" };
        let (sign, info) = (self.pick(&['`', '~']), self.pick(&["markdown", "", directive]));
        fenced(sign, info, self.blocks_without_footnotes())
    }

    fn comment(&mut self) -> Lines {
        let figure = self.plain_figure();
        let is_html = self.one_in(2);
        match self.dialect {
            Dialect::Mdx => wrapped("{/*", figure, "*/}"),
            Dialect::Myst if !is_html => prefixed("% ", "% ", figure),
            _ => wrapped(self.pick(&["<!--", "<!-- Not this year:\n"]), figure, "-->"),
        }
    }

    fn indented(&mut self) -> Lines {
        [self.paragraph(), prefixed("    ", "    ", self.plain_figure())].join(&String::new())
    }

    fn list(&mut self) -> Lines {
        let common = ["- ", "* ", "+   ", "1. ", "1)  ", "12. "];
        let pandocs = [
            "a. ", "b)  ", "(a) ", "A.  ", "(B) ", "i. ", "(iii) ", "IV.  ", "#. ", "#.  ", "(1) ", "(@) ",
            "(@NAME) ",
        ];
        let is_common = self.dialect != Dialect::Pandoc || self.one_in(3);
        let marker = self.pick(if is_common { &common[..] } else { &pandocs });
        let width = if marker.contains('@') { 4 } else { marker.len() };
        let items = Vec::from_iter((0..self.pick(&[1, 1, 2])).map(|_| {
            let content = self.item();
            prefixed(&marker.replace("NAME", &self.name()), &" ".repeat(width), content)
        }));
        items.join(&String::new())
    }

    /// An item begins with a paragraph or, more rarely, with a figure. Pandoc 2 often takes such a fence for a span
    /// of code, unlike all other parsers, and Netsplit draws it.
    fn item(&mut self) -> Lines {
        let begins_with_figure = self.dialect != Dialect::Pandoc && self.one_in(6);
        let first = if begins_with_figure { self.plain_figure() } else { self.paragraph() };
        [first, self.blocks()].join(&String::new())
    }

    fn quote(&mut self) -> Lines {
        prefixed("> ", "> ", self.blocks())
    }

    fn definition(&mut self) -> Lines {
        let forms: &[_] = match self.dialect {
            Dialect::Pandoc => &[(":   ", "    "), ("~   ", "    "), ("  ~ ", "    "), (": ", "    ")],
            _ => &[(":   ", "    "), (": ", "  ")],
        };
        let (marker, indent) = self.pick(forms);
        let content = [self.paragraph(), self.blocks()].join(&String::new());
        [lines(self.pick(&["Task", "Task\n"])), prefixed(marker, indent, content)].concat()
    }

    /// Neither parser has footnotes inside footnotes, and those in examples would have no reference.
    fn footnote(&mut self) -> Lines {
        let name = self.name();
        let content = [self.paragraph(), self.blocks_without_footnotes()].join(&String::new());
        self.footnotes.push(prefixed(&format!("[^{name}]: "), "    ", content));
        lines(&format!("See the note.[^{name}]"))
    }

    fn blocks_without_footnotes(&mut self) -> Lines {
        let before = self.footnotes.len();
        let blocks = self.blocks();
        self.footnotes.truncate(before);
        blocks.into_iter().map(|line| line.split("[^").next().unwrap().to_owned()).collect()
    }

    fn div(&mut self) -> Lines {
        wrapped(self.pick(&["::: note", "::: {.callout-tip}", "::::: columns"]), self.blocks(), ":::")
    }

    /// MyST reads Markdown only after a blank line.
    fn element(&mut self) -> Lines {
        let (opening, closing) = self.pick(&[
            ("<center>", "</center>"),
            ("<div class=\"task\">", "</div>"),
            ("<details>\n<summary>Task</summary>", "</details>"),
            ("<aside>", "</aside>"),
        ]);
        if self.dialect == Dialect::Myst || self.one_in(3) {
            return wrapped(&format!("{opening}\n"), self.blocks(), &format!("\n{closing}"));
        }
        wrapped(opening, self.blocks(), &format!("\n{closing}"))
    }

    fn directive(&mut self) -> Lines {
        let nested: &[&[&str]] = &[
            &["{note}"],
            &["{admonition} Task\n:class: tip\n"],
            &["{only} html"],
            &["{container} wide"],
            &["{dropdown} Task\n---\nopen:\n---"],
            &["{card} Task"],
            &["{grid-item}", "{grid} 1"],
            &["{tab-item} Raft", "{tab-set}"],
        ];
        let sign = self.pick(&['`', '~', ':']);
        // MyST would take colons at the start of the content for options.
        let mut block = [self.paragraph(), self.blocks()].join(&String::new());
        for info in self.pick(nested) {
            block = fenced(sign, info, block);
        }
        block
    }

    fn component(&mut self) -> Lines {
        let nested: &[&[_]] = &[
            &[("<Callout type=\"tip\">", "</Callout>")],
            &[("<TabItem value=\"a\">", "</TabItem>"), ("<Tabs>", "</Tabs>")],
            &[("<Card\n  title={'Task'}\n>", "</Card>")],
        ];
        let indent = self.pick(&["", "  ", "    "]);
        let gap = self.pick(&["", "\n"]);
        let mut block = self.blocks();
        for (opening, closing) in self.pick(nested) {
            // A tag directly below a quote would be a lazy line of it, which MDX forbids.
            block =
                wrapped(&format!("{opening}{gap}"), prefixed(indent, indent, block), &format!("\n{closing}"));
        }
        block
    }

    /// Places in which dialects disagree about a fence, or in which no paragraph can replace it.
    fn beyond_reach(&mut self) -> Lines {
        if self.one_in(2) {
            return wrapped("Skip this. <!--\n", self.plain_figure(), "\n-->");
        }
        let border = format!("+{}+", "-".repeat(22));
        wrapped(&border, self.plain_figure().iter().map(|line| format!("| {line:20} |")).collect(), &border)
    }
}

fn lines(text: &str) -> Lines {
    text.split('\n').map(str::to_owned).collect()
}

fn wrapped(opening: &str, content: Lines, closing: &str) -> Lines {
    [lines(opening), content, lines(closing)].concat()
}

fn prefixed(first: &str, others: &str, content: Lines) -> Lines {
    let prefixes = [first].into_iter().chain(std::iter::repeat(others));
    prefixes.zip(content).map(|(prefix, line)| [prefix, &line].concat().trim_end().to_owned()).collect()
}

/// A fence that is longer than any inside it.
fn fenced(sign: char, info: &str, content: Lines) -> Lines {
    let longest = content.iter().flat_map(|line| line.split(|letter| letter != sign)).map(str::len).max();
    let marker = sign.to_string().repeat(longest.unwrap_or(0).max(2) + 1);
    wrapped(&format!("{marker}{info}"), content, &marker)
}
