//! `netsplit check-figures`: plays the sequences in Markdown files, so that a wrong figure fails a build.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::expected::Expected;
use netsplit_scenarios::sequence::{Draft, LineResult, Mistake, Picture};
use netsplit_sim::describe::{notation, shown_value};
use netsplit_sim::history::OpRow;
use netsplit_sim::run::Run;
use netsplit_view::figure::layout::WIDTHS;
use netsplit_view::figure::{Figure, Moving};
use netsplit_view::format;
use netsplit_view::sequence::anomalies::{self, Anomaly, Cause};
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

use crate::diagnostics::visible;
use crate::exit::Exit;
use crate::fences::{self, Fence, Figures};
use crate::inconsistency::{is_expected, unannounced_losses};
use crate::{futile_offers, source};

/// Why a figure fails, at a line of its sequence.
struct Failure {
    line: usize,
    exit: Exit,
    reason: String,
}

/// What has been checked so far.
#[derive(Default)]
struct Tally {
    figures: u64,
    failed: u64,
    unread: u64,
    unchecked: u64,
    exits: Vec<Exit>,
}

pub(super) fn check_figures(files: &[PathBuf], out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let mut tally = Tally::default();
    for file in files {
        match read(file) {
            Ok(figures) => {
                tally.remark(file, &figures, err)?;
                tally.check(file, &figures.fences, out)?;
            }
            Err(error) => {
                writeln!(err, "netsplit: {}: {error:#}", file.display())?;
                tally.unread += 1;
                tally.exits.push(Exit::BadUsage);
            }
        }
    }
    writeln!(out, "{}", tally.summary())?;
    let otherwise = if tally.figures == 0 { Exit::NotAsExpected } else { Exit::Fine };
    Ok(tally.exit().unwrap_or(otherwise))
}

/// Reports what is wrong with the figures of one file, and returns the exit status if any fails.
pub(super) fn report(file: &Path, figures: &Figures, err: &mut dyn Write) -> Result<Option<Exit>> {
    let mut tally = Tally::default();
    tally.remark(file, figures, err)?;
    tally.check(file, &figures.fences, err)?;
    Ok(tally.exit())
}

fn read(file: &Path) -> Result<Figures> {
    ensure!(!file.is_dir(), "this is a folder; name its files, as in {}", file.join("*.md").display());
    let text = source::read(file, None)?;
    let is_sequence = file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("netsplit"));
    Ok(if is_sequence {
        Figures::of_sequence(source::with_script(file, &text)?)
    } else {
        fences::find(file, &text)
    })
}

impl Tally {
    fn exit(&self) -> Option<Exit> {
        self.exits.iter().copied().min_by_key(|exit| *exit as u8)
    }

    fn remark(&mut self, file: &Path, figures: &Figures, err: &mut dyn Write) -> Result<()> {
        for remark in &figures.remarks {
            writeln!(err, "{}:{}: {}", file.display(), remark.line, remark.text)?;
            if remark.is_unchecked {
                self.unchecked += 1;
                self.exits.push(Exit::BadUsage);
            }
        }
        Ok(())
    }

    /// Plays the figures on all cores, and reports them in their order.
    fn check(&mut self, file: &Path, fences: &[Fence], out: &mut dyn Write) -> Result<()> {
        let play = |fence: &Fence| {
            failures(&fence.text).unwrap_or_else(|error| {
                vec![Failure { line: 1, exit: Exit::NotAsExpected, reason: error.to_string() }]
            })
        };
        let played: Vec<_> = fences.par_iter().map(play).collect();
        for (fence, failures) in fences.iter().zip(played) {
            self.figures += 1;
            self.failed += u64::from(!failures.is_empty());
            for Failure { line, exit, reason } in failures {
                writeln!(out, "{}:{}: {}", file.display(), fence.offset + line, visible(&reason))?;
                self.exits.push(exit);
            }
        }
        Ok(())
    }

