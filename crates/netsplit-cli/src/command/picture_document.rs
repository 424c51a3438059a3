//! `netsplit picture notes.md --out built/notes.md`: a Markdown document with a picture in the place of each fence.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Error, Result, anyhow, bail, ensure};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::input::text;
use netsplit_scenarios::lesson::own::is_lesson;
use netsplit_scenarios::sequence::{Mistake, has_task, is_task, link};
use rayon::prelude::{IndexedParallelIterator, IntoParallelRefMutIterator, ParallelIterator};

use super::{check_figures, picture};
use crate::arguments::{Kind, PictureArguments};
use crate::exit::Exit;
use crate::fences::{self, Fence};
use crate::files;
use crate::image::Image;
use crate::picture_folder::{Illustrated, PictureNames};
use crate::site_tool::SiteTool;
use crate::splice::Lines;

/// Writes the document and its pictures, unless one of its figures fails or cannot be reached.
pub(super) fn write(arguments: &PictureArguments, target: &Path, err: &mut dyn Write) -> Result<Exit> {
    if let Some(option) = useless_option(arguments) {
        bail!("each fence of a document says itself what it shows; leave out {option}");
    }
    let source = Path::new(arguments.what.trim());
    let written = files::read_text(source, None).with_context(|| source.display().to_string())?;
    ensure_no_source(target, &written)?;
    let written = if arguments.question { fences::without_comments(source, &written)? } else { written };
    let markdown = text::clean(&written);
    let mut figures = fences::find(source, &markdown);
    if arguments.question {
        figures.refuse_strays(&markdown);
    }
    if let Some(exit) = check_figures::report(source, &figures, err)? {
        writeln!(err, "netsplit: a figure fails or is not checked, so nothing was written")?;
        return Ok(exit);
    }
    let lines = Lines::of(&written);
    let tool = SiteTool::of([source, target], &written, &figures.fences);
    let names = PictureNames::beside(target)?;
    let mut pictures = Vec::new();
    let mut replacements = Vec::new();
    let draw = |(index, fence): (usize, &mut Fence)| {
        let mut remarks = Vec::new();
        let picture = drawn(arguments, fence, &names.of(index + 1), &mut remarks);
        picture.map(|(svg, image)| (svg, image, remarks))
    };
    let results: Vec<_> = figures.fences.par_iter_mut().enumerate().map(draw).collect();
    for (fence, result) in figures.fences.iter().zip(results) {
        let (svg, image, remarks) = result.map_err(|error| placed(error, source, fence))?;
        for remark in String::from_utf8_lossy(&remarks).lines() {
            writeln!(
                err,
                "{}:{}: {}",
                source.display(),
                fence.offset,
                remark.trim_start_matches("netsplit: ")
            )?;
        }
        replacements.push(image.in_place_of(fence, &lines, tool));
        pictures.push(svg);
    }
    let document = lines.with(&replacements).into_bytes();
    Illustrated { path: target, names, document, pictures, is_exam: arguments.question }.save()?;
    Ok(Exit::Fine)
}

/// A copy has no figures, so a target that has one is somebody's source, as when the arguments are swapped. Nothing is
/// lost if it only repeats the input.
fn ensure_no_source(target: &Path, input: &str) -> Result<()> {
    let earlier = files::earlier_output(target)?;
    ensure!(
        earlier == input || !fences::find(target, &text::clean(&earlier)).has_any(),
        "{} has figures, which would be lost; name the source first, and its copy after --out",
        target.display()
    );
    ensure!(
        is_lesson(input) || !is_lesson(&earlier),
        "{} begins with +++ like a lesson, so it is no copy of this document; remove it, or choose another --out",
        target.display()
    );
    Ok(())
}

fn useless_option(arguments: &PictureArguments) -> Option<&'static str> {
    let is_of_one_moment =
        arguments.kind.is_some_and(|kind| !matches!(kind, Kind::Diagram | Kind::Strip | Kind::Movie));
    let others = [("--what", is_of_one_moment), ("--set", !arguments.set.set.is_empty())];
    picture::stage_option(arguments)
        .or(others.into_iter().find_map(|(name, is_given)| is_given.then_some(name)))
}

/// Gives an error in a fence the number of its line in the document.
fn placed(error: Error, source: &Path, fence: &Fence) -> Error {
    match error.downcast::<Mistake>() {
        Ok(mistake) => anyhow!("{}:{}: {}", source.display(), fence.offset + mistake.line, mistake.problem),
        Err(other) => other.context(format!("{}:{}", source.display(), fence.offset)),
    }
}

/// The picture of a fence, and how the document refers to it. The fence of a question loses a caption that sets no task.
fn drawn(
    arguments: &PictureArguments,
    fence: &mut Fence,
    name: &str,
    err: &mut dyn Write,
) -> Result<(String, Image)> {
    let (svg, draft) = picture::of_figure(arguments, &fence.text, err)?;
    let hidden = fence.label.caption.take_if(|caption| draft.is_question() && !is_task(caption));
    ensure!(
        !hidden.is_some_and(|caption| has_task(&caption)),
        "the caption of this fence asks something, but could also state the answer; begin it with “Task:”, or remove it"
    );
    let fragment = link::fragment(draft.text(), None);
    let is_linked = !draft.is_question() && !arguments.no_caption && fragment.len() <= limits::FRAGMENT_BYTES;
    let page = arguments.page.as_deref().filter(|_| is_linked);
    Ok((svg, Image::new(name, &draft, page.map(|page| [page.trim(), &fragment].concat()))))
}
