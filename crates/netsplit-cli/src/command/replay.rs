//! `netsplit replay`: reruns a recorded trace and compares the result.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use netsplit_formats::content::Content;
use netsplit_formats::trace::{self, Replayed};
use netsplit_sim::encode::Digest;
use netsplit_view::format;

use crate::exit::Exit;
use crate::progress::Progress;
use crate::{file_kind, report, source};

pub(super) fn replay(path: &Path, out: &mut dyn Write) -> Result<Exit> {
    let name = || path.display().to_string();
    let text = source::read(path, None).with_context(name)?;
    // A trace with a damaged first line looks like a scenario, and its reader says what is wrong.
    let is_json = matches!(Content::of(&text), Content::Trace | Content::Document);
    if !is_json && let Some(sentence) = file_kind::described(&name(), &text) {
        bail!("{}: this is not a trace, which `netsplit run --trace` writes. {sentence}", name());
    }
    let recorded = trace::read(text.as_bytes()).with_context(name)?;
    let (title, digest) = (report::title(&recorded.record), recorded.digest);
    let mut progress = Progress::begin();
    let found = trace::replay(recorded, report::tell, |run| progress.moved(run)).with_context(name)?;
    drop(progress);
    write_outcome(&title, digest, &found, out)?;
    Ok(if found.differs.is_some() { Exit::Differs } else { Exit::Fine })
}

fn write_outcome(title: &str, digest: Digest, found: &Replayed, out: &mut dyn Write) -> Result<()> {
    let events = format::count(found.events, "event", "events");
    match &found.differs {
        Some(difference) => writeln!(out, "{title}: this replay differs.\n{difference}")?,
        None => writeln!(out, "{title}: the same run, {events}, digest {digest}")?,
    }
    if let (None, Some(reworded)) = (&found.differs, &found.reworded) {
        writeln!(out, "Only the wording differs, starting here: {reworded}")?;
    }
    Ok(())
}
