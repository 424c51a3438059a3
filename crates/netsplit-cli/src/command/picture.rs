//! `netsplit picture`: a moment of a run, or a whole sequence, as a standalone SVG.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail, ensure};
use netsplit_formats::content::Content;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_scenarios::sequence::{self, Draft, LineResult, LineStatus, Picture};
use netsplit_scenarios::subject::Subject as ExplainedSubject;
use netsplit_sim::describe::notation;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::explanation::{Explanation, usual_subject};
use netsplit_view::figure::frame::with_switches_set;
use netsplit_view::figure::{Figure, Moving};
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::picture::strip::{self, StripOptions};
use netsplit_view::picture::{Options, PRINT_WIDTH, Subject, Theme, What, svg};
use netsplit_view::summary::Summary;

use super::picture_document;
use crate::arguments::{Kind, PictureArguments};
use crate::exit::Exit;
use crate::file_kind::is_markdown;
use crate::files::{self, NamedBy};
use crate::sequence_report::note_early_end;
use crate::source;
use crate::target::Target;
use crate::transcript;

pub(super) fn picture(
    arguments: &PictureArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let is_explained = arguments.kind.is_none_or(|kind| kind == Kind::Why);
    ensure!(is_explained || arguments.request.is_none(), "--request draws an explanation; leave out --what");
    let input = Path::new(arguments.what.trim());
    if let Some(target) = arguments.out.as_deref().filter(|target| is_markdown(target))
        && (is_markdown(input) || input == Path::new("-"))
    {
        return picture_document::write(arguments, target, err);
    }
    let mut opened = source::open(&arguments.what, &arguments.set, err).map_err(|error| {
        if is_markdown(input) && input.is_file() {
            anyhow!(
                "{} is a document; for a picture of each of its fences, add --out with another Markdown file",
                input.display()
            )
        } else {
            error
        }
    })?;
    arguments.out.as_deref().map(ensure_for_picture).transpose()?;
    note_early_end(&opened.record, err)?;
    remove_comments(&mut opened.record)?;
    let draft = sequence_text(&opened).map(|text| Draft::new(&text)).transpose()?;
    if draft.is_none() {
        check_no_question(arguments, &opened)?;
    }
    let draft = draft.map(|draft| as_asked(arguments, draft, err)).transpose()?;
    let drawn = match (kind(arguments, &opened, draft.as_ref()), draft) {
        (_, Some(draft)) if draft.transcript().is_some() => {
            let is_own = |kind| matches!(kind, Kind::Diagram | Kind::History);
            transcript::refuse(&[("--what", !arguments.kind.is_none_or(is_own))])?;
            transcript::refuse(stage_option(arguments).map(|name| (name, true)).as_slice())?;
            diagram(arguments, &draft, err)?
        }
        (Kind::Why, _) => why(arguments, &mut opened)?,
        (Kind::Strip, None) => bail!("only an unchanged sequence has a strip; choose another --what"),
        (Kind::Movie, None) => bail!("only an unchanged sequence has a movie; choose another --what"),
        (Kind::Movie, Some(draft)) => movie(arguments, &draft, err)?,
        (Kind::Strip, Some(draft)) => strip(arguments, &draft, err)?,
        (Kind::Diagram, Some(draft)) if stage_option(arguments).is_none() => diagram(arguments, &draft, err)?,
        (kind, draft) => {
            if opened.position == Position::default() {
                opened.position.micros = draft.as_ref().and_then(opening).map(|time| time.0 / 1_000);
            }
            moment(arguments, &mut opened, kind.what().unwrap_or_default())?
        }
    };
    match &arguments.out {
        Some(path) => files::write(path, drawn)?,
        None => out.write_all(drawn.as_bytes())?,
    }
    Ok(Exit::Fine)
}

/// The link in any picture of a sequence has its text, and the results of its lines, whose warnings may quote a comment.
fn remove_comments(record: &mut RunRecord) -> Result<()> {
    let Some(sequence) = record.scenario.extension.sequence.as_mut().filter(|it| it.text.contains('#'))
    else {
        return Ok(());
    };
    sequence.text = Draft::new(&sequence.text)?.text_without_comments();
    let published = Draft::new(&sequence.text)?.played().record.clone();
    if published.script == record.script && published.scenario.is_same_experiment(&record.scenario) {
        record.scenario.extension.sequence = published.scenario.extension.sequence;
    }
    Ok(())
}

