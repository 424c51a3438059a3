//! The stage at the cursor. A [`StagePicture`] has everything on it except the messages in [`flights`].

mod band;
pub mod board;
pub(crate) mod client_group;
#[doc(hidden)]
pub mod display;
pub mod flights;
#[doc(hidden)]
pub mod graph;
pub mod groups;
#[doc(hidden)]
pub mod held_values;
pub mod layout;
pub mod link_picture;
#[doc(hidden)]
pub mod node_labels;
pub mod node_picture;
#[doc(hidden)]
pub mod overlap;
mod placing;
pub mod regions;
#[doc(hidden)]
pub mod results;
pub mod retiming;
pub mod scene;
#[doc(hidden)]
pub mod sides;
pub(crate) mod stale_reads;
pub(crate) mod voters;
pub mod wall;
#[doc(hidden)]
pub mod wall_form;
pub mod wall_lines;
pub mod wall_picture;
pub mod words_place;

use netsplit_sim::describe::{About, MessageKind, Role, Tone};
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;

use self::link_picture::LinkPicture;
use self::node_picture::{ClientPicture, NodePicture};
use self::scene::Scene;
use self::wall_picture::{SideText, WallPicture};

/// The view model of the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct StagePicture {
    /// Servers, in order.
    pub nodes: Vec<NodePicture>,
    /// Clients, in order. Of those that the layout draws as one group, only the first.
    pub clients: Vec<ClientPicture>,
    /// Links worth drawing, those between servers first.
    pub links: Vec<LinkPicture>,
    /// Active walls.
    pub walls: Vec<WallPicture>,
    /// What each side of the walls can still do; empty while nothing is separated.
    pub sides: Vec<SideText>,
}

/// The stage of a run at its cursor.
pub fn stage(run: &dyn Run, scene: &Scene) -> StagePicture {
    if let Some(picture) = graph::picture(run, scene) {
        return picture;
    }
    let nodes = run.topology().servers().map(|id| node_picture::node(run, scene, id));
    let drawn = run.topology().clients().filter(|id| scene.layout.drawn_as(*id) == *id);
    let clients = drawn.map(|id| node_picture::client(run, scene, id));
    round(nodes.collect(), clients.collect(), run, scene)
}

/// The same as [`stage`].
#[deprecated(note = "use `stage`")]
pub fn stage_after(_before: &StagePicture, _from: Step, run: &dyn Run, scene: &Scene) -> StagePicture {
    stage(run, scene)
}

/// Completes the stage around the given participants.
fn round(nodes: Vec<NodePicture>, clients: Vec<ClientPicture>, run: &dyn Run, scene: &Scene) -> StagePicture {
    let links = link_picture::links(run, scene);
    let (walls, sides) = (wall_picture::walls(run, scene), wall_picture::sides(run, scene));
    let mut picture = StagePicture { nodes, clients, links, walls, sides };
    display::annotate(run, scene, &mut picture);
    picture
}

/// One entry of the legend.
#[derive(Clone, Debug, PartialEq)]
pub struct LegendItem {
    /// The kind of item that the entry explains.
    pub kind: LegendKind,
    /// Colour role.
    pub tone: Tone,
    /// The letter on the node or dot.
    pub letter: char,
    /// A label of one or two words.
    pub text: &'static str,
}

/// What a legend entry explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendKind {
    /// The role of a node.
    Role,
    /// The kind of a message.
    Message,
}

/// Roles, then message kinds, as the protocol describes them.
pub fn legend(about: &About) -> Vec<LegendItem> {
    about.roles.iter().map(role_item).chain(about.messages.iter().map(message_item)).collect()
}

/// The legend limited to what this run has used so far: server roles, and the message kinds sent in the known
/// part of the run. It therefore grows but never flickers.
#[deprecated(note = "use `legend`")]
pub fn legend_so_far(run: &dyn Run) -> Vec<LegendItem> {
    let mut unlettered: Vec<u16> = run.topology().clients().map(|id| run.node(id).role).collect();
    // In a graph, a server in the first role shows no letter.
    unlettered.extend(run.graph().map(|_| 0));
    unlettered
        .extend(run.membership().filter(|all| all.is_fixed).map_or(&[][..], |all| all.roles_without_vote));
    let about = run.about();
    let roles = (0_u16..).zip(about.roles).filter(|(number, _)| !unlettered.contains(number));
    let messages = run.sent_by_kind().iter().zip(about.messages).filter(|(sent, _)| **sent > 0);
    let roles = roles.map(|(_, role)| role_item(role));
    roles.chain(messages.map(|(_, kind)| message_item(kind))).collect()
}

fn role_item(role: &Role) -> LegendItem {
    LegendItem { kind: LegendKind::Role, tone: role.tone, letter: role.letter, text: role.name }
}

fn message_item(kind: &MessageKind) -> LegendItem {
    LegendItem { kind: LegendKind::Message, tone: kind.tone, letter: kind.letter, text: kind.short }
}
