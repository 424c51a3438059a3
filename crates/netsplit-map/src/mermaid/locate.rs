//! Finds flowcharts in a text: at its start, or in the fenced blocks of Markdown.

/// A flowchart in a text.
pub(super) struct Located<'a> {
    /// The title in its front matter, as it is written.
    pub(super) title: Option<&'a str>,
    /// What follows `flowchart LR`.
    pub(super) body: &'a str,
    /// The offset of the body's first line in the text.
    pub(super) start: usize,
}

/// The flowcharts of a text. Every stretch between two fences is tried, so a missing fence does no harm.
pub(super) fn flowcharts(text: &str) -> impl Iterator<Item = Located<'_>> {
    let mut lines = text.split_inclusive('\n');
    let mut offset = 0;
    let stretches = std::iter::from_fn(move || {
        let start = offset;
        for line in lines.by_ref() {
            offset += line.len();
            if is_fence(line) {
                return Some((start, offset - line.len()));
            }
        }
        (start < offset).then_some((start, offset))
    });
    stretches.filter_map(move |(start, end)| flowchart(&text[..end], start))
}

/// A flowchart that has no fence, and follows other text. It ends before the next paragraph.
pub(super) fn in_prose(text: &str) -> Option<Located<'_>> {
    let is_header = |line: &str| line.split_whitespace().count() == 2 && after_header(bare(line)).is_some();
    let start = text.split_inclusive('\n').take_while(|line| !is_header(line)).map(str::len).sum();
    let found = flowchart(text, start)?;
    let (mut end, mut follows_gap) = (0, false);
    for line in found.body.split_inclusive('\n') {
        if is_fence(line) || follows_gap && is_sentence(line) {
            break;
        }
        (end, follows_gap) = (end + line.len(), end > 0 && line.trim().is_empty());
    }
    Some(Located { body: &found.body[..end], ..found })
}

/// No statement begins with a capitalized word and a second one.
fn is_sentence(line: &str) -> bool {
    let is_word = |word: &&str| word.chars().all(|letter| letter.is_alphabetic() || ",.:".contains(letter));
    line.starts_with(char::is_uppercase) && line.split_whitespace().take(2).filter(is_word).count() == 2
}

fn bare(line: &str) -> &str {
    line.trim_start_matches('\u{feff}').trim_start()
}

/// Azure DevOps writes its fences with colons.
fn is_fence(line: &str) -> bool {
    let line = bare(line).trim_end();
    ["```", "~~~", ":::"].iter().any(|fence| line.starts_with(fence))
}

/// The flowchart that begins at `start`, after any front matter, directives, headings and comments.
fn flowchart(text: &str, mut start: usize) -> Option<Located<'_>> {
    let (mut title, mut in_front_matter, mut in_directive) = (None, false, false);
    for whole in text[start..].split_inclusive('\n') {
        let line = bare(whole);
        if line.trim_end() == "---" {
            in_front_matter = !in_front_matter;
        } else if in_front_matter {
            title = title.or(line.strip_prefix("title:"));
        } else if in_directive || line.starts_with("%%{") {
            in_directive = !line.contains("}%%");
        } else if !line.is_empty() && !line.starts_with("%%") && !line.starts_with("# ") {
            let rest = after_header(line)?;
            return Some(Located { title, body: &text[start + whole.len() - rest.len()..], start });
        }
        start += whole.len();
    }
    None
}

/// The rest of a line that begins a flowchart.
fn after_header(line: &str) -> Option<&str> {
    let rest = ["flowchart-elk", "flowchart", "graph"].iter().find_map(|word| after(line, word))?;
    let rest = rest.trim_start_matches([' ', '\t']);
    let directions = ["TB", "TD", "BT", "LR", "RL", ">", "<", "^", "v"];
    let is_alone = rest.trim().is_empty() || rest.starts_with([';', '%']);
    directions.iter().find_map(|word| after(rest, word)).or(is_alone.then_some(rest))
}

/// What follows a whole word at the start of a text.
fn after<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (first, rest) = text.split_at_checked(word.len())?;
    (first.eq_ignore_ascii_case(word) && !rest.starts_with(char::is_alphanumeric)).then_some(rest)
}