/// Fails if a picture would replace another kind of file, as when the arguments are swapped.
fn ensure_for_picture(target: &Path) -> Result<()> {
    files::ensure_replaceable(target, NamedBy::User)?;
    let name = target.display();
    ensure!(
        !is_markdown(target),
        "{name} names a Markdown document, but this input gives one picture; choose an --out that ends in .svg"
    );
    let earlier = files::earlier_output(target)?;
    ensure!(
        earlier.is_empty() || Content::of(&earlier) == Content::Picture,
        "{name} is no SVG, and would be lost; remove it, or choose another --out"
    );
    Ok(())
}

/// The picture of a figure in a document, and the draft that it shows, which is a question if that is asked for. A
/// document has no moment to show, so it gets the strip for a cluster.
pub(super) fn of_figure(
    arguments: &PictureArguments,
    text: &str,
    err: &mut dyn Write,
) -> Result<(String, Draft)> {
    let draft = Draft::new(text)?;
    let text = &draft.text_without_comments();
    let draft = as_asked(arguments, if text == draft.text() { draft } else { Draft::new(text)? }, err)?;
    if arguments.kind == Some(Kind::Movie) && draft.transcript().is_none() {
        return Ok((movie(arguments, &draft, err)?, draft));
    }
    let is_diagram = arguments
        .kind
        .map_or(chosen_picture(arguments, &draft) == Some(Picture::Diagram), |kind| kind == Kind::Diagram);
    let draw = if is_diagram || draft.transcript().is_some() { diagram } else { strip };
    let may_be_small = arguments.kind.is_none() && !draft.is_question() && !arguments.solution;
    let opened = may_be_small
        .then(|| with_switches_set(Draft::new(text)?))
        .transpose()
        .map_err(|error| anyhow!(error))?;
    let Some(figure) = opened.as_ref().and_then(Figure::in_article) else {
        return Ok((draw(arguments, &draft, err)?, draft));
    };
    // A file carries its small figure. With offers, that is also what it shows.
    let shown = if draft.offers().first_line.is_some() {
        let page = (!arguments.no_caption).then(|| page(arguments));
        arguments.theme.colours().draw(|theme| figure.still_file(theme, page.as_deref()))
    } else {
        draw(arguments, &draft, err)?
    };
    // Without its caption, a picture does not give its text away.
    Ok((if arguments.no_caption { shown } else { figure.packed_into(&shown, text) }, draft))
}

fn movie(arguments: &PictureArguments, draft: &Draft, err: &mut dyn Write) -> Result<String> {
    if let Some(option) = stage_option(arguments) {
        bail!("a movie shows the whole sequence as written; leave out {option}");
    }
    let page = page_of_whole(arguments, draft, err)?;
    let figure = Figure::of(draft, Moving::Story).map_err(|error| anyhow!(error))?;
    let width = arguments.size.map(|size| size.width);
    Ok(arguments.theme.colours().draw(|theme| figure.movie_file(theme, width, page.as_deref())))
}

fn is_question(arguments: &PictureArguments, draft: &Draft) -> bool {
    arguments.question || draft.show().is_question && !arguments.solution
}

/// What to do for a picture with answers.
fn way_to_solution(arguments: &PictureArguments) -> &'static str {
    if arguments.question { "leave out --question" } else { "add --solution" }
}

/// Checks that no question is asked of a run that no text gives.
fn check_no_question(arguments: &PictureArguments, opened: &Opened) -> Result<()> {
    let source =
        opened.record.scenario.extension.sequence.as_ref().map(|it| Draft::new(&it.text)).transpose()?;
    let is_asked = source.map_or(arguments.question, |draft| is_question(arguments, &draft));
    ensure!(!is_asked, "only an unchanged sequence has a question; {}", way_to_solution(arguments));
    Ok(())
}

