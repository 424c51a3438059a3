//! Resolves user input to a run and a position in it, or to a history.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail, ensure};
use netsplit_formats::content::Content;
use netsplit_formats::history::bad::BYTES;
use netsplit_formats::{service_map, trace};
use netsplit_scenarios::document::error::{LinkError, OpenError};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::expect::is_general;
use netsplit_scenarios::input::is_sequence_file;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::input::{text, warnings};
use netsplit_scenarios::link::fragment::{Fragment, Source, parse_fragment};
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_scenarios::sequence;

use crate::arguments::SetArguments;
use crate::diagnostics;
use crate::expected;
use crate::file_kind;
use crate::files;

/// The resolved input.
pub(crate) enum ResolvedInput {
    /// A run.
    Run(Box<Opened>),
    /// An unparsed client history and its name.
    History { name: String, text: String },
}

/// Opens a link, a file or a gallery name. Warnings about meaningless parts of a link go to `err`.
pub(crate) fn open(what: &str, set: &SetArguments, err: &mut dyn Write) -> Result<Opened> {
    open_read(what, text(what, limits::DOCUMENT_BYTES)?, set, err)
}

/// Like `open`, for a command that measures time or tries other runs.
pub(crate) fn open_timed(what: &str, set: &SetArguments, err: &mut dyn Write) -> Result<Opened> {
    timed(open(what, set, err)?)
}

/// A design that gets a verdict.
pub(crate) struct Design {
    pub(crate) opened: Opened,
    /// Why no verdict on it can be a pass: it may not be the design that its author meant.
    pub(crate) doubt: Option<&'static str>,
}

impl Design {
    fn of(opened: Opened, file: Option<&(String, String)>) -> Self {
        let doubt = file.and_then(|(_, text)| service_map::doubt(text)).map(|doubt| match doubt {
            service_map::Doubt::Guesses => {
                "the map rests on doubtful guesses; answer them in the flowchart, or accept them with \
                 `netsplit export --format flowchart`"
            }
            service_map::Doubt::UnreadSettings => {
                "the map lacks the settings in the labels; write it with `netsplit export --format flowchart`, and \
                 set them in its comments"
            }
        });
        Self { opened, doubt }
    }
}

/// Like `open`, for a review, which reports ignored settings itself.
pub(crate) fn open_reviewed(what: &str, set: &SetArguments, err: &mut dyn Write) -> Result<Design> {
    let file = text(what, limits::DOCUMENT_BYTES)?;
    Ok(Design::of(open_read(what, file.clone(), set, err)?, file.as_ref()))
}

/// Like `open_timed`, for a verdict on a design. That would mislead if a file set a parameter in vain.
pub(crate) fn open_design(what: &str, set: &SetArguments, err: &mut dyn Write) -> Result<Design> {
    let file = text(what, limits::DOCUMENT_BYTES)?;
    let opened = timed(open_read(what, file.clone(), set, err)?)?;
    match &file {
        Some((name, text)) if !warnings::ignored_in_file(text, &opened.record.scenario).is_empty() => {
            bail!(
                "{name} has a setting without effect, which a verdict would ignore; remove it, or set what it needs"
            )
        }
        _ => Ok(Design::of(opened, file.as_ref())),
    }
}

fn timed(opened: Opened) -> Result<Opened> {
    if opened.record.scenario.extension.sequence.is_some() {
        bail!("a sequence is one run, and its time is artificial; pass it to run, check, export or picture");
    }
    Ok(opened)
}

/// `file` has the name and the contents, if `what` is one.
fn open_read(
    what: &str,
    file: Option<(String, String)>,
    set: &SetArguments,
    err: &mut dyn Write,
) -> Result<Opened> {
    let mut opened = match &file {
        Some((name, text)) if code::is_named_so(name) => protocol(text).context(name.clone()),
        Some((name, text)) if is_sequence_file(name, text) => {
            with_script(Path::new(name), text).and_then(|text| played(&text)).context(name.clone())
        }
        Some((name, text)) => document(name, text, err).context(name.clone()),
        None => elsewhere(what.trim(), err),
    }?;
    if opened.record.scenario.extension.sequence.is_some() && !set.set.is_empty() {
        bail!("a sequence has its own settings: add a `set` line to it, and leave out --set");
    }
    let own = if opened.item.is_none() { opened.record.expect.clone() } else { Vec::new() };
    set.apply(&mut opened)?;
    if !own.is_empty() && opened.record.expect.is_empty() {
        opened.record.expect = own.iter().filter(|it| is_general(it)).cloned().collect();
        let skipped = own.len() - opened.record.expect.len();
        expected::note_skipped(skipped, "about the scenario's own settings; leave out --set", err)?;
    }
    diagnostics::remarks(&warnings::of_settings(&set.names(), &opened.record.scenario), err)?;
    let hint = set.preset().and_then(|chosen| warnings::of_preset(chosen, &opened.record.scenario));
    diagnostics::remarks(hint.as_slice(), err)?;
    // Only now, since `--set` may be the remedy that a warning names.
    let file = file.filter(|(_, text)| !matches!(Content::of(text), Content::Map | Content::Trace));
    let mut doubts = file.map_or_else(Vec::new, |(_, text)| warnings::of_file(&text, &opened.record));
    // These are about the model, so they also hold for a link or a trace.
    let mut of_model = warnings::ignored(&opened.record);
    of_model.extend(warnings::of_partial_cut(&opened.record));
    of_model.retain(|warning| !doubts.contains(warning));
    doubts.extend(of_model);
    diagnostics::remarks(&doubts, err)?;
    Ok(opened)
}

