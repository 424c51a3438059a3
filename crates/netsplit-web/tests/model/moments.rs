//! Stories with moments: how they play, the presenter's remote, and what happens when a visitor touches one.

use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::sequence;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_web::stage::sentence::Sentence;
use netsplit_web::state::model::Model;
use netsplit_web::state::msg::Msg;

use crate::sentences::Reader;

const CRASH: &str = "#scenario=raft/leader-crash";

fn sentences(model: &Model) -> Vec<String> {
    model.session().scenario().extension.moments.iter().map(|moment| moment.says.clone()).collect()
}

fn pause_n2(reader: &mut Reader) {
    reader.model.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(1)), sketch: None });
}

#[test]
fn every_moment_is_told_in_order_for_three_to_five_seconds() {
    for item in gallery().iter().filter(|item| item.path.starts_with("raft/")) {
        let mut reader = Reader::new("", &format!("#scenario={}", item.path));
        let expected = sentences(&reader.model);
        let seen = reader.watch(5.0 * expected.len() as f64 + 1.0);
        for (place, (sentence, (text, millis))) in expected.iter().zip(&seen).enumerate() {
            assert_eq!(text, sentence, "{}", item.path);
            // The first sentence comes a second before its moment.
            let most = if place == 0 { 6_000.0 } else { 5_000.0 };
            assert!((2_950.0..=most).contains(millis), "{}: {millis} ms for {text}", item.path);
        }
        assert!(seen.len() > expected.len(), "{}: {seen:?}", item.path);
    }
}

#[test]
fn a_user_who_has_chosen_a_speed_is_not_hurried() {
    let mut reader = Reader::new("?speed=0.02", CRASH);
    assert!(reader.watch(6.0).len() == 1 && reader.model.playback().playing());
}

#[test]
fn with_reduced_motion_play_goes_from_moment_to_moment() {
    let mut reader = Reader::new("?motion=reduce", CRASH);
    reader.model.update(Msg::TogglePlay);
    let seen = Vec::from_iter(reader.watch(20.0).into_iter().map(|(text, _)| text));
    assert_eq!(seen, sentences(&reader.model));
}

#[test]
fn the_remote_stops_at_each_moment_and_stays_at_the_last() {
    let mut reader = Reader::new("?present=1", "#scenario=raft/figure-8-overwritten");
    let expected = sentences(&reader.model);
    let mut press = |msg| {
        reader.model.update(msg);
        reader.watch(0.2);
        reader.sentence().text().to_owned()
    };
    for sentence in expected.iter().chain(expected.last()) {
        assert_eq!(&press(Msg::PageForward), sentence);
    }
    for sentence in expected.iter().rev().skip(1) {
        assert_eq!(&press(Msg::PageBack), sentence);
    }
}

#[test]
fn a_visitors_fault_ends_the_story_also_in_its_link_and_there_is_a_way_back() {
    let mut reader = Reader::new("", CRASH);
    let story = sentences(&reader.model);
    reader.watch(2.0);
    pause_n2(&mut reader);
    assert!(matches!(reader.sentence(), Sentence::OwnRun(text) if text.contains("will not happen")));
    assert!(reader.watch(40.0).iter().all(|(text, _)| !story.contains(text)));
    assert_eq!(sentences(&Reader::new("", &reader.model.shared()).model), [""; 0]);

    reader.model.update(Msg::BackToStory);
    let seen = reader.watch(7.0);
    assert_eq!([&seen[0].0, &seen[1].0], [&story[0], &story[1]]);
    assert_eq!(reader.model.session().branches().len(), 2, "the visitor's run is kept");
}

#[test]
fn a_gallery_scenario_without_moments_also_says_that_its_plan_is_gone() {
    for fragment in ["#scenario=raft/leader-crash@1", "#scenario=register/cp-minority"] {
        let mut reader = Reader::new("", fragment);
        pause_n2(&mut reader);
        assert!(matches!(reader.sentence(), Sentence::OwnRun(_)), "{fragment}");
    }
    let mut playground = Reader::new("", "#scenario=raft/playground");
    pause_n2(&mut playground);
    assert!(!matches!(playground.sentence(), Sentence::OwnRun(_)));
}

#[test]
fn another_seed_drops_the_moments_and_starts_at_the_opening_and_undo_restores_them() {
    let mut reader = Reader::new("", CRASH);
    let opens = reader.model.session().run().now();
    reader.model.update(Msg::Seed(5));
    assert_eq!((sentences(&reader.model).len(), reader.model.session().run().now()), (0, opens));
    reader.model.update(Msg::Undo);
    assert_eq!(sentences(&reader.model).len(), 5);
}

#[test]
fn an_explicit_time_counts_and_moments_do_not_give_away_a_prediction() {
    assert_eq!(Reader::new("", &format!("{CRASH}&t=0")).model.session().run().now().0 / 1_000, 0);
    assert!(!matches!(Reader::new("?verdict=after-prediction", CRASH).sentence(), Sentence::Moment(_)));
}

#[test]
fn the_link_of_a_sequence_tells_each_line_and_leaves_time_to_read_its_result() {
    let played = sequence::play("raft 3\nS1 is elected\nS1 crashes\nwait 1s\nS1 writes A").unwrap();
    let mut reader = Reader::new("", &link::share(&played.record, &Position::default(), &[]).to_string());
    // Like any link to a document, it opens paused.
    reader.model.update(Msg::TogglePlay);
    let seen = reader.watch(30.0);
    for line in played.lines {
        let has_result =
            |text: &str| text.starts_with(&line.text) && line.sentences.iter().all(|it| text.contains(it));
        assert!(
            seen.iter().any(|(text, millis)| has_result(text) && *millis > 2_500.0),
            "{line:?}\n{seen:?}"
        );
    }
}
