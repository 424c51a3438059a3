//! The labs: their controls, and nodes that are dropped on the other side of a wall.

use netsplit_scenarios::gallery::labs::{LABS, Lab};
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::overlap::Overlap;
use netsplit_view::stage::{stage, wall};
use netsplit_web::state::lab::Setting;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

use crate::lab_settings;

const CAP: Lab = LABS[0];
const RAFT: Lab = LABS[2];
const C1: NodeId = NodeId::client(0);
const ACROSS: Point = Point::new(900.0, 200.0);

fn send(model: &mut Model, msg: Msg) {
    model.update(msg);
    while model.tick(16.0, &|| 0.0).frames {}
}

fn seek(model: &mut Model, millis: u64) {
    send(model, Msg::Seek(SimTime::from_millis(millis)));
}

/// A lab at 2 s, with a wall since 0.5 s that leaves c1 and its server in the minority.
fn divided(lab: Lab) -> Model {
    let mut model = cold_start(&format!("#scenario={}", lab.paths[0]), Options::default(), true);
    seek(&mut model, 500);
    let sketch =
        wall::stroke(&[Point::new(700.0, 0.0), Point::new(100.0, 700.0)], false).expect("it has a length");
    let layout = model.session().layout();
    let what = Intervention::SetWall(WallId(9), wall::cuts(&sketch, layout, layout.topology()));
    send(&mut model, Msg::Intervene { what, sketch: Some(sketch) });
    seek(&mut model, 2_000);
    model
}

fn is_served_after(model: &Model, millis: u64) -> bool {
    let run = model.session().run();
    let mut rows = run
        .history()
        .iter()
        .filter(|row| row.client == C1 && row.invoked.time > SimTime::from_millis(millis));
    rows.any(|row| matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_) | Outcome::Many(_)))))
}

/// Whether c1 reaches the majority. The picture must say the same.
fn is_with_majority(model: &Model) -> bool {
    let (run, scene) = (model.session().run(), model.session().scene(StageSize::default()));
    for (id, cuts) in run.walls() {
        assert_eq!(wall::cuts(&scene.sketches[&id], &scene.layout, run.topology()), cuts);
    }
    !run.is_cut(Link::new(C1, NodeId::server(2)))
}

#[test]
fn a_client_that_is_dropped_across_a_wall_is_served_there_and_its_past_stays() {
    for lab in [CAP, RAFT] {
        let mut model = divided(lab);
        assert!(!is_served_after(&model, 500) && !is_with_majority(&model));
        send(&mut model, Msg::MoveNode(C1, ACROSS, StageSize::default()));
        assert_eq!(model.session().record().script.len(), 2);
        assert!(!is_served_after(&model, 500));
        seek(&mut model, 4_000);
        assert!(is_with_majority(&model) && is_served_after(&model, 2_000), "{lab:?}");
    }
}

#[test]
fn a_seek_an_undo_and_a_link_show_the_client_on_its_side() {
    let mut model = divided(CAP);
    let before = model.session().record().clone();
    send(&mut model, Msg::MoveNode(C1, ACROSS, StageSize::default()));
    seek(&mut model, 4_000);
    let reopened = cold_start(&model.shared(), Options::default(), true);
    assert_eq!(reopened.session().run().digest(), model.session().run().digest());
    assert!(is_with_majority(&reopened));
    seek(&mut model, 1_000);
    assert!(!is_with_majority(&model));
    send(&mut model, Msg::Undo);
    assert_eq!(*model.session().record(), before);
    assert!(!is_with_majority(&model));
}

#[test]
fn locks_hold_against_dropping_and_against_the_control() {
    let mut model = cold_start(&divided(CAP).shared(), Options::parse("?lock=faults,params"), true);
    let before = model.session().record().clone();
    send(&mut model, Msg::MoveNode(C1, ACROSS, StageSize::default()));
    send(&mut model, Msg::Lab(lab_settings::design("ap")));
    assert_eq!(*model.session().record(), before);
    assert!(!is_with_majority(&model));
}

#[test]
fn ap_serves_the_minority_behind_the_same_wall() {
    let mut model = divided(CAP);
    send(&mut model, Msg::Lab(lab_settings::design("ap")));
    assert!(is_served_after(&model, 500) && !is_with_majority(&model));
    assert_eq!((model.lab(), model.session().scenario().title.as_str()), (Some(CAP), "CAP lab: available"));
}

#[test]
fn a_verdict_does_not_give_away_the_prediction_of_a_lesson() {
    let keeps = |fragment| cold_start(fragment, Options::default(), true).keeps_verdict();
    assert!(keeps("#lesson=cap/3") && !keeps("#lesson=cap/2"));
}