/// The draft, or else its question. Only the diagram and the strip can hide answers.
fn as_asked(arguments: &PictureArguments, draft: Draft, err: &mut dyn Write) -> Result<Draft> {
    if !is_question(arguments, &draft) {
        return Ok(draft);
    }
    let is_whole = draft.transcript().is_some()
        || arguments.kind.is_none_or(|kind| matches!(kind, Kind::Diagram | Kind::Strip));
    if let Some(option) = stage_option(arguments).or((!is_whole).then_some("--what")) {
        let other = way_to_solution(arguments);
        bail!("a question is the diagram or the strip of a whole sequence; leave out {option}, or {other}");
    }
    let question = draft.question()?;
    for line in draft.steps().iter().filter(|line| line.verdict == LineStatus::NotMet) {
        writeln!(err, "netsplit: line {} does not hold, which the question does not show", line.number)?;
    }
    if arguments.page.is_some() {
        writeln!(err, "netsplit: --page has no effect on a question, whose picture has no link")?;
    }
    if draft.show().is_question && draft.title().is_some_and(|title| !sequence::is_task(title)) {
        writeln!(
            err,
            "netsplit: the question leaves out the title; if that is a task, begin it with “Task:”"
        )?;
    }
    if arguments.no_caption {
        writeln!(
            err,
            "netsplit: --no-caption has no effect on a question, which needs its task and its settings"
        )?;
    }
    Ok(question)
}

/// The picture that a sequence chooses. If it chooses none, a solution completes the diagram of its question.
fn chosen_picture(arguments: &PictureArguments, draft: &Draft) -> Option<Picture> {
    draft.picture().or((arguments.solution && draft.typed_rows().is_empty()).then_some(Picture::Diagram))
}

/// The kind that is asked for, or else the one that a sequence chooses.
fn kind(arguments: &PictureArguments, opened: &Opened, draft: Option<&Draft>) -> Kind {
    let chosen = draft.filter(|_| stage_option(arguments).is_none()).map(|draft| {
        match chosen_picture(arguments, draft) {
            Some(Picture::Diagram) => Kind::Diagram,
            Some(Picture::Logs) => Kind::Strip,
            None if opened.position == Position::default() => Kind::Strip,
            Some(Picture::Cluster) | None => Kind::Stage,
        }
    });
    arguments.kind.or(arguments.request.map(|_| Kind::Why)).or(chosen).unwrap_or(Kind::Stage)
}

/// When the line comes to rest that `show cluster at line 5` names.
fn opening(draft: &Draft) -> Option<SimTime> {
    let step = draft.step_at_line(draft.show().opening_line?);
    Some(draft.result(step).map_or(draft.played().record.scenario.opens, LineResult::at_rest))
}

fn moment(arguments: &PictureArguments, opened: &mut Opened, what: What) -> Result<String> {
    let run = target(arguments, opened).run(opened)?;
    let (subject, options) = (Subject::new(&opened.record, &*run), options(arguments, opened, &*run, what));
    let _names = run.use_names();
    let in_theme = |theme| svg(&subject, what, &Options { theme, ..options.clone() });
    Ok(notation::with(run.names(), || arguments.theme.colours().draw(in_theme)))
}

/// A scenario's `point` may come before its failure, so only a moment that is asked for ends the run early.
fn why(arguments: &PictureArguments, opened: &mut Opened) -> Result<String> {
    let is_asked = arguments.at.is_some() || arguments.step.is_some();
    let target =
        if is_asked { target(arguments, opened) } else { Target::settle(arguments.seed, None, opened) };
    let run = target.run(opened)?;
    ensure!(
        run.map().is_none(),
        "a service map has traces instead of an explanation; use --what stage or metrics"
    );
    let subject = match arguments.request {
        Some(number) => {
            let (row, count) = (run.history().get(number.get() - 1), run.history().len());
            let row = row.with_context(|| {
                format!("there is no request {number}: up to {}, this run has {count}", run.now())
            })?;
            ExplainedSubject::Request(row.invoked.step)
        }
        None => usual_subject(&*run, &Summary::of(&*run, &opened.record)).with_context(|| {
            format!(
                "there is nothing to explain: up to {}, this run has no violation, lost write or outage",
                run.now()
            )
        })?,
    };
    let explanation = Explanation::of(&*run, &opened.record.scenario, &subject, run.step())?;
    let link = (!arguments.no_caption).then(|| address(arguments, opened, &*run));
    let sheet =
        Sheet::of_explanation(&explanation, arguments.size.map_or(PRINT_WIDTH, |size| size.width), link);
    Ok(arguments.theme.colours().draw(|theme| sheet.svg(theme)))
}

/// The text of the sequence that gives exactly this run.
fn sequence_text(opened: &Opened) -> Option<String> {
    sequence::results_of(&opened.record)?;
    Some(opened.record.scenario.extension.sequence.as_ref()?.text.clone())
}

