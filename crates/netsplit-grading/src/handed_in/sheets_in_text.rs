//! Finds answer sheets in a file, however they got there: below other lines, quoted in a mail, in the HTML of a
//! platform's text box, or pasted one after the other.

use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_words::say;

use super::{Submission, sheet, table};

/// A sheet that was forwarded more often than this is not looked for.
const DEEPEST_QUOTE: usize = 5;

/// The sheets in a text, each student's once; `None` if it has none, or has them in the cells of a table.
pub(super) fn find(text: &str) -> Option<Vec<Submission>> {
    let text = without_markup(text);
    let is_untouched = text.trim_start().starts_with("# ");
    let mut texts = (0..=DEEPEST_QUOTE).map(|depth| split(&text, depth)).find(|it| !it.is_empty());
    // A text box may have joined all lines.
    if texts.is_none() && is_untouched && !sheet::predictions(&text).is_empty() {
        texts = Some(vec![text.clone()]);
    }
    let mut sheets = Vec::<Submission>::new();
    for found in texts
        .filter(|_| is_untouched || !has_sheets_in_cells(&text))?
        .iter()
        .map(|it| sheet::read(&with_backticks(it)))
    {
        let is_same = |known: &&mut Submission| {
            let sheets = known.sheet.as_ref().zip(found.sheet.as_ref());
            **known == found
                || !found.name.is_empty() && sheets.is_some_and(|(one, other)| one.has_author_of(other))
        };
        match sheets.iter_mut().find(is_same) {
            Some(known) => known.add(found),
            None => sheets.push(found),
        }
    }
    Some(sheets)
}

/// Undoes as much as possible of what a viewer has done to one sheet.
pub(super) fn as_markdown(sheet: &str) -> String {
    with_backticks(&without_markup(sheet))
}

/// Says what to do about a file that is text, but in an encoding that breaks the links of a sheet.
pub(super) fn why_unreadable(text: &str) -> Option<&'static str> {
    let is_encoded = |line: &str| {
        let line = line.to_ascii_lowercase();
        let encoding = line.strip_prefix("content-transfer-encoding:").map(str::trim);
        matches!(encoding, Some("quoted-printable" | "base64"))
    };
    if text.trim_start().starts_with("{\\rtf") {
        Some(say!("this is an RTF document: save it as plain text"))
    } else if text.lines().any(is_encoded) {
        Some(say!("this is an encoded mail: save its attachment, or copy its text into a file"))
    } else {
        None
    }
}

/// The text of each sheet that is quoted this deeply. Other lines stay with the nearest sheet.
fn split(text: &str, depth: usize) -> Vec<String> {
    let (mut sheets, mut current, mut is_sheet, mut above) = (Vec::new(), String::new(), false, "");
    for line in text.lines().map(|line| unquoted(line, depth)) {
        let bare = line.trim();
        if is_sheet && (bare.starts_with("# ") || is_digest(above)) {
            sheets.push(std::mem::take(&mut current));
            is_sheet = false;
        }
        current.extend([line.trim_start(), "\n"]);
        is_sheet |= is_from_a_sheet(above, bare) || is_digest(bare) && current.contains("lesson=");
        if !bare.is_empty() {
            above = bare;
        }
    }
    match sheets.last_mut() {
        _ if is_sheet => sheets.push(current),
        Some(last) => last.push_str(&current),
        None => {}
    }
    sheets
}

fn unquoted(line: &str, depth: usize) -> &str {
    (0..depth).fold(line, |line, _| line.trim_start().strip_prefix('>').unwrap_or(line))
}

/// Whether a line is laid out as only the page does it.
fn is_from_a_sheet(above: &str, line: &str) -> bool {
    let is_caption = above.starts_with("- [x] ") || above.starts_with("## ");
    line.starts_with("`name = ")
        || line.starts_with("- ") && line.contains("`predict ")
        || is_caption && line.starts_with('<') && line.contains("://")
}

/// The last line of a sheet. It survives a viewer that removes the Markdown.
fn is_digest(line: &str) -> bool {
    line.split_once(": ").is_some_and(|(label, digest)| {
        label.chars().all(char::is_alphabetic)
            && digest.len() == sheet::DIGEST_DIGITS
            && digest.bytes().all(|digit| digit.is_ascii_hexdigit())
    })
}

/// Text that was copied from a Markdown viewer has none around the name, the lesson's digest and the predictions.
fn with_backticks(sheet: &str) -> String {
    if sheet.contains('`') {
        return sheet.to_owned();
    }
    let restored = |line: &str| {
        let is_code = line.starts_with("name = ") || line.starts_with(sheet::LESSON_DIGEST);
        let line = if is_code { ["`", line].concat() } else { line.to_owned() };
        let line = line.replace(") predict ", ") `predict ").replace(" wording=", "` `wording=");
        if line.contains('`') { [line.trim_end(), "`\n"].concat() } else { line + "\n" }
    };
    sheet.lines().map(restored).collect()
}

fn has_sheets_in_cells(text: &str) -> bool {
    let has_sheet = |cell: &String| cell.contains('\n') && first_link(cell).is_some();
    table::read(text).is_some_and(|rows| rows.iter().flatten().any(has_sheet))
}

/// The lines that a browser shows, with the Markdown that a viewer has turned into tags.
fn without_markup(html: &str) -> String {
    if !html.trim_start().starts_with('<') || !html.contains("</") {
        return html.to_owned();
    }
    let html = if html.contains("<pre") { html.to_owned() } else { html.replace('\n', " ") };
    let (mut text, mut is_quoted) = (String::new(), false);
    for (tag, words) in html.split('<').skip(1).map(|part| part.split_once('>').unwrap_or((part, ""))) {
        let name = tag.trim_end_matches('/').split(' ').next().unwrap_or_default().to_ascii_lowercase();
        is_quoted = name == "blockquote" || is_quoted && name != "/blockquote";
        let markdown = match name.as_str() {
            "p" | "br" if is_quoted => "\n> ",
            "h1" => "\n# ",
            "h2" => "\n## ",
            "strong" | "/strong" => "**",
            "p" | "br" | "div" | "pre" | "li" | "body" | "/h1" | "/h2" | "/blockquote" => "\n",
            _ => "",
        };
        text.extend([markdown, words]);
    }
    let entities =
        [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "), ("&amp;", "&")];
    entities.iter().fold(text, |text, (entity, letter)| text.replace(entity, letter))
}