fn load(fragment: &Fragment) -> Result<Opened, LinkError> {
    link::load(fragment).map(|opened| at_time_of(fragment, opened))
}

fn load_text(fragment: &Fragment, text: &str) -> Result<Opened, LinkError> {
    link::load_text(fragment, text).map(|opened| at_time_of(fragment, opened))
}

/// Only a link's own `t` is a position. A scenario's `opens` is where the page starts to play, not where a run ends.
fn at_time_of(fragment: &Fragment, mut opened: Opened) -> Opened {
    opened.position.micros = fragment.t;
    opened
}

/// The script that a sequence names, which is looked for beside it.
pub(crate) fn script_of(sequence: &Path, text: &str) -> Option<PathBuf> {
    Some(sequence.with_file_name(sequence::code::file_named_in(&sequence::clean(text))?))
}

/// A sequence with the code of the script that it names, so that its link needs no file.
pub(crate) fn with_script(sequence: &Path, text: &str) -> Result<String> {
    let Some(path) = script_of(sequence, text) else { return Ok(text.to_owned()) };
    let code = read(&path, Some(limits::DOCUMENT_BYTES))
        .with_context(|| format!("the script {}", path.display()))?;
    Ok(sequence::code::appended(text, &code))
}

fn played(text: &str) -> Result<Opened> {
    let record = sequence::play(text)?.record;
    Ok(Opened { record, item: None, position: Position::default(), badge: None, versus: None })
}

/// Opens a protocol script, to be run on five servers.
fn protocol(text: &str) -> Result<Opened> {
    load_text(&Fragment::default(), &code::document(text, 5)).map_err(|error| {
        // The user wrote a script, not the document around it.
        anyhow!(diagnostics::with_source(error.to_string().trim_start_matches("params: "), text))
    })
}

/// Like `open`, but also accepts a history file.
pub(crate) fn find(what: &str, set: &SetArguments, err: &mut dyn Write) -> Result<ResolvedInput> {
    let mut run = |file| Ok(ResolvedInput::Run(Box::new(open_read(what, file, set, err)?)));
    let (name, text) = match text(what, BYTES)? {
        Some((name, text)) if !code::is_named_so(&name) && !is_sequence_file(&name, &text) => (name, text),
        other => return run(other),
    };
    let content = Content::of(&text);
    let has_run = match content {
        Content::Document | Content::Trace | Content::Flowchart | Content::Map => true,
        Content::Lesson => bail!("{name} is a lesson: open it on the page, or pass it to check-lesson"),
        Content::Picture => true,
        // Any other text may be a log, whose reader says what a history looks like.
        Content::Other => first_link(&text).is_some() || file_kind::described(&name, &text).is_some(),
        _ => false,
    };
    match content.why_not() {
        _ if has_run => run(Some((name, text))),
        Some(sentence) => bail!("{name}: {sentence}"),
        None if !set.set.is_empty() => bail!("{name} is a history, which has no parameters; leave out --set"),
        None => Ok(ResolvedInput::History { name, text }),
    }
}

/// The name and contents of a file or of standard input; `None` if `what` is neither.
fn text(what: &str, most: usize) -> Result<Option<(String, String)>> {
    let what = what.trim();
    if what != "-" && !Path::new(what).is_file() {
        return Ok(None);
    }
    let name = if what == "-" { "standard input" } else { what };
    Ok(Some((name.to_owned(), read(Path::new(what), Some(most)).with_context(|| name.to_owned())?)))
}

/// Reads a file, or standard input if the path is `-`, as clean text.
pub(crate) fn read(path: &Path, most: Option<usize>) -> Result<String> {
    Ok(text::clean(&files::read_text(path, most)?).into_owned())
}

