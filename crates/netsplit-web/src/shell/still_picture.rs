//! The pictures that index.html shows until a lab has started: its nodes and links, where the stage will draw them.
//! They show no state, so they suit a link to any moment. `cargo xtask accept` regenerates them.

use std::collections::BTreeMap;
use std::fmt::Write;

use expect_test::expect_file;
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::describe::node_names;
use netsplit_view::stage::layout::Layout;
use netsplit_view::svg::path_data::num;

use crate::state::session::Session;

/// Each scenario that opens as a lab, the current ones first. An earlier revision has its number in its name.
pub(super) fn labs() -> Vec<(String, Session)> {
    let revisions = gallery().iter().flat_map(|item| (1..=item.revision).rev().map(move |at| (item, at)));
    let records = revisions.map(|(item, at)| {
        let name = if at == item.revision { item.path.to_owned() } else { format!("{}@{at}", item.path) };
        (name, item.record_at(at).expect("it exists").expect("it opens"))
    });
    let mut labs = Vec::from_iter(records.filter(|(_, record)| Lab::of(&record.scenario).is_some()));
    labs.sort_by_key(|(name, record)| (record.scenario.extension.lab.is_none(), name.contains('@')));
    labs.into_iter().map(|(name, record)| (name, Session::alone(record).expect("it runs"))).collect()
}

/// Positions are percentages, since the stage stretches with its box. The shapes have radius 1, and boot.css scales them.
fn cluster(layout: &Layout) -> String {
    let topology = layout.topology();
    let at = |id| [layout.at(id).x, layout.at(id).y].map(|per_mille| num(per_mille / 10.0));
    let mesh =
        topology.servers().flat_map(|a| topology.servers().filter(move |b| a < *b).map(move |b| (a, b)));
    let mut markup = String::new();
    for (a, b) in mesh.chain(topology.clients().map(|client| (client, layout.home(client)))) {
        let ([x1, y1], [x2, y2]) = (at(a), at(b));
        writeln!(markup, r#"<line x1="{x1}%" y1="{y1}%" x2="{x2}%" y2="{y2}%"/>"#).unwrap();
    }
    for id in topology.everyone() {
        let [x, y] = at(id);
        let shape = match id.is_client() {
            true => r#"<rect x="-1" y="-1" width="2" height="2" rx=".55"/>"#,
            false => r#"<circle r="1"/>"#,
        };
        writeln!(markup, r#"<svg x="{x}%" y="{y}%">{shape}<text>{id}</text></svg>"#).unwrap();
    }
    markup
}

#[test]
fn each_lab_has_a_still_picture() {
    node_names::write_for_people(true);
    let mut pictures = BTreeMap::<_, (usize, Vec<String>)>::new();
    for (position, (path, session)) in labs().iter().enumerate() {
        let (servers, has_logs) = (session.scenario().nodes, session.run().facts().log().is_some());
        let picture = (servers, has_logs, cluster(session.layout()));
        pictures.entry(picture).or_insert((position, Vec::new())).1.push(path.clone());
    }
    let mut pictures = Vec::from_iter(pictures);
    pictures.sort_by_key(|(_, (position, _))| *position);
    let mut markup = String::new();
    for ((servers, has_logs, cluster), (_, paths)) in pictures {
        let (paths, logs) = (paths.join(" "), if has_logs { " data-logs" } else { "" });
        writeln!(
            markup,
            "<svg data-scenarios=\"{paths}\" data-servers=\"{servers}\"{logs}>\n{cluster}</svg>"
        )
        .unwrap();
    }
    expect_file!["../../../../www/boot/still_pictures.html"].assert_eq(&markup);
}
