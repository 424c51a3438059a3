//! The HTML and JSX in a document: the components that wrap Markdown, and the figures that are written as elements.

use netsplit_scenarios::sequence::fence::LANGUAGE;

use super::line::Line;

/// The attributes with which a `<netsplit-lab>` shows something else than its own text.
const RUNS: [&str; 5] = ["scenario", "s", "src", "lesson", "sites"];

/// The components such as `<Tabs>` that are open at a line, from the outermost. Only MDX has them.
#[derive(Default)]
pub(super) struct Components(Vec<String>);

impl Components {
    /// Follows the tags in a line of prose.
    pub(super) fn read(&mut self, prose: &str) {
        let is_component =
            |name: &&str| name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
        for tag in tags(prose) {
            if let Some(closed) = tag.strip_prefix('/').and_then(name) {
                let position = self.0.iter().rposition(|open| open == closed);
                self.0.truncate(position.unwrap_or(self.0.len()));
            } else if prose.starts_with('<') && !tag.ends_with('/') {
                self.0.extend(name(tag).filter(is_component).map(str::to_owned));
            }
        }
    }

    pub(super) fn is_any_open(&self) -> bool {
        !self.0.is_empty()
    }
}

/// The tag that ends an element without Markdown, if the line begins one. reveal.js has Markdown in a template.
pub(super) fn end_of_verbatim(words: &str) -> Option<&'static str> {
    match name(words.strip_prefix('<')?)? {
        "pre" => Some("</pre>"),
        "style" => Some("</style>"),
        "script" if !words.contains("text/template") => Some("</script>"),
        _ => None,
    }
}

/// Whether a tag that begins in this prose is one that `embed.js` may turn into the figure of a sequence.
pub(super) fn has_figure(prose: &str, following: &[Line<'_>]) -> bool {
    let mut html = prose.to_owned();
    if prose.rfind('<') > prose.rfind('>') {
        for line in following.iter().take_while(|line| !line.is_blank()) {
            html.extend([" ", line.words().split('>').next().unwrap_or_default()]);
            if line.words().contains('>') {
                break;
            }
        }
    }
    tags(&html.to_lowercase()).any(is_figure)
}

fn is_figure(tag: &str) -> bool {
    let mut words = tag.split(|letter: char| letter.is_whitespace() || "\"'".contains(letter));
    match words.next() {
        Some("pre" | "code" | "codeblock") => {
            words.any(|word| is_class_of_figure(word.trim_start_matches("class=")))
        }
        Some("netsplit-lab") => {
            !words.any(|word| word.split_once('=').is_some_and(|(name, _)| RUNS.contains(&name)))
        }
        _ => false,
    }
}

pub(super) fn is_class_of_figure(class: &str) -> bool {
    class.trim_start_matches("language-") == LANGUAGE
}

/// What stands between each `<` and its `>`.
fn tags(html: &str) -> impl Iterator<Item = &str> {
    html.split('<').skip(1).filter_map(|rest| rest.split('>').next())
}

fn name(tag: &str) -> Option<&str> {
    let name = tag.split([' ', '\t', '/', '>']).next()?;
    let is_name = name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-.".contains(letter));
    (is_name && name.starts_with(char::is_alphabetic)).then_some(name)
}

/// A line without its escaped characters, and without the spans of code and the comments that end in it.
pub(super) fn prose(mut words: &str) -> String {
    let mut prose = String::new();
    while let Some(start) = words.find(['`', '<', '\\']) {
        let (before, rest) = words.split_at(start);
        prose.push_str(before);
        let ticks = rest.len() - rest.trim_start_matches('`').len();
        let (sign, after) = rest.split_at(ticks.max(1));
        let skipped = match sign {
            "\\" => after.strip_prefix(['`', '<', '\\']),
            "<" => after.strip_prefix("!--").and_then(|comment| Some(comment.split_once("-->")?.1)),
            _ => after_span(after, ticks),
        };
        prose.push_str(if skipped.is_some() { " " } else { sign });
        words = skipped.unwrap_or(after);
    }
    (prose + words).trim().to_owned()
}

/// What follows the next run of exactly this many backticks.
pub(super) fn after_span(mut text: &str, ticks: usize) -> Option<&str> {
    loop {
        let run = &text[text.find('`')?..];
        text = run.trim_start_matches('`');
        if run.len() - text.len() == ticks {
            return Some(text);
        }
    }
}