    fn summary(&self) -> String {
        let mut checked =
            format!("{} checked, {} failed", format::count(self.figures, "figure", "figures"), self.failed);
        if self.unchecked > 0 {
            checked += &format!(", {} not checked", self.unchecked);
        }
        match self {
            Self { unread: 1.., .. } => {
                format!("✗ {} not read; {checked}", format::count(self.unread, "file", "files"))
            }
            Self { figures: 0, unchecked: 0, .. } => {
                "? nothing was checked: no fence has the language netsplit".to_owned()
            }
            Self { failed: 0, unchecked: 0, .. } => format!("✓ {checked}"),
            _ => format!("✗ {checked}"),
        }
    }
}

fn failures(text: &str) -> Result<Vec<Failure>> {
    let draft = Draft::new(text)?;
    if let Some(Mistake { line, problem, .. }) = draft.mistake() {
        return Ok(vec![Failure { line: *line, exit: Exit::BadUsage, reason: problem.clone() }]);
    }
    let mut run = open_read(&draft.played().record)?;
    run.seek(run.until())?;
    let expected = Expected::of(&draft);
    let surprises =
        anomalies::find(&draft, &*run).into_iter().filter(|it| !is_expected(it, &expected, &*run));
    let mut all = Vec::from_iter(draft.steps().iter().filter_map(of_line));
    all.extend(surprises.map(|anomaly| of_anomaly(&anomaly, &draft, &*run)));
    let losses = unannounced_losses(&draft, &expected, &*run);
    all.extend(losses.into_iter().map(|write| of_loss(write, &draft, &*run)));
    if all.is_empty() {
        all.extend(faulty_offers(&draft)?);
    }
    all.sort_by_key(|failure| failure.line);
    Ok(all)
}

/// Presses everything that a figure offers, once. A reader's taps may show the system going wrong, but must play.
fn faulty_offers(draft: &Draft) -> Result<Vec<Failure>> {
    let is_shown = draft.picture().is_none_or(|picture| picture == Picture::Cluster);
    let Some(first) = draft.offers().first_line.filter(|_| is_shown) else { return Ok(Vec::new()) };
    let failure = |line, reason| Failure { line, exit: Exit::NotAsExpected, reason };
    let figure = match Figure::of(draft, Moving::Nothing) {
        Ok(figure) => figure,
        Err(reason) => return Ok(vec![failure(first, reason.to_string())]),
    };
    if Figure::in_article(draft).is_none() {
        let reason = "A reader cannot play these offers, because a log of the scene has more than four entries. \
                      Shorten the scene.";
        return Ok(vec![failure(first, reason.to_owned())]);
    }
    let mut all = Vec::new();
    for control in figure.controls(WIDTHS[0]) {
        if let Err(reason) = Figure::of(&Draft::new(&control.text)?, Moving::LastTap) {
            all.push(failure(control.number, format!("“{}” cannot be played: {reason}", control.name)));
        }
    }
    if all.is_empty() {
        all.extend(futile_offers::find(draft)?.into_iter().map(|futile| failure(futile.line, futile.reason)));
    }
    Ok(all)
}

fn of_loss(write: &OpRow, draft: &Draft, run: &dyn Run) -> Failure {
    let value = notation::with(run.names(), || shown_value(write.operation.value));
    let reason = format!(
        "The acknowledged write of {value} is lost. If that is intended, add `expect {value} is lost` at the end."
    );
    Failure { line: draft.line_of(draft.step_at_time(write.invoked.time)), exit: Exit::Violated, reason }
}

fn of_line(line: &LineResult) -> Option<Failure> {
    let reason = format!("{}: {} {}", line.text, line.verdict.heading()?, line.sentences.join(" "));
    Some(Failure { line: line.number, exit: Exit::NotAsExpected, reason })
}

fn of_anomaly(anomaly: &Anomaly, draft: &Draft, run: &dyn Run) -> Failure {
    let remedy = |claim: &str| format!("If that is intended, add `expect {claim}` below it.");
    let (exit, advice) = match anomaly.cause {
        Cause::Property(property) => {
            let name = run.about().properties[usize::from(property)].name;
            (Exit::Violated, remedy(&format!("{name} is violated")))
        }
        Cause::Answer(_) => (Exit::Violated, remedy("the read returns …")),
        Cause::Unchecked => (Exit::NotAsExpected, "Shorten the sequence.".to_owned()),
    };
    Failure { line: draft.line_of(anomaly.step), exit, reason: format!("{} {advice}", anomaly.sentence) }
}
