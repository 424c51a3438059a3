//! A figure as a file, and its motion.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;
use netsplit_scenarios::sequence::examples::EXAMPLES;
use netsplit_scenarios::sequence::{Draft, link};
use netsplit_view::figure::{Figure, Moving};
use netsplit_view::picture::caption::link_in;
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::picture::{Colours, Theme};
use roxmltree::{Document, Node};

use super::{AP, RAFT, draft, figure, pressed};

const STORY: &str = "raft 3; S1 is elected; Alice writes A at S1; \"A <b>majority</b> & more\"; S1 crashes; \
                     S2 is elected; Bob writes B at S2";

fn is_animation(node: &Node<'_, '_>) -> bool {
    node.tag_name().name().starts_with("animate")
}

/// A browser drops an animation whose times do not rise from 0 to 1, or do not match its values.
fn check_animations(svg: &str) -> usize {
    let document = Document::parse(svg).unwrap();
    let check = |node: &Node<'_, '_>| {
        let times = node.attribute("keyTimes").unwrap().split(';');
        let times = Vec::from_iter(times.map(|time| time.parse::<f64>().unwrap()));
        let values = node.attribute("values").or(node.attribute("keyPoints")).unwrap();
        assert!(times.is_sorted() && times[0] == 0.0 && times[times.len() - 1] == 1.0, "{times:?}");
        assert_eq!(values.split(';').count(), times.len());
    };
    document.descendants().filter(is_animation).inspect(check).count()
}

#[test]
fn a_movie_is_small_loops_and_reopens_its_text() {
    let draft = draft(STORY);
    let figure = Figure::of(&draft, Moving::Story).unwrap();
    let svg = Colours::Auto.draw(|theme| figure.movie_file(theme, None, Some("")));
    assert!(check_animations(&svg) > 20);
    let document = Document::parse(&svg).unwrap();
    assert!(
        document
            .descendants()
            .filter(is_animation)
            .all(|it| it.attribute("repeatCount") == Some("indefinite"))
    );
    assert!(document.descendants().any(|it| it.text() == Some("A <b>majority</b> & more")));
    let mut still = document.descendants().filter(|it| it.attribute("class") == Some("netsplit-still"));
    assert!(still.next().is_some_and(|group| !group.descendants().any(|it| is_animation(&it))));
    assert_eq!(link_in(&svg), Some(link::fragment(draft.text(), None)));
    let mut packed = GzEncoder::new(Vec::new(), Compression::default());
    packed.write_all(svg.as_bytes()).unwrap();
    assert!(packed.finish().unwrap().len() <= 15_000);
}

#[test]
fn each_example_with_a_small_cluster_has_a_movie() {
    let movie = |text: String| {
        let draft = Draft::new(&text).unwrap();
        let figure = Figure::of(&draft, Moving::Story).ok()?;
        Some(check_animations(&figure.movie_file(Theme::Dark, None, None)))
    };
    assert!(
        EXAMPLES.iter().filter_map(|example| movie(example.text())).filter(|count| *count > 0).count() >= 10
    );
}

/// The words of the messages that fly in the last tap.
fn flights(draft: &Draft) -> Vec<String> {
    let json = figure(draft).json();
    let svg = json["frames"][0]["moving"].as_str().unwrap();
    check_animations(svg);
    let document = Document::parse(svg).unwrap();
    let messages =
        document.descendants().filter(|it| it.has_tag_name("animateMotion")).filter_map(|it| it.parent());
    let words =
        |it: Node<'_, '_>| it.children().find(|it| it.has_tag_name("text"))?.text().map(str::to_owned);
    messages.map(|message| words(message).unwrap_or_else(|| "·".to_owned())).collect()
}

#[test]
fn only_the_messages_that_matter_fly() {
    assert_eq!(flights(&pressed(AP, "Write")).join(" "), "B B ·");
    assert_eq!(flights(&pressed(AP, "wall, Read")).join(" "), "? A");
    assert_eq!(flights(&pressed(RAFT, "Write")).join(" "), "B B B · · ·");
    assert_eq!(flights(&pressed(RAFT, "Crash")).join(" "), "vote? vote? ·");
}

#[test]
fn the_link_in_a_picture_has_no_comments() {
    let draft = draft("ap 2 # Secret; S1 writes A# # Secret");
    let movie = Figure::of(&draft, Moving::Story).unwrap().movie_file(Theme::Light, None, Some(""));
    let diagram = Sheet::of(&draft, None, Some("")).unwrap().svg(Theme::Light);
    for svg in [movie, diagram] {
        assert_eq!(link_in(&svg), Some(link::fragment("ap 2\nS1 writes A#", None)));
    }
}