/// An option that is given, and means nothing for the picture of a whole sequence.
pub(super) fn stage_option(arguments: &PictureArguments) -> Option<&'static str> {
    let options = [
        ("--at", arguments.at.is_some()),
        ("--step", arguments.step.is_some()),
        ("--seed", arguments.seed.is_some()),
        ("--thumbnail", arguments.thumbnail),
        ("--request", arguments.request.is_some()),
    ];
    options.into_iter().find_map(|(name, is_given)| is_given.then_some(name))
}

fn strip(arguments: &PictureArguments, draft: &Draft, err: &mut dyn Write) -> Result<String> {
    if let Some(option) = stage_option(arguments) {
        bail!("a strip shows the whole sequence as written; leave out {option}, or use --what stage");
    }
    if arguments.size.is_some() {
        writeln!(err, "netsplit: a strip takes only the width of --size; its panels decide the height")?;
    }
    let page = page_of_whole(arguments, draft, err)?;
    let width = arguments.size.map_or(PRINT_WIDTH, |size| size.width);
    let in_theme = |theme| strip::svg(draft, StripOptions { theme, width, page: page.as_deref() });
    Ok(arguments.theme.colours().draw(in_theme))
}

fn diagram(arguments: &PictureArguments, draft: &Draft, err: &mut dyn Write) -> Result<String> {
    let page = page_of_whole(arguments, draft, err)?;
    let sheet = Sheet::of(draft, arguments.size, page.as_deref()).map_err(|error| anyhow!(error))?;
    if let Some(warning) = sheet.warning() {
        writeln!(err, "netsplit: {warning}")?;
    }
    Ok(arguments.theme.colours().draw(|theme| sheet.svg(theme)))
}

/// The page's address for the picture of a whole sequence, unless it has no link. This also reports what is amiss.
fn page_of_whole(arguments: &PictureArguments, draft: &Draft, err: &mut dyn Write) -> Result<Option<String>> {
    if arguments.no_caption && arguments.page.is_some() {
        writeln!(err, "netsplit: --page has no effect with --no-caption")?;
    }
    if sequence::link::fragment(draft.text(), None).len() > limits::FRAGMENT_BYTES {
        writeln!(err, "netsplit: the sequence is too long for a link, so the picture will not reopen it")?;
    }
    for line in draft.steps().iter().filter(|line| line.verdict == LineStatus::NotMet) {
        writeln!(err, "netsplit: line {} does not hold, and the picture says so", line.number)?;
    }
    // The task and the settings of a question stand in its caption.
    Ok((!arguments.no_caption || draft.is_question()).then(|| page(arguments)))
}

/// The first available of: the requested moment, the link's position, the scenario's `point`, and the end of the run.
fn target(arguments: &PictureArguments, opened: &mut Opened) -> Target {
    let at = |time: SimTime| Position { micros: Some(time.0 / 1_000), ..Position::default() };
    let settled = Target::settle(arguments.seed, None, opened);
    let point = opened.record.scenario.point;
    match (arguments.at, arguments.step, settled) {
        (Some(time), ..) => Target::Link(at(time)),
        (None, Some(step), _) => Target::Link(Position { step: Some(step), ..Position::default() }),
        (None, None, Target::End) => point.map_or(Target::End, |time| Target::Link(at(time))),
        (None, None, settled) => settled,
    }
}

/// The options for any theme.
fn options(arguments: &PictureArguments, opened: &Opened, run: &dyn Run, what: What) -> Options {
    if arguments.thumbnail {
        return Options::thumbnail(Theme::default());
    }
    let usual = Options::for_documents(what, address(arguments, opened, run));
    let caption = usual.caption.filter(|_| !arguments.no_caption);
    Options { size: arguments.size.unwrap_or(usual.size), caption, ..usual }
}

/// The address that opens the run at its cursor.
fn address(arguments: &PictureArguments, opened: &Opened, run: &dyn Run) -> String {
    format!("{}{}", page(arguments), link::share(&opened.record, &Position::of(run), &[]))
}

/// The page's address, which is empty if nothing gives it.
fn page(arguments: &PictureArguments) -> String {
    let link = first_link(&arguments.what).unwrap_or_default();
    let given = link.split_once('#').map(|(before, _)| before.split('?').next().unwrap_or_default());
    arguments.page.as_deref().or(given).unwrap_or_default().trim().to_owned()
}
