//! Each scenario of the gallery is simulated once, and all checks of what it shows share that run. They are one test,
//! because nextest gives every test a process of its own.

#[path = "../crates/netsplit-formats/tests/any_run/mod.rs"]
mod exports;
#[path = "../crates/netsplit-view/tests/any_run/mod.rs"]
mod views;

use expect_test::expect_file;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::expect::check_run;
use netsplit_scenarios::gallery::{GalleryItem, gallery};
use netsplit_scenarios::input::warnings;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::open::open;
use netsplit_seeds::combinations;
use netsplit_sim::event::EventKind;
use netsplit_sim::run::Run;
use netsplit_view::explanation::usual_subject;
use netsplit_view::summary::Summary;
use rayon::prelude::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};

use crate::runs::availability;
use crate::search::explanations;
use crate::sequences::legibility;
use SlowCheck::{Exports, ViewsOfPast, ViewsWhilePlaying};

/// A check gets the scenario's path, its record, and a fork of the run with the cursor at its end.
type Check = fn(&str, &RunRecord, &mut dyn Run);

const CHECKS: [Check; 4] = [check_expectations, check_length_and_faults, check_link, availability::check];

/// The checks that take far longer than the run itself. Except in the long tier, each scenario gets one of them.
#[derive(Clone, Copy, PartialEq)]
enum SlowCheck {
    ViewsWhilePlaying,
    ViewsOfPast,
    Exports,
}

#[test]
fn every_scenario_passes_every_check_and_is_summed_up_as_recorded() {
    let turns = combinations(0..gallery().len(), &[ViewsWhilePlaying, ViewsOfPast, Exports]);
    let check = |(place, item)| check(item, &|slow| turns.contains(&(place, slow)));
    // A few scenarios take most of the time, so the cores take one at a time.
    let all: Vec<_> = gallery().par_iter().enumerate().with_max_len(1).map(check).collect();
    let mut arrows = Vec::from_iter(all.iter().filter_map(|it| it.arrows));
    arrows.sort_unstable();
    assert!(arrows.len() > 50 && arrows[arrows.len() / 2] <= 15, "explanations have few arrows: {arrows:?}");
    let exported = Vec::from_iter(all.iter().filter_map(|it| it.exported.as_ref()));
    assert!(exported.iter().filter(|it| it.is_diagram_shortened).count() > exported.len() / 20);
    assert!(exported.iter().map(|it| it.operations).sum::<usize>() > 100);
    let summaries = String::from_iter(all.iter().map(|it| it.summary.as_str()));
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/golden/summaries.txt")].assert_eq(&summaries);
}

/// What the checks of one scenario leave to be checked across all of them.
struct Checked {
    summary: String,
    /// The number of arrows in its explanation, if it has one.
    arrows: Option<usize>,
    exported: Option<exports::Checked>,
}

fn check(item: &GalleryItem, gets: &dyn Fn(SlowCheck) -> bool) -> Checked {
    let record = item.record().expect(item.path);
    let mut run = open(&record).expect(item.path);
    if gets(ViewsWhilePlaying) {
        views::check_while_playing(item.path, &record, &mut *run);
    }
    run.seek(run.until()).expect(item.path);
    for check in CHECKS.into_iter().chain(gets(ViewsOfPast).then_some(views::check_played as Check)) {
        check(item.path, &record, &mut *run.fork());
    }
    let summary = Summary::of(&*run, &record);
    let mut lines = vec![item.path.to_owned()];
    lines.extend(summary.answers().map(|answer| answer.verdict.line()));
    lines.extend(warnings::of_file(&record.to_json(), &record));
    Checked {
        summary: lines.join("\n  ") + "\n",
        arrows: check_explanation(item.path, &record, &*run, &summary),
        exported: gets(Exports).then(|| exports::check(item.path, &record, &mut *run)),
    }
}

/// The explanation of a failing run is true and legible. Returns its number of arrows.
fn check_explanation(path: &str, record: &RunRecord, run: &dyn Run, summary: &Summary) -> Option<usize> {
    let subject = record.scenario.extension.map.is_none().then(|| usual_subject(run, summary))??;
    let explanation = explanations::checked(path, run, &record.scenario, &subject);
    assert_eq!(legibility::of_explanation(path, &explanation), [""; 0]);
    Some(explanation.story.messages.len())
}

fn check_expectations(path: &str, record: &RunRecord, run: &mut dyn Run) {
    assert!(record.expect.len() >= 4, "{path} promises too little");
    assert_eq!(check_run(run, &record.scenario, &record.expect).expect(path), [], "{path}");
}

/// The run is short, and each of its interventions has an effect.
fn check_length_and_faults(path: &str, record: &RunRecord, run: &mut dyn Run) {
    // Queues and percentiles need thousands of requests.
    let most = if run.map().is_some() { 300_000 } else { 20_000 };
    assert!(run.step().0 <= most, "{path} has more than {most} events");
    let refused =
        run.past().filter(|event| matches!(event.kind, EventKind::Intervene { refused: Some(_), .. }));
    assert_eq!(refused.count(), 0, "{path}");
    assert_eq!(run.own_before(run.applied()), record.script.len(), "{path}");
}

fn check_link(path: &str, record: &RunRecord, run: &mut dyn Run) {
    let shared = link::share(record, &Position::of(run), &[]).to_string();
    let opened = link::load(&parse_fragment(&shared).expect(path)).expect(path);
    assert_eq!((&opened.record, opened.position.step), (record, Some(run.step().0)), "{path}");
}