/// Opens the contents of a file: a scenario, a run, a trace (whose run opens where the trace ended), a
/// flowchart, a map, or a link in an email or an image.
fn document(name: &str, text: &str, err: &mut dyn Write) -> Result<Opened> {
    match Content::of(text) {
        Content::Document => {}
        Content::Flowchart | Content::Map => {
            let (record, remarks) = service_map::read(text)
                .map_err(|problem| anyhow!(diagnostics::visible(&problem.to_string())))?;
            refuse_ambiguous(text, &record)?;
            diagnostics::remarks(&remarks, err)?;
            return Ok(load_text(&Fragment::default(), &record.to_json())?);
        }
        Content::Trace => {
            let recorded = trace::read(text.as_bytes())?;
            let at_its_end = Fragment { step: Some(recorded.steps.0), ..Fragment::default() };
            return Ok(load_text(&at_its_end, &recorded.record.to_json())?);
        }
        _ => {
            if let Some(link) = first_link(text) {
                return elsewhere(&link, err);
            }
            if let Some(sentence) = file_kind::described(name, text) {
                bail!("this is not a scenario. {sentence}");
            }
        }
    }
    let resembles_json = text.trim_start().starts_with(['{', '"', '/']);
    match load_text(&Fragment::default(), text) {
        Err(LinkError::Document(OpenError::NotJson { .. })) if !resembles_json => bail!(
            "this is not a scenario in JSON, a flowchart, a link, or a sequence with a first line such as `raft 3`"
        ),
        Err(error) => Err(error.into()),
        Ok(opened) => refuse_ambiguous(text, &opened.record).map(|()| opened),
    }
}

/// A verdict on the reading that the author did not mean would mislead, and nobody reads the warnings of a test that passes.
fn refuse_ambiguous(text: &str, record: &RunRecord) -> Result<()> {
    let ambiguities = warnings::ambiguities(text, record).join(" ");
    ensure!(
        ambiguities.is_empty(),
        "this can be read in two ways. {} To keep it as it is, open it on the page and save it.",
        diagnostics::visible(&ambiguities)
    );
    Ok(())
}

/// Opens a link or a gallery name.
fn elsewhere(what: &str, err: &mut dyn Write) -> Result<Opened> {
    let Some(fragment) = fragment_of(what) else {
        return load(&named(what)?).with_context(|| format!("there is no file {what}"));
    };
    let mut fragment = parse_fragment(&fragment)?;
    if fragment.take_sites().is_some() {
        bail!("this link opens a table of sites, and no run; pass it to `netsplit sites`");
    }
    let opened = match fragment.take_sequence() {
        Some(item) => played(&sequence::link::text(&item)?)?,
        None => load(&fragment)?,
    };
    fragment.remarks().iter().try_for_each(|remark| writeln!(err, "netsplit: {remark}"))?;
    Ok(opened)
}

/// The question in a link, if `what` is a link that has one or a file with such a link. [`open`] reports the errors.
pub(crate) fn question(what: &str) -> Option<String> {
    let path = Path::new(what.trim());
    let link = if path.is_file() {
        let text = read(path, Some(limits::DOCUMENT_BYTES)).ok()?;
        first_link(&text).filter(|_| {
            !matches!(
                Content::of(&text),
                Content::Document | Content::Trace | Content::Flowchart | Content::Map
            )
        })?
    } else {
        what.trim().to_owned()
    };
    parse_fragment(&fragment_of(&link)?).ok()?.take_question()
}

/// The fragment, if `what` is a full link or a bare fragment.
fn fragment_of(what: &str) -> Option<String> {
    let link = first_link(what);
    if let Some((_, fragment)) = link.as_deref().unwrap_or(what).split_once('#') {
        return Some(fragment.to_owned());
    }
    let is_bare = ["scenario=", "s=", "src="].iter().any(|item| what.starts_with(item));
    match what.contains("://") {
        true => Some(String::new()),
        false => is_bare.then(|| what.to_owned()),
    }
}

/// Parses a gallery name with an optional revision: `raft/minority-leader@1`.
fn named(what: &str) -> Result<Fragment> {
    let mut fragment = Fragment::default();
    let (path, revision) = match what.split_once('@') {
        Some((path, revision)) => {
            (path, Some(revision.parse().context("the revision after @ must be a whole number")?))
        }
        None => (what, None),
    };
    fragment.source = Source::Gallery { path: path.to_owned(), revision };
    Ok(fragment)
}

/// A history file is taken whole, whatever `--seed` and `--until` say.
pub(crate) fn note_ignored(is_either_given: bool, err: &mut dyn Write) -> io::Result<()> {
    if is_either_given {
        writeln!(err, "netsplit: --seed and --until have no effect on a history file")
    } else {
        Ok(())
    }
}
