//! The values of a lab's replicas, through a wall, requests by hand and healing.

use std::collections::BTreeMap;

use netsplit_sim::history::Operation;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::stage::board::Board;
use netsplit_view::summary::Summary;
use netsplit_web::state::model::Model;
use netsplit_web::state::msg::Msg;

use crate::sentences::Reader;

fn intervene(reader: &mut Reader, what: Intervention) {
    reader.model.update(Msg::Intervene { what, sketch: None });
}

fn request(client: u16, operation: Operation) -> Intervention {
    Intervention::Request { client: NodeId::client(client), operation, via: None }
}

/// The colour of each value that a replica holds.
fn colours(model: &Model) -> BTreeMap<String, Option<&'static str>> {
    let (session, board) = (model.session(), Board::new(1_044.0, 582.0));
    let content = StageContent::new(
        session.run(),
        session.scenario(),
        &session.scene(board.size),
        (&board, None),
        None,
    );
    content.picture.nodes.iter().map(|node| (node.badge.clone(), content.values.class(node.id))).collect()
}

#[test]
fn a_value_keeps_its_colour_for_as_long_as_a_replica_holds_it() {
    for tenths in 0..8 {
        let mut reader = Reader::new("", "#scenario=register/lab-ap");
        reader.watch(1.0 + 0.7 * f64::from(tenths));
        let mut before = colours(&reader.model);
        for turn in 0..120 {
            match turn {
                0 => reader.tap_wall(),
                40 => intervene(&mut reader, request(tenths % 2, Operation::write(0, 101))),
                60 => intervene(&mut reader, Intervention::RemoveWall(WallId(1))),
                _ => {}
            }
            reader.watch(0.15);
            let now = colours(&reader.model);
            for (value, colour) in &now {
                assert_eq!(
                    before.get(value).unwrap_or(colour),
                    colour,
                    "{value} in trial {tenths}, turn {turn}"
                );
            }
            before = now;
        }
    }
}

#[test]
fn the_verdict_cites_the_visitors_own_stale_read() {
    let mut reader = Reader::new("", "#scenario=register/lab-ap");
    let verdict =
        |model: &Model| Summary::of(model.session().run(), model.session().record()).correctness.verdict;
    reader.tap_wall();
    reader.watch(10.0);
    assert!(verdict(&reader.model).detail.contains("was written"), "an automatic read was stale");
    // The first write may overlap an automatic one.
    for what in [
        request(0, Operation::write(0, 100)),
        request(0, Operation::write(0, 101)),
        request(1, Operation::read(0)),
    ] {
        intervene(&mut reader, what);
        reader.watch(2.0);
    }
    let detail = verdict(&reader.model).detail;
    assert!(detail.starts_with("c2 read") && detail.ends_with("after 101 was written"), "{detail}");
}
