//! Editing a service map.

use netsplit_map::{Kind, Map};
use netsplit_sim::time::SimTime;
use netsplit_web::state::model::map_editing::MapAction;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

fn settle(model: &mut Model, msg: impl Into<Msg>) {
    model.update(msg.into());
    while model.tick(16.0, &|| 0.0).frames {}
}

fn at_the_api() -> Model {
    let mut model = cold_start("", Options::default(), false);
    settle(&mut model, Msg::NewMap);
    settle(&mut model, MapAction::Select(Some("api".to_owned()), None));
    model
}

fn map(model: &Model) -> Map {
    model.session().scenario().map().unwrap().unwrap()
}

fn fill(model: &mut Model, path: &str, text: &str) {
    let field = map(model).parts[1].fields().into_iter().find(|field| field.path() == path).unwrap();
    settle(model, MapAction::Fill(field, text.to_owned()));
}

#[test]
fn edits_at_the_start_change_the_map_and_each_is_one_step_of_undo() {
    let mut model = at_the_api();
    fill(&mut model, "workers", "4");
    fill(&mut model, "queue", "9");
    settle(&mut model, MapAction::Rename(" shop ".to_owned()));
    settle(&mut model, MapAction::Add(Kind::Database));
    let edited = map(&model);
    let shop = edited.part("shop").unwrap();
    assert_eq!((shop.workers, shop.queue, shop.calls.len(), edited.changes.len()), (4, 9, 1, 0));
    (0..4).for_each(|_| settle(&mut model, Msg::Undo));
    assert_eq!(map(&model), Map::starter());
}

#[test]
fn later_changes_are_events_that_build_on_each_other_and_keep_the_past() {
    let mut model = at_the_api();
    settle(&mut model, Msg::Seek(SimTime::from_millis(2_000)));
    let (now, step) = (model.session().run().now(), model.session().run().step());
    fill(&mut model, "workers", "4");
    fill(&mut model, "queue", "9");
    let shown = model.shown_settings(&map(&model), "api").unwrap();
    assert_eq!((shown.workers, shown.queue), (4, 9));
    assert_eq!(map(&model).parts, Map::starter().parts);
    assert_eq!((model.session().run().now(), model.session().run().step().0), (now, step.0 + 2));

    settle(&mut model, MapAction::FromStart(true));
    fill(&mut model, "workers", "2");
    assert_eq!((map(&model).parts[1].workers, model.session().record().script.len()), (2, 2));
}

#[test]
fn a_refused_edit_changes_nothing_and_is_reported_at_its_field() {
    let mut model = at_the_api();
    fill(&mut model, "workers", "0");
    let refusal = model.ui().map_editing.as_ref().unwrap().refusal_at("workers").unwrap();
    assert!(refusal.contains("must be from 1"), "{refusal}");
    assert!(!model.sides().can_undo());
}

#[test]
fn a_second_instance_brings_discovery_which_can_be_turned_off() {
    let mut model = at_the_api();
    let discovery = [("instances", "2"), ("discovery", "false"), ("instances", "3")].map(|(path, text)| {
        fill(&mut model, path, text);
        map(&model).parts[1].discovery
    });
    assert_eq!(discovery, [true, false, false]);
}