#[test]
fn the_stage_marks_as_many_replicas_as_a_read_and_a_write_need() {
    for [n, r, w] in [[3, 2, 2], [3, 1, 1], [5, 2, 4], [7, 7, 1]] {
        let mut model = cold_start("#scenario=quorum-replication/lab", Options::default(), true);
        send(&mut model, Msg::Lab(lab_settings::replicas([n, r, w])));
        for millis in (1_000..7_000).step_by(250) {
            seek(&mut model, millis);
            let Overlap { written, read } = Overlap::of(model.session().run(), model.session().scenario());
            assert_eq!([read.len(), written.len()], [r, w].map(usize::from), "N = {n} at {millis} ms");
        }
    }
}

#[test]
fn a_server_changes_sides_on_every_kind_of_stage() {
    for path in ["raft/three-regions", "services/shop", "script/ring-election", "script/blockchain"] {
        for (width, height, x) in [(1_300.0, 440.0, 520.0), (390.0, 330.0, 520.0), (1_300.0, 440.0, 450.0)] {
            let size = StageSize { width, height };
            let mut model = cold_start(&format!("#scenario={path}&step=0"), Options::default(), true);
            let (layout, sketch) =
                (model.session().scene(size).layout, wall::palette(Point::new(x, 500.0), false));
            let cuts = wall::cuts(&sketch, &layout, layout.topology());
            let what = Intervention::SetWall(WallId(9), cuts.clone());
            send(&mut model, Msg::Intervene { what, sketch: Some(sketch.clone()) });
            let standing =
                |model: &Model| model.session().run().walls().into_iter().find(|(id, _)| id.0 == 9);
            for server in layout.topology().servers() {
                let to = Point::new(if layout.at(server).x < x { x + 130.0 } else { x - 130.0 }, 600.0);
                let mut moved = cold_start(&model.shared(), Options::default(), true);
                send(&mut moved, Msg::MoveNode(server, to, size));
                seek(&mut moved, 1);
                let expected = wall::cuts(&sketch, &layout.with_moved(server, to), layout.topology());
                let expected = (!expected.is_empty()).then_some((WallId(9), expected));
                assert_eq!(standing(&moved), expected, "{server} of {path} at {width}");
                send(&mut moved, Msg::Undo);
                assert_eq!(moved.session().record(), model.session().record());
            }
        }
    }
}

#[test]
fn every_number_of_servers_keeps_the_clients_on_their_sides_and_the_first_brings_the_run_back() {
    let mut quorums = cold_start("#scenario=quorum-replication/lab", Options::default(), true);
    seek(&mut quorums, 3_600);
    let replicas: fn(u16) -> Setting = |count| lab_settings::replicas([count, 2, 2]);
    for (mut model, setting, with_c1) in
        [(quorums, replicas, [1, 2, 3, 3, 4, 5]), (divided(RAFT), lab_settings::servers, [1, 1, 2, 2, 2, 3])]
    {
        let before = model.session().record().clone();
        for (count, with_c1) in (2..=7).zip(with_c1) {
            send(&mut model, Msg::Lab(setting(count)));
            let (run, scene) = (model.session().run(), model.session().scene(StageSize::default()));
            for (client, expected) in run.topology().clients().zip([with_c1, usize::from(count) - with_c1]) {
                let reached =
                    Vec::from_iter(run.topology().servers().filter(|id| !run.is_cut(Link::new(client, *id))));
                assert_eq!(reached.len(), expected, "{client} among {count}: {:?}", model.ui().notices);
                assert!(reached.contains(&scene.layout.home(client)), "{client} among {count}");
            }
            for (id, cuts) in run.walls() {
                assert_eq!(wall::cuts(&scene.sketches[&id], &scene.layout, run.topology()), cuts);
            }
        }
        send(&mut model, Msg::Lab(setting(before.scenario.nodes)));
        let after = model.session().record();
        assert_eq!((&after.scenario, &after.script), (&before.scenario, &before.script));
    }
}

#[test]
fn a_client_that_has_changed_sides_has_a_link_there_and_stays_when_the_cluster_grows() {
    let mut model = divided(RAFT);
    send(&mut model, Msg::MoveNode(C1, ACROSS, StageSize::default()));
    let picture = stage(model.session().run(), &model.session().scene(StageSize::default()));
    assert!(picture.links.iter().any(|link| (link.a, link.b) == (NodeId::server(1), C1)));
    seek(&mut model, 4_000);
    send(&mut model, Msg::Lab(lab_settings::servers(7)));
    let run = model.session().run();
    assert_eq!(run.topology().servers().filter(|id| !run.is_cut(Link::new(C1, *id))).count(), 4);
    assert!(is_served_after(&model, 2_000));
}
