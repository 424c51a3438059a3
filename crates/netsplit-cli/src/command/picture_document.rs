//! `netsplit picture notes.md --out built/notes.md`: a Markdown document with a picture in the place of each fence.

use std::io::Write;
use std::ops::Range;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::input::text;
use netsplit_scenarios::sequence::{Draft, link};

use super::{check_figures, picture};
use crate::arguments::{Kind, PictureArguments};
use crate::exit::Exit;
use crate::fences::{self, Fence};
use crate::files;
use crate::picture_folder::{Illustrated, destination, picture_name};
use crate::splice::Lines;

const ENDINGS: [&str; 5] = ["md", "markdown", "mdx", "qmd", "rmd"];
/// The file's own description has all of a longer figure.
const LONGEST_ALTERNATIVE: usize = 600;

pub(super) fn is_markdown(path: &Path) -> bool {
    path.extension().is_some_and(|ending| ENDINGS.iter().any(|known| ending.eq_ignore_ascii_case(known)))
}

/// Writes the document and its pictures, unless one of its figures fails.
pub(super) fn write(arguments: &PictureArguments, target: &Path, err: &mut dyn Write) -> Result<Exit> {
    if let Some(option) = useless_option(arguments) {
        bail!("each fence of a document says itself what it shows; leave out {option}");
    }
    let source = Path::new(arguments.what.trim());
    let bytes = files::read(source, u64::MAX).with_context(|| source.display().to_string())?;
    let figures = fences::find(&text::decode(&bytes).with_context(|| source.display().to_string())?);
    if let Some(exit) = check_figures::report(source, &figures, err)? {
        writeln!(err, "netsplit: a figure fails, so nothing was written")?;
        return Ok(exit);
    }
    ensure!(
        !arguments.question || figures.remarks.iter().all(|remark| !remark.is_unchecked),
        "a figure that is not checked would keep its answers, so nothing was written; correct it first"
    );
    let lines = Lines::of(&bytes);
    let mut pictures = Vec::new();
    let mut replacements = Vec::new();
    for (fence, number) in figures.fences.iter().zip(1..) {
        let name = picture_name(target, number);
        let mut remarks = Vec::new();
        let (svg, image) = drawn(arguments, fence, &name, &mut remarks)?;
        for remark in String::from_utf8_lossy(&remarks).lines() {
            writeln!(
                err,
                "{}:{}: {}",
                source.display(),
                fence.offset,
                remark.trim_start_matches("netsplit: ")
            )?;
        }
        replacements.push(paragraph(&lines, fence, &image));
        pictures.push(svg);
    }
    let document = lines.with(&replacements);
    Illustrated { path: target, document, pictures, is_exam: arguments.question }.save()?;
    Ok(Exit::Fine)
}

fn useless_option(arguments: &PictureArguments) -> Option<&'static str> {
    let is_of_one_moment = arguments.kind.is_some_and(|kind| !matches!(kind, Kind::Diagram | Kind::Strip));
    let others = [("--what", is_of_one_moment), ("--set", !arguments.set.set.is_empty())];
    picture::stage_option(arguments)
        .or(others.into_iter().find_map(|(name, is_given)| is_given.then_some(name)))
}

/// The picture of a fence, and the Markdown that shows it.
fn drawn(
    arguments: &PictureArguments,
    fence: &Fence,
    name: &str,
    err: &mut dyn Write,
) -> Result<(String, String)> {
    let (svg, draft) = picture::of_figure(arguments, &fence.text, err)?;
    let image = format!("![{}]{}", escaped(&alternative(&draft)), destination(name));
    let fragment = link::fragment(draft.text(), None);
    let is_linked = !draft.is_question() && !arguments.no_caption && fragment.len() <= limits::FRAGMENT_BYTES;
    Ok(match arguments.page.as_deref().filter(|_| is_linked) {
        Some(page) => (
            svg,
            format!(
                "[{image}]({}{fragment})",
                page.trim().replace(' ', "%20").replace('(', "%28").replace(')', "%29")
            ),
        ),
        None => (svg, image),
    })
}

/// The title, and the lines that say what happens.
fn alternative(draft: &Draft) -> String {
    let says_something =
        |line: &&str| !line.is_empty() && !line.starts_with(['#', '"', '“']) && !line.starts_with("show ");
    let end = draft.code_line().map_or(usize::MAX, |line| line - 1);
    let lines = draft.text().lines().take(end).map(|line| line.split('#').next().unwrap_or_default().trim());
    let lines = Vec::from_iter(lines.filter(says_something)).join("; ");
    let all = draft.title().map_or(lines.clone(), |title| format!("{title}: {lines}"));
    match all.char_indices().nth(LONGEST_ALTERNATIVE) {
        Some((end, _)) => [&all[..end], "…"].concat(),
        None => all,
    }
}

/// Numeric references mean the same in every dialect of Markdown, which backslashes do not.
fn escaped(text: &str) -> String {
    let letter = |letter: char| match letter {
        _ if letter.is_control() => " ".to_owned(),
        _ if letter.is_ascii_punctuation() && !",.;:?='-()/".contains(letter) => {
            format!("&#{};", u32::from(letter))
        }
        _ => letter.to_string(),
    };
    text.chars().map(letter).collect()
}

/// The lines of a fence, and the paragraph that replaces them inside the same list or quote. Unlike a fence, a paragraph
/// needs blank lines to keep it apart from its neighbours.
fn paragraph(lines: &Lines<'_>, fence: &Fence, image: &str) -> (Range<usize>, String) {
    let own = fence.lines();
    let opening = lines.line(own.start);
    let prefix = &opening[..opening.find(['`', '~']).or_else(|| opening.find(":::")).unwrap_or(0)];
    let end = &opening[opening.trim_end_matches(['\r', '\n']).len()..];
    let blank = String::from_iter(prefix.chars().map(|letter| if letter == '>' { letter } else { ' ' }));
    let blank = [blank.trim_end(), end].concat();
    let is_text =
        |line: usize| lines.line(line).contains(|letter: char| !letter.is_whitespace() && letter != '>');
    let begins_item = prefix.contains(|letter: char| !letter.is_whitespace() && letter != '>');
    let above = if !begins_item && own.start.checked_sub(1).is_some_and(is_text) { &*blank } else { "" };
    let below = if is_text(own.end) { &*blank } else { "" };
    let last_end = if lines.line(own.end - 1).ends_with(['\r', '\n']) { end } else { "" };
    (own, [above, prefix, image, last_end, below].concat())
}
