//! The stage, the events, the explanations and a violation are put into words.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::Sentence;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::panels::describe_state::{describe_state, narration};
use netsplit_view::panels::inspector::Selection;
use netsplit_view::panels::why::{offered, told};
use netsplit_view::stage::layout::{Layout, StageSize};
use netsplit_view::stage::scene::{Scene, sketches_at};
use netsplit_view::stage::stage;
use netsplit_view::summary::{Status, Summary};
use netsplit_view::text::sentence::{Filter, event_lines};

/// The stage has every wall, and its text has every node.
pub(super) fn check_stage(name: &str, record: &RunRecord, run: &dyn Run, layout: Layout) {
    let sketches = sketches_at(&record.script, run.applied());
    let picture = stage(run, &Scene { layout, sketches, size: StageSize::default() });
    assert_eq!(describe_state(run, &picture).nodes.len(), run.topology().len(), "{name}");
    assert_eq!(picture.walls.len(), run.walls().len(), "{name}");
}

/// Every question that is offered has an answer in whole sentences.
pub(super) fn check_explanations(name: &str, run: &dyn Run) {
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let nodes = run.topology().everyone().map(Selection::Node);
    let messages = flights.iter().map(|flight| Selection::Message(flight.id));
    for selection in nodes.chain(messages).map(Some).chain([None]) {
        for offer in offered(run, selection) {
            let told = told(run, &offer).expect("what is offered is known");
            let whole = |text: &str| text.ends_with('.') && !text.contains("  ") && !text.contains(" .");
            assert!(!told.sentences.is_empty() || !told.chain.is_empty(), "{name}, {}", offer.label);
            let missed = told.chain.iter().flat_map(|cause| &cause.missed);
            let sentences = told.sentences.iter().chain(missed).map(Sentence::text);
            for text in sentences.chain([told.in_short()]) {
                assert!(whole(&text), "{name}, {}: {text}", offer.label);
            }
        }
    }
}

/// Every event has whole sentences.
pub(super) fn check_events(name: &str, run: &dyn Run) {
    for line in event_lines(run, Filter::All, usize::MAX) {
        let whole = line.text.ends_with('.') && !line.text.contains('{') && !line.text.contains("  ");
        assert!(whole, "{name} step {}: {}", line.step.0, line.text);
    }
}

/// The first violated property is announced at once, and fails the verdict from then on but not before.
pub(super) fn check_violation(name: &str, record: &RunRecord, run: &mut dyn Run) {
    let Some((moment, violation)) = run.violations().first().copied() else { return };
    let title = format!(
        "“{}” violated at {}",
        run.about().properties[usize::from(violation.property)].title,
        moment.time
    );
    for step in [run.step(), moment.step] {
        run.seek_step(step).expect("it was there");
        let correctness = Summary::of(run, record).correctness;
        assert_eq!(correctness.verdict.status, Status::Failed, "{name}");
        let finding = correctness.findings.iter().find(|finding| finding.title == title);
        assert_eq!(
            finding.map(|it| (it.status, it.moment)),
            Some((Status::Failed, Some(moment))),
            "{name}: {title}"
        );
    }
    let before = Step(moment.step.0 - 1);
    assert!(narration(run, before).is_some_and(|said| said.urgent), "{name}: it is announced");
    run.seek_step(before).expect("it was there");
    let findings = Summary::of(run, record).correctness.findings;
    assert!(findings.iter().all(|finding| !finding.title.contains("violated at")), "{name}: {findings:?}");
}
