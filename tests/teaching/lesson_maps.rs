//! A run with a service map counts for a goal only if it differs from the lesson's in the allowed settings.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::map_settings::change;
use netsplit_scenarios::lesson::{LessonItem, find};

/// The objections of a goal that allows `db.queue` to an edited run.
fn objections(edit: impl FnOnce(&mut RunRecord)) -> Vec<String> {
    let lesson = find("retries").and_then(LessonItem::english).expect("it is there");
    let (step, goal) = lesson.goal("shed-load").expect("it has this goal");
    let ours = lesson.record(step, None).expect("it opens");
    let mut given = ours.clone();
    edit(&mut given);
    differences(&ours, &given, lesson.may(goal))
}

fn after(text: &str) -> Vec<String> {
    objections(|record| change(record, text).expect("a valid setting"))
}

#[test]
fn a_setting_is_judged_alike_from_the_start_and_during_the_run() {
    for time in ["", "1s "] {
        assert_eq!(after(&format!("{time}db.queue=8")), Vec::<String>::new());
        assert_eq!(after(&format!("{time}db.time=1ms")), ["the setting db.time may not be changed here"]);
        // This is the default, which the map then omits.
        let retries = after(&format!("{time}api>db.retries=0"));
        assert_eq!(retries, ["the setting api>db.retries may not be changed here"]);
    }
}

#[test]
fn a_change_whose_orders_were_removed_does_not_matter() {
    let found = objections(|record| {
        let script = record.script.clone();
        change(record, "1s db.time=1ms").expect("a valid setting");
        record.script = script;
    });
    assert_eq!(found, Vec::<String>::new());
}

#[test]
fn a_part_may_be_moved_but_not_renamed() {
    assert_eq!(after("db.at=[100,200]"), Vec::<String>::new());
    let found = objections(|record| {
        let mut map = record.scenario.map().expect("it has a map").expect("it is valid");
        "visitors".clone_into(&mut map.parts[0].name);
        record.set_map(&map, &[("users", "visitors")]).expect("it can run");
    });
    assert_eq!(found, ["its map has other parts or calls than the lesson’s"]);
}

#[test]
fn a_setting_that_does_not_exist_is_an_error() {
    objections(|record| {
        for (text, cause) in [
            ("db.queue", "expected a setting"),
            ("cache.ttl=1s", "no part cache"),
            ("api>cache.retries=1", "api does not call cache"),
            ("db.color=red", "no setting `color`"),
        ] {
            let error = change(record, text).expect_err(text).to_string();
            assert!(error.contains(cause), "{error}");
        }
    });
}
