use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::display::{
    Annotations, Arrangement, Block, Figure, Presentation, ServerAnnotation,
};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::time::SimTime;

use crate::geometry::Point;
use crate::picture::{Options, Subject, What, svg};
use crate::stage::board::Board;
use crate::stage::layout::Layout;
use crate::stage::words_place::Area;

use super::chains::Chains;
use super::{blocks, figure_sentence, plan, scale};

#[test]
fn servers_labels_and_the_figure_keep_clear_of_each_other() {
    let shapes = [(Arrangement::Usual, 5), (Arrangement::Ring, 8), (Arrangement::Tree { children: 11 }, 12)];
    for (arrangement, servers) in shapes {
        for (width, height) in [(1_044.0, 536.0), (520.0, 536.0), (664.0, 400.0), (390.0, 420.0)] {
            let size = Board::new(width, height).size;
            let figure = Some(Figure::Clocks);
            let presentation =
                Presentation { arrangement, figure, has_labels: true, ..Presentation::default() };
            let mut layout = Layout::new(Topology { servers, clients: 0 }, &[]);
            plan::arrange_for(Rc::new(presentation), &mut layout, size);
            let side = 1.4 * layout.sizes(size).node;
            let body = |id: NodeId| Area::around(size.to_px(layout.at(id)), side, side);
            let mut areas: Vec<Area> = layout.topology().servers().map(body).collect();
            assert!(!layout.reserved().is_empty());
            areas.extend(layout.reserved());
            for (index, area) in areas.iter().enumerate() {
                let is_clear = areas[..index].iter().all(|other| area.covered(other) < 0.01);
                assert!(is_clear, "{arrangement:?} at {width}: {area:?}");
            }
        }
    }
}

fn annotations(blocks: &[(&str, &str)], tip: &str) -> Annotations {
    let block = |(id, parent): &(&str, &str)| Block {
        id: (*id).to_owned(),
        parent: Some((*parent).to_owned()),
        by: None,
        label: String::new(),
    };
    let server = ServerAnnotation { tip: Some(tip.to_owned()), ..ServerAnnotation::default() };
    Annotations { servers: vec![server], blocks: blocks.iter().map(block).collect() }
}

#[test]
fn the_longest_chain_is_straight_and_a_fork_has_its_own_row() {
    let annotations = annotations(&[("a", "missing"), ("b", "a"), ("c", "a"), ("d", "c")], "d");
    let chains = Chains::new(&annotations);
    assert_eq!(chains.branches, [vec![0, 2, 3], vec![1]]);
    assert_eq!(
        Vec::from_iter(chains.blocks.iter().map(|block| block.is_abandoned)),
        [false, true, false, false]
    );
    assert_eq!(Vec::from_iter(blocks::cells(&chains, 0, 3).into_values()), [(1, 0), (2, 1), (1, 1), (1, 2)]);
}

#[test]
fn a_cycle_of_blocks_is_broken() {
    let annotations = annotations(&[("a", "c"), ("b", "a"), ("c", "b"), ("d", "d")], "a");
    assert_eq!(Chains::new(&annotations).branches, [vec![1, 2, 0], vec![3]]);
}

#[test]
fn thinning_keeps_a_peak() {
    let point = |step: i32| Point::new(f64::from(step) / 100.0, if step == 250 { 9.0 } else { 0.0 });
    let kept = scale::thinned(&Vec::from_iter((0..1_000).map(point)));
    assert!(kept.len() <= 40 && kept.contains(&point(250)));
}

#[test]
fn axes_have_round_numbers() {
    assert_eq!([0.0, 7.0, 130.0].map(|span| scale::round_step(span, 4.0)), [1.0, 2.0, 50.0]);
    assert_eq!([0.0, 1_250.0, -20_000.0].map(scale::thousandths), ["0", "+1.25", "−20"]);
}

#[test]
fn an_exported_stage_shows_what_a_script_asks_for() {
    let code = r#"const SHOW = #{ names: ["Alice"], layout: "ring", label: "motto", plot: "level" };
        fn start() { this.level = 7; this.motto = "<hi>"; }"#;
    let document = format!(r#"{{"protocol": "script", "params": {{"code": {code:?}}}}}"#);
    let record = RunRecord::from_json(&document).expect("the document is valid");
    let mut run = open(&record).expect("the script compiles");
    run.seek(SimTime::from_millis(500)).expect("it runs");
    let sentence = figure_sentence(&*run).expect("it has a figure");
    assert!(sentence.starts_with("level. Latest values: Alice: 7; n2: 7"), "{sentence}");
    let image = svg(&Subject::new(&record, &*run), What::Stage, &Options::default());
    let image = roxmltree::Document::parse(&image).expect("the image is well formed");
    assert!(image.descendants().any(|node| node.has_tag_name("ellipse")));
    for words in ["Alice", "<hi>", "level"] {
        assert!(image.descendants().any(|node| node.text() == Some(words)), "{words}");
    }
}
