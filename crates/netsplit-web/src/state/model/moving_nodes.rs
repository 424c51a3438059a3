//! Dropping a node somewhere else: in another region, or on the other side of a wall.

use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::{regions, sides};

use super::{Effects, Model};
use crate::state::msg::Msg;

impl Model {
    pub(super) fn move_node(&mut self, node: NodeId, to: Point, stage: StageSize) -> Effects {
        let regions = self.sides.active.layout().regions();
        if let Some(into) =
            regions.and_then(|all| Some(regions::at(all, to)).filter(|into| *into != all.of(node)))
        {
            let layout = self.sides.active.layout();
            let group = Vec::from_iter(layout.members(layout.drawn_as(node)));
            let is_map = self.sides.active.run().map().is_some();
            return self.apply(Msg::set_up(move |record| {
                // The lines on a map belong to another layout than the record's.
                if !is_map {
                    sides::join_side_of(record, &group, to);
                }
                group.iter().for_each(|id| record.move_into(*id, into));
            }));
        }
        let effects = self.change_sides(node, to, stage);
        self.sides.active.move_node(node, to);
        if let Some(versus) = self.sides.versus.as_mut().filter(|versus| !versus.only_here) {
            versus.session.move_node(node, to);
        }
        self.revision += 1;
        effects
    }

    /// Changes the cuts of the walls that a node crosses. If they are locked, the scene keeps it on its side.
    fn change_sides(&mut self, node: NodeId, to: Point, stage: StageSize) -> Effects {
        let scene = self.sides.active.scene(stage);
        let mut effects = Effects::default();
        for (id, cuts) in sides::crossed(self.sides.active.run(), &scene, node, to) {
            effects = self.apply(if cuts.is_empty() {
                Msg::Intervene { what: Intervention::RemoveWall(id), sketch: None }
            } else {
                Msg::Intervene {
                    what: Intervention::SetWall(id, cuts),
                    sketch: scene.sketches.get(&id).cloned(),
                }
            });
        }
        // A lesson checks its goals against its own setup, and its user chooses the server of each request.
        // On a map, clients call only the part that their arrow leads to.
        if effects.link && node.is_client() && !self.shows_lesson_run() && scene.layout.diagram().is_none() {
            let here = self.sides.active.let_clients_reconnect().err();
            let shared = self.sides.shared_setup(&|_, _| true);
            let there = self.sides.change_beside(shared, |session, ()| session.let_clients_reconnect());
            self.changed_in(here, there);
            self.runs += 1;
        }
        effects
    }
}
