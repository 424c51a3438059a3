use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::describe::graph::{Edge, Graph, Group, Symbol};
use netsplit_sim::id::{Link, NodeId, Topology};

use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::layout::{Layout, StageSize};
use crate::stage::scene::{Scene, Sketches};
use crate::stage::wall;

use super::{Diagram, at_of, fit, tiers};

/// Users, then groups with these numbers of servers.
fn graph(servers: &[u16], edges: impl IntoIterator<Item = (usize, usize)>) -> Graph {
    let group = |name: String, members: Vec<NodeId>| Group {
        name,
        caption: "part",
        symbol: Symbol::Box,
        members,
        cluster: 1,
        at: None,
    };
    let mut groups = vec![group("users".to_owned(), vec![NodeId::client(0)])];
    let mut next = 0_u16;
    for &count in servers {
        groups.push(group(format!("p{}", groups.len()), (next..next + count).map(NodeId::server).collect()));
        next += count;
    }
    Graph {
        groups,
        edges: edges.into_iter().map(|(from, to)| Edge { from, to }).collect(),
        ..Graph::default()
    }
}

/// A balancer (n1), an API (n2 to n4), a cache, a cluster (n6 to n8), a queue and workers.
fn shop() -> Graph {
    let mut shop = graph(&[1, 3, 1, 3, 1, 2], [(0, 1), (1, 2), (2, 3), (2, 4), (2, 5), (5, 6)]);
    shop.groups[2].name = "api".to_owned();
    shop.groups[4].cluster = 3;
    shop
}

fn stages() -> [StageSize; 3] {
    [(1_044.0, 582.0), (664.0, 484.0), (390.0, 420.0)].map(|(width, height)| Board::new(width, height).size)
}

fn topology(graph: &Graph) -> Topology {
    Topology { servers: graph.groups[1..].iter().map(|group| group.members.len() as u16).sum(), clients: 1 }
}

fn laid_out(graph: &Graph, size: StageSize) -> Diagram {
    Diagram::new(Rc::new(graph.clone()), topology(graph), None, size)
}

#[test]
fn nothing_overlaps_or_leaves_the_stage() {
    let graphs = [
        ("shop", shop()),
        ("99 members", graph(&[1, 99], [(0, 1), (1, 2)])),
        ("chain of 50", graph(&[2; 49], (0..49).map(|from| (from, from + 1)))),
        ("fan of 50", graph(&[2; 49], (1..50).map(|to| (usize::from(to > 1), to)))),
        ("tree of 50", graph(&[2; 49], (1..50).map(|to| ((to - 1) / 3, to)))),
    ];
    for (name, graph) in &graphs {
        for size in stages() {
            let diagram = laid_out(graph, size);
            let radius = diagram.sizes.node;
            assert!(radius >= 2.0, "{name} at {size:?}: {radius}");
            let places = Vec::from_iter(diagram.places.iter().map(|at| size.to_px(*at)));
            for (number, at) in places.iter().enumerate() {
                assert!(places[..number].iter().all(|other| other.distance(*at) > 2.0 * radius), "{name}");
            }
            for (number, card) in diagram.cards.iter().enumerate() {
                let (corner, far) = (card.area.corner(), card.area.corner() + card.area.size);
                assert!(corner.x >= 0.0 && corner.y >= 0.0 && far.x <= size.width && far.y <= size.height);
                assert!(
                    !diagram.cards[..number].iter().any(|other| other.area.overlaps(&card.area)),
                    "{name}"
                );
                assert!(
                    card.members.iter().all(|id| card.area.contains(places[topology(graph).position(*id)]))
                );
            }
        }
    }
}

#[test]
fn tiers_run_to_the_right_and_on_a_phone_downward() {
    let [wide, _, phone] = stages().map(|size| laid_out(&shop(), size));
    assert!(wide.sizes.node >= 10.0);
    for edge in &shop().edges {
        let step = |diagram: &Diagram| diagram.center(edge.to).unwrap() - diagram.center(edge.from).unwrap();
        assert!(step(&wide).x > 0.0 && step(&phone).y > 0.0, "{edge:?}");
    }
}

#[test]
fn a_tier_is_ordered_so_that_edges_do_not_cross() {
    let crossed = graph(&[1; 4], [(0, 1), (0, 2), (1, 4), (2, 3)]);
    assert_eq!(tiers::tiers(&crossed), [vec![0], vec![1, 2], vec![4, 3]]);
}

#[test]
fn an_arrow_goes_around_the_card_between_its_ends() {
    let diagram = laid_out(&graph(&[1, 1], [(0, 1), (1, 2), (0, 2)]), stages()[0]);
    let mut points = (0..=20).map(|step| diagram.arrows[2].at(f64::from(step) / 20.0));
    assert!(!points.any(|at| diagram.cards[1].area.contains(at)));
}

#[test]
fn a_pinned_card_is_where_it_was_put_and_moves_no_other() {
    for size in stages() {
        let (mut pinned, there) = (shop(), Point::new(300.0, 700.0));
        pinned.groups[6].at = Some(at_of(there, size));
        let (before, after) = (laid_out(&shop(), size), laid_out(&pinned, size));
        assert!(after.center(6).unwrap().distance(there) < 1.0);
        assert_eq!(after.group_at(there), Some(6));
        assert_eq!(before.cards[..6], after.cards[..6]);
    }
}

#[test]
fn only_edges_and_clusters_have_links() {
    let links = laid_out(&shop(), stages()[0]).links;
    let has = |a, b| links.contains(&Link::new(NodeId::server(a), NodeId::server(b)));
    assert!(has(0, 1) && has(5, 7));
    assert!(!has(1, 2) && !has(0, 5));
}

#[test]
fn a_wall_around_one_replica_has_a_line_at_every_size() {
    let topology = topology(&shop());
    let stale = wall::palette(Point::new(500.0, 500.0), false);
    let cuts = wall::cuts_between(&BTreeSet::from([NodeId::server(6)]), &stale, topology);
    for size in stages() {
        let mut layout = Layout::new(topology, &[]);
        layout.set_diagram(Rc::new(laid_out(&shop(), size)));
        let scene = Scene { layout, sketches: Sketches::new(), size };
        let line = fit::line(&scene, Some(&stale), &cuts).unwrap();
        assert_eq!(wall::cuts(&line, &scene.layout, topology), cuts);
    }
}

#[test]
fn a_cycle_takes_no_more_tiers_than_it_has_groups() {
    assert_eq!(super::tiers::tiers(&graph(&[1, 1], [(0, 1), (1, 2), (2, 1)])), [[0], [1], [2]]);
}
