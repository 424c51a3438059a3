//! What messages say, and where they stand.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::faces::{Face, Ink, Shape, arrange, fan_out, message_at, unnamed_kinds};
use netsplit_view::stage::flights::{Dot, DotLook, Flights, Motion};

use super::stories::{Story, of_gallery};

fn arranged(story: &Story) -> (Vec<Dot>, Vec<Face>) {
    let (run, scene, mut dots) = (&*story.run, &story.scene, Vec::new());
    Flights::new(run, scene).dots(run, scene, run.now(), Motion::Glide, &mut dots);
    let faces = arrange(run, scene, &mut dots);
    (dots, faces)
}

/// The words of the first two seconds, each with whether it is drawn as a refusal. No message changes its face.
fn words(path: &str) -> BTreeSet<(String, bool)> {
    let (mut story, mut seen) = (of_gallery(path), BTreeMap::new());
    for _ in 0..1_000 {
        story.pass(2);
        let (dots, faces) = arranged(&story);
        for (dot, face) in dots.iter().zip(faces).filter(|(dot, _)| dot.look != DotLook::Held) {
            assert_eq!(*seen.entry(dot.id).or_insert(face.clone()), face, "{path}");
        }
    }
    seen.into_values().filter_map(|face| Some((face.word?, face.ink == Ink::Refusal))).collect()
}

#[test]
fn a_message_shows_what_it_carries_along_its_whole_way() {
    for (path, word, is_refusal) in [
        ("raft/split-vote", "✓ vote", false),
        ("raft/split-vote", "✗ no", true),
        ("raft/leader-crash", "A", false),
        ("multi-paxos/minority-leader", "✓ promise", false),
        ("quorum-replication/stale-read", "A", false),
        ("register/lab-cp", "A", false),
        ("register/lab-cp", "read", false),
        ("pbft/four-servers", "prepare A", false),
        ("script/lamports-clock", "1", false),
        ("script/causal-store", "Pizza?", false),
        ("script/ring-election", "number 968", false),
        ("script/swim-indirect", "ping req", false),
        ("script/lease-lock", "write 1", false),
        ("script/two-phase-commit", "✓ vote", false),
    ] {
        let words = words(path);
        assert!(words.contains(&(word.to_owned(), is_refusal)), "{path}: {words:?}");
        assert!(!words.contains(&("heartbeat".to_owned(), false)), "{path}");
    }
}

#[test]
fn routine_messages_are_small_and_a_lab_needs_no_legend() {
    assert!(words("script/bully-election").iter().all(|(word, _)| word != "are you normal"));
    let (mut story, mut shapes) = (of_gallery("raft/lab"), BTreeMap::new());
    for _ in 0..500 {
        story.pass(4);
        assert!(unnamed_kinds(&*story.run, &story.scene).is_empty());
        let (dots, faces) = arranged(&story);
        shapes.extend(dots.iter().zip(faces).map(|(dot, face)| (dot.letter, face.shape)));
    }
    assert_eq!(['h', 'r', 'A'].map(|letter| shapes[&letter]), [Shape::Speck, Shape::Ring, Shape::Tile]);
}

#[test]
fn each_of_the_messages_that_one_step_has_sent_can_be_clicked() {
    for path in ["raft/split-vote", "pbft/four-servers", "quorum-replication/stale-read"] {
        let mut story = of_gallery(path);
        while arranged(&story).0.len() < 2 {
            story.run.step_forward().expect("it steps");
        }
        story.run.intervene(Intervention::Duplicate(arranged(&story).0[0].id)).expect("it is in flight");
        for _ in 0..12 {
            let (mut dots, faces) = arranged(&story);
            fan_out(&story.scene, &mut dots, &faces);
            for dot in &dots {
                let found = message_at(&story.scene, &dots, &faces, story.scene.size.to_px(dot.at));
                assert_eq!(found, Some(dot.id), "{path} at {}", story.run.now());
            }
            story.run.step_forward().expect("it steps");
        }
    }
}
