//! Byzantine servers and their lies on the stage.

use std::collections::BTreeSet;

use netsplit_scenarios::gallery;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::flights::{Flights, Motion};

use super::stories::{Story, of_gallery};

/// For each message drawn as a lie in the first second: its sender, and whether it goes to a client.
fn lies(mut story: Story) -> BTreeSet<(String, bool)> {
    let (mut found, mut dots) = (BTreeSet::new(), Vec::new());
    for _ in 0..200 {
        story.pass(5);
        let (run, scene) = (&*story.run, &story.scene);
        Flights::new(run, scene).dots(run, scene, run.now(), Motion::Glide, &mut dots);
        let links = dots.iter().filter(|dot| dot.letter == '!').map(|dot| dot.id.link);
        found.extend(links.map(|link| (link.from.to_string(), link.to.is_client())));
    }
    found
}

#[test]
fn a_liar_is_called_a_liar() {
    let story = of_gallery("pbft/lying-primary");
    let scenario =
        gallery::find("pbft/lying-primary").and_then(|it| it.record().ok()).expect("it opens").scenario;
    let content =
        StageContent::new(&*story.run, &scenario, &story.scene, (&Board::new(1_000.0, 600.0), None), None);
    let nodes = &content.picture.nodes;
    let caption = content.facts(nodes[0].id).caption(&nodes[0], 32.0);
    assert_eq!((nodes[0].role.letter, caption), ('!', Some("liar")));
    let classes = Vec::from_iter(nodes.iter().map(|node| content.facts(node.id).classes()[0]));
    assert_eq!(classes, [Some("is-liar"), None, None, None]);
}

#[test]
fn only_lies_are_drawn_as_lies() {
    assert_eq!(lies(of_gallery("pbft/lying-primary")), BTreeSet::from([("n1".to_owned(), false)]));
    // This liar is honest with the other servers.
    assert_eq!(lies(of_gallery("pbft/wrong-answer")), BTreeSet::from([("n3".to_owned(), true)]));
    assert!(lies(of_gallery("raft/first-election")).is_empty());
}
