//! Properties of the diagram's scale, lanes and messages.

use std::collections::BTreeSet;

use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::time::SimTime;
use netsplit_view::spacetime::{Reach, Spacing, View};

use super::told::{cut_late, gallery_story, troubled, window};
use crate::any_run::spacetime::{check, windows};

#[test]
fn the_invariants_hold_however_a_message_ends() {
    for (name, told) in [("troubled", troubled()), ("cut late", cut_late())] {
        check(name, &*told.run, &told.layout, &told.script);
    }
}

#[test]
fn a_place_leads_back_to_its_time() {
    let told = gallery_story("raft/minority-leader", 900);
    for window in windows(&*told.run) {
        for spacing in [Spacing::Even, Spacing::Quiet] {
            let scale = told.picture(&View { spacing, ..View::new(window) }).scale;
            for share in 0..=50 {
                let time = SimTime(window.from.0 + (window.to.0 - window.from.0) / 50 * share);
                let off = scale.at(scale.x(time)).0.abs_diff(time.0);
                assert!(off <= 2, "{window:?} {spacing:?} {time}: {off} ns off");
            }
        }
    }
}

#[test]
fn quiet_stretches_are_narrow_and_say_how_long_they_are() {
    let told = gallery_story("raft/minority-leader", 900);
    let view = View { spacing: Spacing::Quiet, ..View::new(window(1_000, 1_250)) };
    let picture = told.picture(&view);
    assert!(!picture.breaks.is_empty());
    for quiet in &picture.breaks {
        let inside = |event: &&netsplit_sim::event::Event| quiet.from < event.time && event.time < quiet.to;
        assert_eq!(told.run.known_events().find(inside), None, "something happens in {}", quiet.label);
        assert!(
            picture.scale.x(quiet.to) - picture.scale.x(quiet.from)
                < view.window.x(quiet.to) - view.window.x(quiet.from)
        );
    }
}

#[test]
fn what_is_not_known_yet_is_not_drawn_narrow() {
    let told = gallery_story("raft/minority-leader", 1_100);
    let view = View { spacing: Spacing::Quiet, reach: Reach::Cursor, ..View::new(window(1_000, 1_400)) };
    let picture = told.picture(&view);
    assert!(picture.breaks.iter().all(|quiet| quiet.to <= told.run.now()), "{:?}", picture.breaks);
}

#[test]
fn a_hidden_lane_leaves_stubs() {
    let told = gallery_story("raft/minority-leader", 900);
    let hidden = BTreeSet::from([NodeId::server(3), NodeId::client(1)]);
    let all = told.picture(&View::new(window(900, 1_000)));
    let some = told.picture(&View { hidden: hidden.clone(), ..View::new(window(900, 1_000)) });
    assert_eq!(some.hidden.as_deref(), Some("n4 and c2 are hidden"));
    assert_eq!(some.lanes.len(), all.lanes.len() - 2);
    let touches = |id: MessageId| hidden.contains(&id.link.from) || hidden.contains(&id.link.to);
    assert!(some.arrows.iter().all(|arrow| arrow.stub == touches(arrow.id)));
    assert_eq!(some.arrows.len(), all.arrows.len(), "no message runs between the two that are hidden");
}
