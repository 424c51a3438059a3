//! The first frame of each lab, which index.html shows until the simulator has loaded. It is made of the stage's own
//! drawings. `cargo xtask accept` regenerates it.

use std::fmt::Write;

use expect_test::expect_file;
use netsplit_scenarios::gallery::labs::LABS;
use netsplit_scenarios::gallery::{self, GalleryItem};
use netsplit_sim::describe::node_names;
use netsplit_view::drawing::layers::{Layer, StageContent};
use netsplit_view::drawing::{Content, client, node};
use netsplit_view::geometry::Point;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::logs::room;
use netsplit_view::stage::scene::Scene;
use netsplit_view::stage::words_place::Area;
use netsplit_view::svg::path_data::num;

use crate::stage::sentence::invitation_to;
use crate::state::session::{Place, Session, end_of_micro};
use crate::widgets::tone;

/// Words do not shrink with the stage, so there is a frame for a laptop's stage and one for a phone's.
const STAGES: [(&str, f64, f64); 2] = [("large", 1_306.0, 460.0), ("small", 390.0, 420.0)];

fn markup(content: &Content) -> String {
    match content {
        Content::Nothing => String::new(),
        Content::Words(words) => words.replace('&', "&amp;").replace('<', "&lt;"),
        Content::List(all) => all.iter().map(markup).collect(),
        // Nobody points at a picture that is there for seconds.
        Content::Element(element) if element.name == "title" => String::new(),
        Content::Element(element) => {
            let mut text = format!("<{}", element.name);
            for (name, value) in element.names.iter().zip(&element.values) {
                if let Some(value) = value.as_ref().filter(|_| !name.starts_with("data-")) {
                    write!(text, r#" {name}="{value}""#).unwrap();
                }
            }
            format!("{text}>{}</{}>", markup(&Content::List(element.content.clone())), element.name)
        }
    }
}

/// Positions are percentages, since the stage stretches with its box.
fn percent(at: Point) -> [String; 2] {
    [at.x, at.y].map(|per_mille| num(per_mille / 10.0) + "%")
}

/// boot.css scales the group to the size that a server has on the stage.
fn placed(at: Point, classes: &str, parts: Vec<Content>) -> String {
    let [x, y] = percent(at);
    format!(r#"<svg x="{x}" y="{y}"><g class="node {classes}">{}</g></svg>"#, markup(&Content::List(parts)))
}

fn cluster(session: &Session, scene: &Scene, content: &StageContent) -> String {
    let (sizes, mut text) = (scene.layout.sizes(scene.size), String::new());
    for link in &content.picture.links {
        let ([x1, y1], [x2, y2]) = (percent(link.from), percent(link.to));
        let class = content.link_class(link).unwrap_or_default();
        let line = format!(r#"<line class="link-line" x1="{x1}" y1="{y1}" x2="{x2}" y2="{y2}"/>"#);
        write!(text, r#"<g class="{class}">{line}</g>"#).unwrap();
    }
    for server in &content.picture.nodes {
        let facts = content.facts(server.id);
        let own = [Some(tone::class(server.role.tone)), content.fill_class(server.id)];
        let classes = Vec::from_iter(own.into_iter().chain(facts.classes()).flatten()).join(" ");
        let left = server.timer.map_or(0.0, |timer| timer.left(session.run().now()));
        let mut parts = node::outline_and_name(server, facts, &sizes);
        parts.extend(node::surroundings(server, facts, &sizes, left, false));
        text += &placed(server.at, &classes, parts);
    }
    for picture in &content.picture.clients {
        let mut parts = client::face(picture, &sizes);
        parts.extend(content.labels.of(picture.id).map(client::results));
        text += &placed(picture.at, "client", parts);
    }
    text
}

fn frame(session: &Session, (name, width, height): (&str, f64, f64)) -> String {
    let whole = Board::with_rows(width, height, 0.0, 0.0);
    let (board, table) = room::divide(session.run(), session.layout(), whole);
    let scene = session.scene(board.size);
    let content = |table| StageContent::new(session.run(), session.scenario(), &scene, (&board, table), None);
    let (radius, cluster) = (scene.layout.sizes(scene.size).node, cluster(session, &scene, &content(table)));
    let mut text = format!(r#"<svg data-size="{name}" data-radius="{}">{cluster}</svg>"#, num(radius));
    if let Some(area) = table {
        let corner = Point::new(-area.width / 2.0, -area.height / 2.0);
        let centred = content(Some(Area { corner, ..area }));
        let drawn = centred.layers(&scene).into_iter().filter_map(|layer| match layer {
            Layer::Drawn(drawn @ Content::Element(it)) if it.get("class") == Some("log-table") => Some(drawn),
            _ => None,
        });
        let table = String::from_iter(drawn.map(markup));
        write!(text, "\n<svg class=\"shell-logs\" data-logs=\"{name}\">{table}</svg>").unwrap();
    }
    text
}

fn template(item: &GalleryItem) -> String {
    let mut session = Session::alone(item.record().expect("it opens")).expect("it runs");
    let opening = Place::At(end_of_micro(session.scenario().opens));
    session.run_towards(opening, u32::MAX).expect("it gets there");
    let frames = STAGES.map(|stage| frame(&session, stage)).join("\n");
    let invitation = |(pointer, is_coarse)| {
        format!(r#"<p data-pointer="{pointer}">{}</p>"#, invitation_to(session.scenario(), is_coarse))
    };
    let invitations = [("fine", false), ("coarse", true)].map(invitation).join("\n");
    let (path, revision) = (item.path, item.revision);
    format!("<template data-frame=\"{path} {path}@{revision}\">\n{invitations}\n{frames}\n</template>\n")
}

#[test]
fn each_lab_has_its_first_frame() {
    node_names::write_for_people(true);
    let paths = LABS.iter().flat_map(|lab| lab.paths);
    let templates = paths.map(|path| template(gallery::find(path).expect("it is in the gallery")));
    expect_file!["../../../../www/boot/first_frames.html"].assert_eq(&String::from_iter(templates));
}
