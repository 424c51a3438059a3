//! The nodes, links and walls of a diagram. A member shows only its role and status, which the run knows without
//! describing the node.

use netsplit_sim::describe::Tone;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};

use crate::stage::node_picture::{self, Answer, ClientPicture, NodePicture, RolePicture, StorePicture};
use crate::stage::scene::Scene;
use crate::stage::{StagePicture, link_picture, wall_picture};

use super::Diagram;

/// A smaller member has no room for a letter.
const LEGIBLE: f64 = 6.5;

pub(super) fn picture(run: &dyn Run, scene: &Scene, diagram: &Diagram) -> StagePicture {
    StagePicture {
        nodes: run.topology().servers().map(|id| server(run, scene, diagram, id)).collect(),
        clients: run.topology().clients().map(|id| client(run, scene, diagram, id)).collect(),
        links: link_picture::links(run, scene),
        walls: wall_picture::walls(run, scene),
        sides: Vec::new(),
    }
}

fn server(run: &dyn Run, scene: &Scene, diagram: &Diagram, id: NodeId) -> NodePicture {
    let changes = run.roles(id);
    let latest = changes[..changes.partition_point(|(since, _)| since.step <= run.step())].last();
    let role = node_picture::role_of(run, latest.map_or_else(|| run.node(id).role, |(_, role)| *role));
    let (status, clock) = (run.status(id), node_picture::clock(run, id));
    let status_text = node_picture::status_text(status);
    let state = if status == Status::Up { role.name } else { status_text };
    let mut words = vec![diagram.graph.name(id).unwrap_or_default(), state.to_owned()];
    words.extend(clock.clone());
    NodePicture {
        id,
        name: mark(diagram, id, role).unwrap_or_default(),
        at: scene.layout.at(id),
        role,
        badge: String::new(),
        status,
        status_text,
        clock,
        timer: None,
        store: StorePicture::Nothing,
        accessible: words.join(", "),
    }
}

/// What a member shows: its role's letter in a cluster, or where a colour would be the only cue; and else the number
/// that its name has, if any.
fn mark(diagram: &Diagram, id: NodeId, role: RolePicture) -> Option<String> {
    let group = diagram.graph.group_of(id).filter(|_| diagram.sizes.node >= LEGIBLE)?;
    if id.is_client() || group.cluster > 1 || role.tone != Tone::Plain {
        return Some(role.letter.to_string());
    }
    let place = group.members.iter().position(|member| *member == id).filter(|_| group.members.len() > 1)?;
    Some((place + 1).to_string())
}

fn client(run: &dyn Run, scene: &Scene, diagram: &Diagram, id: NodeId) -> ClientPicture {
    let role = node_picture::role(run, &run.node(id));
    ClientPicture {
        id,
        name: mark(diagram, id, role).unwrap_or_default(),
        at: scene.layout.at(id),
        role,
        operation: String::new(),
        answer: Answer::Idle,
        asked_at: None,
        accessible: [diagram.graph.name(id).unwrap_or_default().as_str(), role.name].join(", "),
    }
}
