//! What holds for the view models of any run. `tests/gallery.rs` at the top of the repository includes this module,
//! and checks every scenario with it.

pub(crate) mod cone;
pub(crate) mod spacetime;
pub(crate) mod svg;
mod text;

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::picture::Theme;
use netsplit_view::stage::layout::Layout;

/// Plays a run from its start to its end, and checks what is shown at several moments on the way.
pub(crate) fn check_while_playing(name: &str, record: &RunRecord, run: &mut dyn Run) {
    let end = run.until();
    let share = |percent: u64| SimTime(end.0 * percent / 100);
    let pictured = [0, 3, 30, 70, 100].map(share);
    let mut themes = [Theme::Light, Theme::Dark, Theme::Print].into_iter().cycle();
    let early = [300, 1_100, 2_000, 4_000].map(|millis| SimTime::from_millis(millis).min(end));
    for time in BTreeSet::from_iter([5, 20, 40, 60, 80].map(share).into_iter().chain(pictured).chain(early)) {
        run.seek(time).expect(name);
        let name = format!("{name} at {time}");
        text::check_stage(&name, record, run, layout(record, run));
        if time == SimTime::ZERO || early.contains(&time) {
            text::check_explanations(&name, run);
        }
        if pictured.contains(&time) {
            svg::check(&name, record, run, themes.next().expect("they repeat"));
        }
    }
}

/// Checks what is shown about the past of a run whose cursor is at its end. It moves the cursor.
pub(crate) fn check_played(name: &str, record: &RunRecord, run: &mut dyn Run) {
    text::check_events(name, run);
    text::check_violation(name, record, run);
    run.seek(SimTime::from_millis(900)).expect("it was there");
    cone::check(name, run);
    spacetime::check(name, run, &layout(record, run), &record.script);
}

fn layout(record: &RunRecord, run: &dyn Run) -> Layout {
    Layout::new(run.topology(), &Vec::from_iter(record.scenario.clients.iter().map(|client| client.home)))
}
