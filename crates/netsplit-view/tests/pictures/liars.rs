//! Byzantine servers and their lies on the stage.

use std::collections::BTreeSet;

use netsplit_view::stage::flights::{Flights, Motion};
use netsplit_view::stage::stage;

use super::stories::{Story, of_gallery};

/// For each message drawn as a lie in the first second: its sender, and whether it goes to a client.
fn lies(mut story: Story) -> BTreeSet<(String, bool)> {
    let (mut found, mut dots) = (BTreeSet::new(), Vec::new());
    for _ in 0..200 {
        story.pass(5);
        let (run, scene) = (&*story.run, &story.scene);
        Flights::new(run, scene).dots(run, scene, run.now(), Motion::Glide, &mut dots);
        let links = dots.iter().filter(|dot| dot.is_lie()).map(|dot| dot.id.link);
        found.extend(links.map(|link| (link.from.to_string(), link.to.is_client())));
    }
    found
}

#[test]
fn a_liar_is_called_a_liar() {
    let story = of_gallery("pbft/lying-primary");
    let nodes = stage(&*story.run, &story.scene).nodes;
    assert_eq!((nodes[0].role.letter, nodes[0].caption(32.0)), ('!', Some("liar")));
    assert!(nodes[1..].iter().all(|node| !node.role.is_liar()));
}

#[test]
fn only_lies_are_drawn_as_lies() {
    assert_eq!(lies(of_gallery("pbft/lying-primary")), BTreeSet::from([("n1".to_owned(), false)]));
    // This liar is honest with the other servers.
    assert_eq!(lies(of_gallery("pbft/wrong-answer")), BTreeSet::from([("n3".to_owned(), true)]));
    assert!(lies(of_gallery("raft/first-election")).is_empty());
}
