//! The view models of scenarios in the gallery.

use netsplit_scenarios::gallery::gallery;
use netsplit_sim::intervention::Intervention;
use netsplit_view::picture::{Options, Subject, What, svg};
use netsplit_view::stage::wall;

use super::stories::{Story, of_gallery};
use crate::any_run;

#[test]
fn a_run_that_violates_a_property_is_shown_as_any_run_must_be() {
    const NAME: &str = "raft/amnesia-vote";
    let Story { record, mut run, .. } = of_gallery(NAME);
    any_run::check_while_playing(NAME, &record, &mut *run);
    assert!(!run.violations().is_empty());
    any_run::check_played(NAME, &record, &mut *run);
}

#[test]
fn every_wall_drawn_in_the_gallery_shows_what_it_cuts() {
    let mut drawn = 0;
    for item in gallery() {
        let Story { record, run, scene } = of_gallery(item.path);
        for entry in record.script {
            let (Intervention::SetWall(_, cuts), Some(sketch)) = (entry.what, entry.sketch) else { continue };
            assert_eq!(wall::cuts(&sketch, &scene.layout, run.topology()), cuts, "{}", item.path);
            drawn += 1;
        }
    }
    assert!(drawn > 0, "no wall is drawn in the gallery");
}

#[test]
fn a_picture_has_the_number_that_its_scenario_is_about() {
    for (path, millis, words) in [
        ("services/far-users", 3_000, ">median 292 ms<"),
        ("script/phi-accrual-pause", 1_200, ">limit 8<"),
        ("script/phi-accrual-pause", 1_200, ">phi<"),
    ] {
        let mut story = of_gallery(path);
        story.pass(millis);
        let picture = svg(&Subject::new(&story.record, &*story.run), What::Stage, &Options::default());
        assert!(picture.contains(words), "{path}: {words}");
    }
}
