//! Opening an explanation, and coming back from it.

use netsplit_scenarios::subject::Subject;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_web::state::layout::Viewport;
use netsplit_web::state::model::ui::history_view::HistoryViewChange;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Msg, Panel};
use netsplit_web::state::options::Options;

const STALE: &str = "#scenario=raft/stale-local-read&t=3000000";

fn on_a_laptop(query: &str) -> Model {
    let mut model = cold_start(STALE, Options::parse(query), false);
    model.update(Msg::Viewport(Viewport::new(1_366.0, 650.0)));
    model
}

fn step(model: &Model) -> Step {
    model.session().run().step()
}

fn explain(model: &mut Model) {
    model.update(Msg::Explain(Subject::StaleRead, step(model)));
}

#[test]
fn closing_returns_to_the_moment_the_panel_and_the_playback() {
    let mut model = on_a_laptop("");
    model.update(Msg::Panel(Panel::History));
    model.update(Msg::TogglePlay);
    let before = step(&model);
    explain(&mut model);
    assert_eq!((model.ui().sheet, model.playback().playing()), (Some(Panel::Why), false));
    model.update(Msg::SeekStep(Step(10)));
    model.update(Msg::Cancel { is_typing: false });
    assert_eq!((model.ui().sheet, model.playback().playing()), (Some(Panel::History), true));
    assert_eq!((step(&model), &model.ui().explaining), (before, &None));
}

#[test]
fn an_operation_and_a_result_are_explained_until_the_run_changes() {
    let mut model = on_a_laptop("?embed=1");
    let (first, end) = (model.session().run().history()[0].invoked.step, step(&model));
    model.update(Msg::History(HistoryViewChange::Operation(first)));
    let open = model.ui().explaining.clone().unwrap();
    assert_eq!((open.subject, open.end), (Subject::Request(first), end));
    assert!(model.shown_panels().has(Panel::Why), "an embed has no panels of its own");
    model.update(Msg::SeekStep(end));
    model.update(Msg::ExplainResult(NodeId::client(0)));
    let last = model.session().run().history().iter().rfind(|row| row.client == NodeId::client(0)).unwrap();
    assert_eq!(model.ui().explaining.as_ref().unwrap().subject, Subject::Request(last.invoked.step));
    model.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(0)), sketch: None });
    assert_eq!((&model.ui().explaining, model.ui().sheet), (&None, None));
}

#[test]
fn nothing_is_explained_before_a_prediction() {
    let mut model = on_a_laptop("?verdict=after-prediction");
    assert!(model.keeps_verdict());
    explain(&mut model);
    model.update(Msg::ExplainResult(NodeId::client(0)));
    assert_eq!(model.ui().explaining, None);
}
